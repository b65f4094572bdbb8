//! The plan as plain data: its sentences, tables and charts, written once for the page and for every file.

mod answers;
mod assumptions;
mod capacity;
mod html;
mod inventory;
mod patching;
mod remedies;
mod site_loss;
mod text;
mod weak_points;
mod words;

use lab_charts::Spec;
use lab_kernel::SimDuration;
use lab_text::calendar::Date;
use lab_text::{abridged_list, counted};

pub use inventory::Totals;
pub use words::rounded_time;
pub(crate) use words::{assumed_phrase, memory as memory_text};

use crate::inputs::{Assumption, Missing, Origin};
use crate::moment::Moment;
use crate::omission::{Omission, Omitted};
use crate::options::Options;
use crate::patching::Patching;
use crate::planning::Study;
use crate::site_loss::SiteLoss;
use crate::sizing::Size;
use crate::source::Source;
use crate::survey::{Case, are_survived, worst};

/// Every string is plain text, and may hold names from a user's files.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    pub title: String,
    pub subtitle: String,
    /// `384 GB per host, 10 Gbps, …`
    pub hardware: String,
    /// The hosts and VMs of the files that no answer counts.
    pub omitted: Vec<Omission>,
    /// The hosts that are down, paused or in maintenance mode.
    pub idle_hosts: Vec<String>,
    /// The sizes that some answers wait for.
    pub missing: Vec<Missing>,
    /// Four, or one if the cluster cannot work.
    pub answers: Vec<Answer>,
    /// In reading order.
    pub sections: Vec<Section>,
    /// The number of hosts is the main question, as for a cluster that has yet to be built.
    pub leads_with_sizing: bool,
    pub is_complete: bool,
    /// The value of every field, as the cluster was built.
    pub cluster: Options,
    /// The options that were given, with a measured migration turned into rates.
    pub options: Options,
    /// The cluster before anything happens to it.
    pub lab: Option<Moment>,
    pub figures: Figures,
}

/// The numbers behind the sentences. One that depends on an unknown size is `None`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    pub totals: Totals,
    /// The VMs fit on the hosts.
    pub fits: Option<bool>,
    pub patching: Option<Patching>,
    pub survives_host_loss: Option<bool>,
    /// In the worst case, as is the next.
    pub vms_off_after_host_loss: Option<usize>,
    pub vms_off_while_patching: Option<usize>,
    /// The longest outage of a VM that restarts after the loss of a host.
    pub longest_failover: Option<SimDuration>,
    /// The loss of a host is not survived, although the remaining hosts could hold all VMs.
    pub placement_does_worse: bool,
    /// N+1 and N+2, once they are known.
    pub sizes: Vec<Size>,
    /// `None` without replication to a second site.
    pub site_loss: Option<SiteLoss>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub question: &'static str,
    pub value: String,
    pub detail: String,
    /// The defaults that decide it.
    pub assumed: Vec<Assumption>,
    pub tone: Tone,
    pub moment: Option<Moment>,
    /// The label of a button, and the options that it tries.
    pub suggestion: Option<(String, Box<Options>)>,
}

impl Answer {
    /// The question and the value, as one line.
    pub fn headline(&self) -> String {
        let colon = if self.question.ends_with('?') { "" } else { ":" };
        format!("{}{colon} {}", self.question, self.value)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Good,
    Warning,
    Bad,
    /// The answer has yet to be simulated, or lacks an input.
    Pending,
}

/// In reading order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    WrongNow,
    Patching,
    SiteLoss,
    Memory,
    Remedies,
    Sizing,
    Processors,
    WeakPoints,
    Vms,
    Unread,
    Caveats,
    Assumptions,
    ImportAssumptions,
    Limits,
}

impl Topic {
    pub const fn title(self) -> &'static str {
        match self {
            Self::WrongNow => "What is wrong now",
            Self::Patching => "The patch window",
            Self::SiteLoss => "The loss of the main site",
            Self::Memory => "Memory with hosts missing",
            Self::Remedies => "What would help",
            Self::Sizing => "Hosts needed",
            Self::Processors => "Processors",
            Self::WeakPoints => "Weak points",
            Self::Vms => "The running VMs",
            Self::Unread => "What could not be read",
            Self::Caveats => "Where the real cluster may differ",
            Self::Assumptions => "Assumed rates and times",
            Self::ImportAssumptions => "What the import assumed",
            Self::Limits => "Limits of this plan",
        }
    }
}

/// Sentences, then perhaps a chart, then perhaps a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub topic: Topic,
    pub title: &'static str,
    pub sentences: Vec<String>,
    pub chart: Option<Spec>,
    pub columns: Vec<&'static str>,
    pub rows: Vec<Row>,
}

impl Section {
    pub fn new(topic: Topic, sentences: Vec<String>) -> Self {
        Self { topic, title: topic.title(), sentences, chart: None, columns: Vec::new(), rows: Vec::new() }
    }

    #[must_use]
    pub fn with_table(
        self,
        columns: &[&'static str],
        rows: impl IntoIterator<Item = impl Into<Row>>,
    ) -> Self {
        Self { columns: columns.into(), rows: rows.into_iter().map(Into::into).collect(), ..self }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub cells: Vec<String>,
    pub action: Option<Action>,
}

impl From<Vec<String>> for Row {
    fn from(cells: Vec<String>) -> Self {
        Self { cells, action: None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Opens the run behind the row in the lab.
    Open(Moment),
    /// Plans again with these options.
    Try(Box<Options>),
}

pub(crate) fn write_report(study: &Study) -> Report {
    let own = [
        patching::section(study),
        site_loss::section(study),
        study.knows_memory().then(|| capacity::memory(study)),
        remedies::section(study),
        capacity::sizing(study),
        capacity::processors(study),
        weak_points::section(study),
        inventory::section(study),
        study.is_running().then(|| assumptions::rates(study)),
        Some(assumptions::limits(study)),
    ];
    let sections =
        Vec::from_iter(study.source.notes.sections.iter().cloned().chain(own.into_iter().flatten()));
    let (totals, knows_memory) = (inventory::totals(study), study.knows_memory());
    let sizes = || study.design.nodes.iter().map(|node| node.memory);
    let host_memory = sizes().min().zip(sizes().max()).filter(|_| study.origin("memory") != Origin::Unknown);
    let vms_off =
        |cases: &[Case]| worst(cases).filter(|_| knows_memory).map(|case| case.outcome.vms_off.len());
    let survives = study.is_running() && are_survived(&study.losses.hosts);
    let other_roles = crate::hardware::running_vms(&study.design).count() - totals.vms;
    let mut counts = vec![counted(totals.hosts, "host"), counted(totals.vms, "VM")];
    counts.extend((other_roles > 0).then(|| counted(other_roles, "other role")));
    let mut report = Report {
        title: format!(
            "Plan for {}",
            study.source.notes.stand_in_name.as_deref().unwrap_or(study.design.name.as_str())
        ),
        subtitle: counts.join(", "),
        hardware: words::hardware(&study.cluster, host_memory),
        omitted: inventory::omitted(study),
        idle_hosts: inventory::idle_hosts(study),
        missing: study.missing(),
        leads_with_sizing: study.source.notes.is_new_cluster,
        answers: answers::answers(study),
        sections,
        is_complete: study.remedies.is_some(),
        cluster: study.cluster.clone(),
        options: study.options.clone(),
        lab: study.lab.as_ref().map(|lab| lab.moment(Vec::new(), SimDuration::ZERO)),
        figures: Figures {
            totals,
            fits: Some(study.lab.is_some()).filter(|fits| knows_memory || !fits),
            patching: study.patching().filter(|_| knows_memory).cloned(),
            survives_host_loss: Some(survives).filter(|survives| knows_memory || !survives),
            vms_off_after_host_loss: vms_off(&study.losses.hosts),
            vms_off_while_patching: vms_off(&study.losses.while_patching),
            longest_failover: study
                .losses
                .hosts
                .iter()
                .map(|case| case.outcome.longest_outage)
                .max()
                .filter(|_| knows_memory),
            placement_does_worse: study.placement_does_worse,
            sizes: study.sizes.clone(),
            site_loss: study.site_loss.clone().and_then(Result::ok),
        },
    };
    let mut sections = std::mem::take(&mut report.sections);
    sections.sort_by_key(|section| report.place_of(section.topic));
    Report { sections, ..report }
}

/// `9 January 2027`
pub fn date_text((year, month, day): Date) -> String {
    const MONTHS: &str =
        "January February March April May June July August September October November December";
    format!("{day} {} {year}", MONTHS.split(' ').nth(month as usize - 1).unwrap_or_default())
}

impl Report {
    /// The key by which sections are put in reading order.
    pub fn place_of(&self, topic: Topic) -> (bool, Topic) {
        (!(self.leads_with_sizing && matches!(topic, Topic::Sizing | Topic::Remedies)), topic)
    }

    /// The sentences under the title, which name what the plan does not count.
    pub fn head_notes(&self) -> Vec<String> {
        let unread = self.section(Topic::Unread).map(|it| {
            format!(
                "Parts of the files could not be read, so hosts or VMs may be missing. See “{}”.",
                it.title
            )
        });
        let idle = (!self.idle_hosts.is_empty()).then(|| {
            format!(
                "These hosts are down or in maintenance, and take no VMs: {}.",
                abridged_list(&self.idle_hosts)
            )
        });
        self.omitted.iter().map(Omission::sentence).chain(unread).chain(idle).collect()
    }

    /// The defaults that any answer rests on, each once.
    pub fn assumed(&self) -> Vec<&Assumption> {
        let mut all = Vec::new();
        for assumption in self.answers.iter().flat_map(|answer| &answer.assumed) {
            all.extend((!all.contains(&assumption)).then_some(assumption));
        }
        all
    }

    pub fn section(&self, topic: Topic) -> Option<&Section> {
        self.sections.iter().find(|section| section.topic == topic)
    }

    /// Replaces the names and addresses of an imported cluster, for a forum or a vendor.
    #[must_use]
    pub fn with_neutral_names(&self, source: &Source) -> Self {
        let mut report = self.clone();
        let Some(mut names) = source.neutral_names() else { return report };
        // Any word may be the name of a template or the text of a cell, so these are not looked for in the sentences.
        for omission in report.omitted.iter_mut().filter(|it| it.what == Omitted::Templates) {
            omission.names = (1..=omission.names.len()).map(|number| format!("Template{number}")).collect();
        }
        for section in report.sections.iter_mut().filter(|it| it.topic == Topic::Unread) {
            section.sentences = vec!["The details are hidden, because they quote the files.".into()];
        }
        let mut texts = vec![&mut report.title];
        texts.extend(report.omitted.iter_mut().flat_map(|it| &mut it.names).chain(&mut report.idle_hosts));
        texts.extend(report.missing.iter_mut().map(|it| &mut it.sentence));
        texts.extend(report.answers.iter_mut().map(|answer| &mut answer.detail));
        texts.extend(
            report.figures.patching.iter_mut().flat_map(|it| &mut it.turns).map(|turn| &mut turn.host),
        );
        texts
            .extend(report.figures.site_loss.iter_mut().flat_map(|it| &mut it.vms_off).map(|(name, _)| name));
        for section in &mut report.sections {
            texts.extend(
                section.sentences.iter_mut().chain(section.rows.iter_mut().flat_map(|row| &mut row.cells)),
            );
            if let Some(Spec::Patching(chart)) = &mut section.chart {
                texts.extend(chart.lanes.iter_mut().map(|lane| &mut lane.host));
            }
        }
        texts.into_iter().for_each(|text| *text = names.in_sentence(text));
        report
    }
}
