//! One shard of a sweep, as `sweep --for-merge` writes it and `merge` reads it.
//!
//! A shard is lines of JSON: a head that names the sweep, a line for each seed, and an end with their checksum. The
//! lines are ASCII, because Windows PowerShell decodes redirected output with the console's code page. The reader
//! skips all other text, so it also finds a shard in a log with other messages and time stamps.

use crc32fast::Hasher;
use serde::{Deserialize, Serialize};

use crate::args::Seeds;
use crate::input::NamedText;
use crate::output::{self, Error};
use crate::script::Script;
use crate::sweep::{Ending, run_seed};

/// How every line of a shard begins. Inside a JSON string the quotes would be escaped.
const MARK: &str = r#"{"wolfpack":"#;
/// The digests change with the simulator's behaviour, so they distinguish builds with the same version number.
const DIGESTS: &str = include_str!("../../../tests/scenarios/digests.txt");

#[derive(Serialize, Deserialize)]
#[serde(tag = "wolfpack", rename_all = "lowercase")]
enum Line {
    Head(Head),
    Seed(Outcome),
    End { checksum: u32 },
}

/// Identifies the sweep and this shard's part of it.
#[derive(Serialize, Deserialize)]
pub(crate) struct Head {
    version: String,
    pub(crate) script: String,
    pub(crate) script_checksum: u32,
    pub(crate) seeds: Seeds,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Outcome {
    pub(crate) seed: u64,
    pub(crate) exit_code: u8,
    /// The exit code comes from a gap, and not from the script's `exit`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_gap: bool,
    pub(crate) ending: Ending,
}

/// A shard that was read from its head to its end.
pub(crate) struct Shard {
    /// `FILE:LINE` of its head.
    pub(crate) location: String,
    pub(crate) head: Head,
    pub(crate) outcomes: Vec<Outcome>,
}

/// Succeeds even if seeds fail: a scheduler would run a failed shard again, and get the same result.
pub(crate) fn write(script: &mut Script, seeds: Seeds) -> Result<(), Error> {
    let mut sum = Hasher::new();
    let mut print = |line: Line| {
        let text = line.text();
        sum.update(text.as_bytes());
        output::stdout(&text)
    };
    let script_checksum = checksum(&script.identity());
    print(Line::Head(Head { version: version(), script: script.name.clone(), script_checksum, seeds }))?;
    for seed in seeds.each() {
        let (ending, result) = run_seed(script, seed)?;
        let is_gap = matches!(result, Err(Error::Gap));
        let exit_code = result.map_or_else(|error| error.exit_code(), |()| 0);
        print(Line::Seed(Outcome { seed, exit_code, is_gap, ending }))?;
    }
    output::stdout(&Line::End { checksum: sum.finalize() }.text())
}

/// Reads the shards in a file. Fails if there is none, or if one is incomplete or from another version.
pub(crate) fn read(file: &NamedText) -> Result<Vec<Shard>, Error> {
    let numbered = (1..).zip(file.text.lines());
    let mut lines =
        numbered.filter_map(|(number, text)| Some((format!("{}:{number}", file.name), Line::of(text)?)));
    let mut shards = Vec::new();
    while let Some((location, line)) = lines.next() {
        shards.push(read_one(location, line, lines.by_ref().map(|(_, line)| line)).map_err(Error::Other)?);
    }
    if shards.is_empty() {
        let remedy = "save the output of `wolfpack sweep FILE.ps1 --seeds A..B --shard I/N --for-merge`";
        return Err(Error::Other(format!("{} holds no shard; {remedy}", file.name)));
    }
    Ok(shards)
}

/// Unreadable lines were skipped earlier. A wrong checksum or a missing end reveals them.
fn read_one(location: String, first: Line, rest: impl Iterator<Item = Line>) -> Result<Shard, String> {
    let mut sum = Hasher::new();
    sum.update(first.text().as_bytes());
    let Line::Head(head) = first else {
        return Err(format!(
            "{location}: this shard lacks its first line; copy the whole output, or run it again"
        ));
    };
    let name = format!("{location}: shard {}/{}", head.seeds.shard, head.seeds.shards);
    if head.version != version() {
        let versions = format!("wolfpack {}, but this is {}", head.version, version());
        return Err(format!("{name} is from {versions}; run and merge all shards with one version"));
    }
    let mut outcomes = Vec::new();
    for line in rest {
        let text = line.text();
        match line {
            Line::Seed(outcome) => outcomes.push(outcome),
            Line::End { checksum } if checksum == sum.clone().finalize() => {
                return Ok(Shard { location, head, outcomes });
            }
            Line::End { .. } => {
                return Err(format!("{name} has missing or changed lines; copy or run it again"));
            }
            Line::Head(_) => break,
        }
        sum.update(text.as_bytes());
    }
    let last =
        outcomes.last().map_or("before its first seed".into(), |last| format!("after seed {}", last.seed));
    Err(format!("{name} is cut off {last}; wait until it has finished, or run it again"))
}

impl Line {
    fn text(&self) -> String {
        output::ascii_json(&serde_json::to_string(self).expect("it holds only numbers and text")) + "\n"
    }

    /// Uses the last mark, because the next shard may start on the line where the previous one was cut off.
    fn of(text: &str) -> Option<Self> {
        serde_json::Deserializer::from_str(&text[text.rfind(MARK)?..]).into_iter().next()?.ok()
    }
}

fn version() -> String {
    format!("{} (model {:08x})", env!("CARGO_PKG_VERSION"), checksum(DIGESTS))
}

/// The checksum is the same for Windows and Unix line endings.
fn checksum(text: &str) -> u32 {
    crc32fast::hash(text.trim_end().replace('\r', "").as_bytes())
}
