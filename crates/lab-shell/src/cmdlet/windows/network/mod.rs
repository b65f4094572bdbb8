//! The network adapters of a host, with their addresses, teams, QoS and firewall.

pub(crate) mod adapter;
pub(super) mod adapter_feature;
pub(crate) mod adapter_gaps;
mod adapter_property;
mod adapter_statistics;
mod binding;
mod dcb;
pub(crate) mod firewall;
mod ip_address;
mod ip_client;
mod lbfo_member;
pub(super) mod lbfo_team;
pub(crate) mod qos_entry;
mod qos_policy;

use crate::cmdlet::Cmdlet;

pub(crate) const NET_ADAPTER: &[&Cmdlet] = &[
    &binding::GET,
    &adapter::DISABLE,
    &adapter::ENABLE,
    &adapter::GET,
    &adapter::RENAME,
    &adapter::RESTART,
    &adapter_feature::QOS[0],
    &adapter_feature::QOS[1],
    &adapter_feature::QOS[2],
    &adapter_feature::RDMA[0],
    &adapter_feature::RDMA[1],
    &adapter_feature::RDMA[2],
    &adapter_feature::VMQ[0],
    &adapter_feature::VMQ[1],
    &adapter_feature::VMQ[2],
    &adapter_property::GET,
    &adapter_property::SET,
    &adapter_property::SET_ADAPTER,
    &adapter_statistics::GET,
    &binding::SET_BINDING,
    &binding::DISABLE,
    &binding::ENABLE,
];

pub(crate) const NET_TCPIP: &[&Cmdlet] = &[
    &ip_client::SET_INTERFACE,
    &ip_address::CONFIGURATION,
    &ip_address::GET_ADDRESS,
    &adapter::NEW_ADDRESS,
    &ip_address::REMOVE_ADDRESS,
];

pub(crate) const NET_LBFO: &[&Cmdlet] = &[
    &lbfo_member::ADD,
    &lbfo_member::GET,
    &lbfo_member::GET_NIC,
    &lbfo_member::REMOVE,
    &lbfo_member::SET,
    &lbfo_member::SET_NIC,
    &lbfo_team::GET,
    &lbfo_team::NEW,
    &lbfo_team::REMOVE,
    &lbfo_team::SET,
];

pub(crate) const NET_QOS: &[&Cmdlet] = &[&qos_policy::GET, &qos_policy::NEW, &qos_policy::REMOVE];

pub(crate) const DCB_QOS: &[&Cmdlet] = &[
    &dcb::DISABLE_FLOW,
    &dcb::ENABLE_FLOW,
    &dcb::GET_CLASS,
    &dcb::GET_FLOW,
    &dcb::GET_WILLING,
    &dcb::NEW_CLASS,
    &dcb::REMOVE_CLASS,
    &dcb::SET_WILLING,
];

pub(crate) const NET_SECURITY: &[&Cmdlet] = &[
    &firewall::DISABLE,
    &firewall::ENABLE,
    &firewall::GET,
    &firewall::NEW,
    &firewall::REMOVE,
    &firewall::SERVICE_FILTER,
];

pub(crate) const DNS_CLIENT: &[&Cmdlet] =
    &[&ip_client::CLEAR_CACHE, &ip_client::GET_CLIENT, &ip_client::SET_CLIENT, &ip_client::SET_SERVERS];
