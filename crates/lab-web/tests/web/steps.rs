//! Slow steps through history: they queue, and cancelling one leaves the simulation running.

use lab_kernel::{SimDuration, SimTime};
use lab_web::platform::job;
use lab_web::state::lab::Lab;
use lab_web::state::seek::{self, Step};
use lab_web::state::store::Store;
use lab_world::Command;
use wasm_bindgen_test::wasm_bindgen_test;

use super::panels::large;
use super::wait::until;

/// A large lab in which a host loss was undone a minute later. Redoing it takes more than one slice.
fn lab() -> Store<Lab> {
    let mut lab = large();
    let host = lab.session.world().hosts.ids().nth(2).expect("there are many");
    lab.submit(Command::CutPower(vec![host])).expect("it has power");
    lab.session.advance_by(SimDuration::from_secs(60));
    lab.undo().expect("it was given").at_once(&mut lab);
    Store::new(lab)
}

fn command_count(store: &Store<Lab>) -> usize {
    store.read(|lab| lab.session.played())
}

fn now(store: &Store<Lab>) -> SimTime {
    store.read(|lab| lab.session.now())
}

#[wasm_bindgen_test]
async fn a_queued_seek_starts_where_the_previous_one_ends() {
    let store = lab();
    let (before, cut) = (command_count(&store), now(&store));
    assert!(seek::take_step(&store, Step::Redo) && seek::take_step(&store, Step::Back));
    assert_eq!((command_count(&store), now(&store)), (before, cut), "it takes more than a slice");
    let end = cut + SimDuration::from_secs(59);
    until("both steps are done", || (command_count(&store), now(&store)) == (before + 1, end)).await;
}

#[wasm_bindgen_test]
async fn cancelling_a_step_leaves_time_running_and_drops_queued_steps() {
    let store = lab();
    let is_running = || store.read(|lab| lab.is_running);
    let before = (command_count(&store), now(&store));
    let start = || {
        store.write(|lab| lab.is_running = true);
        assert!(seek::take_step(&store, Step::Redo) && seek::take_step(&store, Step::Back));
        assert!(!is_running(), "the simulation is paused during the seek");
    };
    start();
    job::cancel();
    assert!(is_running(), "as before");
    start();
    seek::start(&store, store.read(|lab| lab.seek(lab.session.now())));
    assert!(!is_running(), "one who goes to another moment looks at it");
    assert_eq!((command_count(&store), now(&store)), before, "nothing of it has happened");
    // If the cancelled step had left any state, this one would end elsewhere.
    assert!(seek::take_step(&store, Step::Redo));
    until("the command is given again", || command_count(&store) > before.0).await;
    assert_eq!((command_count(&store), now(&store)), (before.0 + 1, before.1 + SimDuration::from_secs(60)));
}
