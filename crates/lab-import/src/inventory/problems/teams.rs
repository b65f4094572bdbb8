//! Teams, VLANs and limits (facts: networks §6). No file shows the physical switches, so no check is about them.

use std::collections::BTreeMap;

use super::{Cluster, Field, Kind, Problem, Row, listed};
use crate::inventory::{Datum, HostInterface, Wiring};

/// Some drivers count the headers of a frame, and others do not: 9014 and 9000 are the same size.
const HEADER_BYTES: u64 = 22;
const FRAME_ADVICE: &str =
    "Set *JumboPacket to one size throughout. Otherwise pings pass, but live migrations may fail.";

/// For each team or subnet, the values that should agree, each with its place.
type Groups<'a> = BTreeMap<String, Vec<(String, &'a Field)>>;

fn title(wiring: &Wiring<'_>, name: &str) -> String {
    if wiring.node.is_empty() { name.into() } else { format!("{name} of {}", wiring.node) }
}

fn check_each<'a>(
    cluster: &Cluster<'a>,
    check: impl Fn(&Wiring<'a>, &'a Row) -> Option<Problem>,
) -> Vec<Problem> {
    cluster.wirings.iter().flat_map(|wiring| wiring.teams().filter_map(|team| check(wiring, team))).collect()
}

/// An embedded team has no status of its own (facts: networks T6).
pub(super) fn degraded(cluster: &Cluster<'_>) -> Vec<Problem> {
    check_each(cluster, |wiring, team| {
        let members = wiring.members(team);
        let failed: Vec<_> = members.iter().filter_map(|it| Some((it.name, it.failure()?))).collect();
        let state = match team.text("state") {
            state @ ("Degraded" | "Down") => state,
            _ if failed.is_empty() => return None,
            _ if failed.len() == members.len() => "Down",
            _ => "Degraded",
        };
        let reasons: Vec<_> =
            failed.iter().map(|(name, field)| format!("{name} is {}", field.value)).collect();
        let colon = if reasons.is_empty() { "" } else { ": " };
        Some(Problem::new(
            format!("The team {} is {state}{colon}{}.", title(wiring, team.text("name")), listed(&reasons)),
            "Check the members' cables and switch ports. The cluster reports nothing while one member works.",
            failed.iter().map(|it| Some(it.1)).chain([team.field("state")]),
        ))
    })
}

pub(super) fn single_members(cluster: &Cluster<'_>) -> Vec<Problem> {
    check_each(cluster, |wiring, team| {
        let list = team.field("members").filter(|it| !it.is_cut)?;
        let [only] = wiring.members(team)[..] else { return None };
        Some(Problem::new(
            format!("The team {} has only one member, {}.", title(wiring, team.text("name")), only.name),
            "Add a second adapter, so that the team survives the loss of a link.",
            [Some(list)],
        ))
    })
}

/// Facts: networks T1, T9. An LBFO team may mix models.
pub(super) fn mismatched_members(cluster: &Cluster<'_>) -> Vec<Problem> {
    check_each(cluster, |wiring, team| {
        let members = wiring.members(team);
        let speeds = Vec::from_iter(members.iter().filter(|it| it.failure().is_none()).filter_map(|it| {
            let bits = it.adapter?.number("bitsPerSecond").filter(|bits| *bits > 0)?;
            Some((
                format!("{} Mbps", lab_text::grouped(bits as u64 / 1_000_000)),
                it.adapter?.field("bitsPerSecond"),
            ))
        }));
        // The list of an embedded team has the whole descriptions, which may differ only in their numbers.
        let whole = team.field("members").filter(|it| team.kind == Kind::Switch && !it.is_cut);
        let descriptions = members.iter().zip(team.list("members")).filter(|_| whole.is_some());
        let models =
            Vec::from_iter(descriptions.filter(|(it, text)| it.adapter.is_none() || it.name != *text).map(
                |(_, text)| (text.rsplit_once('#').map_or(text.as_str(), |it| it.0).trim().to_owned(), whole),
            ));
        [("speeds", speeds), ("models", models)].into_iter().find_map(|(what, values)| {
            let (one, other) = (values.first()?, values.iter().find(|it| it.0 != values[0].0)?);
            let name = title(wiring, team.text("name"));
            Some(Problem::new(
                format!("The members of the team {name} have different {what}: {} and {}.", one.0, other.0),
                "Microsoft does not support such a team. Use identical adapters, and check the speeds of their switch ports.",
                [one.1, other.1],
            ))
        })
    })
}

/// Facts: networks T7.
pub(super) fn switches_on_lbfo(cluster: &Cluster<'_>) -> Vec<Problem> {
    let mut problems = Vec::new();
    for wiring in &cluster.wirings {
        for switch in
            wiring.external_switches().filter(|it| it.is_on_lbfo() || wiring.team_under(it).is_some())
        {
            problems.push(Problem::new(
                format!("The virtual switch {} is bound to an LBFO team.", title(wiring, switch.text("name"))),
                "Change to Switch Embedded Teaming before you upgrade. Windows Server 2022 creates such a switch only with -AllowNetLbfoTeams, and 2025 not at all.",
                [switch.field("members")],
            ));
        }
    }
    problems
}

/// Adapters of one name may be in different subnets, as in two sites. So the name counts only if the subnet is unknown.
fn by_network<'a>(cluster: &Cluster<'a>, value: fn(&HostInterface<'a>) -> Option<&'a Field>) -> Groups<'a> {
    let mut groups = Groups::new();
    for wiring in &cluster.wirings {
        for it in wiring.interfaces() {
            let group = it
                .subnet()
                .map_or(format!("between the adapters named {}", it.name), |it| format!("in {it}"));
            groups.entry(group).or_default().extend(value(&it).map(|field| (title(wiring, it.name), field)));
        }
    }
    groups
}

fn differences(groups: Groups<'_>, what: &str, advice: &'static str) -> Vec<Problem> {
    let differ = |one: &Field, other: &Field| match (&one.value, &other.value) {
        (Datum::Number(one), Datum::Number(other)) => one.abs_diff(*other) > HEADER_BYTES,
        (first, second) => first != second && !one.is_cut && !other.is_cut,
    };
    let problem = |(group, values): (String, Vec<(String, &Field)>)| {
        let (here, one) = values.first()?;
        let (there, other) = values.iter().find(|(_, other)| differ(one, other))?;
        let [first, second] =
            [one, other].map(|it| it.value.to_string()).map(|it| if it == "0" { "none".into() } else { it });
        let sentence = format!("{what} differ {group}: {first} on {here}, but {second} on {there}.");
        Some(Problem::new(sentence, advice, [Some(*one), Some(*other)]))
    };
    groups.into_iter().filter_map(problem).collect()
}

/// Facts: networks A3. An untagged plain adapter is usually on an access port, whose VLAN no file shows.
pub(super) fn vlans(cluster: &Cluster<'_>) -> Vec<Problem> {
    differences(
        by_network(cluster, |it| {
            it.vlan().filter(|id| it.kind != Kind::Adapter || id.value.to_string() != "0")
        }),
        "The VLANs",
        "Use the same VLAN on every node, unless the switch ports are set up for this difference.",
    )
}

/// Facts: networks A7, X4.
pub(super) fn frames(cluster: &Cluster<'_>) -> Vec<Problem> {
    let mut groups = by_network(cluster, |it| it.adapter?.field("frameBytes"));
    for wiring in &cluster.wirings {
        for team in wiring.teams() {
            let members = wiring.members(team).into_iter();
            let sizes =
                members.filter_map(|it| Some((title(wiring, it.name), it.adapter?.field("frameBytes")?)));
            groups.entry(format!("in the team {}", team.text("name"))).or_default().extend(sizes);
        }
    }
    differences(groups, "The frame sizes", FRAME_ADVICE)
}

/// Facts: networks A7. The reverse is usual: only the adapters for storage use the jumbo frames of their team.
pub(super) fn frames_too_large(cluster: &Cluster<'_>) -> Vec<Problem> {
    let problem = |wiring: &Wiring<'_>, it: &HostInterface<'_>| {
        let (own, switch) = (it.adapter?, wiring.named(Kind::Switch, it.row.text("switch"))?);
        let size = own.number("frameBytes")?;
        wiring.members(wiring.team_under(switch).unwrap_or(switch)).into_iter().find_map(|member| {
            let most = member.adapter?.number("frameBytes")?;
            let (name, port) = (title(wiring, it.name), member.name);
            (most < size && size.abs_diff(most) > HEADER_BYTES).then_some(Problem::new(
                format!("{name} uses frames of {size} bytes, but the underlying {port} allows only {most}."),
                FRAME_ADVICE,
                [own.field("frameBytes"), member.adapter?.field("frameBytes")],
            ))
        })
    };
    cluster
        .wirings
        .iter()
        .filter_map(|wiring| wiring.interfaces().iter().find_map(|it| problem(wiring, it)))
        .collect()
}

/// Facts: networks X5. SMB adapters are recognised by their names alone.
pub(super) fn smb_on_one_member(cluster: &Cluster<'_>) -> Vec<Problem> {
    let is_for_smb =
        |it: &&Row| ["smb", "storage"].iter().any(|word| it.text("name").to_lowercase().contains(word));
    let problem = |wiring: &Wiring<'_>| {
        let adapters: Vec<_> = wiring.of(Kind::VirtualAdapter).filter(is_for_smb).collect();
        let member = adapters.get(1)?.full_text("mapping")?;
        let names: Vec<String> = adapters.iter().map(|it| it.text("name").into()).collect();
        adapters.iter().all(|it| it.text("mapping") == member).then(|| {
            Problem::new(
                format!("{} are mapped to the same team member, {member}.", title(wiring, &listed(&names))),
                "Map each to its own member with Set-VMNetworkAdapterTeamMapping, so that SMB uses every port.",
                adapters.iter().map(|it| it.field("mapping")),
            )
        })
    };
    cluster.wirings.iter().filter_map(problem).collect()
}

/// Facts: networks B7, X3.
pub(super) fn unlimited_migration(cluster: &Cluster<'_>) -> Vec<Problem> {
    let wirings: BTreeMap<_, _> = cluster.wirings.iter().map(|it| (it.node.to_lowercase(), it)).collect();
    // Facts: networks B6.
    let cluster_limits =
        cluster.inventory.of(Kind::Cluster).any(|it| it.number("SetSMBBandwidthLimit") == Some(1));
    let is_unlimited = |host: &&Row| {
        wirings.get(&host.text("name").to_lowercase()).is_some_and(|wiring| {
            let has_limit = cluster_limits || wiring.named(Kind::SmbLimit, "LiveMigration").is_some();
            host.text("migrationOption") == "SMB"
                && host.truth("smbLimitFeature").is_some_and(|is_installed| !is_installed || !has_limit)
                && shares_all_ports(wiring)
        })
    };
    let hosts: Vec<_> = cluster.inventory.of(Kind::Host).filter(is_unlimited).collect();
    let names: Vec<String> = hosts.iter().map(|it| it.text("name").into()).collect();
    Vec::from_iter(hosts.first().map(|host| {
        Problem::new(
            format!("Live migration over SMB has no limit on {}, and shares its ports with the cluster's other traffic.", listed(&names)),
            "Run Set-SmbBandwidthLimit -Category LiveMigration, which needs the feature FS-SMBBW. QoS policies were not checked.",
            [host.field("migrationOption"), host.field("smbLimitFeature")],
        )
    }))
}

/// The files do not say which network carries migrations, so all must be on one switch, and none may have a maximum.
fn shares_all_ports(wiring: &Wiring<'_>) -> bool {
    let all = wiring.interfaces();
    // Without addresses, the adapters outside the team would be overlooked.
    wiring.is_converged()
        && all.iter().any(|it| it.address().is_some())
        && all.first().is_some_and(|first| all.len() == 1 || first.row.field("switch").is_some())
        && all.iter().all(|it| {
            it.row.text("switch") == all[0].row.text("switch") && it.row.number("maximum").unwrap_or(0) == 0
        })
}
