//! The bindings of a network adapter.

use lab_world::guest_os::GuestCommand;

use super::adapter::{DESCRIPTIONS, Listed, NAMES, described};
use super::adapter_gaps::report_bound_adapter;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, invalid_argument};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Binding {
    Client,
    Sharing,
    /// On 2012 hosts it swallows the heartbeats of guest clusters (KB 2872325).
    Filter,
}

impl Binding {
    const fn component(self) -> &'static str {
        match self {
            Self::Client => "ms_msclient",
            Self::Sharing => "ms_server",
            Self::Filter => "ms_netftflt",
        }
    }

    const fn display_name(self) -> &'static str {
        match self {
            Self::Client => "Client for Microsoft Networks",
            Self::Sharing => "File and Printer Sharing for Microsoft Networks",
            Self::Filter => "Microsoft Failover Cluster Virtual Adapter Performance Filter",
        }
    }
}

const COMPONENT: Param = Param::new(
    "ComponentID",
    Kind::List(&Kind::Text),
    "ms_msclient, ms_server, or ms_netftflt on a 2012 cluster node. Wildcards are allowed.",
)
.from_pipe(Pipe::Property);
const DISPLAY_NAME: Param = Param::new(
    "DisplayName",
    Kind::List(&Kind::Text),
    "The bindings by display name. Wildcards are allowed.",
);

/// The bindings of a network adapter (S1-57).
pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetAdapterBinding",
    synopsis: "Shows whether Client and File Sharing for Microsoft Networks are enabled on network adapters.",
    signature: &[NAMES, DESCRIPTIONS, COMPONENT, DISPLAY_NAME, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-NetAdapterBinding Heartbeat -ComponentID ms_msclient, ms_server -CimSession HV1",
        output: "Name      DisplayName                                     ComponentID Enabled\n----      -----------                                     ----------- -------\nHeartbeat Client for Microsoft Networks                   ms_msclient True\nHeartbeat File and Printer Sharing for Microsoft Networks ms_server   True",
    }],
    run: Run::Now(get),
    ..WINDOWS_CMDLET
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", list)
}

fn list(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let adapters = described(run, host, "Name")?;
    report_bound_adapter(run, host, &adapters);
    if !names_bindings(run) {
        run.differs(
            "The lab omits most bindings of an adapter, such as TCP/IP.",
            "Ask for one with -ComponentID.",
        );
    }
    let bindings = selected_bindings(run, host)?;
    for adapter in &adapters {
        bindings.iter().for_each(|binding| emit_binding(run, adapter, *binding));
    }
    Ok(())
}

fn names_bindings(run: &Invocation<'_>) -> bool {
    [COMPONENT, DISPLAY_NAME].iter().any(|param| run.value(param.name).is_some())
}

/// The bindings of the host's adapters that match `-ComponentID` and `-DisplayName`.
fn selected_bindings(run: &mut Invocation<'_>, host: HostId) -> Result<Vec<Binding>, ErrorRecord> {
    let mut found = vec![Binding::Client, Binding::Sharing];
    found.extend(run.world().has_filter(host).then_some(Binding::Filter));
    for (param, key) in [COMPONENT, DISPLAY_NAME].into_iter().zip([Binding::component, Binding::display_name])
    {
        if run.value(param.name).is_some() {
            let all: Vec<(Name, _)> = found.iter().map(|it| (key(*it).into(), *it)).collect();
            found = select_by_name(run, param.name, "binding", &all)?;
        }
    }
    Ok(found)
}

fn emit_binding(run: &mut Invocation<'_>, listed: &Listed, binding: Binding) {
    let adapter = &run.world().nics[listed.nic];
    let is_enabled = match binding {
        Binding::Client => adapter.client,
        Binding::Sharing => adapter.sharing,
        Binding::Filter => adapter.filter,
    };
    let object = Object::new("NetAdapterBinding")
        .with("Name", listed.virtual_name.as_ref().unwrap_or(&adapter.name).as_str())
        .with("DisplayName", binding.display_name())
        .with("ComponentID", binding.component())
        .with("Enabled", is_enabled)
        .with("PSComputerName", run.world().host_name(adapter.host).as_str());
    run.emit(object);
}

pub(super) fn host_adapters(world: &World, host: HostId) -> Vec<(Name, NicId)> {
    world
        .nics
        .iter()
        .filter(|(_, nic)| nic.host == host && world.networks[nic.network].fabric.is_none())
        .map(|(id, nic)| (nic.name.clone(), id))
        .collect()
}

const SELECTING: &[Param] = &[NAMES, DESCRIPTIONS, COMPONENT, DISPLAY_NAME, PASSTHRU, CIM];

/// Enables or disables a binding of a network adapter. Live migration over a private network
/// needs both the client and the file sharing binding (S1-57).
pub(super) const SET_BINDING: Cmdlet = Cmdlet {
    name: "Set-NetAdapterBinding",
    synopsis: "Enables or disables Client or File Sharing for Microsoft Networks on network adapters.",
    signature: &[
        NAMES,
        DESCRIPTIONS,
        COMPONENT,
        DISPLAY_NAME,
        Param::new("Enabled", Kind::Bool, "Whether the binding is enabled.").required(),
        PASSTHRU,
        CIM,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-NetAdapterBinding Heartbeat -ComponentID ms_server -Enabled $false -CimSession HV2",
        output: "",
    }],
    run: Run::Now(set_binding),
    ..WINDOWS_CMDLET
};

pub(super) const ENABLE: Cmdlet = Cmdlet {
    name: "Enable-NetAdapterBinding",
    synopsis: "Enables a binding on network adapters.",
    signature: SELECTING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2012 -Seed 1\nEnter-PSSession N1\nEnable-NetAdapterBinding Heartbeat -ComponentID ms_netftflt\n(Get-NetAdapterBinding Heartbeat -ComponentID ms_netftflt).Enabled",
        output: "True",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", |run, host| set(run, host, true))),
    ..WINDOWS_CMDLET
};

pub(super) const DISABLE: Cmdlet = Cmdlet {
    name: "Disable-NetAdapterBinding",
    synopsis: "Disables a binding on network adapters.",
    signature: SELECTING,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Era 2012 -Seed 1\nEnter-PSSession N1\nDisable-NetAdapterBinding Heartbeat -ComponentID ms_netftflt\n(Get-NetAdapterBinding Heartbeat -ComponentID ms_netftflt).Enabled",
        output: "False",
    }],
    run: Run::Now(|run| on_each_host(run, "CimSession", |run, host| set(run, host, false))),
    ..WINDOWS_CMDLET
};

fn set_binding(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "CimSession", |run, host| set(run, host, run.flag("Enabled")))
}

fn set(run: &mut Invocation<'_>, host: HostId, enabled: bool) -> Result<(), ErrorRecord> {
    if !names_bindings(run) || [NAMES, DESCRIPTIONS].iter().all(|param| run.value(param.name).is_none()) {
        let hint = "Specify -Name, and -ComponentID or -DisplayName.";
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "An adapter and a binding must be named.",
            hint,
        ));
    }
    let adapters = described(run, host, "Name")?;
    let bindings = selected_bindings(run, host)?;
    for listed in &adapters {
        for &binding in &bindings {
            let (nic, adapter) = (listed.nic, &run.world().nics[listed.nic]);
            let command = match binding {
                Binding::Client => Command::SetNicBindings { nic, client: enabled, sharing: adapter.sharing },
                Binding::Sharing => Command::SetNicBindings { nic, client: adapter.client, sharing: enabled },
                Binding::Filter => Command::Guest(GuestCommand::BindFilter(nic, enabled)),
            };
            let target = format!("{} of {}", adapter.name, run.world().host_name(host));
            run.carry_out(&target, command)?;
            if run.passes_thru() {
                emit_binding(run, listed, binding);
            }
        }
    }
    Ok(())
}
