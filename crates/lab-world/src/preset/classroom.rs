//! `classroom`: bare Windows servers in one subnet and one domain, as the labs of courses begin.
//!
//! A course has its own names and addresses, and a [`Preset`](super::Preset) holds no text. So a classroom is a list of
//! commands for the empty lab, and a link keeps them like any others.

use lab_units::{BitsPerSec, Bytes, HostId, Name, NetworkId, WindowsVersion};

use super::blocks::networks;
use crate::command::{Command, Edition, HostSpec, NicSpec};
use crate::storage::server::HOST_DVD_DRIVE;
use crate::upkeep::Upkeep;
use crate::upkeep::edit::{Edit, HostEdit, Stored};

/// The size that Hyper-V proposes for a virtual disk; the servers of courses are VMs.
const DRIVE: Bytes = Bytes::gib(127);

/// The layout of a course's lab.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Classroom {
    pub domain: Name,
    pub subnet: Name,
    pub version: WindowsVersion,
    pub servers: Vec<ClassroomServer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassroomServer {
    pub name: Name,
    /// `None` for the next free one.
    pub address: Option<Name>,
    /// The number of blank drives after disk 0. Disks that are added later get the next numbers.
    pub drives: u32,
}

impl Classroom {
    /// The preset's name, as `Use-LabPreset` takes it.
    pub const NAME: &'static str = "classroom";

    /// The commands that build it in an empty lab.
    pub fn commands(&self) -> Vec<Command> {
        let edit = |edit| Command::Upkeep(Upkeep::Edit(edit));
        let mut commands: Vec<Command> =
            networks(&[("Public", self.subnet.as_str())], BitsPerSec::giga(10)).collect();
        if !self.domain.is(crate::host::access::DEFAULT_DOMAIN) {
            commands.push(edit(Edit::Domain(self.domain.clone())));
        }
        for (host, server) in (0..).map(HostId).zip(&self.servers) {
            commands.push(Command::AddHost(HostSpec {
                name: server.name.clone(),
                version: self.version,
                edition: Edition::Datacenter,
                processor: "Xeon E5-2640".into(),
                stepping: 7,
                cores: 4,
                memory: Bytes::gib(16),
            }));
            commands.push(Command::AddNic(NicSpec {
                host,
                network: NetworkId(0),
                name: "Ethernet".into(),
                address: server.address.clone(),
                client: true,
                sharing: true,
            }));
            // With it, the first letter that Windows assigns is E, as the courses expect.
            let dvd = Stored { part: "".into(), key: HOST_DVD_DRIVE.into(), value: "True".into() };
            commands.push(edit(Edit::Host(host, HostEdit::Store(dvd))));
            commands.extend((0..server.drives).map(|_| edit(Edit::Host(host, HostEdit::AddDrive(DRIVE)))));
        }
        commands
    }
}
