//! Properties and parameters that the cluster stores and reads back, while no rule of the lab depends on them.
//! The defaults are those that Windows commonly shows; they are assumed.

use lab_units::Era;
use lab_world::admin::{Admin, Key};
use lab_world::{Command, World};

use crate::error::{Category, ErrorRecord};
use crate::lab::{unfit, whole};
use crate::value::{Object, Value};

/// The longest text that is stored, in characters. It has to fit into a link.
const LONGEST: usize = 1_024;

/// One stored setting.
pub(crate) struct Kept {
    /// The type of object or of resource that has it.
    of: &'static str,
    pub(crate) name: &'static str,
    since: Era,
    holds: Holds,
}

enum Holds {
    Text,
    Number { default: fn(Era) -> u32, low: u32, high: u32 },
}

const fn text(of: &'static str, name: &'static str) -> Kept {
    Kept { of, name, since: Era::Ws2008, holds: Holds::Text }
}

const fn number(
    of: &'static str,
    name: &'static str,
    since: Era,
    (low, high): (u32, u32),
    default: fn(Era) -> u32,
) -> Kept {
    Kept { of, name, since, holds: Holds::Number { default, low, high } }
}

const ALL: &[Kept] = &[
    text("Cluster", "Description"),
    number("Cluster", "BlockCacheSize", Era::Ws2012R2, (0, u32::MAX), |era| {
        if era >= Era::Ws2019 { 1_024 } else { 0 }
    }),
    number("Cluster", "ClusterLogLevel", Era::Ws2008, (0, 5), |_| 3),
    number("Cluster", "ClusterLogSize", Era::Ws2008, (8, 2_048), log_size),
    number(
        "Cluster",
        "RouteHistoryLength",
        Era::Ws2012,
        (0, 200),
        |era| if era >= Era::Ws2016 { 40 } else { 10 },
    ),
    number("Cluster", "SecurityLevel", Era::Ws2008, (0, 2), |_| 1),
    number("Cluster", "NetftIPSecEnabled", Era::Ws2012R2, (0, 1), |_| 1),
    text("ClusterNode", "Description"),
    text("ClusterGroup", "Description"),
    text("ClusterNetwork", "Description"),
    text("ClusterResource", "Description"),
    text("ClusterFaultDomain", "Description"),
    text("ClusterFaultDomain", "Location"),
    number("Network Name", "HostRecordTTL", Era::Ws2008, (0, u32::MAX), |_| 1_200),
    number("Network Name", "RegisterAllProvidersIP", Era::Ws2008, (0, 1), |_| 0),
    number("Network Name", "PublishPTRRecords", Era::Ws2008, (0, 1), |_| 0),
    number("IP Address", "EnableNetBIOS", Era::Ws2008, (0, 2), |era| if era >= Era::Ws2016 { 0 } else { 2 }),
    number("IP Address", "ProbePort", Era::Ws2012, (0, 65_535), |_| 0),
    number("IP Address", "OverrideAddressMatch", Era::Ws2008, (0, 1), |_| 0),
    number("Physical Disk", "DiskRunChkDsk", Era::Ws2008, (0, 7), |_| 0),
    number("Physical Disk", "EnableBlockCache", Era::Ws2012R2, (0, 1), |_| 1),
    text("Generic Service", "StartupParameters"),
];

/// The settings of a type of object or resource, in the version of the cluster.
pub(crate) fn of(world: &World, kind: &str) -> impl Iterator<Item = &'static Kept> {
    let era = era(world);
    ALL.iter().filter(move |kept| kept.of == kind && era >= kept.since)
}

/// Their names, in any version.
pub(super) fn names(kind: &str) -> impl Iterator<Item = &'static str> {
    ALL.iter().filter(move |kept| kept.of == kind).map(|kept| kept.name)
}

/// An object with the settings of its type.
pub(super) fn add_to(object: Object, world: &World, kind: &str, key: &Key) -> Object {
    let era = era(world);
    let own = ALL.iter().filter(|kept| kept.of == kind);
    own.fold(object, |object, kept| object.with_if(era >= kept.since, kept.name, kept.read(world, key)))
}

/// The command that stores a text.
pub(crate) fn write_text(key: Key, name: &str, text: &str) -> Result<Command, ErrorRecord> {
    if text.chars().count() > LONGEST || text.contains(char::is_control) {
        let message = format!("{name} takes one line of at most {LONGEST} characters.");
        return Err(ErrorRecord::refusal(Category::InvalidArgument, "PropertyValueUnfit", message));
    }
    Ok(Command::Admin(Admin::Write(key, name.into(), text.into())))
}

impl Kept {
    pub(super) fn read(&self, world: &World, key: &Key) -> Value {
        let written = world.written(key, self.name).unwrap_or_default();
        match self.holds {
            Holds::Text => written.into(),
            Holds::Number { default, .. } => written.parse().unwrap_or_else(|_| default(era(world))).into(),
        }
    }

    /// The command that stores a value, if it fits.
    pub(crate) fn write(&self, key: Key, value: &Value) -> Result<Command, ErrorRecord> {
        let Holds::Number { low, high, .. } = self.holds else {
            return write_text(key, self.name, &value.to_string());
        };
        let number = whole(self.name, value)?;
        if !(low..=high).contains(&number) {
            return Err(unfit(self.name, &value.to_string()).hint(format!("It goes from {low} to {high}.")));
        }
        write_text(key, self.name, &number.to_string())
    }
}

fn era(world: &World) -> Era {
    world.database().map_or(Era::Ws2008, |database| database.era)
}

fn log_size(era: Era) -> u32 {
    match era {
        Era::Ws2008 | Era::Ws2008R2 => 100,
        Era::Ws2012 | Era::Ws2012R2 | Era::Ws2016 => 300,
        Era::Ws2019 | Era::Ws2022 | Era::Ws2025 => 1_536,
    }
}
