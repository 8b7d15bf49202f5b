//! Turns the bytes of a page into a title and a description.

use std::borrow::Cow;
use std::io::Read;

use chardetng::EncodingDetector;
use encoding_rs::Encoding;
use flate2::bufread::GzDecoder;
use papo_protocol::operation::AddPreview;
use unicode_properties::{GeneralCategory, UnicodeGeneralCategory};
use unicode_segmentation::UnicodeSegmentation;

use crate::obstacle::has_login_title;
use crate::tags::{Tags, charset_in};

/// The most bytes of a page that are used, before and after decompression. YouTube's title follows 700 kB of script.
pub(crate) const MAX_BYTES: usize = 2 * 1024 * 1024;
/// How many bytes the detector of encodings gets. It takes up to 10 ms for them.
const SAMPLE_BYTES: usize = 64 * 1024;
/// Emoji and some scripts need these invisible characters.
const JOINERS: [char; 2] = ['\u{200c}', '\u{200d}'];

/// The start of a page, as it has arrived.
#[derive(Debug)]
pub struct Document {
    pub(crate) content_type: String,
    pub(crate) is_gzip: bool,
    pub(crate) bytes: Vec<u8>,
}

/// What a page says about itself. Each text is one plain line that fits into an [`AddPreview`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The title.
    pub title: String,
    /// The description, unless it only repeats the title.
    pub description: Option<String>,
}

/// A document, with what was found in it so far.
pub struct Parsed {
    pub(crate) document: Document,
    pub(crate) tags: Tags,
    /// Whether the rest of the page is not needed.
    pub(crate) is_enough: bool,
}

impl Document {
    /// Finds the tags. This can take many milliseconds, so call it outside an event loop.
    pub fn parse(self) -> Parsed {
        let bytes = if self.is_gzip { Cow::from(decompress(&self.bytes)) } else { Cow::from(&self.bytes) };
        let declared = charset_in(&self.content_type).or_else(|| Tags::of(&bytes).charset);
        // A byte order mark overrules the encoding here.
        let (html, ..) = declared.unwrap_or_else(|| guess(&bytes)).decode(&bytes);
        let tags = Tags::of(html.as_bytes());
        // Some sites have a general title in the head, and their Open Graph tags in the body.
        let is_described = tags.has_whole_head && !tags.open_graph_title.is_empty();
        // A form in the body tells a login from an article about logins.
        let is_enough = bytes.len() >= MAX_BYTES || (is_described && !has_login_title(&tags));
        Parsed { document: self, tags, is_enough }
    }
}

impl Summary {
    /// Returns `None` if the page has no title.
    pub(crate) fn of(tags: &Tags) -> Option<Self> {
        let title = line(&tags.open_graph_title).or_else(|| line(&tags.title))?;
        let description = line(&tags.open_graph_description).or_else(|| line(&tags.description));
        Some(Self { description: description.filter(|it| *it != title), title })
    }
}

fn decompress(compressed: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(MAX_BYTES);
    // A page that was cut off ends with an error, but its start is good.
    let _cut_off = GzDecoder::new(compressed).take(MAX_BYTES as u64).read_to_end(&mut bytes);
    bytes
}

fn guess(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new();
    detector.feed(&bytes[..bytes.len().min(SAMPLE_BYTES)], false);
    // With a Western domain, a title with few accents is not taken for Czech or Romanian.
    detector.guess(Some(b"br"), true)
}

/// Returns a text as one short line, without the characters that hide or reorder others.
fn line(text: &str) -> Option<String> {
    let is_kept = |c: &char| {
        let is_hidden = matches!(c.general_category(), GeneralCategory::Control | GeneralCategory::Format);
        !is_hidden || c.is_whitespace() || JOINERS.contains(c)
    };
    let visible: String = text.chars().filter(is_kept).collect();
    let words = visible.split_whitespace().filter(|word| !word.trim_matches(JOINERS).is_empty());
    let line = words.collect::<Vec<_>>().join(" ");
    if line.chars().count() <= AddPreview::TEXT_CHARS {
        return (!line.is_empty()).then_some(line);
    }
    let start: String = line.chars().take(AddPreview::TEXT_CHARS).collect();
    // The last letter may be incomplete, so the ellipsis replaces all of it.
    let (end, _) = start.grapheme_indices(true).next_back()?;
    Some(format!("{}…", start[..end].trim_end()))
}
