//! Features of an adapter that are only stored (facts: networks C9). Assumed: every adapter has them, turned off.

use lab_world::upkeep::edit::Owner;

use super::adapter::{DESCRIPTIONS, NAMES, NO_RESTART, driver_object, on_each_driver, store_key};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_host, require, setting};

/// The cmdlets Get, Enable and Disable of a feature.
macro_rules! cmdlets {
    ($noun:literal, $what:literal, $row:expr) => {
        cmdlets!(
            $noun,
            $what,
            $row,
            [concat!("WARNING: The setting ", $noun, " of a host is stored only: the simulation ignores it.");
                2]
        )
    };
    // The outputs are those of the examples of Enable and Disable.
    ($noun:literal, $what:literal, $row:expr, $outputs:expr) => {
        [
            Cmdlet {
                name: concat!("Get-", $noun),
                synopsis: concat!("Shows whether ", $what, " was enabled on adapters."),
                signature: &[NAMES, DESCRIPTIONS, CIM],
                input: Input::Each,
                examples: &[Example {
                    script: concat!(
                        "Use-LabPreset classroom\n(Get-",
                        $noun,
                        " Ethernet -CimSession SEA-SVR1).Enabled"
                    ),
                    output: "False",
                }],
                run: Run::Now(|run| list(run, $row.name)),
                ..WINDOWS_CMDLET
            },
            cmdlets!("Enable", "True", $noun, $what, $row, $outputs[0]),
            cmdlets!("Disable", "False", $noun, $what, $row, $outputs[1]),
        ]
    };
    ($verb:literal, $value:literal, $noun:literal, $what:literal, $row:expr, $output:expr) => {
        Cmdlet {
            name: concat!($verb, "-", $noun),
            synopsis: concat!($verb, "s ", $what, " on adapters. Stored only: the simulation ignores it."),
            signature: &[NAMES, DESCRIPTIONS, NO_RESTART, PASSTHRU, CIM],
            input: Input::Each,
            changes: true,
            examples: &[Example {
                script: concat!(
                    "Use-LabPreset classroom\n",
                    $verb,
                    "-",
                    $noun,
                    " Ethernet -CimSession SEA-SVR1"
                ),
                output: $output,
            }],
            run: Run::Now(|run| set(run, $row.name, $value)),
            ..WINDOWS_CMDLET
        }
    };
}

const RDMA_GAP: &str = "WARNING: Gap in the lab, line 2: The setting NetAdapterRdma of a host is stored only: the simulation ignores it. On Windows, it can change the result.";

pub(super) const RDMA: [Cmdlet; 3] = cmdlets!("NetAdapterRdma", "RDMA", table::ADAPTER_RDMA, [RDMA_GAP, ""]);
pub(super) const QOS: [Cmdlet; 3] = cmdlets!("NetAdapterQos", "Data Center Bridging", table::ADAPTER_QOS);
pub(super) const VMQ: [Cmdlet; 3] = cmdlets!("NetAdapterVmq", "VMQ", table::ADAPTER_VMQ);

pub(crate) fn has_rdma(world: &World, nic: NicId) -> bool {
    is_enabled(world, nic, table::ADAPTER_RDMA.name)
}

fn is_enabled(world: &World, nic: NicId, feature: &str) -> bool {
    world.stored(Owner::Host(world.nics[nic].host), &store_key(world, nic), feature) == Some("True")
}

fn list(run: &mut Invocation<'_>, feature: &'static str) -> Result<(), ErrorRecord> {
    on_each_driver(run, &|run, it| {
        if feature != table::ADAPTER_RDMA.name {
            it.report_if_virtual(run);
        }
        run.emit(
            driver_object(run.world(), it, feature).with("Enabled", is_enabled(run.world(), it.nic, feature)),
        );
        Ok(())
    })
}

fn set(run: &mut Invocation<'_>, feature: &'static str, value: &str) -> Result<(), ErrorRecord> {
    require(run, DESCRIPTIONS.name).or(require(run, NAMES.name))?;
    on_each_driver(run, &|run, it| {
        let stored = setting(&store_key(run.world(), it.nic), feature, value);
        edit_host(run, run.world().nics[it.nic].host, HostEdit::Store(stored))
    })?;
    if run.flag(PASSTHRU.name) { list(run, feature) } else { Ok(()) }
}
