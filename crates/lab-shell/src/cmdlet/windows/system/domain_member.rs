//! How a computer checks its link to the domain, and reloads its policies (facts: directory §1, changes §4).

use lab_world::fault::{FaultTarget, LOGON_RIGHT_REMOVED};
use lab_world::upkeep::{TrustChange, Upkeep};

use super::arguments::{ARGUMENTS, not_modelled};
use super::program::{entered_host, exit_code};
use crate::cmdlet::prelude::*;

/// The name of the domain controller that the lab assumes while no VM is one.
const OUTSIDE_CONTROLLER: &str = "DC1";

pub(super) const TEST_CHANNEL: Cmdlet = Cmdlet {
    name: "Test-ComputerSecureChannel",
    synopsis: "Tests whether the current computer can sign in to its domain.",
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nInvoke-LabFault DirectoryDown CLUSTER1\nEnter-PSSession HV1\nTest-ComputerSecureChannel",
        output: "False",
    }],
    run: Run::Now(|run| {
        let has_channel = controller(run)?.is_some();
        run.emit(has_channel);
        Ok(())
    }),
    ..WINDOWS_CMDLET
};

pub(super) const NLTEST: Cmdlet = Cmdlet {
    name: "nltest.exe",
    aliases: &["nltest"],
    synopsis: "Finds a domain controller with /dsgetdc:DOMAIN, or checks the link to it with /sc_query:DOMAIN or /sc_verify:DOMAIN.",
    signature: &[ARGUMENTS],
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\nnltest /dsgetdc:lab.wolfpack",
        output: "DC: \\\\DC1.lab.wolfpack\nDom Name: lab.wolfpack\nThe command completed successfully",
    }],
    run: Run::Now(nltest),
    ..PROGRAM
};

pub(super) const GPUPDATE: Cmdlet = Cmdlet {
    name: "gpupdate.exe",
    aliases: &["gpupdate"],
    synopsis: "Reloads the group policies of the current computer. Hyper-V then gives its VMs their logon right back, until a wrong policy removes it again.",
    notes: &[
        "On Windows, a policy that is still wrong takes the right away again at its next refresh. In the lab, it does not.",
    ],
    signature: &[ARGUMENTS],
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset two-node-csv\nEnter-PSSession HV1\ngpupdate /force",
        output: "Updating policy...\nComputer Policy update has completed successfully.",
    }],
    run: Run::Now(|run| {
        let result = update_policies(run);
        exit_code(run, result)
    }),
    ..PROGRAM
};

/// The full name of a domain controller that accepts the current computer.
fn controller(run: &Invocation<'_>) -> Result<Option<String>, ErrorRecord> {
    let (world, host) = (run.world(), entered_host(run)?);
    check_reachable(world, host)?;
    let is_reached = world.hosts[host].domain
        && world.has_directory(world.cluster_of(host))
        && world.on_client_network(host);
    let running = world.controllers.iter().find(|vm| world.serves(**vm));
    let name = running.map_or(OUTSIDE_CONTROLLER, |vm| world.vms[*vm].name.as_str());
    Ok(is_reached.then(|| format!("{name}.{}", world.domain_name())))
}

fn nltest(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let arguments = run.texts("Arguments").concat().to_lowercase();
    let (verb, domain) = arguments.split_once(':').unwrap_or((&arguments, ""));
    let own = run.world().domain_name().to_lowercase();
    let is_own = domain.is_empty() || domain == own || own.split('.').next() == Some(domain);
    let found = controller(run)?.filter(|_| is_own);
    run.set_exit_code(i64::from(found.is_none()));
    const DONE: &str = "The command completed successfully";
    let lines = match (verb, found) {
        ("/dsgetdc", Some(name)) => vec![format!(r"DC: \\{name}"), format!("Dom Name: {own}"), DONE.into()],
        ("/dsgetdc", None) => vec!["Getting DC name failed: Status = 1355 0x54b ERROR_NO_SUCH_DOMAIN".into()],
        ("/sc_query" | "/sc_verify", Some(name)) => vec![
            format!(r"Trusted DC Name \\{name}"),
            "Trusted DC Connection Status Status = 0 0x0 NERR_Success".into(),
            DONE.into(),
        ],
        ("/sc_query" | "/sc_verify", None) => {
            vec!["Trusted DC Connection Status Status = 1311 0x51f ERROR_NO_LOGON_SERVERS".into()]
        }
        _ => {
            return Err(not_modelled(
                "The lab cannot run nltest with these arguments.",
                "Use /dsgetdc, /sc_query or /sc_verify.",
            ));
        }
    };
    run.emit_all(lines);
    Ok(())
}

fn update_policies(run: &mut Invocation<'_>) -> Result<(), ErrorRecord> {
    let host = entered_host(run)?;
    if controller(run)?.is_none() && run.world().hosts[host].domain {
        let message = "Computer policy could not be updated successfully, because of a lack of network connectivity to a domain controller.";
        return Err(ErrorRecord::refusal(Category::InvalidOperation, "PolicyNotUpdated", message));
    }
    if run.world().has_fault(LOGON_RIGHT_REMOVED, FaultTarget::Host(host)) {
        run.submit(Command::Upkeep(Upkeep::Trust(host, TrustChange::UpdatePolicies)))?;
    }
    run.emit_all(["Updating policy...", "Computer Policy update has completed successfully."]);
    Ok(())
}
