//! The Picture view: the stage, with tips above it and the story below.

pub(crate) mod drag;
pub(crate) mod layers;
pub(crate) mod present;
pub mod stage;

use yew::prelude::*;

use self::stage::{Plug, Stage};

#[derive(Properties, PartialEq)]
pub(crate) struct DatacenterProps {
    /// The row of tips above the picture.
    pub toolbar: Html,
    pub result: Html,
    #[prop_or_default]
    pub plug: Option<Plug>,
}

/// Fills its panel: the picture gets the height that the rows above and below it leave.
#[component]
pub(crate) fn Datacenter(props: &DatacenterProps) -> Html {
    html! {
        <div class="datacenter">
            <key="tips">{ props.toolbar.clone() }</>
            <div key="stage" class="stage-box"><Stage plug={props.plug.clone()} /></div>
            <key="result">{ props.result.clone() }</>
        </div>
    }
}
