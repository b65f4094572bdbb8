//! A server as a whole: its features, its domain and its restarts.

mod domain;
mod feature_tree;
mod get_feature;
pub(crate) mod install_feature;
mod restart;

use crate::cmdlet::Cmdlet;

pub(crate) const SERVER_MANAGER: &[&Cmdlet] = &[&get_feature::GET, &install_feature::CMDLET];

pub(crate) const DISM: &[&Cmdlet] = &[&get_feature::ENABLE_OPTIONAL, &get_feature::OPTIONAL];

pub(crate) const MANAGEMENT: &[&Cmdlet] = &[&domain::ADD, &domain::REMOVE, &restart::RESTART, &restart::STOP];
