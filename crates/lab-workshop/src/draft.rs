//! A lesson file made from a run: the first commands are its start, and the rest its solution.

mod form;

use std::cell::LazyCell;
use std::cmp::Reverse;

use lab_explain::last_repaired_failure;
use lab_lessons::selftest::{self, is_met_by_waiting};
use lab_lessons::{Lesson, LessonError};
use lab_session::Session;
use lab_session::link::{Recipe, Sharing};
use lab_shell::scenario;
use lab_text::powershell::quoted;
use serde::{Deserialize, Serialize};

pub use self::form::in_form;
use crate::one_line;

/// Goals are offered for this many VMs and services, and as many volumes of Storage Spaces Direct.
/// Others can be written into the file. The form repeats the number.
const MOST_OFFERED: usize = 8;

const FENCE: &str = "```";

/// How many starts and goals are tried for an exercise that needs work. Each trial plays half an hour of the lab.
const MOST_TRIED: (usize, usize) = (6, 12);

/// How many of the latest commands are tried, to find those that fail.
const MOST_RETYPED: usize = 50;

/// The label of the field [`Draft::start_ends`], which advice refers to.
pub const SETUP_ENDS: &str = "The setup ends after this command";

/// What to do about an exercise that needs no work.
pub fn advice_if_solved() -> String {
    format!(
        "The goals are met at once, or by waiting alone. Under “{SETUP_ENDS}”, choose the last command before your \
         repair, or tick a goal that stays unmet until the fault is repaired."
    )
}

/// A goal that the author can choose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Goal {
    /// What the learner reads.
    pub title: String,
    pub is_chosen: bool,
    check: String,
}

/// The author's input. Numbers stay as text, so that the lesson parser validates them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Draft {
    pub title: String,
    pub task: String,
    /// One hint on each line.
    pub hints: String,
    /// When hints and the solution are shown, in the syntax of the field `hints`.
    pub help: String,
    pub variants: String,
    pub goals: Vec<Goal>,
    /// The preset and each command of the run, with the wait that follows it.
    pub commands: Vec<String>,
    /// The index of the last command that belongs to the start.
    pub start_ends: usize,
    /// In the syntax of the field `solution-cost`.
    pub solution_cost: String,
    /// The indices of the commands that end with an error. They are no part of a repair.
    pub(crate) failed: Vec<usize>,
}

impl Draft {
    /// An imported cluster gets neutral names, because an exercise is passed on.
    pub fn of(session: &Session) -> Self {
        if session.is_imported() {
            return Self::of(&Recipe::shared(session, Sharing::default()).play().session);
        }
        let commands = scenario::steps(session);
        let goals = offered_goals(session, &commands);
        let checks = Vec::from_iter(goals.iter().map(|it| it.1.as_str()));
        let (start_ends, chosen) = suggest_start_and_goal(session, &commands, &checks);
        Self {
            title: "My exercise".into(),
            task: String::new(),
            hints: String::new(),
            help: "always".into(),
            variants: "1".into(),
            goals: goals
                .into_iter()
                .enumerate()
                .map(|(at, (title, check))| Goal { title, check, is_chosen: at == chosen })
                .collect(),
            failed: failed_commands(session, &commands),
            commands,
            start_ends,
            solution_cost: "all".into(),
        }
    }

    /// Numbers the title if one of these lesson files has it, because sets and marks go by the title.
    pub fn avoid_titles_of(&mut self, files: &[String]) {
        let taken: Vec<String> =
            files.iter().filter_map(|text| Some(Lesson::read(text).ok()?.title)).collect();
        let (stem, mut number) = (self.title.clone(), 1);
        while taken.contains(&self.title) {
            number += 1;
            self.title = format!("{stem} {number}");
        }
    }

    /// A copy with only what decides whether it [starts solved](Self::starts_solved), so that typing repeats no trial.
    #[must_use]
    pub fn without_words(&self) -> Self {
        Self { title: "Trial".into(), task: String::new(), hints: String::new(), ..self.clone() }
    }

    /// Whether a learner who does nothing earns its points.
    pub fn starts_solved(&self) -> bool {
        Lesson::read(&self.text()).is_ok_and(|lesson| selftest::is_passed_by_waiting(lesson.into()))
    }

    /// The lesson file.
    pub fn text(&self) -> String {
        let block = |kind: &str, body: &str| format!("\n```{kind}\n{body}\n```\n");
        let (start, solution) =
            (&self.commands[..self.commands.len().min(self.start_ends + 1)], self.repair());
        let Self { variants, help, solution_cost, .. } = self;
        let cost =
            if solution_cost == "none" { String::new() } else { format!("solution-cost: {solution_cost}\n") };
        let title = one_line(&self.title).replace(" # ", " #");
        let mut text = format!(
            "---\nwolfpack: lesson 3\ntitle: {title}\nminutes: 15\nvariants: {variants}\nhints: {help}\n{cost}---\n"
        );
        text += &block("start", &self.with_variant_seed(timed_script(start)));
        text += &format!("\n{}\n", as_prose(self.task.trim()));
        let chosen = self.goals.iter().filter(|goal| goal.is_chosen);
        text.extend(chosen.map(|goal| {
            block(&format!("check 1 point: {}", escape_braces(&goal.title)), &escape_braces(&goal.check))
        }));
        text.extend(
            self.hints
                .lines()
                .filter(|it| !it.trim().is_empty())
                .map(|hint| block("hint", &escape_braces(&hint.replace(FENCE, "`")))),
        );
        text.extend(
            (!solution.is_empty()).then(|| block("solution", &escape_braces(&solution_script(&solution)))),
        );
        text
    }

    /// The commands after the start. Of one that failed, only the wait remains, which an earlier command may need.
    fn repair(&self) -> Vec<&str> {
        let later = self.commands.iter().enumerate().skip(self.start_ends + 1);
        later
            .skip_while(|(at, _)| self.failed.contains(at))
            .map(|(at, command)| match command.split_once('\n') {
                _ if !self.failed.contains(&at) => command,
                lines => lines.map_or("", |(_, wait)| wait),
            })
            .collect()
    }

    /// If there are several variants, the variant's number becomes the seed.
    fn with_variant_seed(&self, start: String) -> String {
        match start.split_once(" -Seed ").filter(|_| self.variants.trim() != "1") {
            Some((before, after)) => {
                format!("{before} -Seed $Variant{}", after.trim_start_matches(char::is_numeric))
            }
            None => start,
        }
    }
}

/// A run also records a command that the lab accepts and that fails later, such as a move over a broken network.
fn failed_commands(session: &Session, commands: &[String]) -> Vec<usize> {
    let fails = |at: &usize| {
        let lab = Session::of(session.start(), session.before_command(at - 1));
        selftest::fails_when_typed(commands[*at].lines().next().unwrap_or_default(), &lab)
    };
    (1..commands.len()).rev().take(MOST_RETYPED).filter(fails).collect()
}

/// The end of the start and the index of a goal, such that the exercise needs work.
fn suggest_start_and_goal(session: &Session, commands: &[String], checks: &[&str]) -> (usize, usize) {
    let (usual, end) = (end_of_start(session), session.journal().len());
    let lab_at = |start_ends: usize| {
        if start_ends < end {
            return Session::of(session.start(), session.before_command(start_ends));
        }
        let mut lab = session.clone();
        lab.seek(lab.horizon());
        lab
    };
    let (last, checks) = (lab_at(end), &checks[..checks.len().min(MOST_TRIED.1)]);
    let is_met_in_the_end =
        Vec::from_iter(checks.iter().map(|it| LazyCell::new(|| is_met_by_waiting(it, &last))));
    // No VM fails over to a paused node, but a drain that has succeeded is work and no fault.
    let ends_drained = commands.last().is_some_and(|it| it.lines().any(is_drain))
        && (0..checks.len()).any(|at| checks[at].contains("DrainStatus") && *is_met_in_the_end[at]);
    // The author has hidden a fault, and has not repaired it.
    if usual == end && !ends_drained && !*is_met_in_the_end[0] {
        return (usual, 0);
    }
    let is_rewound = session.played() < end;
    let others = (0..end).rev().filter(|it| !is_rewound && *it != usual);
    let mut starts = [usual].into_iter().chain(others).filter(|it| *it < end).take(MOST_TRIED.0);
    let repaired = starts.find_map(|start_ends| {
        let lab = lab_at(start_ends);
        let mut goals = (0..checks.len()).filter(|at| *is_met_in_the_end[*at]);
        Some((start_ends, goals.find(|at| !is_met_by_waiting(checks[*at], &lab))?))
    });
    repaired.unwrap_or_else(|| {
        let lab = lab_at(usual);
        (usual, checks.iter().position(|it| !is_met_by_waiting(it, &lab)).unwrap_or(0))
    })
}

/// The moment to which the author has rewound the run. Without one, a repair is taken to be the solution.
fn end_of_start(session: &Session) -> usize {
    let is_rewound = session.played() < session.journal().len();
    let failure = if is_rewound { None } else { last_repaired_failure(session) };
    failure.map_or(session.played(), |index| index + 1)
}

/// Double braces would begin a live value, so they become one that gives them.
fn escape_braces(text: &str) -> String {
    text.replace("{{", "{{ '{{' }}")
}

/// Keeps the task as text. A heading would begin another step, so it becomes a bold paragraph, and a fence with a name
/// would begin a block, so it becomes a plain one.
fn as_prose(task: &str) -> String {
    let (mut lines, mut is_code) = (Vec::<String>::new(), false);
    let is_unclosed = task.lines().filter(|it| is_fence(it)).count() % 2 == 1;
    for line in task.lines().chain(is_unclosed.then_some(FENCE)) {
        match line.strip_prefix("## ") {
            // The reader refuses an empty block.
            _ if is_fence(line) && is_code && lines.last().is_some_and(|it| it == FENCE) => drop(lines.pop()),
            _ if is_fence(line) => lines.push(FENCE.into()),
            Some(heading) if !is_code => lines.push(format!("\n**{}**\n", heading.trim())),
            _ if line.trim_start().starts_with(FENCE) => lines.push(line.replace(FENCE, "`")),
            _ if is_code && line.trim().is_empty() && lines.last().is_some_and(|it| it == FENCE) => (),
            _ => lines.push(line.into()),
        }
        is_code ^= is_fence(line);
    }
    escape_braces(&lines.join("\n"))
}

/// A line that closes its backticks again is inline code.
fn is_fence(line: &str) -> bool {
    line.trim_start().strip_prefix(FENCE).is_some_and(|rest| !rest.contains('`'))
}

/// What to do about a failed test, for an author who sees the form and not the file.
pub fn advice(error: &LessonError) -> Option<String> {
    match error.message.as_str() {
        selftest::PASSED_UNSOLVED => Some(advice_if_solved()),
        selftest::NO_SOLUTION => Some(format!(
            "The exercise has no solution, so the test cannot tell whether its goals can be met. You can hand it out \
             as it is. If you have repaired the fault, choose an earlier command under “{SETUP_ENDS}”. If not, go \
             back to the lab, repair it, and make the exercise again."
        )),
        _ => None,
    }
}

/// Whether one edit has put something else in place of a lesson: its title is gone, and more with it.
pub fn is_replaced(old: &str, new: &str) -> bool {
    let is_gone = |line: &&str| !new.lines().any(|it| it == *line);
    let title = old.lines().find(|line| line.trim_start().to_lowercase().starts_with("title"));
    title.as_ref().is_some_and(is_gone) && old.lines().filter(is_gone).nth(1).is_some()
}

/// The title and the check of each.
fn offered_goals(session: &Session, commands: &[String]) -> Vec<(String, String)> {
    let (world, mut goals) = (session.world(), Vec::new());
    let services = world.services.values().map(|it| it.spec.name.as_str());
    for name in last_named(services.chain(world.vms.values().map(|it| it.name.as_str())), commands) {
        // A word in a name may also be a word of a check.
        let it = if name.contains(' ') { format!("'{name}'") } else { name.to_owned() };
        goals.extend([
            (
                format!("{name} survives the loss of its host"),
                format!("{it} survives the loss of host-of {it}"),
            ),
            (format!("{name} runs"), format!("{it} online")),
            (format!("Users reach {name}"), format!("users reach {it}")),
        ]);
    }
    let volumes = world.spaces().into_iter().flat_map(|spaces| &spaces.volumes).filter(|it| !it.is_history());
    for name in last_named(volumes.map(|it| it.name.as_str()), commands) {
        let check = format!("(Get-VirtualDisk {}).HealthStatus -eq 'Healthy'", quoted(name));
        goals.push((format!("{name} is healthy"), check));
    }
    for host in world.hosts.with_guests().ids() {
        let name = world.host_name(host);
        let drain = format!("Suspend-ClusterNode {name} -Drain");
        let cluster = world.cluster_of(host).and_then(|it| world.clusters.get(it));
        if let Some(cluster) = cluster.filter(|_| commands.iter().any(|it| it.contains(&drain))) {
            let node = format!("Get-ClusterNode {name} -Cluster '{}'", cluster.name);
            // A drain leaves the VMs behind that are no roles. A host that is off gives an error, and runs none.
            let vms = format!("Get-VM -ComputerName {name} -ErrorAction Ignore | ? State -eq 'Running'");
            let has_vms = world.vm_of(host).is_none() && !world.vms.is_empty();
            let is_empty = if has_vms { format!("\n@({vms}).Count -eq 0") } else { String::new() };
            let may_keep_vms = has_vms && world.vms.values().any(|vm| vm.group.is_none());
            let and_empty = if may_keep_vms { " and runs no VM" } else { "" };
            goals.extend([
                (format!("{name} can be drained{and_empty}"), format!("{name} can be drained{is_empty}")),
                (
                    format!("{name} is drained{and_empty}"),
                    format!("({node}).DrainStatus -eq 'Completed'{is_empty}"),
                ),
                (format!("{name} is up and not paused"), format!("({node}).State -eq 'Up'")),
            ]);
        }
    }
    if world.clusters.len() > 1 {
        let names = world.clusters.values().map(|it| &it.name);
        goals.extend(names.map(|name| (format!("{name} never stops"), format!("quorum of {name} kept"))));
    } else {
        goals.push(("The cluster never stops".into(), "quorum kept".into()));
    }
    goals.push(("Nothing goes down for more than 5 seconds".into(), "at most 5 seconds lost".into()));
    goals
}

/// The names to offer. The fault and its repair are at the end of the run, so what they name comes first.
fn last_named<'a>(names: impl Iterator<Item = &'a str>, commands: &[String]) -> Vec<&'a str> {
    // With a space around each word, VM1 is not found in VM10.
    let words = |text: &str| {
        format!(" {} ", one_line(&text.replace(|it: char| !it.is_alphanumeric() && it != '-', " ")))
    };
    let commands: Vec<String> = commands.iter().map(|it| words(it)).collect();
    let mut names: Vec<&str> = names.collect();
    names.sort_by_cached_key(|name| {
        let name = words(name);
        Reverse(commands.iter().rposition(|command| command.contains(&name)))
    });
    names.truncate(MOST_OFFERED);
    names
}

/// The commands at their recorded times.
fn timed_script(commands: &[String]) -> String {
    format!("{}\n{}", scenario::BEGIN_REPLAY, commands.join("\n"))
}

/// Learners read this one, so each command waits for itself, as it does when it is typed.
fn solution_script(commands: &[&str]) -> String {
    let lines: Vec<&str> = commands.iter().flat_map(|it| it.lines()).collect();
    let plain = |(number, line): (usize, &&str)| match seconds_of_wait(line) {
        Some(0) => None,
        // After the last command, the lab runs on by itself for a while.
        Some(..60) if number == lines.len() => None,
        Some(seconds) => Some(format!("Wait-Lab {seconds}s")),
        None => Some((*line).to_owned()),
    };
    let kept: Vec<String> = (1..).zip(&lines).filter_map(plain).collect();
    let ends_with_drain = kept.last().is_some_and(|it| is_drain(it));
    kept.join("\n") + if ends_with_drain { " -Wait" } else { "" }
}

fn is_drain(line: &str) -> bool {
    line.starts_with("Suspend-ClusterNode ") && line.contains(" -Drain")
}

/// Rounded up from a tenth on; one that is written in smaller units is 0. `None` for another command.
fn seconds_of_wait(line: &str) -> Option<u64> {
    let number = line.strip_prefix("Wait-Lab ")?.strip_suffix('s')?;
    if number.ends_with(['n', 'u', 'm']) {
        return Some(0);
    }
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    Some(whole.parse::<u64>().ok()? + u64::from(!fraction.starts_with('0')))
}
