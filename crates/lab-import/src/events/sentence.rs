//! A fact in words.

use lab_text::listed;

use super::log_line::{resource_words, words_of_lab};
use super::{ERRORS, Fact, LogLine, Time, has_any, node_with_id, status};
use crate::events::FactKind::*;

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
const HEADLINE_QUOTE_BYTES: usize = 95;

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
        self.worded(&self.reported(), &self.code_clause())
    }

    /// The sentence without its quotation, unless that is short and all that it has to say.
    pub(crate) fn headline(&self) -> String {
        let is_bare = self.is(ResourceError)
            && self.about.is_none()
            && self.detail.is_none()
            && self.resource_type().is_none();
        match self.quote() {
            quote if is_bare && quote.len() < HEADLINE_QUOTE_BYTES => {
                self.worded(&format!(": “{quote}”"), "")
            }
            _ if self.is([ConnectFailed, CsvFiltered]) => self.worded("", ""),
            _ => self.worded(&self.reported_briefly(), &self.code_clause()),
        }
    }

    fn resource_type(&self) -> Option<&str> {
        super::between(&self.source.text, "[RES]", ":").filter(|kind| kind.len() < 40)
    }

    fn worded(&self, reported: &str, code: &str) -> String {
        let writer = self.on.as_deref().unwrap_or("This host");
        let sentence = match self.says {
            ResourceError => {
                let unnamed = self
                    .resource_type()
                    .map_or("A resource".to_owned(), |kind| format!("The {} resource", kind.trim()));
                format!("{} reported{}.", self.about.as_ref().unwrap_or(&unnamed), reported)
            }
            ServiceError | ComponentError => {
                format!(
                    "The cluster service of {} reported{}.",
                    self.on.as_deref().unwrap_or("this host"),
                    reported
                )
            }
            HeartbeatLimit => format!("{writer} {}.", self.deed(reported)),
            _ => format!("{writer} {}{code}.", self.deed(reported)),
        };
        crate::story::capitalised(sentence)
    }

    /// What follows “reported”: the reason in our words, the message in its own, and the meaning of its code.
    pub(crate) fn reported(&self) -> String {
        let reason = self.detail.as_ref().filter(|_| self.is(ERRORS));
        let quote = self.quote();
        let code = match status::find(&quote) {
            Some((code, meaning)) => format!(" (code {code}: {meaning})"),
            None if self.code.as_deref().and_then(status::meaning).is_some() => self.code_clause(),
            None => String::new(),
        };
        format!("{}: “{quote}”{code}", reason.map(|reason| format!(" that {reason}")).unwrap_or_default())
    }

    /// The same without the message.
    pub(crate) fn reported_briefly(&self) -> String {
        let reason = self.detail.as_ref().filter(|_| self.is(ERRORS));
        reason.map_or_else(|| " an error".to_owned(), |reason| format!(" that {reason}"))
    }

    /// Whether its sentence quotes its message.
    pub(crate) fn is_quoted(&self) -> bool {
        self.is([ResourceError, ServiceError, ComponentError, StorageError, HostStalled, CsvFiltered])
            || self.is(ConnectFailed) && self.detail.is_some()
    }

    /// Whether the report of a failure says more than that it happened.
    pub(crate) fn gives_reason(&self) -> bool {
        let words = [
            "because",
            " failed: ",
            " failed a health check: ",
            "error",
            "0x",
            "authenticate",
            "failing resource",
        ];
        self.id == Some(21502) || has_any(&self.quote().to_ascii_lowercase(), &words)
    }

    /// Whether the report of a failure gives a reason, or the side at which a migration failed.
    pub(crate) fn is_worth_quoting(&self) -> bool {
        self.gives_reason() || self.source.text.contains("failed at migration")
    }

    /// The lab reports a move when it is over.
    pub(crate) fn is_end_of_move(&self) -> bool {
        self.says == RoleMoving && self.source.text.contains(" moved from ")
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
            ResourceError | ServiceError | ComponentError | StorageError => true,
            MigrationFailed => self.is_worth_quoting(),
            _ => false,
        };
        is_quoted && self.quote().contains(line.trim_end_matches('.'))
    }

    pub(crate) fn code_clause(&self) -> String {
        let Some(code) = &self.code else { return String::new() };
        let meaning = match self.says {
            // USER_MODE_HEALTH_MONITOR, the one stop error that the cluster raises itself.
            StopError => code
                .trim_start_matches(['0', 'x'])
                .eq_ignore_ascii_case("9e")
                .then_some("a watched process, such as the cluster service or RHS, did not answer in time"),
            _ => status::meaning(code),
        };
        format!(" (code {code}{})", meaning.map(|meaning| format!(": {meaning}")).unwrap_or_default())
    }

    /// What the writer did or saw.
    fn deed(&self, reported: &str) -> String {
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
            NodeRemoved => format!("removed {node} from the cluster membership"),
            NodeIsolated => format!("marked {node} as isolated: its VMs may keep running, unmonitored"),
            NodeQuarantined => {
                format!(
                    "reported {} in quarantine{}",
                    about("itself"),
                    part("until", &self.until.map(Time::spoken))
                )
            }
            NodeLeft => format!("no longer listed {node} as a member"),
            NodeEvicted => format!("reported that {node} was evicted"),
            JoinedHere => "joined a running cluster".into(),
            ClusterFormed => "formed the cluster, because no node had quorum".into(),
            JoinFailed => format!("could not join the cluster{because}"),
            ConnectFailed if self.detail.is_some() => {
                format!("could not connect to {node}{because}{reported}")
            }
            ConnectFailed => format!("could not connect to {node}"),
            Connected => {
                let others = about("").split(',').map(str::trim).filter(|it| Some(*it) != self.on.as_deref());
                format!(
                    "was connected to {}",
                    listed(&others.map(str::to_owned).collect::<Vec<_>>(), "no other node")
                )
            }
            QuorumLostHere => "lost the quorum".into(),
            HeartbeatsMissed => format!("missed heartbeats from {node}"),
            RouteDown => format!("lost a route to {node}"),
            ConnectionLost => format!("lost its connection to {node}"),
            View => format!("saw a cluster of {members}"),
            ShutdownInOrder => format!("noted that {node} was leaving gracefully"),
            RestartAsked => "was asked to shut down or restart".into(),
            RestartedUnexpectedly => "restarted without a clean shutdown".into(),
            ServiceCrashed => "reported that its cluster service ended unexpectedly".into(),
            ServiceStopped => "reported its cluster service stopped".into(),
            ServiceRunning => "started its cluster service".into(),
            WitnessUnhealthy => "could not use the witness".into(),
            WitnessNotWon => "did not get the witness vote".into(),
            WitnessWon if self.on == self.about => "got the witness vote".into(),
            WitnessWon => format!("noted that {node} got the witness vote"),
            NewerDataElsewhere => "found that another node or the witness holds a newer configuration".into(),
            ResourceFailed => format!("reported a failure of {}", about("a resource")),
            RoleIncomplete => format!("could not bring {role} fully online or offline"),
            RoleGivenUp => format!("stopped failing {role} over"),
            NodePaused => format!("reported that {node} was paused"),
            NodeDraining => format!("reported that the drain of {node} began"),
            NodeDrained => format!("reported that {node} was drained"),
            NodeResumed => format!("reported that {node} was resumed"),
            MigrationStarted => format!("reported that the live migration of {role} began"),
            RoleMoving if self.is_end_of_move() => format!("reported that {role} moved{route}"),
            RoleMoving => format!("reported {role} moving{route}"),
            RoleTaken => format!("was about to complete the move of {role}{route}"),
            DrainMoveFailed => format!("could not move {role} for a drain"),
            DrainFailed => format!("reported that the drain of {node} failed"),
            MigrationFailed => format!("reported that the live migration of {role} failed"),
            SwitchMissing => format!("found no virtual switch for {role} on the target"),
            DiskMissing if let Some(owner) = self.from.as_ref().filter(|_| self.from != self.on) => {
                format!("reported that {owner} did not see a disk")
            }
            DiskMissing => format!("did not see {}", about("a disk")),
            DiskTaken => format!("lost its reservation of {}", about("a disk")),
            CsvPaused => format!("paused its access to {volume}"),
            CsvRedirected => format!("reached {volume} only through another node"),
            CsvNormal => format!("had normal access to {volume} again"),
            CsvLost => format!("lost all access to {volume}"),
            StorageConnectionLost => "lost its connection to the storage".into(),
            StorageConnectionBack => "reached the storage again".into(),
            NetworkPartitioned => format!("reported {} partitioned", about("a network")),
            NetworkBack => {
                format!("reported {}{} working again", about("a network"), part("on", &self.detail))
            }
            NetworkDown => format!("reported {} down", about("a network")),
            InterfaceFailed => {
                format!("reported a failed interface{}{}", part("of", &self.about), part("on", &self.detail))
            }
            LinkDown => format!("lost the link on {}", about("a network adapter")),
            LinkUp => format!("regained the link on {}", about("a network adapter")),
            AddressLost => format!("lost its own address {}", about("")),
            AllRoutesDown => format!("had no route left to {node}"),
            ConnectionDropped => format!("lost its connection to {node}, and got it back"),
            HeartbeatLimit => {
                format!("marks a route as down{} missed heartbeats", part("after", &self.code))
            }
            InterfaceUnreachable => {
                format!("reported that not all nodes reached {node}{}", part("on", &self.detail))
            }
            CutOff => format!("could not stay in the cluster{because}"),
            StaleConnection => "refused a node, because an old connection to that node was still open".into(),
            NodeJoined => format!("reported that {node} joined the cluster"),
            FormFailed => format!("could not form the cluster{because}"),
            IsolationEnded => format!("reported that {node} was no longer isolated"),
            VmsUnmonitored => format!("no longer monitored the VMs on {node}"),
            VoteMissing => "was one vote short of quorum, and waited for that vote".into(),
            Voters => format!("counted the votes of {members}"),
            StopAsked => "was told to stop its cluster service".into(),
            ServiceDisabled => "had its cluster service stopped and disabled".into(),
            StopError => "restarted after a stop error".into(),
            HostMaintenance => "was told that Azure was about to service its host".into(),
            HostStalled => format!("stopped responding, and reported{reported}"),

            CsvFiltered => {
                format!("redirected its access to {volume} because of a filter driver{reported}")
            }
            ResourceHung => format!("reported that {resource} hung{}", part("in the call", &self.detail)),
            MonitorEnded => "ended and restarted a process that hosts resources (RHS)".into(),
            ResourceRestarted => {
                format!("restarted {resource}, which shared a process with a failed resource")
            }
            // The writer need not be the owner.
            ResourceOnline => format!("reported {resource} online"),
            ResourceOffline => format!("reported {resource} offline"),
            ResourceStopping => format!("began to take {resource} offline"),
            ResourceMoved => {
                format!("put {resource} into {}", self.detail.as_deref().unwrap_or("another group"))
            }
            RoleArrived => format!("completed the move of {role}"),
            MoveFailed => format!("could not move {role}"),
            Balancing => "was too busy, so the load balancer moved VMs away".into(),
            Members => "listed the members of the cluster".into(),
            ResourceError | ServiceError | ComponentError | StorageError => {
                format!("reported{reported}")
            }
        }
    }
}
