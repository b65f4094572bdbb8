//! What a burst of errors means, for each layer above the nodes.

use super::roles::role_of;
use super::rules::is_of_array;
use super::*;
use crate::events::{short_name, status};
use crate::inventory::roles::vm_of_resource;

pub(super) const NETWORK: &[FactKind] = &[NetworkDown, NetworkPartitioned, LinkDown, InterfaceFailed];
const SILENCE: &[FactKind] = &[HeartbeatsMissed, RouteDown, NodeRemoved, QuorumLostHere];
pub(super) const STORAGE: &[FactKind] =
    &[StorageConnectionLost, CsvPaused, CsvRedirected, CsvLost, DiskMissing, DiskTaken];
pub(super) const MOVES: &[FactKind] =
    &[DrainMoveFailed, DrainFailed, MoveFailed, MigrationFailed, SwitchMissing];
pub(super) const ROLES: &[FactKind] = &[ResourceFailed, ResourceHung, RoleIncomplete, RoleGivenUp];

/// Errors that are close in time; never empty.
pub(super) type Burst<'a> = [&'a Entry<'a>];

/// The witness, or the core group that holds it; both names are translated. A VM or another role may have any name.
pub(super) fn is_of_witness(entry: &Entry<'_>) -> bool {
    // German joins its words, and a Werkzeug or Fahrzeug is no Zeuge.
    let is_witness = |word: &str| {
        ["witness", "témoin", "testigo"].contains(&word)
            || word.contains("zeuge")
                && !["werkzeug", "fahrzeug", "flugzeug"].iter().any(|it| word.contains(it))
    };
    let is_of_role = entry.is((MOVES, [RoleIncomplete, RoleGivenUp]));
    let resource = entry.about.as_ref().filter(|name| !is_of_role && vm_of_resource(name).is_none());
    entry.about.iter().chain(&entry.detail).any(|name| Inventory::is_core_name(name))
        || resource
            .is_some_and(|name| name.to_lowercase().split(|c: char| !c.is_alphanumeric()).any(is_witness))
}

pub(super) fn new_cause(
    burst: &Burst<'_>,
    root_cause: RootCause,
    is_proved: bool,
    on: Vec<String>,
    sentence: String,
) -> Cause {
    let claim = Claim::new(Confidence::shown_if(is_proved), sentence, burst.iter().map(|entry| entry.index));
    Cause::new(root_cause, on, burst[0].at, claim)
}

/// A cause that the first of these lines states itself.
pub(super) fn quoted_cause(
    burst: &Burst<'_>,
    root_cause: RootCause,
    is_proved: bool,
    on: Vec<String>,
) -> Cause {
    let claim = Claim::of(Confidence::shown_if(is_proved), burst[0], burst.iter().map(|it| it.index));
    Cause::new(root_cause, on, burst[0].at, claim)
}

fn subjects(burst: &Burst<'_>, kinds: impl Kinds) -> Vec<String> {
    distinct(burst.iter().of(kinds).flat_map(|entry| &entry.about))
}

fn first_code(burst: &Burst<'_>) -> String {
    burst.iter().find(|entry| entry.code.is_some()).map(|entry| entry.code_clause()).unwrap_or_default()
}

fn with_reasons(timeline: &Timeline<'_>, failure: &Entry<'_>, mut cause: Cause) -> Cause {
    reasons::add_quotes(&reasons::of_resource(timeline, failure), None, &mut cause.claim);
    cause
}

fn hosts_of(burst: &Burst<'_>, kinds: impl Kinds) -> Vec<String> {
    distinct(burst.iter().of(kinds).map(|entry| entry.host()))
}

fn recovery_time(timeline: &Timeline<'_>, burst: &Burst<'_>, kind: FactKind) -> Option<Time> {
    // The other hosts only pause while a disk changes its owner, and report no end.
    let redirected = burst.iter().find(|it| kind == CsvNormal && it.is(CsvRedirected));
    let writer = &redirected.unwrap_or(&burst[0]).writer;
    let is_undone =
        |says| matches!((says, kind), (LinkDown, LinkUp) | (CsvRedirected | CsvPaused, CsvNormal));
    let fault = burst.iter().find(|it| it.writer == *writer && is_undone(it.says));
    // A fault that comes again is over only after its last time.
    let first = fault.unwrap_or(&burst[0]);
    let is_repeat = |it: &Entry<'_>| match kind {
        StorageConnectionBack => it.is(StorageConnectionLost),
        _ => (it.says == first.says || is_undone(it.says)) && first.may_share_subject(it),
    };
    let last = burst.iter().rfind(|it| it.writer == *writer && is_repeat(it)).unwrap_or(first);
    let mut ends = timeline.since(last.at).filter(|it| it.is_from(writer, kind));
    ends.find(|end| fault.is_none_or(|it| it.may_share_subject(end))).map(|end| end.at)
}

pub(super) fn diagnose_network(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Cause {
    let unplugged = hosts_of(burst, LinkDown);
    let hosts = if unplugged.is_empty() { subjects(burst, InterfaceFailed) } else { unplugged.clone() };
    let mut networks = subjects(burst, [NetworkDown, NetworkPartitioned]);
    let is_reported = !networks.is_empty();
    let cause = if hosts.len() <= 1 && (!is_reported || !unplugged.is_empty() && timeline.writers.len() > 1) {
        let host = listed(&hosts, "a node");
        let sentence = match &distinct(burst.iter().flat_map(|entry| &entry.detail))[..] {
            _ if !unplugged.is_empty() => format!(
                "{host} lost the network link on {}.",
                listed(&subjects(burst, LinkDown), "an adapter")
            ),
            [] => format!("A network interface of {host} failed."),
            [network] => format!("The interface of {host} on {network} failed."),
            several => format!("The interfaces of {host} on {} failed.", listed(several, "")),
        };
        new_cause(burst, RootCause::NodeCutOff, false, hosts, sentence)
    } else {
        if !is_reported {
            networks = distinct(burst.iter().flat_map(|entry| &entry.detail));
        }
        let down = subjects(burst, NetworkDown);
        let named: Vec<_> = networks.iter().map(|name| format!("the network {name}")).collect();
        let (was, it) = if named.len() > 1 { ("were", "them") } else { ("was", "it") };
        let what = match down.len() {
            _ if !is_reported => "failed for several nodes at once".to_owned(),
            0 => format!("{was} split: some nodes could not reach each other on {it}"),
            _ if down == networks => format!("{was} down: no node could use {it}"),
            _ => "were down or split".to_owned(),
        };
        let sentence = format!("{} {what}.", listed(&named, "A network"));
        let is_proved = is_reported && hosts.len() != 1;
        let on = if networks.is_empty() { hosts } else { networks };
        new_cause(burst, RootCause::NetworkDown, is_proved, on, sentence)
    };
    with_repair(timeline, burst, Cause { until: recovery_time(timeline, burst, LinkUp), ..cause })
}

/// The fault ends when everything that failed works again.
fn with_repair(timeline: &Timeline<'_>, burst: &Burst<'_>, mut cause: Cause) -> Cause {
    let repair = |fault: &&Entry<'_>| {
        timeline.all[fault.index..]
            .iter()
            .find(|it| it.is(NetworkBack) && it.about == fault.about && it.detail == fault.detail)
            .filter(|back| !has_failed_interface(timeline, back))
    };
    let faults = burst.iter().rev().filter(|it| it.says != LinkDown);
    let repairs = faults.map(repair).collect::<Option<Vec<_>>>().unwrap_or_default();
    if let Some(&(mut end)) = repairs.iter().max_by_key(|it| it.index) {
        let is_repeated = repairs.iter().any(|it| it.at < burst[burst.len() - 1].at);
        if is_repeated {
            end = last_repair_after_loss(timeline, end);
        }
        let how = if is_repeated { "came and went, and last " } else { "" };
        cause.claim.add(&format!("The connection {how}came back{}.", end.at.clause()), end.index);
        cause.until = cause.until.or(Some(end.at));
    }
    cause
}

/// The reports of a flapping network pause while a node is lost, but the flapping may go on.
fn last_repair_after_loss<'a>(timeline: &'a Timeline<'a>, repair: &'a Entry<'a>) -> &'a Entry<'a> {
    if timeline.around(repair.at, 0, EPISODE).all(|it| it.gone.is_empty()) {
        return repair;
    }
    let later = timeline.all[repair.index..].iter().filter(|it| it.is_like(repair));
    later.fold(repair, |last, next| if is_within(last.at, next.at, SHUTDOWN) { next } else { last })
}

/// Whether an interface is still failed on the network of this report. One that works is enough for the state Up.
pub(super) fn has_failed_interface(timeline: &Timeline<'_>, report: &Entry<'_>) -> bool {
    let end = timeline.all.partition_point(|it| it.at.millis <= report.at.plus(5).millis);
    let recent = timeline.all[..end].iter().rev();
    let mut changes = recent.filter(|it| it.is([InterfaceFailed, NetworkBack]) && it.detail == report.about);
    let mut seen = BTreeSet::new();
    changes.any(|it| seen.insert(&it.about) && it.is(InterfaceFailed))
}

/// Each under one name. Events such as 5120 give both: `'Volume1' ('Cluster Disk 2')`.
fn disks(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Vec<String> {
    let names = subjects(burst, STORAGE);
    let resources: BTreeSet<_> = (burst.iter())
        .filter_map(|it| {
            Some(it.source.text.split_once("' ('")?.1.split_once("')")?.0).filter(|name| !it.is_about(name))
        })
        .collect();
    let is_second = |name: &str| {
        let folder = timeline.folder_of(name);
        resources.contains(name) || folder != name && names.iter().any(|it| it == folder)
    };
    names.iter().filter(|name| !is_second(name)).cloned().collect()
}

/// Each new try of a failed disk logs these again.
fn is_logged_at_retries(entry: &Entry<'_>) -> bool {
    entry.is(ResourceFailed) || matches!(entry.id, Some(5150 | 1069 | 1034))
}

/// Whether it only says again that volumes stay failed (5150). A volume that had worked would pause first.
pub(super) fn is_retry_of_volume(timeline: &Timeline<'_>, burst: &Burst<'_>) -> bool {
    let earlier = timeline.all[..burst[0].index].iter().rev();
    let down = earlier.take_while(|it| !it.is([ResourceOnline, CsvNormal]));
    let known = BTreeSet::from_iter(down.map(|it| (it.says, it.id, &it.about)));
    burst
        .iter()
        .all(|it| it.is(STORAGE) && is_logged_at_retries(it) && known.contains(&(it.says, it.id, &it.about)))
}

/// Each change of the votes tries a dead witness again.
pub(super) fn is_retry_of_witness(
    timeline: &Timeline<'_>,
    earlier: &[&Entry<'_>],
    burst: &Burst<'_>,
) -> bool {
    let first = burst[0];
    let is_same = |it: &Entry<'_>| it.index < first.index && (it.says, &it.code) == (first.says, &first.code);
    let is_back = |it: &Entry<'_>| it.is(WitnessWon) || it.is(ResourceOnline) && it.about == first.about;
    first.is(WITNESS_AWAY)
        && (earlier.iter().rfind(|it| is_same(it)))
            .is_some_and(|last| !timeline.all[last.index..first.index].iter().any(is_back))
}

/// Of a fault that keeps coming back, the last time is a cause of its own, and so is each that cost a volume or the quorum.
pub(super) fn split_at_repairs<'b, 'a>(timeline: &Timeline<'_>, burst: &'b Burst<'a>) -> Vec<&'b Burst<'a>> {
    let last = burst
        .windows(2)
        .rfind(|pair| was_repaired_between(timeline, pair[0], pair[1]))
        .map(|pair| pair[1].index);
    let is_near = |entry: &Entry<'_>, harm, reach| timeline.around(entry.at, reach, reach).has(harm);
    let starts_new_incident = |earlier: &Entry<'_>, later: &Entry<'_>| {
        let is_disk_back = |it: &Entry<'_>| {
            it.is(ResourceOnline) && it.about.as_deref().is_some_and(Inventory::is_disk_name)
        };
        let has_worked = earlier.is(CsvRedirected)
            || earlier.is(STORAGE) && timeline.all[earlier.index..later.index].iter().any(is_disk_back);
        let is_new_outage = has_worked && is_near(later, CsvLost, EPISODE);
        let is_at_harm = [earlier, later].iter().any(|it| is_near(it, QuorumLostHere, QUIET / 3));
        is_new_outage
            || Some(later.index) == last
            || is_at_harm && was_repaired_between(timeline, earlier, later)
    };
    burst.chunk_by(|a, b| is_within(a.at, b.at, QUIET / 6) || !starts_new_incident(a, b)).collect()
}

/// Whether the witness or a path worked for five minutes between two errors.
fn was_repaired_between(timeline: &Timeline<'_>, earlier: &Entry<'_>, later: &Entry<'_>) -> bool {
    let mut between =
        timeline.all[earlier.index..later.index].iter().take_while(|it| it.at.plus(QUIET / 6) < later.at);
    between.any(|it| {
        earlier.is(WITNESS_AWAY) && it.is(WitnessWon)
            || earlier.is(CsvRedirected) && it.is_from(&earlier.writer, CsvNormal)
    })
}

/// Whether the failure moved the disk to a node on which it came online.
fn works_elsewhere(timeline: &Timeline<'_>, failure: &Entry<'_>) -> bool {
    let mut later = timeline.around(failure.at, 0, 2).filter(|it| it.index > failure.index);
    let moved = later.next().filter(|it| it.from.is_some() && it.from == failure.from);
    moved.is_some_and(|disk| later.any(|it| it.is(ResourceOnline) && it.about == disk.about))
}

/// Whether a shared volume failed only on an owner that had lost its path, and is then reached through the next owner.
pub(super) fn is_bridged(timeline: &Timeline<'_>, failure: &Entry<'_>) -> bool {
    failure.is([DiskMissing, ResourceFailed])
        && timeline.around(failure.at, 0, 30).any(|it| redirects(timeline, it, failure))
        && !timeline.around(failure.at, EPISODE, EPISODE).has(CsvLost)
}

/// If redirection had bridged a lost path, a loss of the disks some minutes later is a second fault.
pub(super) fn split_at_outage<'a>(burst: &Burst<'a>) -> Vec<Vec<&'a Entry<'a>>> {
    let loss = burst.iter().position(|it| it.is(CsvLost)).unwrap_or(0);
    let start = (1..=loss).rfind(|at| !is_within(burst[at - 1].at, burst[*at].at, EPISODE));
    match start.map(|at| burst.split_at(at)) {
        Some((path, outage)) if path.iter().has(CsvRedirected) => {
            vec![path.to_vec(), outage.to_vec()]
        }
        _ => vec![burst.to_vec()],
    }
}

pub(super) fn diagnose_storage(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Cause {
    let start = &burst[..burst.partition_point(|entry| is_within(entry.at, burst[0].at, 30))];
    let cut = hosts_of(start, StorageConnectionLost);
    // A disk that fails and is then reached through another node has only changed its owner.
    let last = burst.iter().rfind(|it| it.is([CsvRedirected, DiskMissing]));
    let has_moved = last.is_some_and(|it| it.is(CsvRedirected) && is_within(it.at, burst[0].at, 30));
    let blind = if has_moved {
        hosts_of(burst, CsvRedirected)
    } else {
        hosts_of(burst, [CsvRedirected, DiskMissing])
    };
    let hosts = [cut.clone(), blind]
        .into_iter()
        .find(|hosts| !hosts.is_empty())
        .unwrap_or_else(|| hosts_of(burst, STORAGE));
    let has = |kind: FactKind| burst.iter().has(kind);
    let is_lost = burst.iter().any(|it| it.is([CsvLost, DiskMissing]) && !ends_in_detour(timeline, it));
    let is_redirected = has(CsvRedirected) && !is_lost;
    let is_handed_on = !has(CsvLost) && last.is_some_and(|it| works_elsewhere(timeline, it));
    let is_everyone = hosts.len() == timeline.writers.len();
    let is_given_up = start.iter().any(|it| timeline.is_disk_given_up(it));
    let (who, disks) = (listed(&hosts, ""), disks(timeline, burst));
    // Hosts that name no disk in common may each have lost only their own.
    let pairs = BTreeSet::from_iter(burst.iter().map(|it| (it.host(), &it.about)));
    let is_each_own = hosts.len() > 1 && disks.len() > 1 && pairs.len() == subjects(burst, STORAGE).len();
    let some = if is_each_own { "at least one of " } else { "" };
    let what = format!("{some}{}{}", listed(&disks, "the storage"), first_code(burst));
    // A pause may as well come from the coordinator, or from the network to it.
    let is_pause = burst.iter().all(|it| it.is(CsvPaused));
    // A host that loses the volume before its disk has failed has no path of its own either.
    let mut early = start.iter().take_while(|it| it.says != DiskMissing);
    let has_second_host =
        early.any(|it| it.id == Some(5142) && !hosts.contains(it.host())) && !has(CsvRedirected);
    let is_widespread = hosts.len() > 1 || has_second_host || (is_everyone || is_given_up) && is_lost;
    // Another cause may have seemed to explain the first losses.
    let origin = first_of_series(timeline, burst[0]);
    let cause = if is_widespread && !is_redirected && !is_handed_on {
        // A paused node is never asked to take the disk, so it reports only the loss of the volume.
        let hosts = distinct(hosts.iter().chain(&hosts_of(burst, CsvLost)));
        let who = listed(&hosts, "");
        let sentence = if is_pause && !is_given_up {
            format!("{who} had to pause their access to {what}.")
        } else if hosts.len() > 1 && timeline.are_all_nodes(&hosts) {
            format!("All nodes lost {what}.")
        } else {
            format!("{who} lost {what}, and nothing shows that another host still had access.")
        };
        let on = if disks.is_empty() { &hosts } else { &disks };
        let cause =
            new_cause(burst, RootCause::StorageDown, cut.len() > 1 && is_everyone, on.clone(), sentence);
        Cause { claim: cause.claim.naming(hosts.iter().filter(|_| !timeline.are_all_nodes(&hosts))), ..cause }
    } else if burst.iter().all(|it| it.id == Some(5142)) && points_to_network(timeline, origin) {
        let again = if origin.at.plus(5) < burst[burst.len() - 1].at { " repeatedly" } else { "" };
        let sentence = format!("{who}{again} lost access to {what}, probably because of a network fault.");
        new_cause(burst, RootCause::StoragePath, false, hosts, sentence)
    } else {
        let has_disk_failed = has(CsvLost) && is_disk_failure_near(timeline, burst[0]);
        let doubt = if (hosts_of(burst, CsvLost).len() > 1 || has_disk_failed) && !has(CsvRedirected) {
            ", or the storage itself failed"
        } else {
            ""
        };
        let verb = if is_pause { "had to pause its access to" } else { "lost direct access to" };
        let is_proved = cut.len() == 1 && is_redirected;
        let sentence = format!("{who} {verb} {what}{doubt}.");
        let detour = if is_redirected {
            "Another node still reached the disk, since access was redirected."
        } else {
            ""
        };
        new_cause(burst, RootCause::StoragePath, is_proved, hosts, sentence).and(detour)
    };
    let first = start.iter().find(|it| it.says != CsvPaused).unwrap_or(&burst[0]);
    let mut cause =
        if first.is([DiskMissing, DiskTaken]) { with_reasons(timeline, first, cause) } else { cause };
    let until = recovery_time(timeline, burst, StorageConnectionBack)
        .or_else(|| recovery_time(timeline, burst, CsvNormal));
    cause.claim.facts.splice(..0, Some(origin.index).filter(|it| *it < burst[0].index));
    Cause { from: origin.at, until, claim: cause.claim.naming(&disks), ..cause }
}

/// A host without a path loses a volume only until the next owner has it.
fn ends_in_detour(timeline: &Timeline<'_>, loss: &Entry<'_>) -> bool {
    let mut later = timeline.around(loss.at, 0, 30).filter(|it| loss.index < it.index);
    later.any(|it| redirects(timeline, it, loss))
}

/// Whether an entry reports redirected access to the disk of this failure.
fn redirects(timeline: &Timeline<'_>, entry: &Entry<'_>, failure: &Entry<'_>) -> bool {
    entry.is(CsvRedirected)
        && match &failure.about {
            Some(disk) => {
                entry.is_about(timeline.folder_of(disk)) || entry.source.text.contains(&format!("'{disk}'"))
            }
            None => failure.is(DiskMissing) && entry.writer == *failure.host(),
        }
}

/// Whether the cluster gave up on a disk, so that no host is known to have had it.
fn is_disk_failure_near(timeline: &Timeline<'_>, loss: &Entry<'_>) -> bool {
    let near = timeline.around(loss.at, 5, 5).of(RoleIncomplete);
    near.flat_map(|it| &it.about).any(|name| timeline.is_disk(name))
}

/// The first of the times that a host lost a volume (5142), each within two minutes of the next.
fn first_of_series<'a>(timeline: &'a Timeline<'_>, last: &'a Entry<'a>) -> &'a Entry<'a> {
    let earlier = timeline.all[..last.index].iter().rev();
    let same = earlier.filter(|it| {
        it.id == Some(5142) && (it.id, &it.writer, &it.about) == (last.id, &last.writer, &last.about)
    });
    same.fold(last, |first, it| if is_within(it.at, first.at, EPISODE) { it } else { first })
}

/// Whether a host that alone lost a volume lost a network too, or the volume is one of Storage Spaces Direct, which it
/// reaches over the network. Without an inventory, the name of the volume's resource tells that.
fn points_to_network(timeline: &Timeline<'_>, loss: &Entry<'_>) -> bool {
    let is_own = |it: &Entry<'_>| it.is(InterfaceFailed) && it.is_about(loss.host());
    timeline.around(loss.at, 5, 5).any(is_own)
        || timeline.findings.inventory.storage_spaces_direct().is_some() && !is_of_array(loss)
        || loss.about.as_ref().is_some_and(|it| timeline.nodes.virtual_disks.contains(&it.to_uppercase()))
}

pub(super) fn diagnose_witness(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Cause {
    let server =
        burst.iter().find_map(|entry| entry.detail.as_ref()?.strip_prefix("\\\\")?.split('\\').next());
    let on =
        server.map_or_else(|| subjects(burst, WITNESS_AWAY), |server| vec![short_name(server).to_owned()]);
    let name = if on.is_empty() { String::new() } else { format!(" ({})", listed(&on, "")) };
    let sentence = format!("The witness{name} could not be used{}.", first_code(burst));
    // A disk witness also fails when the storage does.
    let is_proved = burst.iter().any(|entry| entry.is(WitnessUnhealthy) && entry.id != Some(1558));
    // If nodes lost each other at the same time, the path to the witness may have failed, not the witness.
    let is_alone = !timeline.around(burst[0].at, 60, 60).any(|entry| entry.is(NETWORK) || entry.is(SILENCE));
    let cause = new_cause(burst, RootCause::WitnessLost, is_proved && is_alone, on, sentence);
    let won = timeline.since(burst[burst.len() - 1].at).first_of(WitnessWon);
    Cause {
        until: won.map(|it| it.at).or_else(|| recovery_time(timeline, burst, WitnessWon)),
        ..with_reasons(timeline, burst[0], cause)
    }
}

pub(super) fn diagnose_move(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Cause {
    let roles_in = |kinds: &[FactKind]| {
        let own = burst.iter().filter(|it| it.is(kinds) && it.says != DrainFailed);
        distinct(&Vec::from_iter(own.filter_map(|it| role_of(timeline, it))))
    };
    let (roles, drained) = (roles_in(MOVES), subjects(burst, DrainFailed));
    let unwired = roles_in(&[SwitchMissing]);
    let lacks_switch = burst.iter().has(SwitchMissing);
    let whose = if unwired == roles { String::new() } else { format!(" of {}", listed(&unwired, "a VM")) };
    let why =
        if lacks_switch { &format!(": the virtual switch{whose} is missing on the target") } else { "" };

    let migration = burst.iter().of(MigrationFailed).min_by_key(|it| !it.gives_reason());
    let sentence = match migration {
        Some(_) => format!("The live migration of {} failed{why}.", listed(&roles, "a VM")),
        None => format!("{} could not be moved{why}{}.", listed(&roles, "A role"), first_code(burst)),
    };
    let on = if roles.is_empty() { drained.clone() } else { roles };
    let cause = new_cause(burst, RootCause::MoveFailed, lacks_switch, on, sentence);
    let cause = drained
        .iter()
        .fold(cause, |cause, node| cause.and(&format!("The drain left {node} with roles on it.")));
    if lacks_switch {
        return cause;
    }
    // Each drain may have failed for a reason of its own.
    let drains = drained
        .iter()
        .filter(|_| drained.len() > 1)
        .take(3)
        .filter_map(|node| burst.iter().find(|it| it.is(DrainFailed) && it.is_about(node)));
    let moves =
        drains.filter_map(|drain| burst.iter().rfind(|it| it.index < drain.index && it.is(DrainMoveFailed)));
    [migration.unwrap_or(&burst[0])]
        .into_iter()
        .chain(moves)
        .fold(cause, |cause, it| with_reasons(timeline, it, cause))
}

pub(super) fn diagnose_role(timeline: &Timeline<'_>, burst: &Burst<'_>) -> Cause {
    // The report of a role can come before that of its resource within one second.
    let of_resource =
        burst.iter().find(|it| it.is([ResourceFailed, ResourceHung]) && is_within(it.at, burst[0].at, 2));
    let first = of_resource.unwrap_or(&burst[0]);
    let together = burst.iter().take_while(|it| is_within(it.at, first.at, 2));
    let on = Vec::from_iter([first].into_iter().chain(together).find_map(|it| role_of(timeline, it)));
    let is_hung = first.is(ResourceHung);
    let lead = format!("{} {}.", listed(&on, "A role"), if is_hung { "hung" } else { "failed" });
    let is_only_one = subjects(burst, ResourceFailed).len() == 1 && !is_of_witness(first);
    let is_proved =
        is_only_one && burst.iter().has(RoleGivenUp) || !reasons::own_errors(timeline, first).is_empty();
    let mut cause = new_cause(burst, RootCause::RoleFailed, is_proved, on, lead);
    let errors = reasons::of_resource(timeline, first);
    reasons::add_quotes(&errors, cause.on.first().filter(|_| !is_hung), &mut cause.claim);
    if errors.is_empty() {
        cause.claim.sentence += " The recognised log entries do not give a reason.";
    }
    cause
}

/// If the error that explains the first failure was logged well before it, the trouble began then.
pub(super) fn earlier_error(timeline: &Timeline<'_>, causes: &[Cause]) -> Option<Cause> {
    let failure = causes.iter().min_by_key(|it| it.from)?;
    let cited = timeline.cited(&failure.claim);
    let quotes =
        Vec::from_iter(cited.filter(|it| it.is(ResourceError) && it.has_meaning()).map(|it| it.quote()));
    let earlier =
        timeline.of_kinds(ResourceError).filter(|it| it.at.has_date() && it.at.plus(EPISODE) < failure.from);
    // A failed migration gives only the status of the error that stops it.
    let meaning = |it: &Entry<'_>| status::find(&it.source.text).map(|it| it.1);
    let statuses = Vec::from_iter(timeline.cited(&failure.claim).of(MigrationFailed).filter_map(meaning));
    let is_same = |it: &&Entry<'_>| {
        quotes.contains(&it.quote()) || meaning(it).is_some_and(|it| statuses.contains(&it))
    };
    let burst = Vec::from_iter(earlier.filter(is_same));
    let first = burst.first()?;
    let on = Vec::from_iter(role_of(timeline, first));
    Some(quoted_cause(&burst, RootCause::RoleFailed, false, on))
}

/// When no node left and nothing failed, the gravest complaint speaks for itself.
pub(super) fn stated(timeline: &Timeline<'_>) -> Option<Cause> {
    let kinds = [
        (HostStalled, RootCause::NodeLost),
        (CutOff, RootCause::NodeCutOff),
        (StaleConnection, RootCause::NodeCutOff),
        (CsvFiltered, RootCause::StoragePath),
        (StorageError, RootCause::StoragePath),
        (ResourceError, RootCause::RoleFailed),
        (ConnectFailed, RootCause::NodeCutOff),
        (ComponentError, RootCause::ServiceEnded),
        (MonitorEnded, RootCause::RoleFailed),
        (Balancing, RootCause::Planned),
        (StopAsked, RootCause::Planned),
    ];
    let first_of = |kind| timeline.of_kinds(kind).find(|it| !is_part_of_move(timeline, it));
    let (first, root_cause) = kinds.iter().find_map(|(kind, it)| Some((first_of(*kind)?, *it)))?;
    let on = if root_cause == RootCause::RoleFailed {
        role_of(timeline, first)
    } else {
        Some(first.writer.clone())
    };
    let mut cause = quoted_cause(&[first], root_cause, true, Vec::from_iter(on));
    if first.is(reasons::OF_RESOURCES) {
        let errors = timeline.around(first.at, 0, EPISODE).filter(|entry| entry.says == first.says);
        reasons::add_quotes(&errors.collect::<Vec<_>>(), None, &mut cause.claim);
    }
    Some(cause)
}

/// Some resources log errors whenever they are stopped, such as the end of the lease of an availability group.
fn is_part_of_move(timeline: &Timeline<'_>, error: &Entry<'_>) -> bool {
    let before = || timeline.around(error.at, 1, 0).filter(|it| it.index < error.index);
    error.is(ResourceError)
        && !error.has_meaning()
        && before().any(|it| it.is(ResourceStopping) && it.about == error.about)
        && before().has(RoleMoving)
}

/// The best guess when no node left and nothing failed.
pub(super) fn lost_heartbeats(timeline: &Timeline<'_>) -> Option<Cause> {
    let kinds = (UNHEARD, [ConnectionDropped, InterfaceUnreachable]);
    let burst: Vec<_> = timeline.of_kinds(kinds).collect();
    let on = subjects(&burst, kinds);
    let has_run = |it: &&Entry<'_>| {
        !it.is(UNHEARD)
            || timeline.node_with_missed_heartbeats(it).is_some_and(|node| timeline.writers.contains(&node))
    };
    // No version waits this long by default. A node that was frozen counts its own pause too.
    let is_late = |it: &&Entry<'_>| node_causes::stated_silence(&it.source.text).is_some_and(|it| it.0 > 30);
    let doubt = if !burst.iter().any(has_run) {
        ", or the other side was not running"
    } else if burst.iter().any(is_late) {
        ", or the nodes had been frozen until then, as paused VMs do"
    } else {
        ""
    };
    let sentence = format!("The network to {} was disrupted{doubt}.", listed(&on, "another node"));
    (!burst.is_empty()).then(|| new_cause(&burst, RootCause::NetworkDown, false, on, sentence))
}

/// For lines without any complaint.
pub(super) fn routine(timeline: &Timeline<'_>) -> Option<Cause> {
    let is_work = |it: &&Entry<'_>| it.is_move_by_hand() || it.is([RoleMoving, RestartAsked]);
    let burst = Vec::from_iter(timeline.all.iter().filter(|it| is_work(it) || it.is_stop));
    let first = burst.iter().copied().find(is_work).or(burst.first().copied())?;
    let what = if is_work(&first) { "a move or a restart" } else { "a stop" };
    let on = first.from.iter().chain((first.is(RestartAsked)).then_some(&first.writer)).cloned().collect();
    let mut cause = new_cause(
        &burst,
        RootCause::Planned,
        false,
        on,
        format!("The recognised log entries show only {what}."),
    );
    // A VM is reported offline only once it is saved.
    let stops = timeline.stops.iter().filter(|_| !is_work(&first));
    if let Some(start) = stops.map(|it| it.start).min_by_key(|it| it.index).filter(|it| it.at < cause.from) {
        cause.from = start.at;
        cause.claim.facts.insert(0, start.index);
    }
    Some(Cause { until: burst.last().map(|entry| entry.at), ..cause })
}

/// A volume that stays failed goes on causing errors: the cluster tries it again, and VMs give up waiting for it. Returns the
/// last report of the loss, if a burst has only such errors.
pub(super) fn lost_volume_behind<'a>(timeline: &'a Timeline<'a>, burst: &Burst<'a>) -> Option<&'a Entry<'a>> {
    let first = burst.first()?;
    let is_back = |it: &Entry<'_>| {
        it.is(CsvNormal)
            || it.is(ResourceOnline) && it.about.as_deref().is_some_and(|name| timeline.is_disk(name))
    };
    // A System log does not show the return. But a volume that is still failed is tried each hour (facts: roles).
    let earlier = timeline.around(first.at, HOUR + EPISODE, 0).rev().filter(|it| it.index < first.index);
    let down = Vec::from_iter(earlier.take_while(|it| !is_back(it)).filter(|it| it.at.plus(5) < first.at));
    let loss = down.iter().find(|it| it.id == Some(5150) || copies::is_loss(it))?;
    let failures = down.iter().filter(|it| it.is(STORAGE) || it.is(ResourceFailed));
    let known = BTreeSet::from_iter(failures.flat_map(|it| &it.about).map(|name| timeline.folder_of(name)));
    let is_sequel = |entry: &&'a Entry<'a>| match entry.about.as_deref() {
        // A volume that had worked would pause first, which is another event.
        Some(name) if entry.is(STORAGE) || timeline.is_disk(name) => {
            is_logged_at_retries(entry) && known.contains(timeline.folder_of(name))
        }
        _ => {
            entry.is(ResourceFailed)
                && reasons::own_errors(timeline, entry).into_iter().any(reasons::blames_storage)
        }
    };
    // What the cluster then does with the roles gives no reason.
    let mut errors = burst.iter().filter(|it| !it.is([RoleIncomplete, RoleGivenUp])).peekable();
    (errors.peek().is_some() && errors.all(is_sequel)).then_some(loss)
}

/// The report of a path that a host still lacked at this error. Redirection does not serve a witness, and ends with its carrier.
pub(super) fn lost_path_behind<'a>(timeline: &'a Timeline<'a>, error: &Entry<'_>) -> Option<&'a Entry<'a>> {
    let mut earlier = timeline.around(error.at, AWAY_MAX, 0).rev().filter(|it| it.index < error.index);
    let last = earlier
        .find(|it| it.is_from(error.host(), [CsvRedirected, CsvNormal, WitnessWon, ServiceRunning]))?;
    (last.id == Some(5121)).then_some(last)
}

/// A failback that is refused leaves only the error of its resource.
pub(super) fn refused_move(timeline: &Timeline<'_>, causes: &[Cause]) -> Option<Cause> {
    (!causes.is_empty() && causes.iter().all(Cause::is_work)).then_some(())?;
    let errors = timeline.of_kinds(ResourceError).filter(|it| reasons::why_move_failed(it).is_some());
    let burst = Vec::from_iter(errors.filter(|it| timeline.around(it.at, DETECTION, 1).has(NodeResumed)));
    let on = Vec::from_iter(burst.iter().filter_map(|it| role_of(timeline, it)));
    (!burst.is_empty()).then(|| quoted_cause(&burst, RootCause::MoveFailed, false, distinct(&on)))
}

/// A volume that somebody took offline logs no failure, but no VM on it can move.
pub(super) fn stopped_before_move(timeline: &Timeline<'_>, causes: &[Cause]) -> Option<Cause> {
    let lacks_files = |it: &&Cause| {
        it.root_cause == RootCause::MoveFailed && timeline.cited(&it.claim).any(reasons::blames_storage)
    };
    let failure = causes.iter().find(lacks_files)?;
    let stop = timeline.stops.iter().find(|it| {
        timeline.is_disk(it.name)
            && it.start.at.plus(5) < failure.from
            && it.end.is_none_or(|end| failure.from < end.at)
    })?;
    let sentence = format!("{} went offline, probably on request.", stop.name);
    let cause = new_cause(&[stop.start], RootCause::Planned, false, Vec::new(), sentence);
    Some(Cause { until: stop.end.map(|it| it.at), ..cause })
}
