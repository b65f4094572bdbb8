//! The outcomes for roles and volumes.

use super::quorum::Loss;
use super::*;
use crate::inventory::roles::{Workload, vm_of_resource};

/// Seconds. The VMs of an isolated node wait for 240 by default (facts: membership).
const FAILOVER_MAX: i64 = 600;

/// A move or a failure of a role.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The role's name, or the resource's if the files do not name its role.
    pub role: String,
    /// Where it was before a move.
    pub from: Option<String>,
    /// Where it was afterwards.
    pub to: Option<String>,
    /// The time of a move.
    pub at: Option<Time>,
    /// What happened, in a few words.
    pub how: String,
    /// In a sentence, with the evidence.
    pub claim: Claim,
    is_failover: bool,
}

impl Outcome {
    /// Whether a failure made the cluster move the role.
    pub fn is_failover(&self) -> bool {
        self.is_failover
    }
}

pub(super) fn outcomes(timeline: &Timeline<'_>) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = Vec::new();
    let kinds = ((MOVES, ROLES), [RoleTaken, RoleMoving]);
    let entries = timeline.of_kinds(kinds).filter(|it| !it.is([DrainFailed, ResourceHung]));
    // A node that loses the others logs a move of its own roles to itself.
    for entry in entries.filter(|it| it.to.is_none() || it.from != it.to) {
        let Some(outcome) = outcome(timeline, entry) else { continue };
        let is_same = |old: &Outcome| {
            old.role == outcome.role
                && old
                    .from
                    .as_ref()
                    .zip(outcome.from.as_ref())
                    .is_none_or(|(a, b)| a == b || outcome.at.is_none())
                && old.to == outcome.to
                && old.at.zip(outcome.at).map_or(old.how == outcome.how, |(a, b)| is_within(a, b, 60))
        };
        let first = &timeline.all[outcome.claim.facts[0]];
        // A role that has come back to where it was can make the same move again.
        let is_return = |it: &Outcome| {
            it.role == outcome.role && it.at.and(outcome.at).is_some() && it.to == outcome.from
        };
        match outcomes.iter().rposition(is_same).filter(|old| !outcomes[old + 1..].iter().any(is_return)) {
            Some(old) if first.is(RoleTaken) || first.is_end_of_move() => outcomes[old] = outcome,
            Some(old) if outcomes.len() < STATEMENTS_MAX && is_relapse(timeline, &outcomes[old], entry) => {
                outcomes.push(outcome)
            }
            None if outcomes.len() < STATEMENTS_MAX => outcomes.push(outcome),
            _ => (),
        }
    }
    outcomes
}

/// Whether what fails here was online since the failure that is already told.
fn is_relapse(timeline: &Timeline<'_>, told: &Outcome, entry: &Entry<'_>) -> bool {
    let Some(old) = timeline.cited(&told.claim).find(|it| it.says == entry.says) else { return false };
    let mut between = timeline.all[..entry.index].iter().rev().take_while(|it| old.index < it.index);
    // Another file may report the same failure, a little later.
    entry.is(ROLES)
        && !is_within(old.at, entry.at, 5)
        && between.any(|it| it.is(ResourceOnline) && it.about == entry.about)
}

/// Whether a move that gives no reason comes right after a failure of its role.
pub(super) fn follows_failure(timeline: &Timeline<'_>, moved: &Entry<'_>) -> bool {
    let before = timeline.around(moved.at, 5, 0).filter(|it| it.index < moved.index);
    let mut failures = before.rev().of(ResourceFailed);
    !moved.is_move_by_hand() && failures.any(|it| role_of(timeline, it) == moved.about)
}

/// A time in which a role or disk was offline.
pub(super) struct Stop<'a> {
    pub(super) name: &'a String,
    pub(super) start: &'a Entry<'a>,
    /// The report that it is offline, or has moved.
    sign: &'a Entry<'a>,
    pub(super) end: Option<&'a Entry<'a>>,
}

impl Stop<'_> {
    fn covers(&self, name: &str, entry: &Entry<'_>) -> bool {
        self.name == name
            && self.sign.index < entry.index
            && self.end.is_none_or(|end| entry.index < end.index)
    }

    pub(super) fn claim(&self, timeline: &Timeline<'_>) -> Claim {
        // A new view records the state of roles that had died with their node.
        let is_found = self.start.index == self.sign.index
            && timeline.around(self.sign.at, 1, 0).has([NodeJoined, NodeRemoved, IsolationEnded]);
        let (name, when) = (self.name, self.start.at.clause());
        let sentence = match is_found {
            true => {
                format!("{name} was reported offline{when}, but may have stopped earlier, with its node.")
            }
            false => format!("{name} went offline{when}."),
        };
        let mut claim = Claim::new(Shown, sentence, [self.start.index]);
        if let Some(end) = self.end {
            claim.add(&format!("It was online again{}.", end.at.clause()), end.index);
        }
        claim
    }
}

/// A role that stops for a move is never reported offline.
pub(super) fn stops<'a>(entries: &'a [Entry<'a>]) -> Vec<Stop<'a>> {
    let (mut stopping, mut open, mut stops) = (BTreeMap::new(), BTreeMap::new(), Vec::<Stop<'_>>::new());
    let mut writers = BTreeSet::new();
    for entry in entries {
        writers.insert(&entry.writer);
        let Some(name) = &entry.about else { continue };
        if entry.is(ResourceStopping) {
            stopping.insert(name, entry);
        } else if entry.is(ResourceOnline) {
            stopping.remove(name);
            open.remove(name).into_iter().for_each(|place: usize| stops[place].end = Some(entry));
        } else if (entry.is_stop || stopping.contains_key(name) && entry.is_end_of_move())
            && *open.entry(name).or_insert(stops.len()) == stops.len()
        {
            stops.push(Stop { name, start: stopping.remove(name).unwrap_or(entry), sign: entry, end: None });
        }
    }
    // A shared volume changes its owner within a second, and its VMs run on.
    stops.retain(|it| it.sign.is_stop || !is_within(it.start.at, it.end.unwrap_or(it.sign).at, 1));
    // The end of a move may be only in the log of the new owner.
    stops.retain(|it| {
        it.sign.is_stop
            || !is_within(it.start.at, it.sign.at, 1)
            || it.sign.to.as_ref().is_none_or(|to| writers.contains(to))
    });

    stops
}

/// A VM that waits for its volume stays online, so no line names it.
pub(super) fn without_volume(timeline: &Timeline<'_>) -> Vec<Claim> {
    let workloads = std::cell::LazyCell::new(|| timeline.findings.inventory.workloads());
    let (mut seen, stops) = (BTreeSet::new(), &timeline.stops);
    let losses = timeline.all.iter().filter(|it| it.is(CsvLost) || it.is_stop);
    let claims = losses.filter_map(|loss| {
        let volume = Some(timeline.folder_of(loss.about.as_ref()?)).filter(|it| !seen.contains(it))?;
        let is_on = |path: &str| path.split('\\').nth(2).is_some_and(|it| it.eq_ignore_ascii_case(volume));
        let users = workloads.iter().filter(|vm| vm.paths().any(|it| is_on(it.0) && !vm.is_local(it.0)));
        let users = users.filter(|vm| !stops.iter().any(|it| it.covers(vm.name(), loss)));
        // An orderly stop turns no VM off for good, so one that is offline now was probably off before.
        let is_off = |vm: &&Workload<'_>| vm.role.is_some_and(|it| text(it, "state") == Some("Offline"));
        let users = users.filter(|vm| !loss.is_stop || !is_off(vm));
        let who = few(Vec::from_iter(users.map(|it| it.name().to_owned())).iter())?;
        seen.insert(volume);
        let sentence = format!(
            "Any VM whose host lost access to {volume} froze or failed. The inventory shows {who} on that volume."
        );
        Some(Claim::new(Likely, sentence, [loss.index]))
    });
    claims.collect()
}

/// Whether a resource that had recovered fails minutes later for another stated reason. Words with digits, such as the id
/// of a process, change in a crash loop too.
fn fails_for_new_reason(timeline: &Timeline<'_>, last: &Entry<'_>, next: &Entry<'_>) -> bool {
    let reason = |it| {
        let quote = reasons::own_errors(timeline, it).last()?.quote();
        Some(String::from_iter(quote.split(' ').filter(|word| !word.contains(|c: char| c.is_ascii_digit()))))
    };
    let role = role_of(timeline, last);
    let mut between = timeline.all[last.index..next.index].iter();
    !is_within(last.at, next.at, EPISODE)
        && between.any(|it| it.is(ResourceOnline) && it.about == role)
        && reason(&timeline.all[last.index])
            .zip(reason(&timeline.all[next.index]))
            .is_some_and(|(a, b)| a != b)
}

/// Splits a burst of failures. Another role has a cause of its own if the last failure is over or minutes old.
pub(super) fn independent<'a>(timeline: &Timeline<'_>, burst: &[&'a Entry<'a>]) -> Vec<Vec<&'a Entry<'a>>> {
    let is_over = |last: &Entry<'_>, next: &Entry<'_>| {
        let role = role_of(timeline, last);
        let is_back = |it: &Entry<'_>| it.is(ResourceOnline) && it.about == role;
        !is_within(last.at, next.at, EPISODE)
            || !is_within(last.at, next.at, 5) && timeline.all[last.index..next.index].iter().any(is_back)
    };
    let (mut parts, mut places) = (Vec::<Vec<&Entry<'_>>>::new(), BTreeMap::new());
    let mut failures = BTreeMap::new();
    for &entry in burst {
        let last = (entry.is(ResourceFailed)).then(|| failures.insert(&entry.about, entry)).flatten();
        if last.is_some_and(|last| fails_for_new_reason(timeline, last, entry)) {
            places.extend([entry.about.clone(), role_of(timeline, entry)].map(|it| (it, parts.len())));
            parts.push(Vec::new());
        }
        let place = places.get(&entry.about).copied().unwrap_or_else(|| {
            *places.entry(role_of(timeline, entry)).or_insert_with(|| {
                let may_begin = entry.about.is_some() && entry.is([ResourceFailed, ResourceHung]);
                let last = parts.last().and_then(|part| part.last());
                if last.is_none_or(|last| may_begin && is_over(last, entry)) {
                    parts.push(Vec::new());
                }
                parts.len() - 1
            })
        });
        places.insert(entry.about.clone(), place);
        parts[place].push(entry);
    }
    parts
}

/// Whether each failure only repeats one from before the burst, after which the role was left failed.
pub(super) fn is_retry(timeline: &Timeline<'_>, burst: &[&Entry<'_>]) -> bool {
    let reason = |failure| reasons::own_errors(timeline, failure).last().map(|it| it.quote());
    let repeats = |index: usize| {
        let failure = &timeline.all[index];
        let role = role_of(timeline, failure);
        let earlier = timeline.all[..burst[0].index].iter().rev();
        let mut down = earlier
            .filter(|it| it.about == role || it.about == failure.about)
            .take_while(|it| !it.is([ResourceOnline, RoleArrived]));
        down.clone().has([RoleGivenUp, RoleIncomplete])
            && down
                .find(|it| it.says == failure.says && it.about == failure.about)
                .is_some_and(|it| reason(it) == reason(failure))
    };
    let mut failures = burst.iter().of([ResourceFailed, ResourceHung]);
    failures.clone().next().is_some() && failures.all(|it| repeats(it.index))
}

pub(super) fn role_of(timeline: &Timeline<'_>, entry: &Entry<'_>) -> Option<String> {
    let name = entry.about.as_deref()?;
    if !entry.is([ResourceFailed, MigrationFailed, SwitchMissing]) && !entry.is(reasons::OF_RESOURCES) {
        return Some(name.to_owned());
    }
    let logged = || {
        timeline.around(entry.at, 5, 5).find_map(|other| {
            other.detail.as_deref().filter(|_| other.id == Some(1069) && other.is_about(name))
        })
    };
    let listed = || text(timeline.findings.inventory.named(Kind::Resource, name)?, "group");
    let given = entry.detail.as_deref().filter(|_| entry.is(ResourceFailed));
    Some(given.or_else(logged).or_else(listed).or_else(|| vm_of_resource(name)).unwrap_or(name).to_owned())
}

fn outcome(timeline: &Timeline<'_>, entry: &Entry<'_>) -> Option<Outcome> {
    let role = role_of(timeline, entry)?;
    let (from, writer) = (entry.from.clone(), &entry.writer);
    let undoes = |loss: &&Loss| {
        loss.node == *writer
            && entry.at <= loss.at
            && is_within(entry.at, loss.at, EPISODE)
            && from.as_ref().is_some_and(|from| loss.unheard.contains(from))
    };
    if let Some(loss) =
        timeline.losses.iter().find(undoes).filter(|_| !entry.is_move_by_hand() && !entry.is_end_of_move())
    {
        let to = from.clone().filter(|_| loss.others_kept() == Some(true));
        let result = match (loss.others_kept(), from.as_ref()?) {
            (Some(true), owner) => format!("never left {owner}"),
            (Some(false), _) => "stopped with the quorum".to_owned(),
            (None, owner) => format!("stopped or stayed on {owner}"),
        };
        let how = format!("{result}, though {writer}'s log says the move is about to succeed");
        let claim = Claim::new(Likely, format!("{role} {how}."), [entry.index, loss.fact]);
        return Some(Outcome { role, from, to, at: None, how, claim, is_failover: false });
    }
    let is_concluded = leaves_lost_node(entry, timeline) && !is_handed_over(timeline, entry);
    let is_taken_for = |reason| entry.is(RoleTaken) && entry.detail.as_deref() == Some(reason);
    let is_after_loss = is_concluded || is_taken_for("NodeDown");
    let is_failover = is_after_loss || is_taken_for("Failover");
    let how =
        if is_after_loss { "failed over after its node was lost" } else { describe_move(timeline, entry) };
    let route: String = from
        .iter()
        .map(|from| format!(", from {from}"))
        .chain(entry.to.iter().map(|to| format!(" to {to}")))
        .collect();
    let at = entry.at.clause();
    let failed = entry.about.as_ref().filter(|_| entry.is(ResourceFailed));
    let sentence = match failed {
        Some(resource) if *resource == role => format!("{resource} failed{at}."),
        Some(resource) => format!("{resource}, a resource of {role}, failed{at}."),
        None if entry.is(RoleGivenUp) => format!("The cluster stopped failing {role} over{at}."),
        None if entry.is(RoleIncomplete) => {
            format!("{role} could not be brought fully online or offline{at}.")
        }
        None if entry.is(MOVES) => format!("{role} could not be moved{at}{}.", entry.code_clause()),
        None if let Some(lost) = lost_target(timeline, entry) => {
            format!(
                "{role}{at}: {how}{route}. {lost} was reported lost seconds later, so this may have been only an attempt."
            )
        }
        None if !is_failover
            && (entry.is(RoleTaken) || entry.is_end_of_move())
            && follows_failure(timeline, entry) =>
        {
            format!("{role}{at}: moved after it had failed{route}.")
        }
        None => format!("{role}{at}: {how}{route}."),
    };
    let mut claim = Claim::new(Confidence::shown_if(!is_concluded), sentence, [entry.index]);
    if entry.is([ResourceFailed, MigrationFailed])
        && let Some(error) = reasons::own_errors(timeline, entry).last()
    {
        reasons::add_quotes(&[error], failed, &mut claim);
    }
    if is_after_loss && let Some(isolation) = isolation_before(timeline, entry) {
        let waited = lab_text::duration(entry.at.millis.abs_diff(isolation.at.millis) * 1_000_000);
        claim.add(&format!("The cluster had waited {waited} for the isolated node."), isolation.index);
    }
    if is_concluded && stays_off(timeline, entry) {
        claim.add("No log entry shows it online there, so it may have been off before.", entry.index);
    }
    let at = entry.to.as_ref().map(|_| entry.at);
    Some(Outcome { role, from, to: entry.to.clone(), at, how: how.to_owned(), claim, is_failover })
}

/// A role that is offline changes its owner too. Only the lab's log reports every start beside the move.
fn stays_off(timeline: &Timeline<'_>, moved: &Entry<'_>) -> bool {
    let mut near = timeline.around(moved.at, 5, FAILOVER_MAX);
    let is_own = |it: &Entry<'_>| it.index != moved.index && role_of(timeline, it) == moved.about;
    moved.is_end_of_move()
        && !moved.about.as_deref().is_some_and(Inventory::is_core_name)
        && !near.any(|it| !it.is_end_of_move() && is_own(it))
}

/// The isolation of the node that a role leaves, if it delayed the failover (facts: membership).
fn isolation_before<'a>(timeline: &'a Timeline<'a>, moved: &Entry<'_>) -> Option<&'a Entry<'a>> {
    let exit =
        timeline.left.iter().rfind(|it| Some(&it.node) == moved.from.as_ref() && it.covers(moved.at))?;
    let mut isolations = timeline.around(exit.at, DETECTION, DETECTION).of(NodeIsolated);
    let first = isolations.find(|it| it.is_about(&exit.node) || it.gone.contains(&exit.node))?;
    // A role that moves as a node is resumed had waited for that.
    let is_at_resume = timeline.around(moved.at, 1, 1).has(NodeResumed);
    (!is_at_resume && first.at.plus(10) < moved.at && moved.at < first.at.plus(FAILOVER_MAX)).then_some(first)
}

/// Until its heartbeats run out, a dead node is still chosen as an owner.
fn lost_target<'a>(timeline: &'a Timeline<'a>, moved: &Entry<'_>) -> Option<&'a String> {
    let has_arrived =
        || timeline.around(moved.at, 0, 5).any(|it| it.is(ResourceOnline) && it.about == moved.about);
    let to = moved.to.as_ref().filter(|to| **to != moved.writer && !has_arrived())?;
    let mut lost = timeline.lost().filter(|it| it.node == *to);
    lost.find(|it| moved.at < it.at && is_within(moved.at, it.at, DETECTION)).map(|it| &it.node)
}

/// Event 1641 has the same words for a failover as for a live migration.
fn leaves_lost_node(entry: &Entry<'_>, timeline: &Timeline<'_>) -> bool {
    let Some(from) = entry.from.as_ref().filter(|_| entry.is(RoleMoving)) else { return false };
    let mut lost = timeline.lost().filter(|it| it.node.eq_ignore_ascii_case(from));
    lost.any(|it| {
        it.covers(entry.at) && it.back != Some(entry.at) && is_within(it.at, entry.at, FAILOVER_MAX)
    })
}

/// A node that logs the end of a move was a member then, as one is that joins to be drained before its quarantine.
fn is_handed_over(timeline: &Timeline<'_>, moved: &Entry<'_>) -> bool {
    let mut ends = timeline.around(moved.at, 2, 2).filter(|it| it.is_end_of_move());
    ends.any(|it| Some(&it.writer) == moved.from.as_ref() && (&it.about, &it.to) == (&moved.about, &moved.to))
}

fn describe_move(timeline: &Timeline<'_>, entry: &Entry<'_>) -> &'static str {
    let is_witness = || {
        timeline
            .around(entry.at, EPISODE, EPISODE)
            .any(|other| other.is(WITNESS_AWAY) && other.about == entry.about)
    };
    match (entry.says, entry.detail.as_deref()) {
        (RoleTaken, Some("Manual" | "Drain")) => "moved by hand or by a drain",

        (RoleTaken, Some("Failover")) => "failed over",
        (RoleTaken, Some("Failback")) => "failed back",
        (RoleTaken, _) => "moved",
        (RoleMoving, _) if entry.is_end_of_move() => "moved",
        (RoleMoving, _) => "began to move",
        (ResourceFailed, _) if is_witness() => "witness resource failed",
        (ResourceFailed, _) => "a resource failed",
        (RoleIncomplete, _) => "partly or not online",
        (RoleGivenUp, _) => "left failed until somebody starts it",
        _ => "could not be moved and stayed where it was",
    }
}
