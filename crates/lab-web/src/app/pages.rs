//! The frame of the course list and the trainer's pages.

use std::cell::RefCell;

use yew::AppHandle;
use yew::prelude::*;

use crate::features::workshop::{author, make_set, make_shift, mark, overview};
use crate::features::{course, on_call};
use crate::platform::dom;
use crate::state::course::lesson_set;
use crate::state::places::SitePage;
use crate::state::route::Subpage;

thread_local! { static SHOWN: RefCell<Option<AppHandle<Frame>>> = const { RefCell::new(None) }; }

/// Draws a page in place of the last one.
pub(super) fn show(subpage: Subpage, _: crate::state::opening::EnterLab) {
    crate::platform::dom::show_screen("sheet");
    let props = FrameProps { subpage, visit: crate::platform::pump::wall_ms() };
    SHOWN.with_borrow_mut(|shown| match shown {
        Some(frame) => frame.update(props),
        None => {
            *shown = dom::by_id("sheet")
                .map(|root| yew::Renderer::<Frame>::with_root_and_props(root.into(), props).render())
        }
    });
}

#[derive(Clone, Copy, PartialEq, Properties)]
struct FrameProps {
    subpage: Subpage,
    /// Each visit reads the stored progress again.
    visit: f64,
}

#[component]
fn Frame(props: &FrameProps) -> Html {
    use_effect_with(*props, |_| {
        dom::focus_id("sheet-title");
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    });
    let set = use_memo(*props, |props| match props.subpage {
        Subpage::Course => lesson_set::follow_address(),
        _ => Ok(None),
    });
    let page = SitePage::of(props.subpage);
    let (title, body) = match props.subpage {
        Subpage::Course => match &*set {
            Ok(None) => ("Course", course::whole()),
            Ok(Some(set)) => (set.title.as_str(), course::of_set(set)),
            Err(why) => ("These lessons cannot be opened", html! { <p role="alert">{ why }</p> }),
        },
        Subpage::Exam => (page.title, course::exam::page()),
        Subpage::OnCall => (
            page.title,
            html! { <on_call::Overview key={props.visit.to_bits()} tools={super::on_call::TOOLS} /> },
        ),
        Subpage::Shift => (page.title, html! { <on_call::ShiftPage key={props.visit.to_bits()} /> }),
        Subpage::MakeShift => (page.title, html! { <make_shift::MakeShift /> }),
        Subpage::Teach => (page.title, overview::page()),
        Subpage::Author => (page.title, html! { <author::Author visit={props.visit} /> }),
        Subpage::MakeSet => (page.title, html! { <make_set::MakeSet key={props.visit.to_bits()} /> }),
        Subpage::Mark => (page.title, html! { <mark::Marking visit={props.visit} /> }),
        Subpage::ImportPage(_) | Subpage::Plan(_) => return Html::default(),
    };
    html! {
        <>
            { page.header() }
            <div class="front sheet"><main><h1 id="sheet-title" tabindex="-1">{ title }</h1>{ body }</main></div>
        </>
    }
}
