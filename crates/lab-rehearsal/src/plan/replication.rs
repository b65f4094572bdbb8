//! The entries for the replication to a second site. The imported lab has only one site, so only a plan uses them.

use std::collections::{BTreeMap, BTreeSet};

use lab_import::inventory::{Field, Kind, Workload};
use lab_kernel::SimDuration;
use lab_world::preset::Protection;

use super::design::Entries;
use super::draft::{Draft, read_with, text};
use super::roles::root;
use super::{CLUSTER, Plan};

pub(crate) const REPLICATION: &str = "Replication";
pub(crate) const INTERVAL: &str = "Replication interval";
pub(super) const REPLICATED: &str = "Replicated";

const KINDS: [(&str, Protection); 4] = [
    ("None", Protection::None),
    ("Hyper-V Replica", Protection::HyperV),
    ("Synchronous", Protection::Synchronous),
    ("Asynchronous", Protection::Asynchronous),
];
const INTERVALS: [(&str, u64); 3] = [("30 s", 30), ("5 min", 300), ("15 min", 900)];

/// What the files say about replication.
pub(super) struct Evidence<'a> {
    /// The field that tells whether Storage Replica copies a shared volume, by its folder in lower case.
    volumes: BTreeMap<String, Option<&'a Field>>,
    /// One of [`KINDS`] with a field that shows it. `None` if the files do not say, or show several kinds.
    kind: Option<(&'static str, &'a Field)>,
}

impl<'a> Evidence<'a> {
    /// One of [`KINDS`] with the field that shows it; `None` if the files do not say.
    fn of_vm(&self, workload: &Workload<'a>) -> Option<(&'static str, &'a Field)> {
        let own = workload.vm?.field("replicationMode")?;
        if own.value.to_string() == "Primary" {
            return Some((KINDS[1].0, own));
        }
        let folder = workload.paths().next().map(|(path, _)| root(path).to_lowercase());
        let Some(volume) = folder.and_then(|folder| self.volumes.get(&folder)) else {
            return Some((KINDS[0].0, own));
        };
        let volume = (*volume)?;
        KINDS.iter().find(|it| it.0 == volume.value.to_string()).map(|it| (it.0, volume))
    }
}

impl<'a> Draft<'a> {
    pub(super) fn replication(&self) -> Evidence<'a> {
        let volumes = self.rows(Kind::Volume).into_iter();
        let volumes = volumes.map(|row| (root(row.text("path")).to_lowercase(), row.field("storageReplica")));
        let mut evidence = Evidence { volumes: volumes.collect(), kind: None };
        let workloads = self.findings.inventory.workloads();
        let all = workloads.iter().filter(|it| it.vm.is_some()).map(|it| evidence.of_vm(it));
        let all = all.collect::<Option<Vec<_>>>().unwrap_or_default();
        let copied = || all.iter().filter(|it| it.0 != KINDS[0].0);
        let is_uniform = BTreeSet::from_iter(copied().map(|it| it.0)).len() <= 1;
        evidence.kind = copied().next().or(all.first()).copied().filter(|_| is_uniform);
        evidence
    }

    /// The longest interval stands for all, because it loses the most.
    pub(super) fn add_replication(&mut self) {
        let Some((kind, field)) = self.replication().kind else { return };
        self.add_if_known(REPLICATION, vec![(kind.into(), field.source.clone())], &KINDS.map(|it| it.0));
        if kind == KINDS[1].0 {
            let vms = self.rows(Kind::Vm).into_iter();
            let slowest = vms.max_by_key(|vm| text(vm, "replicationSeconds").parse::<u64>().ok());
            let word =
                |seconds: &str| INTERVALS.iter().find(|it| seconds.parse() == Ok(it.1)).map(|it| it.0.into());
            let read = read_with(slowest, "replicationSeconds", &word);
            self.add(INTERVAL, read, &INTERVALS.map(|it| it.0), INTERVALS[1].0, "5 minutes is the default");
        }
    }

    /// Only a VM that the cluster's replication leaves out gets an entry.
    pub(super) fn add_vm_replication(&mut self, workload: &Workload<'a>, evidence: &Evidence<'a>) {
        let others_have_copies = evidence.kind.is_some_and(|it| it.0 != KINDS[0].0);
        if let Some((_, field)) =
            evidence.of_vm(workload).filter(|it| others_have_copies && it.0 == KINDS[0].0)
        {
            self.add_if_known(REPLICATED, vec![("No".into(), field.source.clone())], &["Yes", "No"]);
        }
    }
}

impl Plan {
    /// The kind of replication and its interval, as far as they are known.
    pub(crate) fn replication(&self) -> (Option<Protection>, Option<SimDuration>) {
        let cluster = Entries::of(self, CLUSTER).next().unwrap_or_default();
        let kind = cluster.chosen(REPLICATION).map(|index| KINDS[index as usize].1);
        (kind, cluster.chosen(INTERVAL).map(|index| SimDuration::from_secs(INTERVALS[index as usize].1)))
    }
}
