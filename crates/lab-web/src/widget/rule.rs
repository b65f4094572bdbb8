//! Links from a rule's citation to its documentation. The citation itself is ours, and users never see it.

use lab_view::rules::anchor;
use yew::prelude::*;

/// Links a citation such as `facts: migration §7` to its row on the rules page.
pub(crate) fn rule(citation: &str) -> Html {
    link(citation, "The rule")
}

/// The same link, for use after a rule's text.
pub(crate) fn source(citation: &str) -> Html {
    link(citation, "Source")
}

fn link(citation: &str, words: &str) -> Html {
    let href = format!("docs/rules.html#{}", anchor(citation));
    html! { <a class="rule small" {href} target="_blank" title="What this rule says, and its source">{ words }</a> }
}
