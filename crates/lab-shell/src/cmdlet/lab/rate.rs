//! The assumed speeds and durations of a lab.

use lab_world::hardware::HardwareEdit;
use lab_world::rates::{Rate, Rates};

use super::common::{self, nothing_to_set};
use super::{seconds, span};
use crate::cmdlet::prelude::*;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabRate",
    synopsis: "Lists the speeds and durations that the lab assumes for migrations, saving, booting and patching.",
    signature: &[Param::new("Name", Kind::List(&Kind::Text), "Only these; wildcards are allowed.").at(0)],
    examples: &[
        Example {
            script: "Get-LabRate | Format-Table Name, Value",
            output: "Name            Value\n----            -----\nMigrationStream 6.4 Gbps\nCompression     8 Gbps\nVMSave          1.2 Gbps\nGuestBoot       30 s\nHostBoot        60 s\nUpdateInstall   5 min",
        },
        Example {
            script: "Get-LabRate HostBoot | Format-List Seconds, Source, Meaning",
            output: "Seconds : 60\nSource  : assumed\nMeaning : The time from power-on of a host until Windows is running.",
        },
    ],
    run: Run::Now(get_rates),
    ..LAB_CMDLET
};

fn get_rates(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all = Rate::ALL.map(|rate| (Name::from(rate.name()), rate));
    for rate in select_by_name(run, "Name", "rate", &all)? {
        run.emit(rate_object(rate, run.world().rates.get(rate)));
    }
    Ok(())
}

const RATE_VIEW: View = table("LabRate", "a rate", &[same("Name"), same("Value"), same("Source")]);

fn rate_object(rate: Rate, value: u64) -> Object {
    let default = Rates::DEFAULT.get(rate);
    let source = if value == default { rate.source().unwrap_or("assumed") } else { "set in this lab" };
    Object::of(&RATE_VIEW)
        .with("Name", rate.name())
        .with("Value", rate.format(value))
        .with("BitsPerSecond", (!rate.is_duration()).then_some(value))
        .with("Seconds", rate.is_duration().then(|| seconds(SimDuration::from_nanos(value))))
        .with("Default", rate.format(default))
        .with("Source", source)
        .with("Meaning", rate.meaning())
}

const fn parameter(rate: Rate) -> Param {
    Param::new(rate.name(), if rate.is_duration() { Kind::Duration } else { Kind::Rate }, rate.meaning())
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabRate",
    synopsis: "Replaces assumed speeds and durations with your own. A migration or boot in progress keeps its old value.",
    signature: &[
        parameter(Rate::MigrationStream),
        parameter(Rate::Compression),
        parameter(Rate::VmSave),
        parameter(Rate::GuestBoot),
        parameter(Rate::HostBoot),
        parameter(Rate::UpdateInstall),
    ],
    changes: true,
    examples: &[Example {
        script: "Set-LabRate -MigrationStream 9Gbps -HostBoot 6m\nGet-LabRate MigrationStream, HostBoot",
        output: "Name            Value  Source\n----            -----  ------\nMigrationStream 9 Gbps set in this lab\nHostBoot        6 min  set in this lab",
    }],
    run: Run::Now(set_rates),
    ..LAB_CMDLET
};

fn set_rates(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let mut changes = Vec::new();
    for rate in Rate::ALL {
        let value = if rate.is_duration() {
            run.duration(rate.name()).map(|given| span(given).map_or(0, SimDuration::as_nanos))
        } else {
            common::rate(run, rate.name()).map(|speed| speed.0)
        };
        if let Some(value) = value {
            // All values are checked first, so that an error changes nothing.
            rate.admit(value).map_err(|refusal| error_of(&refusal))?;
            changes.push((rate, value));
        }
    }
    if changes.is_empty() {
        return Err(nothing_to_set(run));
    }
    for (rate, value) in changes {
        run.carry_out(rate.name(), HardwareEdit::Rate(rate, value).into())?;
    }
    Ok(())
}
