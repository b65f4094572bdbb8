//! Makes volumes, and lets them grow (facts: s2d §2).

use lab_units::{Bytes, HostId, Name};

use crate::refusal::{self, Refusal};
use crate::sharing::Partners;
use crate::{Event, Media, Resiliency, Run, SLAB, Spaces, Tier, Volume, VolumeState, distinct};

/// Windows only advises this limit (facts: s2d D3).
const VOLUMES_MAX: usize = 64;
const COLUMNS_MAX: u64 = 8;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSpec {
    pub name: Name,
    /// One, or a mirror and a parity tier.
    pub tiers: Vec<TierSpec>,
    pub is_thin: bool,
    pub is_refs: bool,
    /// The nodes to keep it on; all, if empty.
    pub hosts: Vec<HostId>,
}

/// The pool chooses what is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct TierSpec {
    pub size: Bytes,
    pub template: Option<Name>,
    pub resiliency: Option<Resiliency>,
    pub media: Option<Media>,
    pub columns: Option<u32>,
}

impl VolumeSpec {
    /// With the pool's default resiliency.
    pub fn new(name: Name, size: Bytes) -> VolumeSpec {
        let tiers = vec![TierSpec { size, ..TierSpec::default() }];
        VolumeSpec { name, tiers, is_thin: false, is_refs: true, hosts: Vec::new() }
    }
}

impl Spaces {
    pub(crate) fn add_volume(&mut self, spec: &VolumeSpec) -> Result<(), Refusal> {
        self.check_volume(spec)?;
        self.volumes.push(Volume {
            name: spec.name.clone(),
            tiers: Vec::new(),
            is_thin: spec.is_thin,
            needs_scan: false,
            is_scanning: false,
            is_stopped: false,
            write_rate: 0,
            copied: 0,
            reported: (VolumeState::Ok, None),
        });
        let volume = self.volumes.len() - 1;
        for (index, wanted) in spec.tiers.iter().enumerate() {
            let mut tier = self.empty_tier(wanted, &spec.hosts)?;
            // A thin volume begins with about a slab on every drive.
            let first = Bytes(
                (self.candidates(&tier).count() as u64).div_ceil(tier.layout.pieces())
                    * tier.layout.stripe().0,
            );
            let size = if spec.is_thin { first.min(tier.size) } else { tier.size };
            // Unequal nodes may fit it only with fewer columns.
            let (stripes, free) = (size.0.div_ceil(tier.layout.stripe().0), self.free_slabs());
            while self.chosen_columns(wanted).is_none()
                && tier.columns > 1
                && self.place_new(&tier, stripes, &free).is_none()
            {
                tier.columns -= 1;
            }
            self.volumes[volume].tiers.push(tier);
            self.allocate(volume, index, size)?;
        }
        self.events.push(Event::VolumeAdded(spec.name.clone()));
        Ok(())
    }

    fn check_volume(&self, spec: &VolumeSpec) -> Result<(), Refusal> {
        self.writable_pool()?;
        refusal::check_name(&spec.name, self.volume(spec.name.as_str()).is_some())?;
        if self.volumes.iter().filter(|it| !it.is_history()).count() >= VOLUMES_MAX
            || !(1..=2).contains(&spec.tiers.len())
        {
            return refusal::LIMIT
                .with(format!("A pool has up to {VOLUMES_MAX} volumes, each of one or two tiers."));
        }
        spec.tiers.iter().try_for_each(|tier| check_size(tier.size))?;
        self.check_feature(&|rules| !spec.is_thin || rules.thin, "Thin volumes", 2025)?;
        self.check_feature(&|rules| spec.hosts.is_empty() || rules.delimited, "Volumes on chosen nodes", 2019)
    }

    /// The number of columns that an administrator gave, for the tier or in its template.
    fn chosen_columns(&self, spec: &TierSpec) -> Option<u32> {
        spec.columns.or_else(|| self.pool.as_ref()?.template(spec.template.as_ref()?).ok()?.columns)
    }

    /// A tier with its layout, and without space.
    pub fn empty_tier(&self, spec: &TierSpec, hosts: &[HostId]) -> Result<Tier, Refusal> {
        let pool = self.existing_pool()?;
        let template = spec.template.as_ref().map(|name| pool.template(name)).transpose()?;
        let resiliency =
            spec.resiliency.or(template.map(|it| it.resiliency)).unwrap_or(pool.default_resiliency);
        let media = spec.media.or(template.map(|it| it.media)).or(self.capacity_media().first().copied());
        let mut tier = Tier {
            template: template.map(|it| it.name.clone()),
            resiliency,
            media: media.unwrap_or(Media::Ssd).media_type(),
            size: spec.size,
            layout: resiliency.layout(0, 0, false),
            columns: 1,
            stripes: 0,
            hosts: hosts.to_vec(),
            runs: Vec::new(),
            moving: None,
            partners: Partners::default(),
        };
        let drives =
            distinct(self.candidates(&tier).filter(|it| self.works(it)).map(|it| (it.domain, it.id.0)));
        let counts: Vec<_> = drives.chunk_by(|a, b| a.0 == b.0).map(<[_]>::len).collect();
        tier.layout = resiliency.layout(
            counts.len(),
            counts.iter().copied().min().unwrap_or(0),
            tier.media != Media::Hdd,
        );
        self.check_domains(&tier, counts.len())?;
        tier.columns = column_count(&tier, self.chosen_columns(spec), drives.len())?;
        if resiliency.is_nested() && !pool.by_racks {
            // The tier stays on these two, even if the cluster grows.
            tier.hosts = distinct(self.candidates(&tier).map(|drive| drive.host));
        }
        Ok(tier)
    }

    fn check_domains(&self, tier: &Tier, domains: usize) -> Result<(), Refusal> {
        let (pool, is_nested) = (self.existing_pool()?, tier.resiliency.is_nested());
        self.check_feature(&|rules| !is_nested || rules.nested, "Nested volumes", 2019)?;
        self.check_feature(
            &|rules| !is_nested || !pool.by_racks || rules.campus,
            "Two copies in a rack",
            2025,
        )?;
        let (needed, all) = (tier.layout.outer.pieces, self.domain_count());
        let (name, unit) = (tier.resiliency.name(), if pool.by_racks { "racks" } else { "nodes" });
        if is_nested && all != 2 {
            return refusal::DOMAINS
                .with(format!("The layout “{name}” needs exactly 2 {unit}, and the pool has {all}."));
        }
        if (domains as u64) < needed {
            let media = tier.media.name();
            return refusal::DOMAINS.with(format!(
                "The layout “{name}” needs {needed} {unit} with working {media}s, and there are {domains}."
            ));
        }
        Ok(())
    }

    /// The largest size that a new tier could have.
    pub fn largest(&self, spec: &TierSpec, hosts: &[HostId]) -> Result<Bytes, Refusal> {
        let mut tier = self.empty_tier(spec, hosts)?;
        if self.chosen_columns(spec).is_none() {
            tier.columns = 1;
        }
        Ok(self.room_for(&tier))
    }

    /// By how much a tier could grow.
    pub fn room_for(&self, tier: &Tier) -> Bytes {
        Bytes(self.room_in_stripes(tier, &self.free_slabs()) * tier.layout.stripe().0)
    }

    /// The least room of a thin volume that can still grow. That volume is the first to fail a write.
    pub fn thin_room(&self) -> Option<Bytes> {
        let thin = self.volumes.iter().filter(|it| it.is_thin);
        let mut growing = thin.filter_map(|it| it.tiers.iter().find(|tier| tier.allocated() < tier.size));
        let (first, free) = (self.room_for(growing.next()?), self.free_slabs());
        Some(growing.fold(first, |least, tier| {
            let has_as_much = self.place_new(tier, least.0.div_ceil(tier.layout.stripe().0), &free).is_some();
            if has_as_much { least } else { least.min(self.room_for(tier)) }
        }))
    }

    /// Gives a tier space for so many bytes in all.
    fn allocate(&mut self, volume: usize, index: usize, size: Bytes) -> Result<(), Refusal> {
        let tier = &self.volumes[volume].tiers[index];
        let more = size.0.div_ceil(tier.layout.stripe().0).saturating_sub(tier.stripes);
        let Some(slabs) = self.place_new(tier, more, &self.free_slabs()) else {
            // Rounded down, so that the size can be typed as it stands.
            let gigabytes = (tier.allocated().0 + self.room_for(tier).0) / Bytes::gib(1).0;
            return refusal::NO_ROOM.with(format!(
                "{size} of {} would need {} more in the pool. The largest size that fits is {gigabytes}GB.",
                tier.resiliency.name(),
                Bytes(more * tier.layout.pieces() * SLAB.0),
            ));
        };
        // A thin volume grows by being written to, and a drive that is away misses that.
        let is_written = self.volumes[volume].is_thin && self.volume_state(&self.volumes[volume]).is_online();
        let misses: Vec<_> = self.drives.iter().map(|drive| is_written && !self.works(drive)).collect();
        let partners = self.partners_after_growth(tier, more, &slabs);
        let tier = &mut self.volumes[volume].tiers[index];
        (tier.stripes, tier.partners) = (tier.stripes + more, partners);
        tier.runs.resize(slabs.len(), Run::default());
        for ((run, slabs), misses) in tier.runs.iter_mut().zip(slabs).zip(misses) {
            run.slabs += slabs;
            if misses {
                run.stale = run.stale.max(slabs * SLAB.0);
            }
        }
        Ok(())
    }

    pub(crate) fn resize(&mut self, name: &Name, index: usize, size: Bytes) -> Result<(), Refusal> {
        self.writable_pool()?;
        check_size(size)?;
        let volume = self.index_of(name)?;
        let Some(tier) = self.volumes[volume].tiers.get_mut(index).filter(|tier| tier.size < size) else {
            return refusal::SHRINK
                .with(format!("{name} is already at least {size}, and a volume cannot shrink."));
        };
        tier.size = size;
        self.events.push(Event::VolumeResized(name.clone(), self.volumes[volume].size()));
        if self.volumes[volume].is_thin { Ok(()) } else { self.allocate(volume, index, size) }
    }

    /// Gives a thin volume space for the data that it holds, as far as the pool has any (facts: s2d V9).
    pub fn fill(&mut self, volume: usize, mut data: Bytes) {
        for index in 0..self.volumes[volume].tiers.len() {
            let (size, allocated) =
                (self.volumes[volume].tiers[index].size, self.volumes[volume].tiers[index].allocated());
            if data.min(size) > allocated && self.allocate(volume, index, data.min(size)).is_err() {
                let rest = Bytes(allocated.0 + self.room_for(&self.volumes[volume].tiers[index]).0);
                _ = self.allocate(volume, index, rest.min(size));
            }
            data = data.saturating_sub(size);
        }
    }

    pub(crate) fn index_of(&self, name: &Name) -> Result<usize, Refusal> {
        let found = self.volumes.iter().position(|volume| volume.name.is(name.as_str()));
        found.map_or_else(|| refusal::NO_VOLUME.with(format!("The pool has no volume named '{name}'.")), Ok)
    }
}

fn check_size(size: Bytes) -> Result<(), Refusal> {
    if (SLAB..=Bytes::gib(4096 * 1024)).contains(&size) {
        return Ok(());
    }
    refusal::LIMIT.with(format!("A volume must be 256 MB to 4 PB, not {size}."))
}

/// Windows counts each piece of a parity stripe as a column. Their number follows from the pool (facts: s2d R9).
fn column_count(tier: &Tier, wanted: Option<u32>, drives: usize) -> Result<u64, Refusal> {
    let (most, width) =
        (drives as u64 / tier.layout.pieces(), tier.layout.outer.pieces.max(tier.layout.inner.pieces));
    match wanted.map(u64::from) {
        Some(wanted) if tier.resiliency.is_parity() && wanted != width => {
            refusal::COLUMNS.with(format!("Parity has {width} columns in this pool, not {wanted}."))
        }
        _ if tier.resiliency.is_parity() => Ok(1),
        None => Ok(most.clamp(1, COLUMNS_MAX)),
        Some(wanted) if (1..=most).contains(&wanted) => Ok(wanted),
        Some(wanted) => {
            refusal::COLUMNS.with(format!("{drives} drives allow 1 to {most} columns, not {wanted}."))
        }
    }
}
