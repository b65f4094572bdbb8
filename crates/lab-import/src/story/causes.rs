//! Separates causes from consequences, layer by layer: nodes, networks, storage, witness, moves, roles. A fact that a
//! lower layer explains is not a cause itself.

use super::rules::{explains, has_started_again, is_consequence};
use super::targets::Stranding;
use super::*;

pub(super) fn all(timeline: &Timeline<'_>) -> Vec<Cause> {
    let mut causes = node_causes::all(timeline);
    add_networks(timeline, &mut causes);
    causes.sort_by_key(|cause| cause.from);
    let mut causes = fold_simultaneous(timeline, &causes);
    for cause in causes.clone() {
        fold_flapping(timeline, &mut causes, &cause.on);
    }
    let strandings = Stranding::all(timeline);
    add_upper_layers(timeline, &strandings, &mut causes);
    causes.retain(|cause| !is_move_of_crashed_role(timeline, cause));
    causes.extend(layers::earlier_error(timeline, &causes));
    match causes.iter_mut().find(|it| it.root_cause == RootCause::MoveFailed) {
        Some(first) => reasons::add_earlier_move(timeline, first),
        None => causes.extend(layers::refused_move(timeline, &causes)),
    }
    if causes.is_empty() {
        causes = best_guess(timeline);
    } else if let Some(drive) = copies::lost_drive(timeline) {
        blame_drive(timeline, drive, &mut causes);
    }
    for cause in &mut causes {
        reasons::add_of_hosts(timeline, cause);
        copies::add_doubt(timeline, cause);
        targets::add_lack_of_nodes(timeline, cause);
    }
    causes.extend(timeline.pauses.iter().filter_map(|it| it.cause(timeline)));
    causes.extend(layers::stopped_before_move(timeline, &causes));
    add_restarts(timeline, &mut causes);
    order::arrange(timeline, &strandings, causes)
}

/// For lines in which no rule finds a fault.
fn best_guess(timeline: &Timeline<'_>) -> Vec<Cause> {
    let drains =
        timeline.pauses.iter().filter(|_| timeline.left.is_empty()).filter_map(|it| it.drain(timeline));
    match (layers::stated(timeline).or_else(|| layers::lost_heartbeats(timeline)), Vec::from_iter(drains)) {
        (Some(complaint), _) => vec![complaint],
        (None, drains) if drains.is_empty() => Vec::from_iter(layers::routine(timeline)),
        (None, drains) => drains,
    }
}

/// Adds a cause for each burst of errors that nothing below its layer explains.
fn add_upper_layers(timeline: &Timeline<'_>, strandings: &[Stranding<'_>], causes: &mut Vec<Cause>) {
    type Diagnose = fn(&Timeline<'_>, &Burst<'_>) -> Cause;
    let layers: [(&[FactKind], Diagnose); 4] = [
        (STORAGE, layers::diagnose_storage),
        (WITNESS_AWAY, layers::diagnose_witness),
        (MOVES, layers::diagnose_move),
        (ROLES, layers::diagnose_role),
    ];
    for (kinds, diagnose) in layers {
        let is_explained = |it: &Entry<'_>| {
            strandings.iter().any(|exit| exit.explains(it)) || is_consequence(timeline, causes, it)
        };
        let open = Vec::from_iter(timeline.of_kinds(kinds).filter(|it| !is_explained(it)));
        let split =
            |it| if kinds == ROLES { roles::independent(timeline, it) } else { layers::split_at_outage(it) };
        let bursts = open.chunk_by(|a, b| is_within(a.at, b.at, QUIET));
        for burst in bursts.flat_map(|it| layers::split_at_repairs(timeline, it)).flat_map(split) {
            if causes.len() >= STATEMENTS_MAX {
                return;
            }
            let is_retry = roles::is_retry(timeline, &burst)
                || layers::is_retry_of_volume(timeline, &burst)
                || !causes.is_empty() && layers::lost_volume_behind(timeline, &burst).is_some()
                || layers::is_retry_of_witness(timeline, &open, &burst);
            let cause = (!is_retry).then(|| diagnose(timeline, &burst));
            let news = cause.filter(|it| !is_known_path(causes, it) && !ends_detour(timeline, causes, it));
            causes.extend(news);
        }
    }
}

/// A role that crashes during its move breaks the move off, and that may be logged first.
fn is_move_of_crashed_role(timeline: &Timeline<'_>, cause: &Cause) -> bool {
    let has_crashed = |failure: &Entry<'_>| {
        timeline.around(failure.at, 2, 2).any(|it| {
            reasons::is_own_fault(timeline, it)
                && roles::role_of(timeline, it) == roles::role_of(timeline, failure)
        })
    };
    let mut moves = timeline.cited(&cause.claim).filter(|it| it.says != DrainFailed).peekable();
    cause.root_cause == RootCause::MoveFailed && moves.peek().is_some() && moves.all(has_crashed)
}

/// A host that lacks its path complains again when it is handed a disk.
fn is_known_path(causes: &[Cause], new: &Cause) -> bool {
    let is_same = |old: &&Cause| old.root_cause == new.root_cause && old.on == new.on;
    new.root_cause == RootCause::StoragePath
        && causes.iter().filter(is_same).any(|old| old.until.is_some_and(|until| new.from < until))
}

/// Hosts that lack their paths lose the volumes when the node that carried their I/O leaves. The storage itself works.
fn ends_detour(timeline: &Timeline<'_>, causes: &[Cause], new: &Cause) -> bool {
    let is_redirected = |host: &String| {
        let mut paths =
            causes.iter().filter(|it| it.root_cause == RootCause::StoragePath && it.on.contains(host));
        paths.any(|it| it.lasts_until(new.from))
    };
    new.root_cause.is_storage_cause()
        && timeline.cited(&new.claim).all(|it| is_redirected(it.host()) || new.from.plus(DETECTION) < it.at)
        && timeline.left.iter().any(|it| is_within(it.at, new.from, DETECTION) && !is_redirected(&it.node))
}

/// A lost drive is a cause of its own, and a volume that fails with it, or with a later drive or exit, is none.
fn blame_drive(timeline: &Timeline<'_>, drive: Cause, causes: &mut Vec<Cause>) {
    // A fault of the network cuts drives off too, and is noticed within a minute (assumed).
    let covers_it = |it: &Cause| {
        it.root_cause.is_of_network()
            && it.from <= drive.from.plus(60)
            && (it.root_cause == RootCause::Flapping
                || drive.from <= it.from.plus(EPISODE)
                || !timeline.left.is_empty())
            || it.root_cause.is_storage_cause() && it.from <= drive.from
    };
    if causes.iter().any(covers_it) {
        return;
    }
    let exits = timeline.left.iter().map(|it| it.at).filter(|at| drive.from < *at);
    let blows = Vec::from_iter(exits.chain(timeline.cited(&drive.claim).map(|it| it.at)));
    causes.retain(|it| {
        let is_of_volume =
            it.root_cause.is_storage_cause() || it.on.iter().any(|name| Inventory::is_disk_name(name));
        // Neither a drive nor an exit makes a volume need a scan of its data (facts: s2d T3).
        let needs_scan = timeline.around(it.from, 5, 5).any(|it| it.id == Some(311));
        !is_of_volume || needs_scan || !blows.iter().any(|at| is_within(*at, it.from, EPISODE))
    });
    causes.push(drive);
}

/// A network is down once no member has a working interface on it. That must not read as a failed switch.
fn doubt_network(timeline: &Timeline<'_>, burst: &Burst<'_>, cause: &mut Cause) {
    let Some(report) = burst.iter().find(|it| it.is(NetworkDown) && it.at.is_known()) else { return };
    let exit = timeline.orderly().find(|it| is_within(it.at, report.at, 10));
    let is_member = |node: &&String| !timeline.is_out(node, report.at);
    if let Some(exit) =
        exit.filter(|_| burst[0].index == report.index && layers::has_failed_interface(timeline, report))
    {
        cause.claim.sentence += &format!(
            " That is probably not a separate fault: {} had just left, and an interface had already failed.",
            exit.node
        );
        cause.until = cause.until.or(exit.back);
    } else if let [only] = &distinct(timeline.nodes().filter(is_member))[..]
        && timeline.findings.inventory.lists_all_nodes()
    {
        cause.claim.sentence +=
            &format!(" {only} was the only member, so its own interface may be all that failed.");
    }
}

/// A node that joins while a network is down reports its own interface as failed.
fn is_on_dead_network(causes: &[Cause], complaint: &Entry<'_>) -> bool {
    let lasts = |it: &&Cause| it.root_cause == RootCause::NetworkDown && it.lasts_until(complaint.at);
    let mut outages = causes.iter().filter(lasts).filter(|it| it.from.plus(45) < complaint.at);
    complaint.is(InterfaceFailed)
        && outages.any(|it| complaint.detail.iter().any(|name| it.on.contains(name)))
}

fn add_networks(timeline: &Timeline<'_>, causes: &mut Vec<Cause>) {
    let complaints: Vec<_> = timeline.of_kinds(NETWORK).collect();
    for burst in complaints.chunk_by(|a, b| is_within(a.at, b.at, 30)) {
        if causes.len() >= STATEMENTS_MAX {
            return;
        }
        let has_just_joined = |entry: &Entry<'_>| {
            timeline.left.iter().any(|it| {
                entry.is_about(&it.node) && it.back.is_some_and(|back| is_within(back, entry.at, 60))
            })
        };
        if burst.iter().all(|it| has_just_joined(it) && is_on_dead_network(causes, it)) {
            continue;
        }
        let mut cause = layers::diagnose_network(timeline, burst);
        doubt_network(timeline, burst, &mut cause);
        // A node that has stopped does not break the network between two others.
        let is_apart = |old: &Cause| {
            let failed = burst.iter().of(InterfaceFailed).flat_map(|it| &it.about);
            matches!(old.root_cause, RootCause::PowerLost | RootCause::ServiceEnded | RootCause::Planned)
                && distinct(failed.filter(|node| !old.on.contains(node))).len() > 1
        };
        // Work begins with a drain, which takes no interface down.
        let is_only_drain = |old: &Cause| {
            let mut own = timeline.left.iter().filter(|it| old.on.contains(&it.node));
            old.is_work() && own.all(|it| it.misses(cause.from))
        };
        // The far end of a direct cable fails with a restart, but neither before it nor for longer.
        let is_outside_work = |old: &Cause| {
            let outlasts = old.until.zip(cause.until).is_some_and(|(back, end)| back.plus(EPISODE) < end);
            old.is_work() && (cause.from.plus(1) < old.from || outlasts)
        };
        let is_over = |old: &Cause| {
            cause.root_cause == RootCause::NetworkDown && has_started_again(timeline, old, burst[0])
        };
        let is_near = |old: &Cause| {
            is_within(old.from, cause.from, 45)
                && !(is_apart(old) || is_only_drain(old) || is_outside_work(old) || is_over(old))
        };
        let is_guess = |old: &Cause| {
            old.claim.confidence == Likely
                && matches!(
                    old.root_cause,
                    RootCause::NodeLost | RootCause::NodeCutOff | RootCause::NetworkDown
                )
        };
        // One lost link of a node does not explain another.
        let is_other_link = |old: &Cause| {
            old.root_cause == RootCause::NodeCutOff
                && timeline.cited(&old.claim).all(|it| it.is(NETWORK))
                && timeline.cites(old, burst[0].says)
                && links(timeline.cited(&old.claim)) != links(burst.iter().copied())
        };
        if cause.root_cause == RootCause::NetworkDown
            && !causes.iter().any(|old| is_near(old) && !is_guess(old))
        {
            causes.retain(|old| !is_near(old));
            causes.push(cause);
        } else if !causes.iter().any(|old| {
            is_near(old)
                || old.on == cause.on
                    && !is_other_link(old)
                    && !is_only_drain(old)
                    && explains(timeline, old, burst[0])
        }) {
            causes.push(cause);
        }
    }
}

/// Hosts seldom fail in the same seconds, so heartbeats that stop together point to what lies between them.
fn fold_simultaneous(timeline: &Timeline<'_>, causes: &[Cause]) -> Vec<Cause> {
    let silence = |cause: &Cause| {
        let first = &timeline.all[*cause.claim.facts.first()?];
        (cause.root_cause == RootCause::NodeLost && first.is(UNHEARD)).then_some(first)
    };
    let fold = |lost: &[Cause]| {
        let first = &lost[0];
        let Some(silence) = silence(first).filter(|_| lost.len() > 1) else { return first.clone() };
        let on = distinct(lost.iter().flat_map(|cause| &cause.on));
        let sentence = format!("{} lost {} at the same time.", silence.writer, listed(&on, ""));
        let facts = lost.iter().flat_map(|cause| cause.claim.facts.iter().take(3).copied());
        let claim = Claim::new(Likely, sentence, facts)
            .naming([&silence.writer])
            .and("The network between them failed, or something else that they share, such as their power.");
        // A writer that went on with a majority still had a network.
        let has_majority = timeline.losses.is_empty()
            && timeline.writers.iter().filter(|it| !on.contains(it)).count() > on.len();
        let root_cause = if has_majority { RootCause::NodeLost } else { RootCause::NetworkDown };
        Cause { root_cause, on, claim, ..*first }
    };
    causes
        .chunk_by(|a, b| silence(a).and(silence(b)).is_some() && is_within(a.from, b.from, 5))
        .map(fold)
        .collect()
}

/// Three losses of one node or network within hours count as one problem.
fn fold_flapping(timeline: &Timeline<'_>, causes: &mut Vec<Cause>, on: &[String]) {
    let is_drop = |cause: &Cause| {
        cause.on == on
            && matches!(
                cause.root_cause,
                RootCause::NetworkDown | RootCause::NodeLost | RootCause::NodeCutOff
            )
    };
    let drops: Vec<_> = causes.iter().filter(|cause| is_drop(cause)).collect();
    let is_quarantined =
        timeline.left.iter().any(|absence| on == [absence.node.as_str()] && absence.quarantine.is_some());
    let is_often = drops.windows(3).any(|three| is_within(three[0].from, three[2].from, 4 * HOUR));
    let (Some(first), Some(last), true) = (drops.first(), drops.last(), is_often || is_quarantined) else {
        return;
    };
    let confidence =
        Confidence::shown_if(is_often && drops.iter().all(|drop| drop.claim.confidence == Shown));
    let silences = drops.iter().filter(|drop| drop.root_cause == RootCause::NodeLost);
    let waking = silences.flat_map(|drop| timeline.cited(&drop.claim)).find(|it| it.id == Some(1006));
    let why = if waking.is_some() {
        ": it may have frozen, its VM may have been paused or saved, or its network kept failing"
    } else if drops.iter().all(|drop| drop.root_cause == RootCause::NodeLost) {
        ": either its network kept failing, or the node kept stopping"
    } else {
        ", as when a network fails and comes back"
    };
    let sentence = format!("{} dropped out repeatedly{why}.", listed(on, "it"));
    let facts = drops.iter().flat_map(|drop| drop.claim.facts.iter().take(3).copied());
    let claim = Claim::new(confidence, sentence, facts.chain(waking.map(|it| it.index)));
    let (from, until) = (first.from, last.until);
    causes.retain(|cause| !is_drop(cause));
    causes.push(Cause { until, ..Cause::new(RootCause::Flapping, on.to_vec(), from, claim) });
}

/// A node that was told to restart just before a failure belongs to its story, even if no line shows it leaving.
fn add_restarts(timeline: &Timeline<'_>, causes: &mut [Cause]) {
    let faults = causes.iter_mut().filter(|it| !it.is_work() && it.from.is_known());
    let mut told = Vec::from_iter(timeline.left.iter().map(|it| &it.node));
    for cause in faults {
        for request in timeline.around(cause.from, SHUTDOWN, 0).rev().of(RestartAsked) {
            let mut between = timeline.since(request.at).take_while(|it| it.at < cause.from);
            if !told.contains(&&request.writer)
                && !between.any(|it| it.is_from(&request.writer, [ServiceRunning, JoinedHere]))
            {
                told.push(&request.writer);
                cause.claim.facts.push(request.index);
                cause.claim.sentence += &format!(
                    " {} had been asked to shut down or restart{}, shortly before.",
                    request.writer,
                    request.at.clause()
                );
            }
        }
    }
}

/// The adapters and interfaces that these lines name.
fn links<'a>(lines: impl Iterator<Item = &'a Entry<'a>>) -> Vec<String> {
    distinct(lines.flat_map(|it| it.about.iter().chain(&it.detail)))
}
