//! Enabling, the pool, and the drives that it claims (facts: s2d §1, §2).

use lab_kernel::SimDuration;
use lab_units::{Bytes, Name, WindowsVersion};

use crate::refusal::{self, Refusal};
use crate::{
    Drive, DriveId, Event, Media, Node, PoolState, Resiliency, Retirement, Rules, Spaces, Usage, Volume,
    VolumeSpec, distinct, timers,
};

const HISTORY_SIZE: Bytes = Bytes::gib(16);
const TEMPLATES_MAX: usize = 64;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Config {
    pub is_cache_off: bool,
    /// Otherwise the fastest of several kinds of drive is the cache.
    pub cache_model: Option<Name>,
    pub skips_checks: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pool {
    pub name: Name,
    /// The functional level at which it was made or last updated (facts: upgrade §5).
    pub version: Option<WindowsVersion>,
    /// The pool's fault domains are racks, not nodes (facts: s2d V4).
    pub by_racks: bool,
    pub domains: Vec<Name>,
    /// The default resiliency does not change when nodes are added (facts: s2d M5).
    pub default_resiliency: Resiliency,
    pub templates: Vec<Template>,
    /// The drives with the pool's metadata.
    pub voters: Vec<DriveId>,
    /// The number of fault domains for which they were chosen.
    pub(crate) voting_domains: usize,
    /// The cache holds no writes, because a node has been down for long (facts: s2d R12).
    pub is_cache_flushed: bool,
    pub(crate) cache_media: Option<Media>,
    /// A rebalance is wanted after this wait.
    pub(crate) rebalance: Option<SimDuration>,
    /// The state, and whether it was over its threshold.
    pub(crate) reported: (PoolState, bool),
}

/// A named kind of tier (facts: s2d V12).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Template {
    pub name: Name,
    pub resiliency: Resiliency,
    pub media: Media,
    pub columns: Option<u32>,
}

impl Pool {
    pub fn template(&self, name: &Name) -> Result<&Template, Refusal> {
        let found = self.templates.iter().find(|template| template.name.is(name.as_str()));
        found.map_or_else(|| refusal::NO_TEMPLATE.with(format!("The pool has no tier named '{name}'.")), Ok)
    }
}

impl Spaces {
    /// Without a name for the pool, the administrator makes pool and templates.
    pub(crate) fn enable(&mut self, config: &Config, pool: Option<&Name>) -> Result<(), Refusal> {
        refusal::check_version(self.rules.exists, "Clusters with Storage Spaces Direct", 2016)?;
        if self.config.is_some() {
            return refusal::ALREADY.with("Storage Spaces Direct is already enabled.".into());
        }
        self.check_node_count(self.nodes.len())?;
        self.config = Some(config.clone());
        let drives: Vec<_> = self.claimable().map(|drive| drive.id).collect();
        let cache_media = self.cache_media(self.claimable());
        self.nodes.iter().try_for_each(|node| self.check_node(node, config, cache_media))?;
        self.events.push(Event::Enabled(true));
        let Some(name) = pool else { return Ok(()) };
        self.add_pool(name, &drives)?;
        self.default_templates().iter().try_for_each(|template| self.add_template(template))?;
        if self.rules.history {
            let mut history = VolumeSpec::new(Volume::HISTORY.into(), HISTORY_SIZE);
            // Assumed. With a column on every drive, its repair would find no target and block every drain.
            history.tiers[0].columns = Some(1);
            // A tiny pool has no room for it.
            _ = self.obey(&crate::Order::AddVolume(history));
        }
        Ok(())
    }

    pub fn check_node_count(&self, count: usize) -> Result<(), Refusal> {
        if (2..=16).contains(&count) {
            return Ok(());
        }
        refusal::NODES.with(format!("Storage Spaces Direct needs 2 to 16 nodes, not {count}."))
    }

    fn check_node(&self, node: &Node, config: &Config, cache_media: Option<Media>) -> Result<(), Refusal> {
        let name = &node.name;
        if !node.is_up {
            return refusal::NODE_DOWN.with(format!("{name} is not up."));
        }
        let usable = self.drives_of(node.host).filter(|drive| drive.can_pool());
        let (cache, capacity): (Vec<_>, Vec<_>) =
            usable.partition(|drive| self.is_for_cache(drive, cache_media));
        let needed = if config.skips_checks { 1 } else { Self::capacity_drives_needed(node.is_virtual) };
        if capacity.len() < needed {
            return refusal::DRIVES
                .with(format!("{name} needs {needed} empty capacity drives, and has {}.", capacity.len()));
        }
        let has_cache = !config.is_cache_off && (cache_media.is_some() || config.cache_model.is_some());
        if has_cache && !config.skips_checks { Self::check_cache_drives(name, &cache) } else { Ok(()) }
    }

    pub(crate) fn check_raw_limits(&self) -> Result<(), Refusal> {
        let raw = |node: &Node| {
            self.drives_of(node.host)
                .filter(|it| it.usage != Usage::Removed)
                .map(|it| it.spec.size)
                .sum::<Bytes>()
        };
        let (node, pool) = (self.rules.node_limit, self.rules.pool_limit);
        let fits =
            self.nodes.iter().all(|it| raw(it) <= node) && self.nodes.iter().map(raw).sum::<Bytes>() <= pool;
        if fits || self.pool.is_none() {
            return Ok(());
        }
        refusal::RAW.with(format!("This version allows {node} of drives in a node, and {pool} in the pool."))
    }

    pub(crate) fn claimable(&self) -> impl Iterator<Item = &Drive> {
        let by_racks = self.pool.as_ref().is_some_and(|pool| pool.by_racks);
        let is_leaving = |host| self.drives_of(host).any(|it| it.retired == Some(Retirement::WithNode));
        let is_ready =
            move |node: &Node| node.is_up && !is_leaving(node.host) && (node.rack.is_some() || !by_racks);
        self.drives
            .iter()
            .filter(move |drive| drive.can_pool() && self.node(drive.host).is_some_and(is_ready))
    }

    pub(crate) fn add_pool(&mut self, name: &Name, drives: &[DriveId]) -> Result<(), Refusal> {
        if self.pool.is_some() {
            return refusal::ONE_POOL.with("The cluster already has a pool.".into());
        }
        refusal::check_name(name, false)?;
        self.settings.retain(|it| it.0 != crate::Setting::ReadOnly);
        let racks = distinct(self.nodes.iter().map(|node| node.rack.as_ref()));
        self.pool = Some(Pool {
            name: name.clone(),
            version: self.rules.version,
            by_racks: racks.len() > 1 && racks[0].is_some(),
            domains: Vec::new(),
            default_resiliency: Resiliency::TwoWayMirror,
            templates: Vec::new(),
            voters: Vec::new(),
            voting_domains: 0,
            is_cache_flushed: false,
            cache_media: self.cache_media(drives.iter().map(|id| self.drive(*id))),
            rebalance: None,
            reported: (PoolState::Ok, false),
        });
        self.events.push(Event::PoolAdded(name.clone()));
        self.claim(drives)?;
        match self.domain_count() {
            ..=1 => return refusal::DRIVES.with("A pool needs capacity drives in two fault domains.".into()),
            2 => (),
            3.. => self.pool_mut().default_resiliency = Resiliency::ThreeWayMirror,
        }
        self.check_raw_limits()
    }

    pub(crate) fn claim(&mut self, drives: &[DriveId]) -> Result<(), Refusal> {
        let (domains, claimable) = (self.domain_count(), distinct(self.claimable().map(|drive| drive.id)));
        for &id in drives {
            let (pool, drive) = (self.existing_pool()?, self.drive(id));
            let Some(node) = self.node(drive.host).filter(|_| claimable.contains(&id)) else {
                return refusal::CANNOT_POOL
                    .with(format!("The drive {} cannot be pooled.", id.serial_number()));
            };
            let usage =
                if self.is_for_cache(drive, pool.cache_media) { Usage::Cache } else { Usage::Capacity };
            let name = node.rack.clone().filter(|_| pool.by_racks).unwrap_or(node.name.clone());
            // Data does not follow a node into another rack.
            let beside = self.drives_of(drive.host).find(|it| it.is_pooled()).map(|it| it.domain);
            let known = beside.or(pool.domains.iter().position(|it| *it == name).map(|it| it as u32));
            let domain = known.unwrap_or(pool.domains.len() as u32);
            self.pool_mut().domains.extend(known.is_none().then_some(name));
            (self.drives[id.index()].usage, self.drives[id.index()].domain) = (usage, domain);
        }
        if self.domain_count() != domains {
            self.choose_voters();
        }
        self.pool_mut().rebalance = (!self.volumes.is_empty()).then_some(timers::REBALANCE);
        self.events.push(Event::DrivesPooled(drives.len() as u32));
        Ok(())
    }

    fn default_templates(&self) -> Vec<Template> {
        let (media, domains) = (self.capacity_media(), self.domain_count());
        let mirror = if domains > 2 { Resiliency::ThreeWayMirror } else { Resiliency::TwoWayMirror };
        let new =
            |name: &str, resiliency, media| Template { name: name.into(), resiliency, media, columns: None };
        let (has_parity, has_nested) = (domains >= 4, domains == 2 && self.rules.nested_templates);
        let mut all =
            vec![new("Capacity", if has_parity { Resiliency::DualParity } else { mirror }, media[0])];
        all.extend(
            (has_parity || media.len() > 1).then(|| new("Performance", mirror, media[media.len() - 1])),
        );
        let kinds = [
            ("Mirror", mirror, true),
            ("Parity", Resiliency::DualParity, has_parity),
            ("NestedMirror", Resiliency::NestedMirror, has_nested),
            ("NestedParity", Resiliency::NestedParity, has_nested),
        ];
        for (word, resiliency, _) in kinds.into_iter().filter(|kind| kind.2 && self.rules.media_templates) {
            all.extend(media.iter().map(|it| new(&format!("{word}On{}", it.name()), resiliency, *it)));
        }
        all
    }

    pub(crate) fn add_template(&mut self, template: &Template) -> Result<(), Refusal> {
        let pool = self.writable_pool()?;
        refusal::check_name(&template.name, pool.template(&template.name).is_ok())?;
        self.check_feature(&|rules| !template.resiliency.is_nested() || rules.nested, "Nested tiers", 2019)?;
        if pool.templates.len() >= TEMPLATES_MAX {
            return refusal::LIMIT.with(format!("A pool has up to {TEMPLATES_MAX} tiers."));
        }
        self.pool_mut().templates.push(template.clone());
        Ok(())
    }

    /// A feature of volumes needs the functional level of the cluster, and the same version of the pool.
    pub(crate) fn check_feature(
        &self,
        is_allowed: &dyn Fn(Rules) -> bool,
        things: &str,
        year: u32,
    ) -> Result<(), Refusal> {
        refusal::check_version(is_allowed(self.rules), things, year)?;
        match self.existing_pool()?.version.filter(|version| !is_allowed(Rules::of(*version))) {
            Some(old) => {
                refusal::POOL_VERSION.with(format!("{things} need a pool version newer than {old}."))
            }
            None => Ok(()),
        }
    }

    /// True if the functional level has been raised above the version of the pool.
    pub fn is_pool_outdated(&self) -> bool {
        self.pool.as_ref().is_some_and(|pool| pool.version < self.rules.version)
    }

    pub(crate) fn update_pool(&mut self) -> Result<(), Refusal> {
        if !self.is_pool_outdated() {
            return refusal::ALREADY.with("The pool is already at the cluster's version.".into());
        }
        self.pool_mut().version = self.rules.version;
        Ok(())
    }

    pub(crate) fn remove_pool(&mut self) -> Result<(), Refusal> {
        let name = self.existing_pool()?.name.clone();
        if let Some(volume) = self.volumes.first() {
            return refusal::IN_USE.with(format!("The pool still holds {}.", volume.name));
        }
        self.drives.iter_mut().filter(|drive| drive.is_pooled()).for_each(Drive::leave_pool);
        self.pool = None;
        self.events.push(Event::PoolRemoved(name));
        Ok(())
    }

    pub(crate) fn existing_pool(&self) -> Result<&Pool, Refusal> {
        self.pool
            .as_ref()
            .map_or_else(|| refusal::NO_POOL.with("The cluster has no storage pool.".into()), Ok)
    }

    pub(crate) fn writable_pool(&self) -> Result<&Pool, Refusal> {
        let pool = self.existing_pool()?;
        match self.pool_state() {
            PoolState::Ok | PoolState::Degraded => Ok(pool),
            PoolState::ReadOnly => refusal::READ_ONLY.with(format!("{} is read-only.", pool.name)),
            PoolState::NoQuorum => refusal::NO_QUORUM.with(format!("{} has lost its quorum.", pool.name)),
        }
    }

    pub(crate) fn pool_mut(&mut self) -> &mut Pool {
        self.pool.as_mut().expect("the caller has seen the pool")
    }
}
