//! Shows why a text file was found.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use papo_protocol::search::{Excerpt, highlighted_spans};

use crate::search::Document;

/// The most bytes that an excerpt has before its first match, and from there on.
const BYTES_BEFORE: usize = 60;
const BYTES_AFTER: usize = 180;
/// Keeps the worth of a highlight a whole number.
const WORTH_SCALE: usize = 1 << 24;

impl Document {
    /// An excerpt of each text file that has any of the highlights.
    pub fn excerpts(&self, highlights: &[String]) -> Vec<Excerpt> {
        let excerpt = |(file, text)| {
            let found = best_match(text, highlights)?;
            Some(Excerpt { file, text: surroundings(text, found) })
        };
        self.texts_by_file().filter_map(excerpt).collect()
    }
}

/// The match from which an excerpt shows the most different highlights.
///
/// Those that are rare in the file count more. So do the first ones, because a ranking lists its rarest words first.
fn best_match(text: &str, highlights: &[String]) -> Option<Range<usize>> {
    // Looking for a highlight's bytes is much faster than comparing its words.
    let present: Vec<_> = highlights.iter().filter(|highlight| text.contains(*highlight)).cloned().collect();
    let spans = highlighted_spans(text, &present);
    let rank_of = |span: &Range<usize>| {
        present.iter().position(|highlight| *highlight == text[span.clone()]).unwrap_or(present.len())
    };
    let ranks: Vec<_> = spans.iter().map(rank_of).collect();
    let mut counts = vec![0; present.len() + 1];
    for rank in &ranks {
        counts[*rank] += 1;
    }
    let worth = |first: usize| {
        let shown =
            (first..spans.len()).take_while(|later| spans[*later].end <= spans[first].start + BYTES_AFTER);
        let different: BTreeSet<_> = shown.map(|position| ranks[position]).collect();
        different.into_iter().map(|rank| WORTH_SCALE / (rank + 2) / counts[rank]).sum::<usize>()
    };
    let best = (0..spans.len()).min_by_key(|first| Reverse(worth(*first)))?;
    Some(spans[best].clone())
}

/// The text around a match. It is cut at spaces, if there are any.
fn surroundings(text: &str, found: Range<usize>) -> String {
    let mut start = text.ceil_char_boundary(found.start.saturating_sub(BYTES_BEFORE));
    let mut end = text.floor_char_boundary(found.start + BYTES_AFTER);
    let (mut opening, mut closing) = ("", "");
    if start > 0 {
        start += text[start..found.start].find(char::is_whitespace).unwrap_or(0);
        opening = "…";
    }
    if end < text.len() {
        end = text[..end].rfind(char::is_whitespace).filter(|space| *space >= found.end).unwrap_or(end);
        closing = "…";
    }
    let words: Vec<_> = text[start..end].split_whitespace().collect();
    format!("{opening}{}{closing}", words.join(" "))
}
