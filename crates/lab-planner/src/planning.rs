//! The order of the work: the answers about hosts, then the loss of the site, and then everything else.

use std::cell::RefCell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use lab_design::Design;
use lab_units::Bytes;

use crate::calibration::calibrate;
use crate::host_kinds::Breadth;
use crate::inputs::Origin;
use crate::options::{Measured, Options};
use crate::packing::pack;
use crate::patching::{Patching, patch};
use crate::read_lab::describe;
use crate::remedy::{Remedy, try_remedies};
use crate::report::{Report, write_report};
use crate::site_loss::{SiteLoss, lose_site};
use crate::sizing::{Size, Sizing};
use crate::source::Source;
use crate::survey::{
    Case, Losses, are_survived, lose_host_and_part, lose_host_while_patching, lose_hosts, lose_parts,
    part_losses, worst,
};
use crate::trial::{Cause, Lab};
use crate::work::{Meter, finish_build, pause};

const BREADTH: Breadth = Breadth::OneOfEachKind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Working,
    /// The report has more than before.
    Updated,
    Done,
}

/// A plan that is being worked out. Dropping it cancels the work.
pub struct Planning {
    work: Pin<Box<dyn Future<Output = Result<(), String>>>>,
    result: Option<Result<(), String>>,
    meter: Rc<Meter>,
    /// A report that the work has written since the last slice.
    news: Rc<RefCell<Option<Report>>>,
    report: Option<Report>,
}

impl Planning {
    pub fn new(source: &Source, options: &Options) -> Self {
        let (meter, news) = (Rc::<Meter>::default(), Rc::<RefCell<_>>::default());
        let work = Box::pin(plan(source.for_trials(), options.clone(), meter.clone(), news.clone()));
        Self { work, result: None, meter, news, report: None }
    }

    /// Works for a few milliseconds. The error is a sentence that says why there is no plan.
    pub fn advance(&mut self) -> Result<Progress, String> {
        if self.result.is_none()
            && let Poll::Ready(result) = self.work.as_mut().poll(&mut Context::from_waker(Waker::noop()))
        {
            self.result = Some(result);
        }
        let news = self.news.take();
        let progress = if news.is_some() { Progress::Updated } else { Progress::Working };
        self.report = news.or(self.report.take());
        self.result.clone().map_or(Ok(progress), |result| result.map(|()| Progress::Done))
    }

    pub fn finish(&mut self) -> Result<Report, String> {
        while self.advance()? != Progress::Done {}
        Ok(self.report().expect("the work ends with a report"))
    }

    /// What is known so far; `None` before the first three answers are.
    pub fn report(&self) -> Option<Report> {
        self.report.clone()
    }

    /// The progress, in thousandths.
    pub fn permille(&self) -> u32 {
        self.meter.permille.get()
    }

    pub fn activity(&self) -> &'static str {
        self.meter.activity.get()
    }
}

/// The results so far, from which the report is written.
pub(crate) struct Study {
    pub(crate) source: Source,
    pub(crate) options: Options,
    /// The measurement from which the migration rates of `options` come.
    pub(crate) calibrated_by: Option<Measured>,
    /// The value of every field.
    pub(crate) cluster: Options,
    pub(crate) design: Design,
    pub(crate) is_rebuilt: bool,
    /// Where the lab differs from its design, in sentences.
    pub(crate) refused: Vec<String>,
    /// `None` if the VMs do not fit.
    pub(crate) lab: Option<Lab>,
    /// The error says why the cluster cannot run Cluster-Aware Updating.
    pub(crate) patching: Option<Result<Patching, String>>,
    pub(crate) losses: Losses,
    /// The worst loss of a host leaves VMs off, although the other hosts could hold them all.
    pub(crate) placement_does_worse: bool,
    /// A host together with the witness or a drive.
    pub(crate) mixed_losses: Vec<Case>,
    /// `None` without replication, and until it is known. The error says why it cannot be simulated.
    pub(crate) site_loss: Option<Result<SiteLoss, String>>,
    pub(crate) has_weak_points: bool,
    pub(crate) hosts_to_fit: Option<u32>,
    /// N+1 and N+2, once they are known. They never are without the sizes of memory.
    pub(crate) sizes: Vec<Size>,
    pub(crate) remedies: Option<Vec<Remedy>>,
}

async fn plan(
    source: Source,
    options: Options,
    meter: Rc<Meter>,
    news: Rc<RefCell<Option<Report>>>,
) -> Result<(), String> {
    let publish = |study: &Study| news.replace(Some(write_report(study)));
    meter.begin("Building the cluster", 0..30);
    let mut study = Study::build(&source, options).await?;
    if let Some(measured) = study.options.measured {
        meter.begin("Calibrating the migration rate", 30..50);
        study = Study::build(&source, calibrate(measured, &study.cluster, &study.options).await?).await?;
        study.calibrated_by = Some(measured);
    }
    let mut sizing = Sizing::new(&source, &study.design, &study.options);
    study.hosts_to_fit = sizing.hosts_to_fit().await;
    let running_lab = study.lab.clone().filter(|_| study.is_running());
    if let Some(lab) = &running_lab {
        study.find_answers(lab, &meter).await;
    }
    publish(&study);
    if let Some(lab) = &running_lab {
        if study.cluster.site.is_replicated() && study.knows_memory() {
            study.site_loss = Some(lose_site(&study, lab, &meter).await);
            publish(&study);
        }
        study.find_weak_points(lab, &meter).await;
    }
    meter.begin("Counting the hosts needed", 600..750);
    let losses: &[u32] = if study.knows_memory() { &[1, 2] } else { &[] };
    for &lost in losses {
        let enough = study.present_hosts_if_enough(lost);
        study.sizes.push(sizing.find(study.hosts_to_fit, lost, enough).await);
        meter.record(lost as usize, 2);
    }
    drop(sizing);
    publish(&study);
    meter.begin("Trying changes", 750..1_000);
    study.remedies = Some(try_remedies(&study, &meter).await);
    meter.record(1, 1);
    publish(&study);
    Ok(())
}

impl Study {
    async fn build(source: &Source, options: Options) -> Result<Self, String> {
        let blueprint = source.blueprint(&options)?;
        let (mut lab, mut refused) = (None, Vec::new());
        if let Some(mut building) = blueprint.building {
            lab = Some(Lab::new(finish_build(&mut building).await?).await);
            refused = building.refused().to_vec();
        }
        let site = options.site.complete(source.notes.site, &blueprint.design);
        let mut cluster =
            describe(&blueprint.design, lab.as_ref().map(Lab::world), &Options { site, ..options.clone() });
        let is_unknown = |key| source.origin(key, &options) == Origin::Unknown;
        if is_unknown("memory") {
            (cluster.memory, cluster.reserve) = (None, options.reserve);
        }
        cluster.vms.take_if(|_| is_unknown("vm-memory"));
        cluster.site.disk.take_if(|_| is_unknown("disk-size"));
        Ok(Self {
            source: source.clone(),
            cluster,
            options,
            calibrated_by: None,
            design: blueprint.design,
            is_rebuilt: blueprint.is_rebuilt,
            refused,
            lab,
            patching: None,
            losses: Losses::default(),
            placement_does_worse: false,
            mixed_losses: Vec::new(),
            site_loss: None,
            has_weak_points: false,
            hosts_to_fit: None,
            sizes: Vec::new(),
            remedies: None,
        })
    }

    /// The VMs fit, and the cluster has quorum.
    pub(crate) fn is_running(&self) -> bool {
        self.lab.as_ref().is_some_and(|lab| lab.world().database().is_some())
    }

    pub(crate) fn patching(&self) -> Option<&Patching> {
        self.patching.as_ref()?.as_ref().ok()
    }

    async fn find_answers(&mut self, lab: &Lab, meter: &Meter) {
        meter.begin("Patching the hosts", 50..300);
        self.patching = Some(patch(lab, usize::MAX, meter).await);
        meter.begin("Trying the loss of each host", 300..330);
        self.losses.hosts = lose_hosts(lab, 1, BREADTH).await;
        self.placement_does_worse = worst(&self.losses.hosts).is_some_and(|case| could_be_packed(lab, case));
        pause().await;
        meter.begin("Trying the loss of a host during patching", 330..380);
        self.losses.while_patching = lose_host_while_patching(lab, BREADTH).await;
    }

    async fn find_weak_points(&mut self, lab: &Lab, meter: &Meter) {
        meter.begin("Finding weak points", 530..600);
        self.losses.pairs = lose_hosts(lab, 2, BREADTH).await;
        meter.record(1, 2);
        self.losses.parts = lose_parts(lab, &part_losses(lab, self.source.notes.assumed_network)).await;
        self.mixed_losses = lose_host_and_part(lab, &self.losses.hosts, &self.losses.parts).await;
        self.has_weak_points = true;
    }

    /// The present number of hosts, if they are equal and have survived this loss.
    fn present_hosts_if_enough(&self, lost: u32) -> Option<u32> {
        let (nodes, Losses { hosts, pairs, .. }) = (&self.design.nodes, &self.losses);
        let cases = if lost == 1 { hosts } else { pairs };
        let are_equal = nodes.iter().all(|node| node.memory == nodes[0].memory);
        (are_equal && !cases.is_empty() && are_survived(cases)).then_some(nodes.len() as u32)
    }
}

/// Whether VMs stay off for lack of memory, although some packing fits them all on the remaining hosts.
fn could_be_packed(lab: &Lab, case: &Case) -> bool {
    let (world, lost) = (lab.world(), case.kinds[0][0]);
    let paused = world.database().map(|database| database.paused_nodes()).unwrap_or_default();
    let is_open = |host: &_| {
        *host != lost
            && world.admit_running(*host).is_ok()
            && world.node_of(*host).is_some_and(|it| !paused.contains(it))
    };
    let hosts = world.node_hosts().filter(is_open).map(|host| &world.hosts[host]);
    let rooms: Vec<Bytes> = hosts.map(|host| host.memory.saturating_sub(host.memory_reserve())).collect();
    let vms: Vec<Bytes> = lab.vms.iter().map(|vm| world.vms[*vm].assigned).collect();
    case.outcome.cause == Some(Cause::Memory) && pack(&vms, &rooms).is_some()
}
