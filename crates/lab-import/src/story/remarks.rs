//! Facts that need no reasoning, and are told as they stand.

use super::*;
use crate::inventory::roles::vm_of_resource;

/// The kinds of fact that are told.
const TOLD: &[FactKind] = &[
    CsvPaused,
    CsvRedirected,
    CsvFiltered,
    CsvNormal,
    CsvLost,
    DiskMissing,
    DiskTaken,
    StorageError,
    InterfaceFailed,
    InterfaceUnreachable,
    HostMaintenance,
    HostStalled,
    StopError,
    ComponentError,
    ServiceError,
    ServiceDisabled,
    FormFailed,
    JoinFailed,
    ConnectFailed,
    ConnectionDropped,
    StaleConnection,
    CutOff,
    NodeJoined,
    WitnessWon,
    WitnessNotWon,
    WitnessUnhealthy,
    NewerDataElsewhere,
    ResourceError,
    ResourceHung,
    ResourceRestarted,
    MonitorEnded,
    Balancing,
    NodeEvicted,
];
/// The log viewer has the rest.
const REMARKS_MAX: usize = 40;
const POOL_ERRORS_MAX: usize = 6;

/// The first report of each kind, per host and thing, unless the story has it in the same words. Also returns the number of
/// those beyond the limit.
pub(super) fn all(timeline: &Timeline<'_>, story: &Story) -> (Vec<Claim>, usize) {
    let told = || story.causes.iter().map(|cause| &cause.claim).chain(&story.claims);
    let (mut seen, mut lost, mut refused) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let is_witness_told = story.causes.iter().any(|it| it.root_cause == RootCause::WitnessLost);
    let news = (timeline.all.iter())
        .of(TOLD)
        .filter(|entry| !is_of_pool(entry))
        .filter(|it| !is_earlier_routine(timeline, story, it))
        .filter(|it| {
            it.says != NodeEvicted || timeline.left.iter().all(|absence| absence.facts[0] != it.index)
        })
        .filter(|it| !it.is(WITNESS_AWAY) || !is_witness_told && refused.insert(&it.writer))
        .filter(|entry| seen.insert((&entry.writer, entry.says, entry.id, subject(entry), &entry.detail)))
        .filter(|it| {
            it.says != CsvLost
                || lost.insert((&it.writer, it.about.as_ref().map(|name| timeline.folder_of(name))))
        })
        .filter(|entry| !told().any(|it| quotes_entry(it, entry)));
    let (errors, others): (Vec<_>, Vec<_>) = news.partition(|entry| entry.is(ResourceError));
    let lists = [
        ([others, errors].concat(), REMARKS_MAX),
        (pool_errors(timeline, story), POOL_ERRORS_MAX),
        (recoveries(timeline, story).collect(), REMARKS_MAX),
    ];
    let remarks = lists.iter().flat_map(|(lines, limit)| lines.iter().take(*limit)).map(|it| remark(it));
    (remarks.collect(), lists.iter().map(|(lines, limit)| lines.len().saturating_sub(*limit)).sum())
}

/// The lab's log names a VM where its events name the VM's resource.
fn subject<'a>(entry: &'a Entry<'a>) -> Option<&'a str> {
    entry.about.as_deref().map(|name| name.trim_start_matches("Virtual Machine "))
}

/// A join may lead to a failure. It does not lead to planned work, and the start of the whole cluster is no news.
fn is_earlier_routine(timeline: &Timeline<'_>, story: &Story, entry: &Entry<'_>) -> bool {
    let Some(cause) = story.causes.iter().min_by_key(|it| it.from) else { return false };
    let is_start =
        || timeline.around(entry.at, EPISODE, 0).any(|it| it.is_own_return() && it.writer == entry.writer);
    entry.is([NodeJoined, WitnessWon])
        && entry.at.has_date()
        && entry.at < cause.from
        && (cause.is_work() || entry.at.plus(30) < cause.from && is_start())
}

fn is_of_pool(entry: &Entry<'_>) -> bool {
    entry.is_of_drive() || entry.is(StorageError) && entry.source.text.contains("StorageSpaces")
}

/// Each once, though every node logs it. The drives that go with a node are no news while the volumes work.
fn pool_errors<'a>(timeline: &'a Timeline<'a>, story: &Story) -> Vec<&'a Entry<'a>> {
    let is_harmed = story.causes.iter().any(|it| it.root_cause.is_storage_cause());
    let is_expected = |entry: &Entry<'_>| {
        !is_harmed
            && entry.is_of_drive()
            && timeline.left.iter().any(|it| is_within(it.at, entry.at, EPISODE))
    };
    let mut seen = BTreeSet::new();
    (timeline.all.iter())
        .filter(|entry| is_of_pool(entry) && !is_expected(entry) && seen.insert(entry.quote()))
        .filter(|entry| !story.causes.iter().any(|it| quotes_entry(&it.claim, entry)))
        .collect()
}

fn quotes_entry(claim: &Claim, entry: &Entry<'_>) -> bool {
    claim.facts.contains(&entry.index) && claim.told.contains(&entry.quote())
}

/// The end of each outage of a resource.
fn recoveries<'a>(timeline: &'a Timeline<'a>, story: &Story) -> impl Iterator<Item = &'a Entry<'a>> {
    let (mut failed, mut untold, mut seen) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let ends_outage = move |entry: &&'a Entry<'a>| {
        failed.extend(entry.is([ResourceFailed, ResourceHung, RoleMoving]).then_some(&entry.about));
        // A role that starts again on its returning node has neither failed nor moved.
        let mut returns = timeline.lost().flat_map(|it| it.back);
        if entry.is(ResourceOnline)
            && !is_of_witness(entry)
            && returns.any(|back| is_within(back, entry.at, EPISODE))
            && seen.insert(entry.about.as_deref().map(|name| vm_of_resource(name).unwrap_or(name)))
        {
            failed.insert(&entry.about);
        }
        // A live migration has no outage, and a stop is reported with its own recovery.
        untold.extend(entry.is([MigrationStarted, ResourceOffline]).then_some(&entry.about));
        if entry.is(ResourceFailed) {
            untold.remove(&entry.about);
        }
        entry.is([ResourceOnline, RoleArrived])
            && (failed.remove(&entry.about), untold.remove(&entry.about)) == (true, false)
    };
    let ends = timeline.all.iter().filter(ends_outage);
    ends.filter(|end| !story.claims.iter().any(|it| it.facts.contains(&end.index)))
}

fn remark(entry: &Entry<'_>) -> Claim {
    Claim { sentence: stamp(entry.at) + &entry.sentence(), ..Claim::of(Shown, entry, [entry.index]) }
}
