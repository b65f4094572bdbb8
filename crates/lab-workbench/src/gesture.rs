//! One thing that a builder does, and why it may be refused.

use std::rc::Rc;

use lab_session::Session;
use lab_world::Refusal;
use lab_world::refusal::{HardwareRefusal, StorageRefusal};

use crate::Part;
use crate::rehearsal::{Plan, Rehearsal};

/// The sentence that says what a gesture has achieved.
pub(crate) type Outcome = Result<String, Problem>;

/// A gesture belongs to the lab from which it was made, and must not be used once that lab has changed.
#[derive(Clone)]
pub struct Gesture {
    /// What the gesture will do, shown on a button or beside the pointer.
    pub label: String,
    /// The part that a demonstration drags. Without one, it clicks.
    pub from: Option<Part>,
    /// The part that a demonstration drops on, or clicks.
    pub at: Part,
    act: Rc<dyn Fn(&mut Rehearsal) -> Outcome>,
}

impl Gesture {
    pub(crate) fn click(at: Part, label: String, act: impl Fn(&mut Rehearsal) -> Outcome + 'static) -> Self {
        Self { label, from: None, at, act: Rc::new(act) }
    }

    pub(crate) fn drag(
        (from, at): (Part, Part),
        label: String,
        act: impl Fn(&mut Rehearsal) -> Outcome + 'static,
    ) -> Self {
        Self { from: Some(from), ..Self::click(at, label, act) }
    }

    /// Tries the gesture on a copy of the lab, so that it is applied completely or not at all.
    pub fn rehearse(&self, session: &Session) -> Result<Plan, Problem> {
        let mut rehearsal = Rehearsal::new(session);
        let sentence = self.perform(&mut rehearsal)?;
        Ok(rehearsal.into_plan(session.world(), sentence))
    }

    /// As a step of a larger gesture.
    pub(crate) fn perform(&self, lab: &mut Rehearsal) -> Outcome {
        (self.act)(lab)
    }
}

impl PartialEq for Gesture {
    fn eq(&self, other: &Self) -> bool {
        (&self.label, self.from, self.at) == (&other.label, other.from, other.at)
    }
}

impl std::fmt::Debug for Gesture {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.label)
    }
}

/// Why a gesture or a wizard cannot go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub fact: String,
    pub remedy: String,
}

impl Problem {
    pub fn new(fact: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self { fact: fact.into(), remedy: remedy.into() }
    }

    pub fn sentence(&self) -> String {
        format!("{} {}", self.fact, self.remedy).trim_end().to_owned()
    }
}

impl From<&Refusal> for Problem {
    fn from(refusal: &Refusal) -> Self {
        Self::new(refusal.to_string(), refusal.remedy())
    }
}

impl Problem {
    /// The remedy names a gesture, where one does what the refusal's cmdlet does.
    pub(crate) fn with_gesture_remedy(refusal: Refusal) -> Self {
        remedy_by_hand(&refusal).map_or_else(|| (&refusal).into(), |it| Self::new(refusal.to_string(), it))
    }
}

fn remedy_by_hand(refusal: &Refusal) -> Option<String> {
    Some(match refusal {
        Refusal::NoCluster => "Press “Create a cluster…” first.".to_owned(),
        Refusal::HostNotRunning(host) => format!("Click {host}, and switch it on."),
        Refusal::Hardware(HardwareRefusal::ArrayInUse(..)) => "Remove its LUNs first.".to_owned(),
        Refusal::NotANode(host) => format!("Add {host} to the cluster first."),
        Refusal::FeatureMissing { host, .. } => format!("Click the role in {host} to install it."),
        Refusal::NoNicOnPortalNetwork { host, network } => format!("Connect {host} to {network} first."),
        Refusal::NoSuchSwitch { switch, host } => format!("Add a virtual switch named {switch} to {host}."),
        Refusal::DiskOffline(_) => "Bring the disk online on one host first.".to_owned(),
        Refusal::DiskNotShared(_) => "Allow every node to see the LUN, and log each node in.".to_owned(),
        Refusal::VmHasLocalMedia(_) => "Eject the DVD first.".to_owned(),
        Refusal::VmNotOnClusterStorage(vm) => {
            format!("Move the files of {vm} to a Cluster Shared Volume first.")
        }
        Refusal::TargetBusy(_) => "Select the LUN, and let its target accept several initiators.".to_owned(),
        Refusal::Storage(StorageRefusal::DiskNotOffline { .. }) => "Take the disk offline first.".to_owned(),
        Refusal::Storage(StorageRefusal::LunInUse(_)) => "Remove the disk from the cluster first.".to_owned(),
        _ => return None,
    })
}
