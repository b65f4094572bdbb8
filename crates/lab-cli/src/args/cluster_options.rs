//! The options that describe a cluster, or change an imported one. The planner's table of fields defines them.

use clap::{Arg, ArgAction, ArgMatches};
use lab_planner::{FIELDS, Field, Options};

use crate::output::Error;

/// Only the plan's own suggestions set it.
const REPAIRS: &str = "repairs";

const NOT_HARDWARE: [&str; 3] = [REPAIRS, "measured", "era"];
pub(super) const HEADING: &str = "The cluster";

/// One option for each field.
pub(super) fn args() -> impl Iterator<Item = Arg> {
    FIELDS.iter().filter(|field| field.key != REPAIRS).map(arg)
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
    Arg::new(key).long(key).value_name(value).help(help).help_heading(heading).action(ArgAction::Set)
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
    Ok(options)
}
