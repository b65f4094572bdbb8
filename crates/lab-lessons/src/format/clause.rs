//! The language of checks: short forms for the usual ones, and console lines for all others.

use lab_kernel::SimDuration;
use lab_shell::Shell;
use lab_view::proof::Proof;

use crate::format::lesson::{LessonError, Text};

const FORMS: &str = "NAME online, NAME online on HOST, NAME offline, users reach NAME, NAME not restarted, NAME can move to HOST, HOST can be drained, NAME survives the loss of PART, every VM can move, every VM survives the loss of any host, every VM survives the loss of any cable, at most N seconds lost, NAME lost at most N seconds, quorum kept, quorum lost, quorum of CLUSTER kept, quorum of CLUSTER lost, used TEXT, not used TEXT, used TEXT then used TEXT, back to the first TEXT, back to the last TEXT, at most N commands, after N seconds, refused TEXT, lose PART, wait TIME";

/// One clause of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Clause {
    /// A VM or service runs; on this machine, if one is named.
    Online(String, Option<String>),
    Offline(String),
    /// The VM or service runs, has booted, and has a working network to its users.
    Reached(String),
    /// The VM is on, and its guest has not booted in this step.
    NotRestarted(String),
    /// A live migration of the VM to the host succeeds, or the VM already runs there.
    Movable(String, String),
    Drainable(String),
    Survives(String, Target),
    /// One of the proofs of the Build tab passes.
    Proved(Proof),
    /// Downtime in this step: of one VM or service, or of each.
    LostAtMost(Option<String>, SimDuration),
    /// Of the named cluster, or else of the first.
    QuorumKept(Option<String>),
    QuorumLost(Option<String>),
    /// Whether a command of this step contains the text.
    Used(String, bool),
    /// A command of this step contains the first text, and a later one the second.
    UsedInOrder(String, String),
    /// Takes the copy back to just before a command of this step that contains one of the texts.
    BackTo(Occurrence, Vec<String>),
    CommandsAtMost(usize),
    /// This much time has passed since the last command of this step.
    After(SimDuration),
    /// The last error contains the text.
    Refused(String),
    Lose(Target),
    /// Console lines, none of which may yield false.
    Console(String),
}

impl Clause {
    /// Whether it tries a move or a failure on the copy of the lab, or waits there.
    pub(crate) fn looks_ahead(&self) -> bool {
        match self {
            Self::Movable(..) | Self::Drainable(_) | Self::Survives(..) | Self::Proved(_) | Self::Lose(_) => {
                true
            }
            Self::Console(script) => script.to_lowercase().contains("wait"),
            _ => false,
        }
    }

    /// Whether it reads the commands of the step.
    pub(crate) fn reads_commands(&self) -> bool {
        matches!(self, Self::Used(..) | Self::UsedInOrder(..) | Self::BackTo(..) | Self::CommandsAtMost(_))
    }

    /// Whether it is about a cluster, and does not say which.
    pub(crate) fn implies_cluster(&self) -> bool {
        matches!(
            self,
            Self::QuorumKept(None)
                | Self::QuorumLost(None)
                | Self::Lose(Target::Witness(None))
                | Self::Survives(_, Target::Witness(None))
        )
    }
}

/// Picks one command when several match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Occurrence {
    First,
    Last,
}

/// What a check makes fail on purpose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Host(String),
    HostOf(String),
    AnyHost,
    Witness(Option<String>),
    Network(String),
}

/// The clauses of a check, each with its line.
pub(crate) fn read(test: &Text) -> Vec<(usize, Clause)> {
    let mut clauses = Vec::new();
    for (number, line) in test.lines().filter(|(_, line)| !line.trim().is_empty()) {
        let is_comment = line.trim_start().starts_with('#');
        let forms: Option<Vec<Clause>> =
            line.trim_end_matches(';').split(';').map(parse_short_form).collect();
        match (forms.filter(|_| !is_comment), clauses.last_mut()) {
            (Some(forms), _) => clauses.extend(forms.into_iter().map(|clause| (number, clause))),
            (None, Some((_, Clause::Console(script)))) => *script = format!("{script}\n{line}"),
            (None, _) if is_comment => (),
            (None, _) => clauses.push((number, Clause::Console(line.to_owned()))),
        }
    }
    clauses
}

fn parse_short_form(text: &str) -> Option<Clause> {
    let words: Vec<&str> = text.split_whitespace().collect();
    Some(match words[..] {
        ["quorum", "kept"] => Clause::QuorumKept(None),
        ["quorum", "lost"] => Clause::QuorumLost(None),
        ["quorum", "of", cluster, "kept"] => Clause::QuorumKept(Some(unquoted(cluster))),
        ["quorum", "of", cluster, "lost"] => Clause::QuorumLost(Some(unquoted(cluster))),
        ["every", "VM", "can", "move"] => Clause::Proved(Proof::LiveMove),
        ["every", "VM", "survives", "the", "loss", "of", "any", "host"] => Clause::Proved(Proof::HostLoss),
        ["every", "VM", "survives", "the", "loss", "of", "any", "cable"] => Clause::Proved(Proof::CableLoss),
        ["used", _, ..] => {
            let text = words[1..].join(" ");
            match text.split_once(" then used ") {
                Some((first, second)) => Clause::UsedInOrder(first.to_owned(), second.to_owned()),
                None => Clause::Used(text, true),
            }
        }
        ["back", "to", "the", which @ ("first" | "last"), _, ..] => Clause::BackTo(
            if which == "first" { Occurrence::First } else { Occurrence::Last },
            words[4..].split(|word| *word == "or").map(|text| text.join(" ")).collect(),
        ),
        ["not", "used", _, ..] => Clause::Used(words[2..].join(" "), false),
        ["refused", _, ..] => Clause::Refused(words[1..].join(" ")),
        ["users", "reach", ref name @ ..] => Clause::Reached(parse_name(name)?),
        [ref name @ .., "not", "restarted"] => Clause::NotRestarted(parse_name(name)?),
        [ref name @ .., "can", "move", "to", host] => Clause::Movable(parse_name(name)?, unquoted(host)),
        [ref host @ .., "can", "be", "drained"] => Clause::Drainable(parse_name(host)?),
        ["lose", ref what @ ..] => {
            Clause::Lose(parse_target(what).filter(|target| *target != Target::AnyHost)?)
        }
        ["wait", time] => Clause::Console(format!("Wait-Lab {time}")),
        ["after", time, "second" | "seconds"] => Clause::After(seconds(time)?),
        ["at", "most", count, "command" | "commands"] => Clause::CommandsAtMost(count.parse().ok()?),
        ["at", "most", time, "second" | "seconds", "lost"] => Clause::LostAtMost(None, seconds(time)?),
        [ref name @ .., "lost", "at", "most", time, "second" | "seconds"] => {
            Clause::LostAtMost(Some(parse_name(name)?), seconds(time)?)
        }
        [ref name @ .., "online"] => Clause::Online(parse_name(name)?, None),
        [ref name @ .., "online", "on", host] => Clause::Online(parse_name(name)?, Some(unquoted(host))),
        [ref name @ .., "offline"] => Clause::Offline(parse_name(name)?),
        _ => {
            let (name, rest) = words.split_at(words.iter().position(|word| *word == "survives")?);
            let name = parse_name(name)?;
            let part = match rest.strip_prefix(&["survives", "the", "loss", "of"])? {
                ["its", "host"] => Target::HostOf(name.clone()),
                part => parse_target(part)?,
            };
            Clause::Survives(name, part)
        }
    })
}

/// To the nearest millisecond, because a live migration loses less than a second.
fn seconds(text: &str) -> Option<SimDuration> {
    let seconds: f64 = text.parse().ok().filter(|it| (0.0..=f64::from(u32::MAX)).contains(it))?;
    Some(SimDuration::from_millis((seconds * 1_000.0).round() as u64))
}

/// As in PowerShell, a quote inside quotes may be doubled.
pub(crate) fn unquoted(name: &str) -> String {
    match name.as_bytes() {
        [b'\'', .., b'\''] | [b'"', .., b'"'] => {
            name[1..name.len() - 1].replace(&name[..1].repeat(2), &name[..1])
        }
        _ => name.to_owned(),
    }
}

/// Joins words into a name, unless they look like a console line.
fn parse_name(words: &[&str]) -> Option<String> {
    // As in “SQL1 is online”.
    let words = words.strip_suffix(&["is"]).unwrap_or(words);
    // A dash on its own is part of a name such as “SQL1 - Test”.
    let is_code = words.iter().any(|word| *word != "-" && word.starts_with(['-', '$', '|']));
    (!words.is_empty() && !is_code).then(|| unquoted(&words.join(" ")))
}

fn parse_target(words: &[&str]) -> Option<Target> {
    Some(match words {
        ["any", "host"] => Target::AnyHost,
        ["witness"] | ["the", "witness"] => Target::Witness(None),
        ["witness", "of", cluster] | ["the", "witness", "of", cluster] => {
            Target::Witness(Some(unquoted(cluster)))
        }
        ["host-of", name @ ..] => Target::HostOf(parse_name(name)?),
        ["network", name @ ..] => Target::Network(parse_name(name)?),
        [host] => Target::Host(unquoted(host)),
        _ => return None,
    })
}

/// The error for a short form that shares its line with console code, if the console's `complaint` is about that.
pub(crate) fn mixed_line(script: &Text, complaint: &str) -> Option<LessonError> {
    let is_blamed = |part: &&str| {
        parse_short_form(part).is_some() && part.split_whitespace().next() == complaint.split('\'').nth(1)
    };
    script.lines().find_map(|(line, text)| {
        let form = text.split(';').find(is_blamed)?.trim();
        let message = format!("'{form}' cannot share a line with console code. Put it on a line of its own.");
        Some(LessonError::new(line, "check", message))
    })
}

/// Refuses a line that is neither a short form nor a plausible console line.
pub(crate) fn require_readable(field: &str, test: &Text) -> Result<(), LessonError> {
    for (line, clause) in read(&test.filled(&mut |_| Ok("1".to_owned()))?) {
        let Clause::Console(script) = clause else { continue };
        let is_prose = |text: &str| {
            !text.contains(['$', '(', ')', '{', '}', '#', '|'])
                && !text.split_whitespace().next().is_some_and(|word| word.contains('-'))
        };
        if let Some((line, text)) = (line..).zip(script.lines()).find(|(_, text)| is_prose(text)) {
            let message = if text.contains("lose any host") {
                "'lose' needs one part. Name a host, or write 'NAME survives the loss of any host'."
                    .to_owned()
            } else {
                format!(
                    "'{}' is not understood. Write a console expression on a line of its own, or one of: {FORMS}.",
                    text.trim()
                )
            };
            return Err(LessonError::new(line, field, message));
        }
        Shell::new()
            .start(&script)
            .map_err(|error| crate::judge::console::error_at_line(line, field, &error))?;
    }
    Ok(())
}
