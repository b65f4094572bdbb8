//! `Resolve-DnsName`: the names and addresses of the lab's machines, clusters and roles.

use super::arguments::not_modelled;
use crate::cmdlet::computer_names::{LOOPBACK, computer, look_up};
use crate::cmdlet::prelude::*;

const ONE_SERVER: &str = "Ignored, because the lab resolves names in only one way.";

pub(super) const RESOLVE: Cmdlet = Cmdlet {
    name: "Resolve-DnsName",
    synopsis: "Shows the address of a host, cluster or role and the computer that holds the address, or looks up the name for an address.",
    signature: &[
        Param::new("Name", Kind::Text, "The name or address.").at(0).required().from_pipe(Pipe::Either),
        Param::new(
            "Type",
            Kind::Choice(&["A", "A_AAAA", "PTR"]),
            "The lab infers the record type from the name, and supports only IPv4.",
        )
        .at(1),
        Param::new("Server", Kind::List(&Kind::Text), ONE_SERVER),
        Param::new("DnsOnly", Kind::Switch, ONE_SERVER),
        Param::new("NoHostsFile", Kind::Switch, ONE_SERVER),
        Param::new("QuickTimeout", Kind::Switch, "Ignored, because the lab responds immediately."),
    ],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset cluster -Nodes 2 -Era 2022\nResolve-DnsName CLUSTER1",
        output: "Name                  Type IPAddress  NameHost\n----                  ---- ---------  --------\nCLUSTER1.lab.wolfpack A    10.0.1.100 N1",
    }],
    run: Run::Now(|run| resolve_name(run).map(|record| run.emit(record))),
    ..WINDOWS_CMDLET
};

fn resolve_name(run: &mut Invocation<'_>) -> Result<Object, ErrorRecord> {
    let (world, given) = (run.world(), run.word("Name"));
    if same_name(&given, "localhost") {
        return Ok(a_record(given, Some(LOOPBACK)));
    }
    if crate::cmdlet::computer_names::is_local(&given) {
        return Err(not_modelled(
            "The lab has no DNS records of loopback addresses.",
            "Ask for a host, cluster or role.",
        ));
    }
    if same_name(given.trim_end_matches('.'), world.domain_name()) {
        return Err(not_modelled(
            "The lab does not model the DNS records of the domain itself.",
            "Ask for a host, cluster or role.",
        ));
    }
    super::ping::report_if_outside(run, given.trim_end_matches('.'));
    let world = run.world();
    let found = look_up(world, None, &given);
    if let Some(found) = found.as_ref().filter(|found| found.address == given) {
        let reversed: Vec<_> = given.rsplit('.').chain(["in-addr.arpa"]).collect();
        let record = Object::new("DnsRecord").with("Name", reversed.join(".")).with("Type", "PTR");
        return Ok(record
            .with_if(false, "IPAddress", "")
            .with("NameHost", format!("{}.{}", found.name, world.domain_name())));
    }
    // A record outlasts the failure of its name.
    let machine = match computer(world, run.entered(), &given) {
        Err(_) if found.is_some() => None,
        holder => Some(world.host_name(holder?).to_string()),
    };
    let name = format!("{}.{}", world.short_name(&given), world.domain_name());
    // Only the lab says which machine holds the name now.
    Ok(a_record(name, found.as_ref().map(|found| found.address.as_str())).with("NameHost", machine))
}

fn a_record(name: String, address: Option<&str>) -> Object {
    Object::new("DnsRecord").with("Name", name).with("Type", "A").with("IPAddress", address)
}
