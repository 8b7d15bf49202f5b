//! Shows why a text file was found.

use std::ops::Range;

use papo_protocol::search::{Excerpt, highlighted_spans};

use super::deadline::{Deadline, Late};
use crate::search::Document;

/// The most bytes that an excerpt has before its first match, and from there on.
const BYTES_BEFORE: usize = 60;
const BYTES_AFTER: usize = 180;
/// Keeps the worth of a highlight a whole number.
const WORTH_SCALE: usize = 1 << 24;

impl Document {
    /// An excerpt of each text file that has any of the highlights.
    pub(super) fn excerpts(
        &self,
        highlights: &[String],
        deadline: Deadline<'_>,
    ) -> Result<Vec<Excerpt>, Late> {
        let mut excerpts = Vec::new();
        for (file, text) in self.texts_by_file() {
            deadline.check()?;
            excerpts.extend(
                best_match(text, highlights).map(|found| Excerpt { file, text: surroundings(text, found) }),
            );
        }
        Ok(excerpts)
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
    let worth_of = |rank: usize| WORTH_SCALE / (rank + 2) / counts[rank];
    // A window slides over the matches: it has those from `first` up to `end`.
    let mut shown = vec![0; counts.len()];
    let (mut end, mut worth) = (0, 0);
    let mut best: Option<(usize, &Range<usize>)> = None;
    for (first, span) in spans.iter().enumerate() {
        end = end.max(first);
        while spans.get(end).is_some_and(|later| later.end <= span.start + BYTES_AFTER) {
            shown[ranks[end]] += 1;
            if shown[ranks[end]] == 1 {
                worth += worth_of(ranks[end]);
            }
            end += 1;
        }
        if best.is_none_or(|(highest, _)| worth > highest) {
            best = Some((worth, span));
        }
        if first < end {
            shown[ranks[first]] -= 1;
            if shown[ranks[first]] == 0 {
                worth -= worth_of(ranks[first]);
            }
        }
    }
    best.map(|(_, span)| span.clone())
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
