//! A fact in words.

use lab_text::listed;

use super::log_line::{resource_words, words_of_lab};
use super::{Fact, LogLine, Time, has_any, node_with_id, status};

/// Sentences that begin like this give general advice, and say nothing of the case.
const ADVICE: [&str; 14] = [
    "Work with ",
    "Chkdsk output",
    "Chkdsk may",
    "Ensure ",
    "Please ",
    "Run the ",
    "Verify ",
    "Guidance",
    "Based on the",
    "Check ",
    "This may ",
    "This could ",
    "For more ",
    "All I/O",
];
const QUOTE_CHARS_MAX: usize = 600;

pub(super) fn is_advice(sentence: &str) -> bool {
    ADVICE.iter().any(|start| sentence.trim_start().starts_with(start))
}

/// The message of a line or event, without its head and its general advice.
pub(crate) fn quote(text: &str) -> String {
    let event = text.strip_prefix("Event ").and_then(|rest| super::after(rest, ": "));
    let message = event.unwrap_or_else(|| LogLine::of(text).message);
    let of_lab = words_of_lab(text, message);
    let message =
        of_lab.map_or(message, |it| it.strip_prefix('[').and_then(|it| super::after(it, "] ")).unwrap_or(it));
    let words = resource_words(message).map_or(message, |(_, words)| words);
    let sentences = words.split_inclusive(". ").enumerate();
    let mut telling: Vec<_> =
        sentences.map(|(place, it)| if place > 0 && is_advice(it) { "… " } else { it }).collect();
    telling.dedup();
    telling.pop_if(|last| *last == "… ");
    let mut chars = telling.iter().flat_map(|sentence| sentence.chars());
    let quote: String = chars.by_ref().take(QUOTE_CHARS_MAX).collect();
    quote.trim_end_matches([' ', '.']).to_owned() + if chars.next().is_some() { "…" } else { "" }
}

impl Fact {
    pub fn sentence(&self) -> String {
        let writer = self.on.as_deref().unwrap_or("This host");
        let sentence = match self.says {
            "resource-error" => {
                let kind = super::between(&self.source.text, "[RES]", ":").filter(|kind| kind.len() < 40);
                let unnamed =
                    kind.map_or("A resource".to_owned(), |kind| format!("The {} resource", kind.trim()));
                format!("{} reported{}.", self.about.as_ref().unwrap_or(&unnamed), self.reported())
            }
            "service-error" | "component-error" => {
                format!(
                    "The cluster service of {} reported{}.",
                    self.on.as_deref().unwrap_or("this host"),
                    self.reported()
                )
            }
            "heartbeat-limit" => format!("{writer} {}.", self.deed()),
            _ => format!("{writer} {}{}.", self.deed(), self.code_clause()),
        };
        crate::story::capitalised(sentence)
    }

    /// What follows “reported”: the reason in our words, the message in its own, and the meaning of its code.
    pub(crate) fn reported(&self) -> String {
        let reason = self.detail.as_ref().filter(|_| self.says.ends_with("-error"));
        let quote = self.quote();
        let code = match status::find(&quote) {
            Some((code, meaning)) => format!(" (code {code}: {meaning})"),
            None if self.code.as_deref().and_then(status::meaning).is_some() => self.code_clause(),
            None => String::new(),
        };
        format!("{}: “{quote}”{code}", reason.map(|reason| format!(" that {reason}")).unwrap_or_default())
    }

    /// Whether the report of a failure says more than that it happened.
    pub(crate) fn gives_reason(&self) -> bool {
        let words = ["because", " failed: ", "error", "0x", "authenticate", "failing resource"];
        self.id == Some(21502) || has_any(&self.quote().to_ascii_lowercase(), &words)
    }

    /// Whether the report of a failure gives a reason, or the side at which a migration failed.
    pub(crate) fn is_worth_quoting(&self) -> bool {
        self.gives_reason() || self.source.text.contains("failed at migration")
    }

    /// The lab reports a move when it is over.
    pub(crate) fn is_end_of_move(&self) -> bool {
        self.says == "role-moving" && self.source.text.contains(" moved from ")
    }

    /// Whether the table or the list of codes explains an error.
    pub(crate) fn has_meaning(&self) -> bool {
        self.detail.is_some() || status::find(&self.quote()).is_some()
    }

    pub(crate) fn quote(&self) -> String {
        quote(&self.source.text)
    }

    /// Whether it is told in its own words, and this line is among them.
    pub(super) fn quotes(&self, line: &str) -> bool {
        let is_quoted = match self.says {
            "resource-error" | "service-error" | "component-error" | "storage-error" => true,
            "migration-failed" => self.is_worth_quoting(),
            _ => false,
        };
        is_quoted && self.quote().contains(line.trim_end_matches('.'))
    }

    pub(crate) fn code_clause(&self) -> String {
        let Some(code) = &self.code else { return String::new() };
        let meaning = match self.says {
            // USER_MODE_HEALTH_MONITOR, the one stop error that the cluster raises itself.
            "stop-error" => code
                .trim_start_matches(['0', 'x'])
                .eq_ignore_ascii_case("9e")
                .then_some("a watched process, such as the cluster service or RHS, did not answer in time"),
            _ => status::meaning(code),
        };
        format!(" (code {code}{})", meaning.map(|meaning| format!(": {meaning}")).unwrap_or_default())
    }

    /// What the writer did or saw.
    fn deed(&self) -> String {
        let about = |otherwise| self.about.as_deref().unwrap_or(otherwise);
        let (node, role, volume) = (about("a node"), about("a role"), about("a shared volume"));
        let resource = about("a resource");
        let part = |word, name: &Option<String>| {
            name.as_ref().map(|name| format!(" {word} {name}")).unwrap_or_default()
        };
        let (route, because) =
            (part("from", &self.from) + &part("to", &self.to), part("because", &self.detail));
        let name = |id: &u32| if *id == 0 { "the witness".to_owned() } else { node_with_id(id) };
        let members = listed(&self.members.iter().map(name).collect::<Vec<_>>(), "nobody");
        match self.says {
            "node-removed" => format!("removed {node} from the members of the cluster"),
            "node-isolated" => format!("marked {node} as isolated: its VMs may keep running, unmonitored"),
            "node-quarantined" => {
                format!(
                    "reported {} in quarantine{}",
                    about("itself"),
                    part("until", &self.until.map(Time::spoken))
                )
            }
            "node-left" => format!("no longer listed {node} as a member"),
            "node-evicted" => format!("reported that {node} was evicted"),
            "joined-here" => "joined a cluster that was running".into(),
            "cluster-formed" => "started the cluster: nobody held the quorum".into(),
            "join-failed" => format!("could not join the cluster{because}"),
            "connect-failed" if self.detail.is_some() => {
                format!("could not connect to {node}{because}{}", self.reported())
            }
            "connect-failed" => format!("could not connect to {node}"),
            "connected" => {
                let others = about("").split(',').map(str::trim).filter(|it| Some(*it) != self.on.as_deref());
                format!(
                    "was connected to {}",
                    listed(&others.map(str::to_owned).collect::<Vec<_>>(), "no other node")
                )
            }
            "quorum-lost-here" => "lost the quorum".into(),
            "heartbeats-missed" => format!("missed heartbeats of {node}"),
            "route-down" => format!("lost a route to {node}"),
            "connection-lost" => format!("lost its connection to {node}"),
            "view" => format!("saw a cluster of {members}"),
            "shutdown-in-order" => format!("noted that {node} was leaving gracefully"),
            "restart-asked" => "was asked to shut down or restart".into(),
            "restarted-unexpectedly" => "started again without having shut down".into(),
            "service-crashed" => "reported that its cluster service ended unexpectedly".into(),
            "service-stopped" => "reported its cluster service stopped".into(),
            "service-running" => "started its cluster service".into(),
            "witness-unhealthy" => "could not use the witness".into(),
            "witness-not-won" => "did not get the vote of the witness".into(),
            "witness-won" if self.on == self.about => "got the vote of the witness".into(),
            "witness-won" => format!("noted that {node} got the vote of the witness"),
            "newer-data-elsewhere" => {
                "found that another node or the witness holds a newer configuration".into()
            }
            "resource-failed" => format!("reported a failure of {}", about("a resource")),
            "role-incomplete" => format!("could not bring {role} fully online or offline"),
            "role-given-up" => format!("stopped failing {role} over"),
            "node-paused" => format!("reported that {node} was paused"),
            "node-draining" => format!("reported that the drain of {node} began"),
            "node-drained" => format!("reported that {node} was drained"),
            "node-resumed" => format!("reported that {node} was resumed"),
            "migration-started" => format!("reported that the live migration of {role} began"),
            "role-moving" if self.is_end_of_move() => format!("reported that {role} moved{route}"),
            "role-moving" => format!("reported {role} moving{route}"),
            "role-taken" => format!("was about to complete the move of {role}{route}"),
            "drain-move-failed" => format!("could not move {role} for a drain"),
            "drain-failed" => format!("reported that the drain of {node} failed"),
            "migration-failed" => format!("reported that the live migration of {role} failed"),
            "switch-missing" => format!("found no virtual switch for {role} on the target"),
            "disk-missing" if let Some(owner) = self.from.as_ref().filter(|_| self.from != self.on) => {
                format!("reported that {owner} did not see a disk")
            }
            "disk-missing" => format!("did not see {}", about("a disk")),
            "disk-taken" => format!("lost its reservation of {}", about("a disk")),
            "csv-paused" => format!("paused its access to {volume}"),
            "csv-redirected" => format!("reached {volume} only through another node"),
            "csv-normal" => format!("reached {volume} as before"),
            "csv-lost" => format!("lost all access to {volume}"),
            "storage-connection-lost" => "lost its connection to the storage".into(),
            "storage-connection-back" => "reached the storage again".into(),
            "network-partitioned" => format!("reported {} partitioned", about("a network")),
            "network-back" => {
                format!("reported {}{} working again", about("a network"), part("on", &self.detail))
            }
            "network-down" => format!("reported {} down", about("a network")),
            "interface-failed" => {
                format!("reported a failed interface{}{}", part("of", &self.about), part("on", &self.detail))
            }
            "link-down" => format!("lost the link of {}", about("a network adapter")),
            "link-up" => format!("had the link of {} again", about("a network adapter")),
            "address-lost" => format!("lost its own address {}", about("")),
            "all-routes-down" => format!("had no route left to {node}"),
            "connection-dropped" => format!("lost its connection to {node}, and got it back"),
            "heartbeat-limit" => {
                format!("marks a route as down{} missed heartbeats", part("after", &self.code))
            }
            "interface-unreachable" => {
                format!("reported that not all nodes reached {node}{}", part("on", &self.detail))
            }
            "cut-off" => format!("could not stay in the cluster{because}"),
            "stale-connection" => "turned a node away, because it still held an old connection to it".into(),
            "node-joined" => format!("reported that {node} joined the cluster"),
            "form-failed" => format!("could not form the cluster{because}"),
            "isolation-ended" => format!("reported that {node} was no longer isolated"),
            "vms-unmonitored" => format!("no longer monitored the VMs on {node}"),
            "vote-missing" => "was one vote short of the quorum, and waited for it".into(),
            "voters" => format!("counted the votes of {members}"),
            "stop-asked" => "was told to stop its cluster service".into(),
            "service-disabled" => "had its cluster service stopped and disabled".into(),
            "stop-error" => "started again after a stop error".into(),
            "host-maintenance" => "was told that Azure was about to service its host".into(),
            "host-stalled" => format!("stopped responding, and reported{}", self.reported()),
            "storage-error" => format!("reported{}", self.reported()),
            "csv-filtered" => {
                format!("redirected its access to {volume} because of a filter driver{}", self.reported())
            }
            "resource-hung" => format!("reported that {resource} hung{}", part("in the call", &self.detail)),
            "monitor-ended" => "ended and restarted a process that hosts resources (RHS)".into(),
            "resource-restarted" => {
                format!("restarted {resource}, which shared a process with a failed resource")
            }
            // The writer need not be the owner.
            "resource-online" => format!("reported {resource} online"),
            "resource-offline" => format!("reported {resource} offline"),
            "resource-stopping" => format!("began to take {resource} offline"),
            "resource-moved" => {
                format!("put {resource} into {}", self.detail.as_deref().unwrap_or("another group"))
            }
            "role-arrived" => format!("completed the move of {role}"),
            "move-failed" => format!("could not move {role}"),
            "balancing" => "was too busy, so the load balancer moved VMs away".into(),
            other => format!("reported {other}"),
        }
    }
}
