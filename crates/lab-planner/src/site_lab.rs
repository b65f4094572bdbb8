//! Builds a second site for a cluster that has none in its lab, and makes the initial copy.

use lab_design::{Building, Design, Node, SecondSite, Step, Vm, Volume};
use lab_kernel::SimDuration;
use lab_session::Session;
use lab_text::grouped;
use lab_units::{BitsPerSec, Bytes, Name};
use lab_world::preset::{Protection, WitnessKind};
use lab_world::sites::{self, Action, Link, Order, Rules, VmEvent, VolumeEvent};
use lab_world::{Event, MAX_HOSTS, MAX_VMS, World};

use crate::hardware::{default_design, make_volumes, running_vms, typical_host};
use crate::planning::Study;
use crate::site_loss::{CHECK_INTERVAL, InitialCopy};
use crate::site_options::{USUAL_DISK, interval_of, vms_in_main_site};
use crate::work::advance_session;

/// The VMs are spread over enough volumes that no volume slows their writes before the array does.
const WRITES_PER_VOLUME: BitsPerSec = BitsPerSec::giga(1);
const MOST_VOLUMES_FOR_WRITES: u64 = 8;
/// The rest of a longer initial copy is sent over a fast link, so that the other results can still be found.
pub(crate) const LONGEST_COPY: SimDuration = SimDuration::from_secs(30 * 24 * 3_600);
/// The log of a smaller disk would overflow with every cycle.
const SMALLEST_DISK: Bytes = Bytes::gib(1);

/// Whether the files show that this VM has no copy, and the options keep their kind of replication.
pub(crate) fn has_no_copy(study: &Study, vm: &Vm) -> bool {
    vm.is_unreplicated && study.cluster.site.protection == study.source.notes.site.protection
}

/// The site in which the VMs of a stretch cluster run; `None` for any other cluster.
fn main_site_of(study: &Study) -> Result<Option<&Name>, String> {
    let is_stretched = matches!(
        study.source.notes.site.protection,
        Some(Protection::Synchronous | Protection::Asynchronous)
    );
    let mut sites = running_vms(&study.design).map(|vm| study.design.nodes[vm.owner as usize].site.as_ref());
    let main = sites.next().flatten().filter(|_| is_stretched);
    if main.is_some() && sites.any(|site| site != main) {
        return Err("The VMs run in both sites, and the plan can lose only a site that runs them all.".into());
    }
    Ok(main)
}

/// The running VMs on plain hosts with one array. Hosts and cluster keep their names, so that the user's scripts work.
pub(crate) fn build_sites(study: &Study, world: &World) -> Result<Building, String> {
    let site = study.cluster.site;
    let plain_node = |node: &Node| Node {
        name: node.name.clone(),
        memory: node.memory,
        reserve: node.reserve,
        cores: node.cores,
        has_hyper_threading: node.has_hyper_threading,
        ..Node::default()
    };
    let main_site = main_site_of(study)?;
    let is_in_main = |node: &&Node| main_site.is_none() || node.site.as_ref() == main_site;
    let (main, others): (Vec<&Node>, Vec<&Node>) = study.design.nodes.iter().partition(is_in_main);
    let smallest_other = others.into_iter().min_by_key(|node| node.memory).cloned();
    let second = SecondSite {
        protection: site.protection.unwrap_or(Protection::None),
        hosts: site.hosts.unwrap_or(1),
        host: plain_node(&smallest_other.unwrap_or_else(|| typical_host(&study.design))),
        link: site.link(),
        interval: site.interval.unwrap_or_default(),
    };
    let plain_vm = |vm: &Vm| Vm {
        name: vm.name.clone(),
        memory: vm.memory,
        disk: Some(study.source.disk_of(vm, &study.options).unwrap_or(USUAL_DISK).max(SMALLEST_DISK)),
        owner: study.design.nodes[..vm.owner as usize].iter().filter(is_in_main).count() as u32,
        priority: vm.priority,
        processors: vm.processors,
        ..Vm::default()
    };
    // Hyper-V Replica copies only VMs, and each site has a broker of its own.
    let is_copied =
        |vm: &&Vm| !(has_no_copy(study, vm) || vm.is_stand_in && second.protection == Protection::HyperV);
    let mut vms = Vec::from_iter(running_vms(&study.design).filter(is_copied).map(plain_vm));
    check_limits(study, main.len(), &vms, &second)?;
    let mut volumes = make_volumes(vms.iter().map(|vm| vm.memory + vm.disk.unwrap_or_default()).sum());
    let writes = site.write_rate.unwrap_or_default().0 * vms.len() as u64;
    for number in volumes.len() as u64 + 1..=writes.div_ceil(WRITES_PER_VOLUME.0).min(MOST_VOLUMES_FOR_WRITES)
    {
        volumes.push(Volume { name: format!("Volume{number}"), ..volumes[0].clone() });
    }
    for (vm, volume) in vms.iter_mut().zip((0..volumes.len()).cycle()) {
        vm.volume = volume as u32;
        volumes[volume].used += vm.disk.unwrap_or_default();
    }
    let nodes = main.into_iter().map(plain_node).collect();
    let (name, version) = (study.design.name.clone(), study.design.version);
    let witness = if has_witness(study) { WitnessKind::FileShare } else { WitnessKind::None };
    let mut design = Design { name, version, witness, nodes, volumes, vms, ..default_design() };
    design.settings.rates = world.rates;
    if let Some(speed) = study.cluster.link {
        design.set_link_speed(speed);
    }
    Ok(second.begin(design, study.source.start()))
}

/// Any witness becomes one in a third place, because only that lets a stretch cluster outlive its main site.
pub(crate) fn has_witness(study: &Study) -> bool {
    study.design.witness != WitnessKind::None
}

fn check_limits(study: &Study, hosts: usize, vms: &[Vm], second: &SecondSite) -> Result<(), String> {
    let (version, all_hosts) = (study.design.version, hosts + second.hosts as usize);
    let (rules, largest_disk) = (Rules::of(version), lab_cluster::host_rules(version).virtual_disk);
    let uses_hyper_v = second.protection == Protection::HyperV;
    if uses_hyper_v && !rules.has_hyper_v_replica {
        return Err("Hyper-V Replica needs Windows Server 2012 or later.".into());
    }
    if !uses_hyper_v && !rules.has_storage_replica {
        return Err("Storage Replica needs Windows Server 2016 or later.".into());
    }
    if all_hosts > MAX_HOSTS {
        return Err(format!("A lab holds at most {MAX_HOSTS} hosts, and the two sites have {all_hosts}."));
    }
    if let Some(vm) = vms.iter().find(|vm| vm.disk > Some(largest_disk)) {
        return Err(format!(
            "A VM in the lab has at most {largest_disk} of disks, and {} has more.",
            vm.name
        ));
    }
    if uses_hyper_v && 2 * vms.len() > MAX_VMS {
        let [most, all] = [MAX_VMS, 2 * vms.len()].map(|count| grouped(count as u64));
        return Err(format!("A lab holds at most {most} VMs, and these VMs and their replicas are {all}."));
    }
    Ok(())
}

/// The VMs write nothing meanwhile, which keeps a copy of several days cheap to simulate.
pub(crate) async fn finish_initial_copy(lab: &mut Session) -> Result<InitialCopy, String> {
    let (began, first_event) = (lab.now(), lab.log().len());
    if !wait_for_copies(lab).await {
        let fast = Link { bandwidth: BitsPerSec::giga(1_000), ..Link::default() };
        let is_done = lab.submit(Order::SetLink(fast).into()).is_ok() && wait_for_copies(lab).await;
        return is_done.then_some(InitialCopy::TooLong).ok_or_else(|| {
            "The initial copy takes more than a month over any link, because the disks are too large.".into()
        });
    }
    let is_end = |event: &sites::Event| {
        matches!(
            event,
            sites::Event::Vm(_, VmEvent::InitialCopyEnded)
                | sites::Event::Volume(_, VolumeEvent::BlockCopyEnded)
        )
    };
    let mut ends = lab
        .log()
        .iter_from(first_event)
        .filter(|it| matches!(&it.event, Event::Sites(event) if is_end(event)));
    Ok(InitialCopy::Takes(ends.next_back().map_or(SimDuration::ZERO, |record| record.time.since(began))))
}

/// Returns false if a copy is still unusable after [`LONGEST_COPY`].
async fn wait_for_copies(lab: &mut Session) -> bool {
    let deadline = lab.now() + LONGEST_COPY;
    // The transfers have their rates only after the first step.
    advance_session(lab, lab.now() + CHECK_INTERVAL).await;
    while let Some(model) = lab.world().replication()
        && (model.pairs().any(|it| it.latest.is_none())
            || model.partnerships.iter().any(|it| it.shows().is_none()))
    {
        if lab.now() >= deadline {
            return false;
        }
        let next = model.next_wake().unwrap_or(deadline).min(deadline) + CHECK_INTERVAL;
        advance_session(lab, next).await;
    }
    true
}

/// Makes all cycles of Hyper-V Replica begin at one instant, which loses the most. An outage of the link does the same to
/// a real cluster. Every copy is current after the last step.
pub(crate) fn align_cycles(lab: &Session) -> Vec<Step> {
    let vms = vms_in_main_site(lab);
    let Some(interval) = vms.iter().filter_map(interval_of).max() else { return Vec::new() };
    let on_all =
        |action: Action| vms.iter().map(move |it| Step::Must(Order::on_vm(it.vm, action.clone()).into()));
    on_all(Action::Suspend).chain([Step::Wait(interval)]).chain(on_all(Action::Resume)).collect()
}
