//! Whether a host accepts live migrations, over which subnets, and whether a VM would fit there.

use lab_view::migration::failure_sentence;
use lab_world::upkeep::edit::{Owner, Stored};

use super::vm::{VM_NAME, VM_OBJECT, selected_vms, vm_object};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_host, invalid_argument, setting};

/// A subnet is stored as a part of its host, with its priority under this key.
const KEY: &str = lab_cluster::settings::table::MIGRATION_NETWORK.name;
const PRIORITY: Kind = Kind::IntIn(0, u32::MAX as i64);
const SUBNETS: Param = Param::new("Subnet", Kind::List(&Kind::Text), "The subnets. Wildcards are allowed.")
    .at(0)
    .from_pipe(Pipe::Either);
const ADDING: &[Param] = &[
    Param::new("Subnet", Kind::Text, "The subnet, such as 10.0.2.0/24.").at(0).required(),
    Param::new("Priority", PRIORITY, "Lower numbers come first.").at(1),
    VM_HOST,
];
const CHANGING: &[Param] = &[
    SUBNETS.required().single_in_windows(),
    Param::new("NewSubnet", Kind::Text, "The replacement subnet.").at(1),
    Param::new("NewPriority", PRIORITY, "The new priority."),
    VM_HOST,
];
const DESTINATION: Param =
    Param::new("DestinationHost", Names::Host.kind(), "The destination host.").at(1).required();

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-VMMigration",
    synopsis: "Opens the live migration port on hosts. In the lab, the port is open by default.",
    signature: &[VM_HOST.at(0), PASSTHRU],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\n(Enable-VMMigration -Passthru).VirtualMachineMigrationEnabled",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", |run, host| set_enabled(run, host, true))),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-VMMigration",
    synopsis: "Closes the live migration port on hosts, so that the cluster cannot live-migrate VMs to them.",
    signature: &[VM_HOST.at(0), PASSTHRU],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nDisable-VMMigration\n(Get-VMHost).VirtualMachineMigrationEnabled",
        output: "False",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", |run, host| set_enabled(run, host, false))),
    ..WINDOWS_CMDLET
};

pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMMigrationNetwork",
    synopsis: "Adds a subnet to a host's migration networks. Stored only: Set-LabMigrationNetwork chooses those that the cluster uses.",
    signature: ADDING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 -Restart | Out-Null\nEnter-PSSession HV1\nAdd-VMMigrationNetwork '10.0.2.0/24' 5\n(Get-VMMigrationNetwork).Subnet",
        output: "WARNING: The setting MigrationNetwork of a host is stored only: the simulation ignores it.\n10.0.2.0/24",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", add_network)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMMigrationNetwork",
    synopsis: "Lists the subnets that Add-VMMigrationNetwork stored on a host.",
    signature: &[
        SUBNETS,
        Param::new("Priority", PRIORITY, "Only those with this priority.").list_in_windows(),
        VM_HOST,
    ],
    input: Input::Each,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 -Restart | Out-Null\nEnter-PSSession HV1\nAdd-VMMigrationNetwork '10.0.2.0/24' 5\n(Get-VMMigrationNetwork).Priority",
        output: "WARNING: The setting MigrationNetwork of a host is stored only: the simulation ignores it.\n5",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", list_networks)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VMMigrationNetwork",
    synopsis: "Changes a host's migration network. Stored only: Set-LabMigrationNetwork chooses those that the cluster uses.",
    signature: CHANGING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 -Restart | Out-Null\nEnter-PSSession HV1\nAdd-VMMigrationNetwork '10.0.2.0/24' 5\nSet-VMMigrationNetwork '10.0.2.0/24' -NewPriority 1\n(Get-VMMigrationNetwork).Priority",
        output: "WARNING: The setting MigrationNetwork of a host is stored only: the simulation ignores it.\n1",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", set_network)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-VMMigrationNetwork",
    synopsis: "Removes subnets that Add-VMMigrationNetwork stored on a host.",
    signature: &[SUBNETS.required().single_in_windows(), VM_HOST],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInstall-WindowsFeature Hyper-V -ComputerName HV1 -Restart | Out-Null\nEnter-PSSession HV1\nAdd-VMMigrationNetwork '10.0.2.0/24' 5\nRemove-VMMigrationNetwork '10.*'\n@(Get-VMMigrationNetwork).Count",
        output: "WARNING: The setting MigrationNetwork of a host is stored only: the simulation ignores it.\n0",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", remove_network)),
    ..WINDOWS_CMDLET
};

pub(super) const COMPARE: Cmdlet = Cmdlet {
    name: "Compare-VM",
    synopsis: "Reports the first problem that would prevent a VM from live-migrating to a host without moving its files.",
    signature: &[VM_NAME.single_in_windows(), DESTINATION, VM_OBJECT, VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Witness Disk -Era 2022\nEnter-PSSession N1\nNew-LabRole APP -Node N1 | Out-Null\n(Compare-VM APP N2).Incompatibilities.Count",
        output: "0",
    }],
    run: Run::Now(compare),
    ..WINDOWS_CMDLET
};

fn set_enabled(run: &mut Invocation<'_>, host: HostId, open: bool) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    if run.world().hosts[host].migration_port != open {
        run.carry_out(&host_name(run, host), Command::SetHost { host, drive: None, port: Some(open) })?;
    }
    if run.passes_thru() { super::host::show(run, host) } else { Ok(()) }
}

fn networks(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Stored>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let all: Vec<_> = run
        .world()
        .all_stored(Owner::Host(host))
        .filter(|it| it.key.is(KEY))
        .map(|it| (it.part.clone(), it.clone()))
        .collect();
    select_by_name(run, "Subnet", "migration network", &all)
}

fn store_network(
    run: &mut Invocation<'_>,
    host: HostId,
    subnet: &str,
    priority: &str,
) -> Result<(), ErrorRecord> {
    let (address, bits) = subnet.split_once('/').unwrap_or((subnet, "32"));
    if address.parse::<std::net::Ipv4Addr>().is_err() || !bits.parse::<u8>().is_ok_and(|bits| bits <= 32) {
        return Err(invalid_argument(
            "SubnetUnfit",
            &format!("'{subnet}' is not an IPv4 subnet."),
            "Write it as 10.0.2.0/24.",
        ));
    }
    edit_host(run, host, HostEdit::Store(setting(subnet, KEY, priority)))
}

fn add_network(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    store_network(run, host, &run.word("Subnet"), &run.int("Priority").unwrap_or(0).to_string())
}

fn list_networks(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.world().cluster_of(host).is_some() {
        run.differs(
            "The lab omits the migration networks that a cluster may add to its nodes.",
            "Get-ClusterNetwork lists the cluster's networks.",
        );
    }
    let only = run.int("Priority").map(|priority| priority.to_string());
    for it in networks(run, host)?.iter().filter(|it| only.as_ref().is_none_or(|only| it.value.is(only))) {
        run.emit(
            Object::new("VMMigrationNetwork")
                .with("Subnet", it.part.as_str())
                .with("Priority", it.value.as_str().parse::<u32>().ok())
                .with("ComputerName", host_name(run, host)),
        );
    }
    Ok(())
}

fn set_network(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for old in networks(run, host)? {
        let subnet = run.text("NewSubnet").unwrap_or(old.part.as_str()).to_owned();
        let priority = run.int("NewPriority").map_or_else(|| old.value.to_string(), |new| new.to_string());
        store_network(run, host, &subnet, &priority)?;
        if !old.part.is(&subnet) {
            store_network(run, host, old.part.as_str(), "")?;
        }
    }
    Ok(())
}

fn remove_network(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    networks(run, host)?.iter().try_for_each(|old| store_network(run, host, old.part.as_str(), ""))
}

fn compare(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let to = find::host(run.world(), &run.word("DestinationHost"))?;
    check_reachable(run.world(), to)?;
    for vm in selected_vms(run, "Name")? {
        let machine = vm_object(run.session(), vm);
        let world = run.world().about(run.world().cluster_of_vm(vm));
        let closed = (!world.hosts[to].migration_port).then_some(lab_cluster::VmFailure::PortBlocked);
        let found = world.obstacle_to_move(vm, to).or(closed).map(|failure| {
            let message = format!("{} cannot move: {}", world.vms[vm].name, failure_sentence(failure));
            Object::new("VMCompatibilityError")
                .with("Message", message)
                .with("MessageId", crate::windows_view::status::incompatibility_id(failure))
                .with("Source", machine.clone())
        });
        drop(world);
        run.emit(
            Object::new("VMCompatibilityReport")
                .with("VM", machine)
                .with("OperationType", "MoveVirtualMachine")
                .with("Destination", host_name(run, to))
                .with("Incompatibilities", Vec::from_iter(found)),
        );
    }
    Ok(())
}
