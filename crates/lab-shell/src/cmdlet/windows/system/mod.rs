//! General Windows cmdlets: services, backups, event logs, pings and the facts of a machine.

pub(super) mod arguments;
mod backup_job;
mod backup_policy;
pub(crate) mod cim;
mod command_prompt;
mod condition;
mod counter;
mod credssp;
mod directory;
mod dns;
mod domain_member;
pub(crate) mod event_log;
mod icacls;
pub(crate) mod kept;
mod machine;
mod mpclaim;
mod ping;
mod pinged_device;
mod power_plan;
mod process;
mod program;
mod reg;
pub(super) mod registry;
pub(crate) mod service;
pub(crate) mod tasks;
mod vssadmin;
mod windows_update;

pub(in crate::cmdlet) use credssp::warn_of_credssp;
pub(super) use program::{exit_code, start_mode};
pub(super) use service::{start_cluster_service, stop_cluster_service};

use crate::cmdlet::Cmdlet;

pub(in crate::cmdlet) const ACTIVE_DIRECTORY: &[&Cmdlet] =
    &[&directory::GET_COMPUTER, &directory::GET_DOMAIN, &directory::GET_CONTROLLER, &directory::GET_OBJECT];

pub(in crate::cmdlet) const CIM_CMDLETS: &[&Cmdlet] =
    &[&cim::GET, &cim::GET_ASSOCIATED, &cim::GET_CLASS, &cim::invoke::CIM];

pub(in crate::cmdlet) const DIAGNOSTICS: &[&Cmdlet] = &[&counter::GET, &event_log::GET];

pub(in crate::cmdlet) const DNS_CLIENT: &[&Cmdlet] = &[&dns::RESOLVE];

pub(in crate::cmdlet) const MANAGEMENT: &[&Cmdlet] = &[
    &cim::COMPUTER_INFO,
    &cim::GET_OBJECT,
    &cim::HOTFIX,
    &cim::invoke::WMI,
    &domain_member::TEST_CHANNEL,
    &event_log::CLASSIC,
    &machine::DRIVES,
    &machine::TIME_ZONE,
    &ping::TEST,
    &process::START,
    &service::GET,
    &service::RESTART,
    &service::SET,
    &service::START,
    &service::STOP,
];

pub(in crate::cmdlet) const NET_TCPIP: &[&Cmdlet] = &[&ping::TEST_PORT];

pub(in crate::cmdlet) const PROGRAMS: &[&Cmdlet] = &[
    &command_prompt::CHCP,
    &command_prompt::CMD,
    &command_prompt::SHUTDOWN,
    &command_prompt::WHOAMI,
    &domain_member::GPUPDATE,
    &domain_member::NLTEST,
    &icacls::ICACLS,
    &mpclaim::MPCLAIM,
    &ping::PING,
    &power_plan::POWERCFG,
    &process::NOTEPAD,
    &program::HOSTNAME,
    &program::NET,
    &program::SC,
    &reg::REG,
    &vssadmin::VSSADMIN,
];

pub(in crate::cmdlet) const PS_WINDOWS_UPDATE: &[&Cmdlet] = &[
    &windows_update::DOWNLOAD,
    &windows_update::GET,
    &windows_update::INSTALL,
    &windows_update::REBOOT_STATUS,
];

pub(in crate::cmdlet) const WINDOWS_SERVER_BACKUP: &[&Cmdlet] = &[
    &backup_job::GET,
    &backup_job::START,
    &backup_job::STOP,
    &backup_policy::ADD_TARGET,
    &backup_policy::ADD_VOLUME,
    &backup_policy::GET_VOLUME,
    &backup_policy::NEW,
    &backup_policy::NEW_TARGET,
];

pub(in crate::cmdlet) const WSMAN: &[&Cmdlet] = &[&credssp::DISABLE, &credssp::ENABLE, &credssp::GET];
