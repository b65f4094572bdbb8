//! The figures in the order of a lecture. Each scene asks one question, and a clicker's keys lead through all of them.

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
        "Both hosts use a shared volume. What if one loses its cable?",
        "figure-shared-disk&sharing=csv&cable=hv2",
        "redirected-io",
    ),
    scene(
        "Five nodes fail one after another. How long does the cluster keep running?",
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
        "Why does the newer version wait?",
        "figure-failover&compare=version&failure=network",
        "a-host-dies",
    ),
    scene(
        "Which design keeps a service up when its host fails?",
        "figure-failover&compare=service",
        "why-guest-clusters",
    ),
];

/// The index of the scene that a fragment such as `lecture-3` asks for. `None` if there is no such scene.
pub fn index(fragment: &str) -> Option<usize> {
    let number =
        if fragment == "lecture" { 1 } else { fragment.strip_prefix("lecture-")?.parse::<usize>().ok()? };
    number.checked_sub(1).filter(|index| *index < SCENES.len())
}
