//! Finds the messages of a segment that have a wanted word.

use std::ops::RangeInclusive;

use papo_protocol::search::Phrase;

use super::wanted::{Likeness, Wanted};
use crate::search::deadline::{TimedSegment, Unread};
use crate::search::index::candidates::with_phrase;
use crate::search::index::entries::Entries;
use crate::search::index::terms::{self, Term};

/// The readable messages with a wanted word.
pub(super) struct Matches {
    pub(super) close: Entries,
    /// Those that have only something less like it.
    pub(super) others: Entries,
}

/// The patterns of a wanted word. Those of a single word mostly overlap, so one scan reads them all.
pub(super) struct Lookup<'a> {
    terms: Vec<RangeInclusive<Term>>,
    close_terms: Vec<RangeInclusive<Term>>,
    phrases: Vec<(Likeness, &'a Phrase)>,
}

impl<'a> Lookup<'a> {
    pub(super) fn new(word: &'a Wanted) -> Self {
        let mut all = Vec::new();
        let mut close = Vec::new();
        let mut phrases = Vec::new();
        for (likeness, phrase) in &word.patterns {
            match &phrase.words[..] {
                [only] if *likeness == Likeness::Close => close.extend(terms::matching(only)),
                [only] => all.extend(terms::matching(only)),
                _ => phrases.push((*likeness, phrase)),
            }
        }
        all.extend(close.clone());
        Self { terms: terms::disjoint(all), close_terms: terms::disjoint(close), phrases }
    }

    pub(super) fn find(&self, segment: TimedSegment<'_>, readable: &Entries) -> Result<Matches, Unread> {
        let mut close = readable.emptied();
        let mut others = readable.emptied();
        segment.scan(&self.terms, &|_| true, &mut |term, places| {
            let found = if self.is_close(term) { &mut close } else { &mut others };
            found.insert(places);
        })?;
        for (likeness, phrase) in &self.phrases {
            let found = if *likeness == Likeness::Close { &mut close } else { &mut others };
            with_phrase(segment, phrase, found)?;
        }
        close.combine(readable, |close, readable| close & readable);
        others.combine(readable, |others, readable| others & readable);
        others.combine(&close, |others, close| others & !close);
        Ok(Matches { close, others })
    }

    fn is_close(&self, term: Term) -> bool {
        let at = self.close_terms.partition_point(|range| *range.end() < term);
        self.close_terms.get(at).is_some_and(|range| range.contains(&term))
    }
}
