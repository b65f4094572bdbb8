//! The other names of a machine: `localhost`, its addresses, its full name, and the names of the cluster and the roles
//! that it holds. They are replaced before a cmdlet runs, so cmdlets know only the machines' own names.

use lab_cluster::{CORE_GROUP, Group};
use lab_units::ClusterId;
use lab_world::state::{NetworkRole, Nic};

use super::windows::cluster::{has_failed_address, network_holding, usable_addresses};
use super::windows::common::no_host_entered;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::smb::witness_access::witness_share;

pub(super) const LOOPBACK: &str = "127.0.0.1";

/// The properties that name the computer of a result.
const SHARED_NAMES: &[(&str, Difference)] = &[
    ("ComputerName", Difference::new(&["ComputerName"], SHARED_NAME, ASK_EACH)),
    ("PSComputerName", Difference::new(&["PSComputerName"], SHARED_NAME, ASK_EACH)),
];
const SHARED_NAME: &str = "For a cluster or role, the lab returns the name of the node that responded.";
const ASK_EACH: &str = "Windows may return the name that you specified. Query each node by its own name.";

/// Whether a name means the machine on which it is used.
pub(crate) fn is_local(given: &str) -> bool {
    [".", "localhost", LOOPBACK, "::1"].iter().any(|name| same_name(name, given))
}

/// The machine that answers to a name of any kind. `here` is the machine that asks.
pub(crate) fn computer(world: &World, here: Option<HostId>, given: &str) -> Result<HostId, ErrorRecord> {
    find_computer(world, here, given)
        .map(Ok)
        .or_else(|| find_name_owner(world, given))
        .unwrap_or_else(|| find::host(world, given))
}

/// The error for a known name that currently reaches no computer.
pub(crate) fn unreachable_name_error(world: &World, given: &str) -> Option<ErrorRecord> {
    if is_local(given) {
        return Some(no_host_entered(format!(
            "'{given}' refers to a host only after you connect to one with Enter-PSSession."
        )));
    }
    let holds_witness = |cluster| {
        witness_share(world, cluster).is_some_and(|(server, _)| same_name(&server, world.short_name(given)))
    };
    if world.clusters.ids().any(holds_witness) {
        let message =
            format!("{given} holds the witness share, but the lab does not simulate that computer.");
        let error = ErrorRecord::gap("NotModelled", message);
        return Some(error.hint("It answers only Test-NetConnection, ping and the SmbShareAccess cmdlets."));
    }
    find_name_owner(world, given)?.err()
}

/// Replaces the other names in each parameter that names machines. Returns the machines and what was given for them.
pub(super) fn replace_other_names(run: &mut Invocation<'_>) -> Vec<(HostId, String)> {
    let mut all = Vec::new();
    for param in run.cmdlet.signature.iter().filter(|param| names_machines(param.kind)) {
        let (mut names, mut is_changed) = (run.items(param.name), false);
        for name in &mut names {
            let (world, given) = (run.world(), name.to_string());
            let held = || is_connection_param(param).then(|| find_name_owner(world, &given)?.ok())?;
            let Some(host) = find_computer(world, run.entered(), &given).or_else(held) else { continue };
            if !world.host_name(host).is(&given) {
                (*name, is_changed) = (world.host_name(host).as_str().into(), true);
            }
            if is_connection_param(param) && run.entered() != Some(host) {
                run.warn_of_second_hop();
            }
            all.push((host, given));
        }
        if is_changed {
            let is_list = matches!(param.kind, Kind::List(_));
            run.replace(param.name, if is_list { Value::list(names) } else { Value::from_output(names) });
        }
    }
    all
}

/// The clusters that were named as computers and can answer for the VMs of all nodes (facts: powershell §3).
pub(super) fn hyper_v_clusters(run: &Invocation<'_>) -> Vec<ClusterId> {
    let world = run.world();
    let named = |(host, given): &(HostId, String)| {
        let cluster =
            world.cluster_of(*host).filter(|_| find_computer(world, run.entered(), given).is_none())?;
        let name = &world.clusters[cluster].name;
        let is_meant = name.is(world.short_name(given)) || shared_address(world, given)?.name == *name;
        // Virtual Machine Cluster WMI came in the same version as Storage Spaces Direct.
        let has_view = lab_cluster::tool_rules(world.about(Some(cluster)).database()?.version).shows_s2d;
        (is_meant && has_view).then_some(cluster)
    };
    run.names_given.iter().filter_map(named).collect()
}

/// Marks a result from a machine that was reached through a cluster or role. It keeps the machine's own name, by which
/// other cmdlets find it.
pub(super) fn mark_shared_name(run: &Invocation<'_>, names: &[(HostId, String)], value: &Value) {
    let Value::Object(object) = value else { return };
    if run.needs(Need::WholeCluster) && !hyper_v_clusters(run).is_empty() {
        return;
    }
    for (host, given) in names {
        let own = run.world().host_name(*host);
        let holds_own = |(name, _): &&(&str, Difference)| {
            object.borrow().get(name).and_then(Value::as_str).is_some_and(|it| own.is(it))
        };
        // An instance of CIM has the name as given already.
        if !own.is(given)
            && object.borrow().get("CimClass").is_none()
            && let Some((_, difference)) = SHARED_NAMES.iter().find(holds_own)
            && find_computer(run.world(), run.entered(), given).is_none()
        {
            let marked = object.borrow().clone().differing(difference);
            *object.borrow_mut() = marked;
            return;
        }
    }
}

/// Marks an instance of CIM that was read without a connection. It keeps the machine's name, by which other cmdlets
/// find it.
pub(super) fn mark_local_instance(run: &Invocation<'_>, value: &Value) {
    const LOCAL: Difference = Difference::new(
        &["PSComputerName"],
        "The lab sets PSComputerName of a local CIM object, whereas Windows leaves it empty.",
        "Use $env:COMPUTERNAME, or pass -CimSession.",
    )
    .incidental()
    // Remoting sets both properties.
    .when(|_, object, _| object.get("PSShowComputerName").is_none());
    let Value::Object(object) = value else { return };
    let is_local = |it: &Value| matches!(it, Value::Object(it) if it.borrow().has_difference(&LOCAL));
    let given = || run.cmdlet.signature.iter().flat_map(|it| run.originals(it.name));
    let is_remote_object = |it: &Value| !it.member("PSComputerName").is_null() && !is_local(it);
    if object.borrow().is_of_cim()
        && !run.cmdlet.signature.iter().any(|it| is_connection_param(it) && run.value(it.name).is_some())
        && !run.input().iter().cloned().chain(given()).any(|it| is_remote_object(&it))
        && run.reports_differences()
    {
        let object = &mut *object.borrow_mut();
        *object = std::mem::take(object).differing(&LOCAL);
    }
}

fn names_machines(kind: Kind) -> bool {
    match kind {
        Kind::List(of) => names_machines(*of),
        kind => [Names::Host, Names::Computer, Names::Node].iter().any(|names| kind == names.kind()),
    }
}

/// Whether a parameter says where to connect. Only then does a cluster's name stand for a machine: `-Node CLUSTER1`
/// is a mistake.
fn is_connection_param(param: &Param) -> bool {
    param.aliases.iter().chain([&param.name]).any(|name| matches!(*name, "ComputerName" | "CimSession"))
}

/// The machine with this name or address of its own.
fn find_computer(world: &World, here: Option<HostId>, given: &str) -> Option<HostId> {
    if is_local(given) {
        return here;
    }
    let name = world.short_name(given);
    let named = world.hosts.with_guests().iter().find(|(_, host)| host.name.is(name)).map(|(id, _)| id);
    named.or_else(|| {
        world.nics.values().find(|nic| nic.has_address() && nic.address.is(given)).map(|nic| nic.host)
    })
}

/// The groups that have a name on the network: the core group of each cluster, and the roles with a service.
fn access_points(world: &World) -> Vec<(Name, ClusterId, GroupId)> {
    let clusters = world.clusters.iter().map(|(id, cluster)| (cluster.name.clone(), id, CORE_GROUP));
    let roles = world.services.values().filter_map(|service| {
        let (group, cluster) = (service.group?, world.cluster_of_group(service.group?)?);
        Some((world.clusters[cluster].labels.get(&group)?.clone(), cluster, group))
    });
    clusters.chain(roles).collect()
}

/// The owner of a group of the cluster in focus, while the group is online.
fn online_on(world: &World, group: GroupId) -> Option<HostId> {
    let is_online = |it: &&Group| it.state == GroupState::Online && !has_failed_address(world, group);
    world.host_of(world.group(group).filter(is_online)?.owner)
}

/// The machine that holds the name or address of a cluster or role; `None` if there is no such name.
fn find_name_owner(world: &World, given: &str) -> Option<Result<HostId, ErrorRecord>> {
    let named = access_points(world).into_iter().find(|(name, ..)| name.is(world.short_name(given)));
    let (name, host) = match named {
        Some((_, cluster, CORE_GROUP)) if let Err(refusal) = world.admit_by_name(cluster) => {
            return Some(Err(error_of(&refusal)));
        }
        Some((name, cluster, group)) => (name, online_on(&world.about(Some(cluster)), group)),
        None => shared_address(world, given).map(|found| (found.name, found.host))?,
    };
    Some(host.ok_or_else(|| {
        let message = format!("No computer responds to '{given}', because {name} is not online.");
        ErrorRecord::refusal(Category::InvalidOperation, "NameOffline", message)
            .hint("Specify the name of a node instead.")
    }))
}

/// An address with its name, and the machine that holds it now.
pub(crate) struct Address {
    pub(crate) name: Name,
    pub(crate) address: String,
    pub(super) network: NetworkId,
    pub(super) host: Option<HostId>,
}

/// The address that a name or address stands for, preferably on a network of the machine that asks.
pub(crate) fn look_up(world: &World, here: Option<HostId>, given: &str) -> Option<Address> {
    let Some(host) = find_computer(world, here, given) else { return shared_address(world, given) };
    let own = addressed_adapters(world, host);
    let is_far = |network| here.is_some_and(|here| world.nic_on(here, network).is_none());
    // Only networks for clients are registered in DNS.
    let is_public = |network| {
        world.clusters.values().any(|it| it.networks.get(&network) == Some(&NetworkRole::ClusterAndClient))
    };
    let nic = own.min_by_key(|nic| (!nic.address.is(given), is_far(nic.network), !is_public(nic.network)))?;
    let (name, address) = (world.host_name(host), nic.address.to_string());
    Some(Address { name, address, network: nic.network, host: Some(host) })
}

pub(crate) fn addressed_adapters(world: &World, host: HostId) -> impl Iterator<Item = &Nic> {
    let own = world.nics.values().filter(move |nic| nic.host == host);
    own.filter(|nic| nic.has_address() && world.networks[nic.network].fabric.is_none())
}

/// The addresses of the clusters and roles that are online on a machine.
pub(crate) fn shared_addresses_on(world: &World, host: HostId) -> Vec<Address> {
    shared_addresses(world).filter(|it| it.host == Some(host)).collect()
}

fn shared_address(world: &World, given: &str) -> Option<Address> {
    shared_addresses(world).find(|it| it.name.is(world.short_name(given)) || it.address == given)
}

fn shared_addresses(world: &World) -> impl Iterator<Item = Address> {
    access_points(world).into_iter().flat_map(|(name, cluster, group)| {
        let world = world.about(Some(cluster));
        usable_addresses(&world, group).into_iter().filter_map(move |address| {
            let network = network_holding(&world, address)?.switch;
            let (name, address) = (name.clone(), address.to_string());
            Some(Address { name, address, network, host: online_on(&world, group) })
        })
    })
}
