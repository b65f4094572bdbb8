//! Which validation tests `-Include` and `-Ignore` mean.

use lab_script::suggest::nearest;
use lab_world::validate;

use crate::cmdlet::prelude::*;

/// Tests and categories that Windows has and the lab does not (facts: validation §4).
const WITHOUT_MODEL: &[&str] = &[
    "Cluster Configuration",
    "List Cluster Core Groups",
    "List Cluster Network Information",
    "List Cluster Resources",
    "List Cluster Volumes",
    "List Clustered Roles",
    "Validate Quorum Configuration",
    "Validate Resource Status",
    "Validate Service Principal Name",
    "Validate Volume Consistency",
    "List Information About Servers Running Hyper-V",
    "List Hyper-V Virtual Machine Information",
    "Validate Compatibility of Virtual Fibre Channel SANs",
    "Validate Hyper-V Integration Services Version",
    "Validate Hyper-V Memory Resource Pool Compatibility",
    "Validate Hyper-V Network Resource Pool And Virtual Switch Compatibility",
    "Validate Hyper-V Processor Resource Pool Compatibility",
    "Validate Hyper-V Storage Resource Pool Compatibility",
    "Validate Hyper-V Virtual Machine Storage Configuration",
    "List Fibre Channel Host Bus Adapters",
    "List SAS Host Bus Adapters",
    "List BIOS Information",
    "List Environment Variables",
    "List Plug and Play Devices",
    "List Running Processes",
    "List Services Information",
    "List Software Updates",
    "List System Drivers",
    "List Unsigned Drivers",
    "List Network Binding Order",
    "Validate Multiple Subnet Properties",
    "Validate Windows Firewall Configuration",
    "List Disks",
    "List All Disks",
    "List Disks To Be Validated",
    "Validate CSV Network Bindings",
    "Validate CSV Settings",
    "Validate Disk Access Latency",
    "Validate Disk Failover",
    "Validate Microsoft MPIO-based disks",
    "Validate Multiple Arbitration",
    "Validate SCSI device Vital Product Data (VPD)",
    "Validate Simultaneous Failover",
    "Validate Storage Spaces Persistent Reservation",
    "Verify Unique Device Identifiers",
    "Verify Unique Enclosure Identifiers",
    "Validate All Drivers Signed",
    "Validate Cluster Service and Driver Settings",
    "Validate Memory Dump Settings",
    "Validate Operating System Installation Option",
    "Validate Same Processor Architecture",
    "Validate Service Pack Levels",
];

/// Refuses names that no test has, and warns of tests that the lab cannot run. A validation that ran no tests
/// would look like a pass.
pub(super) fn check_names(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let (include, ignore) = (run.texts("Include"), run.texts("Ignore"));
    if let Some(unknown) =
        include.iter().chain(&ignore).find(|name| !is_modelled(name) && !is_in_windows(name))
    {
        let message = format!("There is no validation test or category named '{unknown}'.");
        let error = ErrorRecord::refusal(Category::InvalidArgument, "TestNotFound", message);
        let known = modelled().flat_map(|(category, test)| [category, test]);
        return Err(match nearest(unknown, known) {
            Some(near) => error.hint(format!("Did you mean '{near}'?")),
            None => error.hint("Test-Cluster -List shows the tests."),
        });
    }
    let missing: Vec<&String> = include.iter().filter(|name| !is_modelled(name)).collect();
    if !include.is_empty() && missing.len() == include.len() {
        let message = format!("The lab does not model the test '{}', so nothing was tested.", missing[0]);
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "TestNotModelled", message)
            .hint("Test-Cluster -List shows the tests of the lab."));
    }
    for name in missing {
        run.gap(
            format!("The lab does not model the test '{name}'; it was not run."),
            "Test-Cluster -List shows the tests of the lab.",
        );
    }
    Ok(())
}

/// The tests of the lab, by category and name.
pub(super) fn modelled() -> impl Iterator<Item = (&'static str, &'static str)> {
    validate::tests().chain(validate::spaces::tests()).chain(super::inventory::tests())
}

fn is_modelled(name: &str) -> bool {
    modelled().any(|(category, test)| same_name(category, name) || same_name(test, name))
}

fn is_in_windows(name: &str) -> bool {
    WITHOUT_MODEL.iter().any(|known| same_name(known, name))
}
