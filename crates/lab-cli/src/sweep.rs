//! `wolfpack sweep`: runs a script with each seed and prints one line per seed.
//!
//! A sweep and a merge of its shards both print from `Ending`, so their output cannot differ.

use std::time::Duration;

use lab_session::Session;
use lab_shell::{ErrorRecord, Object, Value};
use lab_view::availability::availability;
use lab_world::invariant;
use serde::{Deserialize, Serialize};

use crate::args::Seeds;
use crate::interrupt;
use crate::output::{self, Error, JsonArray};
use crate::script::Script;

/// How a run under one seed ended. A sweep and a merge print their lines from this, so they cannot differ.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Ending {
    Played(Figures),
    /// The message without the script's name at its start, because each machine may have its own path.
    Error(String),
}

/// A run's final state, the time that its VMs lost, and the invariants that it broke.
#[derive(Serialize, Deserialize)]
pub(crate) struct Figures {
    digest: String,
    nanos: u64,
    vms: u64,
    /// The sum over all VMs, which can exceed 64 bits of nanoseconds.
    lost: Duration,
    worst: Option<String>,
    worst_availability: Option<String>,
    broken: Vec<String>,
}

/// Runs a script with each seed. Errors are reported after all seeds have run.
pub(crate) fn sweep(script: &mut Script, seeds: Seeds, json: bool) -> Result<(), Error> {
    let name = script.name.clone();
    let (mut rows, mut result) = (Rows::new(&name, json), Ok(()));
    for seed in seeds.each() {
        let (ending, of_seed) = match run_seed(script, seed) {
            Err(stopped @ Error::Stopped(_)) => {
                rows.print(seed, Ending::Error(": the sweep was stopped at this seed".into()))?;
                return rows.end().and(Err(stopped));
            }
            other => other?,
        };
        rows.print(seed, ending)?;
        // A failure in a later seed counts for more than a gap.
        if matches!(result, Ok(()) | Err(Error::Gap)) && of_seed.is_err() {
            result = of_seed;
        }
    }
    rows.end().and(result)
}

/// How the script ends under this seed, and the result that `wolfpack run` would give.
pub(crate) fn run_seed(script: &mut Script, seed: u64) -> Result<(Ending, Result<(), Error>), Error> {
    let failed = |error: &ErrorRecord| {
        let inner = error.file().map(|file| format!(": {file}")).unwrap_or_default();
        Ending::Error(output::format_error(&inner, error).trim_end().to_owned())
    };
    interrupt::set_seed(seed);
    match script.run(seed, |_| Ok(())) {
        Ok(run) => {
            let ending = run.mistake.as_ref().map_or_else(|| Ending::Played(figures(&run.session)), failed);
            Ok((ending, run.result()))
        }
        Err(Error::Script { file, error }) => Ok((failed(&error), Err(Error::Script { file, error }))),
        Err(other) => Err(other),
    }
}

fn figures(session: &Session) -> Figures {
    let ledgers = availability(session.world(), session.log(), session.now());
    let worst = ledgers.iter().max_by_key(|ledger| ledger.lost).filter(|ledger| !ledger.lost.is_zero());
    Figures {
        digest: format!("{:016x}", session.digest()),
        nanos: session.now().as_nanos(),
        vms: ledgers.len() as u64,
        lost: ledgers.iter().map(|ledger| Duration::from_nanos(ledger.lost.as_nanos())).sum(),
        worst: worst.map(|ledger| ledger.name.to_string()),
        worst_availability: worst.map(|ledger| ledger.percent()),
        broken: invariant::broken(session.world()).into_iter().map(|broken| broken.name.to_owned()).collect(),
    }
}

/// The output of a sweep, as text or as JSON.
pub(crate) struct Rows<'a> {
    script: &'a str,
    array: Option<JsonArray>,
}

impl<'a> Rows<'a> {
    /// Errors name the script by this name.
    pub(crate) fn new(script: &'a str, json: bool) -> Self {
        Self { script, array: json.then(JsonArray::default) }
    }

    pub(crate) fn print(&mut self, seed: u64, ending: Ending) -> Result<(), Error> {
        let row = Object::new("LabSweep").with("Seed", seed_value(seed));
        let row = match ending {
            Ending::Error(error) => row.with("Error", format!("{}{error}", self.script)),
            Ending::Played(figures) => row
                .with("Digest", figures.digest)
                .with("Seconds", seconds(figures.nanos.into()))
                .with("VMs", number(figures.vms))
                .with("LostSeconds", seconds(figures.lost.as_nanos()))
                .with("Worst", figures.worst)
                .with("WorstAvailability", figures.worst_availability)
                .with("Broken", Value::from(figures.broken)),
        };
        match &mut self.array {
            Some(array) => array.push(self.script, &Value::from(row)),
            None => output::stdout(&format_properties(&row)),
        }
    }

    pub(crate) fn end(self) -> Result<(), Error> {
        self.array.map_or(Ok(()), JsonArray::end)
    }
}

/// Formats each property that has a value as `Name=value`, always on one line.
fn format_properties(row: &Object) -> String {
    let cells = row.properties().iter().filter(|property| !matches!(property.value, Value::Null));
    let cells = cells.map(|property| format!("{}={}", property.name, property.value)).collect::<Vec<_>>();
    cells.join("  ").lines().map(str::trim).collect::<Vec<_>>().join(" ") + "\n"
}

fn seconds(nanos: u128) -> f64 {
    nanos as f64 / 1e9
}

/// The seed as a number if the console's numbers can hold it, otherwise as text.
fn seed_value(seed: u64) -> Value {
    i64::try_from(seed).map_or_else(|_| seed.to_string().into(), Value::Int)
}

fn number(of: u64) -> i64 {
    i64::try_from(of).unwrap_or(i64::MAX)
}
