//! Hyper-V Replica (facts: replication §3, §6).

mod failover;
mod manage;
mod server;
mod status;

use lab_world::sites::{Action, Order, Server};
pub(super) use status::{recovery_points, with_state};

use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::system::arguments::not_modelled;

pub(crate) const HYPER_V: &[&Cmdlet] = &[
    &failover::COMPLETE,
    &failover::GET_ADDRESS,
    &failover::SET_ADDRESS,
    &failover::START,
    &failover::STOP,
    &manage::ENABLE,
    &manage::REMOVE,
    &manage::RESET_STATISTICS,
    &manage::RESUME,
    &manage::SET,
    &manage::START_INITIAL,
    &manage::STOP,
    &manage::STOP_INITIAL,
    &manage::SUSPEND,
    &server::GET,
    &server::GET_ENTRY,
    &server::NEW_ENTRY,
    &server::REMOVE_ENTRY,
    &server::SET,
    &server::SET_ENTRY,
    &server::TEST_CONNECTION,
    &status::GET,
    &status::MEASURE,
];

const RELATIONSHIP: Param = Param::new(
    "ReplicationRelationshipType",
    Kind::Choice(&["Simple", "Extended"]),
    "Extended selects the onward replication of a replica.",
)
.alias(&["Relationship"])
.from_pipe(Pipe::Property);

const SERVER: Param = Param::new(
    "ReplicaServerName",
    Kind::Text,
    "The receiving host, or the Replica Broker of the receiving cluster.",
);
const PORT: Param = Param::new(
    "ReplicaServerPort",
    Kind::IntIn(1, 65_535),
    "The port on which the receiver listens, usually 80.",
);
const AUTHENTICATION: Param = Param::new(
    "AuthenticationType",
    Kind::Choice(&["Kerberos", "Certificate"]),
    "The lab models only Kerberos.",
);

fn check_kerberos(run: &Invocation<'_>, param: &str) -> Result<(), ErrorRecord> {
    match run.text(param) {
        None | Some("Kerberos") => Ok(()),
        Some(_) => Err(not_modelled("The lab has no certificates for Hyper-V Replica.", "Use Kerberos.")),
    }
}

/// Windows takes the name of a host or of a broker, but not that of a cluster.
fn find_server(run: &Invocation<'_>) -> Result<Server, ErrorRecord> {
    let (world, given) = (run.world(), run.word(SERVER.name));
    let brokers = world.clusters.ids().filter_map(|it| world.broker_of(it));
    let brokers = brokers.map(|role| (Server::Broker(role), world.services[role].spec.name.clone()));
    let hosts = world.hosts.iter().map(|(id, host)| (Server::Host(id), host.name.clone()));
    find::pick("replica server", world.short_name(&given), brokers.chain(hosts), "")
}

/// Submits an action on a VM, unless `-WhatIf` is set. Returns whether it did.
fn submit_action(run: &mut Invocation<'_>, vm: VmId, action: Action) -> Result<bool, ErrorRecord> {
    let is_extended = run.takes(RELATIONSHIP.name) && run.text(RELATIONSHIP.name) == Some("Extended");
    let name = run.world().vms[vm].name.clone();
    run.carry_out(name.as_str(), Order::Vm { vm, is_extended, action }.into())
}

/// The whole of a cmdlet that only passes an action on.
fn act_on_each(run: &mut Invocation<'_>, action: &Action) -> Result<(), ErrorRecord> {
    super::vm::on_each_vm(run, "VMName", &|run, vm| {
        submit_action(run, vm, action.clone()).map(|_| status::pass_thru(run, vm))
    })
}
