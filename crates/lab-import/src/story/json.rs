//! A story for other programs.

use serde_json::{Value, json};

use super::{Absence, Cause, Claim, Confidence, Outcome, RootCause, Story};
use crate::events::{Time, without_nulls};

impl Story {
    /// `cause` is the first cause. If the cluster went down, it includes the causes that overlapped with it.
    pub fn json(&self) -> Value {
        let chain = self.chain();
        let mut quorum = json!({"kept": self.quorum_kept, "by": self.quorum.by, "lostBy": self.quorum.lost_by, "why": self.quorum.why});
        if let Some(witness) = &self.quorum.witness {
            quorum["witness"] = json!(witness);
        }
        json!({
            "kind": chain.iter().map(|cause| label(cause.root_cause)).collect::<Vec<_>>().join("-then-"),
            "sure": chain.first().map(|cause| confidence_label(cause.claim.confidence)),
            "cause": cause_chain_json(&chain),
            "causes": self.causes.iter().map(cause).collect::<Value>(),
            "left": self.left.iter().map(absence_json).collect::<Value>(),
            "quorum": quorum,
            "roles": self.roles.iter().map(outcome_json).collect::<Value>(),
            "claims": self.claims.iter().map(claim_json).collect::<Value>(),
        })
    }

    fn chain(&self) -> Vec<&Cause> {
        let Some((first, later)) = self.causes.split_first() else { return Vec::new() };
        let adds = |cause: &&Cause| {
            self.quorum_kept == Some(false)
                && first.from <= cause.from
                && first.until.is_none_or(|until| cause.from < until)
        };
        std::iter::once(first).chain(later.iter().filter(adds)).collect()
    }
}

fn cause_chain_json(chain: &[&Cause]) -> Value {
    let Some(first) = chain.first() else { return Value::Null };
    let mut on: Vec<_> = chain.iter().flat_map(|cause| &cause.on).collect();
    on.dedup();
    let what: Vec<_> = chain.iter().map(|cause| cause.claim.sentence.as_str()).collect();
    json!({"what": what.join(" "), "on": on, "from": first.from.json(), "until": time(first.until)})
}

fn cause(cause: &Cause) -> Value {
    let mut value = cause_chain_json(&[cause]);
    value["kind"] = json!(label(cause.root_cause));
    value["sure"] = json!(confidence_label(cause.claim.confidence));
    value
}

fn absence_json(absence: &Absence) -> Value {
    json!({"node": absence.node, "at": absence.at.json(), "back": time(absence.back), "how": absence.how()})
}

fn outcome_json(outcome: &Outcome) -> Value {
    without_nulls(
        json!({"role": outcome.role, "from": outcome.from, "to": outcome.to, "at": time(outcome.at), "how": outcome.how}),
    )
}

fn claim_json(claim: &Claim) -> Value {
    json!({"what": claim.sentence, "sure": confidence_label(claim.confidence)})
}

fn time(time: Option<Time>) -> Option<String> {
    time?.json()
}

fn confidence_label(confidence: Confidence) -> &'static str {
    match confidence {
        Confidence::Shown => "shown",
        Confidence::Likely => "likely",
    }
}

fn label(root_cause: RootCause) -> &'static str {
    match root_cause {
        RootCause::NodeLost => "node-lost",
        RootCause::PowerLost => "host-crashed",
        RootCause::NodeCutOff => "network-of-one-host",
        RootCause::ServiceEnded => "cluster-service-ended",
        RootCause::Planned => "planned-restart",
        RootCause::NetworkDown => "network-between-hosts",
        RootCause::Flapping => "flapping-host",
        RootCause::WitnessLost => "witness-away",
        RootCause::StoragePath => "storage-path-of-one-host",
        RootCause::StorageDown => "storage-down",
        RootCause::RoleFailed => "role-failed",
        RootCause::MoveFailed => "move-failed",
    }
}
