//! Plays the loss of the main site at the worst moment, and the takeover by the second site.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use lab_cluster::Wait;
use lab_design::{Building, Step};
use lab_kernel::{SimDuration, SimTime};
use lab_session::Session;
use lab_units::{BitsPerSec, VmId};
use lab_view::availability::{Cause, Ledger, Reason};
use lab_view::recovery::{CopyKind, Recovery, SecondCopy, failover_commands};
use lab_view::weak_point::{Plan, is_recovering};
use lab_world::fault::{self, Fault, FaultTarget};
use lab_world::preset::Protection;
use lab_world::sites::{Action, Link, Order, Settings, Unsaved};
use lab_world::{Command, World};

use crate::hardware::running_vms;
use crate::inputs::Origin;
use crate::moment::Moment;
use crate::planning::Study;
use crate::site_lab::{align_cycles, build_sites, finish_initial_copy, has_no_copy};
use crate::site_link::{find_bandwidth, watch};
use crate::site_options::{SiteOptions, main_site, vms_in_main_site};
use crate::trial::Lab;
use crate::work::{Meter, advance_session, finish_build, pause};

pub(crate) const CHECK_INTERVAL: SimDuration = SimDuration::from_secs(60);
/// The planner stops waiting for VMs that are still recovering after this time.
const LONGEST_RECOVERY: SimDuration = SimDuration::from_secs(12 * 3_600);

#[derive(Clone, Debug, PartialEq)]
pub struct SiteLoss {
    /// The longest span that a VM can lose, and the most bytes that all can lose together. Each has its own worst
    /// moment, and the run shows that of the bytes. `None` if no VM fails over.
    pub lost: Option<Unsaved>,
    /// The time from the loss of the site to the administrator's decision; `None` if the cluster needs none.
    pub decided_after: Option<SimDuration>,
    /// Until the last VM is back, from the decision, or else from the loss. `None` if no VM comes back.
    pub downtime: Option<SimDuration>,
    pub vms_off: Vec<(String, Obstacle)>,
    pub keeps_up: bool,
    /// If replication does not keep up: the bandwidth with which it does, and the run that shows it.
    pub bandwidth_needed: Option<(BitsPerSec, Moment)>,
    pub initial_copy: InitialCopy,
    /// The time that a synchronous copy adds to each write.
    pub write_latency: Option<SimDuration>,
    /// What the replicated VMs write in total, and what they try to write.
    pub(crate) writes: [BitsPerSec; 2],
    pub(crate) forces_quorum: bool,
    /// The last instant before the loss, and the end of the run.
    pub(crate) before: Moment,
    pub(crate) after: Moment,
}

/// Why a VM stays off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    NoCopy,
    Memory,
    Network,
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InitialCopy {
    /// The lab had its second site already.
    NotSimulated,
    /// The size of some disks is not known.
    Unknown,
    Takes(SimDuration),
    TooLong,
}

/// The error is a sentence that says why the loss cannot be simulated.
pub(crate) async fn lose_site(study: &Study, lab: &Lab, meter: &Meter) -> Result<SiteLoss, String> {
    let (site, own) = (study.cluster.site, SiteOptions::of_lab(&lab.session));
    let keeps_lab = (own.protection, own.hosts) == (site.protection, site.hosts)
        && study.options.site.disk.is_none_or(|disk| own.disk == Some(disk));
    let (lab, initial_copy, changes) = if keeps_lab {
        ((*lab.session).clone(), InitialCopy::NotSimulated, study.options.site)
    } else {
        meter.begin("Building the second site", 380..410);
        let mut lab = finish_build(&mut build_sites(study, lab.world())?).await?;
        meter.begin("Making the initial copy", 410..440);
        let initial_copy = finish_initial_copy(&mut lab).await?;
        let is_known = study.origin("disk-size") != Origin::Unknown;
        (lab, if is_known { initial_copy } else { InitialCopy::Unknown }, site)
    };
    if vms_in_main_site(&lab).is_empty() {
        return Err("The cluster has no running VM to replicate.".into());
    }
    meter.begin("Watching the replication", 440..470);
    let mut steps = if keeps_lab { Vec::new() } else { align_cycles(&lab) };
    steps.extend(apply_changes(&lab, site.link(), changes).into_iter().map(Step::Must));
    let lab = finish_build(&mut Building::new(lab, steps)).await?;
    let watched = watch(lab.clone()).await;
    let mut before = if watched.worst_moment == watched.lab.now() { watched.lab } else { lab.clone() };
    advance_session(&mut before, watched.worst_moment).await;
    meter.begin("Trying the loss of the site", 470..500);
    let mut loss = play_loss(before, watched.keeps_up, initial_copy).await?;
    loss.lost.iter_mut().for_each(|lost| lost.span = lost.span.max(watched.longest_lag));
    let unprotected = running_vms(&study.design).filter(|vm| has_no_copy(study, vm));
    loss.vms_off.extend(unprotected.map(|vm| (vm.name.clone(), Obstacle::NoCopy)));
    if !loss.keeps_up {
        meter.begin("Trying faster links", 500..530);
        let proof = find_bandwidth(&lab, site.link()).await;
        loss.bandwidth_needed = proof.map(|(bandwidth, run)| (bandwidth, end_of(run)));
    }
    Ok(loss)
}

/// Sets the link, and those values of the VMs that `changes` has.
fn apply_changes(lab: &Session, link: Link, changes: SiteOptions) -> Vec<Command> {
    let model = lab.world().replication().expect("the lab has two sites");
    let mut commands = Vec::from_iter((link != model.link).then(|| Command::from(Order::SetLink(link))));
    for Recovery { vm, .. } in vms_in_main_site(lab) {
        commands.extend(changes.write_rate.map(|rate| Command::SetDiskLoad { vm, rate }));
        if let Some((pair, interval)) = model.sending(vm).zip(changes.interval)
            && pair.settings.interval != interval
        {
            commands.push(Order::on_vm(vm, Action::Set(Settings { interval, ..pair.settings })).into());
        }
    }
    commands
}

/// The administrator decides only once the cluster has had its time to fail over by itself, and begins with the VMs of
/// the highest priority.
async fn play_loss(before: Session, keeps_up: bool, initial_copy: InitialCopy) -> Result<SiteLoss, String> {
    let (mut lab, mut ledger, lost_at) = (before.clone(), Ledger::default(), before.now());
    let (world, mut vms) = (before.world(), vms_in_main_site(&before));
    vms.sort_by_key(|it| Reverse(world.vms[it.vm].group.and_then(|role| Some(world.group(role)?.priority))));
    let ids = Vec::from_iter(vms.iter().map(|it| it.vm));
    let fault = Fault { name: fault::SITE_LOST, target: FaultTarget::Site(main_site(world)) };
    lab.submit(Command::Inject(fault)).map_err(|refusal| refusal.to_string())?;
    wait_for_vms(&mut lab, &mut ledger, &ids).await;
    let decided_at = lab.now();
    let commands = fail_over(&mut lab, &vms).await;
    let is_manual = !commands.is_empty();
    if is_manual {
        wait_for_vms(&mut lab, &mut ledger, &ids).await;
    }
    let Takeover { lost, back_at, vms_off } = read_takeover(&lab, &ledger, &ids, lost_at);
    let replicated = || vms.iter().filter(|it| it.copy.is_some());
    let total = |rate: &dyn Fn(&Recovery) -> BitsPerSec| BitsPerSec(replicated().map(|it| rate(it).0).sum());
    Ok(SiteLoss {
        lost,
        decided_after: is_manual.then(|| decided_at.since(lost_at)),
        downtime: back_at.map(|time| time.since(if is_manual { decided_at } else { lost_at })),
        vms_off,
        keeps_up,
        bandwidth_needed: None,
        initial_copy,
        write_latency: replicated().filter_map(synchronous_latency).max(),
        writes: [total(&|it| it.write_rate), total(&|it| world.vms[it.vm].disk_load)],
        forces_quorum: commands.iter().any(|command| matches!(command, Command::StartService { .. })),
        before: end_of(before.clone()),
        after: end_of(lab),
    })
}

/// Returns the commands that the lab has accepted. The VMs on a replicated volume fail over together.
async fn fail_over(lab: &mut Session, vms: &[Recovery]) -> Vec<Command> {
    let (mut accepted, mut volumes) = (Vec::new(), BTreeSet::new());
    for vm in vms {
        if let Some(SecondCopy { kind: CopyKind::Volume { source, .. }, .. }) = vm.copy
            && !volumes.insert(source)
        {
            continue;
        }
        let commands = failover_commands(lab.world(), lab.now(), vm.vm);
        accepted.extend(commands.into_iter().filter(|command| lab.submit(command.clone()).is_ok()));
        pause().await;
    }
    accepted
}

/// Waits until all VMs are back, or else until none has been recovering after the usual watch.
async fn wait_for_vms(lab: &mut Session, ledger: &mut Ledger, vms: &[VmId]) {
    let (began, usual) = (lab.now(), Plan::usual_for(lab.world()).watch);
    loop {
        advance_session(lab, lab.now() + CHECK_INTERVAL).await;
        while !ledger.catch_up_by(lab.world(), lab.log(), 1_000) {
            pause().await;
        }
        let (now, waited) = (lab.now(), lab.now().since(began));
        let is_awaited = |vm: &VmId| {
            let reason = ledger.reason_of(*vm, now);
            reason.is_some()
                && (waited < usual || is_recovering(lab.world(), ledger.serving_copy(*vm), reason))
        };
        if waited >= LONGEST_RECOVERY || !vms.iter().any(is_awaited) {
            return;
        }
    }
}

#[derive(Default)]
struct Takeover {
    lost: Option<Unsaved>,
    /// When the last of the VMs that recover is back.
    back_at: Option<SimTime>,
    vms_off: Vec<(String, Obstacle)>,
}

fn read_takeover(lab: &Session, ledger: &Ledger, vms: &[VmId], lost_at: SimTime) -> Takeover {
    let (world, mut takeover) = (lab.world(), Takeover::default());
    let model = world.replication().expect("the lab has two sites");
    for vm in vms {
        let Some((outages, reason)) = ledger.outages_of(*vm, lab.now()) else { continue };
        let loss = model.loss(model.active_copy(*vm)).filter(|loss| loss.time >= lost_at);
        if let Some(loss) = loss {
            let all = takeover.lost.get_or_insert_default();
            (all.span, all.bytes) = (all.span.max(loss.lost.span), all.bytes + loss.lost.bytes);
        }
        let obstacle = match reason {
            None => {
                // The cluster may later move a VM to balance the load, which is no part of the recovery.
                let is_move = |cause| matches!(cause, Cause::Brownout | Cause::Blackout | Cause::Planned);
                let last = outages.iter().rfind(|span| !is_move(span.cause));
                takeover.back_at = takeover.back_at.max(last.map(|span| span.until));
                continue;
            }
            Some(_) if loss.is_none() => Obstacle::NoCopy,
            Some(_) if lacks_memory(world, model.active_copy(*vm)) => Obstacle::Memory,
            Some(Reason::Unreachable) => Obstacle::Network,
            Some(_) => Obstacle::Other,
        };
        takeover.vms_off.push((world.vms[*vm].name.to_string(), obstacle));
    }
    takeover
}

fn lacks_memory(world: &World, vm: VmId) -> bool {
    let role = world.vms[vm].group.and_then(|role| world.group(role));
    role.is_some_and(|role| matches!(role.waits, Some(Wait::Memory | Wait::Preempted)))
}

fn synchronous_latency(vm: &Recovery) -> Option<SimDuration> {
    match vm.copy.as_ref()?.kind {
        CopyKind::Volume { write_latency, .. } => {
            (vm.protection == Protection::Synchronous).then_some(write_latency)
        }
        CopyKind::Replica { .. } => None,
    }
}

fn end_of(run: Session) -> Moment {
    Moment { lab: Rc::new(run), commands: Vec::new(), after: SimDuration::ZERO }
}
