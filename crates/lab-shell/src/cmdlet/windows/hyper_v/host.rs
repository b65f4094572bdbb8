//! The settings of Hyper-V on a host.

use lab_cluster::rules::host::host_rules;
use lab_cluster::{Order, Property};
use lab_world::transport::Transport;
use lab_world::upkeep::TrustChange;
use lab_world::upkeep::edit::Owner;

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait_on_each_host;
use crate::cmdlet::windows::edit::{Settings, edit_host, given_path, settings};
use crate::host::Lab;

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-VMHost",
    synopsis: "Shows a host's processors, memory, and default folders for new VMs.",
    signature: &[VM_HOST.at(0).from_pipe(Pipe::Either)],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nGet-VMHost -ComputerName HV1",
        output: "Name LogicalProcessorCount MemoryCapacity(M) VirtualMachinePath\n---- --------------------- ----------------- ------------------\nHV1                      8             49152 C:\\ClusterStorage\\Volume1\\Hyper-V",
    }],
    run: Run::Now(get),
    ..WINDOWS_CMDLET
};

fn get(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    on_each_host(run, "ComputerName", show)
}

pub(super) fn show(run: &mut Invocation<'_>, host: HostId) -> Result<(), ErrorRecord> {
    check_reachable(run.world(), host)?;
    let world = run.world();
    let machine = &world.hosts[host];
    if !machine.features.contains(&Feature::HyperV) {
        return Err(error_of(&Refusal::FeatureMissing {
            host: machine.name.clone(),
            feature: Feature::HyperV,
        }));
    }
    let set =
        world.node_of(host).zip(world.database()).map(|(node, database)| database.migration_limit(node));
    let limit = set
        .or(world.own_migration_limit(host))
        .unwrap_or(lab_cluster::rules(machine.version).simultaneous_migrations);
    let has_option = host_rules(machine.version).compresses_migrations;
    let object = Object::new("VMHost")
        .with("Name", machine.name.as_str())
        .with("LogicalProcessorCount", machine.cores)
        .with("MemoryCapacity", machine.memory.0)
        .with("MaximumVirtualMachineMigrations", limit)
        .with_if(has_option, "VirtualMachineMigrationPerformanceOption", machine.transport.name())
        .with_if(
            host_rules(machine.version).smb_and_storage_migration,
            "VirtualMachineMigrationAuthenticationType",
            if machine.trust.uses_credssp { "CredSSP" } else { "Kerberos" },
        )
        .with("VirtualMachineMigrationEnabled", machine.migration_port)
        .with("FullyQualifiedDomainName", if machine.domain { world.domain_name() } else { "WORKGROUP" })
        .with("VirtualMachinePath", machine.vm_path.as_str())
        .with("VirtualHardDiskPath", machine.vhd_path.as_str())
        .with("MacAddressMinimum", "00155D000000")
        .with("MacAddressMaximum", "00155DFFFFFF")
        .with("IsDeleted", false)
        .with("ComputerName", machine.name.as_str());
    run.emit(SETTINGS.show(world, Owner::Host(host), "", object));
    Ok(())
}

/// This difference applies until somebody chooses the authentication.
pub(crate) const FIRST_AUTHENTICATION: Difference = Difference::new(
    &["VirtualMachineMigrationAuthenticationType"],
    "In the lab, a host uses Kerberos for live migrations by default.",
    "The Windows default is CredSSP. Set-VMHost changes the protocol.",
)
.when(|lab, object, _| {
    let session = &Lab::of(lab).session;
    let Ok(host) = crate::find::host(session.world(), &crate::types::text(object, "Name")) else { return false };
    let chooses = |it: &Command| matches!(it.inner(), Command::Upkeep(Upkeep::Trust(its, TrustChange::CredSsp(_))) if *its == host);
    !session.journal()[..session.played()].iter().any(|it| chooses(&it.command))
});

const SETTINGS: Settings = settings!(
    [
        Param::new("VirtualMachinePath", Kind::Text, "The default folder for VM configurations."),
        Param::new("VirtualHardDiskPath", Kind::Text, "The default folder for virtual disks."),
        Param::new(
            "MaximumVirtualMachineMigrations",
            Kind::IntIn(1, 1_000),
            "The maximum number of simultaneous live migrations (2012 and later). In 2022 and later, the cluster's MaximumParallelMigrations overrides this setting.",
        ),
        Param::new(
            "VirtualMachineMigrationPerformanceOption",
            Kind::Choice(&["TCPIP", "Compression", "SMB"]),
            "How the host transfers VM memory (2012 R2 and later).",
        ),
        Param::new(
            "VirtualMachineMigrationAuthenticationType",
            Kind::Choice(&["CredSSP", "Kerberos"]),
            "The authentication protocol for Move-VM. The default is CredSSP on Windows, but Kerberos in the lab.",
        ),
        crate::cmdlet::windows::edit::PASSTHRU,
        VM_HOST.at(0)
    ],
    [
        (table::ANY_MIGRATION_NETWORK, "Accepts migrations on any network."),
        (table::STORAGE_MIGRATIONS, "The maximum number of simultaneous storage migrations."),
        (table::NUMA_SPANNING, "Lets a VM span NUMA nodes."),
        (table::ENHANCED_SESSIONS, "Allows enhanced sessions.")
    ]
);

/// Where a host puts new VMs (S1-49), how many live migrations it takes part in at the same time,
/// and how it sends them (facts: migration §3).
pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-VMHost",
    synopsis: "Sets a host's default folders for VMs and disks, and its live migration limit and options.",
    signature: SETTINGS.signature,
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Seed 1\nSet-VMHost -ComputerName HV1, HV2 -VirtualMachinePath 'C:\\ClusterStorage\\Volume1\\Hyper-V'\nGet-VMHost -ComputerName HV2 | Select-Object Name, VirtualMachinePath",
        output: "Name VirtualMachinePath\n---- ------------------\nHV2  C:\\ClusterStorage\\Volume1\\Hyper-V",
    }],
    run: Run::Waits(|run| Box::pin(set(run))),
    ..WINDOWS_CMDLET
};

async fn set(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let vm_path = given_path(run, "VirtualMachinePath").map(Name::from);
    let vhd_path = given_path(run, "VirtualHardDiskPath").map(Name::from);
    let limit = run.int("MaximumVirtualMachineMigrations").and_then(|limit| u32::try_from(limit).ok());
    let option = run.text("VirtualMachineMigrationPerformanceOption");
    let transport = Transport::ALL.into_iter().find(|known| Some(known.name()) == option);
    wait_on_each_host(run, "ComputerName", async |run, host| {
        if !run.should_process(&host_name(run, host)) {
            return Ok(());
        }
        let stored = SETTINGS.given(run, "");
        run.check_then_do(&|run| {
            stored.iter().try_for_each(|it| edit_host(run, host, HostEdit::Store(it.clone())))?;
            if let Some(transport) = transport {
                run.submit(Command::SetTransport { host, transport })?;
            }
            let credssp = run.text("VirtualMachineMigrationAuthenticationType").map(|word| word == "CredSSP");
            if let Some(on) = credssp {
                run.submit(Command::Upkeep(Upkeep::Trust(host, TrustChange::CredSsp(on))))?;
            }
            // If no setting is given, the lab refuses the command.
            if (limit.is_none() && credssp.is_none() && transport.is_none() && stored.is_empty())
                || vm_path.is_some()
                || vhd_path.is_some()
            {
                run.submit(Command::SetVmDefaults {
                    host,
                    vm_path: vm_path.clone(),
                    vhd_path: vhd_path.clone(),
                })?;
            }
            limit.map_or(Ok(()), |limit| set_limit(run, host, limit))
        })?;
        if let Some(limit) = limit {
            await_limit(run, host, limit).await?;
        }
        if run.passes_thru() { show(run, host) } else { Ok(()) }
    })
    .await
}

/// The limit of a node goes to the leader, which holds the migration queue. Any other host keeps it until it joins.
fn set_limit(run: &mut Invocation<'_>, host: HostId, limit: u32) -> Result<(), ErrorRecord> {
    let Some(node) = run.world().node_of(host) else {
        return edit_host(run, host, HostEdit::MigrationLimit(limit));
    };
    run.submit(Command::Cluster(Order::SetMigrationLimit(node, limit)))
}

async fn await_limit(run: &mut Invocation<'_>, host: HostId, limit: u32) -> Result<(), ErrorRecord> {
    let Some(node) = run.world().node_of(host) else { return Ok(()) };
    if let Some(of_cluster) = cluster_limit(run.world()) {
        if of_cluster != limit {
            let name = host_name(run, host);
            run.warn(format!(
                "{name} keeps a limit of {of_cluster}: from Windows Server 2022 on, the cluster's MaximumParallelMigrations \
                 overrides that of a host. Use (Get-Cluster).MaximumParallelMigrations = {limit}."
            ));
        }
        return Ok(());
    }
    let known = |world: &lab_world::World| world.database().map(|database| database.migration_limit(node));
    run.wait_until(SimDuration::from_secs(10), |session| {
        known(&session.world().as_seen_from(host)) == Some(limit)
    })
    .await
    .map(drop)
}

/// The limit that the cluster imposes on all its nodes, in the versions that have one (facts: migration §3).
fn cluster_limit(world: &lab_world::World) -> Option<u32> {
    let property = Property::MaximumParallelMigrations;
    world.database().filter(|it| it.version >= property.since()).map(|it| it.properties.get(property))
}
