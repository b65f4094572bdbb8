//! A table of which only the visible rows are in the page, so ten thousand cost no more than fifty.

use yew::prelude::*;

use super::measure;
use crate::platform::dom;

/// Height of a row of events in CSS pixels.
pub(crate) const ROW_PX: u32 = 28;

/// Extra rows rendered above and below the viewport.
const SPARE: usize = 6;

#[derive(Properties, Clone, PartialEq)]
pub(crate) struct WindowedProps {
    /// The list's accessible name.
    pub label: AttrValue,
    /// The CSS class that sets the column widths.
    pub class: &'static str,
    pub columns: &'static [&'static str],
    pub count: usize,
    /// The cells of a row.
    pub cells: Callback<usize, Html>,
    /// Height of a row in CSS pixels; the style sheet has the same number.
    #[prop_or(ROW_PX)]
    pub row_px: u32,
    /// The element id of a row, if rows represent objects.
    #[prop_or_default]
    pub row_id: Option<Callback<usize, String>>,
    /// The highlighted row.
    #[prop_or_default]
    pub selected: Option<usize>,
    /// The end stays visible while rows are added.
    #[prop_or(false)]
    pub follows: bool,
    /// The user selects its rows, and the selected one is kept in view.
    #[prop_or(false)]
    pub is_grid: bool,
    /// A heading was pressed.
    #[prop_or_default]
    pub onsort: Option<Callback<usize>>,
    /// The column by which it is sorted, and whether in reverse.
    #[prop_or_default]
    pub order: Option<(usize, bool)>,
}

/// The visible rows: first and one past the last.
fn visible_range(scroll_px: u32, height_px: u32, row_px: u32, rows: usize) -> (usize, usize) {
    let first = (scroll_px / row_px) as usize;
    let count = height_px.div_ceil(row_px) as usize + 1;
    (first.saturating_sub(SPARE).min(rows), (first + count + SPARE).min(rows))
}

/// The rows of a scrolling list that are visible.
pub(crate) struct Viewport {
    /// The first row to be built.
    pub first: usize,
    /// One past the last.
    pub last: usize,
    /// Height of the list in CSS pixels.
    pub height: u32,
    pub onscroll: Callback<()>,
}

/// The visible rows of `frame`. Updates when it scrolls by a row or is resized.
#[hook]
pub(crate) fn use_viewport(frame: &NodeRef, row_px: u32, count: usize) -> Viewport {
    let (_, height) = measure::use_size(frame);
    let row = use_state_eq(|| 0_u32);
    let (first, last) = visible_range(*row * row_px, height, row_px, count);
    let frame = frame.clone();
    let onscroll = Callback::from(move |()| {
        if let Some(element) = frame.cast::<web_sys::Element>() {
            row.set(element.scroll_top().max(0) as u32 / row_px);
        }
    });
    Viewport { first, last, height, onscroll }
}

/// The windowed table.
#[component]
pub(crate) fn Windowed(props: &WindowedProps) -> Html {
    let (frame, rail, inner) = (use_node_ref(), use_node_ref(), use_node_ref());
    let follows = use_mut_ref(|| props.follows);
    let (count, row_px) = (props.count, props.row_px);
    let Viewport { first, last, height, onscroll: on_viewport_scroll } = use_viewport(&frame, row_px, count);
    use_effect_with((count, first), {
        let (rail, inner) = (rail.clone(), inner.clone());
        move |(count, first)| {
            dom::set_style(&rail, "height", &format!("{}px", *count as u32 * row_px));
            dom::set_style(&inner, "transform", &format!("translateY({}px)", *first as u32 * row_px));
        }
    });
    use_effect_with((count, height), {
        let (frame, follows) = (frame.clone(), follows.clone());
        move |_| {
            if let Some(element) = frame.cast::<web_sys::Element>().filter(|_| *follows.borrow()) {
                element.set_scroll_top(element.scroll_height());
            }
        }
    });
    use_effect_with(props.selected.filter(|_| props.is_grid), {
        let frame = frame.clone();
        move |selected| {
            if let Some((element, index)) = frame.cast::<web_sys::Element>().zip(*selected) {
                // The headings take the height of one row.
                let (top, row) = ((index as u32 * row_px) as i32, row_px as i32);
                element.set_scroll_top(
                    element.scroll_top().max(top + 2 * row - element.client_height()).min(top),
                );
            }
        }
    });
    let onscroll = {
        let (frame, may_follow) = (frame.clone(), props.follows);
        Callback::from(move |_: Event| {
            let Some(element) = frame.cast::<web_sys::Element>() else { return };
            let end = element.scroll_height() - element.client_height();
            *follows.borrow_mut() = may_follow && element.scroll_top() >= end - row_px as i32;
            on_viewport_scroll.emit(());
        })
    };
    html! {
        <div class={classes!("events", props.class)} ref={frame} {onscroll} role={if props.is_grid { "grid" } else { "table" }} aria-label={&props.label}
            aria-activedescendant={props.selected.filter(|it| props.is_grid && (first..last).contains(it)).map(|_| selected_id(props))}
            aria-rowcount={(count + 1).to_string()} tabindex="0">
            <div class="event-row event-head" role="row" aria-rowindex="1">
                { for props.columns.iter().enumerate().map(|(column, text)| render_heading(props, column, text)) }
            </div>
            <div class="event-rail" ref={rail} role="rowgroup">
                <div ref={inner} role="presentation">
                    { for (first..last).map(|index| render_row(props, index)) }
                </div>
            </div>
        </div>
    }
}

fn render_heading(props: &WindowedProps, column: usize, text: &'static str) -> Html {
    let Some(onsort) = &props.onsort else { return html! { <span role="columnheader">{ text }</span> } };
    let sort =
        props.order.filter(|it| it.0 == column).map(|it| if it.1 { "descending" } else { "ascending" });
    html! {
        <span role="columnheader" aria-sort={sort}><button type="button" onclick={onsort.reform(move |_| column)}>{ text }</button></span>
    }
}

/// The id of a grid's selected row, by which a screen reader finds it.
fn selected_id(props: &WindowedProps) -> String {
    format!("selected-{}-{}", props.label.replace(' ', "-"), props.selected.unwrap_or_default())
}

fn render_row(props: &WindowedProps, index: usize) -> Html {
    let is_selected = props.selected == Some(index);
    let id = props
        .row_id
        .as_ref()
        .map(|id| id.emit(index))
        .or_else(|| (props.is_grid && is_selected).then(|| selected_id(props)));
    html! {
        <div class={classes!("event-row", is_selected.then_some("is-selected"))} {id} role="row" aria-rowindex={(index + 2).to_string()}
            aria-selected={props.is_grid.then(|| is_selected.to_string())}>
            { props.cells.emit(index) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_visible_rows_and_a_margin_are_rendered() {
        let (first, last) = visible_range(28_000, 280, ROW_PX, 10_000);
        assert_eq!((first, last), (994, 1_017));
    }

    #[test]
    fn short_lists_are_rendered_in_full() {
        assert_eq!(visible_range(0, 280, ROW_PX, 3), (0, 3));
        assert_eq!(visible_range(0, 280, ROW_PX, 0), (0, 0));
    }

    #[test]
    fn visible_range_stays_valid_when_scrolled_past_the_end() {
        let (first, last) = visible_range(1_000_000, 280, ROW_PX, 20);
        assert!(first <= last && last <= 20);
    }
}
