//! Kinds of VM, as in `4x128GB:high,40x8GB:2cpu`.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;

use lab_design::Vm;
use lab_text::grouped;
use lab_units::Bytes;

use crate::options::size_text;
use crate::quantity::parse_size;

/// The most that a cluster runs (facts: membership §7).
pub const MAX_VMS: u32 = 8_000;
pub const MAX_VM_KINDS: usize = 20;
pub(crate) const VM_SIZES: RangeInclusive<Bytes> = Bytes::mib(32)..=lab_world::MAX_VM_MEMORY;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Priority {
    High,
    #[default]
    Medium,
    Low,
}

impl Priority {
    pub const ALL: [Self; 3] = [Self::High, Self::Medium, Self::Low];

    pub const fn word(self) -> &'static str {
        ["high", "medium", "low"][self as usize]
    }

    /// The priority of the role; `None` for the default.
    pub(crate) const fn number(self) -> Option<u32> {
        [Some(3_000), None, Some(1_000)][self as usize]
    }
}

/// A number of equal VMs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VmKind {
    pub count: u32,
    pub memory: Bytes,
    pub priority: Priority,
    /// `None`: one.
    pub processors: Option<u32>,
}

impl VmKind {
    fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split(':');
        let (count, memory) = parts.next()?.split_once(['x', '×'])?;
        let memory = parse_size(memory).filter(|it| VM_SIZES.contains(it))?;
        let count = count.parse().ok().filter(|count| *count > 0)?;
        let (mut priority, mut processors) = (None, None);
        for part in parts {
            let is_repeated = match part.strip_suffix("cpu") {
                Some(count) => {
                    processors.replace(count.parse().ok().filter(|it| (1..=2_048).contains(it))?).is_some()
                }
                None => priority.replace(Priority::ALL.into_iter().find(|it| it.word() == part)?).is_some(),
            };
            if is_repeated {
                return None;
            }
        }
        Some(Self { count, memory, priority: priority.unwrap_or_default(), processors })
    }
}

impl fmt::Display for VmKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}x{}", self.count, size_text(self.memory))?;
        if self.priority != Priority::Medium {
            write!(out, ":{}", self.priority.word())?;
        }
        self.processors.map_or(Ok(()), |count| write!(out, ":{count}cpu"))
    }
}

/// PowerShell passes `a,b` on as `a b`, so a space separates kinds too.
pub(crate) fn parse_kinds(text: &str) -> Result<Vec<VmKind>, String> {
    let parse = |part: &str| {
        VmKind::parse(&part.to_lowercase()).ok_or_else(|| {
            format!("Write a kind of VM as 40x8GB or 4x128GB:high:16cpu, with 32MB to 12TB of memory, not as '{part:.40}'.")
        })
    };
    let parts = text.split([',', ' ']).filter(|part| !part.is_empty());
    let kinds = parts.take(MAX_VM_KINDS + 1).map(parse).collect::<Result<Vec<_>, _>>()?;
    if !(1..=MAX_VM_KINDS).contains(&kinds.len()) {
        return Err(format!("A plan takes 1 to {MAX_VM_KINDS} kinds of VM."));
    }
    if kinds.iter().map(|kind| u64::from(kind.count)).sum::<u64>() > MAX_VMS.into() {
        return Err(format!("A cluster runs at most {} VMs.", grouped(MAX_VMS.into())));
    }
    Ok(kinds)
}

/// `VM1`, `VM2` and so on, without hosts and volumes yet.
pub(crate) fn make_vms(kinds: &[VmKind]) -> Vec<Vm> {
    let each = kinds.iter().flat_map(|kind| std::iter::repeat_n(kind, kind.count as usize));
    let make = |(number, kind): (u32, &VmKind)| Vm {
        name: format!("VM{number}"),
        memory: kind.memory,
        priority: kind.priority.number(),
        processors: kind.processors,
        ..Vm::default()
    };
    (1..).zip(each).map(make).collect()
}

/// The kinds of the VMs that run, the largest first; `None` if there are none, or too many to list.
pub(crate) fn kinds_of(vms: &[Vm]) -> Option<Vec<VmKind>> {
    let mut counts = BTreeMap::new();
    for vm in vms.iter().filter(|vm| !vm.is_off) {
        let priority = Priority::ALL.into_iter().find(|it| it.number() == vm.priority).unwrap_or_default();
        *counts.entry((Reverse(vm.memory), priority, vm.processors)).or_default() += 1;
    }
    let kind =
        |((Reverse(memory), priority, processors), count)| VmKind { count, memory, priority, processors };
    (1..=MAX_VM_KINDS).contains(&counts.len()).then(|| counts.into_iter().map(kind).collect())
}
