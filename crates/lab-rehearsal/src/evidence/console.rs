//! Console output that an administrator saved while the cluster was healthy.

use lab_cluster::{CORE_GROUP, Witness};
use lab_units::GroupId;
use lab_world::World;

fn table<const N: usize>(cmdlet: &str, titles: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let rows: Vec<[String; N]> = [titles.map(String::from), titles.map(|title| "-".repeat(title.len()))]
        .into_iter()
        .chain(rows)
        .collect();
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let mut text = format!("PS C:\\> {cmdlet} | Format-Table {}\n\n", titles.join(", "));
    for row in &rows {
        let line: String =
            row.iter().enumerate().map(|(column, cell)| format!("{cell:<0$} ", width(column))).collect();
        text = text + line.trim_end() + "\n";
    }
    text + "\n"
}

pub fn console(world: &World) -> Option<String> {
    let (cluster, database) = (world.cluster()?, world.database()?);
    let host = |id| world.host_name(id).to_string();
    let group = |id: GroupId| {
        Some([
            world.group_name(id).to_string(),
            host(world.host_of(database.groups.get(&id)?.owner)?),
            format!("{:?}", database.groups.get(&id)?.state),
        ])
    };
    let nodes = cluster.nodes.iter().filter_map(|(node, id)| {
        let votes = u8::from(database.votes.nodes.contains(*node));
        Some([
            host(*id),
            node.0.to_string(),
            "Up".into(),
            database.nodes.get(node)?.weight.to_string(),
            votes.to_string(),
        ])
    });
    let witness = match database.witness {
        None => "",
        Some(Witness::Disk(_)) => "Witness Disk",
        Some(Witness::FileShare) => "File Share Witness",
        Some(Witness::Cloud) => "Cloud Witness",
    };
    let quorum = [[cluster.name.as_str(), witness, "Majority"].map(String::from)].into_iter();
    let groups =
        [CORE_GROUP].into_iter().chain(world.vms.values().filter_map(|vm| vm.group)).filter_map(group);
    let volumes = world
        .volumes()
        .filter_map(|(_, csv)| group(csv.group))
        .map(|[name, owner, state]| [name, state, owner]);
    let networks = cluster
        .networks
        .iter()
        .map(|(id, role)| [world.networks[*id].name.as_str(), "Up", role.word()].map(String::from));
    let adapters = world.nics.values().map(|nic| {
        [
            format!("{} - {}", host(nic.host), nic.name),
            host(nic.host),
            world.networks[nic.network].name.to_string(),
            nic.address.to_string(),
        ]
    });
    let tables = [
        table("Get-ClusterNode", ["Name", "Id", "State", "NodeWeight", "DynamicWeight"], nodes),
        table("Get-ClusterQuorum", ["Cluster", "QuorumResource", "QuorumType"], quorum),
        table("Get-ClusterGroup", ["Name", "OwnerNode", "State"], groups),
        table("Get-ClusterSharedVolume", ["Name", "State", "OwnerNode"], volumes),
        table("Get-ClusterNetwork", ["Name", "State", "Role"], networks),
        table("Get-ClusterNetworkInterface", ["Name", "Node", "Network", "Address"], adapters),
    ];
    Some(tables.concat())
}
