//! How nodes send live migrations, and the limits of SMB (facts: networks B5, B6).

use lab_design::teams::edit_host;
use lab_import::inventory::{Kind, Row};
use lab_units::{BitsPerSec, HostId};
use lab_world::Command;
use lab_world::admin::{Admin, Key};
use lab_world::converged::{NetworkEdit, SMB_LIMIT_FEATURE, SmbCategory};
use lab_world::transport::Transport;
use lab_world::upkeep::edit::{HostEdit, Stored};

use super::values::parse_rate;
use crate::plan::design::Entries;
use crate::plan::draft::{Draft, read_text, read_with};
use crate::plan::{Origin, is_same_host};

/// In the order of `SmbCategory::ALL`.
pub(super) const LIMITS: [&str; 3] =
    ["Default SMB limit", "SMB limit for VMs", "SMB limit for live migration"];
/// Each with its choices and its default.
const OF_CLUSTER: [(&str, &[&str], &str); 2] =
    [("SetSMBBandwidthLimit", &["1", "0"], "1"), ("SMBBandwidthLimitFactor", &[], "2500")];

impl Draft<'_> {
    pub(in crate::plan) fn add_cluster_limits(&mut self, cluster: Option<&Row>) {
        for (name, choices, _) in OF_CLUSTER {
            self.add_if_known(name, read_text(cluster, name), choices);
        }
    }

    pub(in crate::plan) fn add_host_limits(&mut self, node: &str, host: Option<&Row>) {
        self.add_if_known(
            "Migration option",
            read_text(host, "migrationOption"),
            &Transport::ALL.map(Transport::name),
        );
        let feature = read_with(host, "smbLimitFeature", &|truth| (truth == "1").then(|| "Installed".into()));
        self.add_if_known(SMB_LIMIT_FEATURE, feature, &["Installed", "Not installed"]);
        for (label, category) in LIMITS.into_iter().zip(SmbCategory::NAMES) {
            let of = |node| {
                self.wirings.iter().find(|it| is_same_host(it.node, node))?.named(Kind::SmbLimit, category)
            };
            let rate = |bytes: &str| Some(lab_text::rate_exact(bytes.parse::<u64>().ok()?.checked_mul(8)?));
            let (own, limit) = (of(node), read_with(of(node).or(of("")), "bytesPerSecond", &rate));
            if limit.is_empty() {
                continue;
            }
            let entry = self.add_typed(label, limit, &[], "0", "the lab leaves it unset");
            if own.is_none() && matches!(entry.origin, Origin::Read(_)) {
                entry.origin = Origin::Assumed(
                    "The files do not say which node has this limit; every node gets it.".into(),
                );
            }
        }
    }
}

pub(in crate::plan) fn cluster_limits(cluster: Entries<'_>) -> Vec<Command> {
    let write = |(name, _, default): (&str, _, _)| {
        let value = cluster.named(name).filter(|it| !it.is(default))?;
        Some(Command::Admin(Admin::Write(Key::Cluster, name.into(), value)))
    };
    OF_CLUSTER.into_iter().filter_map(write).collect()
}

/// `usual` is the transport that the host has already.
pub(in crate::plan) fn host_limits(host: HostId, node: Entries<'_>, usual: Transport) -> Vec<Command> {
    let limit = |(label, category)| {
        let rate = parse_rate(node.get(label)).filter(|it| *it > BitsPerSec(0))?;
        Some(NetworkEdit::SmbLimit(host, category, Some(rate)).into())
    };
    let mut commands: Vec<Command> = LIMITS.into_iter().zip(SmbCategory::ALL).filter_map(limit).collect();
    if node.chosen(SMB_LIMIT_FEATURE).map_or(!commands.is_empty(), |choice| choice == 0) {
        let feature = Stored::feature(SMB_LIMIT_FEATURE);
        commands.insert(0, edit_host(host, HostEdit::Store(feature)));
    }
    let transport = node.chosen("Migration option").map(|index| Transport::ALL[index as usize]);
    commands.extend(
        transport.filter(|it| *it != usual).map(|transport| Command::SetTransport { host, transport }),
    );
    commands
}
