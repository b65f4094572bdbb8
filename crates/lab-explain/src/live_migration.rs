//! The story of a live migration. Its passes are not in the ledger, because users are served during them.

use lab_cluster::{GroupState, MoveKind, Task};
use lab_session::Session;
use lab_view::availability::Reason;
use lab_view::events::moment_words;
use lab_view::mark::Mark;
use lab_view::record::target_name;
use lab_world::fault::Fault;
use lab_world::precopy::Phase as CopyPhase;
use lab_world::state::{Migration, Power};
use lab_world::{Event, World};

use super::outage::reason_label;
use super::segment::{Bar, End, Segment};
use super::{Impact, Service, State, Summary};

impl Summary {
    /// The oldest live migration that still copies memory; `None` if there is none.
    pub(crate) fn of_live_migration(session: &Session) -> Option<Self> {
        let world = session.world();
        let mut copying = world.migrations.iter().filter(|(_, it)| it.ended.is_none() && it.paused.is_none());
        let (id, migration) = copying.next()?;
        let (vm, to) = (&world.vms.get(migration.vm)?.name, world.host_name(migration.to));
        let state = match (migration.cut, migration.passes.len()) {
            (Some(_), _) if world.is_converged() || world.hosts[migration.to].power != Power::On => {
                format!("No data is reaching {to}, so the copy has stalled.")
            }
            (Some(_), _) => format!("The network to {to} is down, so the copy has stalled."),
            (None, _) if let Some(stalled) = super::stalled(world) => stalled,
            (None, 0) => "The first pass copies all the memory, while users keep working.".to_owned(),
            (None, _) => {
                "Each later pass copies the pages that the guest changed during the previous pass.".to_owned()
            }
        };
        let others = match copying.count() {
            0 => String::new(),
            1 => " One more VM is moving.".to_owned(),
            count => format!(" {count} more VMs are moving."),
        };
        let headline = format!("{vm} keeps running while its memory is copied to {to}.");
        let is_start =
            |event: &Event| matches!(event, Event::MigrationStarted { migration, .. } if *migration == id);
        let detail = queue_sentence(world).unwrap_or_default() + &state + &others;
        Some(Self {
            segments: progress_segments(migration),
            event: session.log().iter().rev().find(|record| is_start(&record.event)).map(|record| record.id),
            ..Self::new(Mark::Moving, headline, detail)
        })
    }
}

/// Names the roles whose live migration waits for its turn. It ends in a space.
fn queue_sentence(world: &World) -> Option<String> {
    let is_under_way = |vm| world.migrations.values().any(|it| it.vm == vm && it.ended.is_none());
    let tasks = world.clusters.ids().filter_map(|id| world.database_of(id)).flat_map(|it| &it.tasks);
    let queued = tasks.filter_map(|task| {
        let Task::Move { group, from, kind: MoveKind::Live, .. } = *task else { return None };
        let role = world.group(group).filter(|it| it.state == GroupState::Online && it.owner == from)?;
        (!role.kind.vms().any(is_under_way)).then(|| world.group_name(group).to_string())
    });
    match &queued.collect::<Vec<_>>()[..] {
        [] => None,
        [only] => Some(format!("{only} is queued until a live migration ends. ")),
        [first, second] => Some(format!("{first} and {second} are queued for live migration. ")),
        all => Some(format!("{} roles are queued for live migration. ", all.len())),
    }
}

/// A sentence for each planned failure whose moment did not come in a migration that has ended. Only the events from
/// the index `first_event` on count. A lesson keeps its plans to itself.
pub fn missed_faults(session: &Session, first_event: usize) -> Vec<String> {
    let world = session.world();
    if world.armed.is_empty() || session.is_frozen() || world.migrations.values().any(|it| it.ended.is_none())
    {
        return Vec::new();
    }
    let mut events = session.log().iter().rev().take_while(|it| it.id.0 as usize >= first_event);
    let has_ended = events.find_map(|it| match it.event {
        Event::MigrationCompleted { .. } | Event::MigrationFailed { .. } => Some(true),
        Event::FaultsArmed { .. } => Some(false),
        _ => None,
    });
    let missed = world.armed.iter().filter(|_| has_ended == Some(true));
    let words = |fault: &Fault, at| {
        let (title, target, moment) =
            (fault.kind().title, target_name(world, fault.target), moment_words(at));
        format!(
            "The failure '{title}' of {target} has not happened yet. It is scheduled for {moment} of a migration."
        )
    };
    missed.flat_map(|armed| armed.faults.iter().map(|fault| words(fault, armed.at))).collect()
}

fn progress_segments(migration: &Migration) -> Vec<Segment> {
    let mut bar = ended_passes(migration);
    let blackout = Segment::coming(reason_label(Reason::LastCopy), Mark::Bad, None);
    let live = migration.copy.as_ref().map(|copy| copy.live());
    let Some(live) = live.filter(|live| !matches!(live.phase, CopyPhase::Setup)) else {
        bar.begin(migration.started, "prepare", Mark::Ok);
        return bar
            .running(End::Unknown, vec![Segment::coming(&pass_label(1), Mark::Moving, None), blackout]);
    };
    let from = migration.passes.last().map_or(migration.started, |pass| pass.started + pass.took);
    bar.begin(from, pass_label(live.pass), Mark::Moving);
    let end = End::share(live.pass_sent.bytes().0.into(), live.pass_pages.bytes().0.into());
    // Without its network the migration is cancelled, and the VM is never paused.
    bar.running(end, if migration.cut.is_none() { vec![blackout] } else { Vec::new() })
}

/// The passes that led to an impact, if it began with a blackout.
pub(super) fn passes_before(world: &World, impact: &Impact) -> Bar {
    let blackout = impact.phases.first().filter(|phase| phase.state == State::Vm(Reason::LastCopy));
    let is_its = |it: &&Migration| Service::Vm(it.vm) == impact.who && it.paused == Some(impact.from());
    blackout.and_then(|_| world.migrations.values().rev().find(is_its)).map(ended_passes).unwrap_or_default()
}

/// The first pass, and all later ones as one segment.
fn ended_passes(migration: &Migration) -> Bar {
    let mut bar = Bar::default();
    let mut passes = migration.passes.iter().filter(|pass| pass.live);
    if let Some(first) = passes.next() {
        bar.begin(first.started, pass_label(first.number), Mark::Moving);
    }
    if let Some(second) = passes.next() {
        let several = passes.next_back().map(|last| format!("passes {} to {}", second.number, last.number));
        bar.begin(second.started, several.unwrap_or_else(|| pass_label(second.number)), Mark::Moving);
    }
    bar
}

fn pass_label(number: u32) -> String {
    format!("pass {number}")
}
