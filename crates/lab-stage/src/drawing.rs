//! A laid-out scene: groups of shapes with their classes, which the page turns into SVG one to one.

use std::borrow::Cow;

use lab_charts::metrics;
use lab_view::object::ObjectRef;

pub type Point = (i32, i32);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Rect {
    pub const fn new(x: i32, y: i32, width: i32, height: i32) -> Rect {
        Rect { x, y, width, height }
    }

    pub(crate) fn around((x, y): Point, radius: i32) -> Rect {
        Rect::new(x - radius, y - radius, 2 * radius, 2 * radius)
    }

    pub(crate) fn between(a: Point, b: Point) -> Rect {
        Rect::new(a.0.min(b.0), a.1.min(b.1), (a.0 - b.0).abs(), (a.1 - b.1).abs())
    }

    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub fn bottom(self) -> i32 {
        self.y + self.height
    }

    pub fn centre(self) -> Point {
        (self.x + self.width / 2, self.y + self.height / 2)
    }

    pub fn overlaps(self, other: Rect) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    pub fn contains(self, other: Rect) -> bool {
        self.x <= other.x
            && self.y <= other.y
            && other.right() <= self.right()
            && other.bottom() <= self.bottom()
    }

    pub fn grown(self, x: i32, y: i32) -> Rect {
        Rect::new(self.x - x, self.y - y, self.width + 2 * x, self.height + 2 * y)
    }

    pub(crate) fn moved(self, (x, y): Point) -> Rect {
        Rect { x: self.x + x, y: self.y + y, ..self }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drawing {
    /// In the drawing's own units. It is larger than the frame only if the lab cannot be drawn smaller.
    pub size: (i32, i32),
    /// A large frame shows the same drawing larger, so that it reads from further away.
    pub zoom_percent: i32,
    /// From back to front.
    pub items: Vec<Item>,
    /// The ids of the selectable items, in reading order.
    pub order: Vec<String>,
}

/// The shapes of one thing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item {
    /// Unique in the drawing. An object's main item has the object's key.
    pub id: String,
    /// What a click on it selects.
    pub object: Option<ObjectRef>,
    /// Empty if other items say it all.
    pub spoken: String,
    pub classes: Vec<&'static str>,
    /// The shapes are relative to it, so that a VM can glide as a whole.
    pub origin: Point,
    pub shapes: Vec<Shape>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Lies wholly inside or wholly outside every other box and label.
    Box {
        rect: Rect,
        radius: i32,
        class: &'static str,
    },
    /// A boundary, a bar or a target for the pointer, which may cross other shapes.
    Area {
        rect: Rect,
        radius: i32,
        class: &'static str,
    },
    Path {
        at: Point,
        data: Cow<'static, str>,
        class: &'static str,
    },
    /// `at` is the left end of its baseline.
    Text {
        at: Point,
        text: String,
        font: Font,
        class: &'static str,
    },
}

impl Shape {
    /// The room that it claims, if it is a box or a label.
    pub fn claim(&self) -> Option<Rect> {
        match self {
            Shape::Box { rect, .. } => Some(*rect),
            Shape::Text { at, text, font, .. } => Some(font.bounds(*at, text)),
            Shape::Area { .. } | Shape::Path { .. } => None,
        }
    }
}

/// The id of a note is this, and then the id of the item that it is about.
pub(crate) const NOTE_ON: &str = "note-on-";

/// The class of a team that shows its members.
pub(crate) const IS_OPEN: &str = "is-open";

impl Item {
    /// What is selected after a click on it. A click on an open team selects nothing, which closes it.
    pub fn selects(&self) -> Option<ObjectRef> {
        self.object.filter(|_| !self.classes.contains(&IS_OPEN))
    }

    /// For a note, the id of the item that a click on the note selects.
    pub fn note_on(&self) -> Option<&str> {
        self.id.strip_prefix(NOTE_ON)
    }

    pub fn claims(&self) -> impl Iterator<Item = Rect> {
        self.shapes.iter().filter_map(Shape::claim).map(|rect| rect.moved(self.origin))
    }

    pub fn is_part_of_wiring(&self) -> bool {
        matches!(self.object, Some(ObjectRef::Cable(_) | ObjectRef::StorageCable(_) | ObjectRef::Switch(_)))
    }

    /// The item's first box or area.
    pub fn place(&self) -> Option<Rect> {
        self.shapes.iter().find_map(|shape| match shape {
            Shape::Box { rect, .. } | Shape::Area { rect, .. } => Some(rect.moved(self.origin)),
            Shape::Path { .. } | Shape::Text { .. } => None,
        })
    }
}

impl Drawing {
    /// The team that shows its members.
    pub fn open_team(&self) -> Option<ObjectRef> {
        self.items.iter().find(|item| item.classes.contains(&IS_OPEN))?.object
    }

    pub fn item(&self, id: &str) -> Option<&Item> {
        self.items.iter().find(|item| item.id == id)
    }

    /// Where a button of this size hides least, near the item with this id.
    pub fn room_beside(&self, id: &str, (width, height): (i32, i32)) -> Option<Point> {
        const STEP: usize = 8;
        const REACH: i32 = 160;
        let place = self.item(id)?.place()?;
        let (frame, (x, y)) = (Rect::new(0, 0, self.size.0, self.size.1).grown(-2, -2), place.centre());
        // A click that was meant for a cable must not press the button.
        let cables = self.items.iter().filter(|item| item.is_part_of_wiring()).filter_map(Item::place);
        let around = Rect::around((x, y), REACH).grown(width, height);
        let claims: Vec<Rect> =
            self.items.iter().flat_map(Item::claims).chain(cables).filter(|it| it.overlaps(around)).collect();
        let near = |middle: i32| (middle - REACH..middle + REACH).step_by(STEP);
        let places = near(x - width / 2)
            .flat_map(|x| near(y - height / 2).map(move |y| Rect::new(x, y, width, height)));
        let cost = |room: &Rect| {
            let hidden =
                claims.iter().filter(|claim| claim.overlaps(*room) && !claim.contains(*room)).count();
            (hidden, (room.centre().0 - x).abs() + 2 * (room.centre().1 - y).abs())
        };
        let best = places.filter(|room| frame.contains(*room) && !room.overlaps(place)).min_by_key(cost)?;
        Some((best.x, best.y))
    }
}

/// The style sheet has the same sizes and weights.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Font {
    Name,
    Note,
    /// A note that must be noticed.
    Strong,
    /// A result, in a figure.
    Large,
}

impl Font {
    pub fn class(self) -> &'static str {
        match self {
            Font::Name => "d-name",
            Font::Note => "d-note",
            Font::Strong => "d-strong",
            Font::Large => "d-large",
        }
    }

    pub fn width(self, text: &str) -> i32 {
        // Semibold letters are this much wider than the regular ones that were measured.
        let (px, percent) = match self {
            Font::Name => (13, 106),
            Font::Note => (12, 100),
            Font::Strong => (12, 106),
            Font::Large => (17, 106),
        };
        // The metrics know Latin letters only. From here on, Unicode's letters and emoji are square.
        let wide = text.chars().filter(|it| *it >= '\u{2e80}').count() as u32;
        ((metrics::width(text, px) + wide * px / 2) * percent).div_ceil(100) as i32
    }

    pub fn bounds(self, (x, y): Point, text: &str) -> Rect {
        Rect::new(x, y - 10, self.width(text), 13)
    }

    /// The text, or its beginning with an ellipsis, or nothing.
    pub fn fit(self, text: &str, room: i32) -> String {
        if self.width(text) <= room {
            return text.to_owned();
        }
        let ends = text.char_indices().skip(1).map(|(end, _)| end);
        let shorter = ends.map(|end| format!("{}…", text[..end].trim_end()));
        shorter.take_while(|text| self.width(text) <= room).last().unwrap_or_default()
    }

    /// Like [`Font::fit`], but it keeps the end, where numbered names differ.
    pub fn fit_name(self, name: &str, room: i32) -> String {
        let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
        let number = &name[stem.len()..];
        match self.fit(stem, room - self.width(number)) {
            _ if self.width(name) <= room => name.to_owned(),
            start if start.is_empty() => self.fit(name, room),
            start => start + number,
        }
    }

    /// Breaks a text between words. The last line is cut if there are too few.
    pub fn wrap(self, text: &str, room: i32, most: usize) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split(' ') {
            let is_last = lines.len() >= most;
            match lines.last_mut() {
                Some(line) if is_last || self.width(&format!("{line} {word}")) <= room => {
                    *line += &format!(" {word}")
                }
                _ => lines.push(word.to_owned()),
            }
        }
        lines.iter().take(most).map(|line| self.fit(line, room)).collect()
    }
}
