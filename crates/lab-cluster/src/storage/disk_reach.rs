//! Which clustered disks each node cannot reach. Only a node that sees a disk can own it (facts: storage §5).

use lab_units::{LunId, NodeSet};

use crate::database::Group;
use crate::io::Output;
use crate::message::Request;
use crate::running::Running;

impl Running {
    pub(crate) fn on_unreachable_disks(&mut self, disks: Vec<LunId>, out: &mut Vec<Output>) {
        self.unreachable_disks = disks;
        self.report_unreachable_disks(out);
    }

    pub(crate) fn report_unreachable_disks(&mut self, out: &mut Vec<Output>) {
        self.send_request(Request::UnreachableDisks(self.unreachable_disks.clone()), out);
    }

    /// Leader: the members that lack some disk, as far as they have reported.
    pub(crate) fn nodes_lacking_disks(&self) -> NodeSet {
        self.nodes_lacking(|_| true)
    }

    /// Repeats the report if the leader's picture shows that it was lost.
    pub(crate) fn correct_disk_report(&mut self, lacking: NodeSet, out: &mut Vec<Output>) {
        if lacking.contains(self.me) == self.unreachable_disks.is_empty() {
            self.report_unreachable_disks(out);
        }
    }

    /// Leader: the members that reach every disk of a group, as far as they have reported.
    pub(crate) fn nodes_reaching_disks(&self, group: &Group) -> NodeSet {
        self.members().minus(self.nodes_lacking(|disk| group.kind.holds(*disk)))
    }

    fn nodes_lacking(&self, is_meant: impl Fn(&LunId) -> bool) -> NodeSet {
        let reports = self.leader.iter().flat_map(|leader| leader.unreachable_disks.iter());
        reports.filter(|(_, disks)| disks.iter().any(&is_meant)).map(|(node, _)| *node).collect()
    }
}
