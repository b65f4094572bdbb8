use std::cmp::Reverse;

use lab_cluster::Phase as ServicePhase;
use lab_cluster::{GroupState, Setting, Wait, Wanted};
use lab_kernel::SimDuration;
use lab_units::map::Set;
use lab_units::{GroupId, LunId, Name, VmId};
use lab_view::availability::Reason;
use lab_view::service::{MIN_REPORTED, down_sentence, left_stopped_on, runs_on};
use lab_view::storage::{LunState, lun_state};
use lab_view::text::{listed, span};
use lab_world::World;
use lab_world::event::VmStop;
use lab_world::service::{Outage, OutageCause};
use lab_world::state::{InstanceState, Power, Purpose, VmHome};

use super::impact::carriers;
use super::{Impact, Service, State};

/// More VMs than this are counted, not named.
const MAX_NAMED: usize = 5;

/// The subject of a sentence.
pub(super) struct Subject {
    pub(super) names: String,
    is_one: bool,
}

impl Subject {
    pub(super) fn of_vms<'a>(names: impl Iterator<Item = &'a Name>) -> Self {
        Self::named(names.collect(), "VMs")
    }

    pub(super) fn of<'a>(impacts: impl Iterator<Item = &'a Impact> + Clone) -> Self {
        let are_vms = impacts.clone().all(|it| matches!(it.who, Service::Vm(_)));
        Self::named(impacts.map(|it| &it.name).collect(), if are_vms { "VMs" } else { "VMs and services" })
    }

    pub(super) fn named(all: Vec<&Name>, kind: &str) -> Self {
        let names = match all.len() {
            0..=MAX_NAMED => listed(all.iter().map(ToString::to_string).collect()),
            count => format!("{} {kind}", lab_text::grouped(count as u64)),
        };
        Self { names, is_one: all.len() == 1 }
    }

    pub(super) fn either(&self, one: &'static str, many: &'static str) -> &'static str {
        if self.is_one { one } else { many }
    }
}

/// What is said of a service, or of the VMs that are in the same state.
pub(super) struct Group<'a> {
    /// The member that has lost the most time.
    pub(super) worst: &'a Impact,
    /// One or two sentences.
    pub(super) text: String,
    /// The others lost their time in another way.
    pub(super) is_mixed: bool,
}

impl Group<'_> {
    /// The text, and for an outage that is over also what its time was spent on.
    pub(super) fn sentence(&self) -> String {
        match self.worst.state {
            Some(_) => self.text.clone(),
            None if self.is_mixed => format!("{} {}.", self.text, own_phases(self.worst)),
            None => format!("{}: {}.", self.text.trim_end_matches('.'), phase_list(self.worst)),
        }
    }
}

/// The services, then the VMs that are down, then those that are back.
pub(super) fn by_group<'a>(world: &World, impacts: &'a [Impact]) -> Vec<Group<'a>> {
    let mut groups = Vec::new();
    let mut lasting: Vec<(Reason, Vec<&Impact>)> = Vec::new();
    let mut back = Vec::new();
    for impact in impacts {
        match (impact.who, impact.state) {
            (Service::Vm(vm), Some(State::Vm(reason))) => {
                let reason = exact_reason(world, vm, reason);
                match lasting.iter_mut().find(|(known, _)| *known == reason) {
                    Some((_, alike)) => alike.push(impact),
                    None => lasting.push((reason, vec![impact])),
                }
            }
            (_, None) if impact.lost().is_zero() => (),
            (Service::Vm(vm), _) => back.push((impact, vm)),
            _ => groups.push(Group { worst: impact, text: service_sentence(world, impact), is_mixed: false }),
        }
    }
    groups.extend(lasting.iter().filter_map(|(reason, alike)| {
        let worst = alike.iter().copied().min_by_key(|impact| Reverse(impact.lost()))?;
        Some(Group { worst, text: state_sentence(world, *reason, alike), is_mixed: false })
    }));
    // "Up to" would hide that some of them were moved live.
    let (live, others): (Vec<_>, Vec<_>) = back.into_iter().partition(|(it, _)| it.is_only(Reason::LastCopy));
    groups.extend([others, live].iter().filter_map(|back| group_recovered_vms(world, back)));
    groups
}

fn group_recovered_vms<'a>(world: &World, back: &[(&'a Impact, VmId)]) -> Option<Group<'a>> {
    let (worst, vm) = *back.iter().min_by_key(|(impact, _)| Reverse(impact.lost()))?;
    let (host, shortest) = (world.vm_place(vm), back.iter().map(|(impact, _)| impact.lost()).min()?);
    let subject = Subject::of(back.iter().map(|(impact, _)| *impact));
    let is_together = back.iter().all(|(_, other)| world.vm_place(*other) == host);
    let text = format!(
        "{} {} running {} after {}{} of downtime{}.",
        subject.names,
        subject.either("is", "are"),
        if is_together { format!("on {}", world.host_name(host)) } else { "again".to_owned() },
        if span(shortest) == span(worst.lost()) { "" } else { "up to " },
        span(worst.lost()),
        in_outages(&back.iter().map(|(impact, _)| outage_count(impact)).collect::<Vec<_>>()),
    );
    Some(Group { worst, text, is_mixed: back.iter().any(|(it, _)| impacts_differ(it, worst)) })
}

/// As in the bar, a recovery that is too short to report does not end an outage.
fn outage_count(impact: &Impact) -> usize {
    let outages = impact.phases.chunk_by(|phase, next| next.from < phase.until + MIN_REPORTED);
    outages.filter(|phases| phases.iter().any(|it| it.state.is_lost() && it.from < it.until)).count()
}

/// Follows a downtime that is a sum. Empty if nobody had more than one outage.
fn in_outages(counts: &[usize]) -> String {
    let Some(most) = counts.iter().max().filter(|most| **most > 1) else { return String::new() };
    format!(" in {}{most} outages", if counts.iter().all(|count| count == most) { "" } else { "up to " })
}

/// The sum of all outages since the set-up. `None` if nobody had several.
pub(super) fn total_sentence(impacts: &[Impact]) -> Option<String> {
    let repeated: Vec<&Impact> = impacts.iter().filter(|it| outage_count(it) > 1).collect();
    let (names, lost) = (!repeated.is_empty()).then(|| names_and_loss(&repeated))?;
    let outages = in_outages(&repeated.into_iter().map(outage_count).collect::<Vec<_>>());
    Some(format!("Since the lab began, {names} had {lost} of downtime{outages}."))
}

/// A further sentence about the time that does not count as downtime, or nothing.
pub(super) fn requested_stop(impact: &Impact) -> String {
    match impact.time(impact.from(), impact.until(), |it| !it.state.is_lost()) {
        time if time < MIN_REPORTED => String::new(),
        time => {
            format!(" This does not include {} in which {} was stopped on request.", span(time), impact.name)
        }
    }
}

fn service_sentence(world: &World, impact: &Impact) -> String {
    let (name, lost, percent) = (&impact.name, span(impact.lost()), impact.percent);
    let outages = in_outages(&[outage_count(impact)]);
    match (impact.who, impact.state) {
        (_, Some(State::Service(cause))) => {
            down_sentence(name, Outage { cause, percent: impact.last_percent() })
        }
        (Service::Application(id), _) if percent == 100 => {
            let machines = listed(runs_on(world, &world.services[id]));
            format!("{name} is available again on {machines} after {lost} of downtime{outages}.")
        }
        _ => format!("{name} was unavailable to {percent} % of its clients for {lost}{outages}."),
    }
}

/// The first sentence of "Why?".
pub(super) fn impact_sentence(world: &World, impacts: &[Impact]) -> String {
    impact_words(world, impacts, |worst, is_mixed| {
        if is_mixed { format!(". {}", own_phases(worst)) } else { format!(": {}", phase_list(worst)) }
    })
}

/// The same, without what the time was spent on.
pub(super) fn short_impact_sentence(world: &World, impacts: &[Impact]) -> String {
    impact_words(world, impacts, |_, _| String::new())
}

fn impact_words(world: &World, impacts: &[Impact], detail: fn(&Impact, bool) -> String) -> String {
    let hit = || {
        impacts.iter().filter(|impact| !impact.lost().is_zero() || impact.state.is_some_and(State::is_lost))
    };
    let Some(worst) = hit().max_by_key(|impact| (impact.state.is_some(), impact.lost())) else {
        return match impacts {
            [] => "Users had no downtime.".to_owned(),
            _ => {
                let subject = Subject::of(impacts.iter());
                format!(
                    "{} {} stopped on request, which is not downtime.",
                    subject.names,
                    subject.either("was", "were")
                )
            }
        };
    };
    let lasts = worst.state.is_some_and(State::is_lost);
    // "Up to" would hide that a guest cluster was back long before the VMs beside it.
    let (alike, lesser): (Vec<&Impact>, Vec<&Impact>) = hit()
        .filter(|impact| impact.state.is_some_and(State::is_lost) == lasts)
        .partition(|impact| lasts || impact.lost() * 2 >= worst.lost());
    let (names, lost) = names_and_loss(&alike);
    let (unreachable_clause, ordered) =
        (unreachable_clause(world, &alike, &names, lasts), requested_stop(worst));
    if lasts {
        return format!("{unreachable_clause} for {lost}.{ordered}");
    }
    let others = (!lesser.is_empty()).then(|| names_and_loss(&lesser));
    let others = others.map(|(names, lost)| format!(" {names} had {lost} of downtime."));
    format!(
        "{unreachable_clause} for {lost}{}.{ordered}{}",
        detail(worst, alike.iter().any(|it| impacts_differ(it, worst))),
        others.unwrap_or_default()
    )
}

/// `Users could not reach WEB1`. A VM that carries a service has no users of its own, and may be only its standby.
fn unreachable_clause(world: &World, impacts: &[&Impact], names: &str, lasts: bool) -> String {
    let carriers = carriers(world, |_| true);
    if impacts.iter().all(|it| carriers.contains(&it.who)) {
        let has = if impacts.len() == 1 { "has" } else { "have" };
        return if lasts {
            format!("{names} {has} been unreachable")
        } else {
            format!("{names} could not be reached")
        };
    }
    let users = match impacts.iter().map(|it| it.percent).max() {
        Some(percent @ ..100) => format!("{percent} % of the users"),
        _ => "Users".to_owned(),
    };
    format!("{users} {} reach {names}", if lasts { "have not been able to" } else { "could not" })
}

/// `SQL1 and WEB1`, and `up to 48 s`.
fn names_and_loss(impacts: &[&Impact]) -> (String, String) {
    let losses = || impacts.iter().map(|it| it.lost());
    let [least, most] = [losses().min(), losses().max()].map(|it| span(it.unwrap_or_default()));
    let names = Subject::of(impacts.iter().copied()).names;
    (names, if least == most { most } else { format!("up to {most}") })
}

/// What prolongs an impact; `None` if it is over.
pub(super) fn ongoing_sentence(world: &World, impact: &Impact) -> Option<String> {
    Some(match (impact.who, impact.state?) {
        (Service::Vm(vm), State::Vm(reason)) => {
            state_sentence(world, exact_reason(world, vm, reason), &[impact])
        }
        (Service::Application(id), state) => {
            let failed = world.services[id].group.filter(|_| state == State::Service(OutageCause::Failed));
            let paused =
                failed.and_then(|role| paused_owner(&world.about(world.cluster_of_group(role)), role));
            service_sentence(world, impact)
                + &paused.unwrap_or_default()
                + &obstacle_of_service(world, impact).map(|why| format!(" {why}")).unwrap_or_default()
        }
        _ => service_sentence(world, impact),
    })
}

/// What keeps a service down until an administrator acts: an offline volume, and processes that nobody starts again.
pub(super) fn obstacle_of_service(world: &World, impact: &Impact) -> Option<String> {
    let Service::Application(id) = impact.who else { return None };
    let hosts =
        Vec::from_iter(left_stopped_on(world, &world.services[id]).map(|it| world.host_name(it).to_string()));
    let stopped = (!hosts.is_empty()).then(|| {
        format!(
            "No cluster monitors the service on {}, so you must restart it there with Start-Service.",
            listed(hosts)
        )
    });
    [volume_under(world, impact), stopped].into_iter().flatten().reduce(|all, next| format!("{all} {next}"))
}

/// Why a volume that a service needs is offline: one under its VMs, or one under its shares.
fn volume_under(world: &World, impact: &Impact) -> Option<String> {
    let Service::Application(id) = impact.who else { return None };
    let (service, own) = (&world.services[id], impact.about(world));
    let members = world.members_of(service);
    let mut vms = members.iter().filter_map(|it| world.vm_of(*it));
    vms.find_map(|vm| why_offline(&world.about(world.cluster_of_vm(vm)), vm)).or_else(|| {
        let paths =
            Vec::from_iter(own.shares_of(service.group?).map(|(_, path)| format!(r"{path}\").to_lowercase()));
        let has_share = |folder: &Name| {
            paths.iter().any(|it| it.contains(&format!(r":\ClusterStorage\{folder}\").to_lowercase()))
        };
        own.volumes()
            .filter(|it| has_share(&it.1.folder))
            .find_map(|it| why_volume_is_offline(&own, VmHome::Csv(it.0)))
    })
}

pub(super) fn stalled(names: &[Name]) -> Option<String> {
    let subject = Subject::of_vms(names.iter());
    let rest = subject.either("is running, but its disk is not", "are running, but their disks are not");
    (!names.is_empty()).then(|| format!("{} {rest} responding.", subject.names))
}

/// The name of a VM's role, if that is failed although its host reaches its files.
fn failed_with_storage(world: &World, vm: VmId) -> Option<Name> {
    let world = world.about(world.cluster_of_vm(vm));
    let group = world.vms[vm].group?;
    (has_storage(&world, vm) && world.group(group)?.state == GroupState::Failed)
        .then(|| world.group_name(group))
}

/// Whether a VM without a role is off, although its host reaches its files.
pub(super) fn is_left_off(world: &World, vm: VmId) -> bool {
    world.vms[vm].group.is_none()
        && world.vm_instance(vm).is_none()
        && world.hosts[world.vm_place(vm)].power == Power::On
        && has_storage(&world.about(world.cluster_of_vm(vm)), vm)
}

fn has_storage(world: &World, vm: VmId) -> bool {
    !world.is_out_of_blocks(vm)
        && world.vm_homes(vm).all(|home| match home {
            // The disk of a failed role is not mounted.
            VmHome::Lun(lun) => world.reaches_lun(world.vm_place(vm), lun),
            VmHome::Csv(csv) if world.csvs.get(csv).is_some_and(|it| it.maintenance) => false,
            home => world.reaches_home(world.vm_place(vm), home),
        })
}

/// The log does not show why the cluster stops a VM, nor that a failed VM has its storage back or was taken offline.
/// The ledger counts a start with the stop before it.
pub(super) fn exact_reason(world: &World, vm: VmId, reason: Reason) -> Reason {
    let instance = world.vm_instance(vm).map(|it| it.1);
    let was_stopped =
        matches!(reason, Reason::Ordered | Reason::NodeStopped | Reason::VolumeMaintained | Reason::NoMemory);
    if was_stopped && instance == Some(InstanceState::Starting) {
        return Reason::Restart;
    }
    if reason == Reason::NoDisk && failed_with_storage(world, vm).is_some() {
        return Reason::Failed;
    }
    if reason == Reason::NoDisk && is_left_off(world, vm) {
        return Reason::NoRole;
    }
    if matches!(reason, Reason::NotPlaced | Reason::NodeStopped) && lacks_auto_start(world, vm) {
        return Reason::LeftOffline;
    }
    let is_moving = matches!(reason, Reason::SavedToMove | Reason::StoppedToMove);
    if !is_moving && !matches!(reason, Reason::NoDisk | Reason::Failed | Reason::NoNode | Reason::NoMemory) {
        return reason;
    }
    let world = world.about(world.cluster_of_vm(vm));
    let service = world.hosts[world.vm_place(vm)].service();
    let role = world.vms[vm].group.and_then(|group| world.group(group));
    match role.map(|role| role.wanted) {
        Some(Wanted::Offline) if reason != Reason::NoDisk || has_storage(&world, vm) => Reason::Ordered,
        _ if is_moving && service.is_none_or(|service| service.phase() == ServicePhase::Leaving) => {
            Reason::NodeStopped
        }
        // The cluster learns of a save in Hyper-V only when it is done.
        _ if instance == Some(InstanceState::Saving)
            && role.is_some_and(|it| it.state == GroupState::Online) =>
        {
            Reason::Ordered
        }
        _ => reason,
    }
}

/// The cluster runs, and has left the VM's role offline for its priority.
fn lacks_auto_start(world: &World, vm: VmId) -> bool {
    let world = world.about(world.cluster_of_vm(vm));
    let role = world.vms[vm].group.and_then(|group| world.group(group));
    world.leading().is_some_and(|it| !it.stops_cluster())
        && role.is_some_and(|it| it.priority == 0 && it.state == GroupState::Offline)
}

/// The role is being saved for one of higher priority.
fn is_preempted(world: &World, role: GroupId) -> bool {
    world
        .group(role)
        .is_some_and(|it| it.waits == Some(Wait::Preempted) && it.state == GroupState::OfflinePending)
}

/// The roles that give way on the node where this VM waits. Until they are saved, the cluster tries no other node.
fn making_room(world: &World, vm: VmId) -> Option<String> {
    let node = world.group(world.vms[vm].group?).filter(|it| it.waits == Some(Wait::Memory))?.owner;
    let saved =
        world.database()?.groups.iter().filter(|(id, it)| it.owner == node && is_preempted(world, **id));
    let names = Vec::from_iter(saved.map(|(id, _)| world.group_name(*id).to_string()));
    (!names.is_empty()).then(|| listed(names))
}

/// The role has failed on a node that is up and may run it.
fn has_failed_on_member(world: &World, vm: VmId) -> bool {
    let role = world.vms[vm].group.and_then(|group| world.group(group));
    role.zip(world.leading()).is_some_and(|(role, leader)| {
        let may_run = role.possible.is_empty() || role.possible.contains(role.owner);
        let is_paused = world.database().is_some_and(|it| it.paused_nodes().contains(role.owner));
        role.state == GroupState::Failed && leader.members().contains(role.owner) && may_run && !is_paused
    })
}

/// An empty list of possible owners allows every node.
fn lacks_possible_owner(world: &World, vm: VmId) -> bool {
    let role = world.vms[vm].group.and_then(|group| world.group(group));
    role.zip(world.leading()).is_some_and(|(role, leader)| {
        !role.possible.is_empty() && role.possible.and(leader.members()).is_empty()
    })
}

fn is_never_restarted(world: &World, vm: VmId) -> bool {
    let role = world.vms[vm].group.and_then(|group| world.group(group));
    role.is_some_and(|it| it.policy.get(Setting::RestartAction) == 0)
}

/// The state of VMs that are down for one reason.
fn state_sentence(world: &World, reason: Reason, impacts: &[&Impact]) -> String {
    let Some((first, Service::Vm(vm))) = impacts.first().map(|first| (first, first.who)) else {
        return String::new();
    };
    let (world, subject) = (first.about(world), Subject::of(impacts.iter().copied()));
    let (names, is) = (&subject.names, subject.either("is", "are"));
    let (it, its) = (subject.either("it", "them"), subject.either("its", "their"));
    let waits = world.database().filter(|database| !database.isolated().is_empty());
    let period = waits.map(|database| span(database.resiliency_period()));
    let down = |why: &str| format!("{names} {is} down. {why}");
    let vms = || impacts.iter().filter_map(|it| if let Service::Vm(vm) = it.who { Some(vm) } else { None });
    match (reason, period) {
        (Reason::Copying, _) => format!("{names} {is} running while {its} memory is copied."),
        (Reason::LastCopy, _) => format!("{names} {is} paused for the last step of the live migration."),
        (Reason::Paused, _) => format!("{names} {is} paused for a few seconds."),
        (Reason::SavedToMove | Reason::Ordered | Reason::Restart, _)
            if world.transfers.get(&vm).is_some_and(|it| it.cut && it.purpose != Purpose::CopyFiles) =>
        {
            down(&format!(
                "The save or restore of {} is stuck, because its storage is not responding.",
                first.name
            ))
        }
        (Reason::SavedToMove, _) => down(&format!("The cluster saved {it} in order to move {it}.")),
        (Reason::StoppedToMove, _) => down(&format!("The cluster stopped {it} in order to move {it}.")),
        (Reason::NodeStopped, _) => format!("{names} {is} down because {its} host or cluster was stopped."),
        (Reason::VolumeMaintained, _) if vms().all(|vm| has_storage(&world, vm)) => down(&format!(
            "Maintenance of {its} volume has ended, but the cluster does not restart {it} automatically."
        )),
        (Reason::VolumeMaintained, _) => down(&format!(
            "Maintenance of {its} volume took {it} offline. You must start {it} yourself afterwards."
        )),
        (Reason::Unnoticed, _) => down("The cluster has not confirmed the failure yet."),
        (Reason::Hung, _) => {
            format!("{names} {is} running, but the guest operating system is not responding.")
        }
        (Reason::NodeLost, Some(period)) => down(&format!(
            "The cluster has detected the failure. It gives the lost node up to {period} to return before another node takes over."
        )),
        (Reason::NodeLost, None) => {
            down("The cluster has detected the failure, but no other node has taken over yet.")
        }
        (Reason::Isolated, period) => {
            let wait = period
                .map(|period| format!(" The cluster waits up to {period} before another node takes over."));
            let places = Set::from_iter(vms().map(|vm| world.vm_place(vm)));
            let hosts = Subject::named(places.iter().map(|host| &world.hosts[*host].name).collect(), "hosts");
            format!(
                "{names} {is} paused, because {} {} isolated from the other nodes.{}",
                hosts.names,
                hosts.either("is", "are"),
                wait.unwrap_or_default()
            )
        }
        (Reason::NotPlaced, _) => {
            down(&format!("The cluster has formed again, but has not started {it} yet."))
        }
        (Reason::NoMemory, _)
            if vms().all(|vm| world.vms[vm].group.is_some_and(|it| is_preempted(&world, it))) =>
        {
            format!("{names} {is} being saved to disk, to make room for a role of higher priority.")
        }
        (Reason::NoMemory, _) if let Some(saved) = making_room(&world, vm) => {
            down(&format!("The cluster is still saving {saved} to free enough memory."))
        }
        (Reason::NoMemory, _) => down(&format!(
            "None of {its} possible owners has enough free memory.{}",
            paused_node(&world, vm).unwrap_or_default()
        )),
        (Reason::LeftOffline, _) => {
            let has_no_priority = vms().all(|vm| lacks_auto_start(&world, vm));
            let why = if has_no_priority { ", because the priority is No Auto Start" } else { "" };
            down(&format!("The cluster does not start {it} automatically{why}."))
        }
        (Reason::Provider, _) => down("Another group set has to start first."),
        (Reason::NoNode, _) if vms().all(|vm| has_failed_on_member(&world, vm)) => down(&format!(
            "The cluster has marked {it} as failed, and no other possible owner is available.{}",
            paused_node(&world, vm).unwrap_or_default()
        )),
        (Reason::NoNode, _) => down(&format!(
            "None of {its} possible owners is available.{}",
            paused_node(&world, vm).unwrap_or_default()
        )),
        (Reason::Failed, _) if vms().all(|vm| is_never_restarted(&world, vm)) => {
            down(&format!("The cluster does not restart {it}, because RestartAction is 0."))
        }
        (Reason::Failed, _) if vms().all(|vm| lacks_possible_owner(&world, vm)) => {
            down(&format!("The cluster cannot restart {it}, because none of {its} possible owners is up."))
        }
        (Reason::Failed, _) => {
            down(&format!("The cluster has marked {it} as failed, and will try again later."))
        }
        (Reason::Restart, _)
            if vms().all(|vm| world.transfers.get(&vm).is_some_and(|it| it.purpose == Purpose::Restore)) =>
        {
            format!("{names} {is} being restored from {its} saved state.")
        }
        (Reason::Restart, _) if first.state != Some(State::Vm(Reason::Restart)) => {
            format!("{names} {is} starting.")
        }
        (Reason::Restart, _) if world.vm_instance(vm).is_some() => down("The restart is under way."),
        (Reason::Restart, _) => down(&format!("The cluster has chosen a node, but cannot start {it} yet.")),
        (Reason::Boot, _) => {
            format!("{names} {is} running again, but the operating system is still booting.")
        }
        (Reason::QuorumLost, _) => {
            down("The cluster has lost quorum. With too few votes left, no node may run a VM.")
        }
        (Reason::NoDisk | Reason::Stalled, _) => {
            let is_full = || {
                world
                    .is_out_of_blocks(vm)
                    .then(|| "The storage is thinly provisioned, and its pool is full.".to_owned())
            };
            let why =
                why_offline(&world, vm).or_else(is_full).map(|why| format!(" {why}")).unwrap_or_default();
            format!("{names} {is} down because {its} storage is not responding.{why}")
        }
        (Reason::VolumeFull, _) => format!("{names} {is} paused because {its} volume is full."),
        (Reason::Ordered, _) if matches!(world.vm_instance(vm), Some((_, InstanceState::Saving))) => {
            format!("{names} {is} being saved to disk. The memory is released when the save is complete.")
        }
        (Reason::Ordered, _)
            if world.vms[vm].last_stop == Some(VmStop::HostLost) && world.vms[vm].saved.is_none() =>
        {
            format!("You stopped {names}. The memory of {} was lost when its host failed.", first.name)
        }
        (Reason::Ordered, _) if vms().all(|vm| world.vms[vm].saved.is_some()) => {
            format!("You saved {names}.")
        }
        (Reason::Ordered, _) => format!("You stopped {names}."),
        (Reason::NoService, _)
            if world
                .node_hosts()
                .any(|host| world.hosts[host].power == Power::On && world.awaits_directory(host)) =>
        {
            down("The cluster service does not start, because no domain controller is available.")
        }
        (Reason::NoService, _) if world.cluster_services().next().is_some() => {
            down(&format!("The cluster has not formed, so nothing restarts {it}."))
        }
        (Reason::NoService, _) => {
            down(&format!("The cluster service is not running on any node, so nothing restarts {it}."))
        }
        (Reason::NoRole, _) if vms().all(|vm| is_left_off(&world, vm)) => down(&format!(
            "A cluster restarts only VMs that are clustered roles. {} now.",
            subject.either("Its files are accessible", "Their files are accessible")
        )),
        (Reason::NoRole, _) => down("A cluster restarts only VMs that are clustered roles."),
        (Reason::Unreachable, _) => {
            // Behind teams, users are on no switch in particular.
            let network = world
                .network_of_users(vm)
                .filter(|_| world.teams().is_empty())
                .map(|network| format!(" on {}", world.network_name(network)));
            format!("{names} {is} running, but {its} users{} cannot reach {it}.", network.unwrap_or_default())
        }
    }
}

/// A paused node looks able to take the VM. Resuming it is not enough if the volume is offline too.
fn paused_node(world: &World, vm: VmId) -> Option<String> {
    let volume = why_offline(world, vm).map(|why| format!(" {why}")).unwrap_or_default();
    Some(paused_owner(world, world.vms.get(vm)?.group?)? + &volume)
}

fn paused_owner(world: &World, role: GroupId) -> Option<String> {
    let paused = world.database()?.paused_nodes().and(world.answering_service()?.members());
    let possible = world.group(role)?.possible;
    let host = world.host_of(paused.iter().find(|node| possible.is_empty() || possible.contains(*node))?)?;
    Some(format!(" {} is paused.", world.host_name(host)))
}

pub(super) fn why_offline(world: &World, vm: VmId) -> Option<String> {
    world.vm_homes(vm).find_map(|home| why_volume_is_offline(world, home))
}

pub(super) fn why_volume_is_offline(world: &World, home: VmHome) -> Option<String> {
    let VmHome::Csv(csv) = home else { return None };
    let volume = world.csvs.get(csv)?;
    let failed = || {
        (lun_state(world, volume.lun) == LunState::Failed).then(|| {
            format!("{} has failed. {}", volume.folder, volume_obstacle(world, volume.lun, volume.group))
        })
    };
    crate::late::for_drives(world)
        .and_then(|it| (it.why_offline)(world, volume.lun))
        .or_else(failed)
        .or_else(|| volume.maintenance.then(|| format!("{} is in maintenance mode.", volume.folder)))
        .or_else(|| {
            let is_stopped = world.group(volume.group)?.wanted == Wanted::Offline;
            is_stopped.then(|| format!("{} was taken offline.", volume.folder))
        })
}

/// What keeps a failed volume from coming back.
fn volume_obstacle(world: &World, lun: LunId, group: GroupId) -> String {
    let disk = world.group_name(group);
    let paused = world.database().map(|it| it.paused_nodes()).unwrap_or_default();
    let possible = world.group(group).map(|it| it.possible).unwrap_or_default();
    // Not the leader's view: it may be the leader that has just been lost.
    let members = world.answering_service().into_iter().flat_map(|it| it.members().iter());
    let reaching = members.filter_map(|node| {
        let host = world.host_of(node).filter(|host| world.reaches_lun(*host, lun))?;
        Some((!possible.is_empty() && !possible.contains(node), paused.contains(node), host))
    });
    // A disk is started on its owner while that is a member, and may have no failover left.
    let owner = world.group(group).and_then(|it| world.host_of(it.owner));
    let cut_off_owner =
        owner.filter(|it| world.hosts[*it].service().is_some() && !world.reaches_lun(*it, lun));
    match reaching.min_by_key(|(is_barred, is_paused, _)| (*is_barred, *is_paused)) {
        Some((true, _, host)) => {
            format!("{} can reach the volume, but is not a possible owner of {disk}.", world.host_name(host))
        }
        Some((_, true, host)) => {
            format!(
                "{} can reach the volume, but a paused node cannot take ownership.",
                world.host_name(host)
            )
        }
        Some((.., host)) if let Some(owner) = cut_off_owner => format!(
            "Its owner, {}, cannot reach the volume, although {} can.",
            world.host_name(owner),
            world.host_name(host)
        ),
        Some((.., host)) => {
            format!("{} can reach the volume again, but {disk} is not online yet.", world.host_name(host))
        }
        None => "No node can reach the volume.".to_owned(),
    }
}

/// Whether two lost most of their time in different states.
fn impacts_differ(one: &Impact, other: &Impact) -> bool {
    let longest = |it| time_by_state(it).into_iter().max_by_key(|it| it.1).map(|it| it.0);
    longest(one) != longest(other)
}

pub(super) fn own_phases(impact: &Impact) -> String {
    format!("For {}, this includes {}", impact.name, phase_times(impact))
}

/// As [`phase_times`], for a sentence that has just given the total.
fn phase_list(impact: &Impact) -> String {
    match time_by_state(impact)[..] {
        [(only, _)] => format!("all of it {}", describe_state(only)),
        _ => phase_times(impact),
    }
}

/// `16.2 s to detect and confirm the failure, 2 s to start and 30 s for the guest to boot`.
pub(super) fn phase_times(impact: &Impact) -> String {
    let is_broken_off = impact.failure_during_save().is_some();
    let part = |(state, time)| match state {
        State::Vm(Reason::SavedToMove) if is_broken_off => {
            format!("{} for a save or restore that a failure interrupted", span(time))
        }
        _ => format!("{} {}", span(time), describe_state(state)),
    };
    listed(time_by_state(impact).into_iter().map(part).collect())
}

fn time_by_state(impact: &Impact) -> Vec<(State, SimDuration)> {
    let mut sums: Vec<(State, SimDuration)> = Vec::new();
    for phase in impact.phases.iter().filter(|phase| phase.state.is_lost()) {
        let time = phase.until.since(phase.from);
        match sums.iter_mut().find(|(state, _)| *state == phase.state) {
            Some((_, sum)) => *sum += time,
            None => sums.push((phase.state, time)),
        }
    }
    let longest = sums.iter().map(|(_, time)| *time).max().unwrap_or_default();
    sums.retain(|(_, time)| *time >= MIN_REPORTED.min(longest));
    sums
}

const fn describe_state(state: State) -> &'static str {
    match state {
        State::Vm(reason) => spent_on(reason),
        State::Service(cause) => spent_by_service(cause),
    }
}

const fn spent_on(reason: Reason) -> &'static str {
    match reason {
        Reason::Copying => "to copy the memory",
        Reason::LastCopy => "for the last step of the live migration",
        Reason::Paused => "paused",
        Reason::SavedToMove => "to be saved, moved and restored",
        Reason::StoppedToMove => "to be stopped and moved",
        Reason::NodeStopped => "because the host or cluster was stopped",
        Reason::Unnoticed => "to detect and confirm the failure",
        Reason::Hung => "while the guest was not responding",
        Reason::NodeLost => "waiting for the lost node",
        Reason::Isolated => "waiting for the isolated host",
        Reason::NotPlaced => "while the newly started cluster waited for its other nodes",
        Reason::NoMemory => "waiting for free memory",
        Reason::LeftOffline => "waiting for an administrator",
        Reason::VolumeMaintained => "offline because of a volume’s maintenance",
        Reason::Provider => "waiting for another group set",
        Reason::NoNode => "waiting for a possible owner",
        Reason::Failed => "waiting for the next attempt to start",
        Reason::Restart => "to start",
        Reason::Boot => "for the guest to boot",
        Reason::QuorumLost => "without quorum",
        Reason::NoDisk | Reason::Stalled => "without storage",
        Reason::VolumeFull => "on a full volume",
        Reason::Ordered => "stopped on request",
        Reason::NoService => "without a running cluster",
        Reason::NoRole => "waiting to be started",
        Reason::Unreachable => "running without a network",
    }
}

const fn spent_by_service(cause: OutageCause) -> &'static str {
    match cause {
        OutageCause::Paused => "while the VM was paused",
        OutageCause::AwaitsNode => "waiting for its node",
        OutageCause::Hung => "while the guest was not responding",
        OutageCause::Detection => "to detect and confirm the failure",
        OutageCause::MachineOff => "while no computer was available to run the service",
        OutageCause::Reboot => "waiting for Windows",
        OutageCause::Stopping => "to stop the service",
        OutageCause::Starting => "to start the service",
        OutageCause::Failed => "in the failed state",
        OutageCause::CutOff => "running without a network",
        OutageCause::NoStorage => "running without storage",
        OutageCause::NoCluster => "without a node to run on",
        OutageCause::Offline => "stopped on request",
    }
}
