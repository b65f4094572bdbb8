//! A sheet on which a figure is drawn, as SVG. Colours are class names, which the page's theme paints.

use std::fmt::Write as _;

use lab_charts::inset::{Amounts, Lanes};
use lab_charts::{Description, Size, element};
use lab_stage::drawing::{Font, Point, Rect};
use lab_text::html::escape;
use lab_view::mark::Mark;

use crate::controls::Change;

/// Between two cards.
pub(crate) const GAP: i32 = 8;
/// Between a card's edge and its content.
pub(crate) const PAD: i32 = 10;
/// From one line of small text to the next.
pub(crate) const LINE: i32 = 15;

/// A larger frame enlarges the sheet, so that it reads from further away.
const COMFORTABLE: (i32, i32) = (900, 500);
/// A smaller frame shows only a part of the sheet.
const SMALLEST: (i32, i32) = (300, 280);
const MAX_ZOOM_PERCENT: i32 = 250;
const TAB_HEIGHT: i32 = 24;

/// Who looks at a sheet, which decides what it leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Viewer {
    /// Somebody who operates the figure, and sees everything.
    User,
    /// A class that has not reached the result. It sees only what has happened so far.
    Class,
    /// The reader of a saved image, who cannot operate anything.
    Reader,
}

pub struct Sheet {
    pub(crate) viewer: Viewer,
    /// In the sheet's own units.
    size: (i32, i32),
    pub zoom_percent: i32,
    /// The open tab, where the panels do not fit side by side.
    tab: usize,
    elements: String,
    /// Every text and the room that it takes.
    pub labels: Vec<(Rect, String)>,
    pub hotspots: Vec<Hotspot>,
    /// The charts that have a readout, each with its corner and size.
    charts: Vec<(Point, Size, Amounts)>,
    /// What the sheet shows, for those who cannot see it.
    pub description: Description,
}

/// A place that answers to the pointer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hotspot {
    pub rect: Rect,
    pub action: Action,
    /// A button has a label, and is pressed or not. Other hotspots follow a drag; a control does the same by keyboard.
    pub button: Option<(String, bool)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Set(Vec<Change>),
    OpenTab(usize),
}

impl Sheet {
    /// For a frame of this size in CSS pixels.
    pub fn new((width, height): (i32, i32), tab: usize) -> Self {
        let (width, height) = (width.max(SMALLEST.0), height.max(SMALLEST.1));
        let zoom_percent =
            (width * 100 / COMFORTABLE.0).min(height * 100 / COMFORTABLE.1).clamp(100, MAX_ZOOM_PERCENT);
        Self {
            viewer: Viewer::User,
            size: (width * 100 / zoom_percent, height * 100 / zoom_percent),
            zoom_percent,
            tab,
            elements: String::new(),
            labels: Vec::new(),
            hotspots: Vec::new(),
            charts: Vec::new(),
            description: Description::default(),
        }
    }

    pub fn area(&self) -> Rect {
        Rect::new(0, 0, self.size.0, self.size.1)
    }

    pub fn svg(&self) -> String {
        let (width, height) = self.size;
        let zoomed = |length| length * self.zoom_percent / 100;
        format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="{}" height="{}" viewBox="0 0 {width} {height}" role="img" aria-label="{}">{}</svg>"#,
            zoomed(width),
            zoomed(height),
            escape(&self.description.sentences()),
            self.elements
        )
    }

    /// The hotspot that a drag to this point of the frame chooses.
    pub fn dragged_to(&self, (x, y): Point) -> Option<&Hotspot> {
        let (x, y) = (x * 100 / self.zoom_percent, y * 100 / self.zoom_percent);
        let distance = |rect: Rect| {
            (x.clamp(rect.x, rect.right()) - x).abs() + (y.clamp(rect.y, rect.bottom()) - y).abs()
        };
        self.hotspots.iter().filter(|it| it.button.is_none()).min_by_key(|it| distance(it.rect))
    }

    /// Whether the sheet may show how the run will end.
    pub(crate) fn tells_result(&self) -> bool {
        self.viewer != Viewer::Class
    }

    /// Whether the sheet offers buttons and says how to operate it.
    pub(crate) fn is_operable(&self) -> bool {
        self.viewer != Viewer::Reader
    }

    /// Draws a panel that would give the result away, or a note in its place.
    pub(crate) fn result_panel(&mut self, area: Rect, draw: impl FnOnce(&mut Self, Rect)) {
        match self.tells_result() {
            true => draw(self, area),
            false => _ = self.paragraph(area, "This appears with the result.", Font::Note, ""),
        }
    }

    pub(crate) fn say(&mut self, sentence: &str) {
        self.description.say(sentence);
    }

    pub(crate) fn button(&mut self, rect: Rect, label: String, is_pressed: bool, changes: Vec<Change>) {
        self.hotspots.push(Hotspot { rect, action: Action::Set(changes), button: Some((label, is_pressed)) });
    }

    pub(crate) fn drag_target(&mut self, rect: Rect, changes: Vec<Change>) {
        self.hotspots.push(Hotspot { rect, action: Action::Set(changes), button: None });
    }

    pub(crate) fn rect(&mut self, Rect { x, y, width, height }: Rect, radius: i32, class: &str) {
        if width > 0 && height > 0 {
            element::rect(&mut self.elements, class, (x, y), (width, height), radius);
        }
    }

    pub(crate) fn path(&mut self, at: Point, data: &str, class: &str) {
        element::path(&mut self.elements, class, at, data);
    }

    pub(crate) fn chart(&mut self, area: Rect, chart: Amounts) {
        let size = Size { width: area.width.max(100) as u32, height: area.height.max(40) as u32 };
        element::group(&mut self.elements, (area.x, area.y), &chart.elements(size));
        self.charts.push(((area.x, area.y), size, chart));
    }

    /// What a chart shows at this pixel of the frame.
    pub fn readout(&self, (x, y): Point) -> Option<String> {
        let (x, y) = (x * 100 / self.zoom_percent, y * 100 / self.zoom_percent);
        self.charts
            .iter()
            .find_map(|(corner, size, chart)| chart.readout(*size, (x - corner.0, y - corner.1)))
    }

    pub(crate) fn lanes(&mut self, at: Point, width: i32, lanes: &Lanes<'_>) {
        element::group(&mut self.elements, at, &lanes.elements(width.max(100) as u32));
    }

    pub(crate) fn line(&mut self, points: &[Point], class: &str) {
        let data: Vec<String> = points.iter().map(|(x, y)| format!("{x} {y}")).collect();
        self.path((0, 0), &format!("M{}", data.join("L")), class);
    }

    /// Many rectangles of one class, as one element.
    pub(crate) fn rects(&mut self, rects: impl IntoIterator<Item = Rect>, class: &str) {
        let mut data = String::new();
        for Rect { x, y, width, height } in rects.into_iter().filter(|rect| rect.height > 0) {
            let _ = write!(data, "M{x} {y}h{width}v{height}h-{width}z");
        }
        self.path((0, 0), &data, class);
    }

    /// `at` is the left end of the baseline. Returns where the text ends.
    pub(crate) fn text(&mut self, at: Point, text: &str, font: Font, class: &str) -> i32 {
        let bounds = font.bounds(at, text);
        if !text.is_empty() {
            element::text(&mut self.elements, &format!("{} {class}", font.class()), at, None, text);
            self.labels.push((bounds, text.to_owned()));
        }
        bounds.right()
    }

    pub(crate) fn text_before(&mut self, (right, y): Point, text: &str, font: Font, class: &str) {
        self.text((right - font.width(text), y), text, font, class);
    }

    pub(crate) fn text_around(&mut self, (middle, y): Point, text: &str, font: Font, class: &str) {
        self.text((middle - font.width(text) / 2, y), text, font, class);
    }

    /// As many lines as fit. Returns the height that they take.
    pub(crate) fn paragraph(&mut self, area: Rect, text: &str, font: Font, class: &str) -> i32 {
        let lines = font.wrap(text, area.width, (area.height / LINE).max(1) as usize);
        for (row, line) in (0..).zip(&lines) {
            self.text((area.x, area.y + 12 + row * LINE), line, font, class);
        }
        lines.len() as i32 * LINE
    }

    /// A mark and its word. Returns where the word ends.
    pub(crate) fn status(&mut self, (x, y): Point, mark: Mark, word: &str) -> i32 {
        let (fill, ink) = match mark {
            Mark::Ok => ("fill-ok", "ink-full"),
            Mark::Moving | Mark::Warn => ("fill-warn", "ink-warn"),
            Mark::Bad => ("fill-bad", "ink-bad"),
            Mark::Off => ("fill-off", ""),
        };
        self.path((x, y - 10), mark.shape(), fill);
        self.text((x + 16, y), word, Font::Strong, ink)
    }

    /// A coloured square and what it means. Returns where the next one may begin.
    pub(crate) fn key(&mut self, (x, y): Point, class: &str, meaning: &str) -> i32 {
        self.rect(Rect::new(x, y - 9, 9, 9), 2, class);
        self.text((x + 13, y), meaning, Font::Note, "") + PAD
    }

    /// A card with a title. Returns the room inside it.
    pub(crate) fn card(&mut self, area: Rect, title: &str) -> Rect {
        self.rect(area.grown(-1, -1), 10, "f-card");
        self.text((area.x + PAD, area.y + 20), &Font::Name.fit(title, area.width - 2 * PAD), Font::Name, "");
        Rect::new(area.x + PAD, area.y + 28, area.width - 2 * PAD, area.height - 28 - PAD)
    }

    /// A card with tabs. Returns the open one, and the room inside it.
    pub(crate) fn tabs(&mut self, area: Rect, titles: &[&str]) -> (usize, Rect) {
        self.rect(area.grown(-1, -1), 10, "f-card");
        let (open, mut x) = (self.tab.min(titles.len() - 1), area.x + 4);
        for (index, title) in titles.iter().enumerate() {
            let rect = Rect::new(x, area.y + 4, Font::Strong.width(title) + 14, TAB_HEIGHT);
            if index == open {
                self.rect(rect, 7, "f-chosen");
            }
            self.text((x + 7, rect.y + 16), title, Font::Strong, if index == open { "ink-full" } else { "" });
            let button = Some(((*title).to_owned(), index == open));
            self.hotspots.push(Hotspot { rect, action: Action::OpenTab(index), button });
            x = rect.right();
        }
        (
            open,
            Rect::new(
                area.x + PAD,
                area.y + TAB_HEIGHT + 7,
                area.width - 2 * PAD,
                area.height - TAB_HEIGHT - 12,
            ),
        )
    }
}

/// Whether an area has room for several panels at once.
pub(crate) fn is_roomy(area: Rect) -> bool {
    area.width >= 780 && area.height >= 430
}

/// Cuts a band of this height off the top. Returns it and the rest.
pub(crate) fn split_off_top(area: Rect, height: i32) -> (Rect, Rect) {
    (Rect { height, ..area }, Rect { y: area.y + height + GAP, height: area.height - height - GAP, ..area })
}

/// Divides an area into columns in proportion to the weights.
pub(crate) fn columns(area: Rect, weights: &[i32]) -> Vec<Rect> {
    let (room, all) = (area.width - GAP * (weights.len() as i32 - 1), weights.iter().sum::<i32>());
    let mut x = area.x;
    let column = |weight: &i32| {
        let rect = Rect { x, width: room * weight / all, ..area };
        x = rect.right() + GAP;
        rect
    };
    weights.iter().map(column).collect()
}

/// `length` in proportion to `part` of `whole`.
pub(crate) fn scaled(length: i32, part: u64, whole: u64) -> i32 {
    (length.max(0) as u128 * u128::from(part.min(whole))).checked_div(u128::from(whole)).unwrap_or(0) as i32
}

/// A span of time as figures write it.
pub fn span(span: lab_kernel::SimDuration) -> String {
    lab_text::duration(span.as_millis() * 1_000_000)
}
