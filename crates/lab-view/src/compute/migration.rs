//! A live migration: the passes, the remaining memory, and a sentence about the current stage.

use lab_cluster::{ClusterEvent, VmFailure};
use lab_kernel::{Log, Record, SimDuration, SimTime};
use lab_units::bytes::PAGE_BYTES;
use lab_units::{BitsPerSec, Bytes, GroupId, MigrationId, Name, NodeId, VmId};
use lab_world::precopy::{Cell, Live, Phase, Reason, StopRule};
use lab_world::state::{Migration, MigrationState};
use lab_world::{Event, World};

use crate::describe::value::Value;
use crate::text::{count, span};

/// Limits the search for a refusal. A long run has hundreds of thousands of events, and old refusals do not matter.
const MAX_EVENTS_SEARCHED: usize = 1_000;

/// One migration, under way or ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MigrationView {
    pub id: MigrationId,
    pub vm: VmId,
    pub name: Name,
    /// The source's name.
    pub from: Name,
    /// The destination's name.
    pub to: Name,
    pub network: Name,
    pub rate: BitsPerSec,
    pub memory: Bytes,
    /// The migration's current stage.
    pub stage: Stage,
    pub started: SimTime,
    pub took: SimDuration,
    /// Bytes sent so far.
    pub sent: Bytes,
    /// The memory that would have to be sent if the VM paused now.
    pub remaining: Bytes,
    /// Ended passes and the one in progress.
    pub passes: Vec<PassRow>,
    /// How long the VM has been paused, so far or in total.
    pub blackout: Option<SimDuration>,
    /// When the VM was paused.
    pub paused: Option<SimTime>,
    /// Why the copying ended.
    pub reason: Option<Reason>,
    /// Explains the current stage, with the numbers that decide it.
    pub sentence: String,
    /// Where the rule comes from.
    pub rule: &'static str,
}

impl MigrationView {
    /// Whether clearly fewer bytes crossed the network than the passes hold.
    pub fn is_compressed(&self) -> bool {
        self.sent.0 < self.passes.iter().map(|pass| pass.sent.0).sum::<u64>() / 10 * 9
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Connection, configuration, memory reserved on the destination.
    Setup,
    /// Memory is copied while the VM runs.
    Copying,
    /// The VM is paused for the last copy.
    Blackout,
    /// The VM runs on the destination.
    Completed,
    /// The migration failed, and the VM runs on the source.
    Failed(VmFailure),
}

impl Stage {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Setup => "Setting up",
            Self::Copying => "Copying",
            Self::Blackout => "Blackout",
            Self::Completed => "Completed",
            Self::Failed(_) => "Failed",
        }
    }

    /// True while it is under way.
    pub const fn is_running(self) -> bool {
        matches!(self, Self::Setup | Self::Copying | Self::Blackout)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PassRow {
    /// Counted from 1.
    pub number: u32,
    /// The pass is in progress.
    pub now: bool,
    /// The VM was paused during this pass.
    pub blackout: bool,
    /// The bytes that the pass has to send.
    pub to_send: Bytes,
    /// The bytes that it has sent.
    pub sent: Bytes,
    pub took: SimDuration,
    /// The bytes that the guest dirtied meanwhile.
    pub written: Bytes,
}

/// All migrations, newest first.
pub fn migrations(world: &World, now: SimTime) -> Vec<MigrationView> {
    world.migrations.iter().rev().map(|(id, migration)| build_view(world, id, migration, now)).collect()
}

pub fn migration(world: &World, id: MigrationId, now: SimTime) -> Option<MigrationView> {
    world.migrations.get(id).map(|migration| build_view(world, id, migration, now))
}

/// The newest migration of one VM, or of any.
pub fn newest(world: &World, vm: Option<VmId>) -> Option<(MigrationId, &Migration)> {
    world.migrations.iter().rev().find(|(_, it)| vm.is_none_or(|vm| vm == it.vm))
}

/// Why a move was refused since the [`newest`] migration began, for one VM or for any. Searches recent events only.
pub fn refused(world: &World, log: &Log<Record<Event>>, vm: Option<VmId>) -> Option<String> {
    let newest = newest(world, vm).map(|(_, migration)| migration);
    let is_in = |vm: VmId, group: GroupId| world.vms.get(vm).and_then(|vm| vm.group) == Some(group);
    let recent = log.iter().rev().take(MAX_EVENTS_SEARCHED);
    let mut later = recent.take_while(|record| newest.is_none_or(|it| record.time > it.started));
    let (group, to, failure) = later.find_map(|record| match record.event {
        Event::Cluster { note: ClusterEvent::MoveFailed { group, to, failure }, .. } => {
            vm.is_none_or(|vm| is_in(vm, group)).then_some((group, to, failure))
        }
        _ => None,
    })?;
    // A migration that has failed says so itself.
    let is_told = newest.is_some_and(|it| is_in(it.vm, group) && it.state == MigrationState::Failed(failure));
    (!is_told).then(|| move_failed(&world.about(world.cluster_of_group(group)), group, to, failure))
}

/// Describes a move that was refused or failed.
pub(crate) fn move_failed(world: &World, group: GroupId, to: NodeId, failure: VmFailure) -> String {
    let to = crate::record::node_name(world, to);
    format!("{} could not be moved to {to}: {}", world.group_name(group), failure_sentence(failure))
}

/// The memory of a migrating VM, in `count` cells; empty once the migration has ended.
pub fn cells(world: &World, id: MigrationId, count: u32) -> Vec<Cell> {
    let copy = world.migrations.get(id).and_then(|migration| migration.copy.as_ref());
    copy.map(|copy| copy.cells(count)).unwrap_or_default()
}

/// How far a migration has come. The picture needs no more, and so loads none of the sentences of a [`MigrationView`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub stage: Stage,
    /// The pass in progress, from 1.
    pub pass: u32,
    pub remaining: Bytes,
}

impl Progress {
    pub fn of(migration: &Migration) -> Self {
        let live = migration.copy.as_ref().map(|copy| copy.live());
        Self {
            stage: current_stage(migration, live.as_ref()),
            pass: live.as_ref().map_or(1, |live| live.pass.max(1)),
            remaining: live.map_or(Bytes::ZERO, |live| live.remaining),
        }
    }
}

fn build_view(world: &World, id: MigrationId, migration: &Migration, now: SimTime) -> MigrationView {
    let live = migration.copy.as_ref().map(|copy| copy.live());
    let stage = current_stage(migration, live.as_ref());
    let end = migration.ended.unwrap_or(now);
    let remaining = live.as_ref().map_or(Bytes::ZERO, |live| live.remaining);
    MigrationView {
        id,
        vm: migration.vm,
        name: migration.vm.text(world).into(),
        from: world.host_name(migration.from),
        to: world.host_name(migration.to),
        network: world.network_name(migration.network),
        rate: migration.rate,
        memory: migration.memory,
        stage,
        started: migration.started,
        took: end.since(migration.started),
        sent: migration.sent,
        remaining,
        passes: pass_rows(migration, live.as_ref(), now),
        blackout: migration.paused.map(|paused| end.since(paused)),
        paused: migration.paused,
        reason: migration.reason,
        sentence: describe_stage(world, migration, stage, live.as_ref()),
        rule: rule_citation(migration, stage),
    }
}

fn current_stage(migration: &Migration, live: Option<&Live>) -> Stage {
    match migration.state {
        MigrationState::Completed => Stage::Completed,
        MigrationState::Failed(failure) => Stage::Failed(failure),
        MigrationState::Running => match live.map(|live| live.phase) {
            _ if migration.paused.is_some() => Stage::Blackout,
            Some(Phase::Setup) | None => Stage::Setup,
            Some(_) => Stage::Copying,
        },
    }
}

pub(crate) fn pass_rows(migration: &Migration, live: Option<&Live>, now: SimTime) -> Vec<PassRow> {
    let mut rows: Vec<PassRow> = migration
        .passes
        .iter()
        .map(|pass| PassRow {
            number: pass.number,
            now: false,
            blackout: !pass.live,
            to_send: pass.to_send.bytes(),
            sent: pass.sent.bytes(),
            took: pass.took,
            written: pass.dirtied.bytes(),
        })
        .collect();
    let ended = migration.passes.len() as u32;
    if let Some(live) = live.filter(|live| live.pass > ended) {
        let last = migration.passes.last();
        let since = last.map_or(now.min(migration.started + migration.policy.costs.setup), |pass| {
            pass.started + pass.took
        });
        rows.push(PassRow {
            number: live.pass,
            now: true,
            blackout: migration.paused.is_some(),
            to_send: live.pass_pages.bytes(),
            sent: live.pass_sent.bytes(),
            took: now.since(since),
            written: live.dirtied.bytes(),
        });
    }
    rows
}

fn describe_stage(world: &World, migration: &Migration, stage: Stage, live: Option<&Live>) -> String {
    let vm = world.vms.get(migration.vm).map_or_else(|| "The VM".into(), |vm| vm.name.clone());
    let (from, to) = (world.host_name(migration.from), world.host_name(migration.to));
    match stage {
        Stage::Setup => {
            format!("{to} prepares an empty copy of {vm} and reserves memory for it. Nothing is copied yet.")
        }
        Stage::Copying => copying_sentence(world, migration, live, &vm),
        Stage::Blackout => {
            let reason = migration.reason.as_ref().map(reason_sentence).unwrap_or_default();
            format!("{vm} is paused for the last copy. {reason}")
        }
        Stage::Completed => {
            let reason = migration.reason.as_ref().map(reason_sentence).unwrap_or_default();
            let mut live = migration.passes.iter().filter(|it| it.live && it.number > 1);
            let is_outrun = live.next_back().is_some_and(|it| it.left.0 * 10 >= it.to_send.0 * 9)
                && matches!(migration.reason, Some(Reason::PassLimit { .. } | Reason::SentTooMuch { .. }));
            let outrun = if is_outrun {
                " It changed memory so fast that the passes stopped getting smaller."
            } else {
                ""
            };
            format!("{vm} arrived on {to}.{outrun} {reason}{}", blackout_parts(migration).unwrap_or_default())
        }
        Stage::Failed(VmFailure::SourceLost) => format!(
            "{vm} went down on {from} during the copy. The memory already copied to {to} is discarded, and {vm} has to restart."
        ),
        Stage::Failed(failure) => format!("{vm} stayed on {from}: {}", failure_sentence(failure)),
    }
}

/// Splits the blackout into the last copy and the handover. The downtime limit covers only the last copy.
fn blackout_parts(migration: &Migration) -> Option<String> {
    let whole = migration.ended?.since(migration.paused?);
    let rest = migration.passes.last().filter(|pass| !pass.live)?.took;
    let handover = SimDuration::from_nanos(whole.as_nanos().saturating_sub(rest.as_nanos()));
    let limit = migration
        .policy
        .downtime_limit()
        .map(|limit| format!(" The limit of {} applies only to the last copy.", span(limit)));
    let faster = match migration.reason {
        Some(Reason::PassLimit { downtime, .. }) if rest.as_nanos() < downtime.as_nanos() / 3 * 2 => {
            " The pause was shorter than estimated, because the estimate ignores compression and any extra bandwidth."
        }
        _ => "",
    };
    Some(format!(
        " Users waited {}. The last copy took {}, and the handover of devices and disks took {}.{}{faster}",
        span(whole),
        span(rest),
        span(handover),
        limit.unwrap_or_default()
    ))
}

fn copying_sentence(world: &World, migration: &Migration, live: Option<&Live>, vm: &Name) -> String {
    let Some(live) = live else { return String::new() };
    let rate = migration.rate.bytes_per_sec();
    if migration.cut.is_some() {
        // Jumbo frames can get lost on a network that is up.
        let state = if world.is_converged() { "carries no data" } else { "is down" };
        return format!(
            "The network to the destination {state}. The migration of {vm} waits, and is cancelled after 20 s."
        );
    }
    let written = writes_per_second(migration);
    // With compression a page takes fewer bytes on the wire than in memory.
    let page_bytes = u64::from(migration.policy.costs.page_bytes);
    let on_wire = Bytes(live.remaining.0 / PAGE_BYTES * page_bytes);
    let time = |bytes| span(SimDuration::from_nanos(migration.rate.nanos_to_send(bytes).unwrap_or(u64::MAX)));
    let (compressed, before) = match on_wire < live.remaining {
        true => (format!(", or {} after compression", time(on_wire)), " before compression"),
        false => Default::default(),
    };
    let when =
        if matches!(migration.policy.stop, StopRule::Qemu { .. }) { "" } else { " at the end of a pass" };
    let limit = match (migration.policy.downtime_limit(), live.threshold) {
        // The copy has not measured its rate yet.
        (Some(limit), Some(Bytes::ZERO)) => {
            format!(" Copying stops when the pause would be under {}.", span(limit))
        }
        (Some(limit), Some(threshold)) => {
            format!(
                "The downtime limit is {}, so copying stops once less than {threshold}{before} is left{when}.",
                span(limit)
            )
        }
        (Some(_), None) | (None, _) => String::new(),
    };
    let hopeless = written.is_some_and(|written| written / PAGE_BYTES * page_bytes >= rate);
    let outrun = if hopeless {
        let end = match migration.policy.stop {
            StopRule::Qemu { auto_converge: None, .. } => "QEMU does not limit the number of passes.",
            StopRule::Qemu { .. } | StopRule::Vmware { slow_guest: true, .. } => {
                "The hypervisor will slow the VM down."
            }
            _ => "The hypervisor will stop copying when it reaches a limit.",
        };
        format!(
            " {vm} changes memory faster than the network can send it, so the passes do not get smaller. {end}"
        )
    } else {
        String::new()
    };
    format!(
        "{} is left to copy. If {vm} paused now, that would take {} at {}/s{compressed}.{limit}{outrun}",
        live.remaining,
        time(live.remaining),
        Bytes(rate)
    )
}

/// The guest's write rate, measured over the last complete pass.
fn writes_per_second(migration: &Migration) -> Option<u64> {
    let pass = migration.passes.last().filter(|pass| pass.live && !pass.took.is_zero())?;
    let bytes = u128::from(pass.dirtied.bytes().0) * 1_000_000_000 / u128::from(pass.took.as_nanos());
    u64::try_from(bytes).ok()
}

/// Why the copying ended, in a few words.
pub const fn reason_words(reason: &Reason) -> &'static str {
    match reason {
        Reason::WithinLimit { .. } => "the remaining memory fits the downtime limit",
        Reason::OverLimit { .. } => "the remaining memory exceeds the downtime limit",
        Reason::PassLimit { .. } => "the pass limit was reached",
        Reason::FewPages { .. } => "few pages were left",
        Reason::SentTooMuch { .. } => "the data limit was reached",
        Reason::NoLimitReached { .. } => "no limit was reached",
        Reason::NotShrinking { .. } => "the passes did not shrink",
        Reason::TimeLimit { .. } => "the time limit was reached",
    }
}

/// Why the copying ended, with the numbers that decided.
pub(crate) fn reason_sentence(reason: &Reason) -> String {
    match reason {
        Reason::WithinLimit { left, downtime, limit, .. } => {
            format!(
                "Only {left} was left to copy. The estimated pause of {} was within the limit of {}.",
                span(*downtime),
                span(*limit)
            )
        }
        Reason::OverLimit { left, downtime, limit, .. } => format!(
            "{left} was left to copy. The estimated pause of {} was over the limit of {}.",
            span(*downtime),
            span(*limit)
        ),
        Reason::PassLimit { passes, left, downtime } => format!(
            "Copying stops after pass {passes}. The pause for the remaining {left} was estimated at {}.",
            span(*downtime)
        ),
        Reason::FewPages { pages, few } => {
            format!(
                "Copying stopped because the last pass sent only {} pages, below the threshold of {}.",
                count(pages.0),
                count(few.0)
            )
        }
        Reason::SentTooMuch { sent, allowed } => {
            format!(
                "Copying stopped because {} had been sent, more than the limit of {}.",
                sent.bytes(),
                allowed.bytes()
            )
        }
        Reason::NoLimitReached { passes, sent, .. } => {
            format!(
                "Copying continues after {passes} passes and {}, because no limit has been reached.",
                sent.bytes()
            )
        }
        Reason::NotShrinking { sent, left, passes } => format!(
            "The VM changes memory as fast as the network can send it. Pass {passes} sent {sent} and left {left} to copy."
        ),
        Reason::TimeLimit { after, left } => {
            format!("The time limit of {} was reached with {left} left to copy.", span(*after))
        }
    }
}

/// The failure's name in the fields of an event. Scripts know a missing SAN port as `NoStorage`.
pub(crate) fn failure_name(failure: VmFailure) -> String {
    format!("{:?}", if failure == VmFailure::NoSanPort { VmFailure::NoStorage } else { failure })
}

/// Why a migration or a start failed, as a sentence.
pub const fn failure_sentence(failure: VmFailure) -> &'static str {
    match failure {
        VmFailure::NoMemory => "the destination does not have enough free memory (0x800705AA).",
        VmFailure::NoHeartbeat => "its guest no longer sends a heartbeat.",
        VmFailure::Application => "a monitored service in its guest has failed.",
        VmFailure::TimedOut => "it did not finish starting or stopping within PendingTimeout.",
        VmFailure::Deadlock => "a call to its resource did not return within DeadlockTimeout.",
        VmFailure::Stuck => "its worker process does not answer.",
        VmFailure::ProtectedNetwork => {
            "its protected network is not connected there: the virtual switch has no link, or is internal or private."
        }
        VmFailure::Locked => "it is locked while a backup runs.",
        VmFailure::Version => "that host does not support its configuration version.",
        VmFailure::TooManyProcessors => {
            "it has more virtual processors than that host has logical processors."
        }
        VmFailure::DriveLetter => "its path has a drive letter that does not point to its disk on that host.",
        VmFailure::ClockSkew => "Kerberos refuses a host whose clock is more than five minutes off.",
        VmFailure::NoDirectory => "no domain controller answers.",
        VmFailure::NameAccount => "the cluster's computer object is missing or needs repair.",
        VmFailure::Dns => "DNS refuses to register the name.",
        VmFailure::NoLogonRight => "VMs may not log on as a service on that host (0x80070569).",
        VmFailure::DiskAccessDenied => "it has no permission to open its virtual disk (0x80070005).",
        VmFailure::DuplicateAddress => "another computer has its address.",
        VmFailure::NoStorage => "the VM's files cannot be reached from there.",
        VmFailure::NoSanPort => "one of its virtual SANs has no working Fibre Channel port on that host.",
        VmFailure::NoSwitch => "its virtual switch does not exist on that host (21159).",
        VmFailure::Processor => {
            "the processors of the two hosts differ. Processor compatibility helps if both are from the same manufacturer."
        }
        VmFailure::NoNetwork => "no network for live migration connects the two hosts (0x000013AB).",
        VmFailure::PortBlocked => {
            "the destination has live migration disabled, or its firewall blocks TCP port 6600 (0x8007274C)."
        }
        VmFailure::Registration => {
            "its configuration cannot be registered on that host, because the system drive letters differ (20413)."
        }
        VmFailure::SourceLost => "the VM went down during the copy.",
        VmFailure::SourceLeft => "the node that owned it has left the cluster.",
        VmFailure::DestinationLeft => "that node has left the cluster.",
        VmFailure::NotRunning => "it was not running when the move was due to start.",
        VmFailure::PeerLost => "the other host, or the connection to it, was lost.",
        VmFailure::NoMicrosoftClient => {
            "Client for Microsoft Networks or File and Printer Sharing is off on the network that carries it."
        }
        VmFailure::StaleConfiguration => {
            "the cluster has no record of its disks. Refresh the VM's configuration."
        }
        VmFailure::VolumePaths => {
            r"the volumes of its disk are not known by paths below \\?\GLOBALROOT\: look for new disks on its host, and then refresh the volumes of that disk."
        }
        VmFailure::NotBootable => {
            "it has no boot disk. A generation 1 VM needs an IDE disk smaller than 2047.5 GB."
        }
        VmFailure::LocalMedia => "a DVD or ISO local to one host is attached (0xC03A0014). Remove it first.",
        VmFailure::Cancelled => "it was cancelled.",
        VmFailure::NoPossibleOwner => "none of its possible owners is up (0x000013DA).",
        VmFailure::AddressSet => {
            "a LUN is unmasked only for address set A of its virtual Fibre Channel adapter; the destination needs set B."
        }
        VmFailure::ServiceCrashed => "its process crashed.",
        VmFailure::NoClients => "clients cannot reach that node.",
        VmFailure::Workgroup => {
            "the hosts are not in a domain. Live migration in a workgroup needs Windows Server 2025."
        }
        VmFailure::StoppedOutside => "the service was stopped outside the cluster.",
        VmFailure::Simulated => "an administrator simulated the failure.",
        VmFailure::GuestCrashed => "its guest operating system crashed.",
        VmFailure::NotConverging => {
            "the VM changes memory faster than the network can send it, so the migration was cancelled."
        }
    }
}

fn rule_citation(migration: &Migration, stage: Stage) -> &'static str {
    match stage {
        Stage::Setup => "facts: migration §1, stage 1",
        Stage::Copying => "facts: migration §1, stages 2 and 3; S1-21, S1-22",
        Stage::Blackout => "facts: migration §1, stage 4; S1-23",
        Stage::Completed if migration.passes.len() > 9 => "facts: migration §5",
        Stage::Completed => "facts: migration §1, stages 6 and 7",
        Stage::Failed(_) => "facts: migration §7",
    }
}

/// The remedy for a failure, unless its sentence already gives one.
pub const fn cure(failure: VmFailure) -> &'static str {
    match failure {
        VmFailure::NoMemory => "Shut down a VM on that host, or choose another host.",
        VmFailure::TooManyProcessors => {
            "Choose a larger host, or reduce the VM's processors with Set-VMProcessor -Count."
        }
        VmFailure::NoStorage => {
            "Check that its volume is online and out of maintenance, and that the host has a path to it."
        }
        VmFailure::ProtectedNetwork => {
            "Connect an external switch on that host, or use Set-VMNetworkAdapter -NotMonitoredInCluster $true."
        }
        VmFailure::NoSanPort => {
            "Connect an HBA that supports NPIV to that fabric, or remove the VM's adapter."
        }
        VmFailure::NoSwitch => "Create a switch of the same name on that host.",
        VmFailure::NoNetwork => {
            "Check that a network is allowed for live migration, has a Role other than None, and connects both hosts."
        }
        VmFailure::PeerLost => "Repair the host or the network, then try again.",
        VmFailure::PortBlocked => "Run Enable-VMMigration there, or Set-LabHost -MigrationPort Open.",
        VmFailure::Registration => "Use the same system drive letter on every node.",
        VmFailure::NoMicrosoftClient => "Enable both bindings for that adapter on each host.",
        VmFailure::NoPossibleOwner => "Add a possible owner with Set-ClusterOwnerNode.",
        VmFailure::AddressSet => "Grant the LUN to both address sets.",
        VmFailure::Workgroup => "Use a quick migration.",
        VmFailure::NotConverging => "Use a faster network, or wait until the VM is less busy.",
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use lab_cluster::{MoveKind, Order};
    use lab_units::WindowsVersion;
    use lab_world::Command;
    use lab_world::preset::Preset;

    use super::*;

    #[test]
    fn refused_move_is_reported_without_a_migration() {
        let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
        let (vm, group) = {
            let mut roles = engine.model().vms.iter().filter_map(|(id, vm)| Some((id, vm.group?)));
            roles.next().expect("a VM is a role")
        };
        assert_eq!(refused(engine.model(), engine.log(), None), None);
        engine.submit(Command::SetDvd { vm, attached: true }).expect("there is a drive");
        let order = Order::Move { group, to: None, kind: MoveKind::Live };
        engine.submit(Command::Cluster(order)).expect("it runs");
        engine.advance_to(engine.now() + SimDuration::from_secs(60), u64::MAX);
        assert!(engine.model().migrations.iter().next().is_none(), "nothing has moved");
        let refusal = |vm| refused(engine.model(), engine.log(), vm);
        assert!(refusal(Some(vm)).is_some_and(|why| why.contains("could not be moved")));
        assert_eq!(refusal(None), refusal(Some(vm)));
        assert_eq!(refusal(Some(VmId(99))), None);
    }

    #[test]
    fn pause_estimate_allows_for_compression() {
        let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2022).start(1);
        let group = engine.model().vms.values().find_map(|vm| vm.group).expect("a VM is a role");
        engine
            .submit(Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }))
            .expect("it runs");
        engine.advance_to(engine.now() + SimDuration::from_secs(6), u64::MAX);
        let id = engine.model().migrations.iter().next_back().expect("it moves").0;
        let early = migration(engine.model(), id, engine.now()).expect("it moves");
        engine.advance_to(engine.now() + SimDuration::from_secs(60), u64::MAX);
        let rest = migration(engine.model(), id, engine.now()).expect("it has moved").took - early.took;
        let (_, cost) = early.sentence.split_once("/s, or ").expect("it names the cost");
        let seconds: u64 = cost.split(['.', ' ']).next().and_then(|it| it.parse().ok()).expect("in seconds");
        assert!(seconds.abs_diff(rest.as_millis() / 1_000) <= 2, "{}, but {rest} remained", early.sentence);
        assert!(early.sentence.contains("after compression"), "{}", early.sentence);
    }

    #[test]
    fn pass_limit_explanation_estimates_downtime_without_blaming_the_vm() {
        let reason =
            Reason::PassLimit { passes: 1, left: Bytes::mib(335), downtime: SimDuration::from_secs(3) };
        let expected = "Copying stops after pass 1. The pause for the remaining 335 MB was estimated at 3 s.";
        assert_eq!(reason_sentence(&reason), expected);
    }

    #[test]
    fn blackout_over_the_limit_is_broken_down_into_its_parts() {
        let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
        let group = engine.model().vms.values().find_map(|vm| vm.group).expect("a VM is a role");
        let order = Order::Move { group, to: None, kind: MoveKind::Live };
        engine.submit(Command::Cluster(order)).expect("it runs");
        engine.advance_to(engine.now() + SimDuration::from_secs(300), u64::MAX);
        let (_, migration) = engine.model().migrations.iter().last().expect("it moved");
        let text = blackout_parts(migration).expect("it has arrived");
        let numbers: Vec<&str> =
            text.split_whitespace().filter(|word| word.starts_with(|c: char| c.is_ascii_digit())).collect();
        assert_eq!(numbers.len(), 4, "{text}");
        let handover = migration.policy.costs.handover;
        assert!(text.contains(&format!("devices and disks took {}", span(handover))), "{text}");
    }

    #[test]
    fn the_limit_is_given_in_bytes_only_once_the_rate_is_known() {
        let mut engine = Preset::TwoNodeCsv(WindowsVersion::Ws2019).start(1);
        let group = engine.model().vms.values().find_map(|vm| vm.group).expect("a VM is a role");
        engine
            .submit(Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Live }))
            .expect("it runs");
        let mut text = String::new();
        for _ in 0..300 {
            engine.advance_to(engine.now() + SimDuration::from_millis(10), u64::MAX);
            let world = engine.model();
            let view = world.migrations.ids().next().and_then(|id| migration(world, id, engine.now()));
            text.extend(view.map(|view| view.sentence));
        }
        assert!(
            text.contains("would be under 300 ms.") && text.contains("limit is 300 ms, so copying stops")
        );
        assert!(!text.contains("less than 0 B"));
    }
}
