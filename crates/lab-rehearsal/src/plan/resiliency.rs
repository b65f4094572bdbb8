//! The entries for the layout of a volume of Storage Spaces Direct (facts: s2d §3).

use lab_design::disk_name;
use lab_import::inventory::{Kind, Row};
use lab_world::spaces::Resiliency::{self, *};
use lab_world::spaces::Volume;

use super::draft::{Draft, read_size, read_text, read_with};

/// Each choice with its tiers.
pub(super) const LAYOUTS: [(&str, &[Resiliency]); 9] = [
    ("Two-way mirror", &[TwoWayMirror]),
    ("Three-way mirror", &[ThreeWayMirror]),
    ("Single parity", &[SingleParity]),
    ("Dual parity", &[DualParity]),
    ("Mirror-accelerated parity", &[ThreeWayMirror, DualParity]),
    ("Nested mirror", &[NestedMirror]),
    ("Nested parity", &[NestedParity]),
    ("Nested mirror-accelerated parity", &[NestedMirror, NestedParity]),
    ("Simple", &[Simple]),
];

fn resiliency(row: &Row, nodes: usize) -> Option<Resiliency> {
    Some(match (row.text("resiliency"), row.text("redundancy"), row.text("copies")) {
        ("Simple", ..) => Simple,
        ("Mirror", "3", _) | ("Mirror", _, "4") => NestedMirror,
        ("Mirror", "2", _) | ("Mirror", _, "3") => ThreeWayMirror,
        ("Mirror", "1", _) | ("Mirror", _, "2") => TwoWayMirror,
        ("Parity", _, "2") => NestedParity,
        ("Parity", "1", _) if nodes == 2 => NestedParity,
        ("Parity", "1", _) => SingleParity,
        ("Parity", "2", _) => DualParity,
        _ => return None,
    })
}

impl<'a> Draft<'a> {
    pub(super) fn volumes_of_virtual_disks(&self) -> Vec<String> {
        let names = self.column(Kind::VirtualDisk, "name").into_iter().filter(|it| it != Volume::HISTORY);
        names.map(|name| format!("Cluster Virtual Disk ({name})")).collect()
    }

    pub(super) fn virtual_disk(&self, volume: &str) -> Option<&'a Row> {
        let by_folder =
            || self.row(Kind::VirtualDisk, self.row(Kind::Volume, volume)?.text("path").rsplit('\\').next()?);
        self.row(Kind::VirtualDisk, disk_name(volume)).or_else(by_folder)
    }

    pub(super) fn add_resiliency(&mut self, disk: Option<&'a Row>, nodes: usize) {
        let tiers = disk.map(|disk| self.tiers_of(disk)).unwrap_or_default();
        let first = tiers.first().copied();
        let kinds: Option<Vec<_>> = tiers.iter().map(|tier| resiliency(tier, nodes)).collect();
        let word = kinds.map(|kinds| match LAYOUTS.iter().find(|it| it.1 == kinds) {
            Some((word, _)) => word.to_string(),
            None => kinds.iter().map(|it| it.name()).collect::<Vec<_>>().join(" with "),
        });
        let is_parity = first.is_some_and(|it| it.text("resiliency") == "Parity");
        let usual = match nodes {
            ..=2 => "Two-way mirror",
            3 if is_parity => "Single parity",
            _ if is_parity => "Dual parity",
            _ => "Three-way mirror",
        };
        let read = read_with(first, "resiliency", &|_| word.clone());
        self.add(
            "Resiliency",
            read,
            &LAYOUTS.map(|it| it.0),
            usual,
            "this is the default for this number of nodes",
        );
        self.add_if_known("Mirror size", read_size(first.filter(|_| tiers.len() > 1), "sizeBytes"), &[]);
        self.add_if_known("Columns", read_text(first.filter(|_| !is_parity), "columns"), &[]);
        if !is_parity && first.and_then(|it| it.field("columns")).is_none() {
            self.leave_out("Mirrors whose NumberOfColumns is not in the files get the default, so a repair may wait for a new drive where the real one would not.".into());
        }
        self.add_if_known("Provisioning", read_text(disk, "provisioning"), &["Fixed", "Thin"]);
    }

    /// The mirror first; the disk itself if it has none. Windows names a tier after its disk and its template.
    fn tiers_of(&self, disk: &'a Row) -> Vec<&'a Row> {
        let mut tiers = self.rows(Kind::Tier);
        tiers.retain(|tier| match tier.text("virtualDisk") {
            "" => tier.text("name").rsplit_once(['-', '_']).is_some_and(|it| it.0 == disk.text("name")),
            name => name == disk.text("name"),
        });
        tiers.sort_by_key(|tier| tier.text("resiliency") == "Parity");
        if tiers.is_empty() { vec![disk] } else { tiers }
    }
}
