//! What a message must have to be found.

use std::ops::Range;

use super::{Document, Words};
use crate::chat::Timeline;
use crate::clock::WallTime;
use crate::log::Index;

/// The most highlights of one message.
const MAX_HIGHLIGHTS: usize = 64;

/// A query with ids instead of names. A message must meet all of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Criteria {
    /// Each must occur in its text, or in the name of one of its files.
    pub phrases: Vec<Phrase>,
    /// One of them wrote it, unless there are none.
    pub authors: Vec<Index>,
    /// Where it is.
    pub scope: Scope,
    /// When it was first written.
    pub times: Range<WallTime>,
}

/// Words that follow each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// At least one.
    pub words: Vec<PhraseWord>,
    /// Whether the last one may go on.
    pub is_prefix: bool,
}

/// A [word](super::Word) of a phrase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhraseWord {
    /// The form in which it is compared.
    pub folded: String,
    /// Whether nothing may separate it from the word before.
    pub is_joined: bool,
}

/// The conversations that are searched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scope {
    /// Who searches.
    pub reader: Index,
    /// Channels that the reader may read, ascending.
    pub channels: Vec<Index>,
    /// The other people of the reader's private conversations; `None` for everybody.
    pub partners: Option<Vec<Index>>,
}

impl Scope {
    /// Whether that conversation is searched.
    pub fn includes(&self, timeline: Timeline) -> bool {
        match timeline {
            Timeline::Channel(channel) => self.channels.binary_search(&channel).is_ok(),
            Timeline::Pair(reader, other) | Timeline::Pair(other, reader) if reader == self.reader => {
                self.partners.as_ref().is_none_or(|partners| partners.contains(&other))
            }
            Timeline::Pair(..) | Timeline::Inbox(_) => false,
        }
    }
}

impl Criteria {
    /// The distinct pieces of a message that match, as they are written there. `None` if it does not meet the criteria.
    pub fn highlights(&self, message: &Document) -> Option<Vec<String>> {
        let is_by_them = self.authors.is_empty() || self.authors.contains(&message.author);
        if !is_by_them || !self.times.contains(&message.time) || !self.scope.includes(message.timeline) {
            return None;
        }
        let texts: Vec<_> = message.texts().map(|text| (text, Words::of(text))).collect();
        let mut highlights: Vec<String> = Vec::new();
        for phrase in &self.phrases {
            let pieces =
                texts.iter().flat_map(|(text, words)| phrase.spans(words).map(move |span| &text[span]));
            let mut pieces = pieces.peekable();
            pieces.peek()?;
            for piece in pieces {
                if highlights.len() < MAX_HIGHLIGHTS && !highlights.iter().any(|known| known == piece) {
                    highlights.push(piece.to_owned());
                }
            }
        }
        Some(highlights)
    }
}

/// Where a text has the [highlights](Criteria::highlights) of a hit as whole words: ascending, and without overlaps.
pub fn highlighted_spans(text: &str, highlights: &[String]) -> Vec<Range<usize>> {
    if highlights.is_empty() {
        return Vec::new();
    }
    let (words, mut spans) = (Words::of(text), Vec::new());
    for phrase in highlights.iter().map(|highlight| Phrase::of(highlight)).filter(|it| !it.words.is_empty()) {
        spans.extend(phrase.spans(&words));
    }
    spans.sort_by_key(|span| span.start);
    spans.dedup_by(|later, earlier| {
        let overlaps = later.start <= earlier.end;
        if overlaps {
            earlier.end = earlier.end.max(later.end);
        }
        overlaps
    });
    spans
}

impl Phrase {
    /// The words of a text. There may be none.
    pub(super) fn of(text: &str) -> Self {
        let words = Words::of(text);
        let words =
            words.iter().map(|word| PhraseWord { folded: word.folded.to_owned(), is_joined: word.is_joined });
        Self { words: words.collect(), is_prefix: false }
    }

    /// Where it occurs in the text that has these words.
    fn spans<'a>(&'a self, text: &'a Words) -> impl Iterator<Item = Range<usize>> + 'a {
        text.iter().enumerate().filter_map(move |(start, first)| {
            let mut end = first.span.end;
            for (at, wanted) in self.words.iter().enumerate() {
                let word = text.get(start + at)?;
                let may_go_on = self.is_prefix && at + 1 == self.words.len();
                let rest = word.folded.strip_prefix(wanted.folded.as_str())?;
                if !rest.is_empty() && !may_go_on || wanted.is_joined && !word.is_joined {
                    return None;
                }
                end = word.span.end;
            }
            Some(first.span.start..end)
        })
    }
}
