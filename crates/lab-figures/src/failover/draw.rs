//! One picture for each design, with its users' downtime under it. All bars have one scale.

use lab_design::Run;
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_stage::drawing::{Font, Rect};
use lab_units::{HostId, VmId};
use lab_view::cluster::{Vote, VoteCount, votes};
use lab_view::mark::{self, Mark, object_mark};
use lab_view::object::ObjectRef;
use lab_world::World;

use super::lane::{Comparison, Lane, total};
use crate::quorum::vote_words;
use crate::sheet::{GAP, LINE, PAD, Sheet, columns, scaled, span, split_off_top};

/// A narrower picture does not read, so the pictures then go one under the other.
const NARROWEST: i32 = 280;
const NARROWEST_HOST: i32 = 84;
const CHIP: i32 = 34;

pub(super) fn draw(sheet: &mut Sheet, area: Rect, comparison: &Comparison, runs: &[Run]) {
    let count = runs.len() as i32;
    let places = if area.width >= count * NARROWEST {
        columns(area, &vec![1; runs.len()])
    } else {
        let height = (area.height - GAP * (count - 1)) / count;
        (0..count).map(|row| Rect { y: area.y + row * (height + GAP), height, ..area }).collect()
    };
    for ((place, lane), run) in places.into_iter().zip(&comparison.lanes).zip(runs) {
        let inside = sheet.card(place, &lane.name);
        sheet.say(&format!("{}:", lane.name));
        let is_tall = inside.height >= 230;
        let world = run.session.world();
        let side = votes(world);
        side.iter().for_each(|side| draw_votes(sheet, place, is_tall, side));
        let inside = if is_tall {
            split_off_top(inside, LINE).1
        } else {
            Rect { height: inside.height + 4, ..inside }
        };
        let downtime =
            if is_tall { inside.height * 60 / 100 } else { (inside.height * 45 / 100).clamp(34, 64) };
        let (hosts, users) = split_off_top(inside, inside.height - downtime - GAP / 2);
        draw_hosts(sheet, hosts, &run.session, side.as_ref().filter(|_| is_tall));
        draw_downtime(sheet, users, lane, run.session.now().since(run.began), comparison.end);
    }
}

/// Under the title, or beside it.
fn draw_votes(sheet: &mut Sheet, card: Rect, has_own_line: bool, side: &VoteCount) {
    let (mark, count) = (side.standing.mark(), side.fraction());
    let whole = format!("{count}: {}", side.standing.word());
    sheet.say(&format!("{whole}."));
    if has_own_line {
        sheet.status((card.x + PAD, card.y + 42), mark, &whole);
        if side.witness_vote() != Vote::Withdrawn {
            let witness = format!("Witness: {}", vote_words(side.witness_vote()).0);
            sheet.text_before((card.right() - PAD, card.y + 20), &witness, Font::Note, "ink-full");
        }
    } else {
        let text = if card.width > 400 { whole } else { count };
        sheet.status((card.right() - PAD - 16 - Font::Strong.width(&text), card.y + 20), mark, &text);
    }
}

/// As many hosts as fit. Those in trouble are never left out. Their votes are shown as `side` counts them.
fn draw_hosts(sheet: &mut Sheet, area: Rect, session: &Session, side: Option<&VoteCount>) {
    let world = session.world();
    let state = |host| object_mark(session, ObjectRef::Host(host)).unwrap_or((Mark::Off, ""));
    let mut hosts: Vec<HostId> = world.hosts.ids().collect();
    lab_units::OrderBy::order_by(&mut hosts[..], |host| state(*host).0 == Mark::Ok);
    hosts.truncate((area.width / NARROWEST_HOST).max(1) as usize);
    lab_units::OrderBy::order_by(&mut hosts[..], |host| *host);
    for (rect, host) in columns(area, &vec![1; hosts.len()]).into_iter().zip(hosts) {
        let ((mark, word), name) = (state(host), world.host_name(host));
        let class = match mark {
            Mark::Ok => "f-up",
            Mark::Moving | Mark::Warn => "f-warn",
            Mark::Bad | Mark::Off => "f-off",
        };
        sheet.rect(rect, 8, class);
        sheet.say(&format!("{name} is {word}."));
        let vms: Vec<VmId> = world.vms.ids().filter(|vm| world.vm_place(*vm) == host).collect();
        let inside = rect.grown(-6, -4);
        let title = Font::Name.fit_name(name.as_str(), inside.width / 2);
        let end = sheet.text((inside.x, inside.y + 12), &title, Font::Name, "") + 5;
        let ink = if mark == Mark::Ok { "" } else { "ink-bad" };
        if inside.height < 2 * LINE {
            // There is only one line, and where the VM is matters most.
            let vm = vms.first().map(|vm| (mark::vm::mark(world, *vm).0, world.vms[*vm].name.as_str()));
            match vm {
                Some((mark, name)) => {
                    _ = sheet.status(
                        (end, inside.y + 12),
                        mark,
                        &Font::Strong.fit_name(name, inside.right() - end - 16),
                    )
                }
                None => {
                    _ = sheet.text(
                        (end, inside.y + 12),
                        &Font::Note.fit(word, inside.right() - end),
                        Font::Note,
                        ink,
                    )
                }
            }
            continue;
        }
        let vote = side.zip(world.node_of(host)).map(|(side, node)| vote_words(side.vote_of(node)).0);
        let has_two_lines = inside.height >= 2 * LINE + CHIP + 4;
        if let Some(vote) = vote.filter(|vote| has_two_lines && end + Font::Note.width(vote) < inside.right())
        {
            sheet.text_before((inside.right(), inside.y + 12), vote, Font::Note, "ink-full");
        }
        let at = if has_two_lines { (inside.x, inside.y + 12 + LINE) } else { (end, inside.y + 12) };
        sheet.text(at, &Font::Note.fit(word, inside.right() - at.0), Font::Note, ink);
        draw_vms(sheet, Rect { y: at.1 + 5, height: inside.bottom() - at.1 - 5, ..inside }, &vms, world);
    }
}

fn draw_vms(sheet: &mut Sheet, area: Rect, vms: &[VmId], world: &World) {
    let has_words = area.height >= CHIP * vms.len().min(3) as i32;
    let pitch = if has_words { CHIP + 3 } else { LINE + 3 };
    let room = ((area.height + 3) / pitch).max(1) as usize;
    let shown = if vms.len() > room && room > 1 { room - 1 } else { room };
    for (y, vm) in (area.y..).step_by(pitch as usize).zip(vms.iter().take(shown)) {
        let ((mark, word), name) = (mark::vm::mark(world, *vm), world.vms[*vm].name.as_str());
        sheet.rect(Rect { y, height: pitch - 3, ..area }, 5, "f-chip");
        sheet.status(
            (area.x + 4, y + if has_words { 14 } else { 12 }),
            mark,
            &Font::Strong.fit_name(name, area.width - 22),
        );
        if has_words {
            sheet.text((area.x + 4, y + 28), &Font::Note.fit(word, area.width - 6), Font::Note, "");
        }
        sheet.say(&format!("{name} is {word} there."));
    }
    if vms.len() > shown && room > 1 {
        sheet.text(
            (area.x + 4, area.y + shown as i32 * pitch + 12),
            &format!("{} more", vms.len() - shown),
            Font::Note,
            "",
        );
    }
}

fn draw_downtime(sheet: &mut Sheet, area: Rect, lane: &Lane, now: SimDuration, end: SimDuration) {
    let waited = total(&lane.waits, now);
    let (mark, text) = match lane.wait_at(now) {
        Some(wait) if wait.percent < 100 => {
            (Mark::Warn, format!("{} % of users are waiting: {}", wait.percent, span(waited)))
        }
        Some(_) => (Mark::Bad, format!("Users are waiting: {}", span(waited))),
        None if waited.is_zero() => (Mark::Ok, "Users are served".to_owned()),
        None => (Mark::Ok, format!("Service restored after {} of downtime", span(waited))),
    };
    sheet.status((area.x, area.y + 11), mark, &text);
    sheet.say(&format!("{text}."));

    let bar = Rect::new(
        area.x,
        area.y + LINE + 1,
        area.width,
        (area.height - LINE - 5).clamp(10, 22.max(area.height / 6)),
    );
    let x = |time: SimDuration| bar.x + scaled(bar.width, time.min(now).as_nanos(), end.as_nanos());
    sheet.rect(bar, 0, "f-empty");
    sheet.rect(Rect { width: x(now) - bar.x, ..bar }, 0, "f-served");
    let waits = || lane.waits.iter().filter(|wait| wait.from < now);
    for wait in waits() {
        let height = bar.height * wait.percent as i32 / 100;
        sheet.rect(
            Rect::new(x(wait.from), bar.bottom() - height, (x(wait.until) - x(wait.from) - 1).max(2), height),
            0,
            "fill-bad",
        );
    }
    // Where there is room, the causes are listed with their times.
    let pitch = (area.height / 11).max(LINE + 2);
    let rows = (area.bottom() - bar.bottom() - 2) / pitch;
    for (row, wait) in (1..=rows).zip(waits()) {
        let y = bar.bottom() + row * pitch;
        sheet.text((area.x, y), wait.word, Font::Note, "");
        sheet.text_before(
            (area.x + 190, y),
            &span(wait.until.min(now).saturating_sub(wait.from)),
            Font::Strong,
            "ink-full",
        );
    }
}
