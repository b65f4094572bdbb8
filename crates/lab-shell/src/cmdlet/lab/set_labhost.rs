//! `Set-LabHost`: a host's name, memory and its reserve, system drive, firewall, authentication and MPIO policy.

use lab_world::Command;
use lab_world::command::{HostAccess, PathPolicy};
use lab_world::hardware::HardwareEdit;
use lab_world::upkeep::edit::{Edit, HostEdit};
use lab_world::upkeep::{TrustChange, Upkeep};

use super::common::nothing_to_set;
use crate::bind::signature::{Kind, Param};
use crate::cmdlet::{Cmdlet, Example, Input, Invocation, Run};
use crate::error::{Category, ErrorRecord};
use crate::find;
use crate::lab::Names;

pub(super) const CMDLET: Cmdlet = Cmdlet {
    name: "Set-LabHost",
    aliases: &[],
    synopsis: "Sets a host's name, memory and its reserve, system drive, firewall, clock, delegation or multipath policy.",
    signature: &[
        Param::new("Host", Kind::List(&Names::Host.kind()), "Which hosts.")
            .at(0)
            .required()
            .alias(&["ComputerName"]),
        Param::new(
            "SystemDrive",
            Kind::Text,
            "A letter from C to Z; the nodes of a cluster should have the same.",
        ),
        Param::new("Clock", Kind::Text, "How far its clock is off, such as '+6m' or '-90s'; 0s corrects it."),
        Param::new("Delegation", Kind::Bool, "Whether it may pass credentials on with Kerberos."),
        Param::new("SignedIn", Kind::Bool, "Whether you are signed in on the host itself."),
        // Released scripts may abbreviate it to -M.
        Param::new("MigrationPort", Kind::Choice(&["Open", "Blocked"]), "TCP port 6600.").alias(&["M"]),
        Param::new(
            "RemoteAccess",
            Kind::Choice(&["Allowed", "Blocked"]),
            "Remote Desktop and remote administration; only before the host joins a domain.",
        ),
        Param::new(
            "PathPolicy",
            Kind::Choice(POLICIES),
            "How its Multipath I/O uses several paths that work.",
        ),
        Param::new(
            "LeastWeight",
            Names::Network.kind(),
            "With WeightedPaths: the path over this network is preferred.",
        ),
        Param::new("Memory", Kind::Size, "Its memory, which must hold its running VMs and its reserve."),
        Param::new(
            "MemoryReserve",
            Kind::Size,
            "The memory that Windows keeps from the VMs; 2GB by default, or half of a smaller host.",
        ),
        Param::new("NewName", Kind::Text, "Its new name, which holds at once; not for a node."),
    ],
    input: Input::None,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabHost HV2 -MigrationPort Blocked",
        output: "",
    }],
    run: Run::Now(run),
};

const POLICIES: &[&str] = &[
    "RoundRobin",
    "FailOverOnly",
    "RoundRobinWithSubset",
    "LeastQueueDepth",
    "WeightedPaths",
    "LeastBlocks",
];

pub(crate) const fn policy_word(policy: PathPolicy) -> &'static str {
    POLICIES[match policy {
        PathPolicy::RoundRobin => 0,
        PathPolicy::FailOverOnly => 1,
        PathPolicy::RoundRobinWithSubset => 2,
        PathPolicy::LeastQueueDepth => 3,
        PathPolicy::WeightedPaths(_) => 4,
        PathPolicy::LeastBlocks => 5,
    }]
}

fn policy(run: &Invocation<'_>, word: &str) -> Result<PathPolicy, ErrorRecord> {
    Ok(match word {
        "FailOverOnly" => PathPolicy::FailOverOnly,
        "RoundRobinWithSubset" => PathPolicy::RoundRobinWithSubset,
        "LeastQueueDepth" => PathPolicy::LeastQueueDepth,
        "LeastBlocks" => PathPolicy::LeastBlocks,
        "WeightedPaths" => match run.text("LeastWeight") {
            Some(network) => PathPolicy::WeightedPaths(find::network(run.world(), network)?),
            None => {
                let message = "WeightedPaths needs the path that has the least weight.";
                return Err(ErrorRecord::mistake(Category::InvalidArgument, "NoLeastWeight", message)
                    .hint("Give -LeastWeight and the network of its portal, or its fabric."));
            }
        },
        _ => PathPolicy::RoundRobin,
    })
}

fn run(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("LeastWeight").is_some() && run.text("PathPolicy") != Some("WeightedPaths") {
        run.warn("-LeastWeight has an effect only with -PathPolicy WeightedPaths.");
    }
    let port = run.text("MigrationPort").map(|word| word == "Open");
    let drive = run.text("SystemDrive").map(parse_letter).transpose()?;
    let policy = run.text("PathPolicy").map(|word| policy(run, word)).transpose()?;
    let remote = run.text("RemoteAccess").map(|word| word == "Allowed");
    let clock = run.text("Clock").map(parse_offset).transpose()?.map(TrustChange::Clock);
    let trust = [
        clock,
        run.truth("Delegation").map(TrustChange::Delegation),
        run.truth("SignedIn").map(TrustChange::SignedIn),
    ];
    let (memory, reserve) = (run.bytes("Memory"), run.bytes("MemoryReserve"));
    for host in find::hosts(run.world(), &run.texts("Host"))? {
        let mut commands = Vec::new();
        commands.extend((drive.is_some() || port.is_some()).then_some(Command::SetHost {
            host,
            drive,
            port,
        }));
        commands.extend(trust.iter().flatten().map(|change| Command::Upkeep(Upkeep::Trust(host, *change))));
        commands.extend(remote.map(|on| Command::SetAccess { host, change: HostAccess::Remote(on) }));
        commands.extend(policy.map(|policy| Command::SetPathPolicy { host, policy }));
        let mut sizes = [memory.map(HostEdit::Memory), reserve.map(HostEdit::MemoryReserve)];
        // A smaller reserve may be what lets the VMs fit into the new memory.
        if reserve.is_some_and(|reserve| reserve < run.world().hosts[host].memory_reserve()) {
            sizes.reverse();
        }
        commands.extend(
            sizes.into_iter().flatten().map(|edit| Command::Upkeep(Upkeep::Edit(Edit::Host(host, edit)))),
        );
        commands.extend(run.text("NewName").map(|name| HardwareEdit::RenameHost(host, name.into()).into()));
        if commands.is_empty() {
            return Err(nothing_to_set(run));
        }
        let name = run.world().host_name(host);
        for command in commands {
            run.carry_out(name.as_str(), command)?;
        }
    }
    Ok(())
}

/// `D` or `D:`.
fn parse_letter(given: &str) -> Result<char, ErrorRecord> {
    let mut letters = given.trim_end_matches(':').chars();
    match (letters.next(), letters.next()) {
        (Some(letter), None) => Ok(letter.to_ascii_uppercase()),
        _ => {
            let message = format!("'{given}' is not the letter of a drive.");
            Err(ErrorRecord::refusal(Category::InvalidArgument, "NotALetter", message)
                .hint("Give one letter."))
        }
    }
}

fn parse_offset(given: &str) -> Result<i64, ErrorRecord> {
    let span = crate::value::number::to_time_span(&given.trim_start_matches(['+', '-']).into()).ok_or_else(
        || {
            ErrorRecord::refusal(
                Category::InvalidArgument,
                "NotAnOffset",
                format!("'{given}' is not the offset of a clock."),
            )
            .hint("Write it as '+6m' or '-90s'.")
        },
    )?;
    Ok(span.nanos() / if given.starts_with('-') { -1_000_000_000 } else { 1_000_000_000 })
}
