//! What goes through a member of a team now.

use lab_charts::Spec;
use lab_units::NicId;
use lab_view::hardware::is_member;
use lab_view::link::ports::of_member;
use yew::prelude::*;

use crate::state::downloads;
use crate::state::lab::use_lab_cached;
use crate::state::view_model::ports;
use crate::widget::chart::Chart;

#[derive(Properties, PartialEq)]
pub(crate) struct TrafficProps {
    pub nic: NicId,
}

#[component]
pub(crate) fn Traffic(props: &TrafficProps) -> Html {
    let spec = use_lab_cached(props.nic, |lab, nic| {
        let world = lab.session.world();
        (is_member(world, *nic) && world.has_link(*nic))
            .then(|| Spec::Ports(ports::chart(of_member(world, *nic))))
    });
    html! {
        if let Some(spec) = spec {
            <h3>{ spec.kind().title }</h3>
            <Chart {spec} ondownload={downloads::reporter()} />
        }
    }
}
