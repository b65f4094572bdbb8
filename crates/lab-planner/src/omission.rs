//! The hosts and VMs of the files that a plan does not count. Its head names them, so that all sums can be checked.

use lab_text::{abridged_list, counted};
use lab_units::Bytes;

use crate::report::memory_text;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Omitted {
    ExcessHosts,
    UnnamableHosts,
    ExcessVms,
    OversizedVms,
    OutsideVms,
    StoppedVms,
    Templates,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Omission {
    pub what: Omitted,
    pub names: Vec<String>,
    /// The sum of the sizes that are known, as is the next.
    pub memory: Bytes,
    pub disks: Bytes,
}

impl Omitted {
    pub const fn noun(self) -> &'static str {
        match self {
            Self::ExcessHosts | Self::UnnamableHosts => "host",
            Self::ExcessVms | Self::OversizedVms | Self::OutsideVms | Self::StoppedVms => "VM",
            Self::Templates => "template",
        }
    }

    pub const fn reason(self) -> &'static str {
        match self {
            Self::ExcessHosts => "A cluster has at most 64 hosts.",
            Self::UnnamableHosts => "The name of a host must be one line of up to 64 characters.",
            Self::ExcessVms => "A cluster runs at most 8,000 VMs.",
            Self::OversizedVms => "A VM in the lab has at most 12 TB of memory.",
            Self::OutsideVms => "VMs that run outside the cluster are not counted.",
            Self::StoppedVms => "VMs that are off are not counted.",
            Self::Templates => "Templates are not counted.",
        }
    }
}

impl Omission {
    pub const fn new(what: Omitted) -> Self {
        Self { what, names: Vec::new(), memory: Bytes::ZERO, disks: Bytes::ZERO }
    }

    pub fn add(&mut self, name: &str, memory: Option<Bytes>, disks: Option<Bytes>) {
        self.names.push(name.to_owned());
        self.memory.0 = self.memory.0.saturating_add(memory.unwrap_or_default().0);
        self.disks.0 = self.disks.0.saturating_add(disks.unwrap_or_default().0);
    }

    pub fn sentence(&self) -> String {
        let sizes = [(self.memory, "of memory"), (self.disks, "of disks")].into_iter();
        let sizes =
            sizes.filter(|it| it.0 > Bytes::ZERO).map(|(size, of)| format!(", {} {of}", memory_text(size)));
        format!(
            "{} Left out: {}{} ({}).",
            self.what.reason(),
            counted(self.names.len(), self.what.noun()),
            sizes.collect::<String>(),
            abridged_list(&self.names)
        )
    }
}
