//! Charts over time. plotters' `ChartBuilder` draws their axes, ticks, grids and series.

use plotters::chart::{ChartBuilder, ChartContext};
use plotters::coord::cartesian::Cartesian2d;
use plotters::coord::combinators::{BindKeyPoints, WithKeyPoints};
use plotters::coord::ranged1d::{Ranged, ValueFormatter};
use plotters::coord::types::{RangedCoordi32, RangedCoordu64};
use plotters::drawing::DrawingAreaErrorKind;
use plotters::element::{Polygon, Rectangle};
use plotters::prelude::DrawingBackend;
use plotters::series::LineSeries;
use plotters::style::TRANSPARENT;
use plotters::style::text_anchor::HPos;

use crate::axis::Axis;
use crate::metrics;
use crate::strip::{AXIS, Area, DrawResult, FONT_PX, text_style};
use crate::style::Style;

/// The length of a tick. Its label begins twice as far from the axis.
const TICK: i32 = 4;
/// The least room between two labels of time.
const LABEL_GAP: i32 = 10;
/// The least distance between two ticks of bytes.
const LEVELS_APART: i32 = 22;
/// At the right, for half of the last label.
pub(crate) const LAST_LABEL: i32 = 30;

type Drawn<T, DB> = Result<T, DrawingAreaErrorKind<<DB as DrawingBackend>::ErrorType>>;

/// The time that a chart shows, and the edges of its plot in pixels.
#[derive(Clone, Copy)]
pub(crate) struct Frame {
    pub(crate) time: Axis,
    pub(crate) left: i32,
    pub(crate) right: i32,
    pub(crate) top: i32,
    pub(crate) bottom: i32,
    /// The label of a tick of time.
    pub(crate) label: fn(&Axis, u64) -> String,
}

/// A chart whose axes have been drawn. Its series have times in nanoseconds.
pub(crate) struct Plot<'a, DB: DrawingBackend, Y: Ranged> {
    chart: ChartContext<'a, DB, Cartesian2d<RangedCoordu64, Y>>,
    pub(crate) frame: Frame,
}

/// A chart of named rows. Its heights are the pixels of the drawing.
pub(crate) type Rows<'a, DB> = Plot<'a, DB, WithKeyPoints<RangedCoordi32>>;

impl Frame {
    pub(crate) fn new(time: Axis, (left, right): (i32, i32), (top, bottom): (i32, i32)) -> Self {
        Self {
            time,
            left,
            right: right.max(left + 1),
            top,
            bottom: bottom.max(top + 1),
            label: Axis::clock_text,
        }
    }

    /// The pixel of a time.
    pub(crate) fn x(&self, time: u64) -> i32 {
        RangedCoordu64::from(self.time.range()).map(&self.time.value(time), (self.left, self.right))
    }

    /// The time that so many pixels stand for.
    pub(crate) fn time_of(&self, pixels: i32) -> u64 {
        (self.time.to - self.time.from) / (self.right - self.left) as u64 * pixels.max(0) as u64
    }

    /// The time at a point of the drawing. `None` outside the plot.
    pub(crate) fn time_at(&self, (x, y): (i32, i32)) -> Option<u64> {
        let is_inside = (self.left..=self.right).contains(&x) && (self.top..=self.bottom).contains(&y);
        is_inside.then(|| self.time.from + self.time_of(x - self.left))
    }

    /// Each row has its name and the pixel of its middle.
    pub(crate) fn rows<'a, DB: DrawingBackend>(
        self,
        area: &'a Area<DB>,
        rows: &[(&str, i32)],
    ) -> Drawn<Rows<'a, DB>, DB> {
        let heights = (self.bottom..self.top).with_key_points(rows.iter().map(|row| row.1).collect());
        let name = |y: &i32| {
            let name = rows.iter().find(|row| row.1 == *y).map_or("", |row| row.0);
            metrics::shortened(name, (self.left - 2 * TICK).max(0) as u32, FONT_PX)
        };
        self.plot(area, heights, &name, false)
    }

    /// The heights of this chart are values of `bytes`.
    pub(crate) fn amounts<DB: DrawingBackend>(
        self,
        area: &Area<DB>,
        bytes: Axis,
    ) -> Drawn<Plot<'_, DB, RangedCoordu64>, DB> {
        self.plot(area, bytes.range().into(), &|value| bytes.bytes_text(*value), true)
    }

    pub(crate) fn unlabelled_amounts<DB: DrawingBackend>(
        self,
        area: &Area<DB>,
        bytes: Axis,
    ) -> Drawn<Plot<'_, DB, RangedCoordu64>, DB> {
        self.plot(area, bytes.range().into(), &|_| String::new(), false)
    }

    fn plot<'a, DB: DrawingBackend, Y: Ranged + ValueFormatter<Y::ValueType>>(
        self,
        area: &'a Area<DB>,
        heights: Y,
        label: &dyn Fn(&Y::ValueType) -> String,
        has_level_lines: bool,
    ) -> Drawn<Plot<'a, DB, Y>, DB> {
        let (width, height) = area.dim_in_pixel();
        let mut chart = ChartBuilder::on(area)
            .margin_top(self.top)
            .margin_right((width as i32 - self.right - 1).max(0))
            .margin_bottom((height as i32 - self.bottom - 1 - AXIS as i32).max(0))
            .y_label_area_size(self.left)
            .x_label_area_size((AXIS as i32).min(height as i32 - self.bottom - 1))
            .build_cartesian_2d(self.time.range(), heights)?;
        let time_label = |value: &u64| (self.label)(&self.time, self.time.quantity(*value));
        let mut mesh = chart.configure_mesh();
        if !has_level_lines {
            mesh.disable_y_mesh();
        }
        let ticks_apart = metrics::width(&self.time.widest_label(), FONT_PX) as i32 + LABEL_GAP;
        mesh.x_labels(((self.right - self.left) / ticks_apart + 1).clamp(2, 12) as usize)
            .y_labels(((self.bottom - self.top) / LEVELS_APART + 1).clamp(3, 6) as usize)
            .x_label_formatter(&time_label)
            .y_label_formatter(label)
            .label_style(text_style(Style::Note, HPos::Left))
            .axis_style(Style::Axis.stroke(1))
            .bold_line_style(Style::Grid.stroke(1))
            // With none at all, plotters would search for their places for ever.
            .max_light_lines(1)
            .light_line_style(TRANSPARENT)
            .set_all_tick_mark_size(TICK)
            .draw()?;
        Ok(Plot { chart, frame: self })
    }
}

impl<DB: DrawingBackend, Y: Ranged<ValueType: Copy + 'static>> Plot<'_, DB, Y> {
    fn values(&self, points: impl IntoIterator<Item = (u64, Y::ValueType)>) -> Vec<(u64, Y::ValueType)> {
        points.into_iter().map(|(time, height)| (self.frame.time.value(time), height)).collect()
    }

    pub(crate) fn line(
        &mut self,
        points: impl IntoIterator<Item = (u64, Y::ValueType)>,
        style: Style,
    ) -> DrawResult<DB> {
        let series = LineSeries::new(self.values(points), style.stroke(1));
        self.chart.draw_series(series).map(drop)
    }

    pub(crate) fn polygon(
        &mut self,
        corners: impl IntoIterator<Item = (u64, Y::ValueType)>,
        style: Style,
    ) -> DrawResult<DB> {
        let polygon = Polygon::new(self.values(corners), style.fill());
        self.chart.draw_series([polygon]).map(drop)
    }

    /// The pixel of a point.
    pub(crate) fn place(&self, (time, height): (u64, Y::ValueType)) -> (i32, i32) {
        self.chart.backend_coord(&(self.frame.time.value(time), height))
    }
}

impl<DB: DrawingBackend> Rows<'_, DB> {
    /// A bar from one time to another, `half` pixels above and below `y`. It is at least `least` pixels wide.
    pub(crate) fn bar(
        &mut self,
        (from, to): (u64, u64),
        least: i32,
        (y, half): (i32, i32),
        style: Style,
    ) -> DrawResult<DB> {
        let (time, least) = (self.frame.time, self.frame.time_of(least));
        let to = to.max(from + least).min(time.to);
        let from = from.min(to.saturating_sub(least));
        if to <= from {
            return Ok(());
        }
        let corners = [(time.value(from), y - half), (time.value(to), y + half)];
        self.chart.draw_series([Rectangle::new(corners, style.fill())]).map(drop)
    }
}
