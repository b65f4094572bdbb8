//! The other teams of a datacenter. An administrator cannot touch their equipment, and asks them instead.
//!
//! A team inspects only what it is asked about, and repairs every fault that it finds there.

use lab_kernel::SimDuration;
use lab_units::{ClusterId, HostId, Name, NicId};
use lab_view::cable::is_pulled_storage_cable;
use lab_world::converged::{AdapterChange, NetworkEdit};
use lab_world::fault::{self, Fault, FaultTarget, FaultTargetKind};
use lab_world::state::Power;
use lab_world::{Command, World};

/// How long every request takes; assumed.
pub const REQUEST_TIME: SimDuration = SimDuration::from_secs(600);

/// Something that a team can be asked to check.
pub struct Task {
    /// Its name on the console.
    pub name: &'static str,
    pub team: &'static str,
    pub title: &'static str,
    about: FaultTargetKind,
    /// The reply if nothing is wrong. `{it}` stands for the target, also in the replies below.
    healthy: &'static str,
    /// The faults of the target that the team clears, each with its reply.
    faults: &'static [(&'static str, &'static str)],
    /// Finds what is broken without such a fault.
    inspect: fn(&World, FaultTarget) -> Vec<Repair>,
}

/// A command, and the reply that reports it.
pub(crate) type Repair = (Command, String);

/// A task without any findings, for the rows below to begin with.
const fn task(
    name: &'static str,
    team: &'static str,
    about: FaultTargetKind,
    title: &'static str,
    healthy: &'static str,
) -> Task {
    Task { name, team, title, about, healthy, faults: &[], inspect: |_, _| Vec::new() }
}

const PATH_LOST: &str = "StoragePathLost";

pub const TASKS: &[Task] = &[
    Task {
        inspect: inspect_cables,
        ..task(
            "Cables",
            "Network",
            FaultTargetKind::Host,
            "Check a host’s cables and switch ports",
            "The cables and switch ports of {it} are in order.",
        )
    },
    Task {
        faults: &[
            ("NetworkDown", "The switch of {it} had failed. We have replaced it."),
            ("NetworkFlapping", "The switch of {it} kept restarting. We have replaced it."),
        ],
        inspect: inspect_switch,
        ..task(
            "Switch",
            "Network",
            FaultTargetKind::Network,
            "Check the switch of a network",
            "The switch of {it} is in order.",
        )
    },
    Task {
        faults: &[(
            fault::DUPLICATE_ADDRESS,
            "Another device had the IP address of {it}. We have given that device a new address.",
        )],
        ..task(
            "Address",
            "Network",
            FaultTargetKind::Cluster,
            "Look for a duplicate of the cluster’s IP address",
            "No other device has the IP address of {it}.",
        )
    },
    Task {
        faults: &[("WitnessLost", "The nodes had no route to the witness. We have restored it.")],
        ..task(
            "Witness",
            "Network",
            FaultTargetKind::Witness,
            "Check the route to the witness",
            "The route from the nodes to the witness is in order.",
        )
    },
    Task {
        faults: &[(PATH_LOST, "The storage link of {it} was down. We have replaced its cable.")],
        inspect: inspect_masking,
        ..task(
            "Paths",
            "Storage",
            FaultTargetKind::Host,
            "Check a host’s storage paths and LUNs",
            "The storage ports of {it} are in order, and the array presents all cluster disks to it.",
        )
    },
    Task {
        faults: &[
            ("ArrayDown", "The controllers of {it} had stopped. We have restarted them."),
            (fault::POOL_FULL, "The pool of {it} was full. We have added capacity."),
        ],
        ..task(
            "Array",
            "Storage",
            FaultTargetKind::Array,
            "Check the health and capacity of an array",
            "{it} is healthy, and its pool has free space.",
        )
    },
    Task {
        faults: &[(fault::DIRECTORY_DOWN, "No domain controller was running. We have started them.")],
        ..task(
            "Controllers",
            "Directory",
            FaultTargetKind::Cluster,
            "Check the domain controllers",
            "The domain controllers are healthy.",
        )
    },
    Task {
        faults: &[
            (fault::NAME_DELETED, "The computer object of {it} had been deleted. We have restored it."),
            (fault::DNS_DENIED, "{it} had no right to update its DNS record. We have granted it."),
        ],
        ..task(
            "Account",
            "Directory",
            FaultTargetKind::Cluster,
            "Check the cluster’s computer object and DNS record",
            "The computer object and the DNS record of {it} are in order.",
        )
    },
    Task {
        faults: &[(
            fault::LOGON_RIGHT_REMOVED,
            "A policy kept the VMs of {it} from logging on as a service. We have corrected it.",
        )],
        ..task(
            "Policy",
            "Directory",
            FaultTargetKind::Host,
            "Check the group policies of a host",
            "The group policies of {it} are in order.",
        )
    },
    Task {
        faults: &[(fault::BACKUP, "The backup job of {it} was stuck. We have ended it.")],
        ..task(
            "Backup",
            "Backup",
            FaultTargetKind::Vm,
            "Check the backup job of a VM",
            "No backup of {it} is running.",
        )
    },
    Task {
        inspect: inspect_power,
        ..task("Power", "Facilities", FaultTargetKind::Host, "Check a host’s power", "{it} has power.")
    },
];

impl Task {
    /// The task with this name, in any case.
    pub fn named(name: &str) -> Option<&'static Self> {
        TASKS.iter().find(|task| task.name.eq_ignore_ascii_case(name))
    }

    /// False if the task is about the cluster as a whole, so that a request names nothing.
    pub fn needs_target(&self) -> bool {
        !matches!(self.about, FaultTargetKind::Cluster | FaultTargetKind::Witness)
    }

    /// Everything that the task can be about, healthy or not.
    pub fn targets(&self, world: &World) -> Vec<(FaultTarget, Name)> {
        let all: Vec<FaultTarget> = match self.about {
            FaultTargetKind::Host => world.hosts.ids().map(FaultTarget::Host).collect(),
            FaultTargetKind::Vm => world.vms.ids().map(FaultTarget::Vm).collect(),
            FaultTargetKind::Network => {
                world.networks.ids().filter(|it| !world.is_carried(*it)).map(FaultTarget::Network).collect()
            }
            FaultTargetKind::Array => {
                world.arrays.ids().filter(|it| !world.is_hidden_array(*it)).map(FaultTarget::Array).collect()
            }
            FaultTargetKind::Witness => vec![FaultTarget::Witness(ClusterId::FIRST)],
            _ => world.clusters.ids().take(1).map(FaultTarget::Cluster).collect(),
        };
        all.into_iter().map(|target| (target, lab_view::record::target_name(world, target).into())).collect()
    }

    /// The console line that asks for it.
    pub fn line(&self, target: &str) -> String {
        let target = if self.needs_target() { crate::mirror::quoted(target) } else { String::new() };
        format!("Send-LabRequest {} {target}", self.name).trim_end().to_owned()
    }

    pub(crate) fn repairs(&self, world: &World, target: FaultTarget) -> Vec<Repair> {
        let active = self.faults.iter().filter(|(name, _)| world.has_fault(name, target));
        let cleared =
            active.map(|(name, reply)| (Command::Clear(Fault { name, target }), about(world, target, reply)));
        cleared.chain((self.inspect)(world, target)).collect()
    }

    pub(crate) fn healthy_reply(&self, world: &World, target: FaultTarget) -> String {
        about(world, target, self.healthy)
    }
}

fn about(world: &World, target: FaultTarget, sentence: &str) -> String {
    sentence.replace("{it}", &lab_view::record::target_name(world, target))
}

fn inspect_cables(world: &World, target: FaultTarget) -> Vec<Repair> {
    let FaultTarget::Host(host) = target else { return Vec::new() };
    let ports = world.nics.ids_of(host).filter(|nic| world.is_physical(*nic));
    let mut repairs: Vec<Repair> = ports.flat_map(|nic| inspect_port(world, host, nic)).collect();
    // With iSCSI or SMB, the storage cable is a network cable too.
    if world.nics.ids_of(host).any(|nic| is_pulled_storage_cable(world, nic)) {
        let reply = about(world, target, "The storage link of {it} was down. We have replaced its cable.");
        repairs.push((Command::Clear(Fault { name: PATH_LOST, target }), reply));
    }
    repairs
}

fn inspect_port(world: &World, host: HostId, nic: NicId) -> Vec<Repair> {
    let (adapter, host_name) = (&world.nics[nic].name, world.host_name(host));
    let mut repairs = Vec::new();
    if world.nics[nic].is_pulled {
        let reply = format!("The cable of {adapter} on {host_name} was unplugged. We have plugged it in.");
        repairs.push((Command::SetNicEnabled { nic, enabled: true }, reply));
    }
    for fault in world.faults.iter().filter(|fault| fault.target == FaultTarget::Nic(nic)) {
        let reply = format!(
            "The switch port of {adapter} on {host_name} worked in one direction only. We have replaced it."
        );
        repairs.push((Command::Clear(*fault), reply));
    }
    if world.adapter_options(nic).port_vlans.is_some() {
        let reply =
            format!("The switch port of {adapter} on {host_name} lacked some VLANs. We have added them.");
        repairs.push((NetworkEdit::ChangeAdapter(host, nic, AdapterChange::PortVlans(None)).into(), reply));
    }
    repairs
}

fn inspect_switch(world: &World, target: FaultTarget) -> Vec<Repair> {
    let FaultTarget::Network(id) = target else { return Vec::new() };
    let (network, has_fault) = (&world.networks[id], world.faults.iter().any(|it| it.target == target));
    let is_cut = (network.down || !network.cuts.is_empty()) && !has_fault;
    let reply = about(world, target, "Ports on the switch of {it} were shut down. We have enabled them.");
    is_cut.then_some((Command::MendNetwork(id), reply)).into_iter().collect()
}

fn inspect_masking(world: &World, target: FaultTarget) -> Vec<Repair> {
    let FaultTarget::Host(host) = target else { return Vec::new() };
    let disks = world.cluster_of(host).into_iter().flat_map(|it| world.clusters[it].disks.keys().copied());
    let masked = disks.filter(|lun| !world.is_granted(host, *lun) && lab_view::san::is_on_array(world, *lun));
    let grant = |lun| {
        let (name, host_name) = (&world.luns[lun].name, world.host_name(host));
        let reply = format!("The array did not present {name} to {host_name}. We have added the host.");
        (Command::GrantLun { lun, hosts: vec![host] }, reply)
    };
    masked.map(grant).collect()
}

fn inspect_power(world: &World, target: FaultTarget) -> Vec<Repair> {
    let FaultTarget::Host(host) = target else { return Vec::new() };
    let reply = about(world, target, "{it} was off. We have switched it on.");
    let is_off = world.hosts[host].power == Power::Off;
    is_off.then_some((Command::PowerOn(vec![host]), reply)).into_iter().collect()
}
