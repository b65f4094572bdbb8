//! Joins the cluster's roles with Hyper-V's VMs. A role need not have the name of its VM, and may hold several.

use crate::MOST_NODES;
use std::collections::BTreeMap;

use super::built_in::is_built_in;
use super::record::is_cut;
use super::{Field, Inventory, Kind, Row};

/// Parts of the types of resources that show a role to be a service.
const SERVICES: [&str; 6] =
    ["SQL Server", "File Server", "Generic ", "DHCP", "Transaction Coordinator", "iSCSI Target"];

/// A VM with its role, or either alone. Windows' own groups are not workloads.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Workload<'a> {
    pub role: Option<&'a Row>,
    pub vm: Option<&'a Row>,
    /// The role's first resource of the type Virtual Machine.
    pub resource: Option<&'a Row>,
    /// Nothing joins the two except that both were left over on one node.
    pub is_guessed: bool,
    /// The files show that it is a VM.
    pub is_vm: bool,
    /// The type of the role's resource that is a service, such as a file server.
    pub service: Option<&'a str>,
    /// The cluster disks of the role, which move with it.
    own_disks: usize,
    /// The nodes that all resources of the role allow, and the shortest of their lists.
    pub possible_owners: Option<(Vec<&'a str>, &'a Field)>,
}

impl<'a> Workload<'a> {
    /// The name of the VM, or else of the role.
    pub fn name(&self) -> &'a str {
        self.vm.map(|vm| vm.text("name")).or(self.role.map(vm_of_role)).unwrap_or_default()
    }

    /// The VM's folder, then its disks.
    pub fn paths(&self) -> impl Iterator<Item = (&'a str, &'a Field)> + use<'a> {
        self.vm.into_iter().flat_map(|vm| {
            let disks = vm.list("disks").iter().filter_map(|path| Some((path.as_str(), vm.field("disks")?)));
            vm.field("path").map(|field| (vm.text("path"), field)).into_iter().chain(disks)
        })
    }

    /// The first of its paths that other nodes cannot reach. The folder for checkpoints counts only if it has one.
    pub fn local_path(&self) -> Option<(&'a str, &'a Field)> {
        let checkpoints = self
            .checkpoint()
            .and(self.vm)
            .and_then(|vm| Some((vm.text("checkpointPath"), vm.field("checkpointPath")?)));
        self.paths().chain(checkpoints).find(|(path, _)| self.is_local(path))
    }

    /// The field that shows that it runs from a checkpoint.
    pub fn checkpoint(&self) -> Option<&'a Field> {
        let is_differencing =
            |path: &str| [".avhdx", ".avhd"].iter().any(|it| path.to_lowercase().ends_with(it));
        self.vm?.field("checkpoint").or_else(|| Some(self.paths().find(|it| is_differencing(it.0))?.1))
    }

    /// Each has a description such as `Disk 3 100.00 GB Bus 0 Lun 2 Target 0` in place of a path.
    pub fn pass_through_disks(&self) -> impl Iterator<Item = (&'a str, &'a Field)> + use<'a> {
        let is_file = |path: &str| path.contains(['\\', '/', '[']) || path.to_lowercase().contains(".vhd");
        self.paths().filter(move |(path, field)| field.name == "disks" && !is_file(path) && !is_cut(path))
    }

    /// Whether its role has a cluster disk for each pass-through disk. `None` if the files lack the role's resources.
    pub fn has_clustered_pass_through(&self) -> Option<bool> {
        let is_enough = self.own_disks >= self.pass_through_disks().count();
        (is_enough || self.resource.is_some()).then_some(is_enough)
    }

    /// The first ISO file or physical DVD drive that only its host can reach.
    pub fn local_dvd(&self) -> Option<(&'a str, &'a Field)> {
        let is_device =
            |path: &str| !is_cut(path) && !path.starts_with(r"\\") && !path.to_lowercase().ends_with(".iso");
        let path = self.vm?.list("dvds").iter().find(|path| self.is_local(path) || is_device(path))?;
        Some((path, self.vm?.field("dvds")?))
    }

    /// Whether the path has a drive letter, and is neither on a shared volume nor on the role's own disk.
    pub fn is_local(&self, path: &str) -> bool {
        unshared_drive(path).is_some_and(|drive| drive == 'c' || self.own_disks == 0)
    }

    /// False if the files show a role of another type.
    pub fn may_be_vm(&self) -> bool {
        self.is_vm || self.service.is_none() && self.role.is_none_or(|role| role.text("type").is_empty())
    }

    pub(super) fn host(&self) -> &'a str {
        let owner = self.role.map(|role| role.text("owner")).filter(|owner| !owner.is_empty());
        owner.or(self.vm.map(|vm| vm.text("host"))).unwrap_or_default()
    }

    /// `None` if the files do not say.
    pub(super) fn is_clustered(&self) -> Option<bool> {
        self.role.map(|_| true).or_else(|| self.vm?.truth("clustered"))
    }

    fn of_role(role: &'a Row, resources: &[&'a Row]) -> Self {
        let holds = |kind| resources.iter().any(|it| it.text("type") == kind);
        Self {
            role: Some(role),
            resource: resources.iter().copied().find(|it| it.text("type") == "Virtual Machine"),
            is_vm: role.text("type") == "VirtualMachine" || holds("Virtual Machine"),
            service: resources
                .iter()
                .map(|it| it.text("type"))
                .find(|kind| SERVICES.iter().any(|it| kind.contains(it))),
            own_disks: resources.iter().filter(|it| it.text("type") == "Physical Disk").count(),
            possible_owners: possible_owners(resources),
            ..Self::default()
        }
    }
}

impl Inventory {
    /// The roles in the order of the files, then the VMs that have none.
    pub fn workloads(&self) -> Vec<Workload<'_>> {
        let resources = self.resources_by_role();
        let roles = self.of(Kind::Group).map(|row| {
            let resources = resources.get(&row.text("name").to_lowercase()).map_or(&[][..], Vec::as_slice);
            Role { row, resources, vms: Vec::new(), is_guessed: false }
        });
        let mut roles: Vec<Role<'_, '_>> = roles.filter(|it| !is_built_in(it.row, it.resources)).collect();
        let mut loose: Vec<&Row> = self.of(Kind::Vm).collect();
        for link in [Link::Id, Link::NameAndHost, Link::Name, Link::Host] {
            if !loose.is_empty() {
                link.join(&mut roles, &mut loose);
            }
        }
        let mut all = Vec::with_capacity(roles.len() + loose.len());
        for Role { row, resources, vms, is_guessed } in roles {
            let alone = Workload::of_role(row, resources);
            all.extend(vms.iter().map(|vm| Workload {
                vm: Some(vm),
                is_vm: true,
                is_guessed,
                ..alone.clone()
            }));
            all.extend(vms.is_empty().then_some(alone));
        }
        all.extend(loose.into_iter().map(|vm| Workload { vm: Some(vm), is_vm: true, ..Workload::default() }));
        all
    }

    fn resources_by_role(&self) -> BTreeMap<String, Vec<&Row>> {
        let mut by_role = BTreeMap::<_, Vec<_>>::new();
        for resource in self.of(Kind::Resource) {
            by_role.entry(role_of_resource(resource).to_lowercase()).or_default().push(resource);
        }
        by_role
    }
}

struct Role<'a, 'b> {
    row: &'a Row,
    resources: &'b [&'a Row],
    vms: Vec<&'a Row>,
    is_guessed: bool,
}

/// What a role and its VM have in common, the surest first.
#[derive(Clone, Copy, PartialEq)]
enum Link {
    Id,
    NameAndHost,
    Name,
    Host,
}

impl Link {
    fn join<'a>(self, roles: &mut [Role<'a, '_>], loose: &mut Vec<&'a Row>) {
        let mut waiting = BTreeMap::<String, Vec<usize>>::new();
        for (index, role) in roles.iter().enumerate().rev().filter(|(_, role)| role.vms.is_empty()) {
            self.role_keys(role).into_iter().for_each(|key| waiting.entry(key).or_default().push(index));
        }
        let has_id = |row: &&Row| row.field("vmId").is_some();
        loose.retain(|vm| {
            let Some(index) = self.vm_key(vm).and_then(|key| waiting.get_mut(&key)?.pop()) else {
                return true;
            };
            let role = &mut roles[index];
            let ids_differ = self != Self::Id && has_id(vm) && role.resources.iter().any(has_id);
            if !ids_differ {
                role.vms.push(vm);
                role.is_guessed = self == Self::Host;
            }
            ids_differ
        });
    }

    fn role_keys(self, role: &Role<'_, '_>) -> Vec<String> {
        let (resources, host) = (role.resources.iter(), role.row.text("owner"));
        let names =
            resources.clone().filter_map(|it| vm_of_resource(it.text("name"))).chain([vm_of_role(role.row)]);
        let mut keys: Vec<String> = match self {
            Self::Id => resources.filter_map(|it| it.full_text("vmId")).collect(),
            Self::NameAndHost => names.map(|name| format!("{name}\n{host}").to_lowercase()).collect(),
            Self::Name => names.map(str::to_lowercase).collect(),
            Self::Host if Workload::of_role(role.row, role.resources).is_vm => vec![host.to_lowercase()],
            Self::Host => Vec::new(),
        };
        keys.sort();
        keys.dedup();
        keys
    }

    fn vm_key(self, vm: &Row) -> Option<String> {
        let (name, host, is_clustered) = (vm.text("name"), vm.text("host"), vm.truth("clustered"));
        match self {
            Self::Id => vm.full_text("vmId"),
            _ if is_clustered == Some(false) => None,
            Self::NameAndHost => Some(format!("{name}\n{host}").to_lowercase()),
            Self::Name => Some(name.to_lowercase()),
            Self::Host => is_clustered.map(|_| host.to_lowercase()),
        }
    }
}

/// The drive letter of a path that is not on a shared volume, in lower case.
pub(super) fn unshared_drive(path: &str) -> Option<char> {
    const SHARED: &str = r"clusterstorage\";
    let path = path.to_ascii_lowercase().replace('/', r"\");
    let (drive, rest) = path.split_once(r":\")?;
    let may_be_shared =
        rest.starts_with(SHARED) || is_cut(rest) && SHARED.starts_with(rest.trim_end_matches(['.', '…']));
    drive.parse().ok().filter(|_| !may_be_shared)
}

/// Virtual Machine Manager wraps the VM's name when it names the role.
fn vm_of_role(role: &Row) -> &str {
    let name = role.text("name");
    name.strip_prefix("SCVMM ").and_then(|rest| rest.strip_suffix(" Resources")).unwrap_or(name)
}

/// Windows names a VM's resource after its role.
pub(crate) fn vm_of_resource(name: &str) -> Option<&str> {
    ["Virtual Machine Configuration ", "Virtual Machine ", "Virtueller Computer "]
        .iter()
        .find_map(|start| name.strip_prefix(start))
}

/// Get-ClusterOwnerNode and Get-ClusterParameter do not name the role.
pub(super) fn role_of_resource(resource: &Row) -> &str {
    match resource.text("group") {
        "" => vm_of_resource(resource.text("name")).unwrap_or_default(),
        group => group,
    }
}

fn possible_owners<'a>(resources: &[&'a Row]) -> Option<(Vec<&'a str>, &'a Field)> {
    let lists = resources
        .iter()
        .filter(|it| !is_address(it))
        .filter_map(|it| Some((it.list("possibleOwners"), it.field("possibleOwners")?)));
    let lists = lists.filter(|(nodes, field)| !field.is_cut && (1..=MOST_NODES).contains(&nodes.len()));
    let (shortest, field) = lists.clone().min_by_key(|(nodes, _)| nodes.len())?;
    let is_in_all =
        |node: &&str| lists.clone().all(|(nodes, _)| nodes.iter().any(|it| it.eq_ignore_ascii_case(node)));
    Some((shortest.iter().map(String::as_str).filter(is_in_all).collect(), field))
}

/// A role that spans subnets has an address for each, which only the nodes there may own. It needs just one of them.
pub(super) fn is_address(resource: &Row) -> bool {
    resource.text("type").ends_with(" Address") || resource.text("name").contains("IP Address")
}
