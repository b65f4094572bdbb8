//! Writes the elements of SVG for charts and figures. Colours are class names, which the page's theme paints.

use std::fmt::Write as _;

use lab_text::html::escape;

/// Writing to a string cannot fail.
macro_rules! append {
    ($($arguments:tt)*) => { _ = write!($($arguments)*) };
}

pub fn rect(out: &mut String, class: &str, (x, y): (i32, i32), (width, height): (i32, i32), radius: i32) {
    append!(out, r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}""#);
    if radius > 0 {
        append!(out, r#" rx="{radius}""#);
    }
    out.push_str("/>\n");
}

/// `data` is relative to `(x, y)`.
pub fn path(out: &mut String, class: &str, (x, y): (i32, i32), data: &str) {
    append!(out, r#"<path class="{class}""#);
    if (x, y) != (0, 0) {
        append!(out, r#" transform="translate({x} {y})""#);
    }
    append!(out, " d=\"{data}\"/>\n");
}

/// `(x, y)` is on the baseline. Without an anchor, such as `middle`, the text begins there.
pub fn text(out: &mut String, class: &str, (x, y): (i32, i32), anchor: Option<&str>, text: &str) {
    append!(out, r#"<text class="{}" x="{x}" y="{y}""#, class.trim_end());
    if let Some(anchor) = anchor {
        append!(out, r#" text-anchor="{anchor}""#);
    }
    append!(out, ">{}</text>\n", escape(text));
}

/// Moves elements by `(x, y)`.
pub fn group(out: &mut String, (x, y): (i32, i32), elements: &str) {
    append!(out, "<g transform=\"translate({x} {y})\">{elements}</g>\n");
}
