//! Finds the host that an adapter, a team or a processor belongs to. The usual tables do not name it.

use crate::inventory::forms::console::command;
use crate::inventory::record::{Cell, Record, is_cut};

/// What a file says about hosts outside its records.
pub(in crate::inventory) struct Context {
    /// The offset of each prompt, and the host that its command asks.
    prompts: Vec<(usize, Option<String>)>,
    of_file: Option<String>,
}

impl Context {
    pub(in crate::inventory) fn of<'a>(
        path: &'a str,
        text: &str,
        records: impl Iterator<Item = &'a Record>,
    ) -> Self {
        let offset = |line: &str| line.as_ptr().addr() - text.as_ptr().addr();
        let prompts = text.lines().filter(|line| command(line).is_some());
        let is_local = !prompts.clone().any(is_remote);
        let prompts: Vec<_> = prompts.map(|line| (offset(line), asked_by(line).map(str::to_owned))).collect();
        // Get-SddcDiagnosticInfo has a folder for each node.
        let folder = path.rsplit(['/', '\\']).skip(1).find_map(|folder| folder.strip_prefix("Node_"));
        let of_file = folder.or_else(|| only_host(records).filter(|_| is_local)).map(str::to_owned);
        Self { prompts, of_file }
    }

    pub(in crate::inventory) fn node_of(&self, record: &Record) -> Option<Cell> {
        let at = record.cells.first()?.at;
        let above = &self.prompts[..self.prompts.partition_point(|(start, _)| *start <= at)];
        let asked = above.last().and_then(|(_, host)| host.as_deref());
        let name = own_host(record).or(asked).or(self.of_file.as_deref())?;
        Some(Cell { title: "=node".into(), ..Cell::default().with(name, at) })
    }
}

fn own_host(record: &Record) -> Option<&str> {
    let titles = ["computername", "pscomputername", "systemname", "csname", "node", "host"];
    titles.into_iter().map(|title| record.text(title)).find(|name| is_one_host(name))
}

/// Output from one console is about one host, even if only some of its commands print the name.
fn only_host<'a>(records: impl Iterator<Item = &'a Record>) -> Option<&'a str> {
    let mut hosts = records.filter(|it| super::kind(it).is_some()).filter_map(own_host);
    hosts.next().filter(|first| hosts.all(|other| other.eq_ignore_ascii_case(first)))
}

/// True also if the host is in a variable, or is one of several.
fn is_remote(line: &str) -> bool {
    let line = line.to_lowercase();
    ["]: ps ", " -cim", " -computer", "invoke-command ", "icm "].iter().any(|sign| line.contains(sign))
}

/// From `-CimSession HV1` or `-ComputerName HV1`, or else from the prompt `[HV1]: PS C:\>`.
fn asked_by(line: &str) -> Option<&str> {
    let takes_host = |word: &str| ["-cim", "-computer"].iter().any(|it| word.to_lowercase().starts_with(it));
    let argument = line.split_whitespace().skip_while(|word| !takes_host(word)).nth(1);
    let session = || Some(line.trim_start().strip_prefix('[')?.split_once("]:")?.0);
    argument.map(|it| it.trim_matches(['\'', '"'])).or_else(session).filter(|name| is_one_host(name))
}

fn is_one_host(name: &str) -> bool {
    name.starts_with(char::is_alphanumeric)
        && name.len() < 256
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_.".contains(letter))
        && !name.eq_ignore_ascii_case("localhost")
        && !is_cut(name)
}
