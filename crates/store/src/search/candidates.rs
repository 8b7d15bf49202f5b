//! Finds the messages of one segment that may meet the criteria of a search.

use std::cmp::Reverse;
use std::fs::File;

use papo_core::chat::search::{Criteria, Phrase, Scope};
use papo_core::log::Index;

use super::segment::{Header, Segment};
use super::terms::{self, MAX_NUMBER, Place};
use crate::disk_error::DiskError;

/// A shorter prefix has more postings than all conversations together.
const LONG_PREFIX: usize = 3;

/// A set of entries of a segment.
struct Entries(Vec<u64>);

impl Entries {
    const WORDS: usize = (u16::MAX as usize + 1) / 64;

    fn insert(&mut self, place: Place) {
        self.0[place as usize >> 14] |= 1 << (place >> 8 & 63);
    }

    /// Keeps those that `find` inserts into another set. It is not called if none are left.
    fn narrow(&mut self, find: impl FnOnce(&mut Self) -> Result<(), DiskError>) -> Result<(), DiskError> {
        if self.0.iter().any(|bits| *bits != 0) {
            let mut found = Self(vec![0; Self::WORDS]);
            find(&mut found)?;
            self.0.iter_mut().zip(found.0).for_each(|(bits, found)| *bits &= found);
        }
        Ok(())
    }

    fn offsets(&self) -> impl Iterator<Item = Index> {
        let words = self.0.iter().zip((0..).step_by(64)).filter(|(bits, _)| **bits != 0);
        words.flat_map(|(bits, base): (_, Index)| {
            (0..64_u64).filter(move |bit| bits >> bit & 1 == 1).map(move |bit| base + bit)
        })
    }
}

/// Begins with what is cheap and likely to leave nothing.
pub(super) fn find(header: &Header, file: File, criteria: &Criteria) -> Result<Vec<Index>, DiskError> {
    let (Criteria { phrases, authors, scope, times }, (oldest, newest)) = (criteria, header.times);
    if times.is_empty() || newest < times.start || times.end <= oldest {
        return Ok(Vec::new());
    }
    let (segment, mut left) = (Segment::open(header, file)?, Entries(vec![u64::MAX; Entries::WORDS]));
    let mut phrases: Vec<_> = phrases.iter().collect();
    phrases
        .sort_by_key(|phrase| (phrase.is_prefix, phrase.words.len(), Reverse(phrase.words[0].folded.len())));
    let (broad, narrow): (Vec<_>, Vec<_>) = phrases
        .into_iter()
        .partition(|phrase| phrase.is_prefix && phrase.words[0].folded.len() < LONG_PREFIX);
    for phrase in narrow {
        left.narrow(|found| with_phrase(&segment, phrase, found))?;
    }
    if !authors.is_empty() {
        left.narrow(|found| {
            let mut terms = authors.iter().map(|author| terms::author(*author));
            terms.try_for_each(|term| segment.scan(&(term..=term), |_| true, |place| found.insert(place)))
        })?;
    }
    if oldest < times.start || times.end <= newest {
        let quarters = terms::time(times.start)..=terms::time(times.end.shifted(-1));
        left.narrow(|found| segment.scan(&quarters, |_| true, |place| found.insert(place)))?;
    }
    left.narrow(|found| in_scope(&segment, scope, found))?;
    for phrase in broad {
        left.narrow(|found| with_phrase(&segment, phrase, found))?;
    }
    Ok(left.offsets().map(|offset| header.first + offset).collect())
}

fn in_scope(segment: &Segment, scope: &Scope, found: &mut Entries) -> Result<(), DiskError> {
    let channels = scope.channels.first().zip(scope.channels.last());
    let channels = channels.map(|(first, last)| terms::channel(*first)..=terms::channel(*last));
    let private = terms::private(scope.reader, 0)..=terms::private(scope.reader, MAX_NUMBER);
    let private = scope.partners.as_ref().is_none_or(|partners| !partners.is_empty()).then_some(private);
    channels.iter().chain(&private).try_for_each(|range| {
        segment.scan(range, |term| scope.includes(terms::timeline(term)), |place| found.insert(place))
    })
}

fn with_phrase(segment: &Segment, phrase: &Phrase, found: &mut Entries) -> Result<(), DiskError> {
    let Some((last, others)) = phrase.words.split_last() else { return Ok(()) };
    // The places at which the words so far end, ascending.
    let mut ends: Option<Vec<Place>> = None;
    for word in others {
        let mut further = Vec::new();
        follow(segment, ends.as_deref(), &word.folded, false, |place| further.push(place))?;
        if further.is_empty() {
            return Ok(());
        }
        ends = Some(further);
    }
    follow(segment, ends.as_deref(), &last.folded, phrase.is_prefix, |place| found.insert(place))
}

/// Passes on the places of a word; if there are `ends`, only those that follow one of them.
fn follow(
    segment: &Segment,
    ends: Option<&[Place]>,
    word: &str,
    is_prefix: bool,
    mut each: impl FnMut(Place),
) -> Result<(), DiskError> {
    let terms = terms::word(word, is_prefix);
    let Some(ends) = ends else { return segment.scan(&terms, |_| true, each) };
    let mut rest = ends;
    let keep = |place: Place| {
        let entry = place & !0xff;
        let before = entry | place.wrapping_sub(1) & 0xff;
        // The places of one term are in order, and those of a prefix are not.
        let follows = if is_prefix {
            ends.binary_search(&before).is_ok()
        } else {
            rest = &rest[rest.iter().take_while(|end| **end < entry).count()..];
            rest.iter().take_while(|end| **end <= before).any(|end| *end == before)
        };
        if follows {
            each(place);
        }
    };
    segment.scan(&terms, |_| true, keep)
}
