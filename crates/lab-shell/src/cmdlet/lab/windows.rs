//! The Windows on a host or in a VM, and its domain.

use lab_world::guest_os::GuestCommand;
use lab_world::state::Power;
use lab_world::upkeep::edit::Edit;

use super::common::LAB_VM;
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::common::wait_on_each_host;
use crate::cmdlet::windows::{install, missing_argument};

pub(super) const INSTALL_GUEST: Cmdlet = Cmdlet {
    name: "Install-LabGuest",
    synopsis: "Installs an operating system in a running VM from the media in its drive, which takes 15 minutes. With -Era, it deploys Windows Server immediately, and you can then connect to the guest and add it to a cluster.",
    signature: &[
        LAB_VM,
        Param::new(
            "FullFormat",
            Kind::Switch,
            "Formats the disk block by block, which fully allocates a thin LUN.",
        )
        .not_with(&["Era"]),
        Param::new(
            "Era",
            Kind::Text,
            "The version of Windows Server to deploy from a template, 2008R2 to 2025.",
        ),
        Param::new(
            "Booted",
            Kind::Switch,
            "With -Era, starts Windows immediately, without booting. The VM must be running.",
        ),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv -Era 2022 -Seed 1\nInstall-LabGuest SQL1 -Era 2022 -Booted\nInvoke-Command SQL1 { hostname }",
        output: "SQL1",
    }],
    run: Run::Now(install_guest),
    ..LAB_CMDLET
};

fn install_guest(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("VM");
    let vm = find::vm(run.world(), &name)?;
    if let Some(version) = run.text("Era").map(find::windows_version).transpose()? {
        let deploy = if run.flag("Booted") { GuestCommand::DeployBooted } else { GuestCommand::Deploy };
        return run.carry_out(&name, Command::Guest(deploy(vm, version))).map(drop);
    }
    if run.flag("Booted") {
        return Err(missing_argument("-Booted needs -Era, the version of Windows Server."));
    }
    let full = run.flag("FullFormat");
    run.carry_out(&name, Command::InstallGuest { vm, full }).map(drop)
}

pub(super) const INSTALL_HOTFIX: Cmdlet = Cmdlet {
    name: "Install-LabHotfix",
    synopsis: "Installs the latest hotfixes on hosts. They take effect after a restart. All nodes of a cluster should have the same hotfixes.",
    signature: &[
        Param::new("Host", Kind::List(&Names::Host.kind()), "The hosts.")
            .at(0)
            .required()
            .alias(&["ComputerName"])
            .from_pipe(Pipe::Either),
        Param::new("Restart", Kind::Switch, "Restarts each host, and waits until it is back."),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "New-LabHost HV1 | Out-Null\nInstall-LabHotfix HV1 -Restart",
        output: "Success Restart Needed Exit Code Feature Result\n------- -------------- --------- --------------\nTrue    No             Success   {Latest hotfixes}",
    }],
    run: Run::Waits(|run| Box::pin(install_hotfix(run))),
    ..LAB_CMDLET
};

async fn install_hotfix(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    wait_on_each_host(run, "Host", async |run, host| install(run, host, &[Feature::Hotfixes]).await).await
}

pub(super) const UPDATE_HOST: Cmdlet = Cmdlet {
    name: "Update-LabHost",
    synopsis: "Installs another version of Windows on a drained or evicted host, and waits until it is back.",
    signature: &[
        Param::new("Name", Names::Host.kind(), "The host.").at(0).required().from_pipe(Pipe::Either),
        Param::new("Era", Kind::Text, "The version, such as 2025.").at(1).required(),
    ],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nSuspend-ClusterNode N2 -Drain -Wait | Out-Null\nUpdate-LabHost N2 -Era 2025\nGet-ClusterNode | Format-Table Name, State, BuildNumber",
        output: "Name  State BuildNumber\n----  ----- -----------\nN1       Up       20348\nN2   Paused       26100",
    }],
    run: Run::Waits(|run| Box::pin(update_host(run))),
    ..LAB_CMDLET
};

async fn update_host(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let name = run.word("Name");
    let host = find::host(run.world(), &name)?;
    submit_upkeep(run, &name, Upkeep::Upgrade(host, find::windows_version(&run.word("Era"))?))?;
    let limit = lab_world::timing::UPDATE_RESTART.max(run.world().rates.host_boot * 2);
    run.wait_until(limit, |session| {
        let (world, machine) = (session.world(), &session.world().hosts[host]);
        machine.power == Power::On
            && machine
                .service()
                .is_none_or(|service| service.is_quorate() && world.as_seen_from(host).is_stored_everywhere())
    })
    .await
    .map(drop)
}

pub(super) const SET_DOMAIN: Cmdlet = Cmdlet {
    name: "Set-LabDomain",
    synopsis: "Renames the lab's only domain, which is initially lab.wolfpack.",
    signature: &[Param::new("Name", Kind::Text, "The DNS name, such as contoso.com.").at(0).required()],
    changes: true,
    examples: &[Example { script: "Set-LabDomain adatum.com\n$env:USERDNSDOMAIN", output: "ADATUM.COM" }],
    run: Run::Now(|run| {
        submit_upkeep(run, "the domain", Upkeep::Edit(Edit::Domain(run.word("Name").into())))
    }),
    ..LAB_CMDLET
};
