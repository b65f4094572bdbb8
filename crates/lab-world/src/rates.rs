//! The speeds and durations that decide how long maintenance and recovery take. They differ from one site to the next,
//! so a user can replace each default with a measured value.

use lab_kernel::SimDuration;
use lab_units::BitsPerSec;

use crate::Command;
use crate::hardware::HardwareEdit;
use crate::limits::admit_range;
use crate::refusal::{Quantity, Refusal};

/// The values of one lab. [`Rate`] describes them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rates {
    pub stream: BitsPerSec,
    pub compression: BitsPerSec,
    pub save: BitsPerSec,
    pub guest_boot: SimDuration,
    pub host_boot: SimDuration,
    pub update: SimDuration,
}

/// One of the [`Rates`]. Its value is in bits per second, or in nanoseconds if it is a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Rate {
    MigrationStream,
    Compression,
    VmSave,
    GuestBoot,
    HostBoot,
    UpdateInstall,
}

struct Row {
    name: &'static str,
    title: &'static str,
    meaning: &'static str,
    source: Option<&'static str>,
}

impl Rate {
    pub const ALL: [Self; 6] = [
        Self::MigrationStream,
        Self::Compression,
        Self::VmSave,
        Self::GuestBoot,
        Self::HostBoot,
        Self::UpdateInstall,
    ];

    const fn row(self) -> Row {
        match self {
            Self::MigrationStream => Row {
                name: "MigrationStream",
                title: "Migration stream speed",
                meaning: "The maximum speed of one TCP connection in a live migration. SMB opens four connections per adapter.",
                source: Some("published timings of large VMs on 10 GbE (facts: migration §8)"),
            },
            Self::Compression => Row {
                name: "Compression",
                title: "Compression speed",
                meaning: "The speed at which a host compresses the memory of one migrating VM.",
                source: None,
            },
            Self::VmSave => Row {
                name: "VMSave",
                title: "VM save speed",
                meaning: "The total storage throughput of one host, which limits saving and restoring VMs.",
                source: Some("a quick migration of a couple of GB in 30 s (facts: migration §4)"),
            },
            Self::GuestBoot => Row {
                name: "GuestBoot",
                title: "Guest boot time",
                meaning: "The time from the start of a VM until its guest is running.",
                source: None,
            },
            Self::HostBoot => Row {
                name: "HostBoot",
                title: "Host boot time",
                meaning: "The time from power-on of a host until Windows is running.",
                source: None,
            },
            Self::UpdateInstall => Row {
                name: "UpdateInstall",
                title: "Update installation time",
                meaning: "The time to install updates on one node, without its drain and restart.",
                source: None,
            },
        }
    }

    /// The name in the console.
    pub const fn name(self) -> &'static str {
        self.row().name
    }

    /// The label in a form or a report.
    pub const fn title(self) -> &'static str {
        self.row().title
    }

    pub const fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// The source of the default value, or `None` if that value is assumed.
    pub const fn source(self) -> Option<&'static str> {
        self.row().source
    }

    pub const fn is_duration(self) -> bool {
        matches!(self, Self::GuestBoot | Self::HostBoot | Self::UpdateInstall)
    }

    /// A value with its unit.
    pub fn format(self, value: u64) -> String {
        if self.is_duration() { lab_text::duration(value) } else { lab_text::rate(value) }
    }

    /// Refuses a value outside the lab's range.
    pub fn admit(self, value: u64) -> Result<(), Refusal> {
        if self.is_duration() {
            let (shortest, longest) = (SimDuration::from_secs(1), SimDuration::from_secs(12 * 3_600));
            admit_range(SimDuration::from_nanos(value), shortest, longest, Quantity::AssumedDuration)
        } else {
            admit_range(
                BitsPerSec(value),
                BitsPerSec::mega(1),
                BitsPerSec::giga(1_000),
                Quantity::AssumedSpeed,
            )
        }
    }
}

impl Rates {
    pub const DEFAULT: Self = Self {
        stream: BitsPerSec::mega(800 * 8),
        compression: BitsPerSec::mega(1_000 * 8),
        save: BitsPerSec::mega(150 * 8),
        guest_boot: SimDuration::from_secs(30),
        host_boot: SimDuration::from_secs(60),
        update: SimDuration::from_secs(300),
    };

    pub const fn get(&self, rate: Rate) -> u64 {
        match rate {
            Rate::MigrationStream => self.stream.0,
            Rate::Compression => self.compression.0,
            Rate::VmSave => self.save.0,
            Rate::GuestBoot => self.guest_boot.as_nanos(),
            Rate::HostBoot => self.host_boot.as_nanos(),
            Rate::UpdateInstall => self.update.as_nanos(),
        }
    }

    pub const fn set(&mut self, rate: Rate, value: u64) {
        match rate {
            Rate::MigrationStream => self.stream = BitsPerSec(value),
            Rate::Compression => self.compression = BitsPerSec(value),
            Rate::VmSave => self.save = BitsPerSec(value),
            Rate::GuestBoot => self.guest_boot = SimDuration::from_nanos(value),
            Rate::HostBoot => self.host_boot = SimDuration::from_nanos(value),
            Rate::UpdateInstall => self.update = SimDuration::from_nanos(value),
        }
    }

    /// The commands that change a lab from the `current` rates to these.
    pub fn commands_from(&self, current: &Self) -> Vec<Command> {
        let changed = Rate::ALL.into_iter().filter(|rate| self.get(*rate) != current.get(*rate));
        changed.map(|rate| HardwareEdit::Rate(rate, self.get(rate)).into()).collect()
    }
}

impl Default for Rates {
    fn default() -> Self {
        Self::DEFAULT
    }
}
