//! Values as people write them, and which of them the lab can take.

use std::net::Ipv4Addr;

use lab_cluster::{Property, RuleType, Setting, host_rules};
use lab_units::{Bytes, Name, WindowsVersion};

use super::dynamic_memory::{MAXIMUM, MINIMUM, STARTUP};
use super::{DISK, Entry, OTHER_VOLUMES, RESERVE, VMS, processors};

/// Without 2008, which has no shared volumes.
pub(super) const VERSIONS: [WindowsVersion; 7] = {
    let [_, later @ ..] = WindowsVersion::ALL;
    later
};
/// In the order of `WitnessKind::ALL`.
pub(super) const WITNESSES: [&str; 5] = ["None", "Disk", "File share", "Cloud", "Disk only"];
pub(super) const PRIORITIES: [(&str, u32); 4] =
    [("High", 3_000), ("Medium", 2_000), ("Low", 1_000), ("No auto start", 0)];

/// A host's name without its domain. An address stays whole.
pub(super) fn short_name(host: &str) -> &str {
    let host = host.trim();
    host.split_once('.').filter(|_| host.parse::<Ipv4Addr>().is_err()).map_or(host, |(name, _)| name.trim())
}

pub(crate) fn is_same_host(one: &str, other: &str) -> bool {
    Name::from(short_name(one)).is(short_name(other))
}

/// `64 GB`, `2.5 GB`, `512 MB`.
pub(crate) fn size_text(size: Bytes) -> String {
    lab_text::bytes_editable(size.0)
}

/// A bare number is in GB. Three decimals are refused, since `1,024` is ambiguous.
pub(super) fn parse_size(text: &str) -> Option<Bytes> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let megabytes: u64 = match unit.to_ascii_uppercase().as_str() {
        "MB" => 1,
        "GB" | "" => 1 << 10,
        "TB" => 1 << 20,
        _ => return None,
    };
    let (whole, part) = number.trim().split_once(['.', ',']).unwrap_or((number.trim(), ""));
    let hundredths: u64 = format!("{whole}{part:0<2}").parse().ok().filter(|_| part.len() <= 2)?;
    (hundredths.checked_mul(megabytes)? / 100).checked_mul(1 << 20).map(Bytes)
}

pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|name| !name.is_empty())
}

/// Reads `Apart (DifferentNode)`.
pub(super) fn parse_rule(text: &str) -> Option<(Name, RuleType)> {
    let (name, kind) = text.strip_suffix(')')?.rsplit_once('(')?;
    let kind = match kind.to_ascii_lowercase().as_str() {
        "samenode" => RuleType::SameNode,
        "differentnode" => RuleType::DifferentNode,
        "samefaultdomain" => RuleType::SameFaultDomain,
        "differentfaultdomain" => RuleType::DifferentFaultDomain,
        _ => return None,
    };
    Some((Name::from(name.trim()), kind)).filter(|rule| rule.0.is_usable())
}

fn size_range(entry: &Entry) -> Option<(Bytes, Bytes)> {
    let most = Bytes::gib(64 * 1_024);
    Some(match entry.label {
        "Memory" if entry.section == VMS => (Bytes::mib(32), lab_world::MAX_VM_MEMORY),
        DISK => (Bytes::ZERO, Bytes::gib(4_096 * 1_024)),
        STARTUP | MINIMUM | MAXIMUM => (Bytes::mib(32), most),
        "Memory" | "Size" => (Bytes::gib(1), most),
        "Used space" | RESERVE => (Bytes::ZERO, most),
        "Mirror size" => (Bytes::mib(256), most),
        _ => return None,
    })
}

/// The lab's limit, if the value is a size above it.
pub(super) fn exceeded_limit(entry: &Entry, value: &str) -> Option<String> {
    let (_, most) = size_range(entry)?;
    (parse_size(value)? > most).then(|| size_text(most))
}

/// The value in its usual spelling, or a sentence that says which values are valid.
pub(super) fn validate(entry: &Entry, choices: &[&str], value: &str) -> Result<String, String> {
    let value = value.trim();
    if choices.contains(&value) {
        return Ok(value.into());
    }
    let name = Name::from(value);
    if let Some(choice) = choices.iter().find(|choice| name.is(choice)) {
        return Ok(choice.to_string());
    }
    let as_typed = |fits: bool| fits.then(|| value.to_owned());
    if let Some((low, high)) = size_range(entry).filter(|_| choices.is_empty()) {
        let fitting = parse_size(value).filter(|size| (low..=high).contains(size));
        return fitting.map(size_text).ok_or_else(|| {
            must_be(entry, &format!("a size from {} to {}", size_text(low), size_text(high)))
        });
    }
    if let Some((fits, wanted)) = super::teams::check(entry.label, value).filter(|_| choices.is_empty()) {
        return as_typed(fits).ok_or_else(|| must_be(entry, wanted));
    }
    let (taken, wanted) = match entry.label {
        _ if !choices.is_empty() => (None, format!("one of {}", choices.join(", "))),
        "Drives" | "Cache drives" => (
            as_typed(super::drives::parse(value).is_some_and(|it| !it.is_empty() || entry.label != "Drives")),
            "a list such as 4 x 2 TB SSD, 8 x 6 TB HDD, with up to 64 drives of 4 GB to 256 TB".into(),
        ),
        "Affinity rules" => (
            as_typed(split_list(value).all(|rule| parse_rule(rule).is_some())),
            "a list such as Apart (DifferentNode), Together (SameNode)".into(),
        ),
        "Subnet" => (as_typed(is_subnet(value)), "an IPv4 subnet such as 10.0.1.0/24".into()),
        "Name"
        | "Role name"
        | "Site"
        | "Rack"
        | "Preferred site"
        | "Witness path"
        | "Group set"
        | "Starts after set"
        | processors::MODEL => (as_typed(name.is_usable()), "1 to 64 characters long".into()),
        "Anti-affinity" | "Preferred owners" | "Possible owners" | "Migration networks" | OTHER_VOLUMES => (
            as_typed(split_list(value).all(|name| Name::from(name).is_usable())),
            "names of up to 64 characters, separated by commas".into(),
        ),
        label => {
            let (low, high) = bounds(label);
            let fits = value.parse().is_ok_and(|number: u32| (low..=high).contains(&number));
            (as_typed(fits), format!("a number from {low} to {high}"))
        }
    };
    taken.ok_or_else(|| must_be(entry, &wanted))
}

fn bounds(label: &str) -> (u32, u32) {
    let properties = Property::ALL.into_iter().map(|it| (it.name(), it.bounds()));
    let settings = Setting::ALL.into_iter().map(|it| (it.name(), it.bounds()));
    let of_sets = ["StartupCount", "StartupDelay"].map(|name| (name, (0, u32::MAX)));
    properties.chain(settings).chain(of_sets).find(|it| it.0 == label).map_or((1, 2_048), |it| it.1)
}

pub(super) fn version_of_build(build: &str) -> Option<String> {
    let build: i64 = build.parse().ok()?;
    // A service pack changes the last digit.
    let version =
        VERSIONS.into_iter().rfind(|version| i64::from(host_rules(*version).build) / 10 <= build / 10);
    Some(version.unwrap_or(WindowsVersion::Ws2008).to_string())
}

pub(super) fn parse_version(text: &str) -> Option<WindowsVersion> {
    WindowsVersion::ALL.into_iter().find(|version| version.to_string() == text)
}

fn must_be(entry: &Entry, wanted: &str) -> String {
    format!("{} of {} must be {wanted}.", entry.label, entry.thing)
}

fn is_subnet(text: &str) -> bool {
    text.split_once('/').is_some_and(|(address, bits)| {
        address.parse::<Ipv4Addr>().is_ok() && bits.parse().is_ok_and(|bits: u8| (8..=30).contains(&bits))
    })
}
