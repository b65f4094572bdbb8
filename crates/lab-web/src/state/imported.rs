//! What the import gives to the plan page. The import keeps the files and reads them for both pages.

use std::cell::Cell;

use lab_import::{ClusterChoice, Findings};
use lab_planner::Source;
use lab_text::counted;
use web_sys::File;
use yew::prelude::*;

use crate::widget::form::{option, value};

thread_local! {
    static OFFERED: Cell<Option<ImportedCluster>> = const { Cell::new(None) };
    /// The import page has been shown since the last offer.
    static IS_STALE: Cell<bool> = const { Cell::new(false) };
}

pub(crate) enum Request {
    AddFiles(Vec<File>),
    ChooseCluster(String),
    Rebuild,
}

/// Gets the cluster, or a sentence that says why there is none.
pub(crate) type Reply = Callback<Result<ImportedCluster, String>>;

pub(crate) struct ImportedCluster {
    pub source: Source,
    pub files: FileSummary,
}

pub(crate) struct FileSummary {
    pub names: Vec<String>,
    /// One sentence for each file that could not be read.
    pub problems: Vec<String>,
    pub clusters: Clusters,
    /// How many questions of the import are unanswered.
    pub open_questions: usize,
}

impl FileSummary {
    pub(crate) fn describes_same_cluster(&self, other: &Self) -> bool {
        self.clusters.chosen() == other.clusters.chosen()
            && self.names.iter().any(|it| other.names.contains(it))
    }
}

/// Leaves a cluster for the next visit to the plan of the files.
pub(crate) fn offer(cluster: ImportedCluster) {
    OFFERED.set(Some(cluster));
    IS_STALE.set(false);
}

pub(crate) fn mark_stale() {
    IS_STALE.set(true);
}

pub(crate) fn take_staleness() -> bool {
    IS_STALE.take()
}

pub(crate) fn take_offer() -> Option<ImportedCluster> {
    OFFERED.take()
}

/// The clusters of an export that has several. It is empty for any other files.
#[derive(Clone, Default)]
pub(crate) struct Clusters {
    all: Vec<ClusterChoice>,
    chosen: usize,
}

impl Clusters {
    /// Reduces the findings to the wanted cluster, or else to the first.
    pub(crate) fn choose(findings: &mut Findings, wanted: Option<&str>) -> Clusters {
        let all = findings.clusters().to_vec();
        let chosen = all.iter().position(|cluster| Some(cluster.name.as_str()) == wanted).unwrap_or(0);
        if all.len() > 1 && findings.choose_cluster(&all[chosen].name).is_ok() {
            Clusters { all, chosen }
        } else {
            Clusters::default()
        }
    }

    pub(crate) fn chosen(&self) -> Option<&str> {
        self.all.get(self.chosen).map(|cluster| cluster.name.as_str())
    }

    /// The list to choose from.
    pub(crate) fn select(&self, onchoose: Callback<String>) -> Html {
        let options = self.all.iter().enumerate().map(|(index, cluster)| {
            let (hosts, vms) = (counted(cluster.hosts, "host"), counted(cluster.vms, "VM"));
            option(&cluster.name, &format!("{} ({hosts}, {vms})", cluster.name), index == self.chosen)
        });
        let onchange = onchoose.reform(|event: Event| value(&event));
        html! {
            if !self.all.is_empty() {
                <label class="form-row">{ "Cluster" }<select class="field" {onchange}>{ for options }</select></label>
            }
        }
    }
}
