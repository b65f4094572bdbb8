//! The cluster manager's tree. Listing all lines is cheap; only visible lines get their text.

use lab_session::Session;
use lab_text::grouped;
use lab_units::map::Set;
use lab_units::{ClusterId, NetworkId};
use lab_view::cluster::{self, ClusterView};
use lab_view::hardware::is_only_switch;
use lab_view::hosts::has_left_gracefully;
use lab_view::mark::{fault, object_mark};
use lab_world::World;
use lab_world::sites::SiteId;
use yew::AttrValue;

use super::view::{REPEAT, TreeRow};
use crate::state::object::ObjectRef;
use crate::state::spaces::pool_of;
use crate::state::view_model::{member_mark, size};
use crate::widget::status::Mark;

/// A heading, which cannot be selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Folder {
    /// VMs in the cluster.
    Roles,
    Nodes,
    Storage,
    /// Disks of the cluster, its shared volumes among them.
    Disks,
    Pools,
    /// Failover Cluster Manager does not show them, so they are outside the cluster.
    Arrays,
    /// LUNs that are in no cluster.
    Luns,
    Networks,
    /// The physical switches under teams, which no cluster sees.
    Switches,
    /// Objects outside the cluster.
    Outside,
    /// Services that no cluster runs.
    Services,
    /// The sites, and the link between them.
    Sites,
}

impl Folder {
    fn key(self) -> &'static str {
        match self {
            Self::Roles => "folder-roles",
            Self::Nodes => "folder-nodes",
            Self::Storage => "folder-storage",
            Self::Disks => "folder-disks",
            Self::Pools => "folder-pools",
            Self::Arrays => "folder-arrays",
            Self::Luns => "folder-luns",
            Self::Networks => "folder-networks",
            Self::Switches => "folder-switches",
            Self::Outside => "folder-outside",
            Self::Services => "folder-services",
            Self::Sites => "folder-sites",
        }
    }
}

/// What a line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    /// A heading, and how many lines are below it.
    Folder(Folder, usize),
    Object(ObjectRef),
    /// Leads to the events of a cluster.
    Events(ClusterId),
}

/// The key of a line [`Subject::Events`] is this and the key of its cluster.
pub(super) const EVENTS_OF: &str = "events-of-";

/// A line of the tree, without its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Line {
    pub subject: Subject,
    depth: u8,
    parent: Option<usize>,
    open: Option<bool>,
    /// A cluster node shows its votes; any other host shows its memory.
    cluster: Option<ClusterId>,
    /// The network also has a row under an earlier cluster.
    is_repeat: bool,
}

impl Line {
    /// The key of its row.
    pub(crate) fn key(&self) -> AttrValue {
        match self.subject {
            Subject::Folder(folder, _) => match self.cluster {
                None | Some(ClusterId::FIRST) => folder.key().into(),
                Some(cluster) => format!("{}-{}", folder.key(), cluster.0).into(),
            },
            Subject::Object(object) => match self.cluster.filter(|_| self.is_repeat) {
                Some(cluster) => format!("{}{REPEAT}{}", object.key(), cluster.0).into(),
                None => object.key().into(),
            },
            Subject::Events(cluster) => format!("{EVENTS_OF}{}", ObjectRef::Cluster(cluster).key()).into(),
        }
    }
}

/// The lines that are not folded away.
pub(crate) fn lines(world: &World, closed: &Set<String>) -> Vec<Line> {
    let mut out = Lines { world, lines: Vec::new(), closed };
    let sites = [ObjectRef::Site(SiteId(0)), ObjectRef::Site(SiteId(1)), ObjectRef::SiteLink];
    out.folder_unless_empty(Folder::Sites, None, sites.into_iter().filter(|it| it.is_in(world)).collect());
    out.clusters_on(None, None);
    let alone = world.services.iter().filter(|(_, service)| service.group.is_none());
    out.folder_unless_empty(Folder::Services, None, alone.map(|(id, _)| ObjectRef::Service(id)).collect());
    out.outside();
    out.lines
}

struct Lines<'a> {
    world: &'a World,
    lines: Vec<Line>,
    closed: &'a Set<String>,
}

impl Lines<'_> {
    /// Adds a line. Returns its index if it is expanded.
    fn push(&mut self, subject: Subject, parent: Option<usize>) -> Option<usize> {
        let above = parent.map(|at| self.lines[at]);
        let own = if let Subject::Object(ObjectRef::Cluster(id)) = subject { Some(id) } else { None };
        let (depth, cluster) =
            (above.map_or(0, |line| line.depth + 1), own.or(above.and_then(|line| line.cluster)));
        let is_repeat = matches!(subject, Subject::Object(ObjectRef::Network(id)) if cluster.is_some() && cluster_of_network(self.world, id) != cluster);
        let mut line = Line { subject, depth, parent, open: None, cluster, is_repeat };
        if matches!(subject, Subject::Folder(..) | Subject::Object(ObjectRef::Cluster(_))) {
            line.open = Some(!self.closed.contains(line.key().as_str()));
        }
        self.lines.push(line);
        (line.open == Some(true)).then_some(self.lines.len() - 1)
    }

    fn folder(&mut self, folder: Folder, parent: Option<usize>, objects: Vec<ObjectRef>) -> Option<usize> {
        let at = self.push(Subject::Folder(folder, objects.len()), parent)?;
        for object in objects {
            self.push(Subject::Object(object), Some(at));
        }
        Some(at)
    }

    /// A folder that is left out while it is empty.
    fn folder_unless_empty(&mut self, folder: Folder, parent: Option<usize>, objects: Vec<ObjectRef>) {
        if !objects.is_empty() {
            self.folder(folder, parent, objects);
        }
    }

    /// The guest clusters on a cluster of hosts, or the clusters that run on none.
    fn clusters_on(&mut self, under: Option<ClusterId>, parent: Option<usize>) {
        let world = self.world;
        for id in world.clusters.ids().filter(|id| world.cluster_under(*id) == under) {
            if let Some(top) = self.push(Subject::Object(ObjectRef::Cluster(id)), parent) {
                self.cluster(id, Some(top));
            }
        }
    }

    fn cluster(&mut self, id: ClusterId, top: Option<usize>) {
        let world = self.world.about(Some(id));
        let groups = cluster::known(&world).into_iter().flat_map(|database| database.groups.values());
        let vms =
            groups.flat_map(|group| group.kind.vms()).filter(|vm| world.vms.contains(*vm)).map(ObjectRef::Vm);
        let services =
            world.services.ids().map(ObjectRef::Service).filter(|it| it.cluster(&world) == Some(id));
        self.clusters_on(Some(id), top);
        self.folder(Folder::Roles, top, services.chain(vms).collect());
        self.folder(Folder::Nodes, top, world.node_hosts().map(ObjectRef::Host).collect());
        self.storage(id, top);
        self.folder_unless_empty(Folder::Networks, top, self.networks(Some(id)));
        self.push(Subject::Events(id), top);
    }

    /// A guest cluster is one level deeper, and goes without the folder "Storage".
    fn storage(&mut self, id: ClusterId, top: Option<usize>) {
        let world = self.world;
        let at = if world.is_guest_cluster(id) {
            top
        } else {
            self.push(Subject::Folder(Folder::Storage, 0), top)
        };
        if at.is_some() {
            self.folder_unless_empty(Folder::Disks, at, self.luns(Some(id)));
            let pool = pool_of(world).filter(|_| world.spaces_cluster() == Some(id));
            self.folder_unless_empty(Folder::Pools, at, Vec::from_iter(pool));
        }
    }

    fn outside(&mut self) {
        let world = self.world;
        let hosts =
            world.hosts.ids().filter(|host| world.about(world.cluster_of(*host)).node_of(*host).is_none());
        let vms = world.vms.iter().filter(|(_, vm)| vm.group.is_none()).map(|(id, _)| ObjectRef::Vm(id));
        let objects: Vec<ObjectRef> = hosts.map(ObjectRef::Host).chain(vms).collect();
        let arrays: Vec<ObjectRef> =
            world.arrays.ids().filter(|id| !world.is_hidden_array(*id)).map(ObjectRef::Array).collect();
        let (luns, networks) = (self.luns(None), self.networks(None));
        let switches: Vec<ObjectRef> =
            world.networks.ids().filter(|id| is_only_switch(world, *id)).map(ObjectRef::Network).collect();
        if objects.len() + arrays.len() + luns.len() + networks.len() + switches.len() > 0
            && let Some(at) = self.folder(Folder::Outside, None, objects)
        {
            self.folder_unless_empty(Folder::Arrays, Some(at), arrays);
            self.folder_unless_empty(Folder::Luns, Some(at), luns);
            self.folder_unless_empty(Folder::Networks, Some(at), networks);
            self.folder_unless_empty(Folder::Switches, Some(at), switches);
        }
    }

    fn luns(&self, cluster: Option<ClusterId>) -> Vec<ObjectRef> {
        let world = self.world;
        let luns = world.luns.ids().filter(|lun| cluster.is_some() || !world.is_virtual_disk(*lun));
        luns.filter(|lun| world.cluster_of_disk(*lun) == cluster).map(ObjectRef::Lun).collect()
    }

    /// A network stands under every cluster that has it.
    fn networks(&self, cluster: Option<ClusterId>) -> Vec<ObjectRef> {
        let world = self.world;
        let has = |id| cluster.is_some_and(|it| world.clusters[it].networks.contains_key(&id));
        world
            .networks
            .ids()
            .filter(|id| {
                (has(*id) || cluster_of_network(world, *id) == cluster) && !is_only_switch(world, *id)
            })
            .map(ObjectRef::Network)
            .collect()
    }
}

/// The first cluster that has this network, or else the first of all.
fn cluster_of_network(world: &World, network: NetworkId) -> Option<ClusterId> {
    world.find_cluster(&|info| info.networks.contains_key(&network)).or(world.clusters.ids().next())
}

/// Fills in the text of these lines.
pub(crate) fn rows(session: &Session, lines: &[Line]) -> Vec<TreeRow> {
    // Votes and states of all nodes are costly; scrolling over VMs needs none of them.
    let needs_it = |line: &Line| {
        matches!(line.subject, Subject::Folder(Folder::Nodes, _) | Subject::Object(ObjectRef::Host(_)))
    };
    let mut rows = Vec::new();
    for lines in lines.chunk_by(|a, b| a.cluster == b.cluster) {
        let world = session.world().about(lines[0].cluster);
        let cluster = lines.iter().any(needs_it).then(|| cluster::cluster(&world)).flatten();
        rows.extend(lines.iter().filter_map(|line| tree_row(session, &world, cluster.as_ref(), line)));
    }
    rows
}

fn tree_row(session: &Session, world: &World, cluster: Option<&ClusterView>, line: &Line) -> Option<TreeRow> {
    let (label, note, state) = match line.subject {
        Subject::Folder(folder, count) => {
            let (label, note) = folder_words(world, folder, count, cluster);
            (label.to_owned(), note, None)
        }
        Subject::Object(object) => {
            let own = object_mark(session, object)?;
            let (label, note, state) = describe_object(world, cluster, line.cluster.is_some(), object, own)?;
            // Nothing else in the tree would explain such a mark.
            let note = if fault::of(session, object) == Some(state) { state.1.to_owned() } else { note };
            (label, note, Some(state))
        }
        Subject::Events(_) => ("Cluster Events".to_owned(), String::new(), None),
    };
    Some(TreeRow {
        key: line.key(),
        depth: line.depth,
        is_guest: line.cluster.is_some_and(|id| world.is_guest_cluster(id)),
        label: label.into(),
        note: note.into(),
        mark: state.map(|s| s.0),
        state: state.map_or("", |s| s.1).into(),
        open: line.open,
        parent: line.parent,
    })
}

fn folder_words(
    world: &World,
    folder: Folder,
    count: usize,
    cluster: Option<&ClusterView>,
) -> (&'static str, String) {
    match folder {
        Folder::Roles if world.answering().is_none() => {
            ("Roles", format!("{}, last known", grouped(count as u64)))
        }
        Folder::Roles => ("Roles", grouped(count as u64)),
        Folder::Nodes => ("Nodes", cluster.map(|it| it.votes().fraction()).unwrap_or_default()),
        Folder::Storage => ("Storage", String::new()),
        Folder::Disks => ("Disks", count.to_string()),
        Folder::Pools => ("Pools", count.to_string()),
        Folder::Arrays => ("Arrays", count.to_string()),
        Folder::Luns => ("LUNs", count.to_string()),
        Folder::Networks => ("Networks", count.to_string()),
        Folder::Switches => ("Physical switches", count.to_string()),
        Folder::Services => ("Services", count.to_string()),
        Folder::Sites => ("Sites", String::new()),
        Folder::Outside if world.cluster().is_some() => ("Outside the cluster", String::new()),
        Folder::Outside => ("Rack", String::new()),
    }
}

type Words = (String, String, (Mark, &'static str));

/// `state` is the object's own. Of a node, the cluster may have more to say.
fn describe_object(
    world: &World,
    cluster: Option<&ClusterView>,
    in_cluster: bool,
    object: ObjectRef,
    mut state: (Mark, &'static str),
) -> Option<Words> {
    let (mark, word) = state;
    let note = match object {
        ObjectRef::Cable(_) | ObjectRef::StorageCable(_) | ObjectRef::Switch(_) | ObjectRef::Witness(_) => {
            return None;
        }
        ObjectRef::Cluster(id) if world.is_guest_cluster(id) => "guest cluster".to_owned(),
        ObjectRef::Cluster(_) => String::new(),
        ObjectRef::Site(_) | ObjectRef::SiteLink if mark != Mark::Ok => word.to_owned(),
        ObjectRef::Site(id) => lab_text::counted(world.site_hosts(id).len(), "host"),
        ObjectRef::SiteLink => world.replication()?.link.bandwidth.to_string(),
        ObjectRef::Service(id) => match &lab_view::service::runs_on(world, &world.services[id])[..] {
            _ if mark != Mark::Ok => word.to_owned(),
            [one] => one.clone(),
            all => format!("{} members", all.len()),
        },
        ObjectRef::Vm(id) => {
            let role = || world.database()?.groups.get(&world.vms[id].group?);
            let host = if in_cluster {
                role().and_then(|role| world.host_of(role.owner))
            } else {
                Some(world.vm_place(id))
            };
            match host.filter(|_| mark == Mark::Ok || !in_cluster) {
                Some(host) => world.host_name(host).to_string(),
                None => word.to_owned(),
            }
        }
        ObjectRef::Host(id) if in_cluster => {
            let node = cluster?.nodes.iter().find(|node| node.host == id)?;
            let is_shut_down = node.dark && has_left_gracefully(&world.hosts[id]);
            if !is_shut_down && member_mark(node).0 >= mark {
                state = member_mark(node);
            }
            node.vote.word().to_owned()
        }
        ObjectRef::Host(id) => size(world.hosts[id].memory),
        ObjectRef::Network(id) if world.is_carried(id) => world.networks[id].subnet.to_string(),
        ObjectRef::Network(id) => world.networks[id].bandwidth.to_string(),
        ObjectRef::Array(id) if world.is_pool(id) => {
            return Some((world.spaces()?.pool.as_ref()?.name.to_string(), String::new(), state));
        }
        ObjectRef::Array(id) => format!("{} free", size(world.pool_free(id))),
        ObjectRef::Lun(id) => {
            let lun = &world.luns[id];
            // Events and the console know a disk by its name in the cluster.
            let in_cluster =
                world.name_in_cluster(id).filter(|name| **name != lun.name && !world.is_virtual_disk(id));
            in_cluster.map_or_else(|| size(lun.size), ToString::to_string)
        }
    };
    Some((object.title(world), note, state))
}
