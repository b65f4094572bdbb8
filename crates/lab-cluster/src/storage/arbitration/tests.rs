//! Two to three nodes and one disk, command by command.

use lab_units::map::Map;

use lab_units::scsi::Sense;

use super::*;

const GOOD: DiskReply = DiskReply::Status(ScsiStatus::Good);
const CONFLICT: DiskReply = DiskReply::Status(ScsiStatus::ReservationConflict);

/// A disk with the part of SPC-4 that is used here.
#[derive(Default)]
struct Disk {
    keys: Map<NodeId, PrKey>,
    holder: Option<NodeId>,
    gone: bool,
    attention: bool,
}

impl Disk {
    fn answer(&mut self, node: NodeId, command: &DiskCommand) -> DiskReply {
        if self.gone {
            return DiskReply::NoPath;
        }
        if std::mem::take(&mut self.attention) {
            return DiskReply::Status(ScsiStatus::CheckCondition(Sense::REGISTRATIONS_PREEMPTED));
        }
        match command {
            DiskCommand::Register(key) => {
                self.keys.insert(node, *key);
                GOOD
            }
            DiskCommand::Reserve(..) if self.holder.is_none() => {
                self.holder = Some(node);
                GOOD
            }
            DiskCommand::Preempt { victim, .. } => {
                let loser = self.keys.iter().find(|(_, key)| *key == victim).map(|(id, _)| *id);
                let Some(loser) = loser.filter(|_| self.keys.contains_key(&node)) else { return CONFLICT };
                self.keys.remove(&loser);
                if self.holder == Some(loser) {
                    self.holder = Some(node);
                }
                GOOD
            }
            DiskCommand::ReadReservation => DiskReply::Reservation {
                keys: self.keys.values().copied().collect(),
                holder: self.holder.map(|holder| (key_of(holder), RESERVATION)),
            },
            _ => CONFLICT,
        }
    }
}

/// A node that sends its commands to the disk until none is left, and records its other steps.
struct Node {
    id: NodeId,
    reservation: Reservation,
    recorded: Vec<ArbitrationStep>,
}

impl Node {
    fn new(id: u32) -> Self {
        Self { id: NodeId(id), reservation: Reservation::new(NodeId(id)), recorded: Vec::new() }
    }

    fn start(&mut self, disk: &mut Disk, non_defenders: &[u32], challenges: bool) {
        let mut steps = Vec::new();
        self.reservation.start(non_defenders.iter().map(|id| NodeId(*id)).collect(), challenges, &mut steps);
        self.run_steps(disk, steps);
    }

    fn wait(&mut self, disk: &mut Disk) {
        let mut steps = Vec::new();
        self.reservation.on_wait_over(&mut steps);
        self.run_steps(disk, steps);
    }

    fn defend(&mut self, disk: &mut Disk) {
        let mut steps = Vec::new();
        self.reservation.defend(&mut steps);
        self.run_steps(disk, steps);
    }

    fn run_steps(&mut self, disk: &mut Disk, mut steps: Vec<ArbitrationStep>) {
        for round in 0.. {
            let Some(step) = steps.pop() else { return };
            assert!(round < 100, "the commands never stop");
            match step {
                ArbitrationStep::Send(command) => {
                    let reply = disk.answer(self.id, &command);
                    assert!(
                        self.reservation.on_reply(&command, &reply, &mut steps),
                        "the answer to {command:?} is waited for"
                    );
                }
                step => self.recorded.push(step),
            }
        }
    }

    fn take_steps(&mut self) -> Vec<ArbitrationStep> {
        std::mem::take(&mut self.recorded)
    }
}

fn reserving_node(disk: &mut Disk, id: u32) -> Node {
    let mut node = Node::new(id);
    node.start(disk, &[], true);
    assert_eq!(node.take_steps(), [ArbitrationStep::Won]);
    node
}

#[test]
fn unreserved_disk_is_reserved_without_waiting() {
    let mut disk = Disk::default();
    assert!(reserving_node(&mut disk, 1).reservation.is_held());
    assert_eq!(disk.holder, Some(NodeId(1)));
}

#[test]
fn dead_holder_loses_the_disk_after_the_challenge_period() {
    let mut disk = Disk::default();
    reserving_node(&mut disk, 1);
    let mut two = Node::new(2);
    two.start(&mut disk, &[], true);
    assert_eq!(two.take_steps(), [ArbitrationStep::Wait(timing::CHALLENGE)]);
    two.wait(&mut disk);
    assert_eq!((two.take_steps(), disk.holder), (vec![ArbitrationStep::Won], Some(NodeId(2))));
    assert_eq!(disk.keys.len(), 1, "the dead holder's key is gone");
}

#[test]
fn live_holder_defends_its_reservation_against_a_challenger() {
    let mut disk = Disk::default();
    let mut one = reserving_node(&mut disk, 1);
    let mut two = Node::new(2);
    two.start(&mut disk, &[], true);
    one.defend(&mut disk);
    assert_eq!(one.take_steps(), [ArbitrationStep::Safe]);
    two.wait(&mut disk);
    assert_eq!((two.take_steps().pop(), disk.holder), (Some(ArbitrationStep::Lost), Some(NodeId(1))));
}

#[test]
fn of_two_challengers_only_one_wins() {
    let mut disk = Disk::default();
    reserving_node(&mut disk, 1);
    let (mut two, mut three) = (Node::new(2), Node::new(3));
    two.start(&mut disk, &[], true);
    three.start(&mut disk, &[], true);
    two.wait(&mut disk);
    assert_eq!(two.take_steps().pop(), Some(ArbitrationStep::Won));
    three.wait(&mut disk);
    assert_eq!((three.take_steps().pop(), disk.holder), (Some(ArbitrationStep::Lost), Some(NodeId(2))));
}

#[test]
fn challenger_waits_again_if_the_holder_changes() {
    let mut disk = Disk::default();
    reserving_node(&mut disk, 1);
    let mut three = Node::new(3);
    three.start(&mut disk, &[], true);
    disk.keys.remove(&NodeId(1));
    disk.keys.insert(NodeId(2), key_of(NodeId(2)));
    disk.holder = Some(NodeId(2));
    three.wait(&mut disk);
    assert_eq!(
        three.take_steps(),
        [ArbitrationStep::Wait(timing::CHALLENGE), ArbitrationStep::Wait(timing::CHALLENGE)]
    );
    three.wait(&mut disk);
    assert_eq!((three.take_steps(), disk.holder), (vec![ArbitrationStep::Won], Some(NodeId(3))));
}

#[test]
fn cooperating_holder_yields_the_disk_without_a_challenge() {
    let mut disk = Disk::default();
    reserving_node(&mut disk, 1);
    let mut two = Node::new(2);
    two.start(&mut disk, &[1, 2], true);
    assert_eq!((two.take_steps(), disk.holder), (vec![ArbitrationStep::Won], Some(NodeId(2))));
}

#[test]
fn holder_detects_that_its_key_was_preempted() {
    let mut disk = Disk::default();
    let mut one = reserving_node(&mut disk, 1);
    let mut two = Node::new(2);
    two.start(&mut disk, &[], false);
    one.defend(&mut disk);
    assert_eq!((one.take_steps(), one.reservation.is_held()), (vec![ArbitrationStep::Gone], false));
}

#[test]
fn permitted_keys_stay_registered_and_others_are_removed() {
    let mut disk = Disk::default();
    let mut one = reserving_node(&mut disk, 1);
    one.reservation.set_allowed(NodeSet::of(NodeId(2)));
    for id in [2, 3] {
        disk.keys.insert(NodeId(id), key_of(NodeId(id)));
    }
    disk.keys.insert(NodeId(9), PrKey(0xbad));
    one.defend(&mut disk);
    assert_eq!(disk.keys.keys().map(|id| id.0).collect::<Vec<u32>>(), [1, 2]);
}

#[test]
fn command_is_retried_after_unit_attention_and_fails_without_a_path() {
    let mut disk = Disk { attention: true, ..Disk::default() };
    reserving_node(&mut disk, 1);
    disk.gone = true;
    let mut two = Node::new(2);
    two.start(&mut disk, &[], true);
    assert_eq!(two.take_steps(), [ArbitrationStep::Failed]);
}

#[test]
fn reservation_keys_map_one_to_one_to_nodes() {
    let keys: lab_units::map::Set<PrKey> = (1..=64).map(|id| key_of(NodeId(id))).collect();
    assert_eq!(keys.len(), 64);
    assert!((1..=64).all(|id| node_of(key_of(NodeId(id))) == Some(NodeId(id))));
    assert_eq!(node_of(PrKey(7)), None);
}

const READ: ArbitrationStep = ArbitrationStep::Send(DiskCommand::ReadReservation);

/// A reply to PERSISTENT RESERVE IN with the keys of these nodes.
fn reservation_reply(keys: &[u32], holder: u32) -> DiskReply {
    let key = |id: &u32| key_of(NodeId(*id));
    DiskReply::Reservation {
        keys: keys.iter().map(key).collect(),
        holder: (holder > 0).then(|| (key(&holder), RESERVATION)),
    }
}

/// Answers the open commands in turn, sitting out any wait. Returns the steps after the last reply.
fn answer(reservation: &mut Reservation, replies: &[DiskReply]) -> Vec<ArbitrationStep> {
    let mut steps = Vec::new();
    for reply in replies {
        reservation.on_wait_over(&mut steps);
        steps.clear();
        let command = reservation.awaited.clone().expect("a command is open");
        assert!(reservation.on_reply(&command, reply, &mut steps));
    }
    steps
}

#[test]
fn quorum_5_a_challenger_handles_every_race() {
    let (free, own) = (|| reservation_reply(&[1], 0), || reservation_reply(&[1], 1));
    let held_by = |id| reservation_reply(&[1, id], id);
    let illegal =
        DiskReply::Status(ScsiStatus::CheckCondition(Sense { key: 5, ..Sense::REGISTRATIONS_PREEMPTED }));
    let rows: [(&str, &[DiskReply], ArbitrationStep); 10] = [
        ("no reservations", &[illegal], ArbitrationStep::Failed),
        ("registration refused", &[CONFLICT], ArbitrationStep::Lost),
        ("held from an earlier run", &[GOOD, own(), own()], ArbitrationStep::Won),
        ("held after the wait", &[GOOD, held_by(2), own(), own()], ArbitrationStep::Won),
        ("released during the wait", &[GOOD, held_by(2), free(), GOOD, own()], ArbitrationStep::Won),
        (
            "another reserved first",
            &[GOOD, free(), CONFLICT, held_by(2)],
            ArbitrationStep::Wait(timing::CHALLENGE),
        ),
        ("key removed by the holder", &[GOOD, held_by(2), reservation_reply(&[2], 2)], ArbitrationStep::Lost),
        ("another preempted first", &[GOOD, held_by(2), held_by(2), CONFLICT], ArbitrationStep::Lost),
        ("taken away at once", &[GOOD, free(), GOOD, held_by(2)], ArbitrationStep::Lost),
        ("the holder changes twice", &[GOOD, held_by(2), held_by(3), held_by(4)], ArbitrationStep::Lost),
    ];
    for (race, replies, expected) in rows {
        let mut reservation = Reservation::new(NodeId(1));
        reservation.start(NodeSet::EMPTY, true, &mut Vec::new());
        assert_eq!(answer(&mut reservation, replies), [expected], "{race}");
    }
}

#[test]
fn storage_3_a_key_without_the_reservation_is_a_lost_disk() {
    let mut reservation = reserving_node(&mut Disk::default(), 1).reservation;
    reservation.defend(&mut Vec::new());
    assert_eq!(answer(&mut reservation, &[reservation_reply(&[1, 2], 2)]), [ArbitrationStep::Gone]);
}

#[test]
fn storage_6_a_defence_requested_during_another_runs_after_it() {
    let mut reservation = reserving_node(&mut Disk::default(), 1).reservation;
    let mut steps = Vec::new();
    reservation.defend(&mut steps);
    reservation.defend(&mut steps);
    assert_eq!(steps, [READ]);
    assert!(!reservation.is_settled(NodeSet::EMPTY));
    assert_eq!(answer(&mut reservation, &[reservation_reply(&[1], 1)]), [READ]);
    assert_eq!(answer(&mut reservation, &[reservation_reply(&[1], 1)]), [ArbitrationStep::Safe]);
    assert!(reservation.is_settled(NodeSet::EMPTY));
    assert!(!reservation.is_settled(NodeSet::of(NodeId(2))), "the allowed nodes have changed");
}

#[test]
fn quorum_5_an_aborted_attempt_ignores_its_reply_and_keeps_the_disk() {
    let mut reservation = reserving_node(&mut Disk::default(), 1).reservation;
    reservation.start(NodeSet::EMPTY, true, &mut Vec::new());
    reservation.reset();
    assert!(!reservation.on_reply(&DiskCommand::Register(key_of(NodeId(1))), &GOOD, &mut Vec::new()));
    assert!(!reservation.is_settled(NodeSet::EMPTY));
    reservation.resume_holding();
    assert!(reservation.is_held());
}

#[test]
fn unregistered_node_stops_retrying_the_reservation() {
    let (mut reservation, mut steps) = (Reservation::new(NodeId(1)), Vec::new());
    reservation.start(NodeSet::EMPTY, false, &mut steps);
    reservation.on_reply(&DiskCommand::Register(key_of(NodeId(1))), &GOOD, &mut steps);
    let empty = Disk::default().answer(NodeId(1), &DiskCommand::ReadReservation);
    reservation.on_reply(&DiskCommand::ReadReservation, &empty, &mut steps);
    assert_eq!(steps.last(), Some(&ArbitrationStep::Lost));
}
