//! What a machine says about itself to inventories.

use lab_units::WindowsVersion;
use lab_world::command::Edition;

use super::guid::{GuidKind, guid};
use crate::cmdlet::prelude::*;

/// The version in all of the lab's made-up hardware.
pub(super) const FIRMWARE: &str = "1.0";

/// The host's manufacturer, model and serial number, under the names that WMI and the cluster both use.
pub(super) fn make(world: &World, host: HostId) -> [(&'static str, String); 3] {
    let (maker, model) = match world.vm_of(host) {
        Some(_) => ("Microsoft Corporation", "Virtual Machine"),
        None => ("Wolfpack", "Lab Server"),
    };
    let serial = guid(world.seed, GuidKind::Machine, host.0)[..8].to_uppercase();
    [("Manufacturer", maker.to_owned()), ("Model", model.to_owned()), ("SerialNumber", serial)]
}

/// The full name of its Windows.
pub(super) fn caption(version: WindowsVersion, edition: Edition) -> String {
    format!("Microsoft {version} {}", edition.title())
}

/// The GUID of a network adapter, without braces.
pub(super) fn adapter_id(world: &World, nic: NicId) -> String {
    guid(world.seed, GuidKind::Adapter, nic.0).to_uppercase()
}
