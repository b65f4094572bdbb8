//! SMB: shares, limits and channels.

mod limit;
mod multichannel;
pub(crate) mod share;
pub(crate) mod share_access;
pub(crate) mod witness_access;

use crate::cmdlet::Cmdlet;

pub(crate) const SMB_SHARE: &[&Cmdlet] = &[
    &limit::GET,
    &limit::REMOVE,
    &limit::SET,
    &multichannel::GET,
    &share::GET,
    &share::NEW,
    &share::REMOVE,
    &share_access::GET,
    &share_access::GRANT,
    &share_access::REVOKE,
    &share_access::SET_ACL,
];

pub(crate) const SMB_WITNESS: &[&Cmdlet] = &[&super::unused::WITNESS_CLIENTS];
