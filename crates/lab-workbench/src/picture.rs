//! What the workbench shows, in words and without coordinates: hosts side by side, networks below them, storage at the bottom.

mod hosts;
mod storage;

use lab_units::{ClusterId, Name, NetworkId};
pub use lab_view::hosts::Purpose;
use lab_view::mark::{Mark, cluster_mark, network_mark, site_link_mark, site_mark};
use lab_view::object::ObjectRef;
use lab_world::World;

pub use self::hosts::{HostCard, Port};
pub use self::storage::{ArrayCard, Stage, Way};
use crate::gestures::sites;
use crate::{Gesture, Part, defaults, way};

#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The sites, with their link between them.
    pub sites: Vec<Tile>,
    /// The clusters, and then the hosts that are in none.
    pub groups: Vec<Group>,
    pub networks: Vec<Bus>,
    pub arrays: Vec<ArrayCard>,
    /// Says what a large lab has beyond the picture.
    pub left_out: Option<String>,
}

/// The picture shows this many hosts and this many LUNs: the newest, on which a builder works.
const MOST_SHOWN: usize = 12;

fn newest<T>(all: impl Iterator<Item = T>) -> Vec<T> {
    let mut all = Vec::from_iter(all);
    all.split_off(all.len().saturating_sub(MOST_SHOWN))
}

fn left_out(world: &World) -> Option<String> {
    let counts = [(world.hosts.len(), "host"), (way::luns(world).count(), "LUN")];
    let rests = counts.into_iter().filter(|(count, _)| *count > MOST_SHOWN);
    let rests = Vec::from_iter(rests.map(|(count, what)| lab_text::counted(count - MOST_SHOWN, what)));
    (!rests.is_empty())
        .then(|| format!("Not shown: {}. The other tabs show everything.", rests.join(" and ")))
}

/// A part that can be selected or dragged.
#[derive(Clone, Debug, PartialEq)]
pub struct Tile {
    pub part: Part,
    pub name: String,
    /// A suffix that distinguishes parts of the same name in different hosts, such as ` on HV1`.
    pub place: String,
    /// The part's state, in a few words.
    pub note: String,
    pub mark: Mark,
}

/// A step that is done or not. A click does it, or takes it back.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    pub text: String,
    pub mark: Mark,
    pub gesture: Option<Gesture>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Group {
    /// `None` for the hosts that are in no cluster.
    pub cluster: Option<Boundary>,
    pub hosts: Vec<HostCard>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Boundary {
    pub cluster: Tile,
    pub witness: Tile,
}

/// A network or a fabric.
#[derive(Clone, Debug, PartialEq)]
pub struct Bus {
    pub tile: Tile,
    pub purpose: Purpose,
}

impl Tile {
    fn new(part: Part, name: impl ToString, note: impl Into<String>, mark: Mark) -> Self {
        Self { part, name: name.to_string(), place: String::new(), note: note.into(), mark }
    }

    fn placed(self, preposition: &str, host: &Name) -> Self {
        Self { place: format!(" {preposition} {host}"), ..self }
    }

    pub fn full_name(&self) -> String {
        format!("{}{}", self.name, self.place)
    }
}

impl Chip {
    fn new(text: impl ToString, mark: Mark, gesture: Option<Gesture>) -> Self {
        Self { text: text.to_string(), mark, gesture }
    }
}

impl Picture {
    pub fn of(world: &World) -> Self {
        let ids: Vec<NetworkId> =
            world.networks.iter().filter(|(_, it)| !it.is_virtual).map(|(id, _)| id).collect();
        let mut cards = hosts::cards(world, &ids);
        let clusters = world.clusters.ids().filter(|id| !world.is_guest_cluster(*id)).map(Some);
        let group = |id: Option<ClusterId>| Group {
            cluster: id.map(|id| cluster_boundary(&world.about(Some(id)), id)),
            hosts: cards.extract_if(.., |(cluster, _)| *cluster == id).map(|(_, card)| card).collect(),
        };
        Self {
            sites: site_tiles(world),
            groups: clusters.chain([None]).map(group).collect(),
            networks: ids.iter().map(|id| network_bus(world, *id)).collect(),
            arrays: defaults::arrays(world)
                .map(|id| storage::array(world, id, &ids))
                .chain(storage::pool(world))
                .collect(),
            left_out: left_out(world),
        }
    }

    pub fn hosts(&self) -> impl Iterator<Item = &HostCard> {
        self.groups.iter().flat_map(|group| &group.hosts)
    }

    pub fn tiles(&self) -> impl Iterator<Item = &Tile> {
        let boundaries =
            self.groups.iter().flat_map(|it| &it.cluster).flat_map(|it| [&it.cluster, &it.witness]);
        let arrays = self
            .arrays
            .iter()
            .flat_map(|it| [&it.tile].into_iter().chain(it.ways.iter().flat_map(|way| &way.tile)));
        boundaries
            .chain(self.hosts().flat_map(HostCard::tiles))
            .chain(self.networks.iter().map(|it| &it.tile))
            .chain(arrays)
            .chain(&self.sites)
    }

    pub fn chips(&self) -> impl Iterator<Item = &Chip> {
        let stages = self.arrays.iter().flat_map(|array| &array.ways).flat_map(|way| &way.stages);
        self.hosts().flat_map(|host| &host.roles).chain(stages.flat_map(|stage| &stage.chips))
    }
}

fn site_tiles(world: &World) -> Vec<Tile> {
    let site = |id| {
        let members = Vec::from_iter(world.site_members(id).map(|it| ObjectRef::from(it).title(world)));
        let note = lab_text::listed(&members, "Drop hosts and arrays here.");
        Tile::new(Part::Site(id), ObjectRef::Site(id).title(world), note, site_mark(world, id).0)
    };
    let mut tiles = Vec::from_iter(sites::ids(world).map(site));
    if let Some(link) = world.replication().map(|it| it.link).filter(|_| tiles.len() == 2) {
        let note = format!("{}, {}", lab_text::rate(link.bandwidth.0), lab_view::text::span(link.round_trip));
        tiles.insert(
            1,
            Tile::new(Part::SiteLink, ObjectRef::SiteLink.title(world), note, site_link_mark(world).0),
        );
    }
    tiles
}

fn cluster_boundary(world: &World, id: ClusterId) -> Boundary {
    let view = lab_view::cluster::cluster(world);
    let votes = view.as_ref().map(|it| it.votes().brief()).unwrap_or_default();
    let (note, mark) = match view.and_then(|it| it.witness) {
        Some(witness) => (witness.name.to_string(), witness.state.0),
        None => ("none".to_owned(), Mark::Off),
    };
    Boundary {
        cluster: Tile::new(Part::Cluster(id), &world.clusters[id].name, votes, cluster_mark(world, id).0),
        witness: Tile::new(Part::Witness(id), "Witness", note, mark),
    }
}

fn network_bus(world: &World, id: NetworkId) -> Bus {
    let (network, rate) = (&world.networks[id], lab_text::rate(world.networks[id].bandwidth.0));
    let (note, purpose) = match network.fabric {
        Some(_) => (format!("fabric, {rate}"), Purpose::Storage),
        None => (format!("{}, {rate}", network.subnet), lab_view::hosts::purpose(world, id)),
    };
    Bus { tile: Tile::new(Part::Network(id), &network.name, note, network_mark(world, id).0), purpose }
}
