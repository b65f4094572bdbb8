//! The processors of nodes and VMs. The lab refuses a move between two models whose generations it does not know, but real
//! hosts of one vendor often allow it (facts: migration §2). So these get one model, unless the user says otherwise.

use std::collections::BTreeSet;

use lab_design::Node;
use lab_import::inventory::{Kind, Row, Workload, may_share_vendor, processor_vendor};
use lab_text::abridged_list;
use lab_units::Name;
use lab_world::processor::generation;

use super::draft::{Draft, read_text, read_with};
use super::{Origin, VMS};

pub(super) const MODEL: &str = "Processor model";
pub(super) const COMPATIBILITY: &str = "Processor compatibility";
pub(super) const HYPER_THREADING: &str = "Hyper-threading";
pub(super) const MOVES: &str = "Moves between models";
pub(super) const MOVES_WORK: &str = "Work";

impl<'a> Draft<'a> {
    /// In the order of the nodes, without those that the files do not give.
    pub(super) fn processor_models(&self, nodes: &[&str]) -> Vec<&'a str> {
        // Other roles than VMs move between any processors.
        if self.has_only_stand_ins() {
            return Vec::new();
        }
        let models = nodes.iter().filter_map(|name| Some(self.row(Kind::Host, name)?.text("processorModel")));
        models.filter(|model| Name::from(*model).is_usable()).collect()
    }

    /// Whether processor compatibility can matter.
    pub(super) fn has_sibling_models(&self, nodes: &[&str]) -> bool {
        let models = self.processor_models(nodes);
        models.iter().any(|one| models.iter().any(|other| one != other && may_share_vendor(one, other)))
    }

    pub(super) fn add_moves_between_models(&mut self, nodes: &[&str]) {
        let models = BTreeSet::from_iter(self.processor_models(nodes));
        let is_in_doubt = |one: &str, other: &str| {
            one != other && may_share_vendor(one, other) && generation(one).and(generation(other)).is_none()
        };
        let has_sibling = |one: &&&str| models.iter().any(|other| is_in_doubt(one, other));
        let siblings = Vec::from_iter(models.iter().filter(has_sibling));
        if siblings.is_empty() {
            return;
        }
        let why = "moves usually work within a generation, and to a newer one";
        self.add(MOVES, Vec::new(), &[MOVES_WORK, "Need compatibility"], MOVES_WORK, why);
        if let Some(entry) = self.plan.entries.last_mut() {
            entry.question =
                Some("Do moves between your processor models work, or need compatibility?".into());
        }
        self.leave_out(format!(
            "The nodes have different processors: {}. Unless the plan says that moves need compatibility, the lab \
            gives all nodes of a vendor one model, so a move that works here may fail.",
            abridged_list(siblings)
        ));
    }

    /// The count of the largest VM.
    pub(super) fn most_processors(&self) -> u32 {
        let counts = self.plan.entries.iter().filter(|it| it.section == VMS && it.label == "Processors");
        counts.filter_map(|it| it.value.parse().ok()).max().unwrap_or(1)
    }

    pub(super) fn add_host_processors(&mut self, host: Option<&Row>, models: &[&str], needed: u32) {
        let (logical, count) = (read_text(host, "logicalProcessors"), read_text(host, "processors"));
        let is_short = count.first().is_some_and(|it| it.0.parse().is_ok_and(|it: u32| it < needed));
        if host.is_some_and(|row| row.field("cores").is_some()) {
            self.add_if_known("Processors", count, &[]);
            let read = read_with(host, "hyperThreading", &yes_or_no);
            if is_short || !read.is_empty() {
                self.add(
                    HYPER_THREADING,
                    read,
                    &["Yes", "No"],
                    "Yes",
                    "a VM has more processors than the host has cores",
                );
            }
        } else if logical.is_empty() && is_short {
            let why = "The files may count cores or sockets, so the node gets enough logical processors for every VM.";
            self.add_typed("Processors", Vec::new(), &[], &needed.to_string(), "").origin =
                Origin::Assumed(why.into());
        } else {
            self.add_if_known("Processors", if logical.is_empty() { count } else { logical }, &[]);
        }
        if let Some(usual) = models.first() {
            self.add(
                MODEL,
                read_text(host, "processorModel"),
                &[],
                usual,
                "the lab uses the model of another node",
            );
        }
    }

    /// Disabled processor compatibility gets an entry only where it `matters`.
    pub(super) fn add_vm_processors(&mut self, workload: &Workload<'_>, matters: bool) {
        let vm = workload.vm;
        self.add_if_known("Processors", read_text(vm, "processors"), &[]);
        let read = read_with(vm, "compatibility", &yes_or_no);
        if matters || read.iter().any(|it| it.0 == "Yes") {
            let (default, why) = match workload.may_be_vm() {
                true => ("No", "it is off by default"),
                false => (
                    "Yes",
                    "the role is not a VM, so the VM that represents it must be able to move between models",
                ),
            };
            self.add(COMPATIBILITY, read, &["Yes", "No"], default, why);
        }
    }
}

fn yes_or_no(truth: &str) -> Option<String> {
    Some(if truth == "1" { "Yes" } else { "No" }.into())
}

/// Gives each node the first model of its vendor.
pub(super) fn unify_processor_models(nodes: &mut [Node]) {
    let mut models: Vec<Name> = nodes.iter().filter_map(|it| it.processor.clone()).collect();
    // A name without a vendor would match both.
    models.sort_by_key(|it| processor_vendor(it.as_str()).is_none());
    for node in nodes {
        let own = node.processor.as_ref().map_or("", Name::as_str);
        node.processor = models.iter().find(|it| may_share_vendor(it.as_str(), own)).cloned();
    }
}
