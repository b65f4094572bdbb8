//! Plays a scenario: types its lines, records the answers, and checks every invariant after every line.

use lab_kernel::Record;
use lab_session::{Session, Start};
use lab_shell::Shell;
use lab_view::record;
use lab_world::Event;
use lab_world::invariant::{self, Broken};
use lab_world::preset::Preset;

use super::text::{Block, Scenario};

pub struct Played {
    /// The answers, one for each block.
    pub answers: Vec<Vec<String>>,
    /// The invariants that broke, each with the first line of its block.
    pub broken: Vec<(usize, Broken)>,
    /// The lab at the end.
    pub session: Session,
}

/// Plays all blocks, one after the other, on one console.
pub fn play(scenario: &Scenario) -> Played {
    let mut session = Session::new(Start { preset: Preset::Empty, seed: 0 });
    let (mut shell, mut broken) = (Shell::new(), Vec::new());
    let answers =
        scenario.blocks.iter().map(|block| run_block(block, &mut shell, &mut session, &mut broken)).collect();
    Played { answers, broken, session }
}

fn run_block(
    block: &Block,
    shell: &mut Shell,
    session: &mut Session,
    broken: &mut Vec<(usize, Broken)>,
) -> Vec<String> {
    let seen = LogPosition::of(session);
    let script = block.script.join("\n");
    let mut lines = Vec::new();
    match shell.start(&script) {
        Err(error) => lines.extend(lab_shell::Item::Error(error).lines()),
        Ok(mut run) => {
            while !run.is_done() {
                let output = shell.step(&mut run, session);
                lines.extend(output.iter().flat_map(lab_shell::Item::lines));
                broken.extend(invariant::broken(session.world()).into_iter().map(|one| (block.line, one)));
            }
        }
    }
    let output = lines.iter().map(|line| line.trim_end().to_owned()).filter(|line| !line.is_empty());
    output.chain(seen.events_since(session)).collect()
}

/// The last position read in the log.
struct LogPosition {
    count: usize,
    last: Option<Record<Event>>,
}

impl LogPosition {
    fn of(session: &Session) -> Self {
        Self { count: session.log().len(), last: session.log().iter().next_back().cloned() }
    }

    /// The new events. Omits those from building another start, and returns none after a rewind.
    fn events_since(&self, session: &Session) -> Vec<String> {
        let log = session.log();
        let continues = self.count.checked_sub(1).and_then(|last| log.get(last)) == self.last.as_ref();
        let first = if continues { self.count.max(session.events_at_origin()) } else { log.len() };
        log.iter_from(first).map(|event| record::line(session.world(), event)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answers(text: &str) -> Vec<Vec<String>> {
        play(&Scenario::parse(text).expect("it is well-formed")).answers
    }

    #[test]
    fn variables_persist_between_blocks_and_errors_are_recorded() {
        let answers = answers("# Q\n$a = 20\n$a + 1\n----\n\n$a * 2\nGet-Nonsense\n----\n");
        assert_eq!(answers[0], ["21"]);
        assert_eq!(answers[1][0], "40");
        assert!(
            answers[1][1].starts_with("ERROR: ") && answers[1][1].contains("Get-Nonsense"),
            "{answers:?}"
        );
    }

    #[test]
    fn a_syntax_error_is_reported() {
        let answers = answers("# Q\n1 +\n----\n");
        assert!(answers[0][0].starts_with("ERROR: "), "{answers:?}");
    }
}
