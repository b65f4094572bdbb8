//! Adds the state of the networks to the story in the row.

use lab_kernel::Record;
use lab_session::Session;
use lab_view::events::is_hidden;
use lab_view::mark::Mark;
use lab_world::Event;
use lab_world::upkeep::UpkeepEvent;

use super::finding::{Finding, Lab};
use crate::obstacle::migration_at;
use crate::render::obstacle_sentence;
use crate::{Service, Summary};

/// A finding, and the newest event about it.
type News<'a> = (Finding, Option<&'a Record<Event>>);

pub(crate) fn complete(session: &Session, summary: Summary) -> Summary {
    let lab = Lab::now(session);
    if let Some(summary) = of_migration(session, &summary) {
        return summary;
    }
    if matches!(summary.mark, Mark::Bad | Mark::Moving) {
        return summary;
    }
    let since = session.journal()[..session.played()].last().map(|last| last.time);
    let is_new = |(_, record): &News<'_>| record.is_some_and(|it| Some(it.time) >= since);
    let is_plain = summary.mark != Mark::Warn && summary.segments.is_empty();
    let headlines = |all: Vec<News<'_>>| all.into_iter().map(|it| it.0.headline).collect::<Vec<_>>();
    let mut all: Vec<News<'_>> = [of_adapters(lab), of_teams(lab)].into_iter().flatten().collect();
    match (of_users(lab), all.iter().position(is_new).filter(|_| is_plain)) {
        // The failure of a command stays in sight.
        (Some(users), _) if since.is_some() && summary.mark == Mark::Warn => {
            Summary { mark: Mark::Bad, ..summary }.followed_by([users.0.headline])
        }
        (Some(users), _) => led_by(lab, Mark::Bad, users),
        (None, Some(at)) => led_by(lab, Mark::Warn, all.remove(at)).followed_by(headlines(all)),
        (None, None) if all.is_empty() => summary,
        (None, None) => Summary { mark: Mark::Warn, ..summary }.followed_by(headlines(all)),
    }
}

fn led_by(lab: Lab<'_>, mark: Mark, (finding, record): News<'_>) -> Summary {
    let event = record.filter(|it| !is_hidden(lab.log, it)).map(|it| it.id);
    Summary { event, ..Summary::new(mark, finding.headline, finding.detail) }
}

/// `None` unless the summary is about a migration that has more to tell.
fn of_migration(session: &Session, summary: &Summary) -> Option<Summary> {
    let lab = Lab::now(session);
    let id = migration_at(lab.world, session.event(summary.event.filter(|_| summary.mark != Mark::Bad)?)?)?;
    let migration = &lab.world.migrations[id];
    let Finding { headline, detail } =
        match lab.jumbo_frames(id).and_then(|it| obstacle_sentence(lab.world, it)) {
            Some(detail) => {
                let (vm, to) = (&lab.world.vms.get(migration.vm)?.name, lab.world.host_name(migration.to));
                let state = if migration.ended.is_some() { "failed" } else { "is stuck" };
                Finding { headline: format!("The live migration of {vm} to {to} {state}."), detail }
            }
            None if migration.ended.is_some() || migration.paused.is_some() => return None,
            None => lab.slowed_storage(&|_| true)?,
        };
    Some(Summary { mark: Mark::Warn, headline, detail, ..summary.clone() })
}

/// The ledger has this outage only once time has passed.
fn of_users(lab: Lab<'_>) -> Option<News<'_>> {
    let world = lab.world;
    let id = world.vms.ids().find(|vm| world.is_cut_off(*vm) && !world.running_on(*vm).is_empty())?;
    let finding = Finding {
        headline: format!("{} is running, but its users cannot reach it.", world.vms[id].name),
        detail: lab.why_unreachable(Service::Vm(id)).unwrap_or_default(),
    };
    Some((finding, lab.newest(&|event| matches!(event, Event::VmReachable { vm, .. } if *vm == id))))
}

fn of_adapters(lab: Lab<'_>) -> Option<News<'_>> {
    let mut all = Some(lab.troubled_adapters()).filter(|all| !all.is_empty())?;
    let place = |event: &Event| all.iter().position(|(nic, _)| lab.concerns(*nic, event));
    let record = lab.newest(&|event| place(event).is_some());
    let at = record.and_then(|it| place(&it.event)).unwrap_or(0);
    let (_, mut finding) = all.swap_remove(at);
    match &all[..] {
        [] => (),
        [(other, _)] => finding.detail += &format!(" {} is affected too.", lab.adapter(*other)),
        others => finding.detail += &format!(" {} more adapters are affected.", others.len()),
    }
    Some((finding, record))
}

fn of_teams(lab: Lab<'_>) -> Option<News<'_>> {
    let finding = lab.degraded_teams(&|_| true)?;
    Some((finding, lab.newest(&|event| matches!(event, Event::Upkeep(UpkeepEvent::Team(_))))))
}
