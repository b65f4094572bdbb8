//! The digest of the whole World.
//!
//! Plain data goes in by its derived hash, in fixed widths; memory maps and random streams by their own digest.

use lab_kernel::{Digest, Digestible};

use crate::rates::Rates;
use crate::world::World;

impl World {
    pub(crate) fn write_digest(&self, digest: &mut Digest) {
        digest.u64(self.seed);
        for (id, host) in self.hosts.with_guests().iter() {
            digest.plain(&(id, host));
        }
        for (id, network) in self.networks.iter() {
            digest.plain(&(id, network));
        }
        for (id, nic) in self.nics.iter() {
            digest.plain(&(id, nic));
        }
        for (id, array) in self.arrays.iter() {
            digest.plain(&(id, array));
        }
        for (id, lun) in self.luns.iter() {
            digest.plain(&(id, lun));
        }
        for (id, target) in self.targets.iter() {
            digest.plain(&(id, target));
        }
        for (id, csv) in self.csvs.iter() {
            digest.plain(&(id, csv));
        }
        self.digest_vms(digest);
        digest.plain(&self.users);
        self.services.iter().for_each(|service| digest.plain(&service));
        digest.plain(&self.vhds);
        if !self.devices.is_empty() {
            digest.plain(&self.devices);
        }
        digest.plain(&(&self.domain, &self.switching, &self.target_servers, self.local_drives));
        self.cloud.iter().for_each(|cloud| digest.plain(cloud));
        self.wiring.iter().for_each(|wiring| digest.plain(wiring));
        self.site_hooks().into_iter().for_each(|hooks| (hooks.digest)(self, digest));
        self.digest_migrations(digest);
        digest.plain(&self.transfers);
        self.low_volumes.iter().for_each(|lun| digest.plain(lun));
        digest.bool(self.shares_due);
        digest.bool(self.modes_due);
        digest.plain(&self.policy);
        if self.rates != Rates::DEFAULT {
            digest.plain(&self.rates);
        }
        self.clusters.iter().for_each(|cluster| digest.plain(&cluster));
        digest.plain(&(self.clusters_created, self.next_group, &self.witness_shares, &self.lost_witnesses));
        digest.plain(&(&self.faults, &self.armed));
        digest.plain(&(&self.storage_cut, self.storage_changes));
        digest.plain(&(&self.flaps, &self.pauses, &self.backups));
        self.restored_rights.iter().for_each(|entry| digest.plain(&entry));
        self.settings.iter().for_each(|entry| digest.plain(entry));
        digest.plain(&(&self.former_groups, &self.disabled_accounts, &self.controllers, &self.scheduled));
        digest.plain(&self.sent_orders);
        digest.plain(&self.fabric_paths);
        digest.plain(&self.routes);
    }

    fn digest_vms(&self, digest: &mut Digest) {
        for (id, vm) in self.vms.iter() {
            digest.plain(&(id, &vm.name, vm.memory, vm.home, &vm.path, vm.vhd, &vm.switch, &vm.pass_through));
            digest.plain(&(vm.disk_load, vm.disk_rate));
            digest.plain(&(&vm.moving, vm.assigned, &vm.config, &vm.files));
            digest.plain(&(&vm.hbas, &vm.san, vm.uses_set_b, vm.guest, &vm.booted_on));
            digest.plain(&(vm.registered, vm.runs, &vm.saved, vm.dvd, vm.compatible, vm.group, vm.work));
            vm.writer.write(digest);
        }
    }

    fn digest_migrations(&self, digest: &mut Digest) {
        for (id, migration) in self.migrations.iter() {
            digest.plain(&(id, migration.vm, migration.from, migration.to, migration.network));
            digest.plain(&(migration.started, migration.paused, migration.ended, migration.state));
            digest.plain(&(&migration.policy, &migration.passes, &migration.reason));
            digest.plain(&(migration.sent, migration.rate, migration.cut, migration.generation));
            digest.bool(migration.copy.is_some());
            if let Some(copy) = &migration.copy {
                copy.write(digest);
            }
        }
    }
}
