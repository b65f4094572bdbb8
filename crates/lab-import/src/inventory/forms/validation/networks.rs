//! A network is a line `Network: NAME`, a few settings, a table of its subnets and a table for each adapter.

use std::collections::BTreeSet;
use std::net::IpAddr;

use super::outline::{Block, Section, Table, Text, items};
use super::{Nodes, add, cell};
use crate::events::short_name;
use crate::inventory::forms::ParsedFile;
use crate::inventory::record::{Cell, key};

pub(super) fn read(sections: &[Section], nodes: &Nodes, parsed: &mut ParsedFile) {
    let mut subnets = BTreeSet::new();
    // Unlike the settings, the line with the name has no class.
    let is_name = |block: &Block| matches!(block, Block::Paragraph(line) if line.style.is_empty());
    for blocks in sections.iter().flat_map(|section| section.blocks.chunk_by(|_, next| !is_name(next))) {
        read_network(blocks, nodes, &mut subnets, parsed);
    }
    if !subnets.is_empty() {
        return;
    }
    // The test of the IP configuration gives adapters too, but no networks.
    for (node, table) in nodes.tables(sections) {
        let name = items(table).find(|(item, _)| item.words == "Adapter Name");
        let address = address(items(table).filter(|(item, _)| item.words == "IP Address").map(|row| row.1));
        if let Some(((_, name), address)) = name.zip(address) {
            let cells = adapter(&node.words, &name.words, name.at);
            add("interface", cells.into_iter().chain([cell("address", address)]), parsed);
        }
    }
}

fn read_network(
    blocks: &[Block],
    nodes: &Nodes,
    subnets: &mut BTreeSet<String>,
    parsed: &mut ParsedFile,
) -> Option<()> {
    let Block::Paragraph(line) = blocks.first()? else { return None };
    let name = line.words.split_once([':', '：'])?.1;
    let mut tables =
        blocks.iter().filter_map(|block| if let Block::Table(table) = block { Some(table) } else { None });
    let prefixes = tables.next()?;
    let (prefix, length) = items(prefixes)
        .filter(|(prefix, length)| {
            prefix.words.parse::<IpAddr>().is_ok() && length.words.parse::<u8>().is_ok()
        })
        .min_by_key(|(prefix, _)| prefix.words.contains(':'))?;
    let adapters: Vec<Vec<Cell>> = tables.filter_map(|table| interface(table, nodes)).collect();
    // Two tests may list the same network.
    if adapters.is_empty() || !subnets.insert(prefix.words.clone()) {
        return None;
    }
    let named = |title| Cell::titled(title).with(name, line.at);
    let role = blocks.iter().find_map(|block| role(block, parsed));
    add(
        "network",
        [named("name"), cell("address", prefix), cell("addressmask", length)].into_iter().chain(role),
        parsed,
    );
    for cells in adapters {
        add("interface", cells.into_iter().chain([named("network")]), parsed);
    }
    Some(())
}

fn role(block: &Block, parsed: &mut ParsedFile) -> Option<Cell> {
    let Block::Paragraph(line) = block else { return None };
    let role = match key(line.words.strip_prefix("Network Role:")?).as_str() {
        "enabled" | "clusterandclient" => "ClusterAndClient",
        "internal" | "clusteronly" => "Cluster",
        "disabled" | "none" => "None",
        _ => {
            let why =
                format!("'{:.60}' is not a known role; add the output of Get-ClusterNetwork", line.words);
            parsed.leave_out(line.at, &why);
            return None;
        }
    };
    Some(Cell::titled("role").with(role, line.at))
}

/// The first value is `NODE - ADAPTER`.
fn interface(table: &Table, nodes: &Nodes) -> Option<Vec<Cell>> {
    let mut values = items(table).map(|(_, value)| value);
    let first = values.next()?;
    let (node, name) = first.words.split_once(" - ").filter(|(node, _)| nodes.contains(node))?;
    let address = address(values).map(|address| cell("address", address));
    Some(adapter(node, name, first.at).into_iter().chain(address).collect())
}

/// Named as by Get-ClusterNetworkInterface.
fn adapter(node: &str, name: &str, at: usize) -> [Cell; 2] {
    [
        Cell::titled("name").with(&format!("{} - {name}", short_name(node)), at),
        Cell::titled("node").with(node, at),
    ]
}

/// Prefers IPv4, and skips the addresses that Windows gives itself.
fn address<'a>(values: impl Iterator<Item = &'a Text>) -> Option<&'a Text> {
    let is_assigned = |value: &&Text| match value.words.parse() {
        Ok(IpAddr::V4(address)) => !address.is_loopback() && !address.is_link_local(),
        Ok(IpAddr::V6(address)) => !address.is_loopback() && !address.is_unicast_link_local(),
        Err(_) => false,
    };
    values.filter(is_assigned).min_by_key(|value| value.words.contains(':'))
}
