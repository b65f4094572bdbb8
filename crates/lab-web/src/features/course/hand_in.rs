//! The button that hands in all lessons of the path at once.

use std::rc::Rc;

use lab_lessons::Saved;
use yew::prelude::*;

use crate::state::route;
use crate::widget::button::Button;
use crate::widget::dialog::Modal;
use crate::widget::hand_in::CourseHandIn;

#[derive(PartialEq, Properties)]
pub(super) struct HandInProps {
    pub(super) label: AttrValue,
    pub(super) title: AttrValue,
    /// The latest first.
    pub(super) attempts: Rc<Vec<Saved>>,
}

#[component]
pub(super) fn HandIn(HandInProps { label, title, attempts }: &HandInProps) -> Html {
    let is_open = use_state_eq(|| false);
    let show = use_callback(is_open.setter(), |open, is_open| is_open.set(open));
    html! {
        <div>
            { Button::text(label.clone(), show.reform(|()| true)).html() }
            <Modal title={label} open={*is_open} onclose={show.reform(|()| false)}>
                <CourseHandIn {title} {attempts} site={route::site()} />
            </Modal>
        </div>
    }
}
