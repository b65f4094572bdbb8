//! Runs a lesson's checks. Every check works on a copy, so it may cut the power and wait to see what survives.

mod downtime;

use std::borrow::Cow;

use lab_kernel::SimTime;
use lab_session::{Entry, Session};
use lab_shell::help::quoted;
use lab_shell::{ErrorRecord, Outcome, Value};
use lab_units::{HostId, Name, VmId};
use lab_view::availability::Ledger;
use lab_view::proof;
use lab_view::service::contrast::WATCHED;
use lab_view::text::span;
use lab_view::vm::{VmState, vm_state};
use lab_world::fault::{Fault, FaultTarget};
use lab_world::{Command, World};

use crate::format::clause::{self, Clause, Occurrence, Target};
use crate::format::condition::ADVICE;
use crate::format::lesson::{LessonError, Text};
use crate::judge::allowance::{self, Edition};
use crate::judge::console::{Console, error_at_line, first_error};
use crate::judge::journal::{RecordedLine, describe_banned_command, describe_early_command, describe_trial};

/// Success, or the reason for failure. The reason is empty if the check's title is enough.
pub(crate) type Verdict = Result<(), String>;

/// Why a goal that rests on `$null` or an empty list stays open.
pub(crate) const MISSING_VALUE: &str = "Something that this goal measures does not exist in the lab.";

/// Evaluates checks and live values against the lab of the current step.
#[derive(Clone, Copy)]
pub(crate) struct Checker<'a> {
    console: &'a Console,
    session: &'a Session,
    /// The commands of this step.
    commands: &'a [Entry<Command>],
    step_start: &'a Session,
    last_error: &'a str,
    /// This is the second try of [`Edition::eases_limits`].
    has_allowance: bool,
    /// See [`Edition::requires_values`].
    requires_values: bool,
    edition: Edition,
}

impl<'a> Checker<'a> {
    /// `step_start` is the lab at the start of the step.
    pub(crate) fn new(
        console: &'a Console,
        edition: Edition,
        step_start: &'a Session,
        session: &'a Session,
        last_error: &'a str,
    ) -> Self {
        let played = &session.journal()[..session.played()];
        let earlier = step_start.journal()[..step_start.played()]
            .iter()
            .zip(played)
            .take_while(|(a, b)| a == b)
            .count();
        Self {
            console,
            session,
            commands: &played[earlier..],
            step_start,
            last_error,
            has_allowance: false,
            requires_values: edition.requires_values(),
            edition,
        }
    }

    /// Downtime counts from the step's first command on.
    fn since(&self) -> SimTime {
        self.commands.first().map_or(self.session.now(), |entry| entry.time)
    }

    /// The commands of this step as `used` reads them.
    pub(crate) fn recorded_lines(&self) -> Vec<RecordedLine> {
        self.console.recorded.borrow_mut().since(self.session, self.first_place())
    }

    /// Where this step begins in the journal.
    fn first_place(&self) -> usize {
        self.session.played() - self.commands.len()
    }

    /// A text with its live values.
    pub(crate) fn fill(&self, text: &Text) -> Result<Text, LessonError> {
        text.filled(&mut |expression| {
            if let Some(name) = expression.text.strip_prefix("lost ") {
                return self.describe_downtime(expression.line, &clause::unquoted(name));
            }
            let (outcome, lacks_value) =
                self.console.measure("live value", &expression, &mut self.session.clone())?;
            self.console.require_set_variables("live value", &expression, self.session)?;
            match (authors_mistake(&outcome), first_error(&outcome)) {
                (Some(mistake), _) => Err(error_at_line(expression.line, "live value", mistake)),
                (None, Some(error)) if self.console.is_strict && error.id == "PropertyNotModelled" => {
                    Err(error_at_line(expression.line, "live value", error))
                }
                // The learner may have removed the object, or stopped the cluster.
                (None, Some(_)) => Ok("?".to_owned()),
                // A variable that only some variants set stays empty.
                (None, None) if lacks_value && self.requires_values && !outcome.values().is_empty() => {
                    Ok("?".to_owned())
                }
                (None, None) => {
                    Ok(outcome.values().iter().map(Value::to_string).collect::<Vec<_>>().join(", "))
                }
            }
        })
    }

    fn describe_downtime(&self, line: usize, name: &str) -> Result<String, LessonError> {
        match (self.worst_loss(self.session, Some(name)), running_hosts(self.session.world(), name)) {
            (Some((lost, _)), _) => Ok(span(lost)),
            (None, Err(why)) if self.console.is_strict => Err(LessonError::new(line, "live value", why)),
            (None, _) => Ok("?".to_owned()),
        }
    }

    /// Whether the `when` of a wrong way holds. Unlike a goal, it may be about something that the learner has left out.
    pub(crate) fn recognises(&self, when: &Text) -> Result<bool, LessonError> {
        Ok(Self { requires_values: false, ..*self }.test(when)?.is_ok())
    }

    /// Goes through the clauses of a check up to the first that is not met.
    pub(crate) fn test(&self, test: &Text) -> Result<Verdict, LessonError> {
        let mut copy = self.session.frozen();
        let clauses = clause::read(&self.fill(test)?);
        let mut lost = Vec::new();
        for (at, (line, clause)) in clauses.iter().enumerate() {
            if let Clause::Lose(target) = clause {
                lost.extend(failure_commands(copy.world(), target).into_iter().flatten().map(|it| it.0));
            }
            if let Err(why) = self.test_clause(*line, clause, at + 1 == clauses.len(), &mut copy)? {
                if let Some(harm) = clauses[at..].iter().find_map(|it| self.already_broken_limit(&it.1)) {
                    return Ok(Err(harm));
                }
                if let Some(haste) = clauses[..at].iter().rev().find_map(|it| self.haste(&it.1)) {
                    return Ok(Err(if self.console.is_strict { format!("{haste} {why}") } else { haste }));
                }
                let is_of_copy = !why.is_empty() && copy.played() > 0;
                // The other clauses say themselves what they have tried.
                let only_looks = matches!(
                    clause,
                    Clause::Online(..) | Clause::Reached(_) | Clause::LostAtMost(..) | Clause::QuorumKept(_)
                );
                return Ok(Err(match (is_of_copy, lost.is_empty()) {
                    (false, _)
                        if only_looks
                            && !why.is_empty()
                            && clauses[at..].iter().any(|it| matches!(it.1, Clause::Lose(_))) =>
                    {
                        format!("{why} You do not need to cause the failure: it is tested on a copy.")
                    }
                    (false, _) => why,
                    (true, true) => match describe_trial(&copy).filter(|_| only_looks) {
                        Some(trial) => format!("Tested on a copy, {trial}: {why}"),
                        None => format!("Tested on a copy: {why}"),
                    },
                    (true, false) => {
                        format!("Tested on a copy that lost {}: {why}", lab_view::text::listed(lost))
                    }
                }));
            }
        }
        Ok(Ok(()))
    }

    /// The command of this step that `back to` means, with its place in the journal.
    fn command_with(&self, which: Occurrence, texts: &[String]) -> Option<(usize, RecordedLine)> {
        let lines = self.recorded_lines().into_iter().enumerate();
        let mut found = lines.filter(|(_, line)| texts.iter().any(|text| line_mentions(line, text)));
        let (at, line) = if which == Occurrence::First { found.next() } else { found.next_back() }?;
        Some((self.first_place() + at, line))
    }

    /// The reason if a clause after this one is not met. That clause's own reason would be about the past.
    fn haste(&self, clause: &Clause) -> Option<String> {
        let Clause::BackTo(which, texts) = clause else { return None };
        Some(describe_early_command(*which, &self.command_with(*which, texts)?.1.text))
    }

    /// A limit that the learner's own lab has broken. No repair meets it now, and no test on a copy is to blame.
    fn already_broken_limit(&self, clause: &Clause) -> Option<String> {
        let Clause::LostAtMost(name, most) = clause else { return None };
        let (lost, who) = self.worst_loss(self.session, name.as_deref()).filter(|(lost, _)| lost > most)?;
        let advice = if unavailable_names(self.step_start).iter().any(|it| it.is(&who)) {
            "It was already down at the start, and the time counts from your first change. Start this step again."
        } else {
            "Undo what caused that, or start this step again."
        };
        Some(format!("{who} was down for {} in this step. {advice}", span(lost)))
    }

    /// Whether a check that sets a limit on time is met once the changes of the rules are allowed for.
    pub(crate) fn passes_with_allowance(&self, test: &Text) -> Result<bool, LessonError> {
        let applies = self.edition.eases_limits()
            && clause::read(test).iter().any(|(_, clause)| allowance::applies_to(clause));
        Ok(applies && Self { has_allowance: true, ..*self }.test(test)?.is_ok())
    }

    fn test_clause(
        &self,
        line: usize,
        clause: &Clause,
        is_last: bool,
        copy: &mut Session,
    ) -> Result<Verdict, LessonError> {
        let world = copy.world();
        Ok(match clause {
            Clause::Online(name, host) => check_online(world, name, host.as_deref()),
            Clause::Offline(name) => running_hosts(world, name).and_then(|places| met_if(places.is_empty())),
            Clause::Reached(name) if !self.edition.looks_ahead() => check_reached(copy, name),
            Clause::Reached(name) => check_reached(copy, name).and_then(|()| {
                let later =
                    self.after_stall(copy, Some(name)).map_or(Ok(()), |later| check_reached(&later, name));
                later.map_err(|_| lab_explain::stalled(world).unwrap_or_default())
            }),
            Clause::NotRestarted(name) => self.check_not_restarted(copy, name),
            Clause::Movable(name, host) => self.check_movable(line, name, host, copy)?,
            Clause::Drainable(host) => self.check_drainable(line, host, copy)?,
            Clause::Survives(name, target) => check_survives(copy, name, target, !self.has_allowance),
            Clause::Proved(proof) => {
                let verdict = proof::Proving::new(copy, *proof).finish();
                if verdict.has_passed { Ok(()) } else { Err(verdict.sentence) }
            }
            Clause::LostAtMost(name, most) => match self.worst_loss(copy, name.as_deref()) {
                Some((lost, who)) if lost > *most => Err(format!("{who} was down for {}.", span(lost))),
                Some(_) if !self.edition.looks_ahead() => Ok(()),
                Some(_) => self
                    .check_back_in_time(copy, name.as_deref(), *most)
                    .and_then(|()| self.check_rest_of_drain(copy, name.as_deref(), *most)),
                None => name.as_ref().map_or(Ok(()), |name| running_hosts(world, name).and(met_if(false))),
            },
            Clause::QuorumKept(cluster) => {
                world_of_cluster(world, cluster).and_then(|world| self.quorum_kept(copy, &world))
            }
            Clause::QuorumLost(cluster) => world_of_cluster(world, cluster).and_then(|world| {
                if world.cluster().is_none() && self.requires_values {
                    return Err(MISSING_VALUE.to_owned());
                }
                met_if(world.database().is_none())
            }),
            Clause::Used(text, wanted) => {
                let lines = self.recorded_lines();
                match lines.iter().position(|line| line_mentions(line, text)) {
                    Some(at) if !wanted => {
                        Err(describe_banned_command(self.session, self.first_place() + at, &lines[at].text))
                    }
                    found => met_if(found.is_some() == *wanted),
                }
            }
            Clause::UsedInOrder(first, second) => {
                let mut lines = self.recorded_lines().into_iter();
                met_if(
                    lines.any(|line| line_mentions(&line, first))
                        && lines.any(|line| line_mentions(&line, second)),
                )
            }
            Clause::BackTo(which, texts) => {
                self.command_with(*which, texts).map_or(met_if(false), |(place, _)| {
                    *copy = Session::of(self.session.start(), self.session.before_command(place)).frozen();
                    Ok(())
                })
            }
            Clause::CommandsAtMost(most) if self.commands.len() <= *most => Ok(()),
            Clause::CommandsAtMost(_) => Err(format!(
                "Changes in this step: {}. One line or click can make several.",
                self.commands.len()
            )),
            Clause::After(time) => {
                met_if(self.commands.last().is_some_and(|last| copy.now().since(last.time) >= *time))
            }
            Clause::Refused(text) => met_if(contains_ignoring_case(self.last_error, text)),
            Clause::Lose(target) => failure_commands(world, target).map(|losses| {
                losses.into_iter().for_each(|(_, loss)| copy.replay(loss));
                if self.has_allowance {
                    copy.advance_by(allowance::LONGER_DETECTION);
                }
            }),
            Clause::Console(script) if self.has_allowance => {
                self.test_script(&Text::at(line, &allowance::rewrite_script(script)), is_last, copy)?
            }
            Clause::Console(script) => {
                let script = Text::at(line, script);
                self.console.require_set_variables("check", &script, copy)?;
                self.test_script(&Text::at(line, &(self.console.guard)(&script.text)), is_last, copy)?
            }
        })
    }

    fn check_movable(
        &self,
        line: usize,
        name: &str,
        host: &str,
        copy: &mut Session,
    ) -> Result<Verdict, LessonError> {
        if let Err(why) = check_online(copy.world(), name, None).and(host_named(copy.world(), host)) {
            return Ok(Err(why));
        }
        if check_online(copy.world(), name, Some(host)).is_ok() {
            return Ok(Ok(()));
        }
        let script = format!(
            "Move-ClusterVirtualMachineRole {} -Node {} -MigrationType Live{}",
            quoted(name),
            quoted(host),
            cluster_argument(copy.world(), host)
        );
        Ok(self
            .test_script(&Text::at(line, &script), false, copy)?
            .and_then(|()| check_online(copy.world(), name, Some(host)))
            .map_err(|_| format!("{name} cannot move live to {host}.")))
    }

    fn check_drainable(&self, line: usize, host: &str, copy: &mut Session) -> Result<Verdict, LessonError> {
        let node = quoted(host) + &cluster_argument(copy.world(), host);
        // With Storage Spaces Direct, a second drain would be refused until the repair after the first is over.
        let is_drained = format!(
            "$Node = Get-ClusterNode {node}; $Node.State -eq 'Paused'; $Node.DrainStatus -eq 'Completed'"
        );
        let cluster = host_named(copy.world(), host).ok().and_then(|it| copy.world().cluster_of(it));
        if cluster.is_some()
            && cluster == copy.world().spaces_cluster()
            && self.test_script(&Text::at(line, &is_drained), true, copy)?.is_ok()
        {
            return Ok(Ok(()));
        }
        let script = format!(
            "if ((Get-ClusterNode {node}).State -eq 'Paused') {{ Resume-ClusterNode {node}; Wait-Lab 1s }}; \
             Suspend-ClusterNode {node} -Drain -Wait; (Get-ClusterNode {node}).DrainStatus -eq 'Completed'"
        );
        // The author has not written this script, and can do nothing about its gaps.
        let gaps = self.console.gaps.take();
        let verdict = self.test_script(&Text::at(line, &script), true, copy)?;
        self.console.gaps.replace(gaps);
        Ok(verdict
            .or_else(|_| host_named(copy.world(), host).and(Err(format!("The drain of {host} fails.")))))
    }

    /// Lines in the middle of a check may just prepare something. The last ones must yield true.
    fn test_script(&self, script: &Text, is_last: bool, copy: &mut Session) -> Result<Verdict, LessonError> {
        let (outcome, lacks_value) = self.console.measure("check", script, copy)?;
        let lacks_value = lacks_value && self.requires_values;
        let truths: Vec<bool> = outcome
            .values()
            .iter()
            .filter_map(|value| if let Value::Bool(truth) = value { Some(*truth) } else { None })
            .collect();
        match (authors_mistake(&outcome), first_error(&outcome)) {
            (Some(mistake), _) => Err(clause::mixed_line(script, &mistake.message)
                .unwrap_or_else(|| error_at_line(script.line, "check", mistake))),
            (None, Some(error)) if self.console.is_strict => {
                let LessonError { line, message, .. } = error_at_line(script.line, "check", error);
                Ok(Err(format!("Line {line} fails: {message}")))
            }
            // The reason for a refusal would give the answer away.
            (None, Some(_)) => Ok(met_if(false)),
            (None, None) if self.console.is_strict && is_last && truths.is_empty() => {
                Ok(Err(format!("Its last line gives neither true nor false. {ADVICE}")))
            }
            (None, None) if lacks_value && self.console.is_strict => Ok(Err(format!(
                "Line {} uses $null or an empty list, which meets no goal. To ask for that, compare with $null, or compare a Count.",
                script.line
            ))),
            (None, None) if lacks_value && !truths.contains(&false) => Ok(Err(MISSING_VALUE.to_owned())),
            (None, None) => Ok(met_if(!(truths.contains(&false) || is_last && truths.is_empty()))),
        }
    }

    fn quorum_kept(&self, lab: &Session, world: &World) -> Verdict {
        let mut ledger = Ledger::default();
        ledger.catch_up(lab.world(), lab.log());
        let never_stopped = ledger
            .cluster(world, lab.now())
            .is_some_and(|it| it.spans.iter().all(|span| span.until <= self.since()));
        if never_stopped && world.database().is_some() {
            Ok(())
        } else {
            let named = world.cluster().filter(|_| world.clusters.len() > 1);
            let how =
                if world.database().is_some() { "runs again, but it had stopped" } else { "has stopped" };
            Err(format!("{} {how}.", named.map_or("The cluster", |it| it.name.as_str())))
        }
    }
}

/// A mistake after a refusal is not the author's: the refused cmdlet has left the next one without its argument.
fn authors_mistake(outcome: &Outcome) -> Option<&ErrorRecord> {
    outcome.error.as_ref().filter(|mistake| first_error(outcome).is_none_or(|first| first == *mistake))
}

fn line_mentions(line: &RecordedLine, text: &str) -> bool {
    line.alias.iter().chain([&line.text]).any(|it| contains_ignoring_case(it, text))
}

fn met_if(is_met: bool) -> Verdict {
    if is_met { Ok(()) } else { Err(String::new()) }
}

fn contains_ignoring_case(text: &str, part: &str) -> bool {
    text.to_lowercase().contains(&part.to_lowercase())
}

fn not_found(name: &str) -> String {
    let advice =
        name.starts_with('$').then(|| format!(" For the value of a variable, write {{{{ {name} }}}}."));
    format!("The lab has no {name}.{}", advice.unwrap_or_default())
}

/// A VM and its replica share a name, which means the one that serves the users.
fn vm_named(world: &World, name: &str) -> Option<VmId> {
    let vm = world.vms.ids().find(|vm| world.vms[*vm].name.is(name))?;
    let active = world.replication().map(|it| it.active_copy(vm));
    Some(active.filter(|it| world.vms.contains(*it)).unwrap_or(vm))
}

/// The machines on which a VM or a service really runs.
fn running_hosts(world: &World, name: &str) -> Result<Vec<HostId>, String> {
    if let Some(service) = world.services.values().find(|service| service.spec.name.is(name)) {
        return Ok(world.serving(service));
    }
    let vm = vm_named(world, name).ok_or_else(|| not_found(name))?;
    Ok(if proof::runs(world, vm) { vec![world.vm_place(vm)] } else { Vec::new() })
}

fn check_online(world: &World, name: &str, host: Option<&str>) -> Verdict {
    let places = running_hosts(world, name)?;
    if places.is_empty() {
        let is_paused = |vm| world.vms[vm].name.is(name) && vm_state(world, vm) == VmState::Critical;
        let state = if world.vms.ids().any(is_paused) { "paused" } else { "not running" };
        return Err(format!("{} is {state}.", display_name(world, name)));
    }
    let Some(host) = host else { return Ok(()) };
    host_named(world, host).and(met_if(places.iter().any(|place| world.host_name(*place).is(host))))
}

/// Learners know an instance of the cloud by the name that they gave it.
fn display_name<'a>(world: &'a World, name: &'a str) -> &'a str {
    let instance = world.cloud.as_ref().and_then(|it| Some(it.server.instance(it.server.find(name)?)));
    instance.map_or(name, |it| it.name.as_str())
}

/// The lab as seen from the named cluster, or else from the first.
fn world_of_cluster<'a>(world: &'a World, cluster: &Option<String>) -> Result<Cow<'a, World>, String> {
    let id = |name: &String| {
        world.clusters.ids().find(|id| world.clusters[*id].name.is(name)).ok_or_else(|| not_found(name))
    };
    Ok(world.about(cluster.as_ref().map(id).transpose()?))
}

/// The argument that sends a cmdlet to the cluster of this node, unless it goes there anyway.
fn cluster_argument(world: &World, node: &str) -> String {
    let cluster = host_named(world, node)
        .ok()
        .and_then(|it| world.cluster_of(it))
        .filter(|it| *it != world.cluster_id());
    let cluster = cluster.and_then(|it| world.clusters.get(it));
    cluster.map(|it| format!(" -Cluster {}", quoted(it.name.as_str()))).unwrap_or_default()
}

fn host_named(world: &World, name: &str) -> Result<HostId, String> {
    world.hosts.with_guests().ids().find(|id| world.hosts[*id].name.is(name)).ok_or_else(|| not_found(name))
}

/// The services that do not answer now, and the VMs that are down other than by an order.
pub(crate) fn unavailable_names(lab: &Session) -> Vec<&Name> {
    let down = proof::unserved(lab).into_iter();
    let services = lab.world().services.values().filter(|it| it.outage.is_some()).map(|it| &it.spec.name);
    down.filter_map(|(vm, _)| Some(&lab.world().vms.get(vm)?.name)).chain(services).collect()
}

fn check_reached(lab: &Session, name: &str) -> Verdict {
    let world = lab.world();
    check_online(world, name, None)?;
    let is_cut_off = match world.services.values().find(|service| service.spec.name.is(name)) {
        Some(service) => service.outage.is_some(),
        None => unavailable_names(lab).iter().any(|it| it.is(name)),
    };
    if is_cut_off { Err(format!("Users cannot reach {}.", display_name(world, name))) } else { Ok(()) }
}

/// The commands that make a target fail, each with a name for messages.
fn failure_commands(world: &World, target: &Target) -> Result<Vec<(String, Command)>, String> {
    let cut = |host| (world.host_name(host).to_string(), Command::CutPower(vec![host]));
    Ok(match target {
        Target::AnyHost => world.hosts.ids().map(cut).collect(),
        Target::Host(name) => vec![cut(host_named(world, name)?)],
        Target::HostOf(name) => {
            check_online(world, name, None)?;
            running_hosts(world, name)?.into_iter().map(|place| cut(world.host_under(place))).collect()
        }
        Target::Witness(cluster) => vec![(
            cluster.as_ref().map_or("the witness".to_owned(), |name| format!("the witness of {name}")),
            Command::Inject(Fault {
                name: "WitnessLost",
                target: FaultTarget::Witness(world_of_cluster(world, cluster)?.cluster_id()),
            }),
        )],
        Target::Network(name) => {
            let network = world
                .networks
                .ids()
                .find(|id| world.networks[*id].name.is(name))
                .ok_or_else(|| not_found(name))?;
            vec![(format!("the network {name}"), Command::CutNetwork { network, between: None })]
        }
    })
}

fn check_survives(lab: &Session, name: &str, target: &Target, needs_users: bool) -> Verdict {
    check_online(lab.world(), name, None)?;
    let shown = display_name(lab.world(), name);
    for (what, loss) in failure_commands(lab.world(), target)? {
        let copy = proof::after_loss(lab, loss);
        check_online(copy.world(), name, None).map_err(|_| {
            format!("In a test, {shown} was still down {} after {what} had failed.", span(WATCHED))
        })?;
        if needs_users && check_reached(&copy, name).is_err() {
            return Err(format!(
                "In a test, {shown} ran after {what} had failed, but users could not reach it."
            ));
        }
    }
    Ok(())
}
