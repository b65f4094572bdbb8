//! "Why?" for a thing that is given by its name: a line for each thing that happened to it, and the steps of one of them.

mod entry;
mod faults;
mod happenings;
mod news;
mod outages;
mod periods;
mod timeline;

use lab_cluster::CORE_GROUP;
use lab_kernel::{EventId, Record};
use lab_session::Session;
use lab_units::{ClusterId, CsvId, HostId, Name, NetworkId, VmId};
use lab_view::availability::Ledger;
use lab_view::events::is_hidden;
use lab_world::event::Level;
use lab_world::{Event, World};

pub use self::entry::Line;
pub(super) use self::entry::clock;
use self::news::News;
pub use self::timeline::Timeline;
use crate::render::{obstacle_sentences, slowness_sentences};
use crate::why::{Question, answer, why};
use crate::{Answer, Goal, Impact, Place, Words, impacts, obstacle};

/// What happened to a thing.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedAnswer {
    /// `None` if the words tell everything. Otherwise it takes the place of what was felt and of the cause.
    pub timeline: Option<Timeline>,
    /// The explanation of the last thing that mattered.
    pub answer: Answer,
    pub words: Words,
}

/// Explains an event for a reader who has only given its number. `None` if there is no such event.
pub fn why_numbered(session: &Session, event: EventId) -> Option<NamedAnswer> {
    let answer = why(session, event)?;
    Some(NamedAnswer { timeline: None, words: answer.words(session, Place::Alone), answer })
}

/// Explains what happened to a thing. `None` if the log has nothing about it. Several clusters can have a group of the
/// same name, such as Cluster Group; the answer is then about the group in `cluster`.
pub fn why_named_in(session: &Session, cluster: ClusterId, name: &str) -> Option<NamedAnswer> {
    let (world, mut ledger) = (session.world(), Ledger::default());
    let all = impacts(world, session.log(), &mut ledger, session.origin(), session.now());
    let named = Thing::named(world, cluster, name);
    let thing = Thing { vm: named.vm.map(|vm| ledger.serving_copy(vm)), ..named };
    let mut entries = timeline::Entries::of(session, &thing, &all);
    let news = News::of(session, &thing, &entries)?;
    let has_timeline = !news.is_set_up(session) && entries.adds_detail_to(&news);
    let (outage, goals) = (news.outage.clone(), thing.goals(world, &all));
    let answer = answer(
        session,
        Question {
            record: news.record,
            outage,
            vm: thing.vm,
            sequels: &news.sequels,
            goals,
            is_in_timeline: has_timeline,
        },
    );
    let mut words = answer.words(session, if has_timeline { Place::InTimeline } else { Place::Alone });
    let blocked = || obstacle_sentences(world, &obstacle::in_network(session, thing.network?));
    words.now = news.now.clone().or(words.now).or_else(|| disabled_service(world, &thing)).or_else(blocked);
    if has_timeline {
        entries.explain(session, &news, &answer, &words);
        let timeline = Some(entries.into_timeline(session, &thing, &all, &words));
        return Some(NamedAnswer { timeline, answer, words });
    }
    if news.is_set_up(session) {
        let slowness = slowness_sentences(world, &answer.obstacles);
        words.felt = match slowness {
            Some(_) => format!("{name} had no downtime."),
            None => format!("Nothing has happened to {name} since the lab was set up."),
        };
        words.cause = slowness.unwrap_or_default();
    } else if let Some(verdict) =
        unharmed(world, name, &all).filter(|_| !all.is_empty() && news.outage.is_none())
    {
        words.felt = format!("{verdict} {}", words.felt);
    }
    Some(NamedAnswer { timeline: None, answer, words })
}

/// What a name stands for. A node of a guest cluster is both a host and a VM.
struct Thing<'a> {
    name: &'a str,
    /// The cluster that has a group of this name, if another has one too.
    within: Option<ClusterId>,
    cluster: Option<ClusterId>,
    host: Option<HostId>,
    vm: Option<VmId>,
    volume: Option<CsvId>,
    network: Option<NetworkId>,
}

impl<'a> Thing<'a> {
    /// The cluster whose drives hold it, if it is a volume of Storage Spaces Direct.
    fn pool(&self, world: &World) -> Option<ClusterId> {
        let volume = &world.csvs[self.volume?];
        world.virtual_disk(volume.lun).map(|_| volume.cluster)
    }

    /// What it needs to be in order. A cluster needs all that runs in it, its volumes and its nodes.
    fn goals(&self, world: &World, impacts: &[Impact]) -> Vec<Goal> {
        let is_in = |cluster| self.cluster.is_some() && cluster == self.cluster;
        let own =
            impacts.iter().filter(|it| it.name.is(self.name) || is_in(Some(it.about(world).cluster_id())));
        let volumes =
            world.csvs.iter().filter(|(id, it)| self.volume == Some(*id) || is_in(Some(it.cluster)));
        let hosts = world
            .hosts
            .with_guests()
            .ids()
            .filter(|it| self.host == Some(*it) || is_in(world.cluster_of(*it)));
        let served = own.filter_map(|it| Goal::of_outage(world, it)).take(1);
        served.chain(volumes.map(|(id, _)| Goal::Healthy(id))).chain(hosts.map(Goal::Member)).collect()
    }

    fn named(world: &World, asked: ClusterId, name: &'a str) -> Self {
        let has_group = |id: &ClusterId| {
            world.group_name(CORE_GROUP).is(name) || world.clusters[*id].labels.values().any(|it| it.is(name))
        };
        let homes = Vec::from_iter(world.clusters.ids().filter(has_group));
        let within = (homes.len() > 1 && homes.contains(&asked)).then_some(asked);
        let mut volumes = world.csvs.iter().filter(|(_, it)| within.is_none_or(|own| own == it.cluster));
        Self {
            name,
            within,
            cluster: world.clusters.iter().find(|(_, it)| it.name.is(name)).map(|it| it.0),
            host: world.hosts.with_guests().iter().find(|(_, it)| it.name.is(name)).map(|it| it.0),
            vm: world.vms.iter().find(|(_, it)| it.name.is(name)).map(|it| it.0),
            network: world.networks.iter().find(|(_, it)| it.name.is(name)).map(|it| it.0),
            volume: volumes
                .find(|(_, it)| it.folder.is(name) || world.group_name(it.group).is(name))
                .map(|it| it.0),
        }
    }
}

/// A setting is never tried as a cause, but this one keeps a node out after any restart.
fn disabled_service(world: &World, thing: &Thing<'_>) -> Option<String> {
    let is_meant =
        |host| thing.host == Some(host) || thing.cluster.is_some() && thing.cluster == world.cluster_of(host);
    let hosts =
        world.hosts.with_guests().iter().filter(|it| is_meant(it.0) && world.is_service_disabled(it.0));
    let names = Some(Vec::from_iter(hosts.map(|it| it.1.name.to_string()))).filter(|it| !it.is_empty())?;
    let who = lab_view::text::listed(names);
    Some(format!(
        "The startup type of the cluster service on {who} is Disabled, which keeps a node out after a restart."
    ))
}

/// The verdict on a VM or a service that has been running all the time.
fn unharmed(world: &World, name: &str, all: &[Impact]) -> Option<String> {
    let name = find_running(world, name).filter(|_| !all.iter().any(|it| it.name.is(name)))?;
    Some(format!("{name} had no downtime."))
}

/// The service or the VM of this name, if it is running.
fn find_running<'a>(world: &'a World, name: &str) -> Option<&'a Name> {
    let services = world.services.values().filter(|it| it.outage.is_none()).map(|it| &it.spec.name);
    let vms = world.vms.iter().filter(|(id, it)| it.name.is(name) && !world.running_on(*id).is_empty());
    services.chain(vms.map(|(_, it)| &it.name)).find(|it| it.is(name))
}

/// The events since the set-up that the user may see, the newest first.
fn run(session: &Session) -> impl DoubleEndedIterator<Item = &Record<Event>> {
    let log = session.log();
    (session.events_at_origin()..log.len())
        .rev()
        .filter_map(|at| log.get(at))
        .filter(|it| !is_hidden(log, it))
}

fn is_warning(event: &Event) -> bool {
    event.filing().level > Level::Information
}
