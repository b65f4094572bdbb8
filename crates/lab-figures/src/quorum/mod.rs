//! The figure of quorum: nodes and the witness are lost, or the network is cut, and the votes decide.

mod draw;
mod words;

use std::cell::RefCell;
use std::rc::Rc;

use lab_cluster::ClusterEvent;
use lab_design::{Design, Experiment, Run, Step};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_session::explore::{self, Explorer, Lost};
use lab_stage::drawing::Rect;
use lab_units::{HostId, NodeId, WindowsVersion};
use lab_view::cluster::{Standing, VoteCount, sides};
use lab_view::mark::Mark;
use lab_world::preset::WitnessKind;
use lab_world::{Event, World};

pub(crate) use self::words::vote_words;
use crate::chapters::Chapter;
use crate::controls::{Change, Control, Scale, Settings, Style};
use crate::sheet::Sheet;
use crate::{About, AfterChange, Figure, Reading, designs};

/// The key and label of each voter's control. Its value is the turn in which the voter is lost, or 0 if it stays.
const VOTERS: [(&str, &str); 8] = [
    ("n1", "N1"),
    ("n2", "N2"),
    ("n3", "N3"),
    ("n4", "N4"),
    ("n5", "N5"),
    ("n6", "N6"),
    ("n7", "N7"),
    ("witness-lost", "The witness"),
];
const WITNESS: usize = VOTERS.len() - 1;
/// In the order of [`WitnessKind::ALL`].
const WITNESSES: [(&str, &str); 3] = [("none", "None"), ("disk", "Disk"), ("share", "Share")];
const TIMINGS: [(&str, &str); 2] = [("in-turn", "One by one"), ("at-once", "All at once")];

/// The time before the first blow.
const LEAD: SimDuration = SimDuration::from_secs(2);
/// The time after each blow. Even the loss of a witness is noticed within it.
const SETTLE: SimDuration = SimDuration::from_secs(300);

pub(crate) const ABOUT: About = About {
    name: "quorum",
    manual: "docs/concepts/quorum.html",
    subject: "Quorum",
    title: "How votes keep a cluster running",
    defaults: &[
        ("nodes", 4),
        ("witness", 2),
        ("version", designs::version_value(WindowsVersion::Ws2022)),
        ("cut", 0),
        ("timing", 0),
        ("n1", 0),
        ("n2", 0),
        ("n3", 0),
        ("n4", 0),
        ("n5", 0),
        ("n6", 0),
        ("n7", 0),
        ("witness-lost", 0),
    ],
    examples: &[
        ("All up", &[]),
        ("Even split", &[("cut", 2)]),
        ("Last node", &[("n4", 1), ("n3", 2), ("n2", 3)]),
        (
            "Fixed votes",
            &[("version", designs::version_value(WindowsVersion::Ws2008R2)), ("n4", 1), ("n3", 2), ("n2", 3)],
        ),
    ],
    after_change: AfterChange::ShowEnd,
};

#[derive(Default)]
pub(crate) struct Quorum {
    /// The trials behind the three verdicts, which depend only on the design.
    trials: RefCell<Option<(Design, Rc<RefCell<Explorer>>)>>,
}

/// What happens to the cluster at one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Disruption {
    Loss(Lost),
    /// Between this many nodes and the others.
    Cut(u32),
}

/// A blow, and the votes around it.
struct Round {
    blow: Disruption,
    from: SimTime,
    /// Shortly after the cluster has reacted. It equals `from` if the blow changes no count.
    until: SimTime,
    /// The count of each side at these two times, the strongest first.
    at_failure: Vec<VoteCount>,
    settled: Vec<VoteCount>,
}

impl Round {
    /// The count, at the instant of the blow, of the side that is the strongest afterwards.
    fn survivors_at_failure(&self) -> &VoteCount {
        self.at_failure.iter().find(|side| side.nodes == self.settled[0].nodes).unwrap_or(&self.at_failure[0])
    }
}

struct Votes {
    settings: Settings,
    began: SimTime,
    at_first: Vec<VoteCount>,
    rounds: Vec<Round>,
    trials: Rc<RefCell<Explorer>>,
}

impl Figure for Quorum {
    fn about(&self) -> &'static About {
        &ABOUT
    }

    fn controls(&self, settings: &Settings) -> Vec<Control> {
        let nodes = settings.get("nodes");
        let cut_text = |after| if after == 0 { "none".to_owned() } else { format!("after N{after}") };
        let mut controls = vec![
            Control {
                style: Style::Stepper,
                ..Control::slider("nodes", "Nodes", &[2, 3, 4, 5, 6, 7], |it| it.to_string())
            },
            Control::choice("witness", "Witness", Style::Switch, &WITNESSES),
            designs::version_control(),
            Control::slider("cut", "Network cut", &Vec::from_iter(0..nodes), cut_text),
            Control::choice("timing", "Failures come", Style::Switch, &TIMINGS),
        ];
        controls.extend(VOTERS.iter().enumerate().map(|(voter, (key, label))| {
            let exists = if voter == WITNESS { settings.get("witness") > 0 } else { (voter as u32) < nodes };
            let scale = Scale::Number(|turn| if turn == 0 { "up" } else { "lost" }.to_owned());
            Control {
                key,
                label,
                style: Style::Drawn,
                scale,
                values: (0..=if exists { VOTERS.len() as u32 } else { 0 }).collect(),
            }
        }));
        controls
    }

    fn experiments(&self, settings: &Settings) -> Vec<Experiment> {
        let hosts: Vec<HostId> = (0..settings.get("nodes")).map(HostId).collect();
        let strike = |blow| {
            let hosts = hosts.clone();
            let commands = move |world: &World| match blow {
                Disruption::Loss(lost) => explore::commands(world, lost),
                Disruption::Cut(after) => {
                    designs::cut(&hosts[..after as usize], &hosts[after as usize..]).into()
                }
            };
            [
                Step::then(move |world| commands(world).into_iter().map(Step::Must).collect()),
                Step::Wait(SETTLE),
            ]
        };
        let actions =
            [Step::Wait(LEAD)].into_iter().chain(disruptions_in_order(settings).into_iter().flat_map(strike));
        vec![Experiment::on(chosen_design(settings), actions.collect())]
    }

    fn read(&self, settings: &Settings, runs: &[Run]) -> Box<dyn Reading> {
        let (began, mut session) = (runs[0].began, runs[0].session.clone());
        session.seek(began);
        let (at_first, trials) = (sides(session.world()), self.trials_for(chosen_design(settings), &session));
        let round = |(turn, blow): (u64, Disruption)| {
            let from = began + LEAD + SETTLE * turn;
            session.seek(from);
            let (at_failure, events) = (sides(session.world()), session.log().len());
            let last = from + SETTLE.saturating_sub(SimDuration::from_millis(1));
            session.seek(last);
            let reaction = session.log().iter_from(events).rev().find(|record| changes_votes(&record.event));
            let until = last.min(reaction.map_or(from, |record| record.time) + SimDuration::from_secs(3));
            session.seek(until);
            let settled = sides(session.world());
            Round { blow, from, until: if settled == at_failure { from } else { until }, at_failure, settled }
        };
        let rounds = (0..).zip(disruptions_in_order(settings)).map(round).collect();
        Box::new(Votes { settings: settings.clone(), began, at_first, rounds, trials })
    }
}

impl Quorum {
    fn trials_for(&self, design: Design, lab: &Session) -> Rc<RefCell<Explorer>> {
        let known = self.trials.take().filter(|(known, _)| *known == design).map(|(_, trials)| trials);
        let trials = known
            .unwrap_or_else(|| Rc::new(RefCell::new(Explorer::new(lab).expect("the design is a cluster"))));
        self.trials.replace(Some((design, trials.clone())));
        trials
    }
}

fn chosen_design(settings: &Settings) -> Design {
    let (witness, version) =
        (WitnessKind::ALL[settings.get("witness") as usize], designs::version(settings.get("version")));
    Design { volumes: Vec::new(), ..designs::cluster("N", settings.get("nodes"), witness, version) }
}

/// The voters that are lost, in order.
fn lost_voters(settings: &Settings) -> Vec<usize> {
    let turns = 1..=VOTERS.len() as u32;
    turns
        .flat_map(|turn| (0..VOTERS.len()).filter(move |voter| settings.get(VOTERS[*voter].0) == turn))
        .collect()
}

/// The changes that lose a voter after all others, or bring it back.
fn toggle(settings: &Settings, voter: usize) -> Vec<Change> {
    let mut lost = lost_voters(settings);
    match lost.iter().position(|it| *it == voter) {
        Some(place) => _ = lost.remove(place),
        None => lost.push(voter),
    }
    let turn = |voter| lost.iter().position(|it| *it == voter).map_or(0, |place| place as u32 + 1);
    (0..VOTERS.len()).map(|voter| (VOTERS[voter].0, turn(voter))).collect()
}

/// The losses in their order, and then the cut.
fn disruptions_in_order(settings: &Settings) -> Vec<Disruption> {
    let loss = |voter| if voter == WITNESS { Lost::WITNESS } else { Lost::node(NodeId(voter as u32 + 1)) };
    let losses = lost_voters(settings).into_iter().map(loss);
    let losses: Vec<Lost> = if settings.get("timing") == 0 {
        losses.collect()
    } else {
        losses.reduce(Lost::and).into_iter().collect()
    };
    let cut = Some(settings.get("cut")).filter(|after| *after > 0);
    losses.into_iter().map(Disruption::Loss).chain(cut.map(Disruption::Cut)).collect()
}

fn changes_votes(event: &Event) -> bool {
    let Event::Cluster { note, .. } = event else { return false };
    matches!(
        note,
        ClusterEvent::ViewInstalled { .. }
            | ClusterEvent::VotesAdjusted { .. }
            | ClusterEvent::QuorumLost { .. }
    )
}

fn is_running(sides: &[VoteCount]) -> bool {
    sides[0].standing == Standing::Quorate
}

impl Reading for Votes {
    fn chapters(&self) -> Vec<Chapter> {
        let opening = words::opening_sentence(&self.at_first[0], self.settings.get("nodes"));
        let mut chapters = vec![Chapter::still(SimDuration::ZERO, "All up", Mark::Ok, opening)];
        let mut has_stopped = false;
        for round in &self.rounds {
            let mut add = |time: SimTime, label: &str, mark, sentence| {
                chapters.push(Chapter::still(time.since(self.began), label, mark, sentence));
            };
            let label = words::label(round.blow);
            if has_stopped {
                add(round.until, &label, Mark::Bad, words::after_the_stop(round));
                continue;
            }
            has_stopped = !is_running(&round.settled);
            let mark = if has_stopped { Mark::Bad } else { Mark::Ok };
            if round.until == round.from {
                add(round.from, &label, mark, words::outcome(round));
            } else {
                add(round.from, &label, Mark::Warn, words::at_the_blow(round));
                add(
                    round.until,
                    if has_stopped { "Stopped" } else { "Recount" },
                    mark,
                    words::outcome(round),
                );
            }
        }
        chapters
    }

    fn draw(&self, sheet: &mut Sheet, area: Rect, runs: &[Run], _: Option<&dyn Reading>) {
        draw::draw(sheet, area, self, &runs[0].session);
    }

    fn survey(&mut self) -> bool {
        let mut trials = self.trials.borrow_mut();
        trials.matrix().finished.is_none_or(|losses| losses < 2) && !trials.advance(200)
    }
}
