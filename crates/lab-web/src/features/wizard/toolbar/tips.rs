//! The failures that the row above the picture suggests.

use lab_units::{ClusterId, HostId};
use lab_view::hosts::{self, Purpose};
use lab_view::service::contrast::Failure;
use lab_world::fault::{self, Fault, FaultTarget};
use lab_world::sites::SiteId;
use lab_world::{Command, World};
use yew::prelude::*;

use crate::state::actions::{Action, actions};
use crate::state::lab::{Lab, reason};
use crate::state::object::ObjectRef;
use crate::state::route::Route;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::{Button, Reason};
use crate::widget::dropdown::Dropdown;
use crate::widget::icon::Icon;

/// What the row says, and the buttons beside it.
#[derive(Default)]
pub(super) struct Tip {
    pub(super) text: Html,
    pub(super) buttons: Html,
}

/// A failure to try: what it teaches, its target, its action, and why it is refused.
pub(super) type Suggestion = (&'static str, ObjectRef, Action, Option<Reason>);

/// The failures to suggest first.
pub(crate) fn suggestions(lab: &Lab) -> Vec<Suggestion> {
    let world = lab.session.world();
    let ideas = match lab.route {
        Route::Guests => return guest_failure_suggestions(lab),
        Route::Break => cluster_failures(world),
        Route::TwoSites => site_failures(),
        _ => Vec::new(),
    };
    let of = |(why, what): Idea| {
        let (object, command) = what?;
        let action = actions(world, object).into_iter().find(|action| action.command == command)?;
        Some((why, object, action, lab.session.admit(&command).err().map(|refusal| reason(&refusal))))
    };
    ideas.into_iter().filter_map(of).collect()
}

/// What a failure teaches, and its target and command if the lab has them.
type Idea = (&'static str, Option<(ObjectRef, Command)>);

fn site_failures() -> Vec<Idea> {
    let inject = |name, target| Command::Inject(Fault { name, target });
    let main = SiteId(0);
    vec![
        (
            "How much data does a failover to the second site lose?",
            Some((ObjectRef::Site(main), inject(fault::SITE_LOST, FaultTarget::Site(main)))),
        ),
        (
            "How far does the replica fall behind?",
            Some((ObjectRef::SiteLink, inject(fault::SITE_LINK_LOST, FaultTarget::SiteLink))),
        ),
    ]
}

fn cluster_failures(world: &World) -> Vec<Idea> {
    let host = ObjectRef::Host(HostId(0));
    let network =
        |wanted| hosts::networks(world).into_iter().find(|one| one.purpose == wanted).map(|one| one.id);
    vec![
        ("What restarts a failed host's VMs, and when?", Some((host, Command::CutPower(vec![HostId(0)])))),
        (
            "Does the cluster stay up without this network?",
            network(Purpose::Heartbeat)
                .map(|network| (ObjectRef::Network(network), Command::CutNetwork { network, between: None })),
        ),
        (
            "Do its VMs keep running without a path to the array?",
            network(Purpose::Storage)
                .and_then(|network| storage_nic(world, network))
                .map(|command| (host, command)),
        ),
        (
            "What happens if a host then fails too?",
            Some((
                ObjectRef::FIRST_CLUSTER,
                Command::Inject(Fault {
                    name: "WitnessLost",
                    target: FaultTarget::Witness(ClusterId::FIRST),
                }),
            )),
        ),
    ]
}

/// The failures that a guest cluster is built for.
fn guest_failure_suggestions(lab: &Lab) -> Vec<Suggestion> {
    let world = lab.session.world();
    let all = [
        ("Does the service wait for its VM?", Failure::PowerCut),
        ("Can the host cluster help here?", Failure::GuestCrash),
        ("Does patching cause downtime?", Failure::PatchRestart),
        ("What restarts the application?", Failure::ServiceCrash),
    ];
    let of = |(why, failure)| {
        let (id, service) = world.services.iter().next()?;
        let action = crate::state::actions::service_failure(world, service, failure)?;
        let refused = lab.refusal(&action.command);
        Some((why, ObjectRef::Service(id), action, refused))
    };
    all.into_iter().filter_map(of).collect()
}

/// Unplugs the first host from a network.
fn storage_nic(world: &World, network: lab_units::NetworkId) -> Option<Command> {
    let found = world.nics.iter().find(|(_, nic)| nic.host == HostId(0) && nic.network == network);
    found.map(|(nic, _)| Command::SetNicEnabled { nic, enabled: false })
}

/// The first suggestion, a list of the others, and a button that dismisses them all.
pub(super) fn suggestion_tip(tries: &[Suggestion], lab: &Store<Lab>, ui: &Store<UiState>) -> Option<Tip> {
    let button = |(_, object, action, refused): &Suggestion| {
        let onrefused = ui.callback(move |ui, reason: Reason| ui.refuse(&reason));
        let button = button_for(action, *object, lab, ui);
        // The label must differ from that of the same action in the details panel.
        let label = format!("Try: {}", lowercase_first(&action.label));
        Button { label: label.into(), refused: refused.clone(), onrefused, ..button }.html()
    };
    let (first, others) = tries.split_first()?;
    let item =
        |other: &Suggestion| html! { <li>{ button(other) }<span class="quiet">{ other.0 }</span></li> };
    let content = html! { <ul>{ for others.iter().map(item) }</ul> };
    let more = Dropdown { name: "tries", label: "More to try".into(), about: "Things to break", content };
    Some(Tip {
        text: html! { <p><strong>{ "Break something. " }</strong>{ first.0 }</p> },
        buttons: html! { <>{ button(first) }if !others.is_empty() { { more.html() } }{ hide_button(ui) }</> },
    })
}

fn lowercase_first(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}

fn button_for(action: &Action, object: ObjectRef, lab: &Store<Lab>, ui: &Store<UiState>) -> Button {
    let (lab, ui, command) = (lab.clone(), ui.clone(), action.command.clone());
    let onpress = Callback::from(move |()| {
        let done = lab.write(|lab| lab.submit(command.clone()));
        ui.write(|ui| match done {
            Ok(()) => (ui.selected, ui.done) = (Some(object.key().into()), None),
            Err(reason) => ui.refuse(&reason),
        });
    });
    Button { once: true, ..Button::text(action.label.clone(), onpress) }
}

fn hide_button(ui: &Store<UiState>) -> Html {
    let onpress = ui.callback(move |ui, ()| ui.hints = false);
    Button::icon("Hide these tips", Icon::Close, onpress).html()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lab_with_two_sites_suggests_losing_a_site_or_their_link() {
        let tries = suggestions(&Lab::open(&Route::TwoSites).expect("a lab opens"));
        let targets = Vec::from_iter(tries.iter().filter(|it| it.3.is_none()).map(|it| it.1));
        assert_eq!(targets, [ObjectRef::Site(SiteId(0)), ObjectRef::SiteLink]);
    }

    #[test]
    fn four_failures_are_suggested_only_in_labs_meant_for_breaking() {
        let mut lab = Lab::open(&Route::Break).expect("a lab opens");
        let tries = suggestions(&lab);
        assert_eq!(tries.len(), 4);
        for (why, _, action, refused) in tries {
            assert_eq!(refused, None, "{why}");
            lab.submit(action.command).unwrap_or_else(|reason| panic!("{why}: {reason:?}"));
        }
        let after = suggestions(&lab);
        assert!(
            after.len() == 4 && after.iter().all(|(.., refused)| refused.is_some()),
            "they keep their places"
        );
        assert_eq!(suggestions(&Lab::open(&Route::Free).expect("a lab opens")), []);
    }
}
