//! A lesson file made from a run: the first commands are its start, and the rest its solution.

use lab_session::Session;
use lab_shell::scenario;

use crate::one_line;

/// Goals are offered for this many VMs and services, and as many volumes. Others can be written into the file.
const MOST_OFFERED: usize = 8;

/// A goal that the author can choose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// What the learner reads.
    pub title: String,
    pub is_chosen: bool,
    check: String,
}

/// The author's input. Numbers stay as text, so that the lesson parser validates them.
#[derive(Clone, Debug, PartialEq, Eq)]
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
}

impl Draft {
    /// The start ends at the moment that the run shows.
    pub fn of(session: &Session) -> Self {
        Self {
            title: "My exercise".into(),
            task: String::new(),
            hints: String::new(),
            help: "always".into(),
            variants: "1".into(),
            goals: offered_goals(session)
                .into_iter()
                .enumerate()
                .map(|(at, (title, check))| Goal { title, check, is_chosen: at == 0 })
                .collect(),
            commands: scenario::steps(session),
            start_ends: session.played(),
        }
    }

    /// The lesson file.
    pub fn text(&self) -> String {
        let block = |kind: &str, body: &str| format!("\n```{kind}\n{body}\n```\n");
        let (start, solution) = self.commands.split_at(self.commands.len().min(self.start_ends + 1));
        let Self { variants, help, .. } = self;
        let title = one_line(&self.title).replace(" # ", " #");
        let mut text = format!(
            "---\nwolfpack: lesson 1\ntitle: {title}\nminutes: 15\nvariants: {variants}\nhints: {help}\n---\n"
        );
        text += &block("start", &self.with_variant_seed(timed_script(start)));
        text += &format!("\n{}\n", self.task.trim());
        let chosen = self.goals.iter().filter(|goal| goal.is_chosen);
        text.extend(chosen.map(|goal| block(&format!("check 1 point: {}", goal.title), &goal.check)));
        text.extend(self.hints.lines().filter(|it| !it.trim().is_empty()).map(|hint| block("hint", hint)));
        text.extend((!solution.is_empty()).then(|| block("solution", &solution_script(solution))));
        text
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

/// The title and the check of each.
fn offered_goals(session: &Session) -> Vec<(String, String)> {
    let (world, mut goals) = (session.world(), Vec::new());
    let services = world.services.values().map(|it| &it.spec.name);
    for name in services.chain(world.vms.values().map(|it| &it.name)).take(MOST_OFFERED) {
        goals.extend([
            (
                format!("{name} survives the loss of its host"),
                format!("{name} survives the loss of host-of {name}"),
            ),
            (format!("{name} runs"), format!("{name} online")),
            (format!("Users reach {name}"), format!("users reach {name}")),
        ]);
    }
    let volumes = world.spaces().into_iter().flat_map(|spaces| &spaces.volumes).filter(|it| !it.is_history());
    for name in volumes.map(|it| it.name.as_str()).take(MOST_OFFERED) {
        let check = format!("(Get-VirtualDisk '{}').HealthStatus -eq 'Healthy'", name.replace('\'', "''"));
        goals.push((format!("{name} is healthy"), check));
    }
    let general = [
        ("The cluster never stops", "quorum kept"),
        ("Nothing is down for more than 5 seconds", "at most 5 seconds lost"),
    ];
    goals.extend(general.map(|(title, check)| (title.into(), check.into())));
    goals
}

/// The commands at their recorded times.
fn timed_script(commands: &[String]) -> String {
    format!("{}\n{}", scenario::NO_WAITS, commands.join("\n"))
}

/// Learners read this one, and a single command needs no timing.
fn solution_script(commands: &[String]) -> String {
    let [only] = commands else { return timed_script(commands) };
    let is_instant =
        |line: &str| line.starts_with("Wait-Lab ") && (line.ends_with("us") || line.ends_with("ms"));
    only.lines().filter(|line| !is_instant(line)).collect::<Vec<_>>().join("\n")
}
