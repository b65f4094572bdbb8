//! What a memory copy has left to send. A figure draws this chart inside its sheet.

use plotters::drawing::IntoDrawingArea;

use crate::axis::Axis;
use crate::plot::Frame;
use crate::series::Point;
use crate::strip::FONT_PX;
use crate::svg::{Size, Svg};
use crate::{Style, metrics};

/// Below the plot, for the labels of time.
const FOOT: i32 = 19;

/// Points have nanoseconds since the move began, and bytes.
#[derive(Clone, Debug, Default)]
pub struct Left {
    pub longest_ns: u64,
    pub most_bytes: u64,
    /// Without them, the chart does not give away how long the move will take.
    pub has_time_labels: bool,
    pub areas: Vec<(Style, Vec<Point>)>,
    pub lines: Vec<(Style, Vec<Point>)>,
}

impl Left {
    /// The elements of SVG.
    pub fn elements(&self, size: Size) -> String {
        let (time, bytes) = (Axis::time(0, self.longest_ns), Axis::bytes(self.most_bytes));
        let left = metrics::width("0.5 GB", FONT_PX) as i32 + 14;
        let mut frame = Frame::new(time, (left, size.width as i32 - 16), (6, size.height as i32 - FOOT));
        if !self.has_time_labels {
            frame.label = |_, _| String::new();
        }
        let values =
            |points: &[Point]| Vec::from_iter(points.iter().map(|(at, left)| (*at, bytes.value(*left))));
        let mut out = String::new();
        let area = Svg::new(&mut out, size).into_drawing_area();
        let drawn = frame.amounts(&area, bytes).and_then(|mut plot| {
            self.areas.iter().try_for_each(|(style, corners)| plot.polygon(values(corners), *style))?;
            self.lines.iter().try_for_each(|(style, points)| plot.line(values(points), *style))
        });
        drawn.expect("the backend writes into a string");
        drop(area);
        out
    }
}
