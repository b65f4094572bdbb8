//! The groups that Windows makes for itself. Their names are translated, so types and resources decide first.

use super::fields::guid;
use super::{Inventory, Kind, Row};

const TYPES: &str = "Cluster CoreCluster AvailableStorage Temporary ClusterSharedVolume SharedVolume \
    ClusterStoragePool StoragePool VMReplicaBroker VMReplicaCoordinator TaskScheduler ClusterUpdateAgent \
    ClusterAwareUpdating ScaleoutCluster StorageReplica CrossClusterOrchestrator InfrastructureFileServer CoreSddc \
    UserManager KeyValueStoreManager";
const CORE_RESOURCE_TYPES: [&str; 5] = [
    "File Share Witness",
    "File Share Quorum Witness",
    "Cloud Witness",
    "Storage QoS Policy Manager",
    "Virtual Machine Cluster WMI",
];
const RESOURCE_TYPES: [&str; 6] = [
    "Storage Pool",
    "ClusterAwareUpdatingResource",
    "SDDC Management",
    "Task Scheduler",
    "User Manager",
    "Virtual Machine Replication Broker",
];
const CORE_NAMES: &[&str] = &[
    "Cluster Group",
    "Clustergruppe",
    "Groupe du cluster",
    "Groupe de clusters",
    "Grupo de clústeres",
    "Grupo de Clusters",
    "Gruppo cluster",
    "Clustergroep",
    "Grupa klastra",
    "Группа кластера",
    "Кластерная группа",
    "クラスター グループ",
    "群集组",
    "叢集群組",
    "클러스터 그룹",
];
const NAMES: &[&str] = &[
    "Available Storage",
    "Verfügbarer Speicher",
    "Stockage disponible",
    "Almacenamiento disponible",
    "Armazenamento Disponível",
    "Archiviazione disponibile",
    "Beschikbare opslag",
    "Dostępny magazyn",
    "Доступное хранилище",
    "使用可能記憶域",
    "使用可能な記憶域",
    "可用存储",
    "可用存放裝置",
    "사용 가능한 저장소",
    "사용 가능한 스토리지",
    "SDDC Group",
    "User Manager Group",
    "Cloud Management",
];

impl Inventory {
    /// `Cluster Group`, in any language.
    pub(crate) fn is_core_name(name: &str) -> bool {
        is_among(name, CORE_NAMES)
    }

    /// The group that holds the cluster's name and its witness.
    pub fn core_group(&self) -> Option<&Row> {
        let by_resource = self.of(Kind::Resource).find(|it| CORE_RESOURCE_TYPES.contains(&it.text("type")));
        self.of(Kind::Group).find(|group| match group.text("type") {
            "" => {
                let name = group.text("name");
                is_among(name, CORE_NAMES) || by_resource.is_some_and(|it| it.text("group") == name)
            }
            kind => matches!(kind, "Cluster" | "CoreCluster"),
        })
    }

    /// Whether Windows gives this name to a disk. In a log, a shared volume moves and fails like a role.
    pub fn is_disk_name(name: &str) -> bool {
        super::kinds::is_disk_name(name)
    }

    /// `Gold`, if the disk is `Cluster Virtual Disk (Gold)`. A name such as `Cluster Virtual Disk 2` is returned whole.
    pub fn virtual_disk_name(disk: &str) -> Option<&str> {
        let rest = disk.strip_prefix("Cluster Virtual Disk")?;
        Some(rest.strip_prefix(" (").and_then(|it| it.strip_suffix(')')).unwrap_or(disk))
    }

    /// Whether Windows gives this name to a group of its own. Those of pools and shared volumes are named by a GUID,
    /// and the cloud agent of Azure Local by `ca-` and a GUID.
    pub fn is_built_in_name(name: &str) -> bool {
        Self::is_core_name(name)
            || is_among(name, NAMES)
            || name.starts_with("Azure Stack HCI ")
            || name.starts_with("Azure ") && name.ends_with(" Cluster Group")
            || guid(name.strip_prefix("ca-").unwrap_or(name)).is_some()
    }
}

pub(super) fn is_built_in(group: &Row, resources: &[&Row]) -> bool {
    let holds = |types: &[&str]| resources.iter().any(|it| types.contains(&it.text("type")));
    let kind = group.text("type");
    if kind == "VirtualMachine" || holds(&["Virtual Machine"]) {
        return false;
    }
    group.truth("core") == Some(true)
        || TYPES.split(' ').any(|known| known.eq_ignore_ascii_case(kind))
        || holds(&CORE_RESOURCE_TYPES)
        || holds(&RESOURCE_TYPES)
        || Inventory::is_built_in_name(group.text("name"))
}

/// Export-Csv saves every letter outside ASCII as `?`. A name that has lost all its letters could be anything.
fn is_among(name: &str, names: &[&str]) -> bool {
    let is_damaged = name.contains('?') && name.contains(char::is_alphabetic);
    names.iter().any(|known| {
        known.eq_ignore_ascii_case(name)
            || is_damaged && known.replace(|letter: char| !letter.is_ascii(), "?") == name
    })
}
