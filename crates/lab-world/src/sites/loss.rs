//! The loss of a site, and of the link between the sites.

use lab_units::{HostId, NetworkId};

use super::refusal::SITE_LOST;
use super::{Member, Refusal, SiteId};
use crate::fault::{Fault, FaultTarget, SITE_LINK_LOST, SITE_LOST as SITE_FAULT};
use crate::state::Power;
use crate::world::{Cx, World};

impl World {
    /// The site in which something stands. A guest stands where its host does.
    pub fn site_of(&self, member: Member) -> Option<SiteId> {
        let member = match member {
            Member::Host(host) if self.hosts.contains(host) => Member::Host(self.host_under(host)),
            other => other,
        };
        self.replication()?.site_of(member)
    }

    pub fn is_site_lost(&self, site: SiteId) -> bool {
        self.has_fault(SITE_FAULT, FaultTarget::Site(site))
    }

    pub fn is_site_link_lost(&self) -> bool {
        self.has_fault(SITE_LINK_LOST, FaultTarget::SiteLink)
    }

    /// The members of a site that still exist.
    pub fn site_members(&self, site: SiteId) -> impl Iterator<Item = Member> {
        self.sites()
            .get(site.0 as usize)
            .into_iter()
            .flat_map(|it| it.members.iter().copied())
            .filter(|it| self.exists(*it))
    }

    pub fn site_hosts(&self, site: SiteId) -> Vec<HostId> {
        self.site_members(site)
            .filter_map(|it| if let Member::Host(host) = it { Some(host) } else { None })
            .collect()
    }

    pub(super) fn exists(&self, member: Member) -> bool {
        match member {
            Member::Host(host) => self.hosts.contains(host),
            Member::Array(array) => self.arrays.contains(array),
            Member::Network(network) => self.networks.contains(network),
        }
    }

    pub(super) fn is_beyond_lost_link(&self, host: HostId, other: Member) -> bool {
        self.is_site_link_lost() && self.model().are_apart(Member::Host(self.host_under(host)), other)
    }

    pub(super) fn admit_not_lost(&self, site: Option<SiteId>) -> Result<(), Refusal> {
        match site.filter(|it| self.is_site_lost(*it)) {
            Some(site) => SITE_LOST.with(format!("The site {} is lost.", self.sites()[site.0 as usize].name)),
            None => Ok(()),
        }
    }

    pub(super) fn admit_link_not_lost(&self) -> Result<(), Refusal> {
        if self.is_site_link_lost() {
            SITE_LOST.with("The link between the sites is cut.".into())
        } else {
            Ok(())
        }
    }

    /// Refuses a repair that the loss of a site or of the link would undo at once.
    pub(super) fn admit_repair_in_site(&self, id: NetworkId) -> Result<(), Refusal> {
        self.admit_not_lost(self.site_of(Member::Network(id)))?;
        let network = &self.networks[id];
        let is_by_link =
            |(from, to): &(HostId, HostId)| self.model().are_apart(Member::Host(*from), Member::Host(*to));
        if !network.down && network.cuts.iter().all(is_by_link) { self.admit_link_not_lost() } else { Ok(()) }
    }

    /// Takes down whatever the active faults cover. It also runs later, in case the end of another fault has brought
    /// something back.
    pub(super) fn apply_site_faults(&mut self, cx: &mut Cx<'_>) {
        let cause = cx.cause();
        for site in [SiteId(0), SiteId(1)].into_iter().filter(|it| self.is_site_lost(*it)).collect::<Vec<_>>()
        {
            let mut hosts = self.site_hosts(site);
            hosts.retain(|host| self.hosts[*host].power != Power::Off);
            if !hosts.is_empty() {
                self.cut_power(&hosts, cx);
            }
            for member in self.site_members(site).collect::<Vec<_>>() {
                cx.set_cause(cause);
                match member {
                    Member::Array(array) if self.arrays[array].up => {
                        self.set_array_up(array, false);
                        self.on_storage_changed(cx);
                    }
                    Member::Network(network) if !self.networks[network].down => {
                        self.cut_network(network, None, cx)
                    }
                    _ => (),
                }
            }
        }
        if self.is_site_link_lost() {
            self.set_cuts_between(&self.site_hosts(SiteId(0)), &self.site_hosts(SiteId(1)), true, cx);
        }
    }

    /// What has a fault of its own stays down.
    pub(super) fn restore_site(&mut self, target: FaultTarget, cx: &mut Cx<'_>) {
        let FaultTarget::Site(site) = target else {
            self.set_cuts_between(&self.site_hosts(SiteId(0)), &self.site_hosts(SiteId(1)), false, cx);
            return self.on_storage_changed(cx);
        };
        let cause = cx.cause();
        for member in self.site_members(site).collect::<Vec<_>>() {
            cx.set_cause(cause);
            let is_sound = |name, target| !self.faults.contains(&Fault { name, target });
            match member {
                Member::Host(host) => self.switch_on(host, cx),
                Member::Array(id) if is_sound("ArrayDown", FaultTarget::Array(id)) => {
                    self.set_array_up(id, true)
                }
                Member::Network(id) if is_sound("NetworkDown", FaultTarget::Network(id)) => {
                    self.repair_network(id, cx)
                }
                Member::Array(_) | Member::Network(_) => (),
            }
        }
        self.on_storage_changed(cx);
    }
}
