//! The chapters of the course. A lesson names its own in `chapter:`.

use crate::Lesson;

/// Begins the titles of the lessons that end a chapter.
const CHALLENGE: &str = "Challenge: ";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chapter {
    pub title: &'static str,
    /// What a learner can do after it, as the rest of a sentence that begins with "You can".
    pub outcome: &'static str,
}

pub(crate) const BROKEN_CLUSTERS: Chapter = Chapter {
    title: "Broken clusters",
    outcome: "start from what users report, find the cause, and repair it for good",
};

/// In the order of the course. The address of an exam counts them from 1.
pub const ALL: [Chapter; 10] = [
    Chapter {
        title: "First steps",
        outcome: "move a running VM, and explain what happens when a host, a cable or the witness fails",
    },
    Chapter {
        title: "Build a cluster",
        outcome: "turn bare hosts and an array into a validated cluster, and prove what it survives",
    },
    Chapter {
        title: "Run a cluster",
        outcome: "patch hosts without downtime, decide where VMs run, and recover after a large failure",
    },
    Chapter {
        title: "Guest clusters",
        outcome: "protect the service inside a VM, and keep its nodes on different hosts",
    },
    Chapter {
        title: "A cloud above the cluster",
        outcome: "put CloudStack on a cluster, and recognise when its records are wrong",
    },
    BROKEN_CLUSTERS,
    Chapter {
        title: "Clusters of 2008 R2",
        outcome: "build and repair a cluster within the limits of Windows Server 2008 R2",
    },
    Chapter {
        title: "Storage Spaces Direct",
        outcome: "build a cluster without an array, explain which failures it survives, and patch it safely",
    },
    Chapter {
        title: "Converged networks",
        outcome: "put all traffic on one team, and separate it with VLANs and limits",
    },
    Chapter {
        title: "A second site",
        outcome: "replicate VMs to another site, fail over, and meet goals for lost data and downtime",
    },
];

impl Chapter {
    pub fn titled(title: &str) -> Option<Self> {
        ALL.into_iter().find(|chapter| chapter.title == title)
    }
}

impl Lesson {
    /// The rest of its title, if it is a challenge.
    pub fn challenge(&self) -> Option<String> {
        let mut letters = self.title.strip_prefix(CHALLENGE)?.chars();
        Some(letters.next()?.to_uppercase().chain(letters).collect())
    }
}
