//! The share of a file share witness, and the server on which it is stored.
//!
//! An administrator can put the share on a VM of the same cluster, and Windows cannot detect that. The
//! witness's vote is then lost with that VM's host (facts: quorum §4).

use lab_cluster::{ShareCommand, ShareReply, Tag, Witness};
use lab_units::{ClusterId, HostId, Name, VmId};

use crate::event::Event;
use crate::fault::{Fault, FaultTarget, WITNESS_ACCESS_DENIED};
use crate::refusal::Refusal;
use crate::state::{InstanceState, Power, WitnessShare};
use crate::version_checks::admit_in_cluster;
use crate::world::{Cx, World};

impl WitnessShare {
    /// The server in `\\server\share`, without its domain; `None` for a share that was set up by its name alone.
    fn server(path: &str) -> Option<&str> {
        let server = path.strip_prefix(r"\\")?.split('\\').next()?;
        server.split('.').next()
    }
}

impl World {
    /// Whether a share of this server, or a blob if there is none, may be set up as a witness (facts: quorum §4).
    pub fn admit_share_on(&self, server: Option<&str>) -> Result<(), Refusal> {
        let database = self.database().ok_or(Refusal::ClusterNotAnswering)?;
        let Some(server) = server else {
            return admit_in_cluster(database.version, |rules| rules.cloud_witness)
                .map_err(|refusal| self.attribute_to_level(refusal));
        };
        let server = server.split('.').next().unwrap_or(server);
        let nodes = self.cluster().into_iter().flat_map(|cluster| cluster.nodes.values());
        match nodes.map(|host| &self.hosts[*host].name).find(|name| name.is(server)) {
            Some(name) => Err(Refusal::ShareInCluster(name.clone())),
            None => Ok(()),
        }
    }

    /// True if this path means the share that is set up.
    pub fn is_witness_share(&self, path: &str) -> bool {
        self.witness_path().is_some_and(|known| known.is(path.trim_end_matches('\\')))
    }

    /// The path of the witness's share, or the account of its blob. A share that has only a name is outside the lab, so
    /// its server is not named like a VM.
    pub fn witness_path(&self) -> Option<Name> {
        let share = self.witness_share()?;
        if share.cloud || share.name.as_str().starts_with(r"\\") {
            return Some(share.name.as_str().trim_end_matches('\\').into());
        }
        let mut paths = (1..u32::MAX).map(|number| format!(r"\\FS{number}\{}", share.name));
        paths.find(|path| self.vm_serving(path).is_none()).map(|path| path.trim_end_matches('\\').into())
    }

    /// True if the witness's share, or its blob, answers the nodes that reach it, and lets them in.
    pub(crate) fn is_share_up(&self) -> bool {
        let is_refused = self.cluster().is_some_and(|cluster| cluster.needs_repair)
            || self.has_fault(WITNESS_ACCESS_DENIED, FaultTarget::Cluster(self.cluster_id()));
        self.witness_share().is_some_and(|share| share.cloud || !is_refused) && self.is_share_server_up()
    }

    /// True if the server of the witness's share, or of its blob, is running.
    pub fn is_share_server_up(&self) -> bool {
        self.witness_share().is_some_and(|share| {
            let server = self.vm_serving(share.name.as_str());
            let is_down = |name| self.hosts.iter().any(|(id, it)| it.name.is(name) && !self.runs_windows(id));
            share.up
                && !WitnessShare::server(share.name.as_str()).is_some_and(is_down)
                && server.is_none_or(|vm| self.serves(vm))
        })
    }

    /// The name of a cluster whose witness is a share of this server.
    pub(crate) fn cluster_with_share_on(&self, server: &Name) -> Option<Name> {
        let is_there =
            |share: &WitnessShare| WitnessShare::server(share.name.as_str()).is_some_and(|it| server.is(it));
        let uses = |id| self.about(Some(id)).configured_witness() == Some(Witness::FileShare);
        let (id, _) = self.witness_shares.iter().find(|(id, share)| is_there(share) && uses(**id))?;
        Some(self.clusters.get(*id)?.name.clone())
    }

    pub fn serves(&self, vm: VmId) -> bool {
        let state = self.vm_instance(vm).map(|(_, state)| state);
        matches!(state, Some(InstanceState::Running | InstanceState::Blackout))
    }

    /// The virtual machine that holds the share of the configured witness.
    pub fn witness_vm(&self) -> Option<VmId> {
        let share = self.witness_share().filter(|_| self.configured_witness() == Some(Witness::FileShare))?;
        self.vm_serving(share.name.as_str())
    }

    /// The host that serves the witness's share, by itself or with a VM.
    pub fn witness_host(&self) -> Option<HostId> {
        let server = WitnessShare::server(self.witness_share()?.name.as_str())?;
        let own = self.hosts.iter().find(|(_, host)| host.name.is(server)).map(|(id, _)| id);
        own.or_else(|| Some(self.vm_place(self.witness_vm()?)))
    }

    /// The virtual machine on which a share is stored.
    fn vm_serving(&self, path: &str) -> Option<VmId> {
        let server = WitnessShare::server(path)?;
        self.vms.iter().find(|(_, vm)| vm.name.is(server)).map(|(id, _)| id)
    }

    /// A VM has started or stopped, and may have taken the witness share with it.
    pub(crate) fn on_share_server_changed(&mut self, vm: VmId) {
        if self.witness_shares.values().any(|share| self.vm_serving(share.name.as_str()) == Some(vm)) {
            self.count_storage_change();
        }
    }

    pub(crate) fn add_witness_share(&mut self, name: Name, cloud: bool, cx: &mut Cx<'_>) {
        let cluster = self.cluster_id();
        self.clear(Fault { name: WITNESS_ACCESS_DENIED, target: FaultTarget::Cluster(cluster) }, cx);
        self.cluster_part()
            .witness_shares
            .insert(cluster, WitnessShare { name, cloud, up: true, lock: None, tag: Tag::default() });
        cx.emit(Event::WitnessShareAdded { cloud });
    }

    /// A file share or cloud witness: the node that holds the lock on its file has its vote.
    ///
    /// A host reaches it over any IP network that works.
    pub(crate) fn share_reply(&mut self, host: HostId, command: ShareCommand) -> ShareReply {
        let is_hidden = self.site_hooks().is_some_and(|hooks| (hooks.hides_witness)(self, host));
        let (is_up, is_reached) = (self.is_share_up(), self.on_client_network(host) && !is_hidden);
        // The server breaks the lock of a client that does not answer; assumed.
        let is_stale =
            self.witness_share().and_then(|share| share.lock).is_some_and(|holder| self.is_paused(holder));
        let cluster = self.cluster_id();
        let Some(share) = self.cluster_part().witness_shares.get_mut(&cluster) else {
            return ShareReply::Unreachable;
        };
        // A server that is down keeps no locks.
        share.lock = share.lock.filter(|_| is_up);
        if !is_up || !is_reached {
            return ShareReply::Unreachable;
        }
        match command {
            ShareCommand::Claim => match share.lock {
                Some(holder) if holder != host && !is_stale => ShareReply::Denied,
                Some(_) | None => {
                    share.lock = Some(host);
                    ShareReply::Granted(share.tag)
                }
            },
            ShareCommand::Write(tag) => match share.lock {
                Some(holder) if holder == host => {
                    share.tag = tag;
                    ShareReply::Done
                }
                Some(_) | None => ShareReply::Denied,
            },
            ShareCommand::Release => {
                share.lock = share.lock.filter(|holder| *holder != host);
                ShareReply::Done
            }
        }
    }

    /// A share that goes down forgets its lock.
    pub(crate) fn set_share_up(&mut self, cluster: ClusterId, up: bool) {
        if let Some(share) = self.cluster_part().witness_shares.get_mut(&cluster) {
            share.up = up;
            share.lock = share.lock.filter(|_| up);
        }
    }

    /// True if the host has power, and an adapter that sends and receives on some IP network.
    pub fn on_client_network(&self, host: HostId) -> bool {
        let leads_out = |id| {
            let nic = &self.nics[id];
            self.is_wired(id)
                && nic.has_address()
                && !self.is_unplugged(id)
                && self.passes_vlan(id)
                && self.networks[nic.network].fabric.is_none()
        };
        self.hosts[host].power != Power::Off && self.nics.ids_of(host).any(leads_out)
    }
}
