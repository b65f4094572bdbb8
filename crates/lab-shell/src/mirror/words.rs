//! Builds console lines.

use std::fmt::{Display, Write as _};

pub(crate) use lab_script::help::quoted;
use lab_units::{BitsPerSec, Bytes, HostId, Name};
use lab_world::World;

pub(crate) struct Line(String);

impl Line {
    pub(crate) fn new(cmdlet: &str) -> Line {
        Line(cmdlet.to_string())
    }

    /// A line from finished text.
    pub(crate) fn whole(text: String) -> Line {
        Line(text)
    }

    /// Adds a positional name.
    pub(crate) fn arg(mut self, name: impl AsRef<str>) -> Line {
        let _ = write!(self.0, " {}", word(name.as_ref()));
        self
    }

    /// Adds a positional list of names.
    pub(crate) fn list(mut self, names: &[Name]) -> Line {
        let _ = write!(self.0, " {}", quoted_list(names));
        self
    }

    /// A parameter with a name.
    pub(crate) fn name(self, param: &str, name: impl AsRef<str>) -> Line {
        self.switch(param, true).arg(name)
    }

    /// A parameter with names.
    pub(crate) fn names(self, param: &str, names: &[Name]) -> Line {
        self.switch(param, true).list(names)
    }

    /// A parameter with a value that needs no quotes.
    pub(crate) fn raw(mut self, param: &str, value: impl Display) -> Line {
        let _ = write!(self.0, " -{param} {value}");
        self
    }

    /// A parameter with a number of 64 bits; the console's numbers have a sign.
    pub(crate) fn number(self, param: &str, number: u64) -> Line {
        let signed = number.cast_signed();
        if signed < 0 { self.raw(param, format!("'{signed}'")) } else { self.raw(param, signed) }
    }

    /// Adds a switch if it is on. Its name may come from a link, so anything but a word stays text.
    pub(crate) fn switch(mut self, param: &str, on: bool) -> Line {
        if on {
            let dash = if is_plain(param) { "-" } else { "" };
            let _ = write!(self.0, " {dash}{}", word(param));
        }
        self
    }

    /// Adds `:$false` for a switch that is on by default, if it is off.
    pub(crate) fn unless(mut self, param: &str, on: bool) -> Line {
        if !on {
            let _ = write!(self.0, " -{param}:$false");
        }
        self
    }

    /// Adds `-Cluster` to the line, or to the `(Get-…)` that it begins with.
    pub(crate) fn on_cluster(self, node: impl AsRef<str>) -> Line {
        let said = format!(" -Cluster {}", word(node.as_ref()));
        let mut is_quoted = false;
        let end_of_get = self.0.bytes().position(|byte| {
            is_quoted ^= byte == b'\'';
            byte == b')' && !is_quoted
        });
        match end_of_get.filter(|_| self.0.starts_with('(')) {
            Some(at) => Line(format!("{}{said}{}", &self.0[..at], &self.0[at..])),
            None => Line(self.0 + &said),
        }
    }

    pub(crate) fn done(self) -> String {
        self.0
    }
}

/// A name as one word: bare where nothing in it could be read otherwise.
pub(crate) fn word(name: &str) -> String {
    if is_plain(name) { name.to_string() } else { quoted(name) }
}

/// The hint for an error about a role or VM, whose name may hold any character.
pub(crate) fn show_why_hint(name: &str) -> String {
    format!("Show-LabWhy {} has the details.", quoted(name))
}

fn is_plain(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
}

/// A comma-separated list of quoted names. A single name is quoted only if necessary.
pub(crate) fn quoted_list(names: &[Name]) -> String {
    match names {
        [] => "@()".to_string(),
        [only] => word(only.as_str()),
        several => several.iter().map(|name| quoted(name.as_str())).collect::<Vec<_>>().join(", "),
    }
}

pub(crate) fn hosts(world: &World, hosts: &[HostId]) -> Vec<Name> {
    hosts.iter().map(|host| world.host_name(*host)).collect()
}

/// `4GB`; a plain number where no suffix fits exactly.
pub(crate) fn size(bytes: Bytes) -> String {
    lab_text::bytes_exact(bytes.0)
}

/// `1Gbps`; a plain number of bits per second where no suffix fits exactly.
pub(crate) fn rate(rate: BitsPerSec) -> String {
    let units = [("Gbps", 1_000_000_000), ("Mbps", 1_000_000), ("Kbps", 1_000)];
    let fit = units.into_iter().find(|(_, unit)| rate.0 != 0 && rate.0.is_multiple_of(*unit));
    fit.map_or_else(|| rate.0.to_string(), |(name, unit)| format!("{}{name}", rate.0 / unit))
}

/// `90s`, `1.5s`, `300ms`: exact to the nanosecond.
pub(crate) fn duration(nanos: u64) -> String {
    const SECOND: u64 = 1_000_000_000;
    match nanos {
        0 => "0s".to_string(),
        1..1_000 => format!("{nanos}ns"),
        1_000..SECOND if nanos.is_multiple_of(1_000_000) => format!("{}ms", nanos / 1_000_000),
        1_000..SECOND if nanos.is_multiple_of(1_000) => format!("{}us", nanos / 1_000),
        _ if nanos.is_multiple_of(SECOND) => format!("{}s", nanos / SECOND),
        _ => {
            let fraction = format!("{:09}", nanos % SECOND);
            format!("{}.{}s", nanos / SECOND, fraction.trim_end_matches('0'))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_and_rates_are_formatted_exactly_with_the_shortest_unit() {
        assert_eq!([size(Bytes::gib(4)), size(Bytes(1_500)), size(Bytes(0))], ["4GB", "1500", "0"]);
        assert_eq!([rate(BitsPerSec::giga(1)), rate(BitsPerSec(1_500))], ["1Gbps", "1500"]);
        let printed = [90_000_000_000, 1_500_000_000, 300_000_000, 100_000, 7, 1_000_000_001].map(duration);
        assert_eq!(printed, ["90s", "1.5s", "300ms", "100us", "7ns", "1.000000001s"]);
    }

    #[test]
    fn the_name_of_a_parameter_cannot_become_code() {
        let line = Line::new("New-NetQosPolicy").switch("SMB | Stop-Computer", true).name("$(1)", "A");
        assert_eq!(line.done(), "New-NetQosPolicy 'SMB | Stop-Computer' '$(1)' A");
    }

    #[test]
    fn names_are_quoted_where_they_could_be_misread() {
        let written = ["N1", "Cluster Disk 1", "O'Neill", "O’Neill", "7", "10.0.1.11", ""].map(word);
        let expected = ["N1", "'Cluster Disk 1'", "'O''Neill'", "'O’’Neill'", "'7'", "'10.0.1.11'", "''"];
        assert_eq!(written, expected);
        let names = ["N1".into(), "N2".into()];
        assert_eq!([quoted_list(&names), quoted_list(&names[..1])], ["'N1', 'N2'", "N1"]);
    }
}
