//! The validation wizard: what `Test-Cluster` looks at before a cluster is made. One function per test, one line in
//! `TESTS`; the outcomes are those of Windows (facts: validation §5).

pub(crate) mod converged;
mod network;
pub mod spaces;
mod storage;
mod system;

use lab_cluster::{Order, Wanted, Witness};
use lab_units::{HostId, LunId, NetworkId, NicId};

use crate::command::Feature;
use crate::due::Due;
use crate::event::Event;
use crate::refusal::Refusal;
use crate::state::{Finding, Host, Outcome, ValidationReport};
use crate::upkeep::{UpkeepDue, UpkeepEvent};
use crate::world::{Cx, World};

crate::parts::part!(validate_part -> ValidatePart);

/// What a test is concerned with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// The Hyper-V role and the required services.
    Roles,
    Switches,
    Networks,
    /// Potential disks, arbitration and reservations.
    SharedDisks,
    FileSystems,
    System,
}

/// A part that something is wrong with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Host(HostId),
    Network(NetworkId),
    Nic(NicId),
    Lun(LunId),
    /// A LUN as one host sees it, or fails to.
    Disk(HostId, LunId),
}

/// One line of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub text: String,
    /// Empty if the line reports nothing wrong, or concerns no part. A test may succeed although a line has subjects.
    pub about: Vec<Subject>,
}

impl Line {
    /// A line about no part.
    pub fn plain(text: impl Into<String>) -> Self {
        Self { text: text.into(), about: Vec::new() }
    }

    fn new(about: &[Subject], text: String) -> Self {
        Self { text, about: about.to_vec() }
    }

    fn of_host(host: HostId, text: String) -> Self {
        Self::new(&[Subject::Host(host)], text)
    }
}

/// A line for each host of which `say` has something to say.
fn host_lines(world: &World, hosts: &[HostId], say: &dyn Fn(&Host) -> Option<String>) -> Vec<Line> {
    hosts.iter().filter_map(|host| Some(Line::of_host(*host, say(&world.hosts[*host])?))).collect()
}

/// One test of the wizard.
struct Test {
    category: &'static str,
    name: &'static str,
    topic: Topic,
    run: Run,
}

enum Run {
    Hosts(fn(&World, &[HostId]) -> Verdict),
    ListDisks,
    /// Gets the shared disks that are not skipped.
    Disks(storage::DiskTest),
}

/// How a test ended, with what it found.
struct Verdict {
    outcome: Outcome,
    lines: Vec<Line>,
}

impl Verdict {
    fn success(line: impl Into<String>) -> Self {
        Self { outcome: Outcome::Success, lines: vec![Line::plain(line)] }
    }

    /// Returns `outcome` with the problems, or success with the text `fine` if there are none.
    fn unless(problems: Vec<Line>, outcome: Outcome, fine: &str) -> Self {
        if problems.is_empty() { Self::success(fine) } else { Self { outcome, lines: problems } }
    }
}

/// Every test, in the order of the report.
const TESTS: &[Test] = &[
    Test {
        category: "Hyper-V Configuration",
        name: "Validate Hyper-V Role Installed",
        topic: Topic::Roles,
        run: Run::Hosts(system::hyper_v),
    },
    Test {
        category: "Hyper-V Configuration",
        name: "Validate Hyper-V Virtual Machine Network Configuration",
        topic: Topic::Switches,
        run: Run::Hosts(system::switches),
    },
    Test {
        category: "Hyper-V Configuration",
        name: "Validate Matching Processor Manufacturers",
        topic: Topic::System,
        run: Run::Hosts(system::processors),
    },
    Test {
        category: "Network",
        name: "Validate Cluster Network Configuration",
        topic: Topic::Networks,
        run: Run::Hosts(network::configuration),
    },
    Test {
        category: "Network",
        name: "Validate IP Configuration",
        topic: Topic::Networks,
        run: Run::Hosts(network::addresses),
    },
    Test {
        category: "Network",
        name: network::COMMUNICATION,
        topic: Topic::Networks,
        run: Run::Hosts(network::communication),
    },
    Test {
        category: "Storage",
        name: "List Potential Cluster Disks",
        topic: Topic::SharedDisks,
        run: Run::ListDisks,
    },
    Test {
        category: "Storage",
        name: "Validate Disk Arbitration",
        topic: Topic::SharedDisks,
        run: Run::Disks(storage::arbitration),
    },
    Test {
        category: "Storage",
        name: "Validate File System",
        topic: Topic::FileSystems,
        run: Run::Disks(storage::file_system),
    },
    Test {
        category: "Storage",
        name: "Validate SCSI-3 Persistent Reservation",
        topic: Topic::SharedDisks,
        run: Run::Disks(storage::persistent_reservation),
    },
    Test {
        category: "System Configuration",
        name: "Validate Active Directory Configuration",
        topic: Topic::System,
        run: Run::Hosts(system::domain),
    },
    Test {
        category: "System Configuration",
        name: "Validate Operating System Edition",
        topic: Topic::System,
        run: Run::Hosts(system::edition),
    },
    Test {
        category: "System Configuration",
        name: "Validate Operating System Version",
        topic: Topic::System,
        run: Run::Hosts(system::version),
    },
    Test {
        category: "System Configuration",
        name: "Validate Required Services",
        topic: Topic::Roles,
        run: Run::Hosts(system::services),
    },
    Test {
        category: "System Configuration",
        name: "Validate Software Update Levels",
        topic: Topic::System,
        run: Run::Hosts(system::updates),
    },
    Test {
        category: "System Configuration",
        name: "Validate System Drive Variable",
        topic: Topic::System,
        run: Run::Hosts(system::drives),
    },
];

/// Every test by category and name, in the order of the report.
pub fn tests() -> impl Iterator<Item = (&'static str, &'static str)> {
    TESTS.iter().map(|test| (test.category, test.name)).chain([converged::TEAMING])
}

impl World {
    pub(crate) fn admit_validate(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_hosts(hosts)?;
        hosts.iter().try_for_each(|host| self.admit_remote(*host))?;
        hosts
            .iter()
            .try_for_each(|host| self.admit_has_feature(*host, Feature::FailoverClustering).map(|_| ()))
    }

    pub(crate) fn validate(&mut self, hosts: Vec<HostId>, cx: &mut Cx<'_>) {
        let findings = self.findings(&hosts);
        let count = |outcome| findings.iter().filter(|finding| finding.outcome == outcome).count() as u32;
        let (failed, warned) = (count(Outcome::Failed), count(Outcome::Warning));
        *self.validate_part().validation = Some(ValidationReport { time: cx.now(), hosts, findings });
        cx.emit(Event::Validated { failed, warned });
    }

    /// What the tests find on these hosts as they are now.
    pub fn findings(&self, hosts: &[HostId]) -> Vec<Finding> {
        self.findings_without(hosts, &self.disks_in_use(hosts))
    }

    /// The same, but the storage tests skip only these disks. A test that skips all disks has no finding.
    pub fn findings_without(&self, hosts: &[HostId], skipped: &[LunId]) -> Vec<Finding> {
        let mut findings = TESTS.iter().filter_map(|test| self.finding(test, hosts, skipped)).collect();
        if let Some(hooks) = self.converged() {
            (hooks.validate)(self, hosts, &mut findings);
        }
        findings
    }

    fn finding(&self, test: &Test, hosts: &[HostId], skipped: &[LunId]) -> Option<Finding> {
        let Verdict { outcome, lines } = match test.run {
            Run::Hosts(run) => run(self, hosts),
            Run::ListDisks => storage::potential_disks(self, hosts, skipped),
            Run::Disks(run) => storage::run(run, self, hosts, skipped)?,
        };
        Some(Finding { category: test.category, test: test.name, topic: test.topic, outcome, lines })
    }

    pub(crate) fn admit_disk_test(&self, lun: LunId) -> Result<(), Refusal> {
        self.admit_refresh_disk(lun)?;
        if self.configured_witness() == Some(Witness::Disk(lun)) {
            return Err(Refusal::DiskIsWitness(self.luns[lun].name.clone()));
        }
        if self.luns[lun].up { Ok(()) } else { Err(Refusal::AlreadySo) }
    }

    /// The storage tests take a disk away from everyone who uses it (facts: validation §3).
    pub(crate) fn test_disk(&mut self, lun: LunId, begins: bool, cx: &mut Cx<'_>) {
        if !self.luns.contains(lun) {
            return;
        }
        self.set_lun_up(lun, !begins);
        cx.emit_as_cause(Event::Upkeep(UpkeepEvent::DiskTest(lun, begins)));
        self.on_storage_changed(cx);
        if begins {
            cx.after(crate::timing::DISK_TEST, Due::Upkeep(UpkeepDue::DiskTested(lun)));
            return;
        }
        self.with_focus(self.cluster_of_disk(lun), |world| {
            let is_wanted = |id: &_| world.group(*id).is_some_and(|it| it.wanted == Wanted::Online);
            if let Some(group) = world.group_of_disk(lun).filter(is_wanted) {
                world.send_order(Order::Online(group), cx);
            }
        });
    }
}
