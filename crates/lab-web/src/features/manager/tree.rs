//! The Manager's tree.

use lab_shell::windows_view::manager::Branch;
use yew::prelude::*;

use super::Source;

/// Each with its label, and whether it stands under Storage.
const BRANCHES: [(Branch, &str, bool); 6] = [
    (Branch::Roles, "Roles", false),
    (Branch::Nodes, "Nodes", false),
    (Branch::Disks, "Disks", true),
    (Branch::Pools, "Pools", true),
    (Branch::Networks, "Networks", false),
    (Branch::ClusterEvents, "Cluster Events", false),
];

#[derive(Properties, Clone, PartialEq)]
pub(super) struct TreeProps {
    pub source: Source,
    pub branch: Branch,
    pub onbranch: Callback<Branch>,
    pub tools: Html,
}

#[component]
pub(super) fn Tree(props: &TreeProps) -> Html {
    let (cluster, hosts) = props.source.read(|world| {
        let is_shown = |id: &_| world.cluster_of(*id).is_none_or(|it| it == world.cluster_id());
        let hosts = world.hosts.ids().chain(world.node_hosts().filter(|it| world.vm_of(*it).is_some()));
        (
            world.cluster().map(|it| it.name.to_string()),
            Vec::from_iter(hosts.filter(is_shown).map(|it| (it, world.host_name(it)))),
        )
    });
    let entry = |branch: Branch, label: &str, class: &'static str| {
        let current = (branch == props.branch).then_some("true");
        html! { <button type="button" {class} aria-current={current} onclick={props.onbranch.reform(move |_| branch)}>{ label }</button> }
    };
    let branch = |(branch, label, is_storage): (Branch, &str, bool)| {
        html! {
            <>
                if branch == Branch::Disks { <span class="is-branch is-heading">{ "Storage" }</span> }
                { entry(branch, label, if is_storage { "is-leaf" } else { "is-branch" }) }
            </>
        }
    };
    html! {
        <nav class="manager-tree" aria-label="Cluster and event logs">
            <div class="manager-branches">
                if let Some(name) = cluster {
                    { entry(Branch::Cluster, &name, "is-root") }
                    { for BRANCHES.into_iter().map(branch) }
                }
                if !hosts.is_empty() { <span class="is-root is-heading">{ "Event logs" }</span> }
                { for hosts.iter().map(|(host, name)| entry(Branch::Logs(*host), name.as_str(), "is-branch")) }
            </div>
            { props.tools.clone() }
        </nav>
    }
}
