//! QoS policies, which are only stored (facts: networks C9).

use super::qos_entry::{NAME, NAMES, create, entries, on_host, parameter, parameters, remove};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::emit_named;
use crate::cmdlet::windows::edit::invalid_argument;

const KEY: &str = table::QOS_POLICY.name;
const WHAT: &str = "policy for network traffic";
const PORT: Kind = Kind::IntIn(0, 65_535);
const STORE: Param =
    Param::new("PolicyStore", Kind::Text, "Ignored, because a host in the lab has one store.")
        .alias(&["Store"]);

pub(super) const NEW: Cmdlet = Cmdlet {
    name: "New-NetQosPolicy",
    synopsis: "Assigns a priority or a bandwidth share to some of a host's traffic. Stored only: the simulation ignores it.",
    signature: &[
        NAME,
        Param::new("Default", Kind::Switch, "Matches the traffic that no other policy matches."),
        Param::new("SMB", Kind::Switch, "Matches SMB."),
        Param::new("Cluster", Kind::Switch, "Matches the cluster's own traffic."),
        Param::new("LiveMigration", Kind::Switch, "Matches live migration."),
        Param::new("iSCSI", Kind::Switch, "Matches iSCSI."),
        Param::new("NetDirectPortMatchCondition", PORT, "Matches RDMA on this port.")
            .exact_alias(&["NetworkDirectPort", "NDPort"]),
        Param::new("IPPortMatchCondition", PORT, "Matches this port at either end."),
        Param::new("IPDstPortMatchCondition", PORT, "Matches this destination port.")
            .exact_alias(&["DestinationPort", "DstPort"]),
        Param::new(
            "IPProtocolMatchCondition",
            Kind::Choice(&["TCP", "UDP", "Both"]),
            "Matches this protocol.",
        )
        .exact_alias(&["Protocol"]),
        Param::new("IPDstPrefixMatchCondition", Kind::Text, "Matches this destination address or subnet.")
            .alias(&["DestinationAddress"]),
        Param::new("PriorityValue8021Action", Kind::IntIn(0, 7), "The priority in the VLAN tag."),
        Param::new("DSCPAction", Kind::IntIn(0, 63), "The code point in the IP header."),
        Param::new("MinBandwidthWeightAction", Kind::IntIn(0, 100), "The minimum bandwidth weight.")
            .exact_alias(&["Weight"]),
        Param::new("ThrottleRateActionBitsPerSecond", Kind::Size, "The bandwidth limit."),
        Param::new(
            "Precedence",
            Kind::IntIn(0, 255),
            "The policy with the higher value wins. The default is 127.",
        ),
        STORE,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\n(New-NetQosPolicy SMB -NetDirectPortMatchCondition 445 -PriorityValue8021Action 3).PriorityValue",
        output: "3",
    }],
    run: Run::Now(new_policy),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetQosPolicy",
    synopsis: "Lists the QoS policies of hosts.",
    signature: &[NAMES.alias(&["FriendlyName"]), STORE, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nNew-NetQosPolicy Heartbeat -Cluster -Priority 7 | Out-Null\n(Get-NetQosPolicy).Template",
        output: "Cluster",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", list_policies)),
    ..WINDOWS_CMDLET
};

pub(super) const REMOVE: Cmdlet = Cmdlet {
    name: "Remove-NetQosPolicy",
    synopsis: "Removes QoS policies. If you name none, it removes all of them.",
    signature: &[NAMES, STORE, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n$WarningPreference = 'SilentlyContinue'\nNew-NetQosPolicy Heartbeat -Cluster -Priority 7 | Remove-NetQosPolicy\n@(Get-NetQosPolicy).Count",
        output: "0",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", |run, host| remove(run, host, KEY, WHAT))),
    ..WINDOWS_CMDLET
};

fn new_policy(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.cmdlet.signature.iter().filter(|it| it.kind == Kind::Switch && run.flag(it.name)).count() > 1 {
        let fact = "A policy matches one kind of traffic.";
        return Err(invalid_argument(
            "AmbiguousParameterSet",
            fact,
            "Create a separate policy for each kind.",
        ));
    }
    on_each_host(run, "CimSession", |run, host| create(run, host, KEY, policy_object))
}

fn list_policies(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let all = entries(run.world(), host, KEY)
        .into_iter()
        .map(|(name, text)| on_host(run.world(), host, policy_object(name, text)))
        .collect();
    emit_named(run, NAMES.name, WHAT, all)
}

fn policy_object(name: &str, text: &str) -> Object {
    let read = |param| parameter(text, param).map(|it| it.parse().map_or_else(|_| it.into(), Value::Int));
    let policy = Object::new("NetQosPolicy")
        .with("Name", name)
        .with("Owner", "Group Policy (Machine)")
        .with("NetworkProfile", "All")
        .with("Precedence", read("Precedence").unwrap_or(Value::Int(127)))
        .with("Template", parameters(text).find(|it| it.1.is_none()).map_or("None", |it| it.0));
    let rules =
        NEW.signature.iter().filter(|it| it.name.ends_with("Condition") || it.name.contains("Action"));
    rules.fold(policy, |policy, param| policy.with(param.name, read(param.name)))
}
