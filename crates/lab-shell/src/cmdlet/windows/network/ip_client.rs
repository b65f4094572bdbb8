//! DHCP and DNS settings, which guides put between the lines that matter here. The console says what it ignores, and
//! the script goes on.

use super::adapter::{ALIASES, FAMILY, INDEXES, selected};
use crate::cmdlet::prelude::*;

const IGNORED: &str = "Reported as a gap.";
const ON_OFF: Kind = Kind::Choice(&["Enabled", "Disabled"]);
const DHCP: Param =
    Param::new("Dhcp", ON_OFF, "DHCP is always disabled in the lab. Enabled is reported as a gap.");

pub(super) const SET_INTERFACE: Cmdlet = Cmdlet {
    name: "Set-NetIPInterface",
    synopsis: "Changes nothing: the lab has only static addresses, and no routes.",
    signature: &[
        ALIASES.at(0),
        INDEXES,
        FAMILY,
        DHCP,
        Param::new("InterfaceMetric", Kind::Int, IGNORED),
        Param::new("AutomaticMetric", ON_OFF, IGNORED),
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nSet-NetIPInterface Ethernet -Dhcp Disabled",
        output: "",
    }],
    run: Run::Now(ignore),
    ..WINDOWS_CMDLET
};

pub(super) const SET_SERVERS: Cmdlet = Cmdlet {
    name: "Set-DnsClientServerAddress",
    synopsis: "Changes nothing: every host in the lab resolves every name.",
    signature: &[
        ALIASES.at(0),
        INDEXES,
        Param::new("ServerAddresses", Kind::List(&Kind::Text), IGNORED).alias(&["Addresses"]),
        Param::new(
            "ResetServerAddresses",
            Kind::Switch,
            "Ignored, because the lab has no DNS server addresses.",
        ),
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nSet-DnsClientServerAddress Ethernet -ResetServerAddresses",
        output: "",
    }],
    run: Run::Now(ignore),
    ..WINDOWS_CMDLET
};

pub(super) const SET_CLIENT: Cmdlet = Cmdlet {
    name: "Set-DnsClient",
    synopsis: "Changes nothing: names in the lab always resolve to an address on a client network.",
    signature: &[
        ALIASES.at(0),
        INDEXES,
        Param::new("RegisterThisConnectionsAddress", Kind::Bool, IGNORED),
        Param::new("ConnectionSpecificSuffix", Kind::Text, IGNORED),
        Param::new(
            "ResetConnectionSpecificSuffix",
            Kind::Switch,
            "Ignored, because adapters have no DNS suffix.",
        ),
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nSet-DnsClient Ethernet -ResetConnectionSpecificSuffix",
        output: "",
    }],
    run: Run::Now(ignore),
    ..WINDOWS_CMDLET
};

pub(super) const GET_CLIENT: Cmdlet = Cmdlet {
    name: "Get-DnsClient",
    synopsis: "Lists the adapters that have an address. The lab has no DNS settings for them.",
    signature: &[ALIASES.at(0), INDEXES, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Get-DnsClient Ethernet).InterfaceAlias",
        output: "Ethernet",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", super::adapter::list_dns_clients)),
    ..WINDOWS_CMDLET
};

pub(super) const CLEAR_CACHE: Cmdlet = Cmdlet {
    name: "Clear-DnsClientCache",
    synopsis: "Changes nothing: the console caches no names.",
    signature: &[CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nClear-DnsClientCache",
        output: "",
    }],
    run: Run::Now(clear_cache),
    ..WINDOWS_CMDLET
};

fn clear_cache(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    if run.value(CIM.name).is_none() {
        return Ok(());
    }
    on_each_host(run, CIM.name, |run, host| check_reachable(run.world(), host))
}

fn ignore(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, CIM.name, |run, host| selected(run, host, ALIASES.name).map(drop))?;
    for param in run.cmdlet.signature {
        let wants_dhcp = param.name == DHCP.name && run.text(DHCP.name) == Some("Enabled");
        if wants_dhcp || param.about == IGNORED && run.value(param.name).is_some() {
            run.gap(format!("The lab ignores -{}.", param.name), "It has no DHCP, routes or DNS clients.");
        }
    }
    Ok(())
}
