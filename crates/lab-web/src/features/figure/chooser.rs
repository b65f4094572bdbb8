//! The dialog that starts a cluster of the user's choice.

use std::cell::RefCell;

use lab_design::Building;
use lab_figures::chooser;
use lab_figures::controls::Settings;
use lab_session::Session;
use yew::prelude::*;

use super::OpenInLab;
use crate::platform::job::{self, Job, Progress, Slice};
use crate::state::page::current_page;
use crate::widget::button::{Button, Reason, Weight};
use crate::widget::knobs::knobs;

thread_local! {
    /// The dialog opens with the last choice, so that one thing can be changed at a time.
    static CHOSEN: RefCell<Settings> = RefCell::new(chooser::defaults());
}

/// The address and the name of each.
const READY_LABS: [(&str, &str); 9] = [
    ("#build", "An empty rack"),
    ("#break", "A cluster to break"),
    ("#guests", "A guest cluster"),
    ("#designs", "Three designs of a service"),
    ("#s2d", "Storage Spaces Direct"),
    ("#two-sites", "Two sites"),
    ("#cloud", "A CloudStack cloud"),
    ("#hosts-16", "16 hosts and 200 VMs"),
    ("#hosts-64", "64 hosts and 8,000 VMs"),
];

fn ready_lab((href, name): (&'static str, &'static str)) -> Html {
    let onclick = Callback::from(|_| current_page().iter().for_each(|page| page.suspend()));
    html! { <li><a class="button" {href} {onclick}>{ name }</a></li> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ChooserProps {
    pub open: OpenInLab,
}

#[component]
pub(crate) fn Chooser(ChooserProps { open }: &ChooserProps) -> Html {
    let redraw = use_force_update();
    let onset = Callback::from(move |change| {
        CHOSEN.with_borrow_mut(|chosen| *chosen = chosen.with(&[change]).fitted_to(chooser::controls));
        redraw.force_update();
    });
    let open = open.clone();
    let onstart = Callback::from(move |()| {
        current_page().iter().for_each(|page| page.suspend());
        let building = CHOSEN.with_borrow(chooser::build);
        job::start(Box::new(Starting { building, built: None, open: open.clone() }));
    });
    html! {
        <div class="chooser">
            { CHOSEN.with_borrow(|chosen| knobs(chooser::controls(chosen), chosen, &onset)) }
            <p class="quiet">{ "Each node has 64 GB of memory. If you have run commands in the current lab, you can reopen it from the front page." }</p>
            { Button { weight: Weight::Primary, ..Button::text("Start this cluster", onstart) }.html() }
            <h3>{ "Or open a ready lab" }</h3>
            <ul class="ready-labs">{ for READY_LABS.map(ready_lab) }</ul>
        </div>
    }
}

struct Starting {
    building: Building,
    built: Option<Result<Session, String>>,
    open: OpenInLab,
}

impl Job for Starting {
    fn advance(&mut self, slice: &Slice) -> Option<Progress> {
        while self.built.is_none() && !slice.is_over() {
            self.built = self.building.advance();
        }
        self.built.is_none().then(|| ("Building the cluster", self.building.permille()))
    }

    fn finish(self: Box<Self>) {
        let onfailure = Callback::from(|why: String| {
            let reason = Reason::new(why, "");
            current_page().iter().for_each(|page| page.ui.write(|ui| ui.refuse(&reason)));
        });
        match self.built.expect("the job is done") {
            Ok(session) => self.open.emit((session, onfailure)),
            Err(why) => onfailure.emit(why),
        }
    }
}
