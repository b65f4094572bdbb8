//! Collects the items of a drawing, and knows which room they have claimed.

use std::borrow::Cow;
use std::fmt::Write;

use lab_units::OrderBy;
use lab_units::map::Map;
use lab_view::mark::Mark;
use lab_view::object::ObjectRef;

use crate::drawing::{Drawing, Font, Item, Point, Rect, Shape};
use crate::scene::Label;

/// Between an id that is already taken and its number.
const PART: &str = "-part-";

/// From back to front.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Depth {
    Room,
    Boundary,
    Network,
    Cable,
    Machine,
    Band,
    Flow,
    Front,
    /// A VM that glides passes over everything.
    Vm,
}

pub(super) struct Canvas {
    frame: Rect,
    items: Vec<(Depth, Item)>,
    claims: Vec<Rect>,
    /// The upright lines, which a tag should not hide.
    wires: Vec<Rect>,
    /// How often each id has been asked for.
    ids: Map<String, u32>,
    /// Where each VM and disk is drawn, by the host or array that it is in.
    pub(super) slots: Map<(ObjectRef, ObjectRef), Rect>,
    /// Where a host shows the pages of a migration.
    pub(super) pages: Map<ObjectRef, Rect>,
}

impl Canvas {
    pub(super) fn new((width, height): (i32, i32)) -> Canvas {
        let frame = Rect::new(0, 0, width, height);
        Canvas {
            frame,
            items: Vec::new(),
            claims: Vec::new(),
            wires: Vec::new(),
            ids: Map::new(),
            slots: Map::new(),
            pages: Map::new(),
        }
    }

    pub(super) fn add(&mut self, depth: Depth, mut item: Item) {
        let uses = self.ids.entry(item.id.clone()).or_insert(0);
        *uses += 1;
        if *uses > 1 {
            item.id = format!("{}{PART}{uses}", item.id);
        }
        self.claims.extend(item.claims());
        self.items.push((depth, item));
    }

    /// Adds the items of another canvas, whose corner comes to lie at this point.
    pub(super) fn insert(&mut self, other: Canvas, (x, y): Point) {
        self.wires.extend(other.wires.iter().map(|wire| wire.moved((x, y))));
        for (depth, mut item) in other.items {
            item.id.truncate(item.id.find(PART).unwrap_or(item.id.len()));
            item.origin = (item.origin.0 + x, item.origin.1 + y);
            self.add(depth, item);
        }
    }

    pub(super) fn add_wire(&mut self, from: Point, to: Point, margin: i32) {
        self.wires.push(Rect::between(from, to).grown(margin, 0));
    }

    pub(super) fn has_wire(&self, rect: Rect) -> bool {
        self.wires.iter().any(|wire| wire.overlaps(rect))
    }

    pub(super) fn is_clear(&self, rect: Rect) -> bool {
        self.frame.contains(rect) && self.is_clear_inside(rect, Rect::default())
    }

    /// Whether nothing but the box `around` is there.
    pub(super) fn is_clear_inside(&self, rect: Rect, around: Rect) -> bool {
        self.claims.iter().all(|claim| *claim == around || !claim.overlaps(rect))
    }

    pub(super) fn finish(mut self, zoom_percent: i32) -> Drawing {
        let order =
            self.items.iter().filter(|(_, it)| it.object.is_some()).map(|(_, it)| it.id.clone()).collect();
        // A browser drops the glide of an element that changes its place in the document.
        self.items.order_by(|(depth, item)| (*depth, item.object.filter(|_| *depth == Depth::Vm)));
        let items = self.items.into_iter().map(|(_, item)| item).collect();
        Drawing { size: (self.frame.width, self.frame.height), zoom_percent, items, order }
    }
}

impl Item {
    pub(super) fn selectable(label: &Label, class: &'static str, origin: Point) -> Item {
        Item {
            id: label.object.key(),
            object: Some(label.object),
            spoken: label.spoken.clone(),
            classes: vec![class, label.mark.class()],
            origin,
            shapes: Vec::new(),
        }
    }

    /// A selectable box, with its corner as the origin.
    pub(super) fn boxed(label: &Label, class: &'static str, place: Rect, radius: i32) -> Item {
        let mut item = Item::selectable(label, class, (place.x, place.y));
        item.solid(Rect { x: 0, y: 0, ..place }, radius, "d-body");
        item
    }

    /// An item that screen readers skip, because another item describes it.
    pub(super) fn decoration(class: &'static str) -> Item {
        Item { id: class.to_owned(), classes: vec![class], ..Item::default() }
    }

    /// For a second item of the same object.
    pub(super) fn prefixed(self, prefix: &str) -> Item {
        Item { id: format!("{prefix}-{}", self.id), ..self }
    }

    /// For a thing that is no object of its own, and has borrowed another's.
    pub(super) fn unselectable(self) -> Item {
        Item { object: None, ..self.prefixed("plain") }
    }

    pub(super) fn with_class(mut self, class: &'static str, has_it: bool) -> Item {
        self.classes.extend(has_it.then_some(class));
        self
    }

    pub(super) fn solid(&mut self, rect: Rect, radius: i32, class: &'static str) {
        self.shapes.push(Shape::Box { rect, radius, class });
    }

    pub(super) fn area(&mut self, rect: Rect, radius: i32, class: &'static str) {
        self.shapes.push(Shape::Area { rect, radius, class });
    }

    pub(super) fn path(&mut self, at: Point, data: impl Into<Cow<'static, str>>, class: &'static str) {
        let data = data.into();
        if !data.is_empty() {
            self.shapes.push(Shape::Path { at, data, class });
        }
    }

    pub(super) fn line(&mut self, from: Point, to: Point, class: &'static str) {
        self.path((0, 0), format!("M{} {}L{} {}", from.0, from.1, to.0, to.1), class);
    }

    /// Many rectangles as one shape.
    pub(super) fn bars(&mut self, bars: impl Iterator<Item = Rect>, class: &'static str) {
        let data = bars.fold(String::new(), |mut data, Rect { x, y, width, height }| {
            // Writing to a string cannot fail.
            let _ = write!(data, "M{x} {y}h{width}v{height}h-{width}z");
            data
        });
        self.path((0, 0), data, class);
    }

    /// The shape of a state, 12 units wide and high.
    pub(super) fn mark(&mut self, at: Point, mark: Mark) {
        self.path(at, mark.shape(), fill(mark));
    }

    /// Writes a text that is known to fit, and returns its width.
    pub(super) fn text(
        &mut self,
        at: Point,
        text: impl Into<String>,
        font: Font,
        class: &'static str,
    ) -> i32 {
        let text = text.into();
        let width = font.width(&text);
        if !text.is_empty() {
            self.shapes.push(Shape::Text { at, text, font, class });
        }
        width
    }

    /// Writes a name, cut to its room, and returns its width.
    pub(super) fn name(&mut self, at: Point, name: &str, room: i32) -> i32 {
        self.text(at, Font::Name.fit_name(name, room), Font::Name, "")
    }

    /// Writes a label's note, cut to its room and in the colour of its state, and returns its width.
    pub(super) fn note(&mut self, at: Point, label: &Label, room: i32) -> i32 {
        let font = note_font(label.mark);
        self.text(at, font.fit(&label.note, room), font, ink(label.mark))
    }
}

pub(super) fn note_font(mark: Mark) -> Font {
    if matches!(mark, Mark::Ok | Mark::Off) { Font::Note } else { Font::Strong }
}

/// The class of a text about this state.
pub(super) fn ink(mark: Mark) -> &'static str {
    match mark {
        Mark::Ok | Mark::Off => "",
        Mark::Moving | Mark::Warn => "ink-warn",
        Mark::Bad => "ink-bad",
    }
}

/// The class of a shape that shows this state.
pub(super) fn fill(mark: Mark) -> &'static str {
    match mark {
        Mark::Ok => "fill-ok",
        Mark::Off => "fill-off",
        Mark::Moving | Mark::Warn => "fill-warn",
        Mark::Bad => "fill-bad",
    }
}
