//! The selected object: what it is and its properties.

use lab_cluster::{Drain, Witness};
use lab_session::Session;
use lab_units::{ArrayId, HostId, LunId, NicId};
use lab_view::hardware::{has_no_cable, is_member};
use lab_view::storage::{self, LunState};
use lab_view::{cluster, hosts, vm};
use lab_wizard::cluster_address;
use lab_world::World;
use lab_world::command::SwitchKind;
use lab_world::converged::SmbCategory;
use lab_world::service::Service;

use super::links::{Link, Links};
use super::marks::state_of;
use super::{sites, teams, wiring};
use crate::state::actions::repairs::masked_from;
use crate::state::object::ObjectRef;
use crate::state::view_model::{capitalize, size};
use crate::widget::status::Mark;

/// What the details show.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Details {
    pub kind: &'static str,
    /// The cluster that it belongs to, and its name.
    pub cluster: Option<(ObjectRef, String)>,
    pub name: String,
    pub mark: Mark,
    /// The word for it.
    pub state: String,
    /// What matters about it now. With this, the properties can be folded away.
    pub summary: Option<String>,
    /// Name and value.
    pub properties: Vec<(&'static str, String)>,
    pub lists: Vec<Links>,
    /// The physical adapter whose traffic is drawn.
    pub member: Option<NicId>,
}

impl Details {
    /// [`details`] adds the state.
    pub(super) fn new(kind: &'static str, name: impl ToString) -> Details {
        Details {
            kind,
            cluster: None,
            name: name.to_string(),
            mark: Mark::Off,
            state: String::new(),
            summary: None,
            properties: Vec::new(),
            lists: Vec::new(),
            member: None,
        }
    }
}

/// The details of an object; `None` if it is gone.
pub(crate) fn details(session: &Session, object: ObjectRef) -> Option<Details> {
    let world = session.world();
    let mut details = object.is_in(world).then(|| of_object(world, object))??;
    let (mark, word) = state_of(session, object);
    (details.mark, details.state) = (mark, capitalize(word));
    details.summary = super::summary::of(world, object);
    let cluster = object.cluster(world).map(ObjectRef::Cluster).filter(|cluster| *cluster != object);
    details.cluster = cluster.and_then(|cluster| Some((cluster, cluster.name(world)?.to_string())));
    if world.is_converged() {
        add_converged(world, object, &mut details);
    }
    let site = object.site(world).map(|site| Link::to(world, ObjectRef::Site(site)));
    details.lists.extend([sites::other_copies(world, object), Links::new("Site", site)]);
    details.lists.retain(|list| !list.rows.is_empty());
    details.lists.iter_mut().for_each(|list| list.read_states(session));
    if let Some(wait) = object.role(world).and_then(|group| world.group(group)?.waits) {
        details.properties.insert(0, ("Held back", capitalize(lab_view::events::wait_words(wait))));
    }
    Some(details)
}

fn add_converged(world: &World, object: ObjectRef, details: &mut Details) {
    match object {
        ObjectRef::Vm(vm) => teams::add_to_vm(world, vm, details),
        ObjectRef::Switch(nic) if !world.nics[nic].has_address() || has_no_cable(world, nic) => {
            teams::add_to_switch(world, nic, details)
        }
        ObjectRef::Network(id) => teams::add_to_network(world, id, details),
        ObjectRef::Host(host) => {
            let limit = world.smb_limit(host, SmbCategory::LiveMigration);
            details.properties.extend(
                limit.map(|it| ("SMB limit", format!("{} for live migration", lab_text::rate(it.0)))),
            );
        }
        _ => (),
    }
}

fn of_object(world: &World, object: ObjectRef) -> Option<Details> {
    match object {
        ObjectRef::Cable(nic) if is_member(world, nic) => Some(teams::of_member(world, nic)),
        ObjectRef::Cable(nic) if has_no_cable(world, nic) => Some(teams::of_adapter(world, nic)),
        ObjectRef::Cable(nic) => Some(wiring::of_cable(world, nic)),
        ObjectRef::StorageCable(host) => Some(wiring::of_storage_cable(world, host)),
        // On the stage it also stands for an LBFO team without a virtual switch.
        ObjectRef::Switch(nic) => wiring::of_switch(world, nic)
            .or_else(|| has_no_cable(world, nic).then(|| teams::of_adapter(world, nic))),
        ObjectRef::Witness(id) => of_witness(&world.about(Some(id))),
        ObjectRef::Cluster(id) => of_cluster(&world.about(Some(id))),
        ObjectRef::Service(id) => world.services.get(id).map(|service| of_service(world, service)),
        ObjectRef::Host(id) if world.vm_of(id).is_some() => {
            hosts::host(world, id).map(|view| of_guest(world, view))
        }
        ObjectRef::Host(id) => hosts::host(world, id).map(|view| of_host(world, view)),
        ObjectRef::Vm(id) => vm::vm(world, id).map(|view| of_vm(world, view)),
        ObjectRef::Site(id) => Some(sites::of_site(world, id)),
        ObjectRef::SiteLink => sites::of_link(world),
        ObjectRef::Network(id) => Some(wiring::of_network(world, id)),
        ObjectRef::Array(id) if world.is_pool(id) => super::pool::of_pool(world),
        ObjectRef::Lun(id) if world.is_virtual_disk(id) => super::pool::of_volume(world, id),
        ObjectRef::Array(id) => Some(of_array(world, id)),
        ObjectRef::Lun(id) => world.luns.get(id).map(|_| of_lun(world, storage::lun_view(world, id))),
    }
}

fn of_service(world: &World, service: &Service) -> Details {
    let mut properties = vec![("Design", lab_view::service::design(world, service).to_owned())];
    let runs_on = lab_view::service::runs_on(world, service).join(", ");
    properties.push(("Runs on", if runs_on.is_empty() { "nothing".into() } else { runs_on }));
    properties.extend(service.spec.storage.iter().map(|lun| ("Data", world.luns[*lun].name.to_string())));
    properties.push(("Starts in", lab_text::duration(service.spec.startup.as_nanos())));
    Details { properties, ..Details::new("Service", &service.spec.name) }
}

fn of_guest(world: &World, view: hosts::HostView) -> Details {
    let host = world.host_name(world.vm_of(view.id).map_or(view.id, |vm| world.vm_place(vm))).to_string();
    let mut details = Details { kind: "Windows in a VM", ..of_host(world, view) };
    details.properties.retain(|(name, _)| !["Processor", "Free", "VMs"].contains(name));
    details.properties.push(("Host", host));
    details
}

fn of_cluster(world: &World) -> Option<Details> {
    let view = cluster::cluster(world)?;
    let mut properties =
        Vec::from_iter(cluster::trouble(world).map(|trouble| ("Problem", trouble.to_owned())));
    let addresses = cluster_address::static_addresses(world);
    properties.extend((!addresses.is_empty()).then(|| ("IP address", addresses.join(", "))));
    properties.push(("Nodes", view.nodes.len().to_string()));
    if let Some(witness) = &view.witness {
        properties.push(("Witness", witness.kind.to_string()));
    }
    properties.push(("Votes", view.vote_sentence()));
    let kind = if world.is_guest_cluster(world.cluster_id()) { "Guest cluster" } else { "Failover cluster" };
    let witness = view.witness.map(|witness| match world.configured_witness() {
        Some(Witness::Disk(lun)) => Link::to(world, ObjectRef::Lun(lun)),
        Some(Witness::FileShare | Witness::Cloud) | None => {
            Link::new(ObjectRef::Witness(world.cluster_id()), &witness.name)
        }
    });
    Some(Details { properties, lists: vec![Links::new("Witness", witness)], ..Details::new(kind, view.name) })
}

/// `None` unless the cluster has a file share or cloud witness.
fn of_witness(world: &World) -> Option<Details> {
    let view = cluster::cluster(world)?;
    let witness =
        view.witness.as_ref().filter(|_| !matches!(world.configured_witness(), Some(Witness::Disk(_))))?;
    let vote = match witness.vote {
        cluster::Vote::Missing => witness.vote.cell().to_owned(),
        vote => format!("{}: {}", vote.cell(), witness.reason.words()),
    };
    let holder = cluster::witness_holder(world)
        .map_or_else(|| "nobody".to_owned(), |host| world.host_name(host).to_string());
    let properties = vec![("Its vote", vote), ("Held by", holder), ("Votes", view.vote_sentence())];
    Some(Details { properties, ..Details::new(witness.kind, &witness.name) })
}

pub(super) fn host_link(world: &World, id: HostId) -> Link {
    Link::to(world, ObjectRef::Host(id))
}

fn of_host(world: &World, view: hosts::HostView) -> Details {
    let mut properties = vec![
        ("System", format!("{} {}", view.version, view.edition)),
        ("Processor", view.processor.clone()),
        ("Memory", size(view.memory)),
        ("Free", size(view.free)),
    ];
    let reserve = world.hosts[view.id].memory_reserve();
    properties.extend((reserve.0 > 0).then(|| ("Memory reserve", size(reserve))));
    if let Some(node) = view.node {
        let cluster =
            lab_view::cluster::cluster(&world.about(world.cluster_of(view.id))).filter(|it| it.quorate);
        let listed = cluster.and_then(|it| Some(it.nodes.iter().find(|it| it.node == node.node)?.status));
        let seen = listed
            .filter(|it| *it != node.status)
            .map(|it| format!("; the cluster lists it as {}", it.word()))
            .unwrap_or_default();
        properties.push(("Node", format!("{}, {}{seen}", node.node.0, node.status.word())));
        properties.push(("Quorate", if node.quorate { "yes" } else { "no" }.into()));
    }
    match view.drain {
        Drain::NotInitiated => (),
        Drain::InProgress => properties.push(("Drain", "in progress".into())),
        Drain::Completed => {
            properties.push(("Drain", "completed: every role has moved to another node".into()))
        }
        Drain::Failed => properties.push(("Drain", "failed: some roles could not be moved".into())),
    }
    if world.needs_restart(view.id) {
        properties.push(("Restart", "needed to finish an installation".into()));
    }
    properties.push(("VMs", view.vms.len().to_string()));
    // The list of switches below has only those on a cable, because only they can be selected.
    let uncabled = world.hosts[view.id]
        .switches
        .iter()
        .filter(|it| matches!(it.kind, SwitchKind::Internal | SwitchKind::Private));
    let uncabled = Vec::from_iter(uncabled.map(|it| it.name.as_str()));
    properties.extend((!uncabled.is_empty()).then(|| ("Switches without a cable", uncabled.join(", "))));
    let mut lists =
        vec![Links::new("Virtual machines", view.vms.iter().map(|vm| Link::to(world, ObjectRef::Vm(vm.id))))];
    lists.extend(wiring::links_of_host(world, view.id));
    Details { properties, lists, ..Details::new("Host", view.name) }
}

fn of_vm(world: &World, view: vm::VmView) -> Details {
    let written = lab_units::Bytes(view.work.per_second.saturating_mul(lab_units::bytes::PAGE_BYTES));
    let mut properties = vec![
        ("Host", world.host_name(view.host).to_string()),
        ("Memory", size(view.memory)),
        ("Memory writes", format!("{}/s in {}", size(written), size(view.work.working_set.bytes()))),
        ("Files", view.path.to_string()),
        ("Clustered", if view.clustered { "yes" } else { "no" }.into()),
    ];
    let role = world.vms[view.id].group.and_then(|group| world.group(group));
    let priority = role.map(|it| lab_view::roles::priority_word(it.priority));
    // Every role begins with Medium, and the details stay short.
    properties.extend(priority.filter(|it| *it != "Medium").map(|word| ("Priority", word.to_owned())));
    let inside = world.vms[view.id].guest.and_then(|guest| world.cluster_of(guest));
    properties.extend(inside.map(|cluster| ("Node of", world.clusters[cluster].name.to_string())));
    if view.dvd {
        properties.push(("DVD", "attached".into()));
    }
    let mut lists = vec![Links::new("Host", [host_link(world, view.host)])];
    let node = world.vms[view.id].guest.filter(|_| inside.is_some());
    lists.extend(node.map(|node| Links::new("As a node", [host_link(world, node)])));
    Details { properties, lists, ..Details::new("Virtual machine", ObjectRef::Vm(view.id).title(world)) }
}

fn of_array(world: &World, id: ArrayId) -> Details {
    let array = &world.arrays[id];
    let luns = world
        .luns
        .iter()
        .filter(|(_, lun)| lun.array == id)
        .map(|(lun, _)| Link::to(world, ObjectRef::Lun(lun)));
    let luns = Links::new("Disks", luns);
    let properties = vec![
        ("Pool", size(array.pool)),
        ("Allocated", size(world.allocated(id))),
        ("LUNs", luns.rows.len().to_string()),
    ];
    Details { properties, lists: vec![luns], ..Details::new("Storage array", &array.name) }
}

pub(super) fn owner_words(world: &World, lun: LunId) -> String {
    lab_view::san::owner_name(world, lun).map_or_else(|| "nobody".into(), |it| it.to_string())
}

/// `None` unless some node may not own this cluster disk.
fn possible_owners(world: &World, lun: LunId) -> Option<String> {
    let world = world.about(Some(world.cluster_of_disk(lun)?));
    let possible = world.group(world.group_of_disk(lun)?)?.possible;
    let names = Vec::from_iter(
        possible.iter().filter_map(|it| Some(world.host_name(world.host_of(it)?).to_string())),
    );
    (1..world.cluster()?.nodes.len()).contains(&names.len()).then(|| names.join(", "))
}

fn of_lun(world: &World, view: storage::LunView) -> Details {
    let name = |host: &lab_units::HostId| world.host_name(*host).to_string();
    let mut properties = vec![("Size", size(view.size)), ("Use", view.purpose.words().to_owned())];
    properties.extend(world.name_in_cluster(view.id).map(|name| ("Cluster disk", name.to_string())));
    if let storage::LunPurpose::Csv(_, folder) = &view.purpose {
        properties.push(("Folder", folder.to_string()));
    }
    properties.push(("Owner", owner_words(world, view.id)));
    let reached: Vec<String> = view.reached_by.iter().map(name).collect();
    properties.push(("Reached by", if reached.is_empty() { "nobody".into() } else { reached.join(", ") }));
    properties.extend(possible_owners(world, view.id).map(|names| ("Possible owners", names)));
    let guests = world.luns[view.id].guests.iter().filter_map(|vm| world.vms.get(*vm));
    let guests = Vec::from_iter(guests.map(|vm| vm.name.as_str()));
    properties.extend((!guests.is_empty()).then(|| ("Given to VMs", guests.join(", "))));
    let masked: Vec<String> = masked_from(world, view.id).iter().map(name).collect();
    properties.extend((!masked.is_empty()).then(|| ("Masked from", masked.join(", "))));
    if view.state == LunState::Redirected {
        let modes = storage::redirected(world, view.id);
        let modes =
            modes.iter().map(|(host, mode)| format!("{}: {}", name(host), storage::mode_words(*mode)));
        properties.push(("Redirected", modes.collect::<Vec<_>>().join("; ")));
    }
    let file = world.vhd_of(view.id);
    properties.extend(file.map(|vhd| ("File", vhd.path.to_string())));
    let kind = if file.is_some() { "Shared virtual disk" } else { "Disk" };
    let array = file.is_none().then(|| Link::to(world, ObjectRef::Array(world.luns[view.id].array)));
    Details { properties, lists: vec![Links::new("Array", array)], ..Details::new(kind, view.name) }
}
