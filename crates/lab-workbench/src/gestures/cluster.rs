//! Forming a cluster, and giving it nodes, disks, a pool and a witness.

use lab_cluster::{GroupState, Order, Witness};
use lab_kernel::SimDuration;
use lab_units::{Bytes, ClusterId, HostId, LunId, Name};
use lab_view::cluster::witness_holder;
use lab_world::spaces::{self, Config, VolumeSpec};
use lab_world::{Command, Refusal, World};

use crate::rehearsal::Rehearsal;
use crate::{Gesture, Part, Problem, Stock, defaults, free_name};

/// The cluster adjusts its votes this soon after a witness has come or gone.
const VOTES_FOLLOW: SimDuration = SimDuration::from_secs(1);

pub(crate) fn name_of(world: &World, cluster: ClusterId) -> Name {
    world.clusters.get(cluster).map_or_else(|| "the cluster".into(), |it| it.name.clone())
}

/// What the wizard does, without its questions. The disks and the witness are steps of their own.
pub(crate) fn form(world: &World, hosts: &[HostId]) -> Gesture {
    let machines = world.hosts.with_guests().values().map(|host| &host.name);
    let name = free_name("CLUSTER", machines.chain(world.clusters.values().map(|it| &it.name)));
    let hosts = hosts.to_vec();
    Gesture::click(
        Part::Cluster(ClusterId::FIRST),
        format!("Validate the hosts and create {name}"),
        move |lab| {
            lab.give(Command::Validate(hosts.clone()))?;
            lab.give(Command::CreateCluster { name: name.clone(), hosts: hosts.clone(), no_storage: true })?;
            hosts.iter().try_for_each(|host| wait_for_member(lab, *host))?;
            Ok(format!("The hosts are now the nodes of {name}. Each node has one vote."))
        },
    )
}

fn wait_for_member(lab: &mut Rehearsal, host: HostId) -> Result<(), Problem> {
    lab.wait("the node has joined", &|world| {
        let database = world.cluster_of(host).and_then(|it| world.database_of(it));
        world.hosts[host].service().is_some_and(|it| it.is_quorate())
            && database.is_some_and(|it| it.prior_votes.is_none())
    })
}

pub(crate) fn add_node(world: &World, cluster: ClusterId, host: HostId) -> Gesture {
    let (name, to) = (world.host_name(host), name_of(world, cluster));
    Gesture::drag((Part::Host(host), Part::Cluster(cluster)), format!("Add {name} to {to}"), move |lab| {
        lab.submit_to(cluster, Command::AddNode(host))?;
        wait_for_member(lab, host)?;
        let world = lab.world();
        let unseen =
            world.clusters[cluster].disks.keys().find(|lun| world.disk_number(host, **lun).is_none());
        let warning = unseen.map(|lun| format!(" It does not see {}.", world.luns[*lun].name));
        Ok(format!("{name} is a node of {to}.{}", warning.unwrap_or_default()))
    })
}

/// Waits for a node that runs Windows, but is not a member.
pub(crate) fn rejoin(world: &World, host: HostId) -> Gesture {
    let name = world.host_name(host);
    Gesture::click(Part::Host(host), format!("Rejoin {name} to its cluster"), move |lab| {
        if lab.world().hosts[host].service().is_none() {
            lab.give(Command::StartService { host, mode: lab_cluster::StartMode::Normal })?;
        }
        wait_for_member(lab, host)?;
        Ok(format!("{name} has joined its cluster."))
    })
}

pub(crate) fn add_disk(world: &World, cluster: ClusterId, lun: LunId) -> Gesture {
    let (name, to) = (world.luns[lun].name.clone(), name_of(world, cluster));
    Gesture::drag((Part::Lun(lun), Part::Cluster(cluster)), format!("Add {name} to {to}"), move |lab| {
        lab.submit_to(cluster, Command::AddClusterDisk(lun))?;
        lab.wait("the cluster has added the disk", &|world| {
            let group = world.about(Some(cluster)).group_of_disk(lun).and_then(|it| world.group(it));
            group.is_some_and(|it| matches!(it.state, GroupState::Online | GroupState::Failed))
        })?;
        Ok(format!("{to} has reserved {name}, and lets one node at a time use it."))
    })
}

pub(crate) fn make_csv(world: &World, cluster: ClusterId, lun: LunId) -> Gesture {
    let name = world.luns[lun].name.clone();
    Gesture::click(Part::Lun(lun), format!("Make {name} a Cluster Shared Volume"), move |lab| {
        if !lab.world().clustered(lun) {
            add_disk(lab.world(), cluster, lun).perform(lab)?;
        }
        if lab.world().clusters.get(cluster).is_some_and(|it| !it.csv_enabled) {
            lab.submit_to(cluster, Command::EnableCsv)?;
        }
        lab.submit_to(cluster, Command::AddCsv(lun))?;
        wait_for_coordinator(lab, lun)?;
        let folder = defaults::folder_on(lab.world(), lun).unwrap_or_else(|| name.clone());
        Ok(format!("All nodes can now write to {name} at once, at {folder}. Drop a VM on it."))
    })
}

fn wait_for_coordinator(lab: &mut Rehearsal, lun: LunId) -> Result<(), Problem> {
    lab.wait("a node coordinates the volume", &|world| {
        world.csvs.values().any(|csv| csv.lun == lun && csv.coordinator.is_some())
            && !world.about(world.cluster_of_disk(lun)).orders_are_open()
    })
}

/// A LUN or a share of the lab. Without one, a share on a server outside the lab.
pub(crate) fn set_witness(world: &World, cluster: ClusterId, lun: Option<LunId>) -> Gesture {
    let name = lun.map_or_else(|| "a file share".into(), |lun| world.luns[lun].name.clone());
    let path = (lun.map_or(Part::Shelf(Stock::Share), Part::Lun), Part::Witness(cluster));
    let label = match lun {
        Some(lun) if world.is_share(lun) => format!("Use the share {name} as a file share witness"),
        Some(lun) => format!("Use {name} ({}) as a disk witness", lab_text::bytes(world.luns[lun].size.0)),
        None => "Use a share on a separate file server as the witness".to_owned(),
    };
    Gesture::drag(path, label, move |lab| {
        match lun {
            Some(lun) if !lab.world().is_share(lun) => set_quorum(lab, cluster, Some(Witness::Disk(lun)))?,
            share => use_share(lab, cluster, share)?,
        }
        let count = lab_view::cluster::votes(&lab.world().about(Some(cluster)));
        let votes = count.map(|it| format!(" The cluster has {}.", it.brief())).unwrap_or_default();
        Ok(format!("The witness is {name}.{votes}"))
    })
}

/// A cluster knows one share, so it first gives up the one that it uses.
fn use_share(lab: &mut Rehearsal, cluster: ClusterId, share: Option<LunId>) -> Result<(), Problem> {
    let world = lab.world().about(Some(cluster)).into_owned();
    world.cluster().ok_or(Refusal::NoCluster).map_err(Problem::with_gesture_remedy)?;
    let outside = || {
        let machines = world.hosts.with_guests().values().map(|it| &it.name);
        let taken = machines.chain(world.vms.values().map(|it| &it.name));
        format!(r"\\{}\Witness", free_name("FS", taken)).into()
    };
    let name = share.and_then(|lun| defaults::folder_on(&world, lun)).unwrap_or_else(outside);
    if !world.is_witness_share(name.as_str()) {
        if world.may_use_share() {
            set_quorum(lab, cluster, None)?;
        }
        lab.submit_to(cluster, Command::AddWitnessShare { name, cloud: false })?;
    }
    set_quorum(lab, cluster, Some(Witness::FileShare))
}

fn set_quorum(lab: &mut Rehearsal, cluster: ClusterId, witness: Option<Witness>) -> Result<(), Problem> {
    lab.submit_to(cluster, Command::Cluster(Order::SetQuorum { witness, disk_only: false }))?;
    lab.wait("the cluster has the new witness", &|world| {
        let world = world.about(Some(cluster));
        world.database().is_some_and(|it| it.witness == witness && it.prior_votes.is_none())
            && !world.orders_are_open()
    })?;
    lab.pass(VOTES_FOLLOW);
    Ok(())
}

pub(crate) fn start_witness(cluster: ClusterId) -> Gesture {
    Gesture::click(Part::Witness(cluster), "Bring the witness online".to_owned(), move |lab| {
        lab.submit_to(cluster, Command::Cluster(Order::Online(lab_cluster::CORE_GROUP)))?;
        lab.wait("the witness is online", &|world| witness_holder(&world.about(Some(cluster))).is_some())?;
        lab.pass(VOTES_FOLLOW);
        Ok("The witness is online again.".to_owned())
    })
}

pub(crate) fn remove_witness(cluster: ClusterId) -> Gesture {
    Gesture::click(Part::Witness(cluster), "Remove the witness".to_owned(), move |lab| {
        set_quorum(lab, cluster, None)?;
        Ok("Only the nodes vote now.".to_owned())
    })
}

pub(crate) fn enable_pool(world: &World, cluster: ClusterId) -> Gesture {
    let name = Name::from(format!("S2D on {}", name_of(world, cluster)));
    Gesture::click(Part::Pool, "Enable Storage Spaces Direct".to_owned(), move |lab| {
        let order = spaces::Order::Enable(Config::default(), Some(name.clone()));
        lab.submit_to(cluster, Command::Spaces(Box::new(order)))?;
        Ok("The drives of all nodes form one pool. Its volumes store copies of their data on several nodes."
            .to_owned())
    })
}

pub(crate) fn add_volume(world: &World, cluster: ClusterId) -> Gesture {
    let name = free_name("Volume", world.luns.values().map(|lun| &lun.name));
    Gesture::drag(
        (Part::Shelf(Stock::Lun), Part::Pool),
        format!("Add the volume {name} to the pool"),
        move |lab| {
            let order = spaces::Order::AddVolume(VolumeSpec::new(name.clone(), Bytes::gib(500)));
            lab.submit_to(cluster, Command::Spaces(Box::new(order)))?;
            let lun = lab
                .world()
                .lun_of_virtual_disk(&name)
                .ok_or(Refusal::Gone)
                .map_err(Problem::with_gesture_remedy)?;
            lab.made = Some(Part::Lun(lun));
            wait_for_coordinator(lab, lun)?;
            Ok(format!(
                "{name} is already a Cluster Shared Volume. It needs no masking, login or formatting."
            ))
        },
    )
}
