//! Guidance above the picture: from the first VM to its first migration, and failures to try.

use lab_cluster::{MoveKind, Order};
use lab_units::{ClusterId, GroupId, HostId, VmId};
use lab_view::hosts::{self, Purpose};
use lab_view::service::contrast::Failure;
use lab_view::vm::{VmState, vm_state};
use lab_world::event::VmStop;
use lab_world::fault::{Fault, FaultTarget};
use lab_world::preset::Preset;
use lab_world::state::MigrationState;
use lab_world::{Command, Event, World};
use yew::prelude::*;

use crate::state::actions::{Action, actions, safe_action};
use crate::state::lab::{Lab, reason};
use crate::state::object::ObjectRef;
use crate::state::route::Route;
use crate::state::store::Store;
use crate::state::ui::UiState;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::dropdown::Dropdown;
use crate::widget::icon::Icon;
use crate::widget::status::{Mark, dot};

/// The steps that follow once everything is built.
pub(super) const STEPS: [&str; 2] = ["Move it while it runs", "Lose its host"];

/// The user's progress once everything is built.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Guidance {
    /// How many of [`STEPS`] are done.
    pub(super) done: usize,
    hint: Hint,
}

#[derive(Clone, Debug, PartialEq)]
enum Hint {
    /// The next step: its VM, its purpose and its action.
    Do(VmId, String, Action),
    /// A command is queued until the simulation runs.
    Paused,
    /// The VM is changing state or is stalled.
    Waits(Mark, String),
    /// The VM is migrating.
    Moves(String),
    /// All steps are done, or the host is lost. The text says where the VM is now.
    Finished(String),
}

/// The step after the last wizard; `None` unless the lab began as an empty rack.
pub(super) fn current_guidance(lab: &Lab) -> Option<Guidance> {
    if lab.session.start().preset != Preset::Empty || !super::is_guided(lab) {
        return None;
    }
    let world = lab.session.world();
    let (id, vm) = world.vms.iter().find(|(_, vm)| vm.group.is_some())?;
    let moved = world.migrations.values().any(|one| one.vm == id && one.state == MigrationState::Completed);
    let done = if moved { 1 + usize::from(stops(lab, id).any(is_loss)) } else { 0 };
    Some(Guidance { done, hint: hint(lab, id, vm.group?, done)? })
}

fn hint(lab: &Lab, id: VmId, group: GroupId, done: usize) -> Option<Hint> {
    let world = lab.session.world();
    let name = &world.vms.get(id)?.name;
    if lab.waiting().contains(&ObjectRef::Vm(id)) {
        return Some(Hint::Paused);
    }
    if world.migration_of(id).is_some() {
        return Some(Hint::Moves(name.to_string()));
    }
    let host = match vm_state(world, id) {
        VmState::Running | VmState::Moving | VmState::Blackout => world.vm_place(id),
        VmState::Starting => return Some(Hint::Waits(Mark::Moving, format!("{name} starts."))),
        VmState::Saving => return Some(Hint::Waits(Mark::Moving, format!("{name} is being saved."))),
        VmState::Critical => {
            let why = "its disks do not answer, or its host is out of the cluster";
            return Some(Hint::Waits(
                Mark::Warn,
                format!("{name} is paused: {why}. Open Events to see which."),
            ));
        }
        VmState::Off if stops(lab, id).next().is_some_and(is_loss) => {
            return Some(Hint::Finished(format!(
                "The host of {name} has lost power. The row below the picture shows what the cluster does."
            )));
        }
        VmState::Off | VmState::Saved | VmState::Failed => {
            let start = safe_action(format!("Start {name} now"), Command::Cluster(Order::Online(group)));
            return Some(Hint::Do(id, format!("{name} is off."), start));
        }
    };
    let at = world.host_name(host);
    Some(match done {
        0 => {
            let to =
                world.hosts.ids().filter(|other| *other != host).find_map(|other| world.node_of(other))?;
            let order = Order::Move { group, to: Some(to), kind: MoveKind::Live };
            let why = format!("{name} is running. Move it to another host while its users stay connected.");
            Hint::Do(id, why, safe_action(format!("Move {name} live"), Command::Cluster(order)))
        }
        1 => {
            let why = format!("Cut the power of {at}, where {name} now runs, and see what the cluster does.");
            let cut = safe_action(format!("Cut the power of {at}"), Command::CutPower(vec![host]));
            Hint::Do(id, why, Action { breaks: true, ..cut })
        }
        _ => Hint::Finished(format!(
            "You built {name}, moved it and cut the power of its host. The cluster restarted it on {at}. Open Events to see why, or Share to keep the run."
        )),
    })
}

/// The reasons for a VM's stops, newest first.
fn stops(lab: &Lab, of: VmId) -> impl Iterator<Item = VmStop> {
    lab.session.log().iter().rev().filter_map(move |record| {
        if let Event::VmStopped { vm, why, .. } = record.event { (vm == of).then_some(why) } else { None }
    })
}

fn is_loss(why: VmStop) -> bool {
    why == VmStop::HostLost
}

/// What the row says, and the buttons beside it.
#[derive(Default)]
pub(super) struct Tip {
    pub(super) text: Html,
    pub(super) buttons: Html,
}

impl Tip {
    pub(super) fn next(why: &str, button: Html) -> Tip {
        Tip { text: html! { <p><strong>{ "Next: " }</strong>{ why }</p> }, buttons: button }
    }

    fn status(mark: Mark, words: &str, buttons: Html) -> Tip {
        Tip { text: html! { <p>{ dot(mark) }{ words }</p> }, buttons }
    }
}

pub(super) fn guidance_tip(Guidance { hint, .. }: Guidance, lab: &Store<Lab>, ui: &Store<UiState>) -> Tip {
    match hint {
        Hint::Do(vm, why, action) => {
            Tip::next(&why, press(&action, ObjectRef::Vm(vm), Weight::Primary, lab, ui))
        }
        Hint::Paused => Tip::status(
            Mark::Moving,
            "Ready to start, but time is paused. Press Run (Space).",
            Html::default(),
        ),
        Hint::Waits(mark, text) => Tip::status(mark, &text, Html::default()),
        Hint::Moves(name) => {
            let open = ui.callback(move |ui, ()| ui.open("migration"));
            let words = format!("{name} is moving. Open Migration to watch its memory being copied.");
            Tip::status(Mark::Moving, &words, Button::text("Show the migration", open).html())
        }
        Hint::Finished(text) => Tip::status(Mark::Ok, &text, hide(ui)),
    }
}

/// Lists all steps and marks the finished ones.
pub(super) fn checklist_html(done: usize, titles: &[&'static str]) -> Html {
    let step = |(at, title): (usize, &&'static str)| {
        let (mark, word) = if at < done { (Mark::Ok, ", done") } else { (Mark::Off, "") };
        html! {
            <li aria-current={(at == done).then_some("step")}>
                { dot(mark) }<span>{ *title }<span class="unseen">{ word }</span></span>
            </li>
        }
    };
    let label = format!("{} of {} steps", done.min(titles.len()), titles.len()).into();
    let content = html! { <ol tabindex="0">{ for titles.iter().enumerate().map(step) }</ol> };
    Dropdown { name: "steps", label, about: "Steps of the build", content }.html()
}

/// A failure to try: what it teaches, its target, its action, and why it is refused.
pub(super) type Suggestion = (&'static str, ObjectRef, Action, Option<Reason>);

/// The failures to suggest first.
pub(crate) fn suggestions(lab: &Lab) -> Vec<Suggestion> {
    if lab.route == Route::Guests {
        return against_guests(lab);
    }
    if lab.route != Route::Break {
        return Vec::new();
    }
    let world = lab.session.world();
    let host = ObjectRef::Host(HostId(0));
    let network =
        |wanted| hosts::networks(world).into_iter().find(|one| one.purpose == wanted).map(|one| one.id);
    let all = [
        ("Who restarts the VMs of a dead host, and when?", Some((host, Command::CutPower(vec![HostId(0)])))),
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
                    struck: FaultTarget::Witness(ClusterId::FIRST),
                }),
            )),
        ),
    ];
    let of = |(why, what): (&'static str, Option<(ObjectRef, Command)>)| {
        let (object, command) = what?;
        let action = actions(world, object).into_iter().find(|action| action.command == command)?;
        Some((why, object, action, lab.session.admit(&command).err().map(|refusal| reason(&refusal))))
    };
    all.into_iter().filter_map(of).collect()
}

/// The failures that a guest cluster is built for.
fn against_guests(lab: &Lab) -> Vec<Suggestion> {
    let world = lab.session.world();
    let all = [
        ("Does the service wait for its VM?", Failure::PowerCut),
        ("Can the host cluster help with this?", Failure::GuestCrash),
        ("Do patches cost downtime?", Failure::PatchRestart),
        ("Who restarts the application?", Failure::ServiceCrash),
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
        let button = button_for(action, *object, Weight::Normal, lab, ui);
        // The label must differ from that of the same action in the details panel.
        let label = format!("Try: {}", lowercase_first(&action.label));
        Button { label: label.into(), icon: None, refused: refused.clone(), onrefused, ..button }.html()
    };
    let (first, others) = tries.split_first()?;
    let item =
        |other: &Suggestion| html! { <li>{ button(other) }<span class="quiet">{ other.0 }</span></li> };
    let content = html! { <ul>{ for others.iter().map(item) }</ul> };
    let more = Dropdown { name: "tries", label: "More to try".into(), about: "Things to break", content };
    Some(Tip {
        text: html! { <p><strong>{ "Break something. " }</strong>{ first.0 }</p> },
        buttons: html! { <>{ button(first) }if !others.is_empty() { { more.html() } }{ hide(ui) }</> },
    })
}

fn lowercase_first(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_lowercase().chain(letters).collect())
}

fn press(action: &Action, object: ObjectRef, weight: Weight, lab: &Store<Lab>, ui: &Store<UiState>) -> Html {
    Button { class: "next-step", ..button_for(action, object, weight, lab, ui) }.html()
}

fn button_for(
    action: &Action,
    object: ObjectRef,
    weight: Weight,
    lab: &Store<Lab>,
    ui: &Store<UiState>,
) -> Button {
    let (lab, ui, command) = (lab.clone(), ui.clone(), action.command.clone());
    let onpress = Callback::from(move |()| {
        let done = lab.write(|lab| lab.submit(command.clone()));
        ui.write(|ui| match done {
            Ok(()) => (ui.selected, ui.done) = (Some(object.key().into()), None),
            Err(reason) => ui.refuse(&reason),
        });
    });
    let icon = action.breaks.then_some(Icon::Bolt);
    Button { weight, icon, once: true, ..Button::text(action.label.clone(), onpress) }
}

fn hide(ui: &Store<UiState>) -> Html {
    let onpress = ui.callback(move |ui, ()| ui.hints = false);
    Button::icon("Hide these tips", Icon::Close, onpress).html()
}

#[cfg(test)]
mod tests {
    use lab_kernel::SimDuration;
    use lab_session::{Session, Start};

    use super::*;
    use crate::features::wizard::tests::play;

    /// A rack that was built up to its first machine, on the page.
    fn built() -> Lab {
        let mut session = Session::new(Start { preset: Preset::Empty, seed: 1 });
        let names = "network network network network host host array lun lun features switch connect disk disk cluster";
        for name in names.split(' ') {
            play(&mut session, name, None, &[]);
        }
        play(&mut session, "csv", None, &[]);
        play(&mut session, "vm", None, &[]);
        Lab::with_session(session, &Route::Build)
    }

    fn progress(lab: &Lab) -> (usize, Hint) {
        let after = current_guidance(lab).expect("everything is built");
        (after.done, after.hint)
    }

    fn advance(lab: &mut Lab) -> String {
        let (_, Hint::Do(_, _, action)) = progress(lab) else { panic!("{:?}", progress(lab)) };
        lab.submit(action.command).unwrap_or_else(|reason| panic!("{reason:?}"));
        action.label
    }

    fn pass(lab: &mut Lab, seconds: u64) {
        lab.session.advance_by(SimDuration::from_secs(seconds));
    }

    #[test]
    fn the_way_leads_on_to_the_first_move_and_ends() {
        let mut lab = built();
        assert_eq!(advance(&mut lab), "Move VM1 live");
        assert_eq!(progress(&lab), (0, Hint::Paused));
        pass(&mut lab, 4);
        assert_eq!(progress(&lab), (0, Hint::Moves("VM1".into())));
        pass(&mut lab, 120);
        assert_eq!(progress(&lab).0, 1);
        assert_eq!(advance(&mut lab), "Cut the power of HV2");
        pass(&mut lab, 1);
        let (2, Hint::Finished(words)) = progress(&lab) else { panic!("{:?}", progress(&lab)) };
        assert!(words.starts_with("The host of VM1 has lost power."), "{words}");
        let starts = Hint::Waits(Mark::Moving, "VM1 starts.".into());
        // The cluster first waits four minutes for the lost host.
        for _ in 0..300 {
            pass(&mut lab, 1);
            let (done, hint) = progress(&lab);
            assert!(done == 2 && (matches!(hint, Hint::Finished(_)) || hint == starts), "{hint:?}");
        }
        let (_, Hint::Finished(words)) = progress(&lab) else { panic!("{:?}", progress(&lab)) };
        assert!(words.contains("restarted it on HV1"), "{words}");
    }

    #[test]
    fn another_host_that_is_lost_is_not_its_own_and_a_second_move_takes_no_step_back() {
        let mut lab = built();
        advance(&mut lab);
        pass(&mut lab, 120);
        lab.submit(Command::CutPower(vec![HostId(0)])).expect("it has power");
        pass(&mut lab, 60);
        let (1, Hint::Do(_, _, action)) = progress(&lab) else { panic!("{:?}", progress(&lab)) };
        assert_eq!(action.label, "Cut the power of HV2");
        lab.submit(Command::PowerOn(vec![HostId(0)])).expect("it has none");
        pass(&mut lab, 600);
        let world = lab.session.world();
        let (group, to) = (world.vms[VmId(0)].group.expect("it is a role"), world.node_of(HostId(0)));
        let order = Order::Move { group, to, kind: MoveKind::Live };
        lab.submit(Command::Cluster(order)).unwrap_or_else(|reason| panic!("{reason:?}"));
        assert_eq!(progress(&lab), (1, Hint::Paused));
        pass(&mut lab, 4);
        assert_eq!(progress(&lab), (1, Hint::Moves("VM1".into())));
    }

    #[test]
    fn a_machine_that_was_turned_off_is_off_whatever_was_lost_before() {
        let mut lab = built();
        let turn_off = Command::Vm { vm: VmId(0), action: lab_world::command::VmAction::TurnOff };
        advance(&mut lab);
        pass(&mut lab, 120);
        advance(&mut lab);
        pass(&mut lab, 360);
        lab.submit(turn_off).expect("it runs");
        lab.is_running = true;
        pass(&mut lab, 600);
        let (2, Hint::Do(_, words, _)) = progress(&lab) else { panic!("{:?}", progress(&lab)) };
        assert_eq!(words, "VM1 is off.");
    }

    #[test]
    fn four_failures_are_proposed_and_only_where_one_came_to_break() {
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
