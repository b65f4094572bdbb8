//! The options that describe a cluster, or change an imported one. The planner's table of fields defines them.

use clap::{Arg, ArgMatches};
use lab_planner::{FIELDS, Field, Options};

use super::grammar::option;
use crate::output::Error;

const NOT_HARDWARE: [&str; 3] = ["repairs", "measured", "era"];
pub(super) const HEADING: &str = "The cluster";

/// One option for each field.
pub(super) fn args() -> impl Iterator<Item = Arg> {
    FIELDS.iter().map(arg)
}

/// The options with which a script or the console starts in such a cluster. They have an `--era` of their own.
pub(super) fn hardware_args() -> impl Iterator<Item = Arg> {
    let fields = FIELDS.iter().filter(|field| field.rate.is_none() && !field.is_for_second_site);
    fields.filter(|field| !NOT_HARDWARE.contains(&field.key)).map(arg)
}

fn arg(field: &'static Field) -> Arg {
    let Field { key, label, takes, example, choices, rate, is_for_second_site } = field;
    let (value, help) = match *key {
        "interval" => ("TIME", format!("{label} of Hyper-V Replica: {takes}")),
        _ if !choices.is_empty() => ("KIND", format!("{label}: {takes}")),
        "vms" => ("KINDS", "Kinds of VM, each as COUNTxMEMORY; :high, :low and :4cpu may follow".into()),
        "repairs" => ("NAMES", format!("Changes that the plan suggests: {takes}")),
        "measured" => {
            ("SIZE:TIME", format!("Calibrate the rates by one timed live migration, such as {example}"))
        }
        _ => ("VALUE", format!("{label}, such as {example}")),
    };
    let heading = if *is_for_second_site {
        "A second site"
    } else if rate.is_some() || *key == "measured" {
        "Assumed rates and times"
    } else {
        HEADING
    };
    option(key, value, "").help(help).help_heading(heading)
}

/// With a preset, `--era` belongs to that preset and is left out.
pub(super) fn parse(matches: &ArgMatches) -> Result<Options, Error> {
    let mut options = Options::default();
    let has_preset = matches.try_contains_id("preset").unwrap_or(false);
    for Field { key, .. } in FIELDS.iter().filter(|field| !has_preset || field.key != "era") {
        if let Ok(Some(text)) = matches.try_get_one::<String>(key) {
            options.set(key, text).map_err(|why| Error::Usage(format!("--{key}: {why}")))?;
        }
    }
    refuse_unused(&options)?;
    Ok(options)
}

/// The form hides the fields that do not apply to a kind of replication, but here the user would expect an effect.
fn refuse_unused(options: &Options) -> Result<(), Error> {
    let Some(kind) = options.get("replication") else { return Ok(()) };
    let is_unused = |field: &&Field| match field.key {
        "replication" => false,
        "interval" => kind != "hyperv",
        _ => field.is_for_second_site && kind == "none",
    };
    match FIELDS.iter().filter(is_unused).find(|field| options.get(field.key).is_some()) {
        Some(field) => Err(Error::Usage(format!("--{} has no effect with --replication {kind}", field.key))),
        None => Ok(()),
    }
}
