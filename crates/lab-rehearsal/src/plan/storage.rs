//! The kind of storage that the files show.

use lab_design::Storage;
use lab_import::inventory::{Field, Kind};

use super::draft::Draft;
use super::roles::root;

pub(super) const STORAGE: &str = "Storage";
pub(super) const CLUSTER_STORAGE: &str = r"C:\ClusterStorage";

impl<'a> Draft<'a> {
    /// The kind with the value that shows it. The strongest evidence comes first.
    pub(super) fn read_storage(&self) -> Option<(Storage, &'a Field)> {
        let inventory = &self.findings.inventory;
        let of_bus = |field: &'a Field| match field.value.to_string().replace(' ', "").to_lowercase().as_str()
        {
            "iscsi" => Some((Storage::Iscsi, field)),
            "fibrechannel" => Some((Storage::FibreChannel, field)),
            _ => None,
        };
        let bus = |kind, name| inventory.of(kind).find_map(|row| of_bus(row.field(name)?));
        // The bus may be that of a witness disk, so shares come before it.
        let share = || self.shares().first().map(|(_, field)| (Storage::SmbShare, *field));
        let network = || {
            let mut names = inventory.of(Kind::Network).filter_map(|row| row.field("name"));
            Some((Storage::Iscsi, names.find(|it| it.value.to_string().to_lowercase().contains("iscsi"))?))
        };
        let pool = inventory.storage_spaces_direct().map(|field| (Storage::SpacesDirect, field));
        pool.or_else(share)
            .or_else(|| bus(Kind::Host, "storageBus"))
            .or_else(|| bus(Kind::Drive, "bus"))
            .or_else(network)
    }

    /// The folder below `C:\ClusterStorage` of each VM that has its files there.
    pub(super) fn volumes_in_paths(&self) -> Vec<String> {
        let paths = self.findings.inventory.workloads().into_iter().filter_map(|it| it.paths().next());
        let folders = paths.filter_map(|(path, _)| root(path).rsplit_once('\\'));
        folders
            .filter(|(parent, _)| parent.eq_ignore_ascii_case(CLUSTER_STORAGE))
            .map(|it| it.1.to_owned())
            .collect()
    }

    /// The share of each VM that has its files on one, unless the cluster has shared volumes.
    pub(super) fn shares(&self) -> Vec<(&'a str, &'a Field)> {
        let inventory = &self.findings.inventory;
        if inventory.of(Kind::Volume).next().is_some() {
            return Vec::new();
        }
        let paths = inventory.workloads().into_iter().filter_map(|it| it.paths().next());
        paths.filter(|(path, _)| path.starts_with(r"\\")).map(|(path, field)| (root(path), field)).collect()
    }
}
