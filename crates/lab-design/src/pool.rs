//! The commands that build the racks, drives, pool and volumes of Storage Spaces Direct.

use lab_cluster::{DomainChange, DomainKind, Order as ClusterOrder};
use lab_kernel::{Model, SimTime};
use lab_units::{Bytes, HostId, Name, NodeId};
use lab_world::spaces::{Config, Contents, DriveSpec, Media, Order, Rules, TierSpec, VolumeSpec};
use lab_world::{Command, Refusal, World};

use crate::Step::{self, May, Must};
use crate::Storage;
use crate::design::{Design, Volume};
use crate::steps::rename_disk;

/// The array that stands in for Storage Spaces Direct where the lab cannot build it.
pub const SPACES_STAND_IN: &str = "S2D-STAND-IN";
/// The number of drives in a node whose design names none.
const DRIVES: u32 = 8;
const CACHE_MODEL: &str = "Cache drive";
pub(crate) const CANNOT_BUILD: &str = "An array stands in for Storage Spaces Direct, which the lab builds only with 2016 or later, 2 to 16 nodes, up to 64 volumes and no disk witness.";

/// So many drives of one kind.
pub type Batch = (u32, Bytes, Media);

/// `Cluster Virtual Disk (Gold)` is `Gold`, in any language.
pub fn disk_name(volume: &str) -> &str {
    volume.strip_suffix(')').and_then(|it| it.split_once('(')).map_or(volume, |it| it.1)
}

fn required_step(order: Order) -> Step {
    Must(Command::Spaces(Box::new(order)))
}

impl Design {
    pub(crate) fn builds_pool(&self) -> bool {
        self.settings.storage == Storage::SpacesDirect
            && Rules::of(self.version).exists
            && (2..=16).contains(&self.nodes.len())
            && self.volumes.len() <= 64
            && !self.has_disk_witness()
    }

    /// Nodes without drives get enough SSDs for three copies of all volumes and a reserve. Volumes without tiers get the
    /// default mirror.
    pub(crate) fn complete_pool(&mut self) {
        let volumes: u64 = self.volumes.iter().map(|it| it.size.0).sum();
        let share = (4 * volumes).div_ceil(self.nodes.len() as u64 * u64::from(DRIVES));
        let size = Bytes(share.next_multiple_of(Bytes::gib(1_024).0)).max(Bytes::gib(2_048));
        for node in self.nodes.iter_mut().filter(|it| it.drives.is_empty()) {
            node.drives = vec![(DRIVES, size, Media::Ssd)];
        }
        for volume in self.volumes.iter_mut().filter(|it| it.tiers.is_empty()) {
            volume.tiers = vec![TierSpec { size: volume.size, ..TierSpec::default() }];
        }
    }

    pub(crate) fn add_drives(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        for (host, node) in (0..).map(HostId).zip(&self.nodes) {
            for (model, batches) in [("Capacity drive", &node.drives), (CACHE_MODEL, &node.cache)] {
                steps.extend(batches.iter().map(|&(count, size, media)| {
                    let spec = DriveSpec { media, size, model: model.into(), contents: Contents::Empty };
                    required_step(Order::AddDrives { hosts: vec![host], spec, count })
                }));
            }
        }
        steps
    }

    pub(crate) fn add_pool(&self) -> Vec<Step> {
        let has_cache = self.nodes.iter().any(|node| !node.cache.is_empty());
        let config = Config {
            is_cache_off: !has_cache,
            cache_model: has_cache.then(|| CACHE_MODEL.into()),
            skips_checks: true,
        };
        let mut steps = self.assign_racks();
        // Racks count only if they are there first (facts: s2d V4).
        let place = if self.settings.is_pool_by_racks { steps.len() } else { 0 };
        steps.insert(
            place,
            required_step(Order::Enable(config, Some(format!("S2D on {:.50}", self.name.as_str()).into()))),
        );
        if self.settings.is_pool_by_racks && self.nodes.iter().any(|node| node.rack.is_none()) {
            steps
                .push(Step::Note("Not every node has a rack, so the lab keeps copies apart by node.".into()));
        }
        for (index, volume) in self.volumes.iter().cloned().enumerate() {
            let left = (self.volumes.len() - index) as u64;
            steps.push(Step::then(move |world| add_volume(world, &volume, left)));
        }
        steps
    }

    pub(crate) fn start_maintenance(&self) -> Vec<Step> {
        let nodes = (0..).map(HostId).zip(&self.nodes);
        nodes
            .filter(|(_, it)| it.has_drives_in_maintenance && self.builds_pool())
            .flat_map(|(host, _)| {
                [Step::wait(30), May(Command::Spaces(Box::new(Order::Maintain(host, true)))), Step::wait(30)]
            })
            .collect()
    }

    fn assign_racks(&self) -> Vec<Step> {
        let mut changes = Vec::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let Some(rack) = &node.rack else { continue };
            if self.nodes[..index].iter().all(|earlier| earlier.rack != node.rack) {
                changes.push(DomainChange::Create(rack.clone(), DomainKind::Rack));
                changes.extend(node.site.clone().map(|site| DomainChange::Nest(rack.clone(), Some(site))));
            }
            changes.push(DomainChange::Assign(NodeId(index as u32 + 1), Some(rack.clone())));
        }
        changes
            .into_iter()
            .flat_map(|it| [May(Command::Cluster(ClusterOrder::ChangeDomain(it))), Step::wait(1)])
            .collect()
    }
}

/// If the pool refuses it, it gets a plainer layout and a share of the room, and a note says so. `left` includes it.
fn add_volume(world: &World, volume: &Volume, left: u64) -> Vec<Step> {
    let spaces = world.spaces().expect("the pool was just made");
    let name = Name::from(disk_name(&volume.name).replace(|it| r#"\/:*?"<>|"#.contains(it), "_"));
    let mut spec = VolumeSpec {
        tiers: volume.tiers.clone(),
        is_thin: volume.is_thin,
        ..VolumeSpec::new(name.clone(), volume.size)
    };
    let mut steps = Vec::new();
    let add = Command::Spaces(Box::new(Order::AddVolume(spec.clone())));
    if let Err(Refusal::Spaces(why)) = world.admit(SimTime::ZERO, &add) {
        let mut tiers = [spec.tiers[0].resiliency, None]
            .into_iter()
            .map(|resiliency| TierSpec { resiliency, ..TierSpec::default() });
        let fitting = tiers.find_map(|tier| {
            Some(TierSpec { size: Bytes(spaces.largest(&tier, &[]).ok()?.0 / left).min(volume.size), ..tier })
        });
        if let Some(tier) = fitting {
            let layout = tier.resiliency.map_or("the pool's default mirror", |it| it.name());
            steps.push(Step::Note(format!(
                "The lab builds {name} as a fixed volume of {} ({layout}). {why}",
                tier.size
            )));
            (spec.tiers, spec.is_thin) = (vec![tier], false);
        }
    }
    if spec.tiers.len() > 1 && !volume.has_mirror_size {
        steps
            .push(Step::Note(format!("{name} has no usable mirror size, so the lab mirrors a fifth of it.")));
    }
    let resource = Name::from(volume.name.as_str());
    let rename = Step::then(move |world| {
        world.lun_of_virtual_disk(&name).map(|lun| rename_disk(lun, resource)).into_iter().collect()
    });
    steps.extend([required_step(Order::AddVolume(spec)), Step::wait(15), rename]);
    steps
}
