//! The cmdlets for the network adapters of a VM with a guest.

use lab_units::{Name, NicId};
use lab_world::guest_os::GuestCommand;
use lab_world::refusal::GuestRefusal;
use lab_world::{Command, Refusal};

use super::add_vmharddiskdrive::on_each;
use super::get_netadapterbinding::own;
use super::vm::chosen;
use crate::bind::signature::{Kind, Param, Pipe};
use crate::cmdlet::windows::place::{COMPUTER, named};
use crate::cmdlet::{Cmdlet, Run, Example, Input, Invocation};
use crate::error::{ErrorRecord, error_of};
use crate::lab::Names;
use crate::value::Object;

const VM: Param = Param::new("VMName", Kind::List(&Names::Vm.kind()), "The VMs; wildcards are allowed.")
    .at(0)
    .required()
    .from_pipe(Pipe::Either);
const NAMES: Param =
    Param::new("Name", Kind::List(&Names::Nic.kind()), "Only these adapters; wildcards are allowed.")
        .at(1);
const SWITCH: Param = Param::new("SwitchName", Names::Switch.kind(), "The virtual switch.").required();

/// `Add-VMNetworkAdapter`.
pub(super) const ADD: Cmdlet = Cmdlet {
    name: "Add-VMNetworkAdapter",
    aliases: &[],
    synopsis: "Adds a network adapter to a VM that has a guest and is off.",
    signature: &[
        VM,
        SWITCH,
        Param::new("Name", Kind::Text, "Its name; that of the switch by default."),
        COMPUTER,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nStop-VM G1\nAdd-VMNetworkAdapter G1 -Name Second -SwitchName GUEST1-Heartbeat\nGet-VMNetworkAdapter G1",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     GUEST1-Heartbeat       {10.101.1.14}\nSecond          G1     GUEST1-Heartbeat       {10.101.1.16}",
    }],
    run: Run::Now(add),
};

/// `Connect-VMNetworkAdapter`.
pub(super) const CONNECT: Cmdlet = Cmdlet {
    name: "Connect-VMNetworkAdapter",
    aliases: &[],
    synopsis: "Connects adapters of a VM to another virtual switch.",
    signature: &[VM, NAMES, SWITCH, COMPUTER],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nNew-VMSwitch Inside -SwitchType Private | Out-Null\nConnect-VMNetworkAdapter G1 Heartbeat -SwitchName Inside\nGet-VMNetworkAdapter G1",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     Inside                 {192.168.3.11}",
    }],
    run: Run::Now(connect),
};

/// `Get-VMNetworkAdapter`.
pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMNetworkAdapter",
    aliases: &[],
    synopsis: "Lists the network adapters of a VM that has a guest.",
    signature: &[VM, NAMES, COMPUTER],
    input: Input::Each,
    changes: false,
    examples: &[Example {
        script: "Use-LabPreset guest-cluster -Seed 1\nEnter-PSSession N1\nGet-VMNetworkAdapter G1",
        output: "Name            VMName SwitchName             IPAddresses\n----            ------ ----------             -----------\nNetwork Adapter G1     Public Virtual Network {10.0.1.14}\nHeartbeat       G1     GUEST1-Heartbeat       {10.101.1.14}",
    }],
    run: Run::Now(list),
};

fn add(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let switch = Name::from(run.word("SwitchName"));
    let name = run.text("Name").map_or_else(|| switch.clone(), Name::from);
    on_each(run, |vm| {
        Command::Guest(GuestCommand::AddAdapter { vm, name: name.clone(), switch: switch.clone() })
    })
}

fn adapters(run: &mut Invocation<'_>) -> Result<Vec<NicId>, ErrorRecord> {
    let mut found = Vec::new();
    for vm in chosen(run, "VMName")? {
        let vm = &run.world().vms[vm];
        let guest = vm
            .guest
            .ok_or_else(|| error_of(&Refusal::from(GuestRefusal::NoGuest(vm.name.clone()))))?;
        found.extend(named(run, "Name", "network adapter of this VM", &own(run.world(), guest))?);
    }
    Ok(found)
}

fn connect(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let piped = run.take_input().into_iter().find(|value| value.type_name() == "VMNetworkAdapter");
    for nic in adapters(run)? {
        let name = run.world().nics[nic].name.to_string();
        if piped.as_ref().is_none_or(|adapter| adapter.member("Name").to_string() == name) {
            run.carry_out(&name, Command::Guest(GuestCommand::Connect(nic, run.word("SwitchName").into())))?;
        }
    }
    Ok(())
}

fn list(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    for nic in adapters(run)? {
        let (world, nic) = (run.world(), &run.world().nics[nic]);
        let object = Object::new("VMNetworkAdapter")
            .with("Name", nic.name.as_str())
            .with("VMName", world.host_name(nic.host).as_str())
            .with("SwitchName", nic.switch.as_ref().map(Name::as_str))
            .with("IPAddresses", vec![nic.address.to_string()])
            .with("ComputerName", world.host_name(world.host_under(nic.host)).as_str());
        run.emit(object);
    }
    Ok(())
}
