//! Keeps the motives of the cluster services beside the log. No rule reads them.

use lab_cluster::Motive;
use lab_kernel::EventId;
use lab_units::GroupId;

use crate::world::{Cx, World};

impl World {
    /// Why a leader had last decided to start, stop or move a group when this event was logged. It comes with the first event
    /// after that decision.
    pub fn motive_for(&self, group: GroupId, event: EventId) -> Option<(EventId, Motive)> {
        let count = self.motives.partition_point(|(since, ..)| *since <= event);
        let mut earlier = (0..count).rev().filter_map(|place| self.motives.get(place));
        earlier.find(|(_, its, _)| *its == group).map(|(since, _, motive)| (*since, *motive))
    }

    pub(super) fn record_motive(&mut self, group: GroupId, motive: Motive, cx: &Cx<'_>) {
        self.cluster_part().motives.push((EventId(cx.events() as u32), group, motive));
    }
}
