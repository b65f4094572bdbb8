//! Drives without a media type, such as those of the classroom.
//!
//! They are LUNs, so that a host can partition them. Storage Spaces Direct claims the blank ones of its nodes, which are
//! drives of the model from then on (facts: s2d D2).

use lab_spaces::{Contents, DriveSpec, Media, Order, Spaces};
use lab_units::{ArrayId, HostId, LunId};

use crate::world::{Cx, World};

/// The model name of such a drive.
pub(crate) const PLAIN_MODEL: &str = "WOLFPACK Local drive";

impl World {
    /// The drives of a host that have no media type and are not claimed. Assumed: they are of the lab's slowest kind, so
    /// that they make no other drive a cache.
    pub fn plain_drives(&self, host: HostId) -> impl Iterator<Item = (LunId, DriveSpec)> {
        let luns = self.hosts[host].disks.values().map(|disk| disk.lun);
        luns.filter(|lun| self.is_local_drive(*lun)).map(|lun| {
            let media = self.drives().map(|drive| drive.spec.media).min().unwrap_or(Media::Ssd);
            let contents = if self.is_blank_drive(lun) { Contents::Empty } else { Contents::Partitions };
            (lun, DriveSpec { media, size: self.luns[lun].size, model: PLAIN_MODEL.into(), contents })
        })
    }

    /// True for the array that stands for the pool, and for that of the local drives once all of them are claimed.
    pub fn is_hidden_array(&self, array: ArrayId) -> bool {
        let is_local = self.wiring.is_some() && self.local_drives == Some(array);
        self.is_pool(array) || is_local && self.luns.values().all(|lun| lun.array != array)
    }

    fn is_blank_drive(&self, id: LunId) -> bool {
        let lun = &self.luns[id];
        lun.table.as_ref().is_none_or(|table| table.partition.is_none() && table.guest.is_empty())
            && lun.granted.len() == 1
            && lun.guests.is_empty()
            && !self.clustered(id)
            && !self.vms.values().any(|vm| vm.needs(id))
    }

    /// Adds the blank drives of these hosts to a model, and returns those that are within its limits.
    pub(crate) fn add_plain_drives(&self, model: &mut Spaces, hosts: &[HostId]) -> Vec<LunId> {
        let mut added = Vec::new();
        for &host in hosts {
            let blank: Vec<_> =
                self.plain_drives(host).filter(|it| it.1.contents == Contents::Empty).collect();
            for alike in blank.chunk_by(|a, b| a.1 == b.1) {
                let order = Order::AddDrives {
                    hosts: vec![host],
                    spec: alike[0].1.clone(),
                    count: alike.len() as u32,
                };
                if model.obey(&order).is_ok() {
                    added.extend(alike.iter().map(|it| it.0));
                }
            }
        }
        added
    }

    /// True if the nodes had blank drives, which now are in the model.
    pub(super) fn claim_plain_drives(&mut self) -> bool {
        let has_blank = |host: &HostId| self.plain_drives(*host).any(|it| it.1.contents == Contents::Empty);
        let hosts: Vec<_> = self.node_hosts().filter(has_blank).collect();
        if hosts.is_empty() {
            return false;
        }
        let mut model = self.spaces().cloned().unwrap_or_default();
        let claimed = self.add_plain_drives(&mut model, &hosts);
        self.wiring_mut().model = model;
        claimed.iter().for_each(|lun| _ = self.forget_lun(*lun));
        !claimed.is_empty()
    }

    /// A drive may be added or wiped, or come with a new node (facts: s2d J5, M5).
    pub(super) fn watch_plain_drives(&mut self, cx: &mut Cx<'_>) {
        if self.local_drives.is_some() && self.claim_plain_drives() {
            self.change_spaces(&|_| (), cx);
        }
    }
}
