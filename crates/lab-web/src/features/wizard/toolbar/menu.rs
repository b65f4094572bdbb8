//! The list of all wizards, and the way to the Build tab.

use yew::prelude::*;

use crate::state::controls::wizard_buttons;
use crate::state::lab::use_lab_cached;
use crate::state::object::use_selected;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::state::wizards;
use crate::widget::button::Button;
use crate::widget::dropdown::Dropdown;

/// Headings with the names of their wizards. The panel Cloud offers those that need a cloud.
const GROUPS: [(&str, &[&str]); 6] = [
    ("Hosts", &["folders", "upgrade"]),
    ("Networks", &["converged", "adapter", "port-vlans", "migration", "smb-limit"]),
    ("Cluster", &["validate", "cluster", "quorum", "rename", "balancer", "s2d", "volume", "forced-start"]),
    ("Virtual machines", &["vm", "role-settings", "move-storage"]),
    ("Second site", &["replication", "volume-replication", "site-link"]),
    ("Services and cloud", &["file-server", "guest-cluster", "balanced", "cloud"]),
];

#[component]
pub(crate) fn WizardMenu() -> Html {
    let ui = use_context::<Store<UiState>>().expect("the page provides the UI state");
    let selected = use_selected();
    let lacking = use_lab_cached((), |lab, ()| {
        let names = wizards::all(None).map(|it| it.name);
        names.filter(|name| wizards::version_without(name, lab.session.world()).is_some()).collect::<Vec<_>>()
    });
    let group = |(heading, names): (&'static str, &[&'static str])| {
        let names: Vec<&str> = names.iter().copied().filter(|name| !lacking.contains(name)).collect();
        html! { <div role="group" aria-label={heading}><h2>{ heading }</h2>{ wizard_buttons(&ui, &names, selected) }</div> }
    };
    let build = Button::text("Add hosts, networks and storage", ui.callback(|ui, ()| ui.open("build")));
    let content = html! {
        <div class="builder-groups">
            <div role="group" aria-label="In the Build tab"><h2>{ "In the Build tab" }</h2>{ build.html() }</div>
            { for GROUPS.into_iter().map(group) }
        </div>
    };
    Dropdown { name: "builder", label: "Add or change…".into(), about: "Add or change", content }.html()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_wizard_that_needs_no_cloud_is_in_one_group() {
        let mut listed: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        let mut all: Vec<&str> =
            lab_wizard::ALL.iter().map(|it| it.name).filter(|name| !name.starts_with("cloud-")).collect();
        listed.sort_unstable();
        all.sort_unstable();
        assert_eq!(listed, all);
    }
}
