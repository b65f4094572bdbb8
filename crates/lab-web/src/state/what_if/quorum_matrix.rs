//! The quorum matrix: computes it in slices, plays one of its runs in the lab, and undoes that run.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_session::explore::{self, Explorer, Layer, Matrix, Run};
use lab_session::{Entry, Start};
use lab_units::ClusterId;
use lab_world::Command;

use crate::platform::job::Slice;
use crate::state::lab::{Lab, reason};
use crate::widget::button::Reason;

/// Calendar entries handled between checks of the wall clock.
const SLICE: u64 = 256;

/// The matrix and the state of its computation.
#[derive(Default)]
pub struct Exploration {
    explorer: Option<Explorer>,
    matrix: Option<Rc<Matrix>>,
    storage: Vec<(Layer, Rc<Matrix>)>,
    /// The session's start when the computation began.
    start: Option<Start>,
    played: Option<Played>,
}

/// A run of the matrix that was played in the lab.
#[derive(Clone, Debug, PartialEq)]
pub struct Played {
    /// Commands in the journal before it.
    before: usize,
    /// The journal entries of the simulated failure.
    commands: Vec<Entry<Command>>,
    pub run: Run,
}

/// The state that the panel shows.
#[derive(Clone, PartialEq)]
pub struct MatrixNow {
    /// The matrix, as far as it is filled.
    pub matrix: Option<Rc<Matrix>>,
    /// The matrices of the pool and the volumes.
    pub storage: Vec<(Layer, Rc<Matrix>)>,
    /// The progress in thousandths, while the matrix is being computed.
    pub permille: Option<u32>,
    /// The cluster is no longer as it was when the matrix was begun.
    pub is_stale: bool,
    /// The run that was played last, if no command has followed it.
    pub played: Option<Played>,
}

impl MatrixNow {
    /// The cluster's matrix comes first.
    pub(crate) fn layers(&self) -> impl Iterator<Item = (Layer, Rc<Matrix>)> {
        self.matrix.iter().map(|it| (Layer::Cluster, it.clone())).chain(self.storage.iter().cloned())
    }

    /// Whether to compute automatically: there is no matrix, or it is stale and the simulation is paused.
    pub(crate) fn is_due(&self, is_running: bool) -> bool {
        let is_old = self.is_stale && self.played.is_none() && !is_running;
        self.permille.is_none() && (self.matrix.is_none() || is_old)
    }
}

impl Lab {
    pub fn matrix_now(&self, cluster: ClusterId) -> MatrixNow {
        let Exploration { explorer, matrix, storage, .. } = &self.exploration;
        let is_of_other_lab = self.exploration.start != Some(self.session.start());
        if matrix.as_ref().is_some_and(|matrix| is_of_other_lab || matrix.cluster != cluster) {
            return MatrixNow {
                matrix: None,
                storage: Vec::new(),
                permille: None,
                is_stale: false,
                played: None,
            };
        }
        MatrixNow {
            matrix: matrix.clone(),
            storage: storage.clone(),
            permille: explorer.as_ref().map(Explorer::progress_permille),
            is_stale: matrix.as_ref().is_some_and(|matrix| !self.is_current(matrix)),
            played: self.played().cloned(),
        }
    }

    /// Begins the matrix at the present moment.
    ///
    /// # Errors
    /// No node of the cluster answers.
    pub(crate) fn begin_matrix(&mut self, cluster: ClusterId) -> Result<(), Reason> {
        let explorer = Explorer::of(&self.session, cluster).map_err(|refusal| reason(&refusal))?;
        let matrix = Some(Rc::new(explorer.matrix().clone()));
        let storage = explorer.storage().map(|(layer, it)| (layer, Rc::new(it.clone()))).collect();
        self.exploration = Exploration {
            explorer: Some(explorer),
            matrix,
            storage,
            start: Some(self.session.start()),
            played: None,
        };
        Ok(())
    }

    /// Computes for one slice. Returns true while there is more to do.
    pub(crate) fn advance_matrix(&mut self, slice: &Slice) -> bool {
        let Some(explorer) = &mut self.exploration.explorer else { return false };
        let mut is_finished = false;
        while !is_finished && !slice.is_over() {
            is_finished = explorer.advance(SLICE);
        }
        let known = self.exploration.matrix.as_ref().map(|matrix| matrix.finished);
        if known != Some(explorer.matrix().finished) {
            self.exploration.matrix = Some(Rc::new(explorer.matrix().clone()));
        }
        for ((_, known), (_, new)) in self.exploration.storage.iter_mut().zip(explorer.storage()) {
            if known.finished != new.finished {
                *known = Rc::new(new.clone());
            }
        }
        if is_finished {
            self.exploration.explorer = None;
        }
        !is_finished
    }

    /// Stops computing and leaves the matrix incomplete.
    pub(crate) fn stop_matrix(&mut self) {
        self.exploration.explorer = None;
    }

    /// Plays a run of the matrix as ordinary commands, then pauses. First undoes the previous run, if no
    /// command has followed it.
    ///
    /// # Errors
    /// When the cluster is no longer as it was.
    pub(crate) fn play(&mut self, run: &Run) -> Result<(), Reason> {
        self.undo_played_run();
        let matrix = self.exploration.matrix.clone();
        let Some(matrix) = matrix.filter(|matrix| self.is_current(matrix)) else {
            return Err(Reason::new(CHANGED, COMPUTE_AGAIN));
        };
        self.is_running = false;
        let before = self.session.played();
        for step in run {
            let commands = explore::commands(&self.about(matrix.cluster), step.lost);
            for command in commands {
                self.submit(command)?;
            }
            self.session.advance_by(step.took);
            self.console.mirror(&wait_line(step.took));
        }
        let commands = self.session.journal()[before..].to_vec();
        self.exploration.played = Some(Played { before, commands, run: run.clone() });
        Ok(())
    }

    /// Undoes the whole run that was played last, unless another command has followed it.
    pub(crate) fn undo_played_run(&mut self) {
        let commands = self.played().map_or(0, |played| played.commands.len());
        for _ in 0..commands {
            if let Some(entry) = self.session.undo() {
                self.note_command("Undone", &entry.command, 0);
            }
        }
        if commands > 0 {
            self.is_running = false;
            self.exploration.played = None;
        }
    }

    /// The cluster is as it was when the matrix was begun.
    fn is_current(&self, matrix: &Matrix) -> bool {
        let is_same_lab = self.exploration.start == Some(self.session.start());
        is_same_lab && matrix.standing == explore::standing(&self.about(matrix.cluster))
    }

    /// The run played last, while the journal ends with it.
    fn played(&self) -> Option<&Played> {
        let played = self.exploration.played.as_ref()?;
        let journal = self.session.journal();
        let is_last = journal.get(played.before..) == Some(played.commands.as_slice());
        (is_last && self.session.played() == journal.len()).then_some(played)
    }
}

const CHANGED: &str = "The cluster has changed since the table was calculated.";
const COMPUTE_AGAIN: &str = "Press Recalculate.";

/// The console's line for the wait between two losses.
fn wait_line(span: SimDuration) -> String {
    let millis = span.as_millis();
    let text =
        if millis.is_multiple_of(1_000) { format!("{}s", millis / 1_000) } else { format!("{millis}ms") };
    format!("Wait-Lab {text}")
}

#[cfg(test)]
mod tests {
    use lab_session::explore::{Lost, Outcome};
    use lab_units::NodeId;

    use super::*;
    use crate::state::route::Route;

    /// Two nodes and a witness disk, static votes; the matrix is done.
    fn lab() -> Lab {
        crate::state::lab::VERSION.set(Some(lab_units::WindowsVersion::Ws2008R2));
        let mut lab = Lab::open(&Route::Free).expect("a free lab opens");
        assert!(lab.matrix_now(ClusterId::FIRST).is_due(true), "the first one needs no asking");
        lab.begin_matrix(ClusterId::FIRST).unwrap_or_else(|reason| panic!("{reason:?}"));
        let mut explorer = lab.exploration.explorer.take().expect("it was just begun");
        assert!(explorer.advance(u64::MAX));
        lab.exploration.matrix = Some(Rc::new(explorer.matrix().clone()));
        lab
    }

    fn run_of(lab: &Lab, node: u32) -> Run {
        let matrix = lab.exploration.matrix.as_ref().expect("it is done");
        let cell = matrix.cell(Lost { witness: true, ..Lost::node(NodeId(node)) });
        assert_eq!(cell.fate(), Some(Outcome::Dead));
        cell.in_turn.dead_run.clone().expect("it is dead in turn")
    }

    fn console_lines(lab: &Lab) -> Vec<String> {
        lab.console.lines().iter().map(|line| line.text.to_string()).collect()
    }

    #[test]
    fn simulated_failure_uses_ordinary_commands_and_is_undone_in_one_step() {
        let mut lab = lab();
        let (before, run) = (lab.session.digest(), run_of(&lab, 1));
        lab.play(&run).unwrap_or_else(|reason| panic!("{reason:?}"));
        assert_eq!(lab.session.world().answering(), None, "the matrix said so");
        assert_eq!(lab.session.played(), 2, "each loss can be undone by itself");
        let lines = console_lines(&lab);
        assert!(lines.iter().any(|line| line.starts_with("Stop-LabHost HV1 -TurnOff")), "{lines:?}");
        assert!(lines.iter().any(|line| line.starts_with("Wait-Lab 45s")), "{lines:?}");
        let now = lab.matrix_now(ClusterId::FIRST);
        assert!(now.is_stale && now.played.is_some() && !now.is_due(false), "it stays in sight");
        lab.undo_played_run();
        let taken = console_lines(&lab).iter().filter(|line| line.starts_with("Undone: ")).count();
        assert_eq!(taken, 2, "the console says that its lines no longer count");
        assert_eq!(lab.session.digest(), before);
        assert!(!lab.matrix_now(ClusterId::FIRST).is_stale);
    }

    #[test]
    fn new_simulated_failure_replaces_the_previous_one() {
        let mut lab = lab();
        for node in [1, 2] {
            let run = run_of(&lab, node);
            lab.play(&run).unwrap_or_else(|reason| panic!("{reason:?}"));
        }
        assert_eq!(lab.session.played(), 2);
    }

    #[test]
    fn a_user_command_is_not_mistaken_for_an_undone_simulated_failure() {
        let mut lab = lab();
        let run = run_of(&lab, 1);
        lab.play(&run).unwrap_or_else(|reason| panic!("{reason:?}"));
        lab.session.undo();
        lab.submit(Command::CutPower(vec![lab_units::HostId(1)])).expect("it has power");
        assert_eq!(lab.matrix_now(ClusterId::FIRST).played, None);
    }

    #[test]
    fn a_later_command_marks_the_matrix_stale_and_is_not_undone() {
        let mut lab = lab();
        let run = run_of(&lab, 1);
        lab.submit(lab_world::Command::CutPower(vec![lab_units::HostId(1)])).expect("it has power");
        lab.session.advance_by(SimDuration::from_secs(60));
        assert_eq!(lab.play(&run).err().map(|reason| reason.fact.to_string()).as_deref(), Some(CHANGED));
        assert_eq!(lab.session.played(), 1);
        assert!(
            lab.matrix_now(ClusterId::FIRST).is_due(false) && !lab.matrix_now(ClusterId::FIRST).is_due(true)
        );
    }
}
