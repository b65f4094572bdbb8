//! The first page of the place Teach: what a trainer can do.

use yew::prelude::*;

use crate::state::places::{AUTHOR, MAKE_SET, MAKE_SHIFT, MARK};

/// The address, the title and the purpose of each tool.
const TOOLS: [(&str, &str, &str); 6] = [
    ("#lecture", "Give the lecture", "Each scene asks the class a question, and a clicker plays the answer."),
    (
        MAKE_SET.address,
        MAKE_SET.title,
        "Choose lessons, and hand them out as a link, as a SCORM package or on paper.",
    ),
    (
        MAKE_SHIFT.address,
        MAKE_SHIFT.title,
        "Hand out incidents, with a different draw for each learner, and see who is ready.",
    ),
    (AUTHOR.address, AUTHOR.title, "Turn a broken cluster into a task with checks, hints and variants."),
    (
        MARK.address,
        MARK.title,
        "Drop the hand-ins of a class. The lab replays each one and counts its points.",
    ),
    ("docs/how-to/teach.html", "Run a workshop", "The manual has a timetable for half a day, and a handout."),
];

pub(crate) fn page() -> Html {
    let door = |(href, title, purpose): (&'static str, &'static str, &'static str)| {
        html! { <li class="door"><h2><a {href}>{ title }</a></h2><p>{ purpose }</p></li> }
    };
    html! {
        <>
            <p class="lead">{ "Learners need only a link. They have no accounts, and you need no server." }</p>
            <ul class="doors">{ for TOOLS.map(door) }</ul>
        </>
    }
}
