//! What answers a ping without being a computer of the lab.

use lab_cluster::CORE_GROUP;
use lab_units::{ArrayId, ClusterId};
use lab_view::storage::portal_address;
use lab_world::command::ArrayKind;
use lab_world::fault::{DUPLICATE_ADDRESS, FaultTarget};

use super::arguments::not_modelled;
use super::ping::{ISCSI_PORT, SMB_PORT, frames_fit};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::cluster::{network_holding, usable_addresses};
use crate::cmdlet::windows::smb::witness_access::witness_share;

/// The address of a file server outside the lab, from the range that RFC 5737 keeps for examples.
const OUTSIDE_ADDRESS: &str = "192.0.2.10";

pub(super) struct Device {
    kind: DeviceKind,
    /// `None` outside the lab.
    pub(super) network: Option<NetworkId>,
    pub(super) address: String,
}

enum DeviceKind {
    /// An iSCSI portal. A target server in the lab answers as a host instead.
    Portal(ArrayId),
    /// The server of a cluster's witness share.
    WitnessServer(ClusterId),
    /// The computer that has taken a cluster's address.
    Stranger,
}

impl Device {
    pub(super) fn find(world: &World, from: Option<HostId>, given: &str) -> Option<Device> {
        Self::portal(world, from, given)
            .or_else(|| Self::witness_server(world, given))
            .or_else(|| Self::stranger(world, given))
    }

    /// The name of an array stands for a portal on a network of the sender, if there is one.
    fn portal(world: &World, from: Option<HostId>, given: &str) -> Option<Device> {
        let arrays = world
            .arrays
            .iter()
            .filter(|(id, it)| it.kind == ArrayKind::Iscsi && world.server_of(*id).is_none());
        let portals = arrays.flat_map(|(id, array)| array.portals().map(move |network| (id, network)));
        let addressed =
            portals.filter_map(|(id, network)| Some((id, network, portal_address(world, id, network)?)));
        let meant = addressed
            .filter(|(id, _, it)| it.is(given) || world.arrays[*id].name.is(world.short_name(given)));
        let (array, network, address) = meant
            .min_by_key(|(_, network, _)| from.is_some_and(|from| world.nic_on(from, *network).is_none()))?;
        Some(Device { kind: DeviceKind::Portal(array), network: Some(network), address: address.to_string() })
    }

    fn witness_server(world: &World, given: &str) -> Option<Device> {
        let is_meant = |(server, _): (String, String)| {
            let is_in_lab = find::host(world, &server).is_ok() || find::vm(world, &server).is_ok();
            !is_in_lab && (same_name(&server, world.short_name(given)) || given == OUTSIDE_ADDRESS)
        };
        let cluster = world.clusters.ids().find(|it| witness_share(world, *it).is_some_and(is_meant))?;
        Some(Device {
            kind: DeviceKind::WitnessServer(cluster),
            network: None,
            address: OUTSIDE_ADDRESS.into(),
        })
    }

    fn stranger(world: &World, given: &str) -> Option<Device> {
        let mut robbed = world
            .clusters
            .iter()
            .filter(|(id, _)| world.has_fault(DUPLICATE_ADDRESS, FaultTarget::Cluster(*id)));
        robbed.find_map(|(id, cluster)| {
            let world = world.about(Some(id));
            let address = *usable_addresses(&world, CORE_GROUP).first()?;
            let network = Some(network_holding(&world, address)?.switch);
            (address.to_string() == given || cluster.name.is(world.short_name(given))).then(|| Device {
                kind: DeviceKind::Stranger,
                network,
                address: address.to_string(),
            })
        })
    }

    /// The round-trip time in milliseconds, if it answers.
    pub(super) fn echo(&self, world: &World, from: Option<HostId>, size: u32) -> Option<u64> {
        let own = from.zip(self.network).and_then(|(from, network)| world.nic_on(from, network));
        let is_up = match self.kind {
            DeviceKind::Portal(array) => world.arrays[array].up,
            DeviceKind::WitnessServer(cluster) => world.about(Some(cluster)).is_share_server_up(),
            DeviceKind::Stranger => true,
        };
        let has_path = match (from, &self.kind, self.network) {
            (Some(from), DeviceKind::Portal(array), Some(network)) => {
                world.has_path_to_portal(from, *array, network)
            }
            (Some(from), _, None) => world.on_client_network(from),
            (Some(_), _, Some(_)) => own.is_some_and(|it| world.gets_through(it)),
            (None, _, network) => network.is_none_or(|it| !world.networks[it].down),
        };
        let millis = self.network.map_or(0, |it| (world.networks[it].latency * 2).as_millis());
        (is_up && has_path && own.is_none_or(|own| frames_fit(world, &[own], size))).then_some(millis)
    }

    pub(super) fn is_listening(&self, world: &World, port: u32) -> Result<bool, ErrorRecord> {
        match (&self.kind, port) {
            (DeviceKind::Portal(array), ISCSI_PORT) => Ok(world.arrays[*array].serves()),
            (DeviceKind::WitnessServer(_), SMB_PORT) => Ok(true),
            (DeviceKind::Stranger, _) => Ok(false),
            _ => Err(not_modelled(
                format!("The lab does not model port {port} of this device."),
                "Test port 3260 of an array, or port 445 of a witness server.",
            )),
        }
    }
}
