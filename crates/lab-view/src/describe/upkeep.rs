//! The events of day-to-day administration: settings, health checks, backups and updates.

use lab_cluster::VmFailure;
use lab_units::{HostId, LunId, VmId};
use lab_world::upkeep::{NameState, Obstacle, RunEvent, Stage, TrustChange, UpkeepEvent, VmChange};
use lab_world::{BackupState, World};

use super::{Description, edit};
use crate::migration::failure_sentence;

pub(super) fn describe<'a>(world: &'a World, event: &UpkeepEvent) -> Description<'a> {
    let new = |name| Description::new(world, name);
    let of_vm = |name, vm: &VmId| new(name).field("vm", vm);
    let of_host = |name, host: &HostId| new(name).field("host", host);
    let of_lun = |name, lun: &LunId| new(name).field("lun", lun);
    match event {
        UpkeepEvent::Vm(vm, change) => vm_change(world, change).field("vm", vm),
        UpkeepEvent::Trust(host, change) => trust_change(world, *change).field("host", host),
        UpkeepEvent::Updating(host, stage) => update_stage(world, *stage).field("host", host),
        UpkeepEvent::UpdateBlocked(host, obstacle) => update_obstacle(world, *obstacle).field("host", host),
        UpkeepEvent::Run(event) => run_event(world, *event),
        UpkeepEvent::Team(event) => (crate::converged::hooks().team_event)(world, event),
        UpkeepEvent::Hardware(it) => (crate::converged::hooks().hardware_event)(world, &it.0, &it.1),
        UpkeepEvent::Edited(change) => {
            let (key, name) = edit::subject(world, change);
            new("Edited")
                .field(key, &name)
                .detail("name", &name)
                .detail("predicate", &edit::predicate(world, change))
                .text("{name} {predicate}.")
        }
        UpkeepEvent::VmRemoved(name) => {
            new("VmRemoved").field("vm", name).text("{vm} was deleted. Its virtual disk was kept.")
        }
        UpkeepEvent::Memory(vm, memory) => of_vm("MemoryAssigned", vm)
            .detail("memory", memory)
            .text("Dynamic memory gave {vm} {memory}.")
            .rule("facts: memory §1", "A VM with dynamic memory grows on demand. A live migration needs room for the VM's current memory."),
        UpkeepEvent::Unhealthy(vm, host, failure) => {
            let (citation, text) = health_rule(*failure);
            of_vm("Unhealthy", vm)
                .by(host)
                .detail("reason", &failure_sentence(*failure))
                .text("{vm} failed a health check: {reason}")
                .rule(citation, text)
        }
        UpkeepEvent::MonitorRestarted(host) => of_host("MonitorRestarted", host)
            .by(host)
            .text("{host} restarted the process that hosts its resources."),
        UpkeepEvent::VolumeFull(lun, vm) => of_vm("VolumeFull", vm)
            .detail("lun", lun)
            .text("{lun} is full, so the virtual disk of {vm} cannot grow.")
            .rule("facts: space §1", "Hyper-V pauses a VM whose virtual disk has no room to grow."),
        UpkeepEvent::VolumeLow(lun, free) => of_lun("VolumeLow", lun)
            .detail("free", free)
            .text("{lun} has only {free} free.")
            .rule("facts: space §1", "In 2012 R2 and earlier, Hyper-V warns below 2 GB, and pauses every VM with a growing disk below 200 MB."),
        UpkeepEvent::AutomaticStart(vm) => of_vm("AutomaticStart", vm)
            .text("Hyper-V starts {vm} because of its automatic start action.")
            .rule("facts: hyper-v §2", "By default, a VM outside a cluster starts with its host if it was running before."),
        UpkeepEvent::Name(cluster, NameState::Online) => {
            new("NameOnline").field("cluster", cluster).text("The cluster name {cluster} is online.")
        }
        UpkeepEvent::Name(cluster, NameState::Offline) => {
            new("NameOffline").field("cluster", cluster).text("The cluster name {cluster} was taken offline.")
        }
        UpkeepEvent::Name(cluster, NameState::Failed(failure)) => new("NameFailed")
            .field("cluster", cluster)
            .detail("reason", &failure_sentence(*failure))
            .text("The cluster name {cluster} failed: {reason}")
            .rule("facts: directory §1", "The cluster name needs its computer object and its DNS record. Roles keep running without them."),
        UpkeepEvent::NoDirectory(host) => of_host("NoDirectory", host)
            .by(host)
            .text("The cluster service of {host} cannot start without a domain controller.")
            .rule("facts: directory §1", "In this version a cluster does not start without a domain controller."),
        UpkeepEvent::Upgraded(host, version) => of_host("HostUpgraded", host)
            .detail("version", &version.to_string())
            .text("{version} was installed on {host}."),
        UpkeepEvent::LetterSet(lun, letter) => {
            of_lun("LetterSet", lun).detail("letter", letter).text("The drive letter of {lun} is now {letter}.")
        }
        UpkeepEvent::Renumbered(vm, number, lun) => of_vm(if lun.is_some() { "WrongDisk" } else { "DiskLost" }, vm)
            .detail("number", number)
            .detail("lun", lun)
            .text_either(
                lun.is_some(),
                "{vm} refers to disk {number}, which has been {lun} since the restart.",
                "{vm} refers to disk {number}, but the restart changed the disk numbers.",
            )
            .rule("facts: letters §1", "Hyper-V identifies a pass-through disk by its number, which can change at a restart."),
        UpkeepEvent::LunExtended(lun, size) => {
            of_lun("LunExtended", lun).detail("size", size).text("{lun} was enlarged to {size}.")
        }
        UpkeepEvent::DiskTest(lun, true) => of_lun("DiskTestBegan", lun)
            .text("Validation took {lun} offline for its storage tests.")
            .rule("facts: validation §3", "The storage tests take an in-use disk offline only if you select it explicitly."),
        UpkeepEvent::DiskTest(lun, false) => {
            of_lun("DiskTestEnded", lun).text("The storage tests on {lun} have finished.")
        }
        UpkeepEvent::Backup(host, state) => describe_backup(world, *state).field("host", host),
        UpkeepEvent::DiskMaintained(lun, true) => of_lun("DiskMaintenanceBegan", lun)
            .text("{lun} is in maintenance.")
            .rule("facts: storage §5", "An ordinary disk in maintenance stays online, and so do its roles."),
        UpkeepEvent::DiskMaintained(lun, false) => {
            of_lun("DiskMaintenanceEnded", lun).text("{lun} is out of maintenance.")
        }
        UpkeepEvent::RoleRemoved(group) => {
            new("RoleRemoved").field("group", group).text("The role {group} was removed from the cluster.")
        }
        UpkeepEvent::RoleLost(group) => new("RoleLost")
            .field("group", group)
            .text("The role {group} is lost, because quorum was forced on a node whose database lacks it.")
            .rule("facts: quorum §6", "Forcing quorum on a node makes its database replace all other copies."),
        // A volume of the pool also leaves the cluster when it is deleted.
        UpkeepEvent::DiskRemoved(lun)
            if world.spaces().is_some()
                && world.virtual_disk(*lun).is_none()
                && (world.is_virtual_disk(*lun) || !world.luns.contains(*lun)) =>
        {
            of_lun("DiskRemoved", lun).text("A disk was removed from the cluster.")
        }
        UpkeepEvent::DiskRemoved(lun) => {
            of_lun("DiskRemoved", lun).text("The disk {lun} was removed from the cluster. Its data was kept.")
        }
        UpkeepEvent::ClusterRemoved(cluster) => {
            new("ClusterRemoved").field("cluster", cluster).text("The cluster {cluster} was destroyed.")
        }
        UpkeepEvent::Leftover(host, true) => of_host("NodeNotCleaned", host)
            .text("{host} was off, so its cluster configuration could not be deleted.")
            .rule("facts: roles §12", "A node that was off when it was evicted keeps its configuration until Clear-ClusterNode deletes it."),
        UpkeepEvent::Leftover(host, false) => {
            of_host("NodeCleaned", host).text("The old cluster configuration of {host} was deleted.")
        }
    }
}

const fn health_rule(failure: VmFailure) -> (&'static str, &'static str) {
    match failure {
        VmFailure::NoHeartbeat => {
            ("facts: roles §8", "The cluster restarts a VM whose guest sends no heartbeat.")
        }
        VmFailure::Application => {
            ("facts: roles §8", "The cluster restarts a VM whose monitored service has failed.")
        }
        VmFailure::Deadlock => {
            ("facts: roles §2", "A call that takes longer than DeadlockTimeout counts as a failure.")
        }
        _ => ("facts: roles §2", "An operation that takes longer than PendingTimeout counts as a failure."),
    }
}

/// The caller adds the field `host`.
fn describe_backup(world: &World, state: BackupState) -> Description<'_> {
    let new = |name| Description::new(world, name);
    match state {
        BackupState::Running => new("BackupBegan").text("{host} began a backup and took a snapshot.").rule(
            "facts: storage §6",
            "A shared volume is redirected while a backup holds a snapshot of it.",
        ),
        BackupState::Completed => new("BackupCompleted").text("The backup on {host} is complete."),
        BackupState::Stopped => new("BackupStopped").text("The backup on {host} was stopped."),
        BackupState::Failed => {
            new("BackupFailed").text("The backup on {host} failed: it lost access to a volume.")
        }
    }
}

/// The caller adds the field `vm`.
fn vm_change<'a>(world: &'a World, change: &VmChange) -> Description<'a> {
    let new = |name| Description::new(world, name);
    match change {
        VmChange::Memory(startup, None) => {
            new("MemorySet").detail("memory", startup).text("{vm} has {memory} of static memory.")
        }
        VmChange::Memory(_, Some((least, most))) => new("MemorySet")
            .detail("least", least)
            .detail("most", most)
            .text("{vm} has dynamic memory from {least} to {most}."),
        VmChange::Demand(memory) => {
            new("MemoryDemand").detail("memory", memory).text("The guest of {vm} demands {memory} of memory.")
        }
        VmChange::Startup(time) => {
            new("StartupSet").detail("time", time).text("{vm} now takes {time} to start.")
        }
        VmChange::Boot(time) => {
            new("BootSet").detail("time", time).text("The guest of {vm} now takes {time} to boot.")
        }
        VmChange::DiskData(size) => {
            new("DiskDataSet").detail("size", size).text("The disk of {vm} now holds {size} of data.")
        }
        VmChange::Protected(on) => new("ProtectionSet")
            .detail("now", &now_or_no_longer(*on))
            .text("The network of {vm} is {now} protected."),
        VmChange::Monitor(service, on) => new("MonitoringSet")
            .detail("service", service)
            .detail("now", &now_or_no_longer(*on))
            .text("The cluster {now} monitors {service} in {vm}."),
        VmChange::Controller(on) => new("ControllerSet")
            .detail("now", &now_or_no_longer(*on))
            .text("{vm} is {now} a domain controller."),
        VmChange::UpdateVersion => {
            new("VersionUpdated").text("The configuration version of {vm} was raised.")
        }
        VmChange::Checkpoint(name) => new("CheckpointTaken")
            .detail("name", name)
            .text("The checkpoint '{name}' of {vm} was created, and writes go to a new file."),
        VmChange::Merge(name) => {
            new("CheckpointMerged").detail("name", name).text("The checkpoint '{name}' of {vm} was merged.")
        }
        VmChange::Revert => new("CheckpointApplied").text("{vm} was reverted to its latest checkpoint."),
        VmChange::Resume => new("VmResumed").text("{vm} was resumed."),
    }
}

/// The caller adds the field `host`.
fn trust_change(world: &World, change: TrustChange) -> Description<'_> {
    let new = |name| Description::new(world, name);
    match change {
        TrustChange::Clock(0) => new("ClockSet").text("The clock of {host} is correct."),
        TrustChange::Clock(seconds) => new("ClockSet")
            .detail("seconds", &format!("{seconds:+}"))
            .text("The clock of {host} is off by {seconds} s.")
            .rule("facts: directory §2", "Kerberos accepts clocks that differ by five minutes at most."),
        TrustChange::CredSsp(on) => new("AuthenticationSet").text_either(
            on,
            "{host} authenticates live migrations with CredSSP.",
            "{host} authenticates live migrations with Kerberos.",
        ),
        TrustChange::Delegation(on) => new("DelegationSet")
            .detail("now", &now_or_no_longer(on))
            .text("{host} is {now} trusted for delegation."),
        TrustChange::UpdatePolicies => new("PoliciesUpdated").text("{host} reloaded its group policies."),
        TrustChange::SignedIn(on) => {
            new("SignInSet").detail("now", &now_or_no_longer(on)).text("You are {now} signed in on {host}.")
        }
    }
}

/// The caller adds the field `host`.
fn update_stage(world: &World, stage: Stage) -> Description<'_> {
    let (name, sentence) = match stage {
        Stage::Waiting => ("UpdateRetries", "The updating run could not drain {host} and tries again."),
        Stage::Suspending => ("UpdateDrains", "The updating run drains {host}."),
        Stage::Installing => ("UpdateInstalls", "The updating run installs the updates on {host}."),
        Stage::Restarting => ("UpdateRestarts", "The updating run restarts {host}."),
        Stage::Resuming => ("UpdateResumes", "The updating run resumes {host} and brings its roles back."),
        Stage::Succeeded => ("UpdateSucceeded", "{host} is up to date."),
        Stage::Failed => ("UpdateFailed", "The updating run marks {host} as failed."),
        Stage::Canceled => ("UpdateCanceled", "The updating run was stopped at {host}."),
    };
    Description::new(world, name).text(sentence).rule(
        "facts: updating §1",
        "Cluster-Aware Updating drains, patches, restarts and resumes one node at a time.",
    )
}

/// The caller adds the field `host`.
fn update_obstacle(world: &World, obstacle: Obstacle) -> Description<'_> {
    let new = |name| Description::new(world, name);
    let event =
        match obstacle {
            Obstacle::Down => new("UpdateNodeDown")
                .text("The updating run cannot update {host}, which is not an active node."),
            Obstacle::NotDrained(attempts) => new("UpdateNotDrained").field("attempts", &attempts).text(
                "The updating run could not drain {host}, and MaxRetriesPerNode allows no further attempt.",
            ),
            Obstacle::NotBack(minutes) => new("UpdateNotBack")
                .field("minutes", &minutes)
                .text("{host} did not finish restarting within RebootTimeoutMinutes ({minutes})."),
            Obstacle::NeededForQuorum => new("UpdateNeedsQuorum")
                .text("The updating run does not restart {host}, because the cluster would lose quorum."),
            Obstacle::LastNodeUp => new("UpdateLastNodeUp")
                .text("The updating run cannot drain {host}, because no other node is up."),
            Obstacle::NotRepaired(minutes) => new("UpdateNotRepaired").field("minutes", &minutes).text(
                "The updating run stops before {host}: a volume is still not healthy after {minutes} min.",
            ),
            Obstacle::NoProgress => {
                new("UpdateNoProgress").text("The updating run has made no progress with {host} for a day.")
            }
        };
    event.rule(
        "facts: updating §1",
        "An updating run skips a node that it cannot update and continues with the next.",
    )
}

fn run_event(world: &World, event: RunEvent) -> Description<'_> {
    let new = |name| Description::new(world, name);
    let of_role = |name, sentence| {
        new(name)
            .text(sentence)
            .rule("facts: updating §2", "The self-updating role starts scheduled runs while it is online.")
    };
    match event {
        RunEvent::RoleSet => of_role("UpdatingRoleSet", "The self-updating role was configured."),
        RunEvent::RoleBegins => of_role("UpdatingRoleBegins", "The self-updating role begins a run."),
        RunEvent::Skipped => of_role(
            "UpdateSkipped",
            "A scheduled updating run was skipped: the role is not online, another run is in progress, or a required node is not up.",
        ),
        RunEvent::TooManyFailed(allowed) => new("UpdateStops")
            .field("allowed", &allowed)
            .text("The updating run stops because more nodes have failed than MaxFailedNodes allows ({allowed}).")
            .rule("facts: updating §1", "By default about a third of the nodes may fail before a run stops."),
        RunEvent::TimeIsUp => new("UpdateTimeIsUp")
            .text("The updating run has reached its StopAfter time limit.")
            .rule("facts: updating §1", "StopAfter cancels a run that takes too long."),
    }
}

const fn now_or_no_longer(on: bool) -> &'static str {
    if on { "now" } else { "no longer" }
}
