//! The figures in the order of a lecture. Each scene asks one question, and a clicker's keys lead through all of them.

use crate::address;
use crate::player::Player;

pub struct Scene {
    /// For the class, before the scene is played.
    pub question: &'static str,
    /// The address of a figure, without `#`.
    pub address: &'static str,
    /// The lesson of the course whose summary leads to it.
    pub lesson: &'static str,
}

const fn scene(question: &'static str, address: &'static str, lesson: &'static str) -> Scene {
    Scene { question, address, lesson }
}

pub const SCENES: [Scene; 14] = [
    scene("How can a VM move while it keeps changing its memory?", "figure-migration", "moving-a-vm"),
    scene(
        "What if the VM changes memory faster than the network sends it?",
        "figure-migration&writes=200&pinned",
        "busy-vm",
    ),
    scene(
        "Is a network that is 100 times faster 100 times better?",
        "figure-migration&link=100000&pinned",
        "slow-network",
    ),
    scene("What do users notice in a quick migration?", "figure-migration&kind=quick", "moving-a-vm"),
    scene("What happens when two hosts write to one disk?", "figure-shared-disk", "first-cluster"),
    scene(
        "How does a cluster keep the second host out?",
        "figure-shared-disk&sharing=reservation",
        "first-cluster",
    ),
    scene(
        "The disk becomes a shared volume. What if one host then loses its cable?",
        "figure-shared-disk&sharing=csv&cable=hv2",
        "redirected-io",
    ),
    scene(
        "Three of five nodes fail one after another. Does the cluster keep running?",
        "figure-quorum&nodes=5&witness=none&n5=1&n4=2&n3=3",
        "dynamic-quorum",
    ),
    scene(
        "What if the same three nodes fail at once?",
        "figure-quorum&nodes=5&witness=none&timing=at-once&n5=1&n4=2&n3=3",
        "dynamic-quorum",
    ),
    scene(
        "The network splits two against two. Which side keeps running?",
        "figure-quorum&cut=2",
        "votes-and-the-witness",
    ),
    scene("Does a cluster of two hosts need a witness?", "figure-failover", "votes-and-the-witness"),
    scene("Does a newer version fail over faster?", "figure-failover&compare=version", "a-host-dies"),
    scene(
        "A host is cut off for 15 s. Which version do its users prefer, and why?",
        "figure-failover&compare=version&failure=network",
        "a-host-dies",
    ),
    scene(
        "Which design keeps a service up when its host fails?",
        "figure-failover&compare=service",
        "why-guest-clusters",
    ),
];

/// A place in the lecture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// In [`SCENES`].
    pub index: usize,
    /// The scene opens at its result instead of its question.
    pub is_answered: bool,
}

impl Place {
    pub const START: Self = Self { index: 0, is_answered: false };

    /// Reads a fragment such as `lecture-3` or `lecture-3&result`. `None` if there is no such scene.
    pub fn read(fragment: &str) -> Option<Self> {
        let (name, is_answered) = fragment.strip_suffix("&result").map_or((fragment, false), |it| (it, true));
        let number =
            if name == "lecture" { 1 } else { name.strip_prefix("lecture-")?.parse::<usize>().ok()? };
        let index = number.checked_sub(1).filter(|index| *index < SCENES.len())?;
        Some(Self { index, is_answered })
    }

    pub fn fragment(self) -> String {
        format!("lecture-{}{}", self.index + 1, if self.is_answered { "&result" } else { "" })
    }

    /// The question of the next scene.
    pub fn next(self) -> Option<Self> {
        Some(Self { index: self.index + 1, is_answered: false }).filter(|it| it.index < SCENES.len())
    }

    /// The result of the scene before.
    pub fn previous(self) -> Option<Self> {
        Some(Self { index: self.index.checked_sub(1)?, is_answered: true })
    }

    /// The player of the scene, which waits for a key.
    pub fn player(self, is_still: bool) -> Player {
        let read = address::read(SCENES[self.index].address);
        let mut player = Player::new(read.figure, read.settings, read.pinned, is_still);
        player.is_lecture = true;
        player.scrub(if self.is_answered { u32::MAX } else { 0 });
        player
    }
}
