//! The console's access to the lab outside cmdlets: property assignment and name completion.

use lab_cluster::policy::{Scope, UNSET};
use lab_cluster::{DomainChange, Group, GroupKind, Order, Property, Setting};
use lab_session::Session;
use lab_units::{GroupId, Name, NodeId};
use lab_world::Focus;
use lab_world::state::NetworkRole;
use lab_world::{Command, Refusal, World, fault, preset};

use crate::bind::signature::{self, Kind};
use crate::cmdlet::actions::WitnessSnapshot;
use crate::cmdlet::target_cluster::{address_command, focused_world};
use crate::cmdlet::windows::cluster::{assignment, find_network};
use crate::error::{Category, ErrorRecord, error_of};
use crate::settings::{Remark, stored_only_remark};
use crate::value::number::{to_bool, to_int};
use crate::value::{Value, same_name};
use crate::{find, types};

/// The lab object behind a script's object, so that assignment to a property reaches it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Handle {
    Cluster,
    /// A role by name.
    ClusterGroup(String),
    ClusterResource(String),
    /// A member by name.
    ClusterNode(String),
    ClusterNetwork(String),
    /// A Cluster Shared Volume, by the name of its disk.
    ClusterSharedVolume(String),
    /// An object in a specific cluster or partition.
    At(Focus, Box<Handle>),
}

impl Handle {
    pub(crate) fn renamed(&self, name: &str) -> Handle {
        match self {
            Handle::Cluster => Handle::Cluster,
            Handle::ClusterGroup(_) => Handle::ClusterGroup(name.into()),
            Handle::ClusterResource(_) => Handle::ClusterResource(name.into()),
            Handle::ClusterNode(_) => Handle::ClusterNode(name.into()),
            Handle::ClusterNetwork(_) => Handle::ClusterNetwork(name.into()),
            Handle::ClusterSharedVolume(_) => Handle::ClusterSharedVolume(name.into()),
            Handle::At(focus, thing) => Handle::At(*focus, Box::new(thing.renamed(name))),
        }
    }

    pub(crate) fn of(value: &Value) -> Option<Handle> {
        if let Value::Object(object) = value { object.borrow().handle().cloned() } else { None }
    }

    /// The target cluster, and the handle within it.
    pub(crate) fn parts(&self) -> (Option<Focus>, &Handle) {
        if let Handle::At(focus, thing) = self { (Some(*focus), thing) } else { (None, self) }
    }
}

pub(crate) use crate::cmdlet::expand;

/// Kinds of names the console can list while someone types.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Names {
    /// Machines in the rack.
    Host,
    /// Members of the cluster.
    Node,
    Vm,
    /// Roles and the other groups of the cluster.
    Role,
    Network,
    /// Network adapters, by their name in Windows.
    Nic,
    Switch,
    Array,
    Lun,
    /// iSCSI targets, by their qualified name.
    Target,
    /// Disks in the cluster, Cluster Shared Volumes among them.
    ClusterDisk,
    /// Cluster Shared Volumes, by the name of their disk.
    Csv,
    /// Failures of the catalogue.
    Fault,
    /// Whatever a failure can strike.
    FaultTarget,
    /// Worlds to start from.
    Preset,
    Branch,
    /// Roles and features of Windows.
    Feature,
    /// Hosts, and the Windows in a running VM, which the lab simulates once a cmdlet addresses it.
    Computer,
    /// What another team can be asked to check.
    Task,
}

impl Names {
    /// In the order of their numbers.
    pub(crate) const ALL: &[Names] = &[
        Names::Host,
        Names::Node,
        Names::Vm,
        Names::Role,
        Names::Network,
        Names::Nic,
        Names::Switch,
        Names::Array,
        Names::Lun,
        Names::Target,
        Names::ClusterDisk,
        Names::Csv,
        Names::Fault,
        Names::FaultTarget,
        Names::Preset,
        Names::Branch,
        Names::Feature,
        Names::Computer,
        Names::Task,
    ];

    /// A parameter that takes such a name.
    pub const fn kind(self) -> Kind {
        Kind::Name(signature::Names(self as u8))
    }
}

/// Sets a property of a lab object. As on Windows, every member has stored the value when the
/// next line is read, unless waiting is turned off. Returns a remark, if there is one.
pub(crate) fn set_property(
    session: &mut Session,
    thing: &Handle,
    property: &str,
    value: &Value,
    waits: bool,
) -> Result<Option<Remark>, ErrorRecord> {
    let (asked, thing) = thing.parts();
    let command = command_for(&focused_world(session, asked), thing, property, value)?;
    let command = address_command(session.world(), asked, command)?;
    let before = WitnessSnapshot::of(&focused_world(session, asked));
    match session.submit(command.clone()) {
        Ok(()) => (),
        Err(Refusal::AlreadySo) => return Ok(None),
        Err(refusal) => return Err(error_of(&refusal)),
    }
    if waits
        && matches!(
            command.inner(),
            Command::Cluster(_) | Command::ClusterAt { .. } | Command::SetNetworkRole { .. }
        )
    {
        before.wait_until_stored(session, asked);
    }
    // A script that controls time, as an exported one does, is written for the lab.
    let is_shared = waits && changes_other_resources(&focused_world(session, asked), thing, &command);
    let shared = is_shared.then(|| format!("In the lab, all resources of a role share their {property}."));
    Ok(stored_only_remark(session).or(shared.map(Remark::Warning)))
}

fn changes_other_resources(world: &World, thing: &Handle, command: &Command) -> bool {
    let (Command::Cluster(order) | Command::ClusterAt { order, .. }) = command.inner() else { return false };
    let (Handle::ClusterResource(_), Order::SetGroup(group, ..)) = (thing, order) else { return false };
    world.group(*group).is_some_and(has_several_resources)
}

/// The two resources of a VM count as one.
pub(crate) fn has_several_resources(group: &Group) -> bool {
    !matches!(group.kind, GroupKind::Vm(..) | GroupKind::Disk(_) | GroupKind::Csv(..))
}

pub(crate) fn command_for(
    world: &World,
    thing: &Handle,
    property: &str,
    value: &Value,
) -> Result<Command, ErrorRecord> {
    let is = |name: &str| same_name(property, name);
    if let Some(command) = assignment::assignment_command(world, thing, property, value)? {
        return Ok(command);
    }
    let order = match thing {
        Handle::Cluster if is("DynamicQuorum") => Order::SetDynamicQuorum(to_flag(property, value)?),
        Handle::Cluster if is("LowerQuorumPriorityNodeID") => {
            let node = NodeId(to_u32(property, value)?);
            if node.0 != 0 && world.host_of(node).is_none() {
                return Err(invalid_value(property, &value.to_string())
                    .hint("Specify the ID of a node, or 0 for none."));
            }
            Order::SetLowerPriority((node.0 != 0).then_some(node))
        }
        Handle::Cluster if is("EnableSharedVolumes") => {
            return match value.to_string() {
                word if same_name(&word, "Enabled/NoticeRead") => Ok(Command::EnableCsv),
                word => Err(invalid_value(property, &word).hint("Set it to 'Enabled/NoticeRead'.")),
            };
        }
        Handle::Cluster if is("ResiliencyLevel") => {
            let named = types::enums::RESILIENCY_LEVEL
                .words
                .iter()
                .find(|(word, _)| same_name(word, &value.to_string()));
            let level = named.map_or_else(|| value.clone(), |(_, number)| Value::from(*number));
            Order::SetProperty(Property::ResiliencyLevel, to_u32(property, &level)?)
        }
        Handle::Cluster if common_property(property).is_some() => {
            let known = common_property(property).expect("it was just found");
            Order::SetProperty(known, to_u32(property, value)?)
        }
        Handle::ClusterGroup(name) if is("Priority") => {
            Order::SetPriority(find::group(world, name)?, to_u32(property, value)?)
        }
        Handle::ClusterGroup(name) if is("AntiAffinityClassNames") => {
            let names = value.clone().into_items().into_iter().map(|item| item.to_string());
            Order::SetClasses(
                find::group(world, name)?,
                names.filter(|name| !name.is_empty()).map(Name::from).collect(),
            )
        }
        Handle::Cluster if is("PreferredSite") => prefer_site(lab_cluster::CORE_GROUP, value),
        Handle::ClusterGroup(name) if is("PreferredSite") => prefer_site(find::group(world, name)?, value),
        Handle::ClusterGroup(name) if let Some(known) = setting(Scope::Group, property) => {
            Order::SetGroup(find::group(world, name)?, known, to_u32_or_unset(property, value)?)
        }
        Handle::ClusterResource(name) if let Some(known) = setting(Scope::Resource, property) => {
            Order::SetGroup(
                crate::cmdlet::group_of_resource(world, name)?,
                known,
                to_u32_or_unset(property, value)?,
            )
        }
        Handle::ClusterNetwork(name) if is("Role") => {
            let network = find_network(world, name)?;
            return Ok(Command::SetNetworkRole { network, role: to_network_role(value)? });
        }
        Handle::ClusterResource(name) | Handle::ClusterSharedVolume(name) if is("Name") => {
            let lun = find::cluster_disk(world, name)?;
            return Ok(Command::RenameDisk { lun, name: value.to_string().as_str().into() });
        }
        Handle::ClusterNode(name) if is("NodeWeight") => {
            Order::SetNodeWeight(find::node(world, name)?, to_u32(property, value)?)
        }
        Handle::Cluster
        | Handle::ClusterGroup(_)
        | Handle::ClusterNetwork(_)
        | Handle::ClusterNode(_)
        | Handle::ClusterResource(_)
        | Handle::ClusterSharedVolume(_)
        | Handle::At(..) => {
            return Err(not_settable(thing, property));
        }
    };
    Ok(Command::Cluster(order))
}

fn common_property(name: &str) -> Option<Property> {
    Property::of_cluster().find(|property| same_name(property.name(), name))
}

fn setting(scope: Scope, name: &str) -> Option<Setting> {
    Setting::of(scope).find(|setting| same_name(setting.name(), name))
}

fn prefer_site(group: GroupId, site: &Value) -> Order {
    Order::ChangeDomain(DomainChange::Prefer(group, site.is_true().then(|| site.to_string().into())))
}

/// PowerShell reads 0xFFFFFFFF as -1.
fn to_u32_or_unset(property: &str, value: &Value) -> Result<u32, ErrorRecord> {
    if to_int(value) == Some(-1) { Ok(UNSET) } else { to_u32(property, value) }
}

/// Parses a network role, given by its Windows number or its name.
fn to_network_role(value: &Value) -> Result<NetworkRole, ErrorRecord> {
    let (given, number) = (value.to_string(), to_int(value));
    let means = |role: &NetworkRole| number == Some(role.number().into()) || same_name(role.word(), &given);
    let hint = "Specify 0 for None, 1 for Cluster or 3 for ClusterAndClient; 2 is not supported.";
    let known = NetworkRole::ALL.into_iter().find(means);
    known.ok_or_else(|| invalid_value("Role", &given).hint(hint).rule("facts: membership §2"))
}

fn not_settable(thing: &Handle, property: &str) -> ErrorRecord {
    let (of, mut settable) = match thing {
        Handle::Cluster => (
            "Cluster",
            vec!["DynamicQuorum", "EnableSharedVolumes", "LowerQuorumPriorityNodeID", "PreferredSite"],
        ),
        Handle::ClusterGroup(_) => {
            let settings = Setting::of(Scope::Group).map(Setting::name);
            (
                "ClusterGroup",
                ["Priority", "PreferredSite", "AntiAffinityClassNames"].into_iter().chain(settings).collect(),
            )
        }
        Handle::ClusterNetwork(_) => ("ClusterNetwork", vec!["Role"]),
        Handle::ClusterResource(_) => (
            "ClusterResource",
            Setting::of(Scope::Resource).map(Setting::name).chain(["the Name of a disk"]).collect(),
        ),
        Handle::ClusterNode(_) => ("ClusterNode", vec!["NodeWeight"]),
        Handle::ClusterSharedVolume(_) => ("ClusterSharedVolume", vec!["Name"]),
        Handle::At(_, thing) => return not_settable(thing, property),
    };
    if *thing == Handle::Cluster {
        settable.extend(Property::of_cluster().map(Property::name));
    }
    settable.extend(assignment::settable_properties(of));
    let known = types::of(of);
    let what = known.map_or(of, |known| known.what);
    if let Some(why) = known.and_then(|known| known.gap(property)) {
        return types::not_modelled(property, what).hint(why);
    }
    let guess = lab_script::suggest::nearest(property, settable.iter().copied())
        .map(|it| format!("Did you mean {it}? "));
    let message = format!("'{property}' of {what} cannot be set in the lab.");
    ErrorRecord::refusal(Category::InvalidOperation, "PropertyNotSettable", message)
        .hint(format!("{}You can set: {}.", guess.unwrap_or_default(), settable.join(", ")))
        .gap_if_hidden()
}

pub(crate) fn invalid_value(property: &str, given: &str) -> ErrorRecord {
    let message = format!("{property} cannot be set to '{given}'.");
    ErrorRecord::refusal(Category::InvalidArgument, "PropertyValueUnfit", message)
}

pub(crate) fn to_u32(property: &str, value: &Value) -> Result<u32, ErrorRecord> {
    let number = to_int(value).and_then(|number| u32::try_from(number).ok());
    number.ok_or_else(|| {
        invalid_value(property, &value.to_string()).hint("Specify a whole number, 0 or greater.")
    })
}

fn to_flag(property: &str, value: &Value) -> Result<bool, ErrorRecord> {
    let fits = to_int(value).is_none_or(|number| (0..=1).contains(&number));
    to_bool(value)
        .filter(|_| fits)
        .ok_or_else(|| invalid_value(property, &value.to_string()).hint("Specify 0 or 1."))
}

/// The names of the roles that are VMs. Its number is none of [`Names`].
pub(crate) const VM_ROLE: Kind = Kind::Name(signature::Names(128));

/// The names that Tab offers for a kind of parameter.
pub(crate) fn offered_names(session: &Session, kind: signature::Names) -> Vec<String> {
    if Kind::Name(kind) == VM_ROLE {
        let world = session.world();
        let groups = world.clusters.values().flat_map(|cluster| cluster.labels.iter());
        return groups
            .filter(|(group, _)| world.has_vms(**group))
            .map(|(_, name)| name.to_string())
            .collect();
    }
    Names::ALL.get(usize::from(kind.0)).map(|kind| names(session, *kind)).unwrap_or_default()
}

fn names(session: &Session, kind: Names) -> Vec<String> {
    let world = session.world();
    let listed: Vec<Name> = match kind {
        Names::Host | Names::Computer => {
            world.hosts.with_guests().values().map(|host| host.name.clone()).collect()
        }
        Names::Node => find::node_names(world),
        Names::Vm => world.vms.values().map(|vm| vm.name.clone()).collect(),
        Names::Role => world.clusters.values().flat_map(|cluster| cluster.labels.values().cloned()).collect(),
        Names::Network => world.networks.values().map(|network| network.name.clone()).collect(),
        Names::Nic => world.nics.values().map(|nic| nic.name.clone()).collect(),
        Names::Switch => world
            .hosts
            .with_guests()
            .values()
            .flat_map(|host| host.switches.iter().map(|switch| switch.name.clone()))
            .collect(),
        Names::Array => world
            .arrays
            .iter()
            .filter(|it| !world.is_hidden_array(it.0))
            .map(|it| it.1.name.clone())
            .collect(),
        Names::Lun => {
            world.luns.values().filter(|lun| !world.is_pool(lun.array)).map(|lun| lun.name.clone()).collect()
        }
        Names::Target => world.targets.values().map(|target| target.iqn.clone()).collect(),
        Names::ClusterDisk => {
            world.clusters.values().flat_map(|cluster| cluster.disks.values().cloned()).collect()
        }
        Names::Csv => world.csvs.values().map(|csv| find::disk_name(world, csv.lun)).collect(),
        Names::Fault => fault::ALL.iter().map(|fault| fault.name.into()).collect(),
        Names::Task => crate::teams::TASKS.iter().map(|task| task.name.into()).collect(),
        Names::FaultTarget => find::fault_target_names(world),
        Names::Preset => preset::names().map(Name::from).collect(),
        Names::Branch => session.branches().into_iter().map(|branch| branch.name.into()).collect(),
        Names::Feature => {
            lab_world::command::Feature::ALL.iter().map(|feature| feature.console_name().into()).collect()
        }
    };
    let mut distinct: Vec<String> = Vec::new();
    for name in listed {
        if !distinct.iter().any(|known| name.is(known)) {
            distinct.push(name.to_string());
        }
    }
    distinct
}
