//! Possible improvements. Each is made in a copy of the lab, which is then tested with the same failures.

use lab_cluster::{CORE_GROUP, Order, Witness};
use lab_design::{Building, Step, add_network_command, add_nic_command};
use lab_session::Session;
use lab_units::Bytes;
use lab_view::weak_point::Service;
use lab_world::Command;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::state::NetworkRole;
use lab_world::upkeep::Upkeep;
use lab_world::upkeep::edit::{Edit, HostEdit};

use super::survey::Survey;
use crate::injected_cause::revive;
use crate::plan::{ASSUMED_NETWORK, size_text};

pub(super) struct Change {
    pub(super) title: String,
    building: Building,
    pub(super) outcome: Option<Result<Survey, String>>,
}

impl Change {
    fn new(title: &str, lab: Session, mut steps: Vec<Step>) -> Self {
        steps.push(Step::wait(60));
        Self { title: title.into(), building: Building::new(lab, steps), outcome: None }
    }

    /// True once it is done.
    pub(super) fn advance(&mut self, services: &[Service]) -> bool {
        match &mut self.outcome {
            Some(Ok(survey)) => survey.advance(),
            Some(Err(_)) => true,
            None => {
                self.outcome =
                    self.building.advance().map(|built| built.map(|lab| Survey::new(&lab, services)));
                false
            }
        }
    }

    pub(super) fn permille(&self) -> u32 {
        self.outcome.as_ref().map_or(0, |outcome| outcome.as_ref().map_or(1_000, Survey::permille))
    }
}

pub(super) fn candidates(lab: &Session, baseline: &Survey) -> Vec<Change> {
    [
        restore_nodes(lab),
        restore_witness(lab),
        restore_networks(lab),
        add_witness(lab),
        add_network(lab),
        add_memory(lab, baseline),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn restore_nodes(lab: &Session) -> Option<Change> {
    let mut steps = revive(lab.world(), &Vec::from_iter(lab.world().node_hosts()));
    let is_needed = steps.iter().any(|it| matches!(it, Step::May(command) if lab.admit(command).is_ok()));
    steps.push(Step::wait(360));
    is_needed.then(|| Change::new("Bring back each node that is down or in maintenance", lab.clone(), steps))
}

fn restore_witness(lab: &Session) -> Option<Change> {
    /// Longer than the cluster waits before it tries a failed witness again.
    const RETRY: u64 = 3_700;
    let clear = repair(lab, "WitnessLost", FaultTarget::Witness(lab.world().cluster_id()));
    let start =
        lab.world().is_witness_stopped().then_some(Step::Must(Command::Cluster(Order::Online(CORE_GROUP))));
    Some(Change::new("Bring the witness back online", lab.clone(), vec![clear.or(start)?, Step::wait(RETRY)]))
}

fn restore_networks(lab: &Session) -> Option<Change> {
    let networks = lab.world().networks.ids().map(FaultTarget::Network);
    let steps: Vec<Step> = networks.filter_map(|network| repair(lab, "NetworkDown", network)).collect();
    (!steps.is_empty()).then(|| Change::new("Repair each network that is down", lab.clone(), steps))
}

/// `None` if the lab does not have this fault.
fn repair(lab: &Session, name: &'static str, target: FaultTarget) -> Option<Step> {
    let clear = Command::Clear(Fault { name, target });
    lab.admit(&clear).is_ok().then_some(Step::Must(clear))
}

fn add_witness(lab: &Session) -> Option<Change> {
    let database = lab.world().database()?;
    let title = match database.witness {
        None => "Add a file share witness",
        Some(_) if database.disk_only => "Replace the disk-only quorum with a file share witness",
        Some(_) => return None,
    };
    let share = Command::AddWitnessShare { name: "New witness".into(), cloud: false };
    let set = Command::Cluster(Order::SetQuorum { witness: Some(Witness::FileShare), disk_only: false });
    Some(Change::new(title, lab.clone(), vec![Step::May(share), Step::Must(set)]))
}

fn add_network(lab: &Session) -> Option<Change> {
    const NAME: &str = "Second cluster network";
    let world = lab.world();
    if world.cluster_networks().count() > 1 || world.networks.values().any(|it| it.name.is(ASSUMED_NETWORK)) {
        return None;
    }
    let id = world.networks.next_id();
    let mut steps = vec![Step::Must(add_network_command(NAME, "198.19.0.0/24"))];
    steps.extend(world.node_hosts().map(|host| Step::Must(add_nic_command(host, id, NAME))));
    steps.push(Step::Must(Command::SetNetworkRole { network: id, role: NetworkRole::ClusterOnly }));
    Some(Change::new("Add a second cluster network", lab.clone(), steps))
}

/// Proposes enough memory for all VMs after the loss of one host, or of two if the lab already survives one.
fn add_memory(lab: &Session, baseline: &Survey) -> Option<Change> {
    let world = lab.world();
    let lost = (1..=2).find(|count| {
        baseline.cases(*count).flatten().any(|point| {
            !point.is_back && point.failures.iter().all(|fault| matches!(fault.target, FaultTarget::Host(_)))
        })
    })?;
    let usable =
        world.cluster_services().count().saturating_sub(world.database()?.paused_nodes().len() as usize);
    let sizes = || world.hosts.values().flat_map(|host| host.instances.values()).map(|vm| vm.memory.0);
    // However the other VMs are placed, some host holds at most an even share of them, and so has room for the last one.
    let largest = sizes().max()?;
    let needed = largest + (sizes().sum::<u64>() - largest).checked_div(usable.saturating_sub(lost) as u64)?;
    // The host needs some memory itself.
    let reserve = world.hosts.values().map(|host| host.memory_reserve().0).max()?;
    let memory =
        Bytes::gib(((needed >> 30) + 4).max((needed + reserve).div_ceil(1 << 30)).next_multiple_of(16));
    if world.hosts.values().all(|host| host.memory >= memory) {
        return None;
    }
    let smaller = world.hosts.iter().filter(|(_, host)| host.memory < memory);
    let steps = smaller.map(|(host, _)| {
        Step::Must(Command::Upkeep(Upkeep::Edit(Edit::Host(host, HostEdit::Memory(memory)))))
    });
    let title = format!("Bring every host up to {} of memory", size_text(memory));
    Some(Change::new(&title, lab.clone(), steps.collect()))
}
