//! The plan as plain data: its sentences, tables and charts, written once for the page and for every file.

mod answers;
mod assumptions;
mod capacity;
mod html;
mod patching;
mod remedies;
mod site_loss;
mod text;
mod weak_points;
mod words;

use lab_charts::Spec;
use lab_kernel::SimDuration;
use lab_text::counted;

pub use words::rounded_time;

use crate::hardware::running_vms;
use crate::moment::Moment;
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
    /// Four, or one if the cluster cannot work.
    pub answers: Vec<Answer>,
    /// In the order of their topics.
    pub sections: Vec<Section>,
    pub is_complete: bool,
    /// The value of every field, as the cluster was built.
    pub cluster: Options,
    /// The options that were given, with a measured migration turned into rates.
    pub options: Options,
    /// The cluster before anything happens to it.
    pub lab: Option<Moment>,
    pub figures: Figures,
}

/// The numbers behind the sentences.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    /// The VMs fit on the hosts.
    pub fits: bool,
    pub patching: Option<Patching>,
    pub survives_host_loss: bool,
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
    /// The answer has yet to be simulated.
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
        Some(capacity::memory(study)),
        remedies::section(study),
        capacity::sizing(study),
        capacity::processors(study),
        weak_points::section(study),
        study.is_running().then(|| assumptions::rates(study)),
        Some(assumptions::limits(study)),
    ];
    let mut sections =
        Vec::from_iter(study.source.notes.sections.iter().cloned().chain(own.into_iter().flatten()));
    sections.sort_by_key(|section| section.topic);
    let (hosts, vms) = (study.design.nodes.len(), running_vms(&study.design).count());
    let sizes = || study.design.nodes.iter().map(|node| node.memory);
    let vms_off = |cases: &[Case]| worst(cases).map(|case| case.outcome.vms_off.len());
    Report {
        title: format!(
            "Plan for {}",
            study.source.notes.stand_in_name.as_deref().unwrap_or(study.design.name.as_str())
        ),
        subtitle: format!("{}, {}", counted(hosts, "host"), counted(vms, "VM")),
        hardware: words::hardware(
            &study.cluster,
            [sizes().min(), sizes().max()].map(Option::unwrap_or_default),
        ),
        answers: answers::answers(study),
        sections,
        is_complete: study.remedies.is_some(),
        cluster: study.cluster.clone(),
        options: study.options.clone(),
        lab: study.lab.as_ref().map(|lab| lab.moment(Vec::new(), SimDuration::ZERO)),
        figures: Figures {
            fits: study.lab.is_some(),
            patching: study.patching().cloned(),
            survives_host_loss: study.is_running() && are_survived(&study.losses.hosts),
            vms_off_after_host_loss: vms_off(&study.losses.hosts),
            vms_off_while_patching: vms_off(&study.losses.while_patching),
            longest_failover: study.losses.hosts.iter().map(|case| case.outcome.longest_outage).max(),
            placement_does_worse: study.placement_does_worse,
            sizes: study.sizes.clone(),
            site_loss: study.site_loss.clone().and_then(Result::ok),
        },
    }
}

impl Report {
    pub fn section(&self, topic: Topic) -> Option<&Section> {
        self.sections.iter().find(|section| section.topic == topic)
    }

    /// Replaces the names and addresses of an imported cluster, for a forum or a vendor.
    #[must_use]
    pub fn with_neutral_names(&self, source: &Source) -> Self {
        let mut report = self.clone();
        let Some(mut names) = source.neutral_names() else { return report };
        let mut texts = vec![&mut report.title];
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
