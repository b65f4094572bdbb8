//! Every short sequence of failures against a guest cluster on its hosts.
//!
//! `lab-cluster/tests/all/model` does this for the cluster service alone. Guests add cases that only the World has: a node
//! that pauses, moves to another host, or is restarted by another cluster. Every invariant must hold at every instant.
//! After each sequence, the repaired clusters must be healthy and the service must answer.

use lab_cluster::{MoveKind, Order};
use lab_kernel::{Engine, Model, SimDuration};
use lab_session::Start;
use lab_units::ClusterId;
use lab_view::service::contrast::Failure;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::{Command, World};

use super::{Campaign, CampaignRun, guarded, scenario};

/// The next move comes before the last one is detected, during the regroup, or after it.
const GAPS: [u64; 3] = [2, 7, 90];

const GUESTS: ClusterId = ClusterId(1);

/// Tries every sequence of up to `depth` moves, and returns their number.
///
/// # Errors
/// The first sequence that fails, as a scenario.
pub fn explore(start: Start, depth: usize) -> Result<u64, String> {
    let mut campaign = Campaign { start, steps: Vec::new(), tamper: None, tail: SimDuration::ZERO };
    let engine = start.preset.start(start.seed);
    guarded(|| explore_sequences(&engine, &mut campaign, depth))
        .map_err(|failure| format!("{}\n{}", failure.by, scenario(&campaign, &failure)))
}

/// After a failure, the campaign holds the moves that led to it.
fn explore_sequences(
    engine: &Engine<World>,
    campaign: &mut Campaign,
    depth: usize,
) -> Result<u64, super::Failure> {
    let mut end = CampaignRun::of(engine.clone());
    end.advance(super::SETTLE)?;
    end.repair()?;
    let gaps: &[u64] = match campaign.steps.len() {
        done if done == depth => &[],
        0 => &[0],
        _ => &GAPS,
    };
    let mut sequences = 1;
    for gap in gaps.iter().copied().map(SimDuration::from_secs) {
        let mut later = CampaignRun::of(engine.clone());
        later.advance(gap)?;
        for command in possible_commands(&later.engine) {
            campaign.steps.push((gap, command.clone()));
            let mut next = CampaignRun::of(later.engine.clone());
            next.step(SimDuration::ZERO, command)?;
            sequences += explore_sequences(&next.engine, campaign, depth)?;
            campaign.steps.pop();
        }
    }
    Ok(sequences)
}

/// The moves that are possible now.
fn possible_commands(engine: &Engine<World>) -> Vec<Command> {
    let world = engine.model();
    let mut moves =
        vec![Command::Inject(Fault { name: "WitnessLost", target: FaultTarget::Witness(GUESTS) })];
    for vm in world.vms.values() {
        let Some((guest, group)) = vm.guest.zip(vm.group) else { continue };
        moves.extend(Failure::ALL.into_iter().filter_map(|blow| blow.against(world, guest)));
        moves.push(Command::Cluster(Order::Move { group, to: None, kind: MoveKind::Quick }));
    }
    moves.extend(
        world.clusters[GUESTS]
            .networks
            .keys()
            .map(|network| Command::CutNetwork { network: *network, between: None }),
    );
    moves.retain(|command| world.admit(engine.now(), command).is_ok());
    moves
}
