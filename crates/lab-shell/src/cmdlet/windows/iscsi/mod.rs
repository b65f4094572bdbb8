//! The iSCSI initiator and the iSCSI Target Server.

pub(crate) mod initiator;
mod portal;
mod server;
mod session;
mod target;

use crate::cmdlet::Cmdlet;

pub(crate) const ISCSI: &[&Cmdlet] = &[
    &target::CONNECT_TARGET,
    &target::DISCONNECT,
    &session::GET,
    &target::GET,
    &portal::GET,
    &portal::REMOVE,
    &portal::UPDATE,
    &session::CONNECTIONS,
    &session::REGISTER,
    &session::UNREGISTER,
    &portal::NEW,
];

pub(crate) const ISCSI_TARGET: &[&Cmdlet] = &[
    &server::GET_DISK,
    &server::GET_TARGET,
    &server::MAP,
    &server::NEW_DISK,
    &server::NEW_TARGET,
    &server::REMOVE_DISK,
    &server::REMOVE_TARGET,
    &server::RESIZE_DISK,
    &server::SET_TARGET,
    &server::UNMAP,
];
