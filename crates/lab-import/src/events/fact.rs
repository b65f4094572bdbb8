//! One statement of a log.

use serde_json::{Value, json};

use super::FactKind::{self, *};
use super::{Kinds, Time};
use crate::Source;

/// The statement of one event or line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fact {
    pub at: Time,
    /// The node that wrote it, if the file says.
    pub on: Option<String>,
    pub id: Option<u32>,
    pub says: FactKind,
    /// The node, role, volume or network that it names.
    pub about: Option<String>,
    /// Where a role came from, or where a disk was missed.
    pub from: Option<String>,
    /// Where it went.
    pub to: Option<String>,
    /// The node ids of a view, of the voters, or of those that were left without quorum.
    pub members: Vec<u32>,
    /// The end of a quarantine.
    pub until: Option<Time>,
    /// A status code.
    pub code: Option<String>,
    /// The role of a resource, the share of a witness, the type of a move, the network of an interface, a reason.
    pub detail: Option<String>,
    /// Only the times of facts with the same number can be compared.
    pub timeline: usize,
    pub source: Source,
}

impl Fact {
    pub fn is(&self, kinds: impl Kinds) -> bool {
        kinds.include(self.says)
    }

    /// Whether it is a line of the lab's own `Get-ClusterLog`, which has no process or thread.
    pub fn is_from_lab(&self) -> bool {
        self.source.text.contains(super::log_line::NO_THREAD)
    }

    /// Whether a drive of a pool failed or was lost. Storage Spaces also logs this for each drive of a node that restarts
    /// (facts: s2d L2).
    pub fn is_of_drive(&self) -> bool {
        self.says == StorageError && matches!(self.id, Some(203 | 205))
    }

    /// Whether a drive reported a media failure. Earlier releases of the lab wrote "failed media".
    pub fn reports_failed_media(&self) -> bool {
        ["media failure", "failed media"].iter().any(|words| self.source.text.contains(words))
    }

    /// Whether it says that the drive is in this node, as the lab's own events do.
    pub fn names_drive_of(&self, node: &str) -> bool {
        let is_named = |end| self.source.text.contains(&format!(" of {node}{end}"));
        self.is_of_drive() && [' ', '.'].into_iter().any(is_named)
    }

    /// Only the fields that the file gives.
    pub fn json(&self) -> Value {
        without_nulls(json!({
            "at": self.at.json(), "on": self.on, "id": self.id, "says": self.says.name(),
            "about": self.about, "from": self.from, "to": self.to,
            "members": (self.says == View).then_some(&self.members),
            "until": self.until.map(|until| until.to_string()),
            "code": self.id.and(self.code.as_ref()),
        }))
    }
}

pub(crate) fn without_nulls(mut object: Value) -> Value {
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null());
    }
    object
}
