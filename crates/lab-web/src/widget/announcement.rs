//! What a screen reader says without being asked.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// An [`Announcer`] waits this long, so that it leaves out states that pass at once.
const SETTLING_MS: u32 = 1_200;

/// A live region. The same text is spoken again under a new `serial`.
pub(crate) fn announcement(serial: u64, text: &str) -> Html {
    html! { <div class="unseen" role="status"><p key={serial}>{ text }</p></div> }
}

/// Names a new screen. A screen reader may miss that the focus has moved to its heading, because the element that had
/// the focus has gone.
pub(crate) fn greeting(text: String) -> Html {
    html! { <Announcer topic={text.clone()} {text} greets=true /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct AnnouncerProps {
    pub text: String,
    /// The text is spoken when this changes.
    pub topic: String,
    /// It is spoken at first too.
    #[prop_or_default]
    pub greets: bool,
}

/// A live region for a text that may change in every frame.
#[component]
pub(crate) fn Announcer(AnnouncerProps { text, topic, greets }: &AnnouncerProps) -> Html {
    // The serial, the text and its topic.
    let spoken = use_mut_ref(|| (0, String::new(), if *greets { String::new() } else { topic.clone() }));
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
