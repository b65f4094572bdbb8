//! The events of hosts, networks, failures, storage, VMs and migrations. The other events have their own files.

use lab_cluster::StopReason;
use lab_units::{MigrationId, NicId};
use lab_world::command::{ArrayChange, GuestSan, HostAccess, Licence, PathPolicy};
use lab_world::event::VmStop;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::{CsvMode, NetworkRole};
use lab_world::{Event, World};

use super::value::Value;
use super::{Description, cloud, cluster, guest, upkeep};
use crate::migration::{failure_name, failure_sentence, reason_sentence};
use crate::record::network_names;
use crate::storage::{mode_sentence, mode_word};
use crate::text::{count, rate};

pub(super) fn describe<'a>(world: &'a World, event: &Event) -> Description<'a> {
    let new = |name| Description::new(world, name);
    let of_nic = |name, nic: &NicId| match world.nic_on_record(*nic) {
        Some(adapter) => new(name).by(&adapter.host).field("nic", nic),
        None => new(name).field("nic", nic),
    };
    let of_migration = |name, id: &MigrationId| match world.migrations.get(*id) {
        Some(migration) => new(name).by(&migration.from).field("vm", id),
        None => new(name).field("vm", id),
    };
    let of_fault = |name, fault: &Fault| {
        new(name)
            .field("fault", &fault.name)
            .field("target", &fault.target)
            .detail("it", &target_name(world, *fault))
    };
    match event {
        Event::Cluster { host, note: event } => cluster::describe(world, *host, event).by(host),
        Event::Guest(machine, event) => guest::of_guest(world, event).by(machine),
        Event::Service(service, event) => guest::of_service(world, *service, *event),
        Event::Upkeep(event) => upkeep::describe(world, event),
        Event::Sites(event) => (super::sites::hooks().describe)(world, event),
        Event::Spaces(event) => (crate::spaces::hooks().describe)(world, event),
        Event::Cloud(event) => cloud::describe(world, event),

        // Hosts
        Event::HostAdded(host) => new("HostAdded").field("host", host).text("{host} was added to the rack."),
        Event::HostRemoved(host) => {
            new("HostRemoved").field("host", &host.to_string()).text("A host was removed from the rack.")
        }
        Event::PowerCut(host) => new("PowerCut").by(host).text("{who} lost power."),
        Event::StopError(host) => new("StopError")
            .by(host)
            .text("{who} halted with a stop error: its cluster service hung."),
        Event::HostStarting(host) => new("HostStarting").by(host).text_either(
            world.vm_of(*host).is_some(),
            "Windows is booting in {who}.",
            "{who} was switched on.",
        ),
        Event::HostStarted(host) => new("HostStarted").by(host).text("Windows is running on {who}."),
        Event::HostShuttingDown(host) => new("HostShuttingDown").by(host).text("{who} is shutting down."),
        Event::HostOff(host) => new("HostOff").by(host).text("{who} is off."),
        Event::FeatureInstalled { host, feature, restart_needed } => new("FeatureInstalled")
            .by(host)
            .field("feature", &feature.console_name())
            .field("restart", restart_needed)
            .detail("title", &feature.title())
            .text_either(
                *restart_needed,
                "{title} was installed on {who} and needs a restart.",
                "{title} was installed on {who}.",
            ),
        Event::HostSet { host, drive, port } => {
            new("HostSet").by(host).field("drive", drive).field("port", port).text_either(
                *port,
                "The system drive of {who} is {drive}:, and its firewall allows live migrations.",
                "The system drive of {who} is {drive}:, and its firewall blocks live migrations.",
            )
        }
        Event::HostAccessSet { host, change } => {
            new("HostAccessSet").by(host).field("change", &format!("{change:?}")).text(match change {
                HostAccess::Workgroup => "{who} is not in a domain.",
                HostAccess::Domain => "{who} is in the domain.",
                HostAccess::Remote(true) => "{who} accepts remote administration.",
                HostAccess::Remote(false) => "{who} refuses remote administration.",
            })
        }
        Event::VmDefaultsSet(host) => new("VmDefaultsSet")
            .by(host)
            .text("The default VM folders on {who} were changed."),

        // Networks
        Event::NetworkAdded(network) => {
            new("NetworkAdded").field("network", network).text("The network {network} was created.")
        }
        Event::NicAdded(nic) => of_nic("NicAdded", nic)
            .detail("network", &world.nic_on_record(*nic).map(|nic| nic.network))
            .text("{who} was plugged into {network}."),
        Event::NetworkCut { network, pairs } => new("NetworkCut")
            .field("network", network)
            .field("pairs", pairs)
            .text_either(*pairs == 0, "The network {network} went down.", "The network {network} was partitioned."),
        Event::NetworkMended(network) => {
            new("NetworkMended").field("network", network).text("The network {network} was repaired.")
        }
        Event::NicEnabled { nic, enabled } => of_nic("NicEnabled", nic).field("enabled", enabled).text_either(
            *enabled,
            "The adapter {nic} of {who} was plugged in again.",
            "The adapter {nic} of {who} was unplugged.",
        ),
        Event::NicAdminStatus { nic, enabled } => of_nic("NicEnabled", nic).field("enabled", enabled).text_either(
            *enabled,
            "The adapter {nic} of {who} was enabled.",
            "The adapter {nic} of {who} was disabled.",
        ),
        Event::NicBindings { nic, client, sharing } => of_nic("NicBindings", nic)
            .field("client", client)
            .field("sharing", sharing)
            .text(match (client, sharing) {
                (true, true) => "The adapter {nic} of {who} has both SMB bindings.",
                (true, false) => "The adapter {nic} of {who} lacks File and Printer Sharing.",
                (false, true) => "The adapter {nic} of {who} lacks Client for Microsoft Networks.",
                (false, false) => "The adapter {nic} of {who} lacks both SMB bindings.",
            })
            .rule("facts: storage §6", "Shared volumes need both SMB bindings."),
        Event::SwitchAdded(host) => new("SwitchAdded").by(host).text("A virtual switch was created on {who}."),
        Event::RouteDown { host, peer, network, silent } => new("RouteDown")
            .by(host)
            .field("peer", peer)
            .field("network", network)
            .field("silent", &silent.to_string())
            .detail("silence", silent)
            .text("{who} received no heartbeat from {peer} on {network} for {silence}.")
            .rule("facts: membership §1", match world.vm_of(*host) {
                // A guest that was paused notices the silence late.
                Some(_) => "A route is down when its heartbeats are missing for longer than the cluster's settings allow.",
                None => "With this cluster's heartbeat settings, a route is down after {silence} without a heartbeat.",
            }),
        Event::RouteUp { host, peer, network } => new("RouteUp")
            .by(host)
            .field("peer", peer)
            .field("network", network)
            .text("{who} receives heartbeats from {peer} on {network}."),
        Event::OnlyClosedNetwork { host, peer, network } => new("OnlyClosedNetwork")
            .by(host)
            .field("peer", peer)
            .field("network", network)
            .text("{who} reaches {peer} only on {network}, which the cluster may not use.")
            .rule("facts: membership §2", "Heartbeats never use a network whose cluster role is None."),
        Event::NetworkRoleSet { network, role } => {
            new("NetworkRoleSet").field("network", network).field("role", &role.word()).text(match role {
                NetworkRole::None => "The cluster no longer uses the network {network}.",
                NetworkRole::ClusterOnly => "The cluster uses the network {network} for cluster traffic only.",
                NetworkRole::ClusterAndClient => {
                    "The cluster uses the network {network} for cluster and client traffic."
                }
            })
        }

        // Failures
        Event::FaultInjected(fault) => of_fault("FaultInjected", fault).text(fault.kind().happened),
        Event::FaultCleared(fault) => of_fault("FaultCleared", fault)
            .detail("title", &fault.kind().title)
            .text(crate::repair_label::cleared_sentence(*fault)),
        Event::FaultDisarmed(fault) => of_fault("FaultDisarmed", fault)
            .detail("title", &fault.kind().title)
            .text("The planned failure '{title}' was cancelled for {it}."),
        Event::FaultsArmed { at, count } => new("FaultsArmed")
            .field("at", &at.to_string())
            .field("faults", count)
            .detail("moment", &crate::events::moment_words(*at))
            .text("Failures planned for {moment} of a migration: {faults}."),

        // Arrays and the paths to them
        Event::ArrayAdded(array) => new("ArrayAdded")
            .field("array", array)
            .detail("pool", &world.arrays.get(*array).map(|array| array.pool))
            .text_either(
                world.arrays.contains(*array),
                "The array {array} was added with a pool of {pool}.",
                "The array {array} was added.",
            ),
        Event::ArraySet { array, change } => new("ArraySet")
            .field("array", array)
            .field("change", &array_change(world, *change))
            .detail("what", &array_change_words(world, *change))
            .text("The array {array} {what}."),
        Event::LunAdded(lun) => new("LunAdded")
            .field("lun", lun)
            .text_either(world.luns.contains(*lun), "The LUN {lun} was created.", "A LUN was created."),
        Event::LunRemoved(name) => new("LunRemoved").field("lun", name).text("The LUN {lun} was deleted."),
        Event::LunGranted { lun, host } => new("LunGranted")
            .field("lun", lun)
            .field("host", host)
            .text_either(world.luns.contains(*lun), "{host} was granted access to the LUN {lun}.", "{host} was granted access to a disk."),
        Event::LunRevoked { lun, host } => new("LunRevoked")
            .field("lun", lun)
            .field("host", host)
            .text("{host} no longer has access to the LUN {lun}."),
        Event::PoolExhausted { array, lun } if world.is_pool(*array) => new("PoolExhausted").field("volume", lun).text("The pool is full, so {volume} cannot grow."),
        Event::PoolExhausted { array, lun } => new("PoolExhausted")
            .field("array", array)
            .field("lun", lun)
            .text("The pool has no free space left for {lun}: a write failed.")
            .rule("S3-16", "A thin LUN can be larger than its pool, because only written blocks take space."),
        Event::TargetAdded(target) => {
            new("TargetAdded").field("target", target).text("An iSCSI target was created.")
        }
        Event::TargetRemoved(iqn) => {
            new("TargetRemoved").field("target", iqn).text("The iSCSI target {target} was deleted.")
        }
        Event::ChapSet { target, on } => new("ChapSet").field("target", target).field("on", on).text_either(
            *on,
            "An iSCSI target now requires a CHAP secret.",
            "An iSCSI target no longer requires a CHAP secret.",
        ),
        Event::PortalAdded { host, array } => new("PortalAdded")
            .by(host)
            .field("array", array)
            .text("The iSCSI initiator on {who} discovered the portal."),
        Event::TargetConnected { host, target } => new("TargetConnected")
            .by(host)
            .field("target", target)
            .text("{who} connected to the iSCSI target."),
        Event::TargetDisconnected { host, target } => new("TargetDisconnected")
            .by(host)
            .field("target", target)
            .text("{who} disconnected from an iSCSI target."),
        Event::SessionForgotten { host, target } => new("SessionForgotten")
            .by(host)
            .field("target", target)
            .text("{who} did not reconnect to an iSCSI target: the connection was not persistent.")
            .rule("facts: storage §1", "An iSCSI connection survives a restart only if it is persistent."),
        Event::PathConnected { host, target, network } => new("PathConnected")
            .by(host)
            .field("target", target)
            .field("network", network)
            .text("{who} has another path to the iSCSI target."),
        Event::PathChanged { host, target, network, up } => new("PathChanged")
            .by(host)
            .field("target", target)
            .field("network", network)
            .field("up", up)
            .text_either(
                *up,
                "{who} regained its path over {network}.",
                "{who} lost its path over {network}. The other paths carry its I/O.",
            )
            .rule("facts: storage §2", "With MPIO, a host uses whichever paths to a LUN still work."),
        Event::PathPolicySet { host, policy } => new("PathPolicySet")
            .by(host)
            .field("policy", &path_policy(world, *policy))
            .text("The multipath policy of {who} was changed."),
        Event::ZoneSet { fabric, zone, there } => {
            new("ZoneSet").field("fabric", fabric).field("zone", zone).field("there", there).text_either(
                *there,
                "The zone {zone} on {fabric} was configured. Its members can reach each other.",
                "The zone {zone} of {fabric} was removed.",
            )
        }
        Event::FabricPath { host, array, fabric, up } => new("FabricPath")
            .by(host)
            .field("array", array)
            .field("fabric", fabric)
            .field("up", up)
            .text_either(
                *up,
                "{who} reaches {array} over {fabric}.",
                "{who} no longer reaches {array} over {fabric}.",
            )
            .rule("facts: storage §2", "Two Fibre Channel ports can communicate only if their fabric works and they share a zone."),
        Event::ScsiAnswered { host, lun, action, status } => new("ScsiAnswered")
            .by(host)
            .field("lun", lun)
            .field("action", &format!("{action:?}"))
            .field("status", &status.to_string().replace(' ', "_"))
            .detail("answer", &status.to_string())
            .text("{lun} answered {action} from {who} with {answer}."),

        // Disks
        Event::DiskAppeared { host, disk, lun } => new("DiskAppeared")
            .by(host)
            .field("disk", disk)
            .field("lun", lun)
            .text_either(world.luns.contains(*lun), "{who} sees the LUN {lun} as disk {disk}.", "{who} sees disk {disk}."),
        Event::DiskOnline { host, disk, online } => {
            new("DiskOnline").by(host).field("disk", disk).field("online", online).text_either(
                *online,
                "Disk {disk} was brought online on {who}.",
                "Disk {disk} was taken offline on {who}.",
            )
        }
        Event::DiskInitialized { host, disk } => {
            new("DiskInitialized").by(host).field("disk", disk).text("Disk {disk} was initialised on {who}.")
        }
        Event::PartitionCreated { host, disk } => {
            new("PartitionCreated").by(host).field("disk", disk).text("Disk {disk} was partitioned on {who}.")
        }
        Event::VolumeFormatted { host, disk } => {
            new("VolumeFormatted").by(host).field("disk", disk).text("Disk {disk} was formatted on {who}.")
        }
        Event::VolumeDamaged { lun, by } => new("VolumeDamaged")
            .by(by)
            .field("lun", lun)
            .text("The file system on {lun} is corrupt. {who} mounted it while another host was using it, without a cluster to coordinate them.")
            .rule("facts: storage §4", "Two hosts that write to one volume without a cluster corrupt its file system."),
        Event::DiskMounted { lun, host } => {
            new("DiskMounted").by(host).field("lun", lun).text("{who} mounted {lun}.")
        }
        Event::DiskRefreshed(lun) => {
            new("DiskRefreshed").field("lun", lun).text("The cluster refreshed the volumes on {lun}.")
        }
        Event::DiskRenamed(lun) => {
            new("DiskRenamed").field("lun", lun).text("The cluster disk on {lun} was renamed.")
        }
        Event::FileServerAdded(lun) => {
            new("FileServerAdded").field("lun", lun).text("A file server uses the disk on {lun}.")
        }

        // Cluster Shared Volumes
        Event::CsvEnabled => new("CsvEnabled").text("Cluster Shared Volumes were enabled."),
        Event::CsvAdded(csv) => new("CsvAdded")
            .field("volume", csv)
            .text(r"C:\ClusterStorage\{volume} is available on every node."),
        Event::CsvRemoved { lun } => new("CsvRemoved")
            .field("lun", lun)
            .text("The disk on {lun} is no longer a Cluster Shared Volume."),
        Event::CsvPaused(csv) => new("CsvPaused")
            .field("volume", csv)
            .text("{volume} has no coordinator node, so its I/O is paused.")
            .rule("facts: storage §6", NEEDS_COORDINATOR),
        Event::CsvHandedOver(csv) => new("CsvHandedOver")
            .field("volume", csv)
            .text("{volume} is moving to another coordinator node, so its I/O pauses briefly.")
            .rule("facts: storage §6", NEEDS_COORDINATOR),
        Event::CsvResumed { csv, host } => {
            new("CsvResumed").by(host).field("volume", csv).text("{who} is the coordinator node of {volume}.")
        }
        Event::CsvRedirected { csv, on } => new("CsvRedirected").field("volume", csv).field("on", on).text_either(
            *on,
            "Redirected access to {volume} was turned on. All I/O goes through its coordinator node.",
            "Redirected access to {volume} was turned off.",
        ),
        Event::CsvModeChanged { csv, host, mode } => new("CsvModeChanged")
            .by(host)
            .field("volume", csv)
            .field("mode", &mode_word(*mode))
            .verbatim(&mode_sentence(&host.text(world), &csv.text(world), *mode))
            .rule("facts: storage §6", mode_rule(*mode)),
        Event::CsvMaintained { csv, on } => new("CsvMaintained").field("volume", csv).field("on", on).text_either(
            *on,
            "{volume} is in maintenance mode, so VMs with files on it go offline.",
            "{volume} is out of maintenance.",
        ),
        Event::CsvFailed(csv) => new("CsvFailed")
            .field("volume", csv)
            .text("{volume} failed, and the cluster stopped trying to bring it online."),

        // The cluster, seen from outside
        // The event does not say whether every test could run, so it cannot say "passed".
        Event::Validated { failed, warned } => new("Validated")
            .field("failed", failed)
            .field("warned", warned)
            .detail("failures", &lab_text::counted(*failed as usize, "failed test"))
            .detail("warnings", &lab_text::counted(*warned as usize, "warning"))
            .text_either(
                (*failed, *warned) == (0, 0),
                "No validation test failed.",
                "Validation ended with {failures} and {warnings}.",
            ),
        Event::ClusterCreated => new("ClusterCreated").text("The cluster was created."),
        Event::NodeNumbered { host, node } => {
            new("NodeNumbered").by(host).field("node", &node.0.to_string()).text("{who} was added to the cluster as node {node}.")
        }
        Event::WitnessShareAdded { cloud } => new("WitnessShareAdded").field("cloud", cloud).text_either(
            *cloud,
            "A cloud blob for a witness was set up.",
            "A file share for a witness was set up.",
        ),
        Event::ServiceStarted(host) => {
            new("ServiceStarted").by(host).text("The cluster service started on {who}.")
        }
        Event::ServiceStopped { host, reason } => new("ServiceStopped")
            .by(host)
            .field("reason", &format!("{reason:?}"))
            .text(service_stop_sentence(*reason)),

        // Virtual machines
        Event::VmCreated(vm) => new("VmCreated").field("vm", vm).text("The virtual machine {vm} was created."),
        Event::VmClustered(vm) => new("VmClustered").field("vm", vm).text("{vm} is now highly available."),
        Event::VmJoinedRole { vm, role } => new("VmJoinedRole")
            .field("vm", vm)
            .field("role", role)
            .text("{vm} joined the role {role}. Their files are on the same disk, so they move together.")
            .rule("S1-11", "Without shared volumes the disk is the unit of failover: all VMs on it move together."),
        Event::VmStarting { vm, host, restored } => {
            new("VmStarting").by(host).field("vm", vm).field("restored", restored).text_either(
                *restored,
                "{vm} is being restored on {who} from its saved state.",
                "{vm} is starting on {who}.",
            )
        }
        Event::VmStarted { vm, host, restored } => {
            new("VmStarted").by(host).field("vm", vm).field("restored", restored).text("{vm} is running on {who}.")
        }
        Event::VmStartFailed { vm, host, failure } => new("VmStartFailed")
            .by(host)
            .field("vm", vm)
            .field("failure", &failure_name(*failure))
            .detail("reason", &failure_sentence(*failure))
            .text("{vm} could not start on {who}: {reason}"),
        Event::VmSaving(vm) => new("VmSaving").field("vm", vm).text("The memory of {vm} is being saved to disk."),
        Event::VmStopped { vm, host, why } => {
            vm_stop(new("VmStopped").by(host).field("vm", vm).field("why", &format!("{why:?}")), *why)
        }
        Event::VmCritical { vm, host, critical } => {
            new("VmCritical").by(host).field("vm", vm).field("critical", critical).text_either(
                *critical,
                "{vm} is paused on {who}: it cannot write to its disk.",
                "{vm} resumed on {who}.",
            )
        }
        Event::VmReachable { vm, network, reachable } => {
            new("VmReachable").field("vm", vm).field("network", network).field("reachable", reachable).text_either(
                *reachable,
                "Users on {network} can reach {vm} again.",
                "{vm} is running, but its users on {network} cannot reach it.",
            )
        }
        Event::GuestInstalled { vm, host } => {
            new("GuestInstalled").by(host).field("vm", vm).text("An operating system was installed in {vm}.")
        }
        Event::VmRefreshed(vm) => {
            new("VmRefreshed").field("vm", vm).text("The cluster refreshed the settings of {vm}.")
        }
        Event::PassThrough { vm, lun, attached } => {
            new("PassThrough").field("vm", vm).field("lun", lun).field("attached", attached).text_either(
                *attached,
                "The disk {lun} was passed through to {vm}.",
                "The disk {lun} was detached from {vm}.",
            )
        }
        Event::DvdSet { vm, attached } => new("DvdSet").field("vm", vm).field("attached", attached).text_either(
            *attached,
            "Installation media on the host were attached to {vm}.",
            "The DVD drive of {vm} is now empty.",
        ),
        Event::VmProcessorSet { vm, compatible } => new("VmProcessorSet")
            .field("vm", vm)
            .field("compatible", compatible)
            .detail("state", &on_off(*compatible))
            .text("Processor compatibility of {vm} was switched {state}."),
        Event::WorkloadSet(vm) => new("WorkloadSet").field("vm", vm).text("The workload of {vm} changed."),
        Event::DiskLoadSet { vm, rate } => {
            new("DiskLoadSet").field("vm", vm).field("bits_per_s", &rate.0).text("The disk load of {vm} changed.")
        }
        Event::GuestSanSet { vm, change } => guest_san(new("GuestSanSet").field("vm", vm), change),
        Event::GuestPath { vm, lun, over, up } => new("GuestPath")
            .field("vm", vm)
            .field("lun", lun)
            .field("over", over)
            .field("up", up)
            .text_either(
                *up,
                "The guest of {vm} has a path to {lun} over {over}.",
                "The guest of {vm} lost its path to {lun} over {over}.",
            ),

        // Migrations
        Event::MigrationStarted { vm, from, to, network, .. } => new("MigrationStarted")
            .by(from)
            .field("vm", vm)
            .field("to", to)
            .field("network", network)
            .text("The live migration of {vm} from {who} to {to} started over {network}.")
            .rule("S1-21", "The memory is copied while the VM runs, and the VM's writes are tracked."),
        Event::PassEnded { migration, pass, sent, dirtied } => of_migration("PassEnded", migration)
            .field("pass", pass)
            .field("bytes", &sent.0)
            .field("dirtied", dirtied)
            .detail("sent", sent)
            .detail("pages", &count(*dirtied))
            .text(if is_last_copy(world, *migration, *pass) {
                "The last copy sent {sent} while {vm} was paused."
            } else {
                "Pass {pass} of {vm} sent {sent}. Meanwhile the VM changed {pages} pages."
            })
            .rule("S1-22", "Changed pages are copied again, pass after pass, until little is left."),
        Event::SwitchDecided { migration, reason } => of_migration("SwitchDecided", migration)
            .field("reason", &variant_name(reason))
            .detail("why", &reason_sentence(reason))
            .text("{vm} was paused for the last copy. {why}")
            .rule("S1-23", "The estimated pause covers only the last copy. The blackout also includes the handover to the other host."),
        Event::MigrationCompleted { migration, blackout } => of_migration("MigrationCompleted", migration)
            .field("blackout_ms", &blackout.as_millis())
            .detail("blackout", blackout)
            .text("The live migration of {vm} completed with a blackout of {blackout}."),
        Event::MigrationReceived(migration) => migration_received(new("MigrationReceived"), *migration),
        Event::MigrationFailed { migration, failure } => of_migration("MigrationFailed", migration)
            .field("failure", &failure_name(*failure))
            .detail("reason", &failure_sentence(*failure))
            .text("The live migration of {vm} failed: {reason}")
            .rule("facts: migration §7", cluster::FAILED_MIGRATION),
        Event::MigrationRate { migration, rate: share } => of_migration("MigrationRate", migration)
            .field("bits_per_s", &share.0)
            .detail("rate", &rate(*share))
            .text("The migration of {vm} gets {rate} of its link."),
        Event::MigrationPolicySet => {
            new("MigrationPolicySet").text("The live migration limits were changed.")
        }
        Event::MigrationNetworksSet(networks) => new("MigrationNetworksSet")
            .field("networks", &network_names(world, networks.as_deref().unwrap_or_default()))
            .text(match networks.as_deref() {
                None => "The cluster chooses the live migration network automatically again.",
                Some([]) => "None of the networks that the cluster uses is allowed for live migration.",
                Some(_) => "Live migrations use {networks}, in this order.",
            }),
        Event::TransportSet { host, transport } => new("TransportSet")
            .by(host)
            .field("transport", &transport.name())
            .text("{who} now uses {transport} for live migration."),
        Event::StorageMoveStarted { vm, from, to } => new("StorageMoveStarted")
            .by(from)
            .field("vm", vm)
            .field("to", &to.map_or_else(|| "-".to_owned(), |to| to.text(world)))
            .text_either(
                to.is_some(),
                "The files of {vm} are being copied to {to}. Its memory will follow.",
                "The files of {vm} are being copied to another folder.",
            ),
        Event::StorageMoved(vm) => {
            new("StorageMoved").field("vm", vm).text("{vm} now uses its new files, and the old ones were deleted.")
        }
        Event::StorageMoveFailed(vm) => new("StorageMoveFailed")
            .field("vm", vm)
            .text("The files of {vm} were not moved. The VM still uses the old location."),
    }
}

const NEEDS_COORDINATOR: &str = "A shared volume accepts I/O only while it has a coordinator node.";

const fn on_off(on: bool) -> &'static str {
    if on { "on" } else { "off" }
}

/// The target of a failure as a sentence names it.
fn target_name(world: &World, fault: Fault) -> String {
    match fault.target {
        FaultTarget::Nic(nic) => {
            format!("{} of {}", nic.text(world), world.nic_on_record(nic).map(|nic| nic.host).text(world))
        }
        FaultTarget::Witness(cluster) => FaultTarget::Cluster(cluster).text(world),
        other => other.text(world),
    }
}

fn variant_name(value: &dyn std::fmt::Debug) -> String {
    format!("{value:?}").chars().take_while(|letter| letter.is_alphanumeric()).collect()
}

fn array_change(world: &World, change: ArrayChange) -> String {
    match change {
        ArrayChange::Portal(network) => format!("Portal({})", network.text(world)),
        other => format!("{other:?}").replace(' ', ""),
    }
}

fn array_change_words(world: &World, change: ArrayChange) -> String {
    match change {
        ArrayChange::HomeMade => "is now a computer with newly installed target software".to_owned(),
        ArrayChange::Port { port, open } => {
            format!("{} port {port} in its firewall", if open { "opened" } else { "closed" })
        }
        ArrayChange::Licence(Licence::Valid) => "now has a valid licence".to_owned(),
        ArrayChange::Licence(Licence::None | Licence::Expired) => "no longer has a valid licence".to_owned(),
        ArrayChange::Cache(on) => format!("switched its cache {}", if on { "on" } else { "off" }),
        ArrayChange::Portal(network) => format!("now has a portal on {}", network.text(world)),
    }
}

fn path_policy(world: &World, policy: PathPolicy) -> String {
    match policy {
        PathPolicy::WeightedPaths(network) => format!("WeightedPaths({})", network.text(world)),
        other => format!("{other:?}"),
    }
}

const fn mode_rule(mode: CsvMode) -> &'static str {
    match mode {
        CsvMode::Direct => "A node with its own path writes to a shared volume directly.",
        CsvMode::Block | CsvMode::FileSystem(_) => {
            "The coordinator node carries the I/O of a node that cannot write to the volume directly."
        }
        CsvMode::Paused => NEEDS_COORDINATOR,
        CsvMode::NoAccess => {
            "Only members may write to a shared volume. Each node needs an SMB connection to the coordinator node, and one of the two needs a path to the disk."
        }
    }
}

const fn service_stop_sentence(reason: StopReason) -> &'static str {
    match reason {
        StopReason::NoNetwork => "The cluster service on {who} stopped: it has no network.",
        StopReason::Ordered => "The cluster service on {who} stopped: an administrator stopped it.",
        StopReason::QuorumLost => "The cluster service on {who} stopped: quorum was lost.",
        StopReason::Removed => {
            "The cluster service on {who} stopped: the other nodes removed it from the cluster."
        }
        StopReason::ReservationLost => {
            "The cluster service on {who} stopped: another node took the witness disk."
        }
        StopReason::Killed => "The cluster service on {who} ended without warning.",
        StopReason::Evicted => "The cluster service on {who} stopped: the node was evicted.",
        StopReason::Quarantined => {
            "The cluster service on {who} stopped: the node is in quarantine, and has been drained."
        }
        StopReason::ForcedElsewhere => {
            "The cluster service on {who} stopped: quorum was forced on another node."
        }
    }
}

fn vm_stop(event: Description<'_>, why: VmStop) -> Description<'_> {
    match why {
        VmStop::HostLost => event
            .text("{vm} stopped because {who} failed. Any unsaved data in its memory is lost.")
            .rule("S0-02", "When a host fails without warning, its VMs stop with it."),
        VmStop::ServiceEnded => event
            .text("{vm} stopped on {who} because the cluster service stopped.")
            .rule("facts: quorum §6", "A node that is out of the cluster gives up its roles, so that no VM runs twice."),
        VmStop::IsolationOver => event
            .text("{who} was isolated for too long and stopped {vm}.")
            .rule("facts: membership §5", "An isolated node stops its VMs when the resiliency period ends, because another node may then start them."),
        VmStop::TurnedOff => event.text("{vm} was turned off on {who}."),
        VmStop::ShutDown => event.text("{vm} was shut down on {who}."),
        VmStop::Saved => event.text("{vm} was saved to disk on {who}."),
        VmStop::GuestCrashed => event.text("The guest of {vm} crashed on {who}."),
        VmStop::MovedAway => event.text("{vm} is no longer on {who}."),
        VmStop::Terminated => event.text("The cluster terminated {vm} on {who}."),
        VmStop::MadeToFail => event.text("An administrator simulated a failure of {vm} on {who}."),
        VmStop::StorageLost => event.text("{vm} stopped on {who}: its disk cannot be reached."),
    }
}

fn guest_san<'a>(event: Description<'a>, change: &GuestSan) -> Description<'a> {
    match change {
        GuestSan::Hba(fabric) => event.field("hba", fabric).text("{vm} now has its own port on {hba}."),
        GuestSan::Grant(lun) => event.field("grant", lun).text("{vm} was granted access to the LUN {grant}."),
        GuestSan::GrantSetA(lun) => event
            .field("grant-set-a", lun)
            .text("Address set A of {vm} was granted access to the LUN {grant-set-a}."),
        GuestSan::Connect { lun, over } => event
            .field("connect", lun)
            .detail("over", over)
            .text("The guest of {vm} is connected to {connect} over {over}."),
    }
}

fn migration_received(event: Description<'_>, id: MigrationId) -> Description<'_> {
    let world = event.world;
    let migration = world.migrations.get(id);
    let source = migration.map(|it| match world.nic_on(it.from, it.network) {
        Some(nic) => world.nics[nic].address.clone(),
        None => world.host_name(it.from),
    });
    event
        .by(&migration.map(|it| it.to))
        .field("vm", &id)
        .detail("source", &source)
        .text("{who} received {vm} from {source}.")
}

fn is_last_copy(world: &World, migration: MigrationId, pass: u32) -> bool {
    let last = world.migrations.get(migration).and_then(|it| it.passes.last());
    last.is_some_and(|last| last.number == pass && !last.live)
}
