//! Quantities that have bounds in the lab.

use std::borrow::Cow;

use lab_cluster::host_rules;
use lab_units::WindowsVersion;

use crate::limits::Limit;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    Memory(WindowsVersion),
    VmMemory,
    Cores(WindowsVersion),
    Disk,
    Vhd,
    Bandwidth,
    Latency,
    Loss,
    Votes,
    Pass,
    Migrations,
    Address,
    /// The number of objects of one kind in a lab.
    Count(Limit),
    VmMemoryIn(WindowsVersion),
    VmProcessors(WindowsVersion),
    Generation1Processors,
    VirtualDisk,
    AssumedSpeed,
    AssumedDuration,
}

impl Quantity {
    pub(super) fn remedy(self) -> &'static str {
        if matches!(self, Self::Count(_)) {
            "Remove one that you do not need."
        } else {
            "Use a value within the range."
        }
    }

    pub(super) fn sentence(self) -> Cow<'static, str> {
        let words = match self {
            Self::Memory(version) => {
                return format!(
                    "A {version} host can have 32 MB to {} of memory.",
                    host_rules(version).memory
                )
                .into();
            }
            Self::VmMemory => "A VM in the lab can have 32 MB to 12 TB of memory.",
            Self::VmMemoryIn(version) => {
                let [first, second] = [1, 2].map(|generation| host_rules(version).most_vm_memory(generation));
                return match first == second {
                    true => format!("A VM on {version} can have at most {first} of memory."),
                    false => format!("A generation 1 VM can have at most {first} of memory."),
                }
                .into();
            }
            Self::VmProcessors(version) => {
                let most = host_rules(version).vm_processors;
                return format!("A VM on {version} can have at most {most} virtual processors.").into();
            }
            Self::Generation1Processors => "A generation 1 VM can have at most 64 virtual processors.",
            Self::Cores(version) => {
                return format!("A {version} host can have 1 to {} cores.", host_rules(version).processors)
                    .into();
            }
            Self::Disk => "The size must be 1 MB to 64 TB, or up to 16,384 TB for a pool.",
            Self::Vhd => "A VHD has at most 2,040 GB. A larger disk needs a .vhdx file, and 2012 or later.",
            Self::VirtualDisk => "A virtual disk must be 3 MB to 64 TB.",
            Self::Bandwidth => "The bandwidth must be between 1 Kbps and 1,000 Gbps.",
            Self::AssumedSpeed => "The speed must be between 1 Mbps and 1,000 Gbps.",
            Self::AssumedDuration => "The duration must be between 1 second and 12 hours.",
            Self::Latency => "The latency must be at most 10 s.",
            Self::Loss => "The loss must be between 0 and 1,000 per mille.",
            Self::Votes => "A node has 0 or 1 votes.",
            Self::Pass => "Passes are numbered from 1.",
            Self::Migrations => "A host allows 1 to 1,000 simultaneous live migrations.",
            Self::Address => {
                "An address is four numbers from 0 to 255, separated by dots and without leading zeros. A subnet adds its prefix length: 10.0.1.0/24."
            }
            Self::Count(limit) => return limit.sentence().into(),
        };
        words.into()
    }
}
