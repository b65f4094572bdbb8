//! The front page shows the stage before the lab has loaded, so its picture is written into `index.html`.

use std::fs;
use std::path::Path;

use expect_test::expect_file;
use lab_stage::build::{Focus, scene};
use lab_stage::drawing::{Item, Rect, Shape};
use lab_stage::layout::draw;
use lab_text::html;

use crate::situations::situation;

/// Narrow enough to be read on a phone.
const SIZE: (i32, i32) = (480, 430);
/// The picture lies between these.
const MARKS: (&str, &str) = ("</title>\n<g ", "</svg>\n<figcaption>");

fn render_svg(item: &Item) -> String {
    let shape = |shape: &Shape| match shape {
        Shape::Box { class: "d-hit", .. }
        | Shape::Area { class: "d-hit", .. }
        | Shape::Path { class: "d-reach", .. } => String::new(),
        Shape::Box { rect, radius, class } | Shape::Area { rect, radius, class } => {
            let Rect { x, y, width, height } = rect;
            format!(
                r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}"/>"#
            )
        }
        Shape::Path { at: (0, 0), data, class } => format!(r#"<path class="{class}" d="{data}"/>"#),
        Shape::Path { at: (x, y), data, class } => {
            format!(r#"<path class="{class}" transform="translate({x} {y})" d="{data}"/>"#)
        }
        Shape::Text { at: (x, y), text, font, class } => {
            let class = format!("{} {class}", font.class());
            format!(r#"<text class="{}" x="{x}" y="{y}">{}</text>"#, class.trim_end(), html::escape(text))
        }
    };
    let (class, (x, y), shapes) =
        (item.classes.join(" "), item.origin, item.shapes.iter().map(shape).collect::<String>());
    format!("<g class=\"{class}\" transform=\"translate({x} {y})\">{shapes}</g>\n")
}

#[test]
fn front_page_picture_matches_the_stage_drawing() {
    let scene = scene(&situation("live-migration"), &mut Default::default(), &Focus::default());
    let drawing = draw(&scene, SIZE);
    assert_eq!(drawing.size, SIZE);
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../index.html");
    let page = fs::read_to_string(&path).expect("the front page can be read");
    let (before, rest) = page.split_once(MARKS.0).expect("the picture begins after its title");
    let (_, after) = rest.split_once(MARKS.1).expect("a caption follows the picture");
    let picture: String = drawing.items.iter().map(render_svg).collect();
    expect_file![path].assert_eq(&format!("{before}</title>\n{picture}{}{after}", MARKS.1));
}
