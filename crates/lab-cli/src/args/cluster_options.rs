//! The options that describe a cluster, or change an imported one. The planner's table of fields defines them.

use clap::{Arg, ArgAction, ArgMatches};
use lab_planner::{FIELDS, Field, Options};

use crate::output::Error;

/// Only the plan's own suggestions set it.
const REPAIRS: &str = "repairs";

/// One option for each field.
pub(super) fn args() -> impl Iterator<Item = Arg> {
    FIELDS.iter().filter(|field| field.key != REPAIRS).map(arg)
}

fn arg(field: &'static Field) -> Arg {
    let Field { key, label, takes, example, choices, rate } = field;
    let (value, help) = match *key {
        _ if !choices.is_empty() => ("KIND", format!("{label}: {takes}")),
        "vms" => ("KINDS", "Kinds of VM, each as COUNTxMEMORY; :high, :low and :4cpu may follow".into()),
        "measured" => {
            ("SIZE:TIME", format!("Calibrate the rates by one timed live migration, such as {example}"))
        }
        _ => ("VALUE", format!("{label}, such as {example}")),
    };
    let heading =
        if rate.is_some() || *key == "measured" { "Assumed rates and times" } else { "The cluster" };
    Arg::new(key).long(key).value_name(value).help(help).help_heading(heading).action(ArgAction::Set)
}

pub(super) fn parse(matches: &ArgMatches) -> Result<Options, Error> {
    let mut options = Options::default();
    for Field { key, .. } in &FIELDS {
        if let Ok(Some(text)) = matches.try_get_one::<String>(key) {
            options.set(key, text).map_err(|why| Error::Usage(format!("--{key}: {why}")))?;
        }
    }
    Ok(options)
}
