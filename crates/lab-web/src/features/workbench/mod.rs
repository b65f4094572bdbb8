//! The Build tab.

use yew::prelude::*;

#[component]
pub(crate) fn Workbench() -> Html {
    Html::default()
}
