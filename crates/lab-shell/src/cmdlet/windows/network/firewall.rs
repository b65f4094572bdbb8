//! The rules of Windows Firewall. The lab lets traffic pass, so it stores the rules that allow it, and reports a rule that
//! would block it as a gap. Only a receiver of Hyper-V Replica and a node of a cluster need a rule.

use lab_world::fault::{CLUSTER_PORT_BLOCKED, Fault, FaultTarget};
use lab_world::sites::LISTENER_RULE;
pub(crate) use lab_world::sites::{FIREWALL_RULE as RULE, FIREWALL_RULE_ENABLED as RULE_ENABLED};
use lab_world::upkeep::edit::Owner;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{edit_host, invalid_argument, setting};
use crate::cmdlet::windows::guid::{GuidKind, named_guid};

const SHARING: &str = "File and Printer Sharing";
/// The rules of Windows that guides switch on: name, display name, group and service. Those for sharing are on already.
const BUILT_IN: [[&str; 4]; 6] = [
    ["MsiScsi-In-TCP", "iSCSI Service (TCP-In)", "iSCSI Service", "MSiSCSI"],
    ["MsiScsi-Out-TCP", "iSCSI Service (TCP-Out)", "iSCSI Service", "MSiSCSI"],
    ["RemoteDesktop-UserMode-In-TCP", "Remote Desktop - User Mode (TCP-In)", "Remote Desktop", "TermService"],
    ["FPS-ICMP4-ERQ-In", "File and Printer Sharing (Echo Request - ICMPv4-In)", SHARING, "Any"],
    ["FPS-ICMP6-ERQ-In", "File and Printer Sharing (Echo Request - ICMPv6-In)", SHARING, "Any"],
    ["FPS-SMB-In-TCP", "File and Printer Sharing (SMB-In)", SHARING, "Any"],
];
/// The rules that come with Hyper-V, initially disabled (facts: networks C10).
const REPLICA: [[&str; 4]; 2] = [
    ["VIRT-HVRHTTPL-In-TCP-NoScope", LISTENER_RULE, "Hyper-V Replica HTTP", "Any"],
    [
        "VIRT-HVRHTTPSL-In-TCP-NoScope",
        "Hyper-V Replica HTTPS Listener (TCP-In)",
        "Hyper-V Replica HTTPS",
        "Any",
    ],
];
const CLUSTERS: &str = "Failover Clusters";
/// The rules for port 3343. The lab switches them on and off together (facts: changes §1).
const CLUSTER_RULES: [[&str; 4]; 2] = [
    ["FailoverClustering-NetFt-UDP-In", "Failover Clusters (UDP-In)", CLUSTERS, "Any"],
    ["FailoverClustering-ClusSvc-TCP-In", "Failover Clusters (TCP-In)", CLUSTERS, "ClusSvc"],
];
const FEW_RULES: &str = "The lab models only a few of the built-in Windows firewall rules.";
const OPEN_PORTS: &str =
    "Set-LabHost opens and closes the ports for live migration and remote administration.";

const NAMES: Kind = Kind::List(&Kind::Text);
const SELECTING: &[Param] = &[
    Param::new("Name", NAMES, "The rules by name. Wildcards are allowed.").at(0).from_pipe(Pipe::Property),
    Param::new("DisplayName", NAMES, "The rules by display name."),
    Param::new("DisplayGroup", NAMES, "The rules of these groups."),
    CIM,
];

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-NetFirewallRule",
    synopsis: "Stores a firewall rule that allows traffic. In the lab, only Hyper-V Replica needs a new one.",
    signature: &[
        Param::new("DisplayName", Kind::Text, "The display name.").required(),
        Param::new("Name", Kind::Text, "The name. The default is a GUID."),
        Param::new("Direction", Kind::Choice(&["Inbound", "Outbound"]), "The default is Inbound."),
        Param::new(
            "Action",
            Kind::Choice(&["Allow", "Block"]),
            "Only Allow is supported, because rules never block traffic in the lab.",
        ),
        Param::new("Protocol", Kind::Text, "The protocol, such as TCP."),
        Param::new("LocalPort", NAMES, "The ports."),
        Param::new("Enabled", Kind::Choice(&["True", "False"]), "The default is True."),
        Param::new("Profile", NAMES, "Accepted."),
        Param::new("Description", Kind::Text, "Accepted."),
        CIM,
    ],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(New-NetFirewallRule -DisplayName iSCSI -Protocol TCP -LocalPort 3260).Direction",
        output: "Inbound",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", create_rule)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetFirewallRule",
    synopsis: "Lists the stored firewall rules, and the built-in rules for iSCSI, Remote Desktop, file sharing, failover clusters and Hyper-V Replica.",
    signature: SELECTING,
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nNew-NetFirewallRule -DisplayName Web -Protocol TCP -LocalPort 80 | Out-Null\n(Get-NetFirewallRule -DisplayName Web).Enabled",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_rules)),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-NetFirewallRule",
    synopsis: "Enables firewall rules.",
    signature: SELECTING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nEnable-NetFirewallRule -DisplayGroup 'iSCSI Service'\n(Get-NetFirewallRule MsiScsi-In-TCP).Enabled",
        output: "True",
    }],
    run: Run::Now(|run| change_rules(run, RULE_ENABLED, "True")),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-NetFirewallRule",
    synopsis: "Disables firewall rules. In the lab, this blocks only Hyper-V Replica and the cluster's port 3343.",
    signature: SELECTING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nNew-NetFirewallRule -DisplayName Web -Protocol TCP -LocalPort 80 | Out-Null\nDisable-NetFirewallRule -DisplayName Web\n(Get-NetFirewallRule -DisplayName Web).Enabled",
        output: "False",
    }],
    run: Run::Now(|run| change_rules(run, RULE_ENABLED, "False")),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-NetFirewallRule",
    synopsis: "Removes stored firewall rules.",
    signature: SELECTING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nNew-NetFirewallRule -DisplayName Web -Protocol TCP -LocalPort 80 | Out-Null\nRemove-NetFirewallRule -DisplayName Web\n@(Get-NetFirewallRule -DisplayName Web -ErrorAction Ignore).Count",
        output: "0",
    }],
    run: Run::Now(|run| change_rules(run, RULE, "")),
    ..WINDOWS_CMDLET
};

pub(super) const SERVICE_FILTER: Cmdlet = Cmdlet {
    name: "Get-NetFirewallServiceFilter",
    synopsis: "Finds the firewall rules of a service, for Get-NetFirewallRule.",
    signature: &[Param::new("Service", NAMES, "The services.").required(), CIM],
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Get-NetFirewallServiceFilter -Service MSiSCSI | Get-NetFirewallRule).Direction",
        output: "Inbound\nOutbound",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_filters)),
    ..WINDOWS_CMDLET
};

fn rules(world: &World, host: HostId) -> Vec<Value> {
    let rule = |[name, shown, group, service]: [&str; 4], is_outbound: bool| {
        let is_open = group == CLUSTERS && !world.blocks_cluster_port(host);
        let at_first = if group.is_empty() || group == SHARING || is_open { "True" } else { "False" };
        let object = Object::new("NetFirewallRule")
            .with("Name", name)
            .with("DisplayName", shown)
            .with("DisplayGroup", Some(group).filter(|group| !group.is_empty()))
            .with("Enabled", world.stored(Owner::Host(host), shown, RULE_ENABLED).unwrap_or(at_first))
            .with("Direction", if is_outbound { "Outbound" } else { "Inbound" })
            .with("Action", "Allow")
            .with("Service", service)
            .with("PSComputerName", world.host_name(host).as_str());
        Value::from(object)
    };
    let stored = world.all_stored(Owner::Host(host)).filter(|it| it.key.is(RULE)).map(|it| {
        let (shown, value) = (it.part.as_str(), it.value.as_str());
        rule([value.splitn(4, ' ').nth(3).unwrap_or(shown), shown, "", "Any"], value.starts_with("Out"))
    });
    let replica = REPLICA.into_iter().filter(|_| world.hosts[host].features.contains(&Feature::HyperV));
    let cluster = CLUSTER_RULES.into_iter().filter(|_| world.cluster_of(host).is_some());
    BUILT_IN
        .into_iter()
        .chain(replica)
        .chain(cluster)
        .map(|row| rule(row, row[0].contains("-Out-")))
        .chain(stored)
        .collect()
}

/// The rules that match the parameters which name them.
fn selected_rules(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Value>, ErrorRecord> {
    check_reachable(run.world(), host)?;
    let mut found = rules(run.world(), host);
    for param in run.cmdlet.signature.iter().filter(|param| param.kind == NAMES) {
        if run.value(param.name).is_none() {
            continue;
        }
        let all: Vec<(Name, _)> =
            found.into_iter().map(|it| (it.member(param.name).to_string().into(), it)).collect();
        found = select_by_name(run, param.name, "firewall rule", &all)?;
        // A script may well look for a rule of its own before it creates it; a group or a service is one of Windows.
        if found.is_empty() && (run.cmdlet.changes || !param.name.ends_with("Name")) {
            run.gap(FEW_RULES, OPEN_PORTS);
        }
    }
    Ok(found)
}

fn names_rules(run: &Invocation<'_>) -> bool {
    SELECTING.iter().any(|param| param.kind == NAMES && run.value(param.name).is_some())
}

fn list_rules(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if !names_rules(run) {
        run.gap(FEW_RULES, OPEN_PORTS);
    }
    selected_rules(run, host).map(|rules| run.emit_all(rules))
}

fn list_filters(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    for rule in selected_rules(run, host)? {
        let copy = |filter: Object, name| filter.with(name, rule.member(name));
        run.emit(
            ["Service", "Name", "PSComputerName"]
                .into_iter()
                .fold(Object::new("NetFirewallServiceFilter"), copy),
        );
    }
    Ok(())
}

fn create_rule(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if run.text("Action") == Some("Block") {
        return Err(ErrorRecord::gap(
            "NotModelled",
            "The lab does not model firewall rules that block traffic.",
        )
        .hint("Disable-LabNetwork -Between blocks traffic between hosts."));
    }
    let machine = &run.world().hosts[host];
    if !machine.migration_port || !machine.remote {
        run.gap("A firewall rule does not open a port that the lab has closed.", OPEN_PORTS);
    }
    let word = |text: String| if text.is_empty() { "Any".to_owned() } else { text.replace(' ', "") };
    let (shown, protocol, ports) =
        (run.word("DisplayName"), word(run.word("Protocol")), word(run.texts("LocalPort").join(",")));
    // Without a name, Windows makes one up (New-NetFirewallRule, -Name).
    let guid = format!(
        "{{{}}}",
        named_guid(run.world().seed, GuidKind::FirewallRule, host.0, &shown).to_lowercase()
    );
    let (direction, name) = (run.text("Direction").unwrap_or("Inbound"), run.text("Name").unwrap_or(&guid));
    let value = format!("{direction} {protocol} {ports} {name}");
    if run.world().stored(Owner::Host(host), &shown, RULE).is_some_and(|old| old != value) {
        run.differs(
            "In the lab, a firewall rule replaces one with the same display name.",
            "Windows keeps both. Give each its own -DisplayName.",
        );
    }
    edit_host(run, host, HostEdit::Store(setting(&shown, RULE, &value)))?;
    let state = run.text("Enabled").unwrap_or("True").to_owned();
    if state != run.world().stored(Owner::Host(host), &shown, RULE_ENABLED).unwrap_or("True") {
        edit_host(run, host, HostEdit::Store(setting(&shown, RULE_ENABLED, &state)))?;
    }
    run.emit_all(
        rules(run.world(), host).into_iter().rfind(|it| it.member("DisplayName").to_string() == shown),
    );
    Ok(())
}

fn change_rules(run: &mut Invocation<'_>, key: &str, value: &str) -> Result<(), ErrorRecord> {
    if !names_rules(run) {
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "No firewall rule was specified.",
            "Give -DisplayName.",
        ));
    }
    on_each_host(run, "CimSession", |run, host| {
        for rule in selected_rules(run, host)? {
            if key == RULE_ENABLED && rule.member("DisplayGroup").to_string() == CLUSTERS {
                set_cluster_port(run, host, value == "True")?;
                continue;
            }
            let is_modelled = key == RULE_ENABLED && rule.member("DisplayName").to_string() == LISTENER_RULE;
            if value != "True" && !is_modelled && !rule.member("DisplayGroup").is_null() {
                run.gap("The lab keeps the built-in firewall rules, and allows their traffic.", OPEN_PORTS);
            }
            edit_host(
                run,
                host,
                HostEdit::Store(setting(&rule.member("DisplayName").to_string(), key, value)),
            )?;
        }
        Ok(())
    })
}

fn set_cluster_port(run: &mut Invocation<'_>, host: HostId, is_open: bool) -> Result<(), ErrorRecord> {
    if run.world().blocks_cluster_port(host) != is_open {
        return Ok(());
    }
    let fault = Fault { name: CLUSTER_PORT_BLOCKED, target: FaultTarget::Host(host) };
    run.carry_out(CLUSTERS, if is_open { Command::Clear(fault) } else { Command::Inject(fault) }).map(drop)
}
