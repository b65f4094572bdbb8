//! Stop rules and costs as data.

use lab_kernel::{Digest, Digestible, SimDuration};
use lab_units::{BitsPerSec, Pages};

use super::qemu::{AutoConverge, QemuHost};

/// When copying ends, and what it costs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Policy {
    pub stop: StopRule,
    pub costs: Costs,
    /// Cap on the rate while the guest runs; `None`: the link's full rate. It is lifted for stop-and-copy
    /// (facts: qemu P10).
    pub max_bandwidth: Option<BitsPerSec>,
    /// The copy is given up if the guest still runs on the source after this time; `None`: never.
    pub give_up_after: Option<SimDuration>,
}

/// The rule that ends the passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum StopRule {
    /// Stop when the rest can be sent within the limit, or after a number of passes.
    HyperV {
        /// Passes before stop-and-copy is forced.
        max_passes: u32,
        /// Longest wanted time for the last copy.
        downtime_limit: SimDuration,
    },
    /// The classic Xen rule: passes, a nearly empty pass, or too much sent.
    Xen {
        /// Passes before stop-and-copy is forced.
        max_passes: u32,
        /// A pass that sent or skipped fewer pages than this is the last.
        few_pages: Pages,
        /// Stop when more than this many times the memory has been sent.
        max_factor: u32,
    },
    /// QEMU's own loop and rule: stop when what is left is less than the bandwidth of the last window times the
    /// limit. There is no limit on passes.
    Qemu {
        downtime_limit: SimDuration,
        /// Slow a guest that outruns the copy; `None`: the capability is off, the default.
        auto_converge: Option<AutoConverge>,
        host: QemuHost,
    },
    /// Stop when the rest can be sent within the limit; a guest that outruns the copy is slowed, or the migration
    /// given up.
    Vmware {
        /// Longest wanted time for the last copy.
        downtime_limit: SimDuration,
        /// A pass that leaves more than this share of what it sent, in percent, does not shrink.
        shrink_percent: u32,
        /// Slow the guest to half its speed after such a pass; if not, give up after `max_passes`.
        slow_guest: bool,
        /// Passes before the migration is given up.
        max_passes: u32,
    },
}

/// The overhead of a migration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Costs {
    /// Before the first page: connection, configuration, memory reserved on the target.
    pub setup: SimDuration,
    /// Guest stopped, after the last page: device state, storage handle, resume.
    pub handover: SimDuration,
    /// Bytes on the wire for a page of data.
    pub page_bytes: u32,
    /// Bytes on the wire for a page of zeros.
    pub zero_page_bytes: u32,
}

impl Costs {
    /// QEMU: 8 bytes of header before a page, header and a byte for zeros (facts: qemu P9).
    pub const FRAMED: Self =
        Self { setup: SimDuration::ZERO, handover: SimDuration::ZERO, page_bytes: 4_104, zero_page_bytes: 9 };
    /// The textbook's model: no overhead, and zeros cost as much as data (facts: migration §5).
    pub(crate) const TEXTBOOK: Self = Self {
        setup: SimDuration::ZERO,
        handover: SimDuration::ZERO,
        page_bytes: 4_096,
        zero_page_bytes: 4_096,
    };
}

impl Policy {
    /// Hyper-V. The number of passes is unsourced (10 is often quoted; facts: migration §1), the limit of 300 ms is
    /// assumed to be like QEMU's. A 512 MB guest takes 7 s over 1 GbE; setup and the skeleton VM get the part
    /// that the copy does not need (facts: migration §8). The handover is assumed so that a blackout is about the
    /// 0.6 s of event 20415 (facts: migration §1). Framing on the wire is assumed to be like QEMU's.
    pub const fn hyper_v() -> Self {
        Self {
            stop: StopRule::HyperV { max_passes: 10, downtime_limit: SimDuration::from_millis(300) },
            costs: Costs {
                setup: SimDuration::from_secs(2),
                handover: SimDuration::from_millis(300),
                ..Costs::FRAMED
            },
            max_bandwidth: None,
            give_up_after: None,
        }
    }

    /// Xen (facts: migration §5, XEN): 29 passes, fewer than 50 pages, three times the memory. The clause "rate at
    /// its maximum and more sent than last time" is left out, as in the later sources.
    pub const fn xen() -> Self {
        let stop = StopRule::Xen { max_passes: 29, few_pages: Pages(50), max_factor: 3 };
        Self { stop, ..Self::hyper_v() }
    }

    /// QEMU with its default downtime limit (facts: migration §5, QEMU).
    pub const fn qemu() -> Self {
        let stop = StopRule::Qemu {
            downtime_limit: SimDuration::from_millis(300),
            auto_converge: None,
            host: QemuHost::NONE,
        };
        Self { stop, ..Self::hyper_v() }
    }

    /// A vMotion-like rule: it slows a guest that outruns the copy. All its numbers are assumed.
    pub const fn vmware() -> Self {
        let stop = StopRule::Vmware {
            downtime_limit: SimDuration::from_millis(500),
            shrink_percent: 80,
            slow_guest: true,
            max_passes: 100,
        };
        Self { stop, ..Self::hyper_v() }
    }

    /// The same policy without any costs: the textbook's model.
    pub const fn without_costs(self) -> Self {
        Self { costs: Costs::TEXTBOOK, ..self }
    }

    /// The downtime limit of the rule; `None`: it has none.
    pub const fn downtime_limit(&self) -> Option<SimDuration> {
        match self.stop {
            StopRule::HyperV { downtime_limit, .. }
            | StopRule::Qemu { downtime_limit, .. }
            | StopRule::Vmware { downtime_limit, .. } => Some(downtime_limit),
            StopRule::Xen { .. } => None,
        }
    }

    /// The rate while the guest runs, if the link gives `offered`.
    pub fn capped(&self, offered: BitsPerSec) -> BitsPerSec {
        self.max_bandwidth.map_or(offered, |cap| cap.min(offered))
    }
}

impl Digestible for Policy {
    fn write(&self, digest: &mut Digest) {
        digest.plain(self);
    }
}
