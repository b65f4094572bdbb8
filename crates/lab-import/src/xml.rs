//! The tags of XML, each with the text after it. Pastes and cut files are fragments, so end tags need not match.

use std::borrow::Cow;

use quick_xml::Reader;
use quick_xml::events::Event;

pub(crate) struct Tag<'a> {
    event: Event<'a>,
    pub(crate) text: String,
    /// Its offset in the XML.
    pub(crate) at: usize,
}

/// The tags up to the first broken one. An empty element gives a start tag and an end tag.
pub(crate) fn tags(xml: &str) -> impl Iterator<Item = Tag<'_>> {
    let is_tag = |(_, event): &(usize, Event<'_>)| matches!(event, Event::Start(_) | Event::End(_));
    let mut events = events(xml).peekable();
    std::iter::from_fn(move || {
        let (at, event) = events.find(is_tag)?;
        let mut text = String::new();
        while let Some((_, inner)) = events.next_if(|it| !is_tag(it)) {
            match inner {
                Event::Text(piece) => text += &piece,
                Event::CData(piece) => text += &piece,
                Event::GeneralRef(name) => text += &entity(&name),
                _ => (),
            }
        }
        // A text that no tag ends may be cut off, and half a name would pass for the whole.
        Some(Tag { event, text: events.peek().map(|_| text).unwrap_or_default(), at })
    })
}

fn events(xml: &str) -> impl Iterator<Item = (usize, Event<'_>)> {
    let mut reader = Reader::from_str(xml);
    let config = reader.config_mut();
    config.expand_empty_elements = true;
    config.check_end_names = false;
    config.allow_unmatched_ends = true;
    // Event Viewer shows values unescaped, and people copy them from there.
    config.allow_dangling_amp = true;
    std::iter::from_fn(move || {
        let at = reader.buffer_position() as usize;
        reader.read_event().ok().filter(|event| *event != Event::Eof).map(|event| (at, event))
    })
}

/// The character that `&name;` stands for. An unknown name stays as it is written.
pub(crate) fn entity(name: &str) -> String {
    decode_entities(&format!("&{name};"))
}

fn decode_entities(text: &str) -> String {
    quick_xml::escape::unescape(text).map_or_else(|_| text.to_owned(), Cow::into_owned)
}

impl Tag<'_> {
    pub(crate) fn is_end(&self) -> bool {
        matches!(self.event, Event::End(_))
    }

    pub(crate) fn name(&self) -> &str {
        match &self.event {
            Event::Start(start) => start.name().into_inner(),
            end => end,
        }
    }

    /// Empty if the tag lacks it.
    pub(crate) fn attribute(&self, name: &str) -> String {
        let Event::Start(start) = &self.event else { return String::new() };
        start.try_get_attribute(name).ok().flatten().map(|it| decode_entities(&it.value)).unwrap_or_default()
    }
}
