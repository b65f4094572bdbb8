//! What a lab still needs to become a working cluster.
//!
//! The hardware is judged by the tests of `Test-Cluster`. Those pass when there is nothing to test, so each need adds what
//! has not been built yet. They also do not say how to repair anything, so each finding gets its gesture here.

mod cluster;
mod harm;
mod hosts;
mod members;
mod storage;

use lab_session::Session;
use lab_units::{ClusterId, HostId, WindowsVersion};
use lab_view::mark::Mark;
use lab_world::World;
use lab_world::state::{self, Outcome, Power};
use lab_world::validate::{Subject, Topic};

use crate::{Gesture, Part, Problem};

#[derive(Clone, Debug, PartialEq)]
pub struct Need {
    pub title: &'static str,
    /// `Ok` if it is met, `Off` if it is not built yet or cannot be tested, else that of its worst finding.
    pub mark: Mark,
    pub findings: Vec<Finding>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    pub text: String,
    /// `Off` for something that is not built yet.
    pub mark: Mark,
    /// The parts that it is pinned to.
    pub parts: Vec<Part>,
    pub fix: Option<Gesture>,
}

impl Finding {
    fn missing(text: impl Into<String>, fix: Option<Gesture>) -> Self {
        Self { text: text.into(), mark: Mark::Off, parts: Vec::new(), fix }
    }

    fn warning(text: String, parts: Vec<Part>, fix: Option<Gesture>) -> Self {
        Self { text, mark: Mark::Warn, parts, fix }
    }
}

/// The cluster that is being built.
struct Site<'a> {
    world: &'a World,
    version: WindowsVersion,
    cluster: ClusterId,
    /// The cluster's nodes, and the hosts that are meant to join it.
    hosts: Vec<HostId>,
    validation: Vec<state::Finding>,
}

type Check = fn(&Site<'_>) -> Vec<Finding>;

const NEEDS: [(&str, Check); 10] = [
    ("Two hosts", hosts::count),
    ("Same Windows and roles", hosts::roles),
    ("Two networks connect them", hosts::networks),
    ("Switches have the same name", hosts::switches),
    ("All hosts see the same disks", storage::shared_disks),
    ("Disks are formatted", storage::file_systems),
    ("The hosts form a cluster", cluster::nodes),
    ("A witness breaks ties", cluster::witness),
    ("A shared volume for VMs", storage::shared_volume),
    ("A highly available VM", cluster::vms),
];

/// In the order in which a cluster is usually built. The first host would get `version`.
pub fn of(session: &Session, version: WindowsVersion) -> Vec<Need> {
    let world = session.world();
    let cluster = world.hosts.ids().find_map(|host| world.cluster_of(host)).unwrap_or(ClusterId::FIRST);
    let world = &*world.about(Some(cluster));
    let hosts = members::of(session, world, cluster);
    // A host without power would fail every test, and its own finding says why.
    let powered = Vec::from_iter(hosts.iter().copied().filter(|host| world.hosts[*host].power != Power::Off));
    let validation = if powered.len() < 2 { Vec::new() } else { world.findings(&powered) };
    let is_tested = powered.len() == hosts.len();
    let site = Site { world, version, cluster, hosts, validation };
    let need = |(place, (title, check)): (usize, (&'static str, Check))| {
        // Everything else compares hosts.
        if place > 0 && site.hosts.len() < 2 {
            return Need { title, mark: Mark::Off, findings: Vec::new() };
        }
        let findings = check(&site);
        let is_marked = |mark: &Mark| findings.iter().any(|it| it.mark == *mark);
        let mark = [Mark::Bad, Mark::Warn, Mark::Off].into_iter().find(is_marked).unwrap_or(if is_tested {
            Mark::Ok
        } else {
            Mark::Off
        });
        Need { title, mark, findings }
    };
    NEEDS.into_iter().enumerate().map(need).collect()
}

/// The first repair that the lab accepts and that does no harm, or `None` if every need is met.
///
/// # Errors
/// If nothing can be repaired: the first finding, and what stands in the way.
pub fn next_step(session: &Session, version: WindowsVersion) -> Result<Option<Gesture>, Problem> {
    let mut first = None;
    for finding in of(session, version).into_iter().flat_map(|need| need.findings) {
        let obstacle = match finding.fix.map(|fix| (fix.rehearse(session), fix)) {
            Some((Ok(plan), fix)) => match harm::of(session, &plan) {
                None => return Ok(Some(fix)),
                Some(harm) => format!("{harm} If you accept that, do it yourself: {}.", fix.label),
            },
            Some((Err(problem), _)) => problem.sentence(),
            None => "Undo the change that caused this, or repair it under More actions.".to_owned(),
        };
        first.get_or_insert(Problem::new(finding.text, obstacle));
    }
    first.map_or(Ok(None), Err)
}

impl Site<'_> {
    /// What validation objects to, with the repair that `fix` finds for the first part that has one.
    fn validated(&self, topic: Topic, fix: impl Fn(Subject) -> Option<Gesture>) -> Vec<Finding> {
        let mut findings = Vec::new();
        for test in self.validation.iter().filter(|it| it.topic == topic) {
            let mark = match test.outcome {
                Outcome::Failed => Mark::Bad,
                Outcome::Warning => Mark::Warn,
                Outcome::Success | Outcome::Canceled => continue,
            };
            findings.extend(test.lines.iter().map(|line| Finding {
                text: line.text.clone(),
                mark,
                parts: line.about.iter().map(|subject| part_of(*subject)).collect(),
                fix: line.about.iter().find_map(|subject| fix(*subject)),
            }));
        }
        findings
    }
}

fn part_of(subject: Subject) -> Part {
    match subject {
        Subject::Host(id) | Subject::Disk(id, _) => Part::Host(id),
        Subject::Network(id) => Part::Network(id),
        Subject::Nic(id) => Part::Port(id),
        Subject::Lun(id) => Part::Lun(id),
    }
}
