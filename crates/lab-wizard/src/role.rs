//! The settings of a role: priority, preferred owners, failback and the restart policy.

use lab_cluster::policy::UNSET;
use lab_cluster::{Group, GroupKind, Order, Setting, rules};
use lab_units::{GroupId, NodeId, WindowsVersion};
use lab_view::record::node_name;
use lab_view::roles::priority_word;
use lab_world::{Command, World};

use super::entries::numeric_choice;
use super::{Entries, Field, Next, Problem, Step, Todo, Wizard};

/// The wizard opens with the current settings, and submits only those that were changed.
pub(super) static SETTINGS: Wizard =
    Wizard { name: "role-settings", verb: "Apply", steps, next, reports: false };

fn chosen_role<'a>(world: &'a World, entries: &Entries) -> Option<(GroupId, &'a Group, WindowsVersion)> {
    let (id, database) = (GroupId(entries.number("role")?), world.database()?);
    Some((id, database.groups.get(&id)?, database.version))
}

fn steps(world: &World, entries: &Entries) -> Vec<Step> {
    let about = entries.about.and_then(|object| object.role(world));
    let groups = world.database().into_iter().flat_map(|it| it.groups.iter());
    let roles = groups.filter(|(id, group)| {
        about.map_or(group.kind.has_vms() || matches!(group.kind, GroupKind::Service(_)), |it| it == **id)
    });
    let roles = roles.map(|(id, _)| numeric_choice(*id, world.group_name(*id).as_str())).collect();
    let fields = vec![Field::choice("role", "Role", roles, String::new())];
    let mut first = Step::new("Placement", "Choose when the role starts and which nodes it prefers.", fields);
    let Some((_, group, version)) = chosen_role(world, entries) else { return vec![first] };
    if rules(version).priorities {
        let all = [3_000, 2_000, 1_000, 0].map(|value| (value, priority_word(value)));
        first.fields.push(Field::numbered("priority", "Priority", &all, group.priority));
    }
    let owners: Vec<String> = group.preferred.iter().map(|node| node_name(world, *node)).collect();
    first.fields.push(
        Field::text("owners", "Preferred owners", owners.join(", "))
            .help("Enter node names in order, separated by commas. Leave this empty for no preference."),
    );
    vec![first, failback_step(group), failures_step(group, version)]
}

fn failback_step(group: &Group) -> Step {
    let fields = vec![
        one_of(group, Setting::AutoFailbackType, "Failback", &[(0, "Prevent"), (1, "Allow")]),
        number_field(group, Setting::FailbackWindowStart, "From hour")
            .help("0 to 23. Leave both hours empty to fail back at once."),
        number_field(group, Setting::FailbackWindowEnd, "Until hour"),
    ];
    Step::new("Failback", "The role can return to a preferred owner when that node comes back.", fields)
}

fn failures_step(group: &Group, version: WindowsVersion) -> Step {
    let actions = [(2, "Restart, then fail over"), (1, "Restart on the same node"), (0, "Do not restart")];
    let mut fields = vec![
        one_of(group, Setting::RestartAction, "After a failure", &actions),
        number_field(group, Setting::RestartThreshold, "Restarts allowed per period"),
        number_field(group, Setting::RestartPeriod, "Restart period in milliseconds"),
        number_field(group, Setting::FailoverThreshold, "Failovers allowed")
            .help("If this is empty, the limit is one less than the number of nodes."),
    ];
    if group.kind.has_vms() && version >= Setting::CheckHeartbeat.since() {
        fields.push(one_of(
            group,
            Setting::CheckHeartbeat,
            "Heartbeat monitoring",
            &[(1, "On: a hung guest is a failure"), (0, "Off")],
        ));
    }
    Step::new("Failures", "Choose what the cluster does when the role fails.", fields)
}

fn one_of(group: &Group, setting: Setting, label: &'static str, all: &[(u32, &str)]) -> Field {
    Field::numbered(setting.name(), label, all, group.policy.get(setting))
}

fn number_field(group: &Group, setting: Setting, label: &'static str) -> Field {
    Field::text(
        setting.name(),
        label,
        group.policy.chosen(setting).map(|it| it.to_string()).unwrap_or_default(),
    )
}

fn next(world: &World, entries: &Entries, done: &[Command]) -> Next {
    let missing = || Todo::Wrong("role", Problem::new("There is no running cluster with a role.", ""));
    let (id, group, _) = chosen_role(world, entries).ok_or_else(missing)?;
    let priority = entries.number("priority").filter(|it| *it != group.priority);
    let mut changes = Vec::from_iter(priority.map(|it| ("priority", Order::SetPriority(id, it))));
    let owners = chosen_owners(world, entries)?;
    if owners != group.preferred {
        changes.push(("owners", Order::SetPreferred(id, owners)));
    }
    for setting in Setting::ALL.into_iter().filter(|it| entries.has(it.name())) {
        let field = setting.name();
        let may_be_empty =
            [&lab_cluster::Policy::NEW, &group.policy].iter().any(|it| it.get(setting) == UNSET);
        let value = if may_be_empty && entries.text(field).trim().is_empty() {
            UNSET
        } else {
            entries.whole_number(field)?
        };
        if value != group.policy.get(setting) {
            changes.push((field, Order::SetGroup(id, setting, value)));
        }
    }
    Ok(super::upkeep::apply(changes, done))
}

fn chosen_owners(world: &World, entries: &Entries) -> Result<Vec<NodeId>, Todo> {
    let node = |name: &str| {
        let host = world.node_hosts().find(|host| world.host_name(*host).is(name));
        let unknown =
            || Todo::Wrong("owners", Problem::new(format!("'{name}' is not a node of this cluster."), ""));
        host.and_then(|host| world.node_of(host)).ok_or_else(unknown)
    };
    entries.text("owners").split(',').map(str::trim).filter(|name| !name.is_empty()).map(node).collect()
}
