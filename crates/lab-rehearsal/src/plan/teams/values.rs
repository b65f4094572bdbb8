//! Rates, VLANs and addresses as people write them.

use std::net::Ipv4Addr;

use lab_import::inventory::{Field, Row};
use lab_units::{BitsPerSec, Name};
use lab_world::converged::vlan_ids;

use super::limits::LIMITS;
use crate::plan::draft::{Readings, read_field, read_with};
use crate::plan::values::split_list;

/// Whether a value fits, and what would. `None` if the label is not about networks.
pub(in crate::plan) fn check(label: &str, value: &str) -> Option<(bool, &'static str)> {
    let is_in = |low: u32, high| value.parse().is_ok_and(|number| (low..=high).contains(&number));
    let is_name = |name: &str| Name::from(name).is_usable();
    Some(match label {
        "Speed" => (parse_rate(value).is_some_and(|it| it.0 >= 1_000_000), "a rate from 1 Mbps to 1000 Gbps"),
        _ if ["Minimum", "Maximum"].contains(&label) || LIMITS.contains(&label) => {
            (parse_rate(value).is_some(), "a rate of up to 1000 Gbps, or 0 for none")
        }
        "Weight" => (is_in(0, 100), "a number from 0 to 100"),
        "Frame size" => (is_in(1_514, 9_614), "a number of bytes from 1514 to 9614"),
        "SMBBandwidthLimitFactor" => (is_in(1, 10_000), "a number from 1 to 10000"),
        "Address" => (value.parse::<Ipv4Addr>().is_ok(), "an IPv4 address such as 10.0.1.11"),
        "Port VLANs" => (
            value.eq_ignore_ascii_case("All") || vlan_ids(value).is_some(),
            "All, or a list such as 10,20-29",
        ),
        "VLAN" => (
            is_vlan(value),
            "a number from 0 (none) to 4094, or a trunk's native VLAN and list, as in 1 20-29",
        ),
        "Members" => (
            (1..=32).contains(&split_list(value).count()) && split_list(value).all(is_name),
            "the names of 1 to 32 ports, separated by commas",
        ),
        "Team member" | "Standby" | "Virtual switch" => (is_name(value), "1 to 64 characters long"),
        _ => return None,
    })
}

fn is_vlan(text: &str) -> bool {
    let (own, list) = text.split_once(' ').unwrap_or((text, "0"));
    Name::from(text).is_usable() && own.parse().is_ok_and(|id: u32| id <= 4_094) && vlan_ids(list).is_some()
}

/// `2.5 Gbps`. Only zero needs no unit.
pub(in crate::plan) fn parse_rate(text: &str) -> Option<BitsPerSec> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let power = ["bps", "Kbps", "Mbps", "Gbps"].iter().position(|it| it.eq_ignore_ascii_case(unit));
    let places = 3 * power.or((text == "0").then_some(0))?;
    let (whole, part) = number.trim().split_once('.').unwrap_or((number.trim(), ""));
    let bits = format!("{whole}{part:0<places$}").parse().ok().map(BitsPerSec)?;
    (!whole.is_empty() && part.len() <= places && bits <= BitsPerSec::giga(1_000)).then_some(bits)
}

pub(in crate::plan) fn read_rate(row: Option<&Row>, name: &str) -> Readings {
    read_with(row, name, &|text| text.parse().ok().filter(|bits| *bits > 0).map(lab_text::rate_exact))
}

pub(super) fn read_unless_zero(field: Option<&Field>) -> Readings {
    read_field(field, &|text| (text != "0").then(|| text.into()))
}

/// Only jumbo frames. Some drivers leave the header out of the size.
pub(super) fn read_frame(row: Option<&Row>) -> Readings {
    read_with(row, "frameBytes", &|text| match text.parse().ok()? {
        ..=1_522_u64 => None,
        9_000..=9_022 => Some("9014".into()),
        _ => Some(text.into()),
    })
}
