//! Passing a figure on: as a link, in a frame, or as an image.

use lab_charts::Size;
use lab_figures::player::Player;
use lab_text::html::escape;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;
use yew::prelude::*;

use crate::platform::{files, image};
use crate::state::route;
use crate::state::store::Store;
use crate::widget::button::Button;
use crate::widget::copy::CopyField;
use crate::widget::dialog::Modal;

/// What the style sheets decide for a shape. An image has no style sheets, so it gets their values.
const PAINT: [&str; 8] = [
    "fill",
    "fill-opacity",
    "fill-rule",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "font-size",
    "font-weight",
];

#[derive(Properties, PartialEq)]
pub(super) struct ShareProps {
    pub player: Store<Player>,
    /// The fragment, without `#`.
    pub address: String,
}

#[component]
pub(super) fn Share(ShareProps { player, address }: &ShareProps) -> Html {
    let (is_open, outcome) = (use_state_eq(|| false), use_state_eq(String::new));
    let show = |wanted| {
        let is_open = is_open.setter();
        Callback::from(move |()| is_open.set(wanted))
    };
    let about = player.read(|player| player.figure().about());
    let page = route::of_fragment("");
    let page = page.split(['?', '#']).next().unwrap_or_default();
    let frame = format!(
        r#"<iframe src="{}" width="800" height="450" title="{}"></iframe>"#,
        escape(&format!("{page}?ui=embed#{address}")),
        about.title
    );
    let onsave = {
        let (player, outcome) = (player.clone(), outcome.setter());
        Callback::from(move |()| {
            let (name, outcome) = (format!("wolfpack-{}-simulated.png", about.name), outcome.clone());
            let file = name.clone();
            let report = move |is_saved| {
                outcome.set(files::result_of_saving(&file, is_saved).unwrap_or_else(|why| why))
            };
            match player
                .read(Player::poster)
                .and_then(|sheet| svg_with_inline_colours(&sheet.svg()).ok().flatten())
            {
                Some((svg, Size { width, height })) => image::save_png(name, svg, (width, height), report),
                None => report(false),
            }
        })
    };
    html! {
        <>
            { Button::text("Share", show(true)).html() }
            <Modal title="Share this figure" open={*is_open} onclose={show(false)}>
                <div class="figure-share">
                    <p>{ "The link opens the figure with these settings." }</p>
                    <CopyField label="Link" text={format!("{page}#{address}")} />
                    <p>{ "To embed the figure, paste this into your page." }</p>
                    <CopyField label="Code to embed" text={frame} />
                    <p>{ Button::text("Save as image", onsave).html() }</p>
                    <p class="small" role="status">{ &*outcome }</p>
                </div>
            </Modal>
        </>
    }
}

/// The drawing with the colours of the present theme written into it, and its size.
fn svg_with_inline_colours(svg: &str) -> Result<Option<(String, Size)>, JsValue> {
    let holder = gloo::utils::document().create_element("div")?;
    holder.set_class_name("diagram unseen");
    holder.set_inner_html(svg);
    gloo::utils::body().append_child(&holder)?;
    let shapes = holder.query_selector_all("svg :not(g)")?;
    for shape in
        (0..shapes.length()).filter_map(|index| shapes.get(index)).map(JsCast::unchecked_into::<Element>)
    {
        let Some(style) = gloo::utils::window().get_computed_style(&shape)? else { continue };
        PAINT.iter().try_for_each(|name| shape.set_attribute(name, &style.get_property_value(name)?))?;
    }
    holder.remove();
    let Some(root) = holder.first_element_child() else { return Ok(None) };
    // An image cannot use the page's font. Arial is about as wide.
    root.set_attribute("font-family", "Arial, sans-serif")?;
    let length = |name| root.get_attribute(name).and_then(|text| text.parse().ok()).unwrap_or(0);
    // XML has no name for the space that does not break.
    Ok(Some((
        root.outer_html().replace("&nbsp;", " "),
        Size { width: length("width"), height: length("height") },
    )))
}
