//! Buttons that remove the cause of a refusal.

use lab_cluster::{Order, StartMode};
use lab_units::{HostId, LunId, Name};
use lab_world::command::VmAction;
use lab_world::state::Power;
use lab_world::{Command, Refusal, World};
use yew::{AttrValue, Callback};

use super::Action;
use super::safe_action;
use crate::platform::dom;
use crate::state::object::ObjectRef;
use crate::state::page::current_page;
use crate::state::wizards::{WizardRequest, can_be_forced, request};
use crate::widget::button::FixButton;

/// What removes the cause of a refusal.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fix {
    /// The label and its command.
    Do(AttrValue, Box<Command>),
    Wizard(WizardRequest),
}

impl Fix {
    pub(crate) fn into_button(self) -> FixButton {
        let label = match &self {
            Fix::Do(label, _) => label.clone(),
            Fix::Wizard(request) => format!("{}…", request.title).into(),
        };
        FixButton { label, onpress: Callback::from(move |()| apply(self.clone())) }
    }
}

/// The fix for a refused command; `None` if no action or wizard helps. `object` is what the user acted on.
pub(crate) fn fix(
    world: &World,
    refusal: &Refusal,
    command: &Command,
    object: Option<ObjectRef>,
) -> Option<Fix> {
    let addressed = |action: Action| Fix::Do(action.label.into(), Box::new(world.address(action.command)));
    fix_action(world, refusal, command.inner(), object)
        .map(addressed)
        .or_else(|| request(fix_wizard(world, refusal)?, object).map(Fix::Wizard))
}

/// Does what the button of a fix says.
fn apply(fix: Fix) {
    let Some(page) = current_page() else { return };
    // The notice that held the keyboard focus is closing.
    dom::focus_id("selected");
    match fix {
        Fix::Do(_, command) => match page.lab.write(|lab| lab.submit(*command)) {
            Ok(()) => page.lab.write(|lab| lab.is_running = true),
            Err(reason) => page.ui.write(|ui| ui.refuse(&reason)),
        },
        Fix::Wizard(request) => page.ui.write(|ui| ui.open_wizard(request)),
    }
}

fn fix_action(
    world: &World,
    refusal: &Refusal,
    command: &Command,
    object: Option<ObjectRef>,
) -> Option<Action> {
    let lun = if let Some(ObjectRef::Lun(lun)) = object { Some(lun) } else { lun_of(command) };
    // A VM and its replica have one name, so the name alone may not tell which is meant.
    let vm_named = |name: &Name| match object {
        Some(ObjectRef::Vm(vm)) => Some(vm),
        _ => match Vec::from_iter(world.vms.ids().filter(|vm| world.vms[*vm].name == *name))[..] {
            [only] => Some(only),
            _ => None,
        },
    };
    let node_named = |name: &Name| world.node_of(host_named(world, name.as_str())?);
    Some(match refusal {
        Refusal::DiskNotAvailable(name) => {
            let lun = lun.filter(|lun| !world.clustered(*lun))?;
            safe_action(format!("Add the disk {name} to the cluster"), Command::AddClusterDisk(lun))
        }
        // Taking its role offline would only save it.
        Refusal::VmNotOff(name) => safe_action(
            format!("Shut down {name}"),
            Command::Vm { vm: vm_named(name)?, action: VmAction::ShutDown },
        ),
        Refusal::VmHasLocalMedia(name) => safe_action(
            format!("Remove the DVD of {name}"),
            Command::SetDvd { vm: vm_named(name)?, attached: false },
        ),
        Refusal::RoleNotOnline(name) => {
            let group = world.vms.get(vm_named(name)?)?.group?;
            safe_action(format!("Start {name}"), Command::Cluster(Order::Online(group)))
        }
        Refusal::NodePaused(name) => {
            safe_action(format!("Resume {name}"), Command::Cluster(Order::Resume(node_named(name)?)))
        }
        Refusal::NodeNotUp(name) | Refusal::HostNotRunning(name) => {
            let host = host_named(world, name.as_str())?;
            match world.hosts[host].power {
                Power::Off => safe_action(format!("Switch {name} on"), Command::PowerOn(vec![host])),
                Power::On => {
                    let start = Command::StartService { host, mode: StartMode::Normal };
                    safe_action(format!("Start the cluster service of {name}"), start)
                }
                Power::Starting | Power::ShuttingDown => return None,
            }
        }
        _ => return None,
    })
}

fn lun_of(command: &Command) -> Option<LunId> {
    if let Command::AddClusterDisk(lun) | Command::AddCsv(lun) = command { Some(*lun) } else { None }
}

fn host_named(world: &World, name: &str) -> Option<HostId> {
    world.hosts.with_guests().iter().find(|(_, host)| host.name.is(name)).map(|(id, _)| id)
}

/// The wizard that removes the cause of a refusal.
fn fix_wizard(world: &World, refusal: &Refusal) -> Option<&'static str> {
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
        (
            "forced-start",
            *refusal == Refusal::ClusterNotAnswering && world.node_hosts().any(|it| can_be_forced(world, it)),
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
