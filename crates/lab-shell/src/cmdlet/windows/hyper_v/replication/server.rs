//! The settings of a receiver, and its authorization entries (facts: replication C1, C2).

use lab_script::format::view::titled;
use lab_world::sites::{Authorization, Listener, Order, Receiver};

use super::{AUTHENTICATION, PORT, SERVER, check_kerberos, find_server};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, invalid_argument, not_found};

const SERVER_VIEW: View = table(
    "VMReplicationServer",
    "the replication settings of a host",
    &[
        titled("RepEnabled", "ReplicationEnabled"),
        titled("AuthType", "AllowedAuthenticationType").shown(|_, _| "Kerb".into()),
        titled("KerbAuthPort", "KerberosAuthenticationPort"),
        titled("CertAuthPort", "CertificateAuthenticationPort"),
        titled("AllowAnyServer", "ReplicationAllowedFromAnyServer"),
    ],
)
.aliases(&[
    ("RepEnabled", "ReplicationEnabled"),
    ("AuthType", "AllowedAuthenticationType"),
    ("KerbAuthPort", "KerberosAuthenticationPort"),
    ("CertAuthPort", "CertificateAuthenticationPort"),
    ("AllowAnyServer", "ReplicationAllowedFromAnyServer"),
]);

const ENTRY_VIEW: View = table(
    "VMReplicationAuthorizationEntry",
    "an authorization entry",
    &[same("AllowedPrimaryServer"), same("ReplicaStorageLocation"), same("TrustGroup")],
);

fn receiver(world: &World, host: HostId) -> Receiver {
    world.replication().map(|it| it.receiver(world.receiver_id(host))).unwrap_or_default()
}

fn server_object(world: &World, host: HostId) -> Object {
    let Receiver { listener, entries } = receiver(world, host);
    Object::of(&SERVER_VIEW)
        .with("ComputerName", world.host_name(host).as_str())
        .with("ReplicationEnabled", listener.is_enabled)
        .with("AllowedAuthenticationType", "Kerberos")
        .with("KerberosAuthenticationPort", listener.port)
        .with("CertificateAuthenticationPort", 443_i64)
        .with("ReplicationAllowedFromAnyServer", listener.accepts_any_server)
        .with("DefaultStorageLocation", listener.folder.as_ref().map(Name::as_str))
        .with("AuthorizationEntries", Vec::from_iter(entries.iter().map(|it| entry_object(world, host, it))))
}

fn entry_object(world: &World, host: HostId, entry: &Authorization) -> Object {
    Object::of(&ENTRY_VIEW)
        .with("AllowedPrimaryServer", entry.server.as_str())
        .with("ReplicaStorageLocation", entry.folder.as_str())
        .with("TrustGroup", entry.trust_group.as_str())
        .with("ComputerName", world.host_name(host).as_str())
}

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMReplicationServer",
    synopsis: "Shows whether and how a host receives replicas.",
    signature: &[VM_HOST.at(0)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nGet-VMReplicationServer DR1",
        output: "RepEnabled AuthType KerbAuthPort CertAuthPort AllowAnyServer\n---------- -------- ------------ ------------ --------------\nTrue       Kerb               80          443 True",
    }],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            check_reachable(run.world(), host).map(|()| run.emit(server_object(run.world(), host)))
        })
    }),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VMReplicationServer",
    synopsis: "Lets a host receive replicas. On a node, it applies to the whole cluster, which needs a Replica Broker.",
    notes: &[
        "Each receiving host also needs the firewall rule 'Hyper-V Replica HTTP Listener (TCP-In)'. Enable it with Enable-NetFirewallRule.",
    ],
    signature: &[
        Param::new("ReplicationEnabled", Kind::Bool, "Whether the host receives replicas.").at(0),
        Param::new(
            "AllowedAuthenticationType",
            Kind::Choice(&["Kerberos", "Certificate", "CertificateAndKerberos"]),
            "The lab models only Kerberos.",
        )
        .at(1),
        Param::new(
            "ReplicationAllowedFromAnyServer",
            Kind::Bool,
            "Accepts every authenticated server, instead of only those with an authorization entry.",
        )
        .at(2),
        Param::new(
            "DefaultStorageLocation",
            Kind::Text,
            "The folder for replicas, if any server is accepted.",
        ),
        Param::new("KerberosAuthenticationPort", Kind::IntIn(1, 65_535), "The port. The default is 80."),
        FORCE,
        PASSTHRU,
        VM_HOST,
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nSet-VMReplicationServer -KerberosAuthenticationPort 8080 -ComputerName DR1\n(Get-VMReplicationServer DR2).KerberosAuthenticationPort",
        output: "8080",
    }],
    run: Run::Now(|run| {
        check_kerberos(run, "AllowedAuthenticationType").and_then(|()| on_each_host(run, "ComputerName", set))
    }),
    ..WINDOWS_CMDLET
};

fn set(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let old = receiver(run.world(), host).listener;
    let listener = Listener {
        is_enabled: run.truth("ReplicationEnabled").unwrap_or(old.is_enabled),
        port: run.count("KerberosAuthenticationPort").unwrap_or(old.port),
        accepts_any_server: run.truth("ReplicationAllowedFromAnyServer").unwrap_or(old.accepts_any_server),
        folder: run.text("DefaultStorageLocation").map(Name::from).or(old.folder),
    };
    run.carry_out(&host_name(run, host), Order::SetListener(host, listener).into())?;
    run.emit_all(run.passes_thru().then(|| server_object(run.world(), host)));
    Ok(())
}

const PRIMARY: Param = Param::new(
    "AllowedPrimaryServer",
    Kind::Text,
    "The full name of a primary server or broker. It may begin with a wildcard, as in *.contoso.com.",
)
.at(0)
.from_pipe(Pipe::Property);
const FOLDER: Param = Param::new("ReplicaStorageLocation", Kind::Text, "The folder for its replicas.").at(1);
const TRUST_GROUP: Param =
    Param::new("TrustGroup", Kind::Text, "The name of its trust group. The lab only stores it.").at(2);

const ENTRY_EXAMPLE: &[Example] = &[Example {
    script: "Use-LabPreset two-sites\nEnter-PSSession DR1\nSet-VMReplicationServer -ReplicationAllowedFromAnyServer $false\nNew-VMReplicationAuthorizationEntry *.lab.wolfpack C:\\ClusterStorage\\Volume1 Main | Out-Null\nSet-VMReplicationAuthorizationEntry *.lab.wolfpack -TrustGroup Sales\n(Get-VMReplicationAuthorizationEntry).TrustGroup\nRemove-VMReplicationAuthorizationEntry *.lab.wolfpack",
    output: "Sales",
}];

fn named_entry(run: &Invocation<'_>, host: HostId) -> Option<Authorization> {
    receiver(run.world(), host).entries.into_iter().find(|it| it.server.is(&run.word(PRIMARY.name)))
}

pub(super) const NEW_ENTRY: Cmdlet = Cmdlet {
    name: "New-VMReplicationAuthorizationEntry",
    synopsis: "Allows a primary server to send replicas to a host that does not accept every server.",
    signature: &[PRIMARY.required(), FOLDER.required(), TRUST_GROUP.required(), VM_HOST],
    input: Input::Each,
    changes: true,
    examples: ENTRY_EXAMPLE,
    run: Run::Now(|run| on_each_host(run, "ComputerName", add_entry)),
    ..WINDOWS_CMDLET
};

fn add_entry(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    if named_entry(run, host).is_some() {
        let hint = "Change it with Set-VMReplicationAuthorizationEntry.";
        return Err(invalid_argument("EntryExists", "That server already has an authorization entry.", hint));
    }
    let [server, folder, trust_group] =
        [PRIMARY, FOLDER, TRUST_GROUP].map(|it| Name::from(run.word(it.name)));
    let entry = Authorization { server, folder, trust_group };
    if run.carry_out(entry.server.as_str(), Order::Authorize(host, entry.clone()).into())? {
        run.emit(entry_object(run.world(), host, &entry));
    }
    Ok(())
}

pub(super) const SET_ENTRY: Cmdlet = Cmdlet {
    name: "Set-VMReplicationAuthorizationEntry",
    synopsis: "Changes the folder or the trust group of an authorization entry.",
    signature: &[PRIMARY.required(), FOLDER, TRUST_GROUP, VM_HOST],
    run: Run::Now(|run| on_each_host(run, "ComputerName", change_entry)),
    ..NEW_ENTRY
};

fn change_entry(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    let missing = || {
        not_found(
            "That server has no authorization entry.".into(),
            "Create one with New-VMReplicationAuthorizationEntry.",
        )
    };
    let Authorization { server, folder, trust_group } = named_entry(run, host).ok_or_else(missing)?;
    let given = |param: Param, old| run.text(param.name).map_or(old, Name::from);
    let entry =
        Authorization { server, folder: given(FOLDER, folder), trust_group: given(TRUST_GROUP, trust_group) };
    run.carry_out(&run.word(PRIMARY.name), Order::Authorize(host, entry).into()).map(drop)
}

pub(super) const REMOVE_ENTRY: Cmdlet = Cmdlet {
    name: "Remove-VMReplicationAuthorizationEntry",
    synopsis: "Removes an authorization entry. The host then rejects the changes of that primary server.",
    signature: &[PRIMARY.required(), VM_HOST],
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            let server = run.word(PRIMARY.name);
            run.carry_out(&server, Order::Revoke(host, server.as_str().into()).into()).map(drop)
        })
    }),
    ..NEW_ENTRY
};

pub(super) const GET_ENTRY: Cmdlet = Cmdlet {
    name: "Get-VMReplicationAuthorizationEntry",
    synopsis: "Lists the primary servers that may send replicas to a host.",
    signature: &[PRIMARY, VM_HOST],
    changes: false,
    run: Run::Now(|run| {
        on_each_host(run, "ComputerName", |run, host| {
            check_reachable(run.world(), host)?;
            let mut entries = receiver(run.world(), host).entries;
            entries.retain(|it| run.text(PRIMARY.name).is_none_or(|wanted| it.server.is(wanted)));
            run.emit_all(Vec::from_iter(entries.iter().map(|it| entry_object(run.world(), host, it))));
            Ok(())
        })
    }),
    ..NEW_ENTRY
};

pub(super) const TEST_CONNECTION: Cmdlet = Cmdlet {
    name: "Test-VMReplicationConnection",
    synopsis: "Tests whether a host can send replicas to a replica server.",
    signature: &[SERVER.at(0).required(), PORT.at(1).required(), AUTHENTICATION.at(2).required(), VM_HOST],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-sites\nTest-VMReplicationConnection BROKER2 80 Kerberos -ComputerName HV1",
        output: "The connection to the specified Replica server with the specified parameters was successful.",
    }],
    run: Run::Now(|run| on_each_host(run, "ComputerName", test_connection)),
    ..WINDOWS_CMDLET
};

fn test_connection(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_kerberos(run, AUTHENTICATION.name)?;
    check_reachable(run.world(), host)?;
    let port = run.count(PORT.name).unwrap_or_default();
    run.world().find_receiver(host, find_server(run)?, port).map_err(|refusal| error_of(&refusal))?;
    run.emit("The connection to the specified Replica server with the specified parameters was successful.");
    Ok(())
}
