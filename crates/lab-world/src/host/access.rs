//! Domain membership and remote administration, which a machine needs before it can be a node.

use lab_cluster::host_rules;
use lab_units::{HostId, Name};

use crate::command::HostAccess;
use crate::event::Event;
use crate::refusal::{HostRefusal, Refusal};
use crate::upkeep::{TrustChange, UpkeepEvent, log};
use crate::world::{Cx, World};

/// The lab's domain, unless it has been given another name.
pub(crate) const DEFAULT_DOMAIN: &str = "lab.wolfpack";

impl World {
    /// The DNS name of the lab's only Active Directory domain.
    pub fn domain_name(&self) -> &str {
        self.domain.as_ref().map_or(DEFAULT_DOMAIN, Name::as_str)
    }

    /// The name of a computer without the lab's domain.
    pub fn short_name<'a>(&self, given: &'a str) -> &'a str {
        let parts = given
            .split_once('.')
            .filter(|(_, domain)| domain.trim_end_matches('.').eq_ignore_ascii_case(self.domain_name()));
        parts.map_or(given, |(name, _)| name)
    }

    pub(crate) fn admit_domain_name(&self, name: &Name) -> Result<(), Refusal> {
        let is_label =
            |it: &str| !it.is_empty() && it.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
        if !(name.is_usable() && name.as_str().contains('.') && name.as_str().split('.').all(is_label)) {
            Err(HostRefusal::DomainNameUnfit(name.clone()).into())
        } else if name.is(self.domain_name()) {
            Err(Refusal::AlreadySo)
        } else {
            Ok(())
        }
    }

    pub(crate) fn name_domain(&mut self, name: Name) {
        *self.host_part().domain = Some(name);
    }

    pub(crate) fn admit_access(&self, host: HostId, change: HostAccess) -> Result<(), Refusal> {
        let machine = self.admit_running(host)?;
        let so = match change {
            HostAccess::Workgroup => !machine.domain,
            HostAccess::Domain => machine.domain,
            HostAccess::Remote(on) if machine.remote != on && machine.domain => {
                return Err(HostRefusal::DomainPolicy(machine.name.clone()).into());
            }
            HostAccess::Remote(on) => machine.remote == on,
        };
        let moves = matches!(change, HostAccess::Workgroup | HostAccess::Domain);
        if so {
            Err(Refusal::AlreadySo)
        } else if moves && machine.membership.is_some() {
            Err(Refusal::HostInCluster(machine.name.clone()))
        } else {
            Ok(())
        }
    }

    /// Takes effect at once. This is a simplification: Windows needs a restart.
    pub(crate) fn set_access(&mut self, host: HostId, change: HostAccess, cx: &mut Cx<'_>) {
        let machine = &mut self.host_part().hosts[host];
        match change {
            HostAccess::Workgroup => (machine.domain, machine.remote) = (false, false),
            HostAccess::Domain => machine.domain = true,
            HostAccess::Remote(on) => machine.remote = on,
        }
        cx.emit(Event::HostAccessSet { host, change });
    }

    /// Refuses a host that cannot be administered remotely (S2-14).
    pub fn admit_remote(&self, host: HostId) -> Result<(), Refusal> {
        let machine = self.hosts.get(host).ok_or(Refusal::Gone)?;
        if machine.remote {
            self.admit_clock(host)
        } else {
            Err(HostRefusal::NoRemoteAccess(machine.name.clone()).into())
        }
    }

    /// Up to 2012 R2 nodes are in the domain (facts: validation §5); later they may all be in a workgroup (facts: versions,
    /// workgroup cluster).
    pub(crate) fn admit_domains(&self, hosts: &[HostId]) -> Result<(), Refusal> {
        self.admit_one_level(hosts)?;
        let Some(outside) = hosts.iter().map(|host| &self.hosts[*host]).find(|host| !host.domain) else {
            return Ok(());
        };
        if !host_rules(outside.version).workgroup_clusters {
            return Err(HostRefusal::NotInDomain(outside.name.clone()).into());
        }
        let mixed = hosts.iter().any(|host| self.hosts[*host].domain);
        if mixed { Err(HostRefusal::MixedDomain(outside.name.clone()).into()) } else { Ok(()) }
    }

    pub(crate) fn change_trust(&mut self, host: HostId, change: TrustChange, cx: &mut Cx<'_>) {
        let trust = &mut self.host_part().hosts[host].trust;
        match change {
            TrustChange::Clock(seconds) => trust.clock = seconds,
            TrustChange::CredSsp(on) => trust.uses_credssp = on,
            TrustChange::Delegation(on) => trust.lacks_delegation = !on,
            TrustChange::SignedIn(on) => trust.is_signed_in = on,
            TrustChange::UpdatePolicies => self.restore_logon_right(host, cx),
        }
        log(UpkeepEvent::Trust(host, change), cx);
    }
}
