//! How the adapters, teams and virtual switches of a host belong together.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use crate::inventory::{Field, Inventory, Kind, Row};

/// Far more than a host has. Rows are compared with each other, so their number needs a limit.
const MOST_ROWS: usize = 256;

/// The rows of one host.
#[derive(Clone, Debug)]
pub struct Wiring<'a> {
    /// Empty if the files do not name the host.
    pub node: &'a str,
    rows: Vec<&'a Row>,
}

/// An adapter under a team or a virtual switch.
#[derive(Clone, Copy, Debug)]
pub struct Member<'a> {
    /// Its description, if no file gives its name.
    pub name: &'a str,
    pub adapter: Option<&'a Row>,
}

/// What can have an address: a virtual adapter of the host, an LBFO team without a switch, or a plain adapter.
#[derive(Clone, Copy, Debug)]
pub struct HostInterface<'a> {
    pub name: &'a str,
    /// [`Kind::VirtualAdapter`], [`Kind::Team`] or [`Kind::Adapter`].
    pub kind: Kind,
    pub row: &'a Row,
    /// What Get-NetAdapter and its relatives say about it.
    pub adapter: Option<&'a Row>,
}

impl Inventory {
    /// One for each host whose adapters, teams, switches or limits the files show.
    pub fn wirings(&self) -> Vec<Wiring<'_>> {
        let mut all = self.whole_wirings();
        all.iter_mut().for_each(|wiring| wiring.rows.truncate(MOST_ROWS));
        all
    }

    /// A sentence for each host of which [`Self::wirings`] leaves rows out.
    pub(crate) fn wirings_cut_short(&self) -> Vec<String> {
        let sentence = |Wiring { node, rows }: Wiring<'_>| {
            let (host, count) = (if node.is_empty() { "one host" } else { node }, rows.len());
            format!(
                "Only the first {MOST_ROWS} of the {count} adapters, teams and switches of {host} are checked and used; remove the unused ones from the files."
            )
        };
        self.whole_wirings().into_iter().filter(|it| it.rows.len() > MOST_ROWS).map(sentence).collect()
    }

    fn whole_wirings(&self) -> Vec<Wiring<'_>> {
        let mut all = BTreeMap::new();
        let of_hosts = self.rows.iter().filter(|row| row.kind.is_networking() && row.field("vm").is_none());
        for row in of_hosts.filter(|row| row.full_text("name").is_some()) {
            let node = row.text("node");
            let wiring = all.entry(node.to_lowercase()).or_insert(Wiring { node, rows: Vec::new() });
            wiring.rows.push(row);
        }
        all.into_values().collect()
    }
}

impl<'a> Wiring<'a> {
    pub fn of(&self, kind: Kind) -> impl Iterator<Item = &'a Row> {
        self.rows.iter().copied().filter(move |row| row.kind == kind)
    }

    pub fn named(&self, kind: Kind, name: &str) -> Option<&'a Row> {
        self.of(kind).find(|row| row.text("name").eq_ignore_ascii_case(name))
    }

    pub fn external_switches(&self) -> impl Iterator<Item = &'a Row> {
        self.of(Kind::Switch).filter(|it| !is_inside_host(it))
    }

    /// The LBFO teams, then the switches with embedded teaming.
    pub fn teams(&self) -> impl Iterator<Item = &'a Row> {
        self.of(Kind::Team).chain(self.external_switches().filter(|it| it.truth("embedded") == Some(true)))
    }

    /// True if it has a team, or several adapters of its own on one virtual switch.
    pub fn is_converged(&self) -> bool {
        self.teams().next().is_some()
            || self.external_switches().any(|it| it.is_on_lbfo() || self.adapters_on(it).count() > 1)
    }

    /// The host's own adapters on a virtual switch.
    pub fn adapters_on(&self, switch: &Row) -> impl Iterator<Item = &'a Row> {
        self.of(Kind::VirtualAdapter).filter(|it| it.text("switch").eq_ignore_ascii_case(switch.text("name")))
    }

    /// Of a team or a switch. Empty if the files do not list them all.
    pub fn members(&self, of: &'a Row) -> Vec<Member<'a>> {
        if of.field("members").is_none_or(|list| list.is_cut) {
            let is_in_it = |it: &&Row| it.text("team") == of.text("name") && it.field("memberMode").is_some();
            let adapters = self.of(Kind::Adapter).filter(|_| of.kind == Kind::Team).filter(is_in_it);
            return adapters.map(|it| Member { name: it.text("name"), adapter: Some(it) }).collect();
        }
        let member = |text: &'a String| {
            let adapter = self.named(Kind::Adapter, text).or_else(|| self.described_as(text));
            Member { name: adapter.map_or(text, |it| it.text("name")), adapter }
        };
        of.list("members").iter().take(MOST_ROWS).map(member).collect()
    }

    /// Get-NetAdapter shortens a description in the middle, and keeps its number: `Mellanox Conn...#2`.
    fn described_as(&self, whole: &str) -> Option<&'a Row> {
        let number = whole.rfind('#').map_or("", |at| &whole[at..]);
        let mut fitting = self.of(Kind::Adapter).filter(|it| {
            let shown = it.text("description");
            let parts = shown.split_once("...").or(shown.split_once('…'));
            parts.map_or(shown == whole, |(start, end)| whole.starts_with(start) && end.trim() == number)
        });
        fitting.next().filter(|_| fitting.next().is_none())
    }

    /// The LBFO team that a virtual switch is bound to.
    pub fn team_under(&self, switch: &'a Row) -> Option<&'a Row> {
        let [description] = switch.list("members") else { return None };
        let mut teams = self.of(Kind::Team);
        match self.described_as(description).map(|it| it.text("name")) {
            Some(name) => {
                teams.find(|it| it.text("name") == name || it.list("interfaces").contains(&name.into()))
            }
            None => teams.next().filter(|_| switch.is_on_lbfo() && teams.next().is_none()),
        }
    }

    pub fn interfaces(&self) -> Vec<HostInterface<'a>> {
        let new =
            |row: &'a Row, adapter| HostInterface { name: row.text("name"), kind: row.kind, row, adapter };
        let mut all: Vec<_> = self.of(Kind::VirtualAdapter).map(|it| new(it, self.in_windows(it))).collect();
        let taken: Vec<_> = self.external_switches().filter_map(|it| self.team_under(it)).collect();
        for team in self.of(Kind::Team).filter(|team| !taken.contains(team)) {
            let name = team.list("interfaces").first().map_or(team.text("name"), String::as_str);
            all.push(new(team, self.named(Kind::Adapter, name)));
        }
        for adapter in self.of(Kind::Adapter) {
            let plain = new(adapter, Some(adapter));
            match plain.name.strip_prefix("vEthernet (").and_then(|it| it.strip_suffix(')')) {
                _ if all.iter().any(|it| it.adapter == plain.adapter) => (),
                Some(name) => all.push(HostInterface { name, kind: Kind::VirtualAdapter, ..plain }),
                None => all.extend(adapter.field("addresses").map(|_| plain)),
            }
        }
        all.retain(|it| {
            let switch = it.row.field("switch").map_or(it.name, |_| it.row.text("switch"));
            it.kind != Kind::VirtualAdapter || !self.named(Kind::Switch, switch).is_some_and(is_inside_host)
        });
        all
    }

    /// The adapter may have been renamed in Windows. A member of the team may have the same MAC address.
    fn in_windows(&self, adapter: &Row) -> Option<&'a Row> {
        let (name, mac) = (adapter.text("name"), adapter.text("mac"));
        let is_virtual =
            |it: &&Row| it.field("description").is_none() || it.text("description").contains("Hyper-V");
        let is_it = |it: &&Row| it.text("name") == name || !mac.is_empty() && it.text("mac") == mac;
        let is_guests = |it: &&Row| it.text("description").starts_with("Microsoft Hyper-V Network");
        self.named(Kind::Adapter, &format!("vEthernet ({name})"))
            .or_else(|| self.of(Kind::Adapter).filter(|it| is_virtual(it) && !is_guests(it)).find(is_it))
    }
}

fn is_inside_host(switch: &Row) -> bool {
    matches!(switch.text("type"), "Internal" | "Private")
}

impl Row {
    /// True for a virtual switch that is bound to the driver of LBFO teams.
    pub fn is_on_lbfo(&self) -> bool {
        self.list("members").iter().any(|description| description.contains("Multiplex"))
    }

    /// The VLAN of an adapter, by whichever cmdlet it was set.
    pub fn vlan(&self) -> Option<&Field> {
        self.field("isolationVlan").or(self.field("vlan"))
    }
}

impl<'a> Member<'a> {
    /// The value that shows that it carries no traffic.
    pub fn failure(&self) -> Option<&'a Field> {
        let is_bad = |it: &&Field| {
            matches!(&*it.value.to_string(), "Failed" | "Disconnected" | "Disabled" | "Not Present")
        };
        ["link", "memberState"].into_iter().filter_map(|name| self.adapter?.field(name)).find(is_bad)
    }
}

impl<'a> HostInterface<'a> {
    /// Its first address.
    pub fn address(&self) -> Option<Ipv4Addr> {
        self.adapter?.list("addresses").first()?.split('/').next()?.parse().ok()
    }

    /// The subnet of the first address, as in `10.0.1.0/24`.
    pub fn subnet(&self) -> Option<String> {
        let bits: u32 = self.adapter?.list("addresses").first()?.split_once('/')?.1.parse().ok()?;
        let mask = u32::MAX.checked_shl(32_u32.checked_sub(bits)?)?;
        Some(format!("{}/{bits}", self.address()? & Ipv4Addr::from(mask)))
    }

    /// Only Hyper-V knows the VLAN of a virtual adapter.
    pub fn vlan(&self) -> Option<&'a Field> {
        match self.kind {
            Kind::VirtualAdapter => self.row.vlan().filter(|_| self.row.kind == self.kind),
            _ => self.adapter?.vlan(),
        }
    }
}
