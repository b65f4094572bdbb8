//! What a screen reader says without being asked.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// An [`Announcer`] waits this long, so that it leaves out states that pass at once.
const SETTLING_MS: u32 = 700;

/// A live region. The same text is spoken again under a new `serial`.
pub(crate) fn announcement(serial: u64, text: &str) -> Html {
    html! { <div class="unseen" role="status"><p key={serial}>{ text }</p></div> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct AnnouncerProps {
    pub text: String,
    /// The text is spoken when this changes, and not at first.
    pub topic: String,
}

/// A live region for a text that may change in every frame.
#[component]
pub(crate) fn Announcer(AnnouncerProps { text, topic }: &AnnouncerProps) -> Html {
    // The serial, the text and its topic.
    let spoken = use_mut_ref(|| (0, String::new(), topic.clone()));
    let (timer, is_due) = (use_mut_ref(|| None::<Timeout>), use_state(|| false));
    let (serial, said, said_topic) = &mut *spoken.borrow_mut();
    if *is_due {
        if said_topic != topic {
            (*serial, *said, *said_topic) = (*serial + 1, text.clone(), topic.clone());
        }
        timer.take();
        is_due.set(false);
    } else if said_topic != topic && timer.borrow().is_none() {
        timer.replace(Some(Timeout::new(SETTLING_MS, move || is_due.set(true))));
    }
    announcement(*serial, said)
}
