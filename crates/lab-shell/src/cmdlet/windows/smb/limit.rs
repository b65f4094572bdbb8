//! The limits of SMB by category (facts: networks B5, C7).

use lab_units::BitsPerSec;
use lab_world::converged::{NetworkEdit, SmbCategory};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_network, invalid_argument};

const CATEGORIES: Param =
    Param::new("Category", Kind::List(&Kind::Choice(&SmbCategory::NAMES)), "The kinds of traffic.")
        .at(0)
        .from_pipe(Pipe::Property);
const BYTES: Param =
    Param::new("BytesPerSecond", Kind::Size, "The limit in bytes per second, not bits. The minimum is 1MB.")
        .at(1)
        .required();

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-SmbBandwidthLimit",
    synopsis: "Lists the limits that were set on hosts. A cluster's own limit is its SMBBandwidthLimitFactor.",
    signature: &[CATEGORIES, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nInstall-WindowsFeature FS-SMBBW | Out-Null\nSet-SmbBandwidthLimit -Category LiveMigration -BytesPerSecond 750MB\n(Get-SmbBandwidthLimit).Category",
        output: "LiveMigration",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_limits)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-SmbBandwidthLimit",
    synopsis: "Limits one category of a host's SMB traffic. Live migration is limited only if it uses SMB.",
    signature: &[CATEGORIES.required(), BYTES, PASSTHRU, FORCE, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nInstall-WindowsFeature FS-SMBBW | Out-Null\n(Set-SmbBandwidthLimit -Category LiveMigration -BytesPerSecond 750MB -PassThru).BytesPerSecond",
        output: "786432000",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", set_limit)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-SmbBandwidthLimit",
    synopsis: "Removes SMB bandwidth limits.",
    signature: &[CATEGORIES.required(), FORCE, CIM],
    input: Input::Each,
    changes: true,
    confirms: Confirms::Never,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nInstall-WindowsFeature FS-SMBBW | Out-Null\nSet-SmbBandwidthLimit Default 1GB\nRemove-SmbBandwidthLimit Default\n@(Get-SmbBandwidthLimit).Count",
        output: "0",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", |run, host| change_limit(run, host, None))),
    ..WINDOWS_CMDLET
};

fn categories(run: &Invocation<'_>) -> Vec<SmbCategory> {
    let given = run.texts(CATEGORIES.name);
    SmbCategory::ALL
        .into_iter()
        .filter(|it| run.value(CATEGORIES.name).is_none() || given.iter().any(|name| name == it.name()))
        .collect()
}

fn change_limit(
    run: &mut Invocation<'_>,
    host: HostId,
    limit: Option<BitsPerSec>,
) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    categories(run)
        .into_iter()
        .try_for_each(|it| edit_network(run, it.name(), NetworkEdit::SmbLimit(host, it, limit)))
}

fn set_limit(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let bits = run.bytes(BYTES.name).and_then(|bytes| bytes.0.checked_mul(8));
    let too_large = || {
        invalid_argument(
            "SmbLimitUnfit",
            "That limit is too large.",
            "Specify the limit in bytes per second, as in 750MB.",
        )
    };
    change_limit(run, host, Some(BitsPerSec(bits.ok_or_else(too_large)?)))?;
    if run.flag(PASSTHRU.name) { list_limits(run, host) } else { Ok(()) }
}

fn list_limits(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    for category in categories(run) {
        // Reading needs the version and the feature, as removing does.
        run.admit(&NetworkEdit::SmbLimit(host, category, None).into())?;
        let object = run.world().own_smb_limit(host, category).map(|limit| {
            Object::new("SmbBandwidthLimit")
                .with("Category", category.name())
                .with("BytesPerSecond", limit.0 / 8)
                .with("PSComputerName", run.world().host_name(host).as_str())
        });
        run.emit_all(object);
    }
    Ok(())
}
