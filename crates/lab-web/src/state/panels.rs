//! The tabs that the user can open and arrange. `app::panels` draws what is behind them.

use lab_world::World;

use super::ui::PanelPlace;
use crate::widget::icon::Icon;

/// Where a panel lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Centre,
    Dock,
}

impl Place {
    /// The name used in storage.
    pub fn name(self) -> &'static str {
        match self {
            Self::Centre => "centre",
            Self::Dock => "dock",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tab {
    /// Names the panel in storage, in lessons and in the address.
    pub name: &'static str,
    pub title: &'static str,
    pub icon: Icon,
    /// The default place.
    pub place: Place,
}

/// In the default order. Those that often appear during a run come last, so that they move no other tab.
pub const TABS: [Tab; 14] = [
    Tab { name: "datacenter", title: "Picture", icon: Icon::Network, place: Place::Centre },
    Tab { name: "build", title: "Build", icon: Icon::Bricks, place: Place::Centre },
    Tab { name: "console", title: "Console", icon: Icon::Console, place: Place::Dock },
    Tab { name: "events", title: "Events", icon: Icon::Events, place: Place::Dock },
    Tab { name: "lists", title: "Manager", icon: Icon::Events, place: Place::Centre },
    Tab { name: "availability", title: "Availability", icon: Icon::Table, place: Place::Centre },
    Tab { name: "storage", title: "Storage", icon: Icon::Disk, place: Place::Centre },
    Tab { name: "quorum", title: "Quorum", icon: Icon::Cluster, place: Place::Centre },
    Tab { name: "placement", title: "Placement", icon: Icon::Host, place: Place::Centre },
    Tab { name: "services", title: "Services", icon: Icon::Vm, place: Place::Centre },
    Tab { name: "cloud", title: "Cloud", icon: Icon::Cloud, place: Place::Centre },
    Tab { name: "migration", title: "Migration", icon: Icon::Chart, place: Place::Centre },
    Tab { name: "editor", title: "Editor", icon: Icon::Console, place: Place::Centre },
    Tab { name: "timeline", title: "Timeline", icon: Icon::Timeline, place: Place::Dock },
];

/// The title of the view that holds these panels.
pub(crate) const CHARTS: &str = "Charts";
const IN_CHARTS: [&str; 6] = ["storage", "quorum", "availability", "placement", "services", "migration"];

/// Replaces the panels of the view Charts by one tab, which has the name of the `latest` one that was open, or else of the
/// first. Also returns those panels, if one of them is open.
pub(crate) fn into_views(
    mut tabs: Vec<Tab>,
    open: &'static str,
    latest: &mut &'static str,
) -> (Vec<Tab>, Vec<Tab>) {
    let is_chart = |tab: &Tab| IN_CHARTS.contains(&tab.name);
    let Some(first) = tabs.iter().position(is_chart) else { return (tabs, Vec::new()) };
    let charts: Vec<Tab> = tabs.extract_if(.., |tab| is_chart(tab)).collect();
    let is_open = charts.iter().any(|tab| tab.name == open);
    if is_open {
        *latest = open;
    }
    let shown = charts.iter().find(|tab| tab.name == *latest).unwrap_or(&charts[0]);
    tabs.insert(first, Tab { title: CHARTS, icon: Icon::Chart, ..*shown });
    (tabs, if is_open { charts } else { Vec::new() })
}

pub fn tab(name: &str) -> Option<Tab> {
    TABS.into_iter().find(|tab| tab.name == name)
}

/// The panels that have something to show in this lab.
pub(crate) fn with_subject(world: &World) -> Vec<&'static str> {
    let has_subject = |name: &&str| match *name {
        "quorum" | "placement" => world.clusters.ids().next().is_some(),
        "storage" => !world.arrays.is_empty(),
        "availability" => !world.vms.is_empty(),
        "services" => !world.services.is_empty(),
        "cloud" => world.cloud.is_some(),
        "migration" => !world.migrations.is_empty(),
        "editor" => false,
        _ => true,
    };
    TABS.iter().map(|tab| tab.name).filter(has_subject).collect()
}

pub(crate) fn tabs(place: Place, panel_places: &[PanelPlace]) -> Vec<Tab> {
    panel_places
        .iter()
        .filter(|(_, current)| *current == Some(place))
        .filter_map(|(name, _)| tab(name))
        .collect()
}

/// A blind session has the Manager and the console. The console's editor has a tab while it is `wanted`.
pub(crate) fn blind_tabs(place: Place, wanted: &str) -> Vec<Tab> {
    let is_offered = |name| matches!(name, "lists" | "console") || name == "editor" && wanted == name;
    TABS.into_iter().filter(|tab| tab.place == place && is_offered(tab.name)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn panel_names_are_unique_and_both_areas_have_panels() {
        for Tab { name, .. } in TABS {
            assert_eq!(TABS.iter().filter(|other| other.name == name).count(), 1, "{name}");
        }
        assert!([Place::Centre, Place::Dock].iter().all(|place| TABS.iter().any(|tab| tab.place == *place)));
    }
}
