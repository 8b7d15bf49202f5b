//! Shortens a message without breaking a link, code or emphasis.

use std::ops::Range;

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use crate::link::addresses;
use crate::mask::mask;
use crate::tree;

/// The last paragraph of a shortened message.
pub const OMISSION: &str = "[…]";
/// The most bytes that are given up to end with a whole line, word or element.
const NEAR: usize = 512;
/// The bytes that are kept free for closing marks and the [`OMISSION`].
const RESERVE: usize = 64;

/// Returns at most `most` bytes of Markdown, which must be room for the [`OMISSION`] that marks a cut.
pub fn shorten(text: &str, most: usize) -> String {
    if text.len() <= most {
        return text.to_owned();
    }
    let mut end = text.floor_char_boundary(most.saturating_sub(RESERVE));
    let last = |separator| text[..end].rfind(separator).filter(|at| end - at <= NEAR);
    end = last('\n').or_else(|| last(' ')).unwrap_or(end);
    let mut closing = String::new();
    for (range, mark) in elements(text) {
        if range.start >= end || range.end <= end {
            continue;
        }
        let is_long = end - range.start > NEAR;
        match mark.filter(|mark| is_long && mark.len() + closing.len() < RESERVE / 2) {
            Some(mark) => {
                end = end.min(text.floor_char_boundary(range.end - mark.len()));
                closing.insert_str(0, &mark);
            }
            None => end = range.start,
        }
    }
    format!("{}{closing}\n\n{OMISSION}", text[..end].trim_end()).trim_start_matches('\n').to_owned()
}

/// Returns what a cut would break, outer elements first, each with the mark that closes it. Links cannot be closed.
pub(crate) fn elements(text: &str) -> Vec<(Range<usize>, Option<String>)> {
    let masked = mask(text).text;
    let marked = tree::parse(&masked, 0..text.len()).into_iter().filter_map(|(event, range)| {
        let source = &text[range.clone()];
        let backticks = || &source[..source.len() - source.trim_start_matches('`').len()];
        let mark = match event {
            Event::Start(Tag::Link { .. }) => None,
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => Some(format!("\n{}", backticks())),
            Event::Code(_) => Some(backticks().to_owned()),
            Event::Start(Tag::Emphasis) => source.get(..1).map(str::to_owned),
            Event::Start(Tag::Strikethrough) if !source.starts_with("~~") => Some("~".to_owned()),
            Event::Start(Tag::Strong | Tag::Strikethrough) => source.get(..2).map(str::to_owned),
            _ => return None,
        };
        Some((range, mark))
    });
    let times = crate::time::all_in(text).map(|(range, _)| range);
    marked
        .chain(addresses(text).map(|address| address.range).chain(times).map(|range| (range, None)))
        .collect()
}
