//! The names, sizes and rates that are edited in a part's menu.

use std::rc::Rc;

use lab_kernel::SimDuration;
use lab_units::text::{parse_bits_per_sec, parse_bytes, parse_nanos};
use lab_units::{BitsPerSec, Bytes, Name};
use lab_world::admin::Admin;
use lab_world::hardware::HardwareEdit;
use lab_world::sites::{Link, Order};
use lab_world::upkeep::edit::{Edit, HostEdit, VmEdit};
use lab_world::upkeep::{Upkeep, VmChange};
use lab_world::{Command, World};

use crate::gestures::on_host;
use crate::{Gesture, Part, Problem};

type Change = Rc<dyn Fn(&str) -> Result<Command, Problem>>;

#[derive(Clone)]
pub struct Field {
    pub label: &'static str,
    /// The present value, as it would be typed.
    pub value: String,
    change: Change,
}

impl PartialEq for Field {
    fn eq(&self, other: &Self) -> bool {
        (self.label, &self.value) == (other.label, &other.value)
    }
}

impl Field {
    fn text<C: Into<Command>>(label: &'static str, value: &Name, to: impl Fn(Name) -> C + 'static) -> Self {
        Self { label, value: value.to_string(), change: Rc::new(move |text| Ok(to(text.into()).into())) }
    }

    fn size<C: Into<Command>>(label: &'static str, value: Bytes, to: impl Fn(Bytes) -> C + 'static) -> Self {
        let change = move |text: &str| Ok(to(size(text)?).into());
        Self { label, value: lab_text::bytes_exact(value.0), change: Rc::new(change) }
    }

    fn rate<C: Into<Command>>(
        label: &'static str,
        value: BitsPerSec,
        to: impl Fn(BitsPerSec) -> C + 'static,
    ) -> Self {
        let change = move |text: &str| Ok(to(rate(text)?).into());
        Self { label, value: lab_text::rate_exact(value.0), change: Rc::new(change) }
    }

    /// The gesture of typing `text` into this field of `part`.
    pub fn set(&self, part: Part, text: &str) -> Gesture {
        let (change, text, was) = (self.change.clone(), text.trim().to_owned(), self.value.clone());
        let what = self.label.to_ascii_lowercase();
        Gesture::click(part, format!("Change the {what} from {was} to {text}"), move |lab| {
            if text != was {
                lab.give(change(&text)?)?;
            }
            Ok(format!("Changed the {what} from {was} to {text}."))
        })
    }
}

pub fn of(world: &World, part: Part) -> Vec<Field> {
    if !part.is_in(world) {
        return Vec::new();
    }
    match part {
        Part::Host(id) => vec![
            Field::text("Name", &world.hosts[id].name, move |to| HardwareEdit::RenameHost(id, to)),
            Field::size("Memory", world.hosts[id].memory, move |to| on_host(id, HostEdit::Memory(to))),
        ],
        Part::Port(id) if world.networks[world.nics[id].network].fabric.is_none() => {
            let (nic, host) = (&world.nics[id], world.nics[id].host);
            let name = Field::text("Name", &nic.name, move |to| on_host(host, HostEdit::RenameNic(id, to)));
            let address =
                Field::text("Address", &nic.address, move |to| on_host(host, HostEdit::Address(id, to)));
            vec![name, address]
        }
        Part::Switch(host, place) => {
            let name = world.hosts[host].switches[place].name.clone();
            vec![Field::text("Name", &name.clone(), move |to| {
                on_host(host, HostEdit::RenameSwitch(name.clone(), to))
            })]
        }
        Part::Network(id) => {
            let network = &world.networks[id];
            let name = Field::text("Name", &network.name, move |to| HardwareEdit::RenameNetwork(id, to));
            let subnet = Field::text("Subnet", &network.subnet, move |to| HardwareEdit::Subnet(id, to));
            let rate = Field::rate("Bandwidth", network.bandwidth, move |to| HardwareEdit::Bandwidth(id, to));
            if network.fabric.is_some() { vec![name, rate] } else { vec![name, subnet, rate] }
        }
        Part::Array(id) => vec![
            Field::text("Name", &world.arrays[id].name, move |to| HardwareEdit::RenameArray(id, to)),
            Field::size("Capacity", world.arrays[id].pool, move |to| HardwareEdit::Capacity(id, to)),
        ],
        Part::Lun(id) if !world.is_virtual_disk(id) => vec![
            Field::text("Name", &world.luns[id].name, move |to| HardwareEdit::RenameLun(id, to)),
            Field::size("Size", world.luns[id].size, move |to| HardwareEdit::LunSize(id, to)),
        ],
        Part::Vm(id) => {
            let (vm, dynamic) = (&world.vms[id], world.vms[id].config.dynamic);
            let rename = move |to| Command::Upkeep(Upkeep::Edit(Edit::Vm(id, VmEdit::Rename(to))));
            let resize = move |to| Command::Upkeep(Upkeep::Vm(id, VmChange::Memory(to, dynamic)));
            let writes =
                Field::rate("Disk writes", vm.disk_load, move |rate| Command::SetDiskLoad { vm: id, rate });
            let mut fields =
                vec![Field::text("Name", &vm.name, rename), Field::size("Memory", vm.memory, resize)];
            fields.extend(world.replication().map(|_| writes));
            fields
        }
        Part::SiteLink => {
            let link = world.replication().map(|it| it.link).unwrap_or_default();
            let change =
                move |text: &str| Ok(Order::SetLink(Link { round_trip: duration(text)?, ..link }).into());
            vec![
                Field::rate("Bandwidth", link.bandwidth, move |bandwidth| {
                    Order::SetLink(Link { bandwidth, ..link })
                }),
                Field { label: "Round trip", value: link.round_trip.to_string(), change: Rc::new(change) },
            ]
        }
        Part::Cluster(id) if world.clusters.contains(id) => {
            let lab = world.about(Some(id)).into_owned();
            let rename = move |to| lab.address(Command::Admin(Admin::RenameCluster(to)));
            vec![Field::text("Name", &world.clusters[id].name, rename)]
        }
        _ => Vec::new(),
    }
}

/// Reads a size such as `500GB`, or `2,000 GB` as the page prints it.
pub fn size(text: &str) -> Result<Bytes, Problem> {
    let size = parse_bytes(&text.replace(',', "")).filter(|_| !has_decimal_comma(text) && !lacks_unit(text));
    size.ok_or_else(|| invalid(text, "a size such as 500GB"))
}

pub fn rate(text: &str) -> Result<BitsPerSec, Problem> {
    parse_bits_per_sec(text)
        .filter(|_| !lacks_unit(text))
        .ok_or_else(|| invalid(text, "a rate such as 1Gbps"))
}

pub fn duration(text: &str) -> Result<SimDuration, Problem> {
    let nanos = parse_nanos(&text.replace(' ', "")).filter(|_| !lacks_unit(text));
    nanos.map(SimDuration::from_nanos).ok_or_else(|| invalid(text, "a time such as 5ms"))
}

/// Nobody means 400 bytes, or 1,000 bits per second.
fn lacks_unit(text: &str) -> bool {
    text.trim().replace(',', "").parse::<u16>().is_ok_and(|it| it > 0)
}

/// True if a comma cannot be one between thousands.
fn has_decimal_comma(text: &str) -> bool {
    let is_three_digits = |group: &str| group.bytes().take_while(u8::is_ascii_digit).count() == 3;
    text.trim().split_once(',').is_some_and(|(first, rest)| {
        !matches!(first.parse(), Ok(1..=999_u16)) || !rest.split(',').all(is_three_digits)
    })
}

/// For a text that is not what a field needs.
pub fn invalid(text: &str, wanted: &str) -> Problem {
    match text.trim() {
        "" => Problem::new(format!("Enter {wanted}."), ""),
        text => Problem::new(format!("'{text}' is not {wanted}."), ""),
    }
}
