//! Hosts: their hardware and their power.

use lab_world::command::{Edition, HostAccess, HostSpec, PathPolicy};
use lab_world::hardware::HardwareEdit;
use lab_world::state::Host;
use lab_world::upkeep::TrustChange;
use lab_world::upkeep::edit::Edit;

use super::common::{HOST_NAMES, nothing_to_set, submit_for_each};
use crate::cmdlet::prelude::*;

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-LabHost",
    synopsis: "Adds a host to the rack, powered on, with Windows installed.",
    signature: &[
        Param::new("Name", Kind::Text, "The name.").at(0).required(),
        Param::new(
            "Era",
            Kind::Text,
            "The version of Windows Server, from 2008 to 2025, including the R2 releases. The default is 2019.",
        ),
        Param::new("Edition", Kind::Choice(EDITIONS), "The edition. The default is Datacenter."),
        Param::new(
            "Processor",
            Kind::Text,
            "The processor, such as 'Xeon Gold 6226'. A running VM can move only to a processor from the same vendor. An older generation also requires processor compatibility mode.",
        ),
        Param::new("Stepping", Kind::IntIn(0, 255), "The processor's stepping."),
        Param::new("Cores", Kind::IntIn(0, u32::MAX as i64), "The number of cores. The default is 16."),
        Param::new("Memory", Kind::Size, "The amount of memory. The default is 64GB."),
        Param::new(
            "Workgroup",
            Kind::Switch,
            "Leaves the host as newly installed: not joined to the domain, and with remote administration off.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 -Era 2008R2 -Processor 'Xeon 5550' -Stepping 5 -Cores 8 -Memory 48GB",
        output: "Name Era    Edition    Processor Cores Memory\n---- ---    -------    --------- ----- ------\nHV1  2008R2 Datacenter Xeon 5550     8 48 GB",
    }],
    run: Run::Now(new_host),
    ..LAB_CMDLET
};

/// Editions as the console writes them, in the order of [`Edition::ALL`].
const EDITIONS: &[&str] = &["Standard", "Enterprise", "Datacenter", "HyperVServer"];

pub(crate) fn edition_word(edition: Edition) -> &'static str {
    match edition {
        Edition::Standard => EDITIONS[0],
        Edition::Enterprise => EDITIONS[1],
        Edition::Datacenter => EDITIONS[2],
        Edition::HyperVServer => EDITIONS[3],
    }
}

fn new_host(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let edition = run.text("Edition").unwrap_or("Datacenter");
    let spec = HostSpec {
        name: run.word("Name").into(),
        version: find::windows_version(run.text("Era").unwrap_or("2019"))?,
        edition: Edition::ALL
            .into_iter()
            .find(|known| edition_word(*known) == edition)
            .unwrap_or(Edition::Datacenter),
        processor: run.text("Processor").map_or_else(|| Name::from("Xeon E5-2640"), Name::from),
        stepping: run.count("Stepping").unwrap_or(7),
        cores: run.count("Cores").unwrap_or(16),
        memory: run.bytes("Memory").unwrap_or(lab_units::Bytes::gib(64)),
    };
    let host = run.world().hosts.next_id();
    if run.carry_out(&run.word("Name"), Command::AddHost(spec))? {
        if run.flag("Workgroup") {
            run.submit(Command::SetAccess { host, change: HostAccess::Workgroup })?;
        }
        run.emit(host_object(&run.world().hosts[host]));
    }
    Ok(())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-LabHost",
    synopsis: "Lists the hosts in the rack with their hardware, and the memory that is free for more VMs.",
    signature: &[Param::new(
        "Name",
        Kind::List(&Names::Host.kind()),
        "Only these names. Wildcards are allowed.",
    )
    .at(0)
    .alias(&["Host", "ComputerName"])
    .from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-LabHost | Format-Table Name, Memory, MemoryReserve, FreeMemory",
        output: "Name      Memory MemoryReserve  FreeMemory\n----      ------ -------------  ----------\nHV1  51539607552    2147483648 42949672960\nHV2  51539607552    2147483648 49392123904",
    }],
    run: Run::Now(get_hosts),
    ..LAB_CMDLET
};

fn get_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let all: Vec<_> = run.world().hosts.iter().map(|(id, host)| (host.name.clone(), id)).collect();
    for host in select_by_name(run, "Name", "host", &all)? {
        run.emit(host_object(&run.world().hosts[host]));
    }
    Ok(())
}

const HOST_VIEW: View = table(
    "LabHost",
    "a host",
    &[same("Name"), same("Era"), same("Edition"), same("Processor"), same("Cores"), size("Memory", "Memory")],
);

fn host_object(host: &Host) -> Object {
    Object::of(&HOST_VIEW)
        .with("Name", host.name.as_str())
        .with("Era", host.version.short())
        .with("Edition", edition_word(host.edition))
        .with("Processor", host.processor.as_str())
        .with("Stepping", host.stepping)
        .with("Cores", host.cores)
        .with("Memory", host.memory.0)
        .with("MemoryReserve", host.memory_reserve().0)
        .with("FreeMemory", host.free_memory().0)
}

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-LabHost",
    synopsis: "Sets a host's name, memory, memory reserve, system drive, firewall, clock, delegation or multipath policy.",
    signature: &[
        Param::new("Host", Kind::List(&Names::Host.kind()), "The hosts.")
            .at(0)
            .required()
            .alias(&["ComputerName"]),
        Param::new(
            "SystemDrive",
            Kind::Text,
            "A drive letter from C to Z. All nodes of a cluster should use the same letter.",
        ),
        Param::new(
            "Clock",
            Kind::Text,
            "The clock offset, such as '+6m' or '-90s'. Use 0s to correct the clock.",
        ),
        Param::new("Delegation", Kind::Bool, "Whether the host may delegate credentials with Kerberos."),
        Param::new("SignedIn", Kind::Bool, "Whether you are signed in on the host itself."),
        // Released scripts may abbreviate it to -M.
        Param::new("MigrationPort", Kind::Choice(&["Open", "Blocked"]), "TCP port 6600.").alias(&["M"]),
        Param::new(
            "RemoteAccess",
            Kind::Choice(&["Allowed", "Blocked"]),
            "Allows Remote Desktop and remote administration. Applies only before the host joins a domain.",
        ),
        Param::new("PathPolicy", Kind::Choice(POLICIES), "How Multipath I/O uses the working paths."),
        Param::new(
            "LeastWeight",
            Names::Network.kind(),
            "With WeightedPaths, the network whose path is preferred.",
        ),
        Param::new("Memory", Kind::Size, "The host's memory. It must cover the running VMs and the reserve."),
        Param::new(
            "MemoryReserve",
            Kind::Size,
            "The memory that Windows reserves for itself. The default is 2GB, or half the memory of a smaller host.",
        ),
        Param::new(
            "NewName",
            Kind::Text,
            "The new name, which takes effect immediately. A cluster node cannot be renamed.",
        ),
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-LabHost HV2 -MigrationPort Blocked",
        output: "",
    }],
    run: Run::Now(set_host),
    ..LAB_CMDLET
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

fn parse_path_policy(run: &Invocation<'_>, word: &str) -> Result<PathPolicy, ErrorRecord> {
    Ok(match word {
        "FailOverOnly" => PathPolicy::FailOverOnly,
        "RoundRobinWithSubset" => PathPolicy::RoundRobinWithSubset,
        "LeastQueueDepth" => PathPolicy::LeastQueueDepth,
        "LeastBlocks" => PathPolicy::LeastBlocks,
        "WeightedPaths" => match run.text("LeastWeight") {
            Some(network) => PathPolicy::WeightedPaths(find::network(run.world(), network)?),
            None => {
                let message = "WeightedPaths needs to know which path has the least weight.";
                return Err(ErrorRecord::mistake(Category::InvalidArgument, "NoLeastWeight", message)
                    .hint("Specify -LeastWeight with the path's network or fabric."));
            }
        },
        _ => PathPolicy::RoundRobin,
    })
}

fn set_host(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value("LeastWeight").is_some() && run.text("PathPolicy") != Some("WeightedPaths") {
        run.warn("-LeastWeight has an effect only with -PathPolicy WeightedPaths.");
    }
    let port = run.text("MigrationPort").map(|word| word == "Open");
    let drive = run.text("SystemDrive").map(parse_letter).transpose()?;
    let policy = run.text("PathPolicy").map(|word| parse_path_policy(run, word)).transpose()?;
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
            let message = format!("'{given}' is not a drive letter.");
            Err(ErrorRecord::refusal(Category::InvalidArgument, "NotALetter", message)
                .hint("Specify one letter."))
        }
    }
}

fn parse_offset(given: &str) -> Result<i64, ErrorRecord> {
    let span = crate::value::number::to_time_span(&given.trim_start_matches(['+', '-']).into()).ok_or_else(
        || {
            ErrorRecord::refusal(
                Category::InvalidArgument,
                "NotAnOffset",
                format!("'{given}' is not a clock offset."),
            )
            .hint("Write it as '+6m' or '-90s'.")
        },
    )?;
    Ok(span.nanos() / if given.starts_with('-') { -1_000_000_000 } else { 1_000_000_000 })
}

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-LabHost",
    synopsis: "Removes a powered-off host from the rack, with its adapters and local VMs.",
    signature: &[HOST_NAMES],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nStop-LabHost HV1 -TurnOff\nRemove-LabHost HV1\nNew-LabHost HV1 | Format-Table Name, Era",
        output: "Name Era\n---- ---\nHV1  2019",
    }],
    run: Run::Now(|run| submit_for_each(run, "Name", find::host, Command::RemoveHost)),
    ..LAB_CMDLET
};

pub(super) const START: Cmdlet = Cmdlet {
    name: "Start-LabHost",
    synopsis: "Turns hosts on. Windows then takes some time to boot.",
    signature: &[HOST_NAMES],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nStop-LabHost HV1 -TurnOff\nStart-LabHost HV1\nWait-Lab 2m\nGet-LabEvent -About HV1 | Select-Object -Last 2 | Format-Table Time, Message",
        output: "Time     Message\n----     -------\n00:00:00 HV1 was switched on.\n00:01:00 Windows is running on HV1.",
    }],
    run: Run::Now(start_hosts),
    ..LAB_CMDLET
};

fn start_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.texts("Name");
    let hosts = find::hosts(run.world(), &names)?;
    run.carry_out(&names.join(", "), Command::PowerOn(hosts)).map(drop)
}

pub(super) const STOP: Cmdlet = Cmdlet {
    name: "Stop-LabHost",
    synopsis: "Shuts hosts down gracefully, or cuts their power, all at the same instant.",
    signature: &[
        HOST_NAMES,
        Param::new(
            "TurnOff",
            Kind::Switch,
            "Cuts the power without saving VMs or notifying the other nodes.",
        ),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 3 -Witness None -Era 2019 -Seed 1\nStop-LabHost N3 -TurnOff\nWait-Lab 30s\nGet-LabClusterTruth",
        output: "Name PowerState ClusterService Quorate Members  DynamicWeight OwnsWitness\n---- ---------- -------------- ------- -------  ------------- -----------\nN1   On         Up             True    {N1, N2}             1 False\nN2   On         Up             True    {N1, N2}             0 False\nN3   Off        Stopped        False   {}                   0 False",
    }],
    run: Run::Now(stop_hosts),
    ..LAB_CMDLET
};

fn stop_hosts(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let names = run.texts("Name");
    let hosts = find::hosts(run.world(), &names)?;
    let command = if run.flag("TurnOff") { Command::CutPower(hosts) } else { Command::ShutDown(hosts) };
    run.carry_out(&names.join(", "), command).map(drop)
}
