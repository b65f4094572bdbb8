//! The switch, VLAN and bandwidth of each VM.

use std::collections::BTreeMap;

use lab_cluster::settings::table::VLAN;
use lab_import::inventory::{Kind, Row, Workload};
use lab_units::{HostId, Name, VmId};
use lab_world::converged::{BandwidthChange, NetworkEdit};
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, Stored, VmEdit};
use lab_world::{Command, World};

use super::design::{bandwidth, vlan};
use super::values::read_unless_zero;
use crate::plan::Step;
use crate::plan::design::Entries;
use crate::plan::draft::{Draft, read_text};

const ADAPTER: &str = "Network Adapter";

/// By the name of the VM, in lower case.
type Adapters<'a> = BTreeMap<String, Vec<&'a Row>>;

#[derive(Default)]
pub(crate) struct VmNetwork {
    switch: Option<Name>,
    vlan: Option<Name>,
    bandwidth: Vec<BandwidthChange>,
}

impl<'a> Draft<'a> {
    /// `None` in a cluster without teams, where all VMs are on one switch.
    pub(in crate::plan) fn vm_adapters(&self) -> Option<Adapters<'a>> {
        let mut all = self.has_teams().then(Adapters::new)?;
        for row in self.rows(Kind::VirtualAdapter).into_iter().filter(|it| it.field("vm").is_some()) {
            all.entry(row.text("vm").to_lowercase()).or_default().push(row);
        }
        Some(all)
    }

    pub(in crate::plan) fn add_vm_network(&mut self, workload: &Workload<'_>, adapters: &Adapters<'_>) {
        let own = adapters.get(&workload.name().to_lowercase()).map_or(&[][..], Vec::as_slice);
        if own.first().is_none_or(|it| it.field("switch").is_none()) {
            self.leave_out(
                "A VM for which the files show no virtual switch is connected to the first one of its node."
                    .into(),
            );
        }
        let Some(row) = own.first() else { return };
        self.add_if_known("Virtual switch", read_text(Some(row), "switch"), &[]);
        self.add_if_known("VLAN", read_unless_zero(row.vlan()), &[]);
        self.add_bandwidth(row);
    }
}

impl VmNetwork {
    pub(in crate::plan) fn of(vm: Entries<'_>) -> Self {
        Self { switch: vm.named("Virtual switch"), vlan: vlan(vm), bandwidth: bandwidth(vm) }
    }

    pub(in crate::plan) fn switch_on(&self, world: &World, host: HostId) -> Option<Name> {
        let mut names = world.hosts[host].switches.iter().map(|it| &it.name);
        names.find(|name| self.switch.as_ref().is_none_or(|it| it.is(name.as_str()))).cloned()
    }

    pub(in crate::plan) fn steps(&self, vm: VmId, is_connected: bool) -> Vec<Step> {
        let vlan =
            self.vlan.clone().map(|value| Stored { part: ADAPTER.into(), key: VLAN.name.into(), value });
        let vlan = vlan.map(|it| Command::Upkeep(Upkeep::Edit(Edit::Vm(vm, VmEdit::Store(it)))));
        let limits = self.bandwidth.iter().map(|it| NetworkEdit::VmBandwidth(vm, ADAPTER.into(), *it).into());
        let note = (!is_connected)
            .then(|| Step::Note("VMs whose virtual switch the lab lacks are not connected.".into()));
        vlan.into_iter().chain(limits).map(Step::May).chain(note).collect()
    }
}
