//! Runs the steps of a case in a console.

use std::fs;
use std::path::Path;

use lab_session::{Session, link};
use lab_shell::highlight::{self, Token};
use lab_shell::{Item, Shell, scenario};

use super::format::{Case, Step};
use crate::support::empty_lab;

/// Names cmdlets that build and change a lab, which must not matter in a comment.
const COMMENT: &str = "<# Use-LabPreset, New-LabHost, Stop-VM #>";

/// How the commands of a case reach the console.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Delivery {
    Typed,
    /// Each command is a script file of its own.
    File,
    FileWithComments,
}

#[derive(Clone, Default)]
pub(super) struct Output {
    /// What the transcript shows.
    pub(super) shown: Vec<String>,
    /// What must not depend on the delivery: everything but warnings, blank lines and the positions of errors.
    pub(super) values: Vec<String>,
}

/// Returns the output of each step, and adds failed checks to `problems`.
pub(super) fn play(
    case: &Case,
    set_ups: &[Case],
    delivery: Delivery,
    problems: &mut Vec<String>,
) -> Vec<Output> {
    let mut outputs = vec![Output::default(); case.steps.len()];
    for run in case.runs() {
        let mut player = Player::new(set_ups, delivery);
        for at in run {
            outputs[at] = player.perform(&case.steps[at]);
        }
        if delivery == Delivery::Typed {
            problems.extend(player.failed_check().map(str::to_owned));
        }
    }
    outputs
}

struct Player<'a> {
    set_ups: &'a [Case],
    delivery: Delivery,
    shell: Shell,
    session: Session,
    checks_replay: bool,
    /// The length of the journal at `check: no change`.
    final_commands: Option<usize>,
}

impl<'a> Player<'a> {
    fn new(set_ups: &'a [Case], delivery: Delivery) -> Self {
        let (shell, session) = (Shell::new(), empty_lab());
        Player { set_ups, delivery, shell, session, checks_replay: false, final_commands: None }
    }

    fn perform(&mut self, step: &Step) -> Output {
        match (step.keyword.as_str(), step.text.as_str()) {
            ("PS>", script) => return self.run(script, true),
            ("do>", script) => return self.run(script, false),
            ("use:", name) => return self.use_set_up(name),
            ("script:", name) => self.copy_script(name),
            ("check:", "replay") => self.checks_replay = true,
            ("check:", "no change") => self.final_commands = Some(self.session.journal().len()),
            ("#" | "differs:", _) => {}
            _ => panic!("unknown step: {}", step.source),
        }
        Output::default()
    }

    fn use_set_up(&mut self, name: &str) -> Output {
        let set_up = self.set_ups.iter().find(|it| it.name == name);
        let mut all = Output::default();
        for step in &set_up.unwrap_or_else(|| panic!("set-ups.txt has no '{name}'")).steps {
            let output = self.perform(step);
            all.shown.extend(output.shown);
            all.values.extend(output.values);
        }
        all
    }

    fn copy_script(&mut self, name: &str) {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/scripts").join(name);
        let text = fs::read_to_string(path).unwrap_or_else(|_| panic!("docs/scripts has no '{name}'"));
        self.shell.put_file(name, &text).expect("the drive has room");
    }

    fn run(&mut self, script: &str, shows_objects: bool) -> Output {
        let (items, gaps) = self.deliver(script);
        let is_shown = |item: &&Item| shows_objects || !matches!(item, Item::Objects { .. });
        let mut shown: Vec<String> = items.iter().filter(is_shown).flat_map(Item::lines).collect();
        // An error does not show whether it is a gap.
        shown.extend((gaps > 0).then(|| format!("[gaps: {gaps}]")));
        let values = items.iter().flat_map(|item| match item {
            Item::Warning(_) => Vec::new(),
            Item::Error(error) => vec![format!("ERROR: {}", error.message)],
            _ => item.lines(),
        });
        let values = values.filter(|line| !line.is_empty()).chain([format!("[gaps: {gaps}]")]);
        Output { shown, values: values.collect() }
    }

    /// Returns what the script prints, and the number of gaps that it meets.
    fn deliver(&mut self, script: &str) -> (Vec<Item>, usize) {
        let started = match self.delivery {
            Delivery::Typed => self.shell.start(script),
            Delivery::File => self.shell.start_file("case.ps1", script, &[]),
            Delivery::FileWithComments => self.shell.start_file("case.ps1", &add_comments(script), &[]),
        };
        let mut run = match started {
            Ok(run) => run,
            Err(error) => return (vec![Item::Error(error)], 0),
        };
        let mut items = Vec::new();
        while !run.is_done() {
            items.extend(self.shell.step(&mut run, &mut self.session));
        }
        // Windows itself treats this cmdlet differently in a file.
        let is_of_delivery =
            |gap: &&lab_shell::Gap| gap.file().is_none() && gap.what().contains("the rest of a script file");
        (items, run.gaps().len() - run.gaps().iter().filter(is_of_delivery).count())
    }

    fn failed_check(&self) -> Option<&'static str> {
        if self.final_commands.is_some_and(|count| count != self.session.journal().len()) {
            return Some("the lab was changed after `check: no change`");
        }
        if !self.checks_replay {
            return None;
        }
        let link = link::encode(&self.session).expect("the run fits a link");
        if !self.is_same_run(&link::open(&link).expect("the link opens").session) {
            return Some("the link gives another run");
        }
        let mut exported = empty_lab();
        Shell::new().run(&scenario::write(&self.session), &mut exported);
        (!self.is_same_run(&exported)).then_some("the exported script gives another run")
    }

    fn is_same_run(&self, other: &Session) -> bool {
        let commands = |it: &Session| Vec::from_iter(it.journal().iter().map(|entry| entry.command.clone()));
        other.digest() == self.session.digest() && commands(other) == commands(&self.session)
    }
}

/// Puts a comment at the start of each block, and one at the end of the script.
fn add_comments(script: &str) -> String {
    let mut quoted = highlight::tokens(script);
    quoted.retain(|(_, token)| matches!(token, Token::String | Token::Variable | Token::Comment));
    let mut text = String::new();
    for (at, character) in script.char_indices() {
        text.push(character);
        if character == '{' && !quoted.iter().any(|(range, _)| range.contains(&at)) {
            text += COMMENT;
        }
    }
    format!("{text}\n{COMMENT}")
}

#[test]
fn comments_are_added_to_blocks_but_not_to_strings() {
    let expected = format!("icm HV1 {{{COMMENT} '{{0}}' -f ${{a}} }}\n{COMMENT}");
    assert_eq!(add_comments("icm HV1 { '{0}' -f ${a} }"), expected);
}
