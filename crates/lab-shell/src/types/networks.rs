//! The object types of teams, limits and the features of adapters (facts: networks §4).

use lab_script::format::view::{Column, View, list, plain, same, table, titled};

use super::SHORT_TEXT;
use crate::cmdlet::windows::network::adapter_gaps::GUEST_NAMES;

const FEATURE: &[Column] = &[same("Name"), same("InterfaceDescription"), same("Enabled")];

pub(super) const ALL: &[View] = &[
    list(
        "NetLbfoTeam",
        "a team",
        &[
            same("Name"),
            same("Members"),
            same("TeamNics"),
            same("TeamingMode"),
            same("LoadBalancingAlgorithm"),
            same("Status"),
        ],
    ),
    list(
        "NetLbfoTeamMember",
        "a member of a team",
        &[
            same("Name"),
            same("InterfaceDescription"),
            same("Team"),
            same("AdministrativeMode"),
            same("OperationalStatus"),
            same("TransmitLinkSpeed"),
            same("ReceiveLinkSpeed"),
            same("FailureReason"),
        ],
    ),
    list(
        "NetLbfoTeamNic",
        "the adapter of a team",
        &[
            same("Name"),
            same("InterfaceDescription"),
            same("Team"),
            same("VlanID"),
            same("Primary"),
            same("Default"),
        ],
    ),
    list(
        "VMSwitchTeam",
        "the team of a virtual switch",
        &[
            same("Name"),
            same("Id"),
            same("NetAdapterInterfaceDescription"),
            same("TeamingMode"),
            same("LoadBalancingAlgorithm"),
        ],
    )
    .differences(&[SHORT_TEXT]),
    list(
        "VMNetworkAdapterTeamMapping",
        "a team mapping",
        &[same("NetAdapterName"), same("NetAdapterDeviceId"), same("ParentAdapter"), same("ComputerName")],
    )
    .differences(&[SHORT_TEXT]),
    table("SmbBandwidthLimit", "an SMB bandwidth limit", &[same("Category"), same("BytesPerSecond")]),
    table(
        "SmbMultichannelConnection",
        "an SMB channel",
        &[
            titled("Server Name", "ServerName"),
            same("Selected"),
            titled("Client IP", "ClientIpAddress"),
            titled("Server IP", "ServerIpAddress"),
            titled("Client Interface Index", "ClientInterfaceIndex"),
            titled("Server Interface Index", "ServerInterfaceIndex"),
            titled("Client RSS Capable", "ClientRSSCapable"),
            titled("Client RDMA Capable", "ClientRdmaCapable"),
        ],
    ),
    table(
        "NetAdapterAdvancedProperty",
        "a driver property",
        &[
            same("Name"),
            same("DisplayName"),
            same("DisplayValue"),
            same("RegistryKeyword"),
            same("RegistryValue"),
        ],
    ),
    list(
        "NetQosPolicy",
        "a QoS policy",
        &[
            same("Name"),
            same("Owner"),
            same("NetworkProfile"),
            same("Precedence"),
            same("Template"),
            titled("NetDirectPort", "NetDirectPortMatchCondition"),
            titled("PriorityValue", "PriorityValue8021Action"),
        ],
    )
    .aliases(&[
        ("NetDirectPort", "NetDirectPortMatchCondition"),
        ("PriorityValue", "PriorityValue8021Action"),
        ("MinBandwidthWeight", "MinBandwidthWeightAction"),
    ]),
    table(
        "NetQosTrafficClass",
        "a traffic class",
        &[
            same("Name"),
            same("Algorithm"),
            titled("Bandwidth(%)", "BandwidthPercentage"),
            titled("Priority", "PriorityFriendly"),
            same("PolicySet"),
        ],
    )
    .aliases(&[("Bandwidth", "BandwidthPercentage")]),
    table(
        "NetQosFlowControl",
        "the flow control of a priority",
        &[same("Priority"), same("Enabled"), same("PolicySet")],
    ),
    table("NetQosDcbxSetting", "a DCBX setting", &[same("Willing"), same("PolicySet"), same("IfAlias")]),
    table("DnsClient", "the DNS client of an adapter", &[same("InterfaceAlias"), same("InterfaceIndex")])
        .differences(&[GUEST_NAMES]),
    plain("VMNetworkAdapterBandwidthSetting", "the bandwidth of an adapter").differences(&[SHORT_TEXT]),
    table("NetAdapterRdma", "the RDMA settings of an adapter", FEATURE),
    table("NetAdapterVmq", "the VMQ settings of an adapter", FEATURE),
    list("NetAdapterQos", "the QoS settings of an adapter", &[same("Name"), same("Enabled")]),
];
