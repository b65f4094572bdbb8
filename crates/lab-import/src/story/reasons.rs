//! The lines that give a reason, in their own words. They stand beside a failure because they are close to it.

use super::copies::is_loss;
use super::*;
use crate::events::status;

pub(super) const OF_RESOURCES: &[FactKind] = &[ResourceError, ResourceHung];
const OF_HOSTS: &[FactKind] =
    &[HostMaintenance, HostStalled, StopError, ServiceError, ComponentError, ServiceDisabled, FormFailed];
/// Other nodes write these about the one that stays out.
const OF_PEERS: &[FactKind] = &[StaleConnection, ConnectFailed];
const OF_STORAGE: &[FactKind] = &[StorageError, CsvFiltered];

const QUOTES_MAX: usize = 3;

/// The errors of the resource that failed, in order. If it wrote none, the failure itself may give a reason.
pub(super) fn own_errors<'a>(timeline: &'a Timeline<'a>, failure: &'a Entry<'a>) -> Vec<&'a Entry<'a>> {
    let mut errors = errors_near(timeline, failure, EPISODE);
    errors.retain(|error| error.about == failure.about);
    errors.extend(Some(failure).filter(|it| errors.is_empty() && it.is_worth_quoting()));
    errors
}

/// Whether a role states a reason for its failure that lies within itself, so that no move or restart is behind it.
pub(super) fn is_own_fault(timeline: &Timeline<'_>, failure: &Entry<'_>) -> bool {
    // Assumed: such a reason has one of these words.
    let words = ["crashed", "fatal error", "heartbeat", "simulated", "stopped outside", "IsAlive test"];
    let is_inner = |error: &Entry<'_>| {
        let quote = error.quote().replace(failure.about.as_deref().unwrap_or_default(), "");
        words.iter().any(|word| quote.contains(word))
    };
    failure.is(ResourceFailed) && own_errors(timeline, failure).into_iter().any(is_inner)
}

fn errors_near<'a>(timeline: &'a Timeline<'a>, failure: &Entry<'_>, before: i64) -> Vec<&'a Entry<'a>> {
    let near = timeline.around(failure.at, before, 2).rev();
    // Errors before the last recovery belong to an earlier failure.
    let near = near
        .take_while(|it| !(it.is(ResourceOnline) && it.about == failure.about && it.at.plus(5) < failure.at));
    let mut errors: Vec<_> =
        near.filter(|it| it.is(OF_RESOURCES) && may_be(&it.writer, &failure.writer)).collect();
    errors.reverse();
    errors
}

pub(super) fn may_be(a: &str, b: &str) -> bool {
    a == b || !Nodes::is_name(a) || !Nodes::is_name(b)
}

/// What the failed resource said, and what others said in the seconds before.
pub(super) fn of_resource<'a>(timeline: &'a Timeline<'a>, failure: &'a Entry<'a>) -> Vec<&'a Entry<'a>> {
    let own = own_errors(timeline, failure);
    let mut errors = errors_near(timeline, failure, 5);
    // Many lines of a resource leave its name out.
    errors.retain(|error| own.is_empty() || error.about.is_none() && error.index < failure.index);
    errors.extend(own);
    errors.sort_by_key(|error| error.index);
    errors
}

/// Whether the reason of a failed move points to a network; `None` if there is no reason. The report of a drain gives none,
/// so the nearest line that gives one counts.
pub(super) fn is_move_held_by_network(timeline: &Timeline<'_>, failure: &Entry<'_>) -> Option<bool> {
    let near = timeline.around(failure.at, 5, 2);
    let stated = near.of([MigrationFailed, ResourceError]);
    let verdicts =
        stated.filter_map(|it| Some((it.at.millis.abs_diff(failure.at.millis), blames_network(it)?)));
    verdicts.min().map(|(_, verdict)| verdict)
}

/// The reason in lower case, if this line gives one for a move.
pub(super) fn why_move_failed(error: &Entry<'_>) -> Option<String> {
    let quote = error.quote().to_lowercase();
    let (what, why) = [": ", " because ", "'. "].into_iter().find_map(|it| quote.split_once(it))?;
    (what.contains("migrat") || what.contains("moved")).then(|| why.to_owned())
}

/// If a move failed earlier for the same reason, and none has succeeded since, the trouble began then. Its own role may
/// have got away at once by a slower kind of move.
pub(super) fn add_earlier_move(timeline: &Timeline<'_>, cause: &mut Cause) {
    let reasons = Vec::from_iter(timeline.cited(&cause.claim).filter_map(|it| why_move_failed(it)));
    let is_earlier = |it: &&Entry<'_>| it.at.has_date() && it.at.plus(EPISODE) < cause.from;
    // The core group and disks move without what a VM needs.
    let is_of_role = |name: &str| !Inventory::is_core_name(name) && !timeline.is_disk(name);
    let last_move = timeline
        .all
        .iter()
        .filter(is_earlier)
        .rfind(|it| it.is_move() && it.about.as_deref().is_some_and(is_of_role));
    let errors = timeline.of_kinds(ResourceError).filter(is_earlier);
    let mut open = errors.filter(|it| last_move.is_none_or(|last| last.at < it.at.plus(EPISODE)));
    if let Some(first) = open.find(|it| why_move_failed(it).is_some_and(|why| reasons.contains(&why))) {
        cause.claim.add(
            &format!("An earlier move had failed{}{}.", first.at.clause(), first.reported()),
            first.index,
        );
        cause.claim.told.push(first.quote());
        cause.from = first.at;
    }
}

/// A code that points to a network is enough, in any language, and so are words. Most of the lab's own lines have only words.
fn blames_network(error: &Entry<'_>) -> Option<bool> {
    let why = why_move_failed(error);
    let is_of_move = why.is_some() || error.is(MigrationFailed);
    // Assumed: a reason that comes from a network has one of these words.
    let by_words =
        why.map(|why| ["network", "connection", "reach", "timeout"].iter().any(|it| why.contains(it)));
    status::is_of_network(&error.source.text).filter(|_| is_of_move).max(by_words)
}

/// The first error tends to be the cause and the last its result. Between them stands one whose meaning is known.
/// If the claim is one sentence about the failure of `subject`, its own error goes into that sentence.
pub(super) fn add_quotes(errors: &[&Entry<'_>], subject: Option<&String>, claim: &mut Claim) {
    let mut seen = BTreeSet::new();
    let mut errors: Vec<_> = errors.iter().filter(|error| seen.insert(error.quote())).collect();
    if errors.len() > QUOTES_MAX {
        let last = errors.len() - 1;
        let known = errors[1..last].iter().find(|error| error.has_meaning()).unwrap_or(&errors[1]);
        errors = vec![errors[0], known, errors[last]];
    }
    for (place, error) in errors.iter().enumerate() {
        let before = errors[..place].last().filter(|it| it.says == error.says && it.about.is_some());
        let is_same_speaker = before.is_some_and(|it| it.about == error.about);
        let words = error.reported();
        let sentence = match error.says {
            _ if claim.told.contains(&error.quote()) => continue,
            ResourceError if place == 0 && subject.is_some() && error.about.as_ref() == subject => {
                claim.sentence.pop();
                claim.headline = format!("{} and reported{}.", claim.sentence, error.reported_briefly());
                format!("and reported{words}.")
            }
            ResourceError if is_same_speaker => format!("It also reported{words}."),
            ResourceError => error.sentence(),
            ResourceHung if error.detail.is_some() || !error.gives_reason() => error.sentence(),
            _ => format!("The log says{words}."),
        };
        claim.has_quote |= !error.is(ResourceHung) || error.detail.is_none() && error.gives_reason();
        claim.tell(error, &sentence);
    }
}

/// Adds what the host, its peers or its storage said at the time.
pub(super) fn add_of_hosts(timeline: &Timeline<'_>, cause: &mut Cause) {
    // A host without a name is not the one that it reports as lost.
    let cited: Vec<_> = timeline.cited(&cause.claim).collect();
    let is_struck = |host: &String| {
        cause.on.contains(host)
            || cause.on.iter().any(|node| may_be(node, host))
                && cited.iter().all(|it| it.gone.is_empty() || it.writer != *host)
    };
    // The drives of a node that was lost before belong to another cause.
    let has_drive = cited.iter().any(|it| cause.on.iter().any(|node| it.names_drive_of(node)));
    let fits = |entry: &&Entry<'_>| match cause.root_cause {
        RootCause::StoragePath | RootCause::StorageDown => {
            // A pool that outlived the drive was lost to something later.
            let is_later_loss = is_loss(entry) && !is_within(cause.from, entry.at, 2);
            entry.is(OF_STORAGE) && !(has_drive && (entry.is_of_drive() || is_later_loss))
        }
        RootCause::WitnessLost | RootCause::RoleFailed | RootCause::MoveFailed => false,
        _ if entry.is(OF_PEERS) => entry.about.is_none() || entry.detail.is_some(),
        _ => entry.is(OF_HOSTS) && is_struck(&entry.writer),
    };
    // A stop error is logged at the next start.
    let boot = cited.iter().first_of(BOOT);
    let times = [cause.from].into_iter().chain(boot.map(|boot| boot.at));
    let near = times.flat_map(|at| timeline.around(at, EPISODE, EPISODE));
    let mut seen = BTreeSet::new();
    for entry in near.filter(fits).filter(|it| seen.insert((it.says, it.id))).take(QUOTES_MAX) {
        cause.claim.tell(entry, &entry.sentence());
    }
}

pub(super) fn blames_storage(error: &Entry<'_>) -> bool {
    // Error 3 is a path that was not found.
    error.code.as_deref() == Some("3")
        || ["storage", "files", "cannot find the path"].iter().any(|word| error.quote().contains(word))
}
