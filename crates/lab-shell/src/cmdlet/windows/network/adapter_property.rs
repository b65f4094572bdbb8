//! The properties of an adapter's driver. The frame size and the VLAN act; the rest is stored (facts: networks A7, C9).

use lab_world::converged::{AdapterChange, Endpoint, STANDARD_FRAME};
use lab_world::upkeep::edit::Owner;

use super::adapter::{
    DESCRIPTIONS, Listed, NAMES, NO_RESTART, driver_object, on_each_driver, pass_thru, store_key,
};
use crate::cmdlet::prelude::*;
use crate::cmdlet::windows::edit::{PASSTHRU, edit_adapter, edit_host, invalid_argument, not_found, setting};

const TEXTS: Kind = Kind::List(&Kind::Text);
pub(super) const VLAN: Param = Param::new("VlanID", Kind::IntIn(0, 4_094), "The VLAN ID, or 0 for none.");
const KEYWORDS: Param =
    Param::new("RegistryKeyword", TEXTS, "The properties, such as *JumboPacket.").from_pipe(Pipe::Property);
const TITLES: Param = Param::new("DisplayName", TEXTS, "The properties, such as 'Jumbo Packet'.");
const NUMBER: Param = Param::new("RegistryValue", Kind::Text, "The value as a number.")
    .not_with(&["DisplayValue"])
    .list_in_windows();
const WORDS: Param = Param::new("DisplayValue", Kind::Text, "The value in words, such as '9014 Bytes'.");
const ALL: Param = Param::new("AllProperties", Kind::Switch, "Includes hidden properties. The lab has none.");

pub(super) const SET_ADAPTER: Cmdlet = Cmdlet {
    name: "Set-NetAdapter",
    synopsis: "Sets the VLAN of an adapter that is not part of a team or virtual switch.",
    signature: &[NAMES.required(), VLAN.required(), NO_RESTART, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Set-NetAdapter Ethernet -VlanID 10 -PassThru).VlanID",
        output: "10",
    }],
    run: Run::Now(|run| on_each_driver(run, &set_adapter)),
    ..WINDOWS_CMDLET
};

pub(super) const GET: Cmdlet = Cmdlet {
    name: "Get-NetAdapterAdvancedProperty",
    synopsis: "Lists the driver properties of adapters.",
    signature: &[NAMES, DESCRIPTIONS, KEYWORDS, TITLES, ALL, CIM],
    input: Input::Each,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\n(Get-NetAdapterAdvancedProperty Ethernet -DisplayName 'Jumbo Packet').RegistryValue",
        output: "1514",
    }],
    run: Run::Now(|run| on_each_driver(run, &list)),
    ..WINDOWS_CMDLET
};

pub(super) const SET: Cmdlet = Cmdlet {
    name: "Set-NetAdapterAdvancedProperty",
    synopsis: "Sets a driver property of adapters. Only *JumboPacket and VlanID have an effect; the others are only stored.",
    signature: &[NAMES, DESCRIPTIONS, KEYWORDS, TITLES, NUMBER, WORDS, NO_RESTART, PASSTHRU, CIM],
    input: Input::Each,
    changes: true,
    examples: &[Example {
        script: "Use-LabPreset classroom\nEnter-PSSession SEA-SVR1\nSet-NetAdapterAdvancedProperty Ethernet -RegistryKeyword '*JumboPacket' -RegistryValue 9014\n(Get-NetAdapter Ethernet).MtuSize",
        output: "9000",
    }],
    run: Run::Now(|run| on_each_driver(run, &set)),
    ..WINDOWS_CMDLET
};

struct Property {
    keyword: &'static str,
    title: &'static str,
    /// The words for the values from 0 on; none for a plain number.
    words: &'static [&'static str],
    default: u32,
}

const JUMBO: &str = "*JumboPacket";
const ON_OFF: &[&str] = &["Disabled", "Enabled"];
const DIRECTIONS: &[&str] = &["Disabled", "Tx Enabled", "Rx Enabled", "Rx & Tx Enabled"];
const TECHNOLOGIES: &[&str] = &["Device Default", "iWARP", "InfiniBand", "RoCE", "RoCEv2"];

/// Standard keywords of NDIS. Drivers differ in their titles and defaults; these are assumed.
const PROPERTIES: &[Property] = &[
    Property { keyword: JUMBO, title: "Jumbo Packet", words: &[], default: STANDARD_FRAME },
    Property { keyword: VLAN.name, title: "VLAN ID", words: &[], default: 0 },
    Property { keyword: "*FlowControl", title: "Flow Control", words: DIRECTIONS, default: 3 },
    Property {
        keyword: "*NetworkDirectTechnology",
        title: "NetworkDirect Technology",
        words: TECHNOLOGIES,
        default: 0,
    },
    Property { keyword: "*EncapOverhead", title: "Encapsulation Overhead", words: &[], default: 0 },
    Property { keyword: "*InterruptModeration", title: "Interrupt Moderation", words: ON_OFF, default: 1 },
    Property { keyword: "*ReceiveBuffers", title: "Receive Buffers", words: &[], default: 512 },
    Property { keyword: "*TransmitBuffers", title: "Transmit Buffers", words: &[], default: 512 },
];

impl Property {
    fn part(&self, world: &World, nic: NicId) -> String {
        format!("{} {}", store_key(world, nic), self.keyword)
    }

    fn value(&self, world: &World, nic: NicId) -> u32 {
        let stored = world.stored(
            Owner::Host(world.nics[nic].host),
            &self.part(world, nic),
            table::ADAPTER_PROPERTY.name,
        );
        match self.keyword {
            JUMBO => world.frame_of(nic),
            it if it == VLAN.name => vlan_in_driver(world, nic),
            _ => stored.and_then(|it| it.parse().ok()).unwrap_or(self.default),
        }
    }

    fn in_words(&self, value: u32) -> String {
        match self.keyword {
            JUMBO if value == STANDARD_FRAME => "Disabled".to_owned(),
            JUMBO => format!("{value} Bytes"),
            _ => self.words.get(value as usize).map_or_else(|| value.to_string(), ToString::to_string),
        }
    }

    fn parse(&self, text: &str) -> Result<u32, ErrorRecord> {
        let named = (0..self.words.len() as u32)
            .chain([self.default])
            .find(|it| same_name(&self.in_words(*it), text));
        let number = text.to_ascii_lowercase().trim_end_matches(" bytes").parse().ok();
        named.or(number.filter(|it| self.words.is_empty() || *it < self.words.len() as u32)).ok_or_else(
            || {
                let values = if self.words.is_empty() {
                    "a number".to_owned()
                } else {
                    format!("one of {}", self.words.join(", "))
                };
                invalid_argument(
                    "PropertyValueUnfit",
                    &format!("{} does not accept the value '{text}'.", self.title),
                    &format!("Specify {values}."),
                )
            },
        )
    }
}

/// The VLAN of a virtual adapter is a setting of its switch, which the driver does not see.
pub(super) fn vlan_in_driver(world: &World, nic: NicId) -> u32 {
    let is_own =
        world.nics[nic].has_address() && world.nics[nic].switch.is_none() && world.switch_with(nic).is_none();
    if is_own { world.vlan_of(&Endpoint::Adapter(nic)) } else { 0 }
}

pub(super) fn set_vlan(run: &mut Invocation<'_>, nic: NicId, id: u32) -> Result<(), ErrorRecord> {
    let (adapter, is_on_switch) = (&run.world().nics[nic], run.world().switch_with(nic).is_some());
    match id {
        0 if is_on_switch || !adapter.has_address() => Ok(()),
        _ if is_on_switch => {
            let fact = format!(
                "The lab cannot set a VLAN in the driver of {}, which belongs to a virtual switch.",
                adapter.name
            );
            Err(ErrorRecord::gap("NotModelled", fact).hint("Use Set-VMNetworkAdapterVlan -ManagementOS."))
        }
        0 => edit_adapter(run, nic, AdapterChange::Vlan("".into())),
        _ => edit_adapter(run, nic, AdapterChange::Vlan(id.to_string().into())),
    }
}

fn set_adapter(run: &mut Invocation<'_>, adapter: &Listed) -> Result<(), ErrorRecord> {
    set_vlan(run, adapter.nic, run.count(VLAN.name).unwrap_or_default())?;
    pass_thru(run, adapter.nic)
}

/// A keyword begins with a star, so one that is unknown must not pass as a pattern without a match.
fn properties(run: &mut Invocation<'_>) -> Result<Vec<&'static Property>, ErrorRecord> {
    let is_by_title = run.value(TITLES.name).is_some();
    let (patterns, mut found) =
        (run.texts(if is_by_title { TITLES.name } else { KEYWORDS.name }), Vec::new());
    for pattern in &patterns {
        let before = found.len();
        for property in PROPERTIES {
            found.extend(
                is_like(run, if is_by_title { property.title } else { property.keyword }, pattern)?
                    .then_some(property),
            );
        }
        if found.len() == before {
            let error = not_found(
                format!("The adapters have no property '{pattern}'."),
                "Get-NetAdapterAdvancedProperty lists them.",
            );
            return Err(error.lacking("The lab models only a few driver properties."));
        }
    }
    Ok(if patterns.is_empty() && !run.cmdlet.changes { PROPERTIES.iter().collect() } else { found })
}

fn list(run: &mut Invocation<'_>, adapter: &Listed) -> Result<(), ErrorRecord> {
    for property in properties(run)? {
        if property.keyword != JUMBO {
            adapter.report_if_virtual(run);
        }
        let value = property.value(run.world(), adapter.nic);
        let object = driver_object(run.world(), adapter, "NetAdapterAdvancedProperty")
            .with("DisplayName", property.title)
            .with("DisplayValue", property.in_words(value))
            .with("RegistryKeyword", property.keyword)
            .with("RegistryValue", vec![value.to_string()]);
        run.emit(object);
    }
    Ok(())
}

fn set(run: &mut Invocation<'_>, adapter: &Listed) -> Result<(), ErrorRecord> {
    let (all, nic) = (properties(run)?, adapter.nic);
    let Some(text) =
        run.text(NUMBER.name).or(run.text(WORDS.name)).filter(|_| !all.is_empty()).map(str::to_owned)
    else {
        let remedy = "Specify -RegistryKeyword and -RegistryValue, or -DisplayName and -DisplayValue.";
        return Err(invalid_argument(
            "MissingMandatoryParameter",
            "The property or its value is missing.",
            remedy,
        ));
    };
    for property in all {
        let value = property.parse(&text)?;
        let stored =
            setting(&property.part(run.world(), nic), table::ADAPTER_PROPERTY.name, &value.to_string());
        match property.keyword {
            JUMBO => edit_adapter(run, nic, AdapterChange::Frame(value)),
            it if it == VLAN.name => set_vlan(run, nic, value),
            _ => edit_host(run, run.world().nics[nic].host, HostEdit::Store(stored)),
        }?;
    }
    if run.flag(PASSTHRU.name) { list(run, adapter) } else { Ok(()) }
}
