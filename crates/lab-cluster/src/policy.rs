//! The settings of one group and its resources (facts: roles §2, §7, §8, §10, §11; membership §6).
//!
//! Windows keeps a restart policy for each resource. Here the resources of a group share one.

use lab_kernel::SimDuration;
use lab_units::{NodeId, WindowsVersion};

use crate::io::MoveKind;
use crate::property::Hardware;
use crate::settings::{Definition, OwnerKind, table};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Setting {
    /// Failovers within the period before the group stays failed; unless set, one less than there are nodes.
    FailoverThreshold,
    /// Hours over which failovers are counted.
    FailoverPeriod,
    /// 1: back to a preferred owner when it returns; 0: the group stays.
    AutoFailbackType,
    /// The hour of the day from which it fails back.
    FailbackWindowStart,
    /// The hour of the day until which it fails back.
    FailbackWindowEnd,
    /// 1: it does not start with the cluster.
    ColdStartSetting,
    /// After a failure: 0 do nothing; 1 restart in place; 2 restart, then fail over.
    RestartAction,
    /// Restarts in place within the period.
    RestartThreshold,
    /// Milliseconds over which restarts are counted.
    RestartPeriod,
    /// Milliseconds before a restart.
    RestartDelay,
    /// Milliseconds until a group that was left failed is tried again; [`UNSET`]: never.
    RetryPeriodOnFailure,
    /// Milliseconds that a start or stop may take without progress.
    PendingTimeout,
    /// Milliseconds that a call into the resource may take.
    DeadlockTimeout,
    /// Milliseconds between two quick checks; unless set, 5 s.
    LooksAlivePollInterval,
    /// Milliseconds between two thorough checks; unless set, 60 s.
    IsAlivePollInterval,
    /// 1: a VM fails when its guest stops answering. The property page gives 0 as default; people report 1.
    CheckHeartbeat,
    /// How a VM goes offline: 0 turn off, 1 save, 2 shut down, 3 shut down by force.
    OfflineAction,
    /// How a drain moves a VM: 0 to 3 as for [`Self::OfflineAction`], 4 live; unless set, by its priority.
    DefaultMoveType,
}

/// Where Windows shows a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Scope {
    Group,
    Resource,
    VmParameter,
}

/// The value that means "the default" or "never" in Windows.
pub const UNSET: u32 = u32::MAX;

impl Setting {
    pub const ALL: [Self; 18] = [
        Self::FailoverThreshold,
        Self::FailoverPeriod,
        Self::AutoFailbackType,
        Self::FailbackWindowStart,
        Self::FailbackWindowEnd,
        Self::ColdStartSetting,
        Self::RestartAction,
        Self::RestartThreshold,
        Self::RestartPeriod,
        Self::RestartDelay,
        Self::RetryPeriodOnFailure,
        Self::PendingTimeout,
        Self::DeadlockTimeout,
        Self::LooksAlivePollInterval,
        Self::IsAlivePollInterval,
        Self::CheckHeartbeat,
        Self::OfflineAction,
        Self::DefaultMoveType,
    ];

    pub fn of(scope: Scope) -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(move |setting| setting.scope() == scope)
    }

    /// The setting's name in Windows.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.row().name
    }

    #[must_use]
    pub fn scope(self) -> Scope {
        match self.row().owner {
            OwnerKind::Group => Scope::Group,
            OwnerKind::Resource => Scope::Resource,
            _ => Scope::VmParameter,
        }
    }

    /// The first version that has it.
    #[must_use]
    pub fn since(self) -> WindowsVersion {
        self.row().since
    }

    /// The least and the greatest value. Timeouts and intervals are at least 10 ms.
    #[must_use]
    pub fn bounds(self) -> (u32, u32) {
        self.row().numbers().bounds
    }

    /// True if the value is within the bounds, or is the default.
    #[must_use]
    pub fn takes(self, value: u32) -> bool {
        let (low, high) = self.bounds();
        (low..=high).contains(&value) || value == Policy::NEW.get(self)
    }

    fn row(self) -> &'static Definition {
        &table::ROLE_SETTINGS[self as usize]
    }
}

/// The settings of one group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Policy {
    /// The settings that an administrator has changed. Most groups have none.
    changed: Vec<(Setting, u32)>,
    /// The others have the defaults of the version in which the group was made.
    pub(crate) version: WindowsVersion,
}

impl Default for Policy {
    fn default() -> Self {
        Self::NEW
    }
}

impl Policy {
    /// The policy of a group that is not in a cluster yet.
    pub const NEW: Self = Self::of(WindowsVersion::Ws2008);

    /// The defaults of this version.
    #[must_use]
    pub const fn of(version: WindowsVersion) -> Self {
        Self { changed: Vec::new(), version }
    }

    #[must_use]
    pub fn get(&self, setting: Setting) -> u32 {
        self.changed(setting)
            .unwrap_or_else(|| setting.row().numbers().default_on(self.version, Hardware::SMALL))
    }

    pub(crate) fn changed(&self, setting: Setting) -> Option<u32> {
        self.changed.iter().find(|(its, _)| *its == setting).map(|(_, value)| *value)
    }

    /// The value of a setting, unless it is [`UNSET`].
    #[must_use]
    pub fn chosen(&self, setting: Setting) -> Option<u32> {
        Some(self.get(setting)).filter(|value| *value != UNSET)
    }

    /// The value of a setting in milliseconds, as a duration.
    #[must_use]
    pub fn span(&self, setting: Setting) -> SimDuration {
        SimDuration::from_millis(match (setting, self.get(setting)) {
            (Setting::LooksAlivePollInterval, UNSET) => 5_000,
            (Setting::IsAlivePollInterval, UNSET) => 60_000,
            (_, millis) => millis.into(),
        })
    }

    pub(crate) fn failover_period(&self) -> SimDuration {
        SimDuration::from_secs(3_600) * u64::from(self.get(Setting::FailoverPeriod))
    }

    /// How the cluster takes the group's VMs offline.
    #[must_use]
    pub fn offline_action(&self) -> MoveKind {
        move_kind(self.get(Setting::OfflineAction))
    }

    /// How a drain moves the group's VMs, if an administrator has chosen that.
    pub fn default_move(&self) -> Option<MoveKind> {
        self.chosen(Setting::DefaultMoveType).map(move_kind)
    }

    pub(crate) fn set(&mut self, setting: Setting, value: u32) {
        self.changed.retain(|(its, _)| *its != setting);
        self.changed.push((setting, value));
    }
}

/// The meaning of a value of OfflineAction or DefaultMoveType.
const fn move_kind(value: u32) -> MoveKind {
    match value {
        0 => MoveKind::TurnOff,
        1 => MoveKind::Quick,
        2 | 3 => MoveKind::ShutDown,
        _ => MoveKind::Live,
    }
}

/// Which drained roles return when their node is resumed (facts: membership §6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Failback {
    /// All of them go back at once.
    Immediate,
    /// Only roles with failback enabled go back.
    Policy,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct DrainPlan {
    /// The destination for all groups.
    pub to: Option<NodeId>,
    /// A VM that cannot live-migrate is turned off and started elsewhere.
    pub force: bool,
}
