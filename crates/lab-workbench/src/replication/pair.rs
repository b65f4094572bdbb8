//! The buttons of a VM and its replica, as in Hyper-V Manager (facts: replication F1 to F6).

use lab_kernel::SimDuration;
use lab_units::VmId;
use lab_world::command::VmAction;
use lab_world::sites::{Action, Failover, Order, Pair, Settings, Side, State};
use lab_world::{Command, World};

use super::{Offer, failover};
use crate::Part;
use crate::gestures::vms;

/// The seconds between two cycles (facts: replication H8).
pub const FREQUENCIES: [(u32, &str); 3] = [(30, "30 seconds"), (300, "5 minutes"), (900, "15 minutes")];

/// The pair of a primary, a replica or a test VM, with the VM's side.
pub fn pair_of(world: &World, vm: VmId) -> Option<(&Pair, Side)> {
    let model = world.replication()?;
    let tested = || model.pairs().find(|it| it.test == Some(vm));
    let as_replica = model.receiving(vm).or_else(tested).map(|it| (it, Side::Replica));
    as_replica.or_else(|| Some((model.sending(vm)?, Side::Primary)))
}

pub const fn state_words(state: State) -> &'static str {
    match state {
        State::ReadyForInitialReplication | State::WaitingForInitialReplication => {
            "waiting for the initial replication"
        }
        State::InitialReplicationInProgress => "initial replication in progress",
        State::Replicating => "replicating",
        State::PreparedForFailover => "prepared for a planned failover",
        State::FailedOverWaitingCompletion => "failed over",
        State::FailedOver => "failover completed",
        State::Suspended => "paused",
        State::Error => "replication error",
        State::WaitingForStartResynchronize => "resynchronization required",
        State::Resynchronizing => "resynchronizing",
        State::ResynchronizeSuspended => "resynchronization paused",
    }
}

fn at_primary(pair: &Pair, action: Action) -> Command {
    Order::Vm { vm: pair.primary, is_extended: pair.upstream.is_some(), action }.into()
}

fn at_replica(pair: &Pair, action: Action) -> Command {
    Order::on_vm(pair.replica, action).into()
}

/// The primary is sending its last writes for a planned failover, or has sent them.
fn is_handing_over(world: &World, pair: &Pair) -> bool {
    let model = world.replication().filter(|_| pair.upstream.is_none());
    model
        .zip(world.vms.get(pair.primary))
        .is_some_and(|(it, vm)| it.check_start(pair.primary, &vm.name).is_err())
}

pub(super) fn offers(world: &World, pair: &Pair, vm: VmId) -> Vec<Offer> {
    let has_side =
        |side| world.replication().is_some_and(|it| it.pair_with(pair.vm_at(side), side).is_some());
    let mut offers = match pair.failover {
        _ if !has_side(Side::Replica) => Vec::new(),
        Some(failover) => after_failover(world, pair, vm, failover),
        None if has_side(Side::Primary) => {
            failovers(world, pair, vm).into_iter().chain(upkeep(world, pair, vm)).collect()
        }
        None => vec![failover(vm, at_replica(pair, Action::FailOver(None)))],
    };
    let sides = [
        (Side::Primary, at_primary(pair, Action::Remove)),
        (Side::Replica, at_replica(pair, Action::Remove)),
    ];
    // The other side may be lost, so only the removal at this VM must succeed.
    let (own, other): (Vec<_>, Vec<_>) =
        sides.into_iter().filter(|(side, _)| has_side(*side)).partition(|(side, _)| pair.vm_at(*side) == vm);
    if let Some((_, own)) = own.into_iter().next() {
        let remove = Offer::new(Part::Vm(vm), "Remove replication", own.clone(), move |lab| {
            lab.give(own.clone())?;
            let is_whole = other.iter().all(|(_, command)| lab.give(command.clone()).is_ok());
            let extent = if is_whole { "" } else { " on this side only" };
            Ok(format!("Replication was removed{extent}. No VM was deleted."))
        });
        offers.push(remove.rare());
    }
    offers
}

fn failovers(world: &World, pair: &Pair, vm: VmId) -> Vec<Offer> {
    let mut offers = vec![
        planned_failover(world, pair, vm),
        failover(vm, at_replica(pair, Action::FailOver(None))),
        test_failover(pair, vm),
    ];
    offers.extend(is_handing_over(world, pair).then(|| cancel_failover(world, pair, vm)));
    offers
}

/// The buttons that start, pause and adjust the transfers.
fn upkeep(world: &World, pair: &Pair, vm: VmId) -> Vec<Offer> {
    let offer = |label: &str, action, result: &str| {
        let sentence = format!("Replication of {} {result}.", world.vms[pair.primary].name);
        Offer::of_commands(Part::Vm(vm), label, vec![at_primary(pair, action)], sentence)
    };
    let resume = || offer("Resume replication", Action::Resume, "continues");
    let resynchronize =
        || offer("Resynchronize", Action::Resynchronize, "compares both copies, block by block");
    let mut offers = match pair.state(Side::Primary) {
        State::ReadyForInitialReplication => {
            vec![offer("Start initial replication", Action::StartInitialCopy(SimDuration::ZERO), "has begun")]
        }
        State::WaitingForStartResynchronize => vec![resynchronize()],
        State::Suspended => vec![resume(), resynchronize()],
        State::ResynchronizeSuspended | State::Error => vec![resume()],
        _ => vec![offer("Pause replication", Action::Suspend, "is paused")],
    };
    for (seconds, words) in FREQUENCIES {
        let settings = Settings { interval: SimDuration::from_secs(seconds.into()), ..pair.settings };
        if settings != pair.settings {
            let (label, result) =
                (format!("Replicate every {words}"), format!("sends the changes every {words}"));
            offers.push(offer(&label, Action::Set(settings), &result).rare());
        }
    }
    let is_compressed = !pair.settings.is_compressed;
    let (label, result) = if is_compressed {
        ("Turn on compression", "sends the changes compressed")
    } else {
        ("Turn off compression", "sends the changes uncompressed")
    };
    offers.push(offer(label, Action::Set(Settings { is_compressed, ..pair.settings }), result).rare());
    offers
}

fn after_failover(world: &World, pair: &Pair, vm: VmId, failover: Failover) -> Vec<Offer> {
    let mut offers = vec![reversal(world, pair, vm, failover)];
    if !failover.is_complete {
        let complete = vec![at_replica(pair, Action::CompleteFailover)];
        let sentence = "The failover is final, and the other recovery points are deleted.".to_owned();
        offers.push(cancel_failover(world, pair, vm));
        offers.push(Offer::of_commands(Part::Vm(vm), "Complete failover", complete, sentence).rare());
    }
    offers
}

fn test_failover(pair: &Pair, vm: VmId) -> Offer {
    if pair.test.is_some() {
        let (stop, sentence) = (at_replica(pair, Action::CancelFailover), "The test VM is deleted.");
        return Offer::of_commands(Part::Vm(vm), "Stop test failover", vec![stop], sentence.to_owned());
    }
    let start = at_replica(pair, Action::TestFailover(None));
    Offer::new(Part::Vm(vm), "Test failover", start.clone(), move |lab| {
        let test = lab.world().vms.next_id();
        lab.give(start.clone())?;
        let running = vms::start(lab.world(), test).perform(lab)?;
        Ok(format!("{running} The test VM has no network, and replication continues."))
    })
}

/// It stops after the shutdown if the last writes take long, and continues from there when it is pressed again.
pub(crate) fn planned_failover(world: &World, pair: &Pair, vm: VmId) -> Offer {
    let (primary, replica) = (pair.primary, pair.replica);
    let prepare = (!is_handing_over(world, pair)).then(|| at_primary(pair, Action::Prepare));
    let takeover = [Action::FailOver(None), Action::Reverse].map(|action| at_replica(pair, action));
    let must_shut_down =
        world.vm_instance(primary).is_some() && pair.state(Side::Primary) == State::Replicating;
    let check = if must_shut_down {
        Command::Vm { vm: primary, action: VmAction::ShutDown }
    } else {
        prepare.clone().unwrap_or_else(|| takeover[0].clone())
    };
    Offer::new(Part::Vm(vm), "Planned failover", check, move |lab| {
        let name = lab.world().vms[replica].name.clone();
        if must_shut_down {
            vms::shut_down(lab.world(), primary).perform(lab)?;
        }
        prepare.iter().try_for_each(|command| lab.give(command.clone()))?;
        lab.is_worth_watching = true;
        let is_prepared = |world: &World| {
            pair_of(world, primary).is_some_and(|(it, side)| it.state(side) == State::PreparedForFailover)
        };
        if !lab.try_to_wait(&is_prepared) {
            return Ok(format!(
                "{name} is off, and is sending its last writes. Press Planned failover again when they have arrived."
            ));
        }
        takeover.iter().try_for_each(|command| lab.give(command.clone()))?;
        lab.made = Some(Part::Vm(replica));
        let running = vms::start(lab.world(), replica).perform(lab)?;
        Ok(format!("{running} No data was lost, and replication is reversed."))
    })
}

fn cancel_failover(world: &World, pair: &Pair, vm: VmId) -> Offer {
    let is_prepared = pair.failover.is_none() || pair.state(Side::Primary) == State::PreparedForFailover;
    let commands = [
        pair.failover.map(|_| at_replica(pair, Action::CancelFailover)),
        is_prepared.then(|| at_primary(pair, Action::CancelFailover)),
    ];
    let sentence = format!("The replica of {} is off, and the primary may run again.", world.vms[vm].name);
    Offer::of_commands(Part::Vm(vm), "Cancel failover", commands.into_iter().flatten().collect(), sentence)
}

/// After an unplanned failover, the former primary is turned off and overwritten.
pub(crate) fn reversal(world: &World, pair: &Pair, vm: VmId, failover: Failover) -> Offer {
    let (former, serving) = (pair.primary, pair.replica);
    let must_release = !failover.is_planned && !failover.is_primary_released;
    let turn_off = (must_release && world.vms.contains(former) && world.vm_instance(former).is_some())
        .then_some(Command::Vm { vm: former, action: VmAction::TurnOff });
    let commands = [
        must_release.then(|| at_primary(pair, Action::BecomeReplica)),
        Some(at_replica(pair, Action::Reverse)),
        (!failover.is_planned).then(|| at_replica(pair, Action::StartInitialCopy(SimDuration::ZERO))),
    ];
    let commands: Vec<Command> = commands.into_iter().flatten().collect();
    let check = turn_off.clone().unwrap_or_else(|| commands[0].clone());
    Offer::new(Part::Vm(vm), "Reverse replication", check, move |lab| {
        if let Some(turn_off) = &turn_off {
            lab.give(turn_off.clone())?;
            vms::wait_until_off(lab, former)?;
        }
        commands.iter().try_for_each(|command| lab.give(command.clone()))?;
        (lab.made, lab.is_worth_watching) = (Some(Part::Vm(serving)), true);
        let (name, host) =
            (&lab.world().vms[serving].name, lab.world().host_name(lab.world().vm_place(former)));
        Ok(format!(
            "{name} now replicates to {host}. When that copy is complete, Planned failover moves {name} back."
        ))
    })
}
