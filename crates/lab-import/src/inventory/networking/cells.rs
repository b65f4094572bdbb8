//! Values that cmdlets spread over several properties, or wrap in other text.

use std::net::Ipv4Addr;

use crate::inventory::Kind;
use crate::inventory::record::{Cell, Record, key};

pub(super) const UPLINKS: &str = "netadapterinterfacedescriptions netadapterinterfacedescription";

type Derive = fn(&Record) -> Option<Cell>;

const ADAPTER: &[(&str, Derive)] = &[
    ("=addresses", addresses),
    ("=frame", frame_size),
    ("=memberstate", |it| it.get("operationalmode operationalstatus").filter(|_| it.has("team")).cloned()),
    ("=vlan", |it| it.get("vlanid").or_else(|| advanced_property(it, "vlanid")).map(first_word)),
    ("=mac", mac),
    ("=speed", vmware_speed),
];
const SWITCH: &[(&str, Derive)] = &[
    ("=embedded", embedded_teaming),
    ("=members", |it| it.get(UPLINKS).filter(|cell| !is_teamed(cell)).cloned()),
];
const VIRTUAL_ADAPTER: &[(&str, Derive)] =
    &[("=name", adapter_name), ("=vm", vm), ("=vlan", vlan), ("=isolation", isolation), ("=mac", mac)];

/// The record with the cells that the rules of its kind read. `None` if it says nothing of use.
pub(in crate::inventory) fn completed(kind: Kind, record: &Record) -> Option<Record> {
    let derived = match kind {
        Kind::Adapter => ADAPTER,
        Kind::Switch => SWITCH,
        Kind::VirtualAdapter => VIRTUAL_ADAPTER,
        _ => &[],
    };
    let cells =
        derived.iter().filter_map(|(title, derive)| Some(Cell { title: (*title).into(), ..derive(record)? }));
    let mut new = Record { hint: String::new(), cells: cells.collect() };
    let is_useless = match kind {
        Kind::Adapter => {
            new.cells.is_empty()
                && record.has("ipaddress registrykeyword displayvalue")
                && !record.has("linkspeed")
        }
        // Without its VM it would pass for an adapter of the host.
        Kind::VirtualAdapter => !new.has("=vm") && key(record.text("ismanagementos")) == "false",
        _ => false,
    };
    new.cells.extend(record.cells.iter().cloned());
    (!is_useless).then_some(new)
}

/// A row of RVTools' tab vNIC.
pub(in crate::inventory) fn is_vmware_adapter(record: &Record) -> bool {
    record.has("networkdevice") && record.has("speed") && record.has("host")
}

/// RVTools counts it in Mbps.
fn vmware_speed(record: &Record) -> Option<Cell> {
    let cell = record.get("speed").filter(|_| is_vmware_adapter(record))?;
    (!cell.text.contains(char::is_alphabetic)).then(|| cell_with_text(cell, &format!("{} Mbps", cell.text)))
}

fn cell_with_text(cell: &Cell, text: &str) -> Cell {
    Cell::default().with(text, cell.at)
}

/// `9014` of `{9014}`, of `9014 Bytes` and of a spreadsheet's `9014.0`.
fn first_word(cell: &Cell) -> Cell {
    cell_with_text(
        cell,
        cell.text.trim_matches(['{', '}']).split(' ').next().unwrap_or_default().trim_end_matches(".0"),
    )
}

/// The value in a row of Get-NetAdapterAdvancedProperty, whose table cuts the last column short.
fn advanced_property<'a>(record: &'a Record, keyword: &str) -> Option<&'a Cell> {
    let is_it = key(record.text("registrykeyword displayname")).starts_with(keyword);
    let whole = || record.get("registryvalue").filter(|cell| !cell.text.contains(['.', '…']));
    is_it.then(|| whole().or(record.get("displayvalue")))?
}

fn frame_size(record: &Record) -> Option<Cell> {
    let cell = first_word(record.get("jumbopacket").or_else(|| advanced_property(record, "jumbo"))?);
    Some(if cell.text == "Disabled" { cell_with_text(&cell, "1514") } else { cell })
}

/// The addresses of clustered roles are marked SkipAsSource.
fn addresses(record: &Record) -> Option<Cell> {
    let cell = record.get("ipaddress").filter(|_| key(record.text("skipassource")) != "true")?;
    let address = cell.text.parse().ok().filter(|it: &Ipv4Addr| !it.is_loopback() && !it.is_link_local())?;
    let bits = record.get("prefixlength").map(|bits| format!("/{}", bits.text)).unwrap_or_default();
    Some(cell_with_text(cell, &format!("{address}{bits}")))
}

fn mac(record: &Record) -> Option<Cell> {
    let cell = record.get("macaddress")?;
    let digits = key(&cell.text).to_uppercase();
    (digits.len() == 12 && digits != "000000000000").then(|| cell_with_text(cell, &digits))
}

fn is_teamed(uplink: &Cell) -> bool {
    uplink.text == "Teamed-Interface"
}

fn embedded_teaming(record: &Record) -> Option<Cell> {
    let shows_it = |cell: &&Cell| is_teamed(cell) || record.has("id") && cell.text.starts_with('{');
    let cell = record.get("netadapterinterfacedescription").filter(shows_it);
    Some(cell_with_text(cell.or(record.get("teamingmode loadbalancingalgorithm"))?, "True"))
}

/// ParentAdapter reads `VMInternalNetworkAdapter, Name = 'SMB1'` or `VMNetworkAdapter (Name = 'LAN', VMName = 'SQL1')`.
fn of_parent(record: &Record, before: &str) -> Option<Cell> {
    let parent = record.get("parentadapter")?;
    Some(cell_with_text(parent, parent.text.split_once(before)?.1.split_once('\'')?.0))
}

fn adapter_name(record: &Record) -> Option<Cell> {
    let named = record.get("vmnetworkadaptername name parentname").cloned();
    named
        .or_else(|| of_parent(record, "Name = '"))
        .or_else(|| Some(cell_with_text(record.get("vmname")?, "Network Adapter")))
}

fn vm(record: &Record) -> Option<Cell> {
    let name = record.get("vmname parentvmname").cloned().or_else(|| of_parent(record, "VMName = '"));
    name.filter(|_| key(record.text("ismanagementos")) != "true")
}

/// `0` for none, `30` for an access VLAN, or the native VLAN and the list of a trunk: `10 20-29`.
fn vlan(record: &Record) -> Option<Cell> {
    let access = record.get("accessvlanid vlanlist vlanid");
    let Some(mode) = record.get("operationmode mode") else { return access.map(first_word) };
    match key(&mode.text).as_str() {
        "untagged" | "0" => Some(cell_with_text(mode, "0")),
        "access" | "1" => access.map(first_word),
        "trunk" | "2" => {
            let (native, list) = match record.get("nativevlanid") {
                Some(native) => {
                    (native.text.as_str(), record.text("allowedvlanidliststring allowedvlanidlist"))
                }
                None => record.text("vlanlist").split_once(',')?,
            };
            Some(cell_with_text(mode, &format!("{native} {}", list.replace(['{', '}', ' '], ""))))
        }
        _ => Some(mode.clone()),
    }
}

/// Set-VMNetworkAdapterIsolation also tags frames, while Get-VMNetworkAdapterVlan goes on saying Untagged.
fn isolation(record: &Record) -> Option<Cell> {
    let is_vlan = matches!(&*key(record.text("isolationmode")), "vlan" | "3");
    record.get("defaultisolationid").filter(|id| is_vlan && id.text != "0").cloned()
}
