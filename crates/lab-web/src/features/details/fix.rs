//! Buttons that remove the cause of a refusal.

use lab_cluster::{Order, StartMode};
use lab_units::{HostId, LunId};
use lab_world::command::VmAction;
use lab_world::{Command, Refusal, World};

use crate::state::actions::{Action, safe_action};
use crate::state::object::ObjectRef;
use crate::state::wizards::{WizardRequest, request};

/// A fix for a refusal.
#[derive(Clone, PartialEq)]
pub(crate) enum Fix {
    /// Run this action first.
    Do(Action),
    /// Open this wizard.
    Wizard(WizardRequest),
}

/// The fix for a refused command; `None` if no action or wizard helps.
pub(crate) fn fix(world: &World, refusal: &Refusal, command: &Command, object: ObjectRef) -> Option<Fix> {
    let addressed = |action: Action| Fix::Do(Action { command: world.address(action.command), ..action });
    fix_action(world, refusal, command.inner(), object)
        .map(addressed)
        .or_else(|| request(fix_wizard(refusal)?, Some(object)).map(Fix::Wizard))
}

fn fix_action(world: &World, refusal: &Refusal, command: &Command, object: ObjectRef) -> Option<Action> {
    let lun = if let ObjectRef::Lun(lun) = object { Some(lun) } else { lun_of(command) };
    let vm = if let ObjectRef::Vm(vm) = object { Some(vm) } else { None };
    if let Refusal::DiskNotAvailable(name) = refusal {
        let lun = lun.filter(|lun| !world.clustered(*lun))?;
        return Some(safe_action(
            format!("Add the disk {name} to the cluster"),
            Command::AddClusterDisk(lun),
        ));
    }
    if let Refusal::VmNotOff(name) = refusal {
        // Taking its role offline would only save it.
        return Some(safe_action(
            format!("Shut down {name}"),
            Command::Vm { vm: vm?, action: VmAction::ShutDown },
        ));
    }
    if let Refusal::VmHasLocalMedia(name) = refusal {
        return Some(safe_action(
            format!("Remove the DVD of {name}"),
            Command::SetDvd { vm: vm?, attached: false },
        ));
    }
    if let Refusal::RoleNotOnline(name) = refusal {
        let group = world.vms.get(vm?)?.group?;
        return Some(safe_action(format!("Start {name}"), Command::Cluster(Order::Online(group))));
    }
    if let Refusal::NodePaused(name) = refusal {
        let node = world.node_of(host_named(world, name.as_str())?)?;
        return Some(safe_action(format!("Resume {name}"), Command::Cluster(Order::Resume(node))));
    }
    if let Refusal::NodeNotUp(name) = refusal {
        let start =
            Command::StartService { host: host_named(world, name.as_str())?, mode: StartMode::Normal };
        return Some(safe_action(format!("Start the cluster service of {name}"), start));
    }
    let Refusal::HostNotRunning(name) = refusal else { return None };
    let host = host_named(world, name.as_str())?;
    Some(safe_action(format!("Switch {name} on"), Command::PowerOn(vec![host])))
}

fn lun_of(command: &Command) -> Option<LunId> {
    if let Command::AddClusterDisk(lun) | Command::AddCsv(lun) = command { Some(*lun) } else { None }
}

fn host_named(world: &World, name: &str) -> Option<HostId> {
    world.hosts.with_guests().iter().find(|(_, host)| host.name.is(name)).map(|(id, _)| id)
}

/// The wizard that removes the cause of a refusal.
fn fix_wizard(refusal: &Refusal) -> Option<&'static str> {
    let candidates = [
        ("csv", matches!(refusal, Refusal::CsvNotEnabled)),
        (
            "connect",
            matches!(
                refusal,
                Refusal::DiskNotShared(_) | Refusal::PortalUnknown(_) | Refusal::NoSuchDisk { .. }
            ),
        ),
        ("grant", matches!(refusal, Refusal::LunUnreachable { .. })),
        ("features", matches!(refusal, Refusal::FeatureMissing { .. })),
        (
            "disk",
            matches!(
                refusal,
                Refusal::DiskNotFormatted(_) | Refusal::DiskRaw(_) | Refusal::DiskUnpartitioned(_)
            ),
        ),
        ("cluster", matches!(refusal, Refusal::NoCluster)),
        ("switch", matches!(refusal, Refusal::NoSuchSwitch { .. })),
        ("nic", matches!(refusal, Refusal::NoNicOnPortalNetwork { .. } | Refusal::NodeUnreachable(_))),
        ("quorum", matches!(refusal, Refusal::DiskIsWitness(_) | Refusal::NoWitness)),
        ("lun", matches!(refusal, Refusal::DiskWithoutReservations(_))),
        ("role", matches!(refusal, Refusal::VmNotRole(_))),
    ];
    candidates.into_iter().find(|(_, helps)| *helps).map(|(name, _)| name)
}
