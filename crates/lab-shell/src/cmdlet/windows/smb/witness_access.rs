//! The permissions of a witness share, whose server may be outside the lab (facts: changes §2).

use lab_units::ClusterId;
use lab_world::fault::{Fault, FaultTarget, WITNESS_ACCESS_DENIED};

use super::share_access::REVOKED;
use crate::cmdlet::prelude::*;

/// The server and the name of a cluster's witness share.
pub(crate) fn witness_share(world: &World, cluster: ClusterId) -> Option<(String, String)> {
    let world = world.about(Some(cluster));
    world.configured_witness().filter(|it| *it == lab_cluster::Witness::FileShare)?;
    let path = world.witness_path()?;
    let (server, share) = path.as_str().strip_prefix(r"\\")?.split_once('\\')?;
    Some((world.short_name(server).to_owned(), share.to_owned()))
}

/// The cluster whose witness share the cmdlet names.
pub(super) fn named_cluster(run: &Invocation<'_>) -> Option<ClusterId> {
    let world = run.world();
    let asked = run.texts("CimSession").pop().or_else(|| Some(host_name(run, run.entered()?)))?;
    world.clusters.ids().find(|cluster| {
        witness_share(world, *cluster).is_some_and(|(server, share)| {
            same_name(&server, world.short_name(&asked)) && same_name(&share, &run.texts("Name").concat())
        })
    })
}

/// Gives the accounts a right, if there is one, and lists the permissions. Only the cluster's own right has an effect.
pub(super) fn apply(
    run: &mut Invocation<'_>,
    cluster: ClusterId,
    right: Option<&str>,
) -> Result<(), ErrorRecord> {
    let (world, share) = (run.world(), run.texts("Name").concat());
    if !world.about(Some(cluster)).is_share_server_up() {
        return Err(ErrorRecord::refusal(
            Category::InvalidOperation,
            "HostUnreachable",
            "The server of the share does not respond.",
        ));
    }
    let domain = world.domain_name().split('.').next().unwrap_or_default().to_uppercase();
    let own = format!("{}$", world.clusters[cluster].name);
    let fault = Fault { name: WITNESS_ACCESS_DENIED, target: FaultTarget::Cluster(cluster) };
    if let Some(right) = right {
        let is_own = |account: &String| account.rsplit('\\').next().is_some_and(|it| same_name(it, &own));
        let may_write = ![REVOKED, "Read"].contains(&right);
        if !run.texts("AccountName").iter().any(is_own) {
            run.gap(
                "On a witness share, the lab keeps only the right of the cluster's own account.",
                &format!("Its name is {own}."),
            );
        } else if run.world().faults.contains(&fault) == may_write {
            run.carry_out(&share, if may_write { Command::Clear(fault) } else { Command::Inject(fault) })?;
        }
    }
    let granted = (!run.world().faults.contains(&fault)).then(|| format!(r"{domain}\{own}"));
    for account in [r"BUILTIN\Administrators".to_owned()].into_iter().chain(granted) {
        run.emit(super::share_access::permission(&share, "*", &account, "Full"));
    }
    Ok(())
}
