//! Which calls the server accepts, and where it places an instance. Both rely on its database, which may be out of
//! date.

use lab_units::{Bytes, HostId, Name};

use crate::{
    Call, Denial, Hello, Host, HostState, Offering, Pool, Protocol, Scope, Server, State, Verb, Version,
    internal_name,
};

pub(crate) const MAX_INSTANCES: usize = 200;

type Admitted<T = ()> = Result<T, Denial>;

fn require(is_so: bool, denial: Denial) -> Admitted {
    if is_so { Ok(()) } else { Err(denial) }
}

/// Looks a pod, cluster or image store up by name, and returns what contains it.
fn find_parent<'a>(kind: &'static str, parts: &'a [(Name, Name)], name: &Name) -> Admitted<&'a Name> {
    let found = parts.iter().find(|(known, _)| known.is(name.as_str()));
    found.map(|(_, parent)| parent).ok_or_else(|| Denial::Missing(kind, name.clone()))
}

impl Server {
    /// Checks a call. For `addHost`, `hello` is the greeting of the new host.
    pub fn admit(&self, call: &Call, hello: Option<Hello>) -> Admitted {
        let is_taken = match call {
            Call::CreateZone(name) => self.zone(name).is_ok(),
            Call::CreatePod(name, zone) => {
                self.zone(zone).map(|()| find_parent("pod", &self.pods, name).is_ok())?
            }
            Call::AddCluster(name, pod) => {
                find_parent("pod", &self.pods, pod).map(|_| self.zone_of(name).is_ok())?
            }
            Call::CreateStoragePool(pool) => self.admit_pool(pool).map(|()| self.pool(&pool.name).is_ok())?,
            Call::AddImageStore(path, zone) => {
                self.zone(zone).map(|()| find_parent("", &self.image_stores, path).is_ok())?
            }
            Call::CreateServiceOffering(offering) => self.offering(&offering.name).is_ok(),
            Call::Deploy(name, offering, host) => {
                self.plan_deployment(offering, *host)?;
                self.find(name.as_str()).is_some_and(|at| {
                    self.instance(at).state != State::Destroyed || internal_name(at).is(name.as_str())
                })
            }
            Call::AddHost(_, cluster) => return self.admit_host(cluster, hello),
            Call::DeleteHost(host) => return require(self.used_memory(*host) == 0, Denial::RunsVms),
            Call::Instance(name, verb) => return self.admit_verb(name, verb),
            Call::Configure(setting, value) => {
                return require(setting.allowed().0.contains(value), Denial::Value(*setting));
            }
        };
        call.adds().map_or(Ok(()), |(_, name)| require(!is_taken, Denial::Taken(name.clone())))
    }

    fn zone(&self, name: &Name) -> Admitted {
        require(self.zones.iter().any(|zone| zone.is(name.as_str())), Denial::Missing("zone", name.clone()))
    }

    /// The zone of a cluster, or a denial if there is no such cluster.
    pub fn zone_of(&self, cluster: &Name) -> Admitted<&Name> {
        find_parent("pod", &self.pods, find_parent("cluster", &self.clusters, cluster)?)
    }

    pub(crate) fn pool(&self, name: &Name) -> Admitted<&Pool> {
        self.pools
            .iter()
            .find(|it| it.name.is(name.as_str()))
            .ok_or_else(|| Denial::Missing("primary storage", name.clone()))
    }

    fn offering(&self, name: &Name) -> Admitted<&Offering> {
        self.offerings
            .iter()
            .find(|it| it.name.is(name.as_str()))
            .ok_or_else(|| Denial::Missing("offering", name.clone()))
    }

    fn is_in_zone(&self, host: &Host, zone: &Name) -> bool {
        self.zone_of(&host.cluster).is_ok_and(|its| its.is(zone.as_str()))
    }

    /// True if the host is in the scope of this primary storage.
    pub fn serves(&self, pool: &Pool, host: &Host) -> bool {
        match &pool.scope {
            Scope::Cluster(cluster) => host.cluster.is(cluster.as_str()),
            Scope::Zone(zone) => self.is_in_zone(host, zone),
        }
    }

    fn require_version(&self, version: Version, what: &'static str) -> Admitted {
        require(self.version as u8 >= version as u8, Denial::Lacks(self.version.name(), what))
    }

    /// Facts: cloudstack C1. A host outside any failover cluster is accepted, and its instances have no HA (H7).
    fn admit_host(&self, cluster: &Name, hello: Option<Hello>) -> Admitted {
        self.zone_of(cluster)?;
        let own = hello.and_then(|hello| hello.failover).filter(|_| self.version == Version::Clustering);
        let fits = |host: &Host| {
            own.zip(host.hello.failover)
                .is_none_or(|(own, its)| (own == its) == host.cluster.is(cluster.as_str()))
        };
        require(self.members().all(fits), Denial::OneToOne)
    }

    fn admit_pool(&self, pool: &Pool) -> Admitted {
        if pool.protocol == Protocol::PreSetup {
            self.require_version(Version::Clustering, "PreSetup storage")?;
        }
        match &pool.scope {
            Scope::Cluster(cluster) => _ = self.zone_of(cluster)?,
            Scope::Zone(zone) => {
                self.zone(zone)?;
                self.require_version(Version::V44, "primary storage for a whole zone")?;
                require(pool.protocol == Protocol::Smb, Denial::WrongPath(pool.path.clone()))?;
            }
        }
        self.best_host(Bytes(0), &|host| self.serves(pool, host)).map(drop)
    }

    fn admit_verb(&self, name: &Name, verb: &Verb) -> Admitted {
        let at = self.find(name.as_str()).ok_or_else(|| Denial::Missing("instance", name.clone()))?;
        let instance = self.instance(at);
        match (verb, instance.state) {
            (Verb::Start, State::Stopped) => self.place(at, &[]).map(drop),
            (Verb::Stop | Verb::ForceStop, State::Running)
            | (Verb::Destroy, State::Running | State::Stopped) => Ok(()),
            (Verb::Migrate(to), State::Running) => {
                require(*to != instance.host, Denial::AlreadyThere(instance.name.clone()))?;
                self.best_host_in_cluster(at, &|host| host == *to).map(drop)
            }
            (Verb::MigrateVolume(to), State::Running | State::Stopped) => {
                self.require_version(Version::V44, "storage migration")?;
                let pool = self.pool(to)?;
                require(
                    self.host(instance.host).is_some_and(|host| self.serves(pool, host)),
                    Denial::NoHost("for this storage"),
                )
            }
            (_, state) => Err(Denial::NotNow(instance.name.clone(), state)),
        }
    }

    /// The offering, the host and the primary storage of a new instance.
    pub(crate) fn plan_deployment(
        &self,
        offering: &Name,
        wanted: Option<HostId>,
    ) -> Admitted<(&Offering, HostId, &Pool)> {
        require(self.instances.len() < MAX_INSTANCES, Denial::Full)?;
        let offering = self.offering(offering)?;
        let best = |fits: &dyn Fn(&Host) -> bool| {
            self.best_host(offering.memory, &|host| wanted.is_none_or(|it| it == host.machine) && fits(host))
        };
        let pool = |host: &Host| self.pools.iter().find(|pool| self.serves(pool, host));
        let has_templates =
            |host: &Host| self.image_stores.iter().any(|(_, zone)| self.is_in_zone(host, zone));
        let host = best(&|host| pool(host).is_some() && has_templates(host)).or_else(|_| best(&|_| true))?;
        let pool = pool(host).ok_or(Denial::NoHost("with primary storage"))?;
        require(has_templates(host), Denial::NoHost("with secondary storage in its zone"))?;
        Ok((offering, host.machine, pool))
    }

    /// Where an instance starts: on its last host if possible, and on none of those to avoid.
    pub(crate) fn place(&self, at: u32, avoid: &[HostId]) -> Admitted<&Host> {
        let is_allowed = |host| !avoid.contains(&host);
        self.best_host_in_cluster(at, &|host| host == self.instance(at).host && is_allowed(host))
            .or_else(|_| self.best_host_in_cluster(at, &is_allowed))
    }

    /// The best host in the instance's current cluster.
    fn best_host_in_cluster(&self, at: u32, fits: &dyn Fn(HostId) -> bool) -> Admitted<&Host> {
        let instance = self.instance(at);
        let last = self.hosts.iter().find(|host| host.machine == instance.host);
        self.best_host(instance.offering.memory, &|host| {
            fits(host.machine)
                && self.serves(&instance.pool, host)
                && last.is_some_and(|last| last.cluster.is(host.cluster.as_str()))
        })
    }

    /// The emptiest host that is Up and has room.
    fn best_host(&self, memory: Bytes, fits: &dyn Fn(&Host) -> bool) -> Admitted<&Host> {
        let up = self.hosts.iter().filter(|host| host.state == HostState::Up && fits(host));
        require(up.clone().next().is_some(), Denial::NoHost("that is Up"))?;
        let with_room = up.filter(|host| self.used_memory(host.machine) + memory.0 <= host.hello.memory.0);
        with_room
            .min_by_key(|host| self.used_memory(host.machine))
            .ok_or(Denial::NoHost("with enough free memory"))
    }

    fn used_memory(&self, host: HostId) -> u64 {
        let there = self
            .instances
            .iter()
            .filter(|it| it.host == host && !matches!(it.state, State::Stopped | State::Destroyed));
        there.map(|instance| instance.offering.memory.0).sum()
    }
}
