//! How a hypervisor sends the pages of a live migration (facts: migration §3): over one TCP connection as they are,
//! compressed, or over SMB.

use lab_cluster::host_rules;
use lab_units::{BitsPerSec, HostId, WindowsVersion};

use crate::event::Event;
use crate::precopy::{Policy, StopRule};
use crate::rates::Rates;
use crate::refusal::Refusal;
use crate::timing;
use crate::version_checks::admit_on_host;
use crate::world::{Cx, World};

/// The size of a compressed page, in percent of the original. Assumed.
const COMPRESSED_PERCENT: u32 = 50;
/// The number of streams that SMB Multichannel opens on each adapter. Assumed. SMB Direct is treated the same.
pub(crate) const SMB_STREAMS: u64 = 4;

/// `VirtualMachineMigrationPerformanceOption`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Transport {
    /// Pages as they are, over one TCP connection. Older versions know nothing else.
    TcpIp,
    /// Pages are compressed: less to send, as fast as the processors manage. The default in versions that
    /// offer a choice.
    Compression,
    /// Over SMB, with several streams at once.
    Smb,
}

impl Transport {
    pub const ALL: [Self; 3] = [Self::TcpIp, Self::Compression, Self::Smb];

    /// The default in this version (facts: migration §3).
    pub const fn of(version: WindowsVersion) -> Self {
        if host_rules(version).compresses_migrations { Self::Compression } else { Self::TcpIp }
    }

    /// The transport actually used under a stop rule. Only Hyper-V's rule supports compression.
    pub(crate) const fn under(self, rule: &StopRule) -> Self {
        match (self, rule) {
            (Self::Compression, StopRule::HyperV { .. }) | (Self::TcpIp | Self::Smb, _) => self,
            (Self::Compression, _) => Self::TcpIp,
        }
    }

    /// As the console writes it.
    pub const fn name(self) -> &'static str {
        match self {
            Self::TcpIp => "TCPIP",
            Self::Compression => "Compression",
            Self::Smb => "SMB",
        }
    }

    /// The maximum rate of one migration on each of its paths.
    pub fn most(self, rates: &Rates) -> BitsPerSec {
        self.with_streams_of(rates.stream, rates)
    }

    /// The same during the first seconds of the copy (facts: migration §8).
    pub(crate) fn most_at_first(self, rates: &Rates) -> BitsPerSec {
        let (part, whole) = timing::FIRST_SHARE_OF_STREAM;
        self.with_streams_of(BitsPerSec(rates.stream.0 * part / whole), rates)
    }

    fn with_streams_of(self, stream: BitsPerSec, rates: &Rates) -> BitsPerSec {
        match self {
            Self::TcpIp => stream,
            Self::Smb => BitsPerSec(stream.0 * SMB_STREAMS),
            Self::Compression => stream.min(compressed_rate(rates)),
        }
    }

    /// The policy with this transport's page cost. No transport sends zero pages in full.
    pub(crate) const fn applied_to(self, mut policy: Policy) -> Policy {
        if matches!(self, Self::Compression) {
            let header = policy.costs.page_bytes.saturating_sub(4_096);
            policy.costs.page_bytes = header + 4_096 * COMPRESSED_PERCENT / 100;
        }
        policy
    }
}

/// The rate on the wire when the processors compress as fast as they can.
pub(crate) fn compressed_rate(rates: &Rates) -> BitsPerSec {
    BitsPerSec(rates.compression.0 * u64::from(COMPRESSED_PERCENT) / 100)
}

impl World {
    pub(crate) fn admit_transport(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.admit_has_feature(host, crate::command::Feature::HyperV)?;
        admit_on_host(machine.version, |rules| rules.compresses_migrations)
    }

    /// Applies to the migrations that leave this host from now on.
    pub(crate) fn set_transport(&mut self, host: HostId, transport: Transport, cx: &mut Cx<'_>) {
        self.host_part().hosts[host].transport = transport;
        cx.emit(Event::TransportSet { host, transport });
    }
}
