//! Finds the tags in which a page describes itself. No tree is built, so time and memory grow only with the page's length.

use std::convert::Infallible;

use encoding_rs::Encoding;
use html5gum::emitters::callback::{CallbackEmitter, CallbackEvent};
use html5gum::{Span, Tokenizer};

/// The most bytes that are kept of one text. That is far more than a preview shows.
const TEXT_BYTES: usize = 8 * 1024;

/// The first tag of each kind, with its entities replaced. The text of a missing tag is empty.
#[derive(Default)]
pub(crate) struct Tags {
    pub(crate) open_graph_title: String,
    pub(crate) open_graph_description: String,
    pub(crate) title: String,
    pub(crate) description: String,
    pub(crate) charset: Option<&'static Encoding>,
    pub(crate) refresh: String,
    pub(crate) has_password_field: bool,
    /// Whether the end of the `head` element was reached.
    pub(crate) has_whole_head: bool,
}

/// The attributes of a `meta` tag.
#[derive(Default)]
struct Meta {
    property: String,
    name: String,
    content: String,
    charset: String,
}

#[derive(Default)]
struct Reader {
    tags: Tags,
    /// The latest start tag, until any tag ends.
    tag: Vec<u8>,
    attribute: Vec<u8>,
    meta: Meta,
    /// The number of open `svg` elements, which have titles of their own.
    drawings: usize,
}

impl Tags {
    pub(crate) fn of(html: &[u8]) -> Self {
        let mut reader = Reader::default();
        let mut emitter = CallbackEmitter::new(|event: CallbackEvent<'_>, _: Span<()>| {
            reader.read(&event);
            None::<Infallible>
        });
        // Otherwise the text of a script would be read as tags.
        emitter.naively_switch_states(true);
        let Ok(()) = Tokenizer::new_with_emitter(html, emitter).finish();
        reader.tags
    }

    fn add(&mut self, meta: &Meta) {
        let mut charset = Encoding::for_label(meta.charset.as_bytes());
        for key in [&meta.property, &meta.name] {
            match key.to_ascii_lowercase().as_str() {
                "og:title" => keep_first(&mut self.open_graph_title, &meta.content),
                "og:description" => keep_first(&mut self.open_graph_description, &meta.content),
                "description" => keep_first(&mut self.description, &meta.content),
                "refresh" => keep_first(&mut self.refresh, &meta.content),
                "content-type" => charset = charset.or_else(|| charset_in(&meta.content)),
                _ => {}
            }
        }
        // A tag that can be read as ASCII is not in UTF-16, whatever it says.
        self.charset = self.charset.or(charset.map(Encoding::output_encoding));
    }
}

impl Reader {
    fn read(&mut self, event: &CallbackEvent<'_>) {
        match *event {
            CallbackEvent::OpenStartTag { name } => {
                name.clone_into(&mut self.tag);
                self.meta = Meta::default();
                self.tags.has_whole_head |= name == b"body";
            }
            CallbackEvent::AttributeName { name } => name.clone_into(&mut self.attribute),
            CallbackEvent::AttributeValue { value } if self.tag == b"meta" => match &self.attribute[..] {
                b"property" => self.meta.property = text(value),
                b"name" | b"http-equiv" => self.meta.name = text(value),
                b"content" => self.meta.content = text(value),
                b"charset" => self.meta.charset = text(value),
                _ => {}
            },
            CallbackEvent::AttributeValue { value } if self.tag == b"input" && self.attribute == b"type" => {
                self.tags.has_password_field |= value.eq_ignore_ascii_case(b"password");
            }
            CallbackEvent::CloseStartTag { .. } if self.tag == b"meta" => self.tags.add(&self.meta),
            CallbackEvent::CloseStartTag { self_closing: false } if self.tag == b"svg" => self.drawings += 1,
            CallbackEvent::String { value } if self.tag == b"title" && self.drawings == 0 => {
                keep_first(&mut self.tags.title, &text(value));
            }
            CallbackEvent::EndTag { name } => {
                self.tag.clear();
                self.tags.has_whole_head |= name == b"head";
                self.drawings = self.drawings.saturating_sub(usize::from(name == b"svg"));
            }
            _ => {}
        }
    }
}

fn text(bytes: &[u8]) -> String {
    let bytes = bytes.trim_ascii();
    String::from_utf8_lossy(&bytes[..bytes.len().min(TEXT_BYTES)]).into_owned()
}

fn keep_first(kept: &mut String, text: &str) {
    if kept.is_empty() {
        kept.push_str(text);
    }
}

/// Returns the character set that a content type names.
pub(crate) fn charset_in(content_type: &str) -> Option<&'static Encoding> {
    let mut parameters = content_type.split(';').filter_map(|part| part.split_once('='));
    let (_, label) = parameters.find(|(key, _)| key.trim().eq_ignore_ascii_case("charset"))?;
    Encoding::for_label(label.trim_matches([' ', '"', '\'']).as_bytes())
}
