//! What an administrator can ask for.

use lab_kernel::SimDuration;
use lab_units::{Bytes, HostId, Name};

use crate::refusal::{self, Refusal};
use crate::{
    Bug, Config, Contents, DriveId, DriveSpec, Event, PoolState, Retirement, Spaces, Template, Usage,
    VolumeSpec,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Order {
    /// Plugs so many drives into each host.
    AddDrives {
        hosts: Vec<HostId>,
        spec: DriveSpec,
        count: u32,
    },
    /// Empties a drive that is not in the pool.
    Wipe(DriveId),
    /// With the name of the pool that it makes, if it makes one.
    Enable(Config, Option<Name>),
    Disable,
    AddPool(Name, Vec<DriveId>),
    RemovePool,
    Claim(Vec<DriveId>),
    Retire(DriveId, bool),
    RemoveDrive(DriveId),
    /// Storage maintenance mode for the drives of a node.
    Maintain(HostId, bool),
    /// Moves all data off a node, which then leaves the cluster.
    EmptyNode(HostId),
    AddTemplate(Template),
    RemoveTemplate(Name),
    AddVolume(VolumeSpec),
    Resize {
        volume: Name,
        tier: u32,
        size: Bytes,
    },
    RemoveVolume(Name),
    /// The data integrity scan, for every volume that needs it.
    Scan,
    Optimize,
    Set(Setting, u32),
    /// Raises the version of the pool to the functional level of its cluster.
    UpdatePool,
}

/// A switch is 0 or 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Setting {
    /// Facts: s2d J7.
    RepairQueueDepth,
    /// Facts: s2d J5.
    AutoPool,
    /// Facts: s2d R12.
    FlushCacheOnNodeDown,
    ReadOnly,
}

impl Setting {
    /// The first is the default.
    pub fn values(self) -> &'static [u32] {
        match self {
            Self::RepairQueueDepth => &[4, 1, 2, 8, 16],
            Self::AutoPool => &[1, 0],
            Self::FlushCacheOnNodeDown | Self::ReadOnly => &[0, 1],
        }
    }
}

impl Order {
    /// False if it concerns only the hardware of hosts.
    pub fn is_for_cluster(&self) -> bool {
        !matches!(self, Self::AddDrives { .. } | Self::Wipe(_))
    }

    pub fn hosts(&self) -> &[HostId] {
        match self {
            Self::AddDrives { hosts, .. } | Self::AddVolume(VolumeSpec { hosts, .. }) => hosts,
            Self::Maintain(host, _) | Self::EmptyNode(host) => std::slice::from_ref(host),
            _ => &[],
        }
    }

    fn drives(&self) -> &[DriveId] {
        match self {
            Self::AddPool(_, drives) | Self::Claim(drives) => drives,
            Self::Wipe(drive) | Self::Retire(drive, _) | Self::RemoveDrive(drive) => {
                std::slice::from_ref(drive)
            }
            _ => &[],
        }
    }
}

impl Spaces {
    /// The order is tried on a copy, so a refused order changes nothing.
    pub fn obey(&mut self, order: &Order) -> Result<(), Refusal> {
        self.check_order(order)?;
        if self.bug == Some(Bug::KeepsRefusedChange) {
            return self.carry_out(order);
        }
        let mut next = self.clone();
        next.carry_out(order)?;
        *self = next;
        Ok(())
    }

    pub fn setting(&self, setting: Setting) -> u32 {
        self.settings.iter().find(|it| it.0 == setting).map_or(setting.values()[0], |it| it.1)
    }

    fn check_order(&self, order: &Order) -> Result<(), Refusal> {
        if order.drives().iter().any(|id| id.index() >= self.drives.len()) {
            return refusal::NO_DRIVE.with("There is no such drive.".into());
        }
        match order {
            Order::Wipe(id) if self.drive(*id).is_pooled() => Err(Refusal::pooled_drive(*id)),
            Order::AddDrives { .. } | Order::Wipe(_) | Order::Enable(..) => Ok(()),
            _ if self.config.is_none() => {
                refusal::NO_POOL.with("Storage Spaces Direct is not enabled.".into())
            }
            Order::Disable if self.pool.is_some() => refusal::IN_USE.with("The pool still exists.".into()),
            Order::Retire(id, _) | Order::RemoveDrive(id) if !self.drive(*id).is_pooled() => {
                refusal::NO_DRIVE.with(format!("The drive {} is not in the pool.", id.serial_number()))
            }
            // These must work in a pool that has failed.
            Order::Maintain(_, false) | Order::RemovePool => Ok(()),
            Order::RemoveVolume(_) if self.pool_state() != PoolState::ReadOnly => Ok(()),
            Order::Disable | Order::AddPool(..) | Order::Set(..) => Ok(()),
            _ => self.writable_pool().map(drop),
        }
    }

    fn carry_out(&mut self, order: &Order) -> Result<(), Refusal> {
        match order {
            Order::AddDrives { hosts, spec, count } => {
                hosts.iter().try_for_each(|host| self.add_drives(*host, spec, *count))?
            }
            Order::Wipe(id) => {
                let drive = &mut self.drives[id.index()];
                (drive.spec.contents, drive.usage) = (Contents::Empty, Usage::New);
            }
            Order::Enable(config, pool) => self.enable(config, pool.as_ref())?,
            Order::Disable => {
                (self.config, self.settings) = (None, Vec::new());
                self.events.push(Event::Enabled(false));
            }
            Order::AddPool(name, drives) => self.add_pool(name, drives)?,
            Order::RemovePool => self.remove_pool()?,
            Order::Claim(drives) => self.claim(drives)?,
            // The drive goes on leaving with its node.
            Order::Retire(id, true) if self.drive(*id).retired == Some(Retirement::WithNode) => (),
            Order::Retire(id, is_retired) => self.set_retired(*id, is_retired.then_some(Retirement::ByHand)),
            Order::RemoveDrive(id) => self.remove_drive(*id)?,
            Order::Maintain(host, on) => self.maintain(*host, *on)?,
            Order::EmptyNode(host) => self.empty_node(*host)?,
            Order::AddTemplate(template) => self.add_template(template)?,
            Order::RemoveTemplate(name) => {
                self.existing_pool()?.template(name)?;
                self.pool_mut().templates.retain(|template| !template.name.is(name.as_str()));
            }
            Order::AddVolume(spec) => self.add_volume(spec)?,
            Order::Resize { volume, tier, size } => self.resize(volume, *tier as usize, *size)?,
            Order::RemoveVolume(name) => {
                let gone = self.volumes.remove(self.index_of(name)?);
                self.events.push(Event::VolumeRemoved(gone.name));
            }
            Order::Scan => self.volumes.iter_mut().for_each(|volume| volume.is_scanning = volume.needs_scan),
            Order::Optimize => self.pool_mut().rebalance = Some(SimDuration::ZERO),
            Order::UpdatePool => self.update_pool()?,
            Order::Set(setting, value) => self.set(*setting, *value)?,
        }
        Ok(())
    }

    fn set(&mut self, setting: Setting, value: u32) -> Result<(), Refusal> {
        refusal::check_version(
            setting != Setting::RepairQueueDepth || self.rules.repair_speed,
            "Repair speeds",
            2022,
        )?;
        if !setting.values().contains(&value) {
            let values: Vec<_> =
                crate::distinct(setting.values().iter().copied()).iter().map(u32::to_string).collect();
            return refusal::LIMIT
                .with(format!("The value must be one of {}, not {value}.", values.join(", ")));
        }
        self.settings.retain(|it| it.0 != setting);
        self.settings.push((setting, value));
        Ok(())
    }
}
