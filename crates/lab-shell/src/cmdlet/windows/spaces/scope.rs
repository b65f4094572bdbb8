//! The host that a cmdlet asks, what it sees, and how orders are given.

use lab_units::WindowsVersion;
use lab_world::spaces::{Drive, DriveSpec, Health, Order, Pool, Rules, Spaces};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::{answering_hosts, wait};
use crate::cmdlet::windows::edit::{invalid_argument, not_found};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};
use crate::cmdlet::windows::storage::wmi::physical_disks;

/// How long a cmdlet waits for data to be copied.
pub(in crate::cmdlet::windows) const COPY_LIMIT: SimDuration = SimDuration::from_secs(7 * 86_400);
/// How long a cmdlet waits for the cluster to take or release a volume.
pub(super) const CLUSTER_LIMIT: SimDuration = SimDuration::from_secs(120);

/// A snapshot of the storage that one host sees.
pub(super) struct Scope {
    pub(super) world: World,
    pub(super) host: HostId,
    /// Without pool and volumes, unless they are those of the host's cluster.
    pub(super) spaces: Spaces,
    /// The system drive and the LUNs, then the candidates of the other nodes; each with its host.
    pub(super) other_disks: Vec<(HostId, Object)>,
    /// No host was named, so the question is about the whole cluster.
    pub(super) is_whole_cluster: bool,
}

impl Scope {
    pub(super) fn new(session: &Session, host: HostId) -> Result<Scope, ErrorRecord> {
        let cluster = session.world().cluster_of(host);
        let world = session.world().about(cluster).into_owned();
        let mut spaces = world.spaces().map(|it| it.at(session.now())).unwrap_or_default();
        if cluster != world.spaces_cluster() {
            (spaces.config, spaces.pool, spaces.volumes) = (None, None, Vec::new());
        }
        let other_disks = physical_disks(session, host)?.into_iter().map(|disk| (host, disk)).collect();
        let mut scope = Scope { world, host, spaces, other_disks, is_whole_cluster: false };
        for node in scope.hosts() {
            if node != host
                && scope.world.admit_running(node).is_ok()
                && scope.world.plain_drives(node).next().is_some()
            {
                let disks = physical_disks(session, node)?.into_iter().map(|disk| (node, disk));
                let candidates: Vec<_> = disks.filter(|it| scope.is_candidate(it)).collect();
                scope.other_disks.extend(candidates);
            }
        }
        Ok(scope)
    }

    /// What this disk of a host would be in a pool, if it is a plain local drive.
    pub(super) fn plain_drive(&self, host: HostId, disk: &Object) -> Option<DriveSpec> {
        let serial = disk.get("SerialNumber")?.as_str()?;
        self.world.plain_drives(host).find(|it| self.world.luns[it.0].name.as_str() == serial).map(|it| it.1)
    }

    /// Whether it is a plain local drive that Enable-ClusterS2D has yet to consider.
    pub(super) fn is_candidate(&self, (host, disk): &(HostId, Object)) -> bool {
        self.spaces.config.is_none() && self.plain_drive(*host, disk).is_some()
    }

    /// The hosts of `-CimSession`, else that of a given object, else the entered one. In a lab with drives, the
    /// management station asks the cluster, as it does with the cluster's own cmdlets.
    pub(super) fn all(run: &mut Invocation<'_>) -> Result<Vec<Scope>, ErrorRecord> {
        if run.value("CimSession").is_none() {
            if let Some(host) = host_of_objects(run) {
                return Ok(vec![Scope::new(run.session(), host)?]);
            }
            if run.entered().is_none() && run.world().spaces().is_some() && run.world().cluster().is_some() {
                let host = run.world().about(run.world().spaces_cluster()).answering();
                let host = host.ok_or_else(|| error_of(&Refusal::ClusterNotAnswering))?;
                return Ok(vec![Scope { is_whole_cluster: true, ..Scope::new(run.session(), host)? }]);
            }
        }
        answering_hosts(run, "CimSession")?.into_iter().map(|host| Scope::new(run.session(), host)).collect()
    }

    /// For a change, which one node makes for all.
    pub(super) fn one(run: &mut Invocation<'_>) -> Result<Scope, ErrorRecord> {
        let first = Scope::all(run)?.into_iter().next();
        let scope = first
            .ok_or_else(|| not_found("None of these hosts responds.".into(), "Name a node that is up."))?;
        run.set_target_cluster(scope.world.cluster_of(scope.host));
        Ok(scope)
    }

    pub(super) fn cluster_name(&self) -> Option<&str> {
        Some(self.world.clusters[self.world.cluster_of(self.host)?].name.as_str())
    }

    /// A node has one for each of its two subsystems (facts: s2d C4).
    pub(super) fn has_two_primordial_pools(&self) -> bool {
        self.cluster_name().is_some()
    }

    /// The nodes of its cluster, or else the host alone.
    pub(super) fn hosts(&self) -> Vec<HostId> {
        if self.cluster_name().is_some() { self.world.node_hosts().collect() } else { vec![self.host] }
    }

    /// The drives of these hosts. The pool also remembers those that are pulled, or whose node is down or evicted.
    pub(super) fn drives(&self) -> impl Iterator<Item = &Drive> {
        let hosts = self.hosts();
        self.spaces.drives.iter().filter(move |drive| {
            let is_plugged_in = !drive.has(lab_world::spaces::DriveFault::Pulled);
            drive.is_pooled() && self.spaces.pool.is_some()
                || is_plugged_in
                    && hosts.contains(&drive.host)
                    && self.world.admit_running(drive.host).is_ok()
        })
    }

    pub(super) fn pool(&self) -> Result<&Pool, ErrorRecord> {
        self.spaces.pool.as_ref().ok_or_else(|| {
            let fact = format!("{} sees no storage pool.", self.world.host_name(self.host));
            not_found(fact, "Run Enable-ClusterS2D; after -Autoconfig $false, also New-StoragePool.")
        })
    }

    pub(super) fn check_enabled(&self) -> Result<(), ErrorRecord> {
        let fact = || format!("Storage Spaces Direct is not enabled on {}.", self.world.host_name(self.host));
        self.spaces
            .config
            .as_ref()
            .map(drop)
            .ok_or_else(|| not_found(fact(), "Run Enable-ClusterS2D for its cluster."))
    }

    pub(super) fn version(&self) -> WindowsVersion {
        self.world.hosts[self.host].version
    }

    /// Whether it has the columns and cmdlets that came with the performance history, in 2019 (facts: s2d §9).
    pub(super) fn has_newer_tools(&self) -> bool {
        Rules::of(self.version()).history
    }

    pub(super) fn check_newer_tools(&self, cmdlet: &str, remedy: &str) -> Result<(), ErrorRecord> {
        if self.has_newer_tools() {
            return Ok(());
        }
        Err(invalid_argument(
            "NotInVersion",
            &format!("{cmdlet} needs Windows Server 2019 or later."),
            remedy,
        ))
    }

    pub(super) fn fault_domain_type(&self) -> &'static str {
        if self.spaces.pool.as_ref().is_some_and(|it| it.by_racks) {
            "StorageRack"
        } else {
            "StorageScaleUnit"
        }
    }

    pub(super) fn unique_id(&self, type_name: &str, name: &str) -> String {
        let id = named_guid(self.world.seed, GuidKind::Disk, 0, &[type_name, name].concat());
        // A disk has the identifier that it reports over SCSI, which is no GUID.
        if type_name.ends_with("Disk") { id.replace('-', "") } else { format!("{{{id}}}") }
    }

    /// The properties that nearly all storage objects have.
    pub(super) fn object(
        &self,
        type_name: &'static str,
        name: &str,
        health: Health,
        status: &[&str],
    ) -> Object {
        Object::new(type_name)
            .with("FriendlyName", name)
            .with("HealthStatus", health_word(health))
            .with("OperationalStatus", Value::from_output(status.iter().map(|it| Value::from(*it)).collect()))
            .with("UniqueId", self.unique_id(type_name, name))
    }
}

fn health_word(health: Health) -> &'static str {
    match health {
        Health::Healthy => "Healthy",
        Health::Warning => "Warning",
        Health::Unhealthy => "Unhealthy",
        Health::Unknown => "Unknown",
    }
}

/// The host that a given object came from. If that is down now, another node of its cluster answers.
fn host_of_objects(run: &Invocation<'_>) -> Option<HostId> {
    let world = run.world();
    let mut given = run.cmdlet.signature.iter().flat_map(|param| run.items(param.name));
    let host = given.find_map(|it| find::host(world, it.member("PSComputerName").as_str()?).ok())?;
    match check_reachable(world, host) {
        Ok(()) => Some(host),
        Err(_) => world.about(Some(world.cluster_of(host)?)).answering(),
    }
}

/// Gives an order unless `-WhatIf` is set. Returns whether it did.
pub(super) fn order(run: &mut Invocation<'_>, target: &str, order: Order) -> Result<bool, ErrorRecord> {
    let command = Command::Spaces(Box::new(order));
    run.carry_out(target, command)
}

/// Waits for the running jobs of a volume, or of all. With `-AsJob` they go on as time passes.
pub(super) async fn wait_for_jobs(run: &mut Invocation<'_>, volume: Option<&str>) -> Result<(), ErrorRecord> {
    if run.is_job() {
        return Ok(());
    }
    let is_idle = |spaces: &Spaces| {
        let mut meant = spaces.volumes.iter().filter(|it| volume.is_none_or(|name| it.name.is(name)));
        meant.all(|it| spaces.job(it).is_none_or(|job| job.is_suspended))
    };
    wait(run, COPY_LIMIT, "The storage job", |world| world.spaces().is_none_or(is_idle)).await
}
