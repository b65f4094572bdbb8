//! The sentences for findings, and for the commands of a failover.

use lab_units::ArrayId;
use lab_view::recovery::describe_writes;
use lab_view::text::span;
use lab_world::sites::{Action, FailoverKind, Loss, Member, Order, SiteId, VolumeAction};
use lab_world::{Command, World};

use super::{Fact, Finding, Lag};
use crate::render::joined;

pub(super) fn sentences(world: &World, findings: &[Finding]) -> String {
    joined(findings.iter().flat_map(|it| [sentence(world, it), others(it)]))
}

fn sentence(world: &World, finding: &Finding) -> String {
    let (name, site) = (&world.vms[finding.vm].name, |id: SiteId| &world.sites()[id.0 as usize].name);
    match finding.fact {
        Fact::RunsTwice { former, active, .. } => {
            let [former, active] = [former, active].map(|it| world.host_name(it));
            format!(
                "{name} is running twice, on {former} and on {active}. The two copies accept different writes, which cannot be merged. Turn off the former primary on {former}."
            )
        }
        Fact::SiteLost(id) => lost_site(world, id),
        Fact::NoSecondCopy => {
            format!("{name} has no second copy, so it stays down until its site is restored.")
        }
        Fact::UnusableCopy => {
            format!("{name} cannot fail over, because its second copy is incomplete or lost.")
        }
        Fact::AwaitsFailover { at_risk, is_stretched } => {
            let why = if is_stretched {
                "The cluster does not switch to the second copy by itself, because that copy is not in sync."
            } else {
                "The replica does not start by itself, because the other site cannot tell a lost site from a cut link."
            };
            // The cost comes first, because the row shows only one line beside the button.
            match at_risk.bytes.0 {
                0 => format!("A failover of {name} now loses no data. {why}"),
                _ => format!("A failover of {name} now loses the last {}. {why}", describe_writes(at_risk)),
            }
        }
        Fact::AwaitsQuorum => {
            format!("The other site has every write of {name}, but can take over only with quorum.")
        }
        Fact::WitnessLost(id) => format!(
            "The witness was in the site {}, so the other site had too few votes. A witness belongs in a third place.",
            site(id)
        ),
        Fact::Unprotected(at_risk) => format!(
            "The writes of {name} do not reach its second copy. The data at risk is the last {}.",
            describe_writes(at_risk)
        ),
        Fact::Behind(at_risk) => format!(
            "The second copy of {name} has fallen behind. The data at risk is the last {}.",
            describe_writes(at_risk)
        ),
        Fact::FailedOver { failover, .. } if failover.loss.discarded.bytes.0 > 0 => format!(
            "The failover of {name} lost {}. The former primary also ran after the failover, and made {} that the reversal discarded.",
            describe_writes(failover.loss.lost),
            describe_writes(failover.loss.discarded)
        ),
        Fact::FailedOver { failover, lag: Some(lag), .. } => {
            format!(
                "The failover of {name} lost the last {}. {}",
                describe_writes(failover.loss.lost),
                reason(lag)
            )
        }
        Fact::FailedOver { is_automatic: true, .. } => {
            format!("The cluster switched to the synchronous copy by itself, and {name} lost no data.")
        }
        Fact::FailedOver { failover, .. } => without_loss(name.as_str(), failover.loss),
        Fact::CopyIncomplete => format!("{name} has no usable second copy until a block copy has finished."),
        Fact::NotReversed => format!("{name} has no replica until replication is reversed."),
        Fact::NotStarted => format!("{name} has not been started since its failover."),
    }
}

fn lost_site(world: &World, site: SiteId) -> String {
    format!("The site {} was lost.", world.sites()[site.0 as usize].name)
}

/// `None` unless the array was lost with its site.
pub(super) fn lost_site_of(world: &World, array: ArrayId) -> Option<String> {
    world.site_of(Member::Array(array)).filter(|it| world.is_site_lost(*it)).map(|it| lost_site(world, it))
}

fn others(finding: &Finding) -> String {
    let count = lab_text::counted(finding.others, "other VM");
    match finding.fact {
        _ if finding.others == 0 => String::new(),
        Fact::SiteLost(_) | Fact::WitnessLost(_) => String::new(),
        Fact::AwaitsFailover { .. }
        | Fact::Unprotected(_)
        | Fact::Behind(_)
        | Fact::FailedOver { lag: Some(_), .. } => {
            format!("For {count}, the amount is the same or less.")
        }
        _ => format!("The same applies to {count}."),
    }
}

fn without_loss(name: &str, loss: Loss) -> String {
    match loss.kind {
        FailoverKind::Planned => {
            format!(
                "The planned failover of {name} lost no data, because the primary sent its last writes first."
            )
        }
        FailoverKind::InSync => {
            format!("The failover of {name} lost no data, because its copy was synchronous.")
        }
        FailoverKind::Unplanned => {
            format!("The failover of {name} lost no data, because its copy had every write.")
        }
    }
}

fn reason(lag: Lag) -> String {
    match lag {
        Lag::Interval(interval) => {
            return format!("Hyper-V Replica sends writes only every {}.", span(interval));
        }
        Lag::LogInTransit(interval) => {
            return format!(
                "Hyper-V Replica sends a log every {}, and the last log had not arrived yet.",
                span(interval)
            );
        }
        Lag::WritesInTransit => "Asynchronous replication confirms a write before it reaches the other site.",
        Lag::SlowLink => "The link between the sites was too slow to keep up with the writes.",
        Lag::LinkCut => "The second copy had fallen behind, because the link between the sites was cut.",
        Lag::Disconnected => "The second copy had fallen behind, because the primary could not send to it.",
        Lag::Paused => "The second copy had fallen behind, because replication was paused.",
        Lag::ResyncOutstanding => {
            "The replica had fallen behind, because a resynchronization was outstanding."
        }
        Lag::OlderRecoveryPoint => "The administrator chose an older recovery point.",
    }
    .to_owned()
}

/// A command about sites or replication, as a step of a remedy.
pub(super) fn imperative(world: &World, command: &Command) -> Option<String> {
    let Command::Sites(order) = command else { return None };
    match **order {
        Order::Vm { vm, action: Action::FailOver(_), .. } => {
            Some(format!("fail over to the replica on {}", world.host_name(world.vm_place(vm))))
        }
        Order::Volume(_, VolumeAction::Reverse(host)) => {
            Some(format!("make the copy on {} the source", world.host_name(host)))
        }
        Order::Vm { vm, action: Action::Resume, .. } => {
            Some(format!("resume the replication of {}", world.vms.get(vm)?.name))
        }
        Order::Vm { vm, action: Action::Resynchronize, .. } => {
            Some(format!("resynchronize the replica of {}", world.vms.get(vm)?.name))
        }
        Order::Volume(lun, VolumeAction::Resume) => {
            Some(format!("resume the replication of {}", world.lun_name(lun)))
        }
        Order::Volume(lun, VolumeAction::Set(_)) => {
            Some(format!("replicate {} asynchronously", world.lun_name(lun)))
        }
        Order::SetListener(host, _) => Some(format!("let {} accept replicas again", world.host_name(host))),
        Order::SetLink(link) => Some(format!("upgrade the link between the sites to {}", link.bandwidth)),
        _ => None,
    }
}
