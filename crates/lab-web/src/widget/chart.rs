//! A chart from lab-charts: drawn at its real size, with its sentence, its table and its files.

use lab_charts::{Size, Spec};
use lab_text::unbroken;
use yew::prelude::*;

use super::button::{Button, Weight};
use super::measure;
use crate::platform::dom;
use crate::platform::files::{self, Download};

#[derive(Properties, Clone, PartialEq)]
pub struct ChartProps {
    pub spec: Spec,
    /// Called after an attempt to save the chart.
    pub ondownload: Callback<Download>,
}

/// The default chart height in CSS pixels.
const HEIGHT: u32 = 230;

/// The drawing, or its table.
#[component]
pub fn Chart(props: &ChartProps) -> Html {
    let frame = use_node_ref();
    let (width, _) = measure::use_size(&frame);
    let as_table = use_state_eq(|| false);
    let drawing = use_memo((props.spec.clone(), width, *as_table), |(spec, width, as_table)| {
        // Before the first layout there is no width to draw for.
        let is_drawn = *width > 0 && !*as_table;
        is_drawn.then(|| spec.svg(Size { width: *width, height: spec.height(*width).unwrap_or(HEIGHT) }))
    });
    let toggle = {
        let as_table = as_table.clone();
        Callback::from(move |()| as_table.set(!*as_table))
    };
    let on = |save: fn(&Spec, &Callback<Download>)| {
        let props = props.clone();
        Callback::from(move |()| save(&props.spec, &props.ondownload))
    };
    let (figure, readout) = (use_node_ref(), use_state_eq(|| None::<String>));
    let onpointermove = {
        let (spec, readout, figure, frame) =
            (props.spec.clone(), readout.setter(), figure.clone(), frame.clone());
        let is_drawn = drawing.is_some();
        Callback::from(move |event: PointerEvent| {
            let Some(frame) = frame.cast::<web_sys::Element>().filter(|_| is_drawn) else { return };
            // The panel may be zoomed.
            let edges = frame.get_bounding_client_rect();
            let zoom = edges.width() / f64::from(width.max(1));
            let x = ((f64::from(event.client_x()) - edges.left()) / zoom) as i32;
            let y = ((f64::from(event.client_y()) - edges.top()) / zoom) as i32;
            dom::set_style(&figure, "--x", &format!("{x}px"));
            dom::set_style(&figure, "--y", &format!("{y}px"));
            readout.set(spec.readout(width, (x, y + frame.scroll_top())));
        })
    };
    let onpointerleave = {
        let readout = readout.setter();
        Callback::from(move |_| readout.set(None))
    };
    html! {
        <figure class="chart" ref={figure}>
            <p class="chart-readout" aria-hidden="true" hidden={readout.is_none()}>{ (*readout).clone() }</p>
            <div class={classes!("chart-frame", matches!(props.spec, Spec::Ports(_)).then_some("is-whole"))} ref={frame} {onpointermove} {onpointerleave}>
                { for (*drawing).as_ref().map(|svg| Html::from_html_unchecked(svg.clone().into())) }
                if *as_table { { render_table(&props.spec) } }
            </div>
            <figcaption>
                <p>{ unbroken(&props.spec.summary()) }</p>
                <span class="chart-tools" role="group" aria-label="This chart">
                    { Button { pressed: Some(*as_table), ..tool_button("Numbers", toggle) }.html() }
                    { tool_button("SVG", on(save_svg)).html() }
                    { tool_button("PNG", on(save_png)).html() }
                    { tool_button("CSV", on(save_csv)).html() }
                </span>
            </figcaption>
        </figure>
    }
}

fn tool_button(label: &'static str, onpress: Callback<()>) -> Button {
    Button { weight: Weight::Plain, class: "small", ..Button::text(label, onpress) }
}

/// Exports are drawn at the size of a page column, not of this window.
fn export_svg(spec: &Spec) -> (String, Size) {
    let width = 720;
    spec.file(Size { width, height: spec.height(width).unwrap_or(400) })
}

fn file_name(spec: &Spec, extension: &str) -> String {
    format!("wolfpack-{}-simulated.{extension}", spec.kind().name)
}

fn save_svg(spec: &Spec, report: &Callback<Download>) {
    let (svg, _) = export_svg(spec);
    report.emit(files::download_text(&file_name(spec, "svg"), "image/svg+xml", &svg));
}

fn save_csv(spec: &Spec, report: &Callback<Download>) {
    report.emit(files::download_text(&file_name(spec, "csv"), "text/csv", &spec.table().csv()));
}

fn save_png(spec: &Spec, report: &Callback<Download>) {
    let (name, (svg, size)) = (file_name(spec, "png"), export_svg(spec));
    let (file, report) = (name.clone(), report.clone());
    let report = move |is_saved| report.emit(Download { name: file.clone(), is_saved, text: None });
    crate::platform::image::save_png(name, svg, (size.width, size.height), report);
}

/// The most table rows on the page. The exported file has all.
const MAX_ROWS: usize = 200;

fn render_table(spec: &Spec) -> Html {
    let table = spec.table();
    let left_out = table.rows.len().saturating_sub(MAX_ROWS);
    let first = table.rows.first();
    let header = table.header.iter().enumerate().map(|(column, title)| {
        let class = first.and_then(|row| row.get(column)).and_then(|cell| alignment_class(cell));
        html! { <th scope="col" {class}>{ title }</th> }
    });
    html! {
        <>
        <table class="table">
            <caption class="unseen">{ spec.kind().title }</caption>
            <thead><tr>{ for header }</tr></thead>
            <tbody>
                { for table.rows.iter().take(MAX_ROWS).map(|row| html! {
                    <tr>{ for row.iter().map(|cell| html! { <td class={alignment_class(cell)}>{ cell }</td> }) }</tr>
                }) }
            </tbody>
        </table>
        if left_out > 0 { <p class="quiet">{ format!("And {left_out} more in the CSV.") }</p> }
        </>
    }
}

/// Numbers are right-aligned, text left-aligned.
fn alignment_class(cell: &str) -> Option<&'static str> {
    cell.starts_with(|c: char| c.is_ascii_digit()).then_some("number")
}
