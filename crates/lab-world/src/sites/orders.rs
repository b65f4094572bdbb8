//! Checks and runs the orders about sites and replication, and checks other commands against them.

use lab_cluster::Order as ClusterOrder;
use lab_kernel::SimTime;
use lab_units::{HostId, LunId};

use super::refusal::REPLICATED;
use super::{Action, Member, Order, Replication, Server, VolumeAction};
use crate::command::VmAction;
use crate::refusal::admitted;
use crate::upkeep::Upkeep;
use crate::upkeep::edit::{Edit, HostEdit};
use crate::world::{Cx, World};
use crate::{Command, Refusal};

impl World {
    pub(super) fn admit_with_sites(&self, now: SimTime, command: &Command) -> Result<(), Refusal> {
        let lun_of = |host: &HostId, disk| self.hosts[*host].disks.get(disk).map(|it| it.lun);
        match command {
            Command::Sites(order) => self.apply_order(&mut self.current_sites(now).0.model, order),
            Command::Vm { vm, action: VmAction::Start } => self.admit_start_of_copy(*vm),
            Command::Cluster(ClusterOrder::Online(role) | ClusterOrder::OnlineAlone(role))
            | Command::ClusterAt {
                order: ClusterOrder::Online(role) | ClusterOrder::OnlineAlone(role),
                ..
            } => self.vms_of(*role).try_for_each(|vm| self.admit_start_of_copy(vm)),
            Command::PowerOn(hosts) => Ok(hosts
                .iter()
                .try_for_each(|host| self.admit_not_lost(self.site_of(Member::Host(*host))))?),
            Command::MendNetwork(network) => Ok(self.admit_repair_in_site(*network)?),
            Command::AddCsv(lun)
            | Command::RemoveLun(lun)
            | Command::Upkeep(Upkeep::ExtendLun(lun, _) | Upkeep::RemoveDisk(lun)) => {
                let is_source = self.model().partnerships.iter().any(|it| it.volume == *lun);
                let shares_source = is_source && matches!(command, Command::AddCsv(_));
                self.admit_not_in_group((!shares_source).then_some(*lun))
            }
            Command::FormatVolume { host, disk, .. }
            | Command::Upkeep(
                Upkeep::FormatRefs(host, disk, ..)
                | Upkeep::Edit(Edit::Host(
                    host,
                    HostEdit::Wipe(disk, _)
                    | HostEdit::Format { disk, .. }
                    | HostEdit::ResizePartition(disk, _),
                )),
            ) => self.admit_not_in_group(lun_of(host, disk)),
            _ => Ok(()),
        }
    }

    fn admit_not_in_group(&self, lun: Option<LunId>) -> Result<(), Refusal> {
        match lun.filter(|it| self.model().is_in_group(*it)) {
            Some(lun) => Ok(REPLICATED
                .with(format!("The disk {} belongs to a replication group.", self.lun_name(lun)))?),
            None => Ok(()),
        }
    }

    /// Checks an order, and makes its change in a model. The check and the change cannot differ, because both use this.
    fn apply_order(&self, model: &mut Replication, order: &Order) -> Result<(), Refusal> {
        match order {
            Order::AddSite(name) => model.add_site(name)?,
            Order::Place(member, site) => {
                self.exists(*member).then_some(()).ok_or(Refusal::Gone)?;
                if let Member::Host(host) = member {
                    self.admit_physical(*host)?;
                }
                [*site, model.site_of(*member)].into_iter().try_for_each(|it| self.admit_not_lost(it))?;
                self.admit_link_not_lost()?;
                model.place(*member, *site)?;
            }
            Order::SetLink(link) => model.set_link(*link)?,
            Order::SetListener(host, listener) => {
                let id = self.admit_receiver(model, *host, listener.folder.as_ref())?;
                model.set_listener(id, *host, listener)?;
            }
            Order::Authorize(host, entry) => {
                model.authorize(self.admit_receiver(model, *host, Some(&entry.folder))?, *host, entry)?
            }
            Order::Revoke(host, server) => {
                model.revoke(self.admit_receiver(model, *host, None)?, *host, server)?
            }
            Order::AddBroker(role) => {
                self.admit_broker(model, *role)?;
                model.add_broker(*role);
            }
            Order::Enable { vm, server, settings, excluded } => {
                self.enable_replication(model, *vm, *server, *settings, excluded)?
            }
            Order::Vm { vm, is_extended, action } => {
                self.apply_vm_action(model, *vm, *is_extended, action)?
            }
            Order::AddPartnership(spec) => self.add_partnership(model, spec)?,
            Order::Volume(volume, action) => {
                self.admit_volume_action(model, *volume, *action)?;
                model.act_on_volume(*volume, *action)?;
            }
            Order::RemoveGroup(volume) => model.remove_group(*volume)?,
        }
        Ok(())
    }

    pub(super) fn run_sites_order(&mut self, order: &Order, cx: &mut Cx<'_>) {
        let (mut wiring, events) = self.current_sites(cx.now());
        let before = wiring.model.clone();
        admitted(self.apply_order(&mut wiring.model, order));
        self.set_site_wiring(wiring);
        self.log_sites(events, cx);
        match order {
            Order::Enable { vm, server, settings, .. } => {
                let (host, folder) = admitted(self.place_for_replica(&before, *vm, *server, settings.port));
                self.create_replica(*vm, host, &folder, cx);
            }
            Order::Vm { vm, action, .. } => self.follow_vm_action(&before, *vm, action, cx),
            _ => (),
        }
        self.settle_sites(cx);
        if let Order::Volume(volume, VolumeAction::Reverse(owner)) = order {
            self.follow_reversal(*volume, *owner, cx);
        }
        self.update_blocked_volumes(cx);
    }

    pub(super) fn skip_ids_of_replica(&mut self, order: &Order) {
        if matches!(order, Order::Enable { .. } | Order::Vm { action: Action::TestFailover(_), .. }) {
            self.skip_vm_id();
        }
        if let Order::Enable { server: Server::Broker(role), .. } = order {
            self.with_focus(self.cluster_of_service(*role), World::skip_group_id);
        }
    }
}
