//! Refuses features that a Windows version lacks, and names the first version that has them.

use lab_cluster::{HostRules, Rules, host_rules, rules};
use lab_units::WindowsVersion;

use crate::refusal::Refusal;

/// Refuses what clusters of this version do not do.
pub(crate) fn admit_in_cluster(version: WindowsVersion, does: fn(&Rules) -> bool) -> Result<(), Refusal> {
    admit(version, |version| does(rules(version)))
}

/// Refuses what hosts of this version do not do.
pub(crate) fn admit_on_host(version: WindowsVersion, does: fn(&HostRules) -> bool) -> Result<(), Refusal> {
    admit(version, |version| does(host_rules(version)))
}

fn admit(version: WindowsVersion, does: impl Fn(WindowsVersion) -> bool) -> Result<(), Refusal> {
    if does(version) {
        return Ok(());
    }
    let since =
        WindowsVersion::ALL.into_iter().find(|version| does(*version)).expect("some version has the feature");
    Err(Refusal::NotInThisVersion { version, since })
}
