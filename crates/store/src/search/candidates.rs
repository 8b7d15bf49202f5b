//! Finds the messages of one segment that may meet the criteria of a search.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fs::File;
use std::ops::Range;

use papo_core::chat::search::{Condition, Criteria, Facet, Phrase, PhraseWord, Scope, ever_reacted};
use papo_core::chat::views::Rows;
use papo_core::clock::WallTime;
use papo_core::log::Index;

use super::segment::{Header, Segment};
use super::terms::{self, MAX_NUMBER, Place, Term};
use crate::disk_error::DiskError;

/// A shorter prefix has more postings than all conversations together.
const LONG_PREFIX: usize = 3;
/// Checking so few messages is quicker than listing a segment's reactions.
const FEW: usize = 16;

/// A set of entries of a segment.
#[derive(Clone)]
struct Entries(Vec<u64>);

impl Entries {
    const WORDS: usize = (u16::MAX as usize + 1) / 64;

    fn insert(&mut self, place: Place) {
        self.0[place as usize >> 14] |= 1 << (place >> 8 & 63);
    }

    fn combine(&mut self, other: &Self, how: impl Fn(u64, u64) -> u64) {
        self.0.iter_mut().zip(&other.0).for_each(|(bits, other)| *bits = how(*bits, *other));
    }

    /// Keeps those that `find` inserts into another set. It is not called if none are left.
    fn narrow(
        &mut self,
        find: impl FnOnce(&Self, &mut Self) -> Result<(), DiskError>,
    ) -> Result<(), DiskError> {
        if self.0.iter().any(|bits| *bits != 0) {
            let mut found = Self(vec![0; Self::WORDS]);
            find(self, &mut found)?;
            self.combine(&found, |left, found| left & found);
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

/// The order in which conditions are tried: first what is cheap and likely to leave nothing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cost {
    InMemory,
    /// Their number, and the length of the first.
    Words(usize, Reverse<usize>),
    Filter,
    Conversations,
    Broad,
}

impl Cost {
    fn of(condition: &Condition) -> Self {
        match condition {
            Condition::Pinned | Condition::Among(_) | Condition::Verbatim(_) => Self::InMemory,
            Condition::Phrase(Phrase { words }) => match &words[0] {
                first if first.is_prefix && first.folded.len() < LONG_PREFIX => Self::Broad,
                first => Self::Words(words.len(), Reverse(first.folded.len())),
            },
            Condition::In(_) => Self::Conversations,
            Condition::All(inner) | Condition::Any(inner) => {
                inner.iter().map(Self::of).max().unwrap_or(Self::InMemory)
            }
            _ => Self::Filter,
        }
    }
}

pub(super) fn find(
    header: &Header,
    file: File,
    rows: &dyn Rows,
    criteria: &Criteria,
) -> Result<Vec<Index>, DiskError> {
    if criteria.conditions.iter().any(|it| is_another_time(header, it)) {
        return Ok(Vec::new());
    }
    let finder = Finder { segment: Segment::open(header, file)?, header, rows, pins: &criteria.pins };
    let (scope, mut left) = (Condition::In(criteria.scope.clone()), Entries(vec![u64::MAX; Entries::WORDS]));
    let mut conditions: Vec<_> = criteria.conditions.iter().chain([&scope]).collect();
    conditions.sort_by_key(|it| Cost::of(it));
    finder.narrow(&mut left, conditions)?;
    Ok(left.offsets().map(|offset| header.first + offset).collect())
}

fn is_another_time(&Header { times: (oldest, newest), .. }: &Header, condition: &Condition) -> bool {
    matches!(condition, Condition::During(times) if times.is_empty() || newest < times.start || times.end <= oldest)
}

struct Finder<'a> {
    segment: Segment,
    header: &'a Header,
    rows: &'a dyn Rows,
    pins: &'a [Index],
}

impl Finder<'_> {
    fn narrow<'c>(
        &self,
        left: &mut Entries,
        all: impl IntoIterator<Item = &'c Condition>,
    ) -> Result<(), DiskError> {
        all.into_iter().try_for_each(|it| left.narrow(|left, found| self.add(it, left, found)))
    }

    /// Adds to `found` at least those of the entries that are `left` which meet the condition.
    fn add(&self, condition: &Condition, left: &Entries, found: &mut Entries) -> Result<(), DiskError> {
        let segment = &self.segment;
        match condition {
            Condition::Phrase(phrase) => with_phrase(segment, phrase, found)?,
            Condition::From(authors) => self.with_terms(authors.iter().copied().map(terms::author), found)?,
            Condition::In(scope) => in_scope(segment, scope, found)?,
            Condition::During(_) if is_another_time(self.header, condition) => {}
            Condition::During(times) if !self.is_within(times) => {
                let quarters = terms::time(times.start)..=terms::time(times.end.shifted(-1));
                segment.scan(&[quarters], |_| true, |place| found.insert(place))?;
            }
            Condition::Has(facet) => self.with_terms([terms::facet(facet)], found)?,
            Condition::Reaction(emoji) if left.offsets().nth(FEW).is_some() => {
                self.among(&ever_reacted(self.rows, emoji.as_deref(), self.header.entries()), found);
            }
            Condition::Pinned => self.among(self.pins, found),
            Condition::Among(messages) => self.among(messages, found),
            Condition::Any(any) => {
                // Facets are neighbours, so they are read together.
                let facet = |it: &Condition| {
                    if let Condition::Has(facet) = it { Some(terms::facet(facet)) } else { None }
                };
                self.with_terms(any.iter().filter_map(facet), found)?;
                any.iter().filter(|it| facet(it).is_none()).try_for_each(|it| self.add(it, left, found))?;
            }
            Condition::All(all) => {
                let mut left = left.clone();
                self.narrow(&mut left, all)?;
                found.combine(&left, |found, left| found | left);
            }
            Condition::Not(inner) if self.is_exact(inner) => {
                let mut excluded = left.clone();
                self.narrow(&mut excluded, [&**inner])?;
                found.combine(&excluded, |found, excluded| found | !excluded);
            }
            Condition::During(_) | Condition::Reaction(_) | Condition::Not(_) | Condition::Verbatim(_) => {
                found.0.fill(u64::MAX);
            }
        }
        Ok(())
    }

    /// Whether the segment proposes no message too many, apart from edited ones. Only then can it rule messages out.
    fn is_exact(&self, condition: &Condition) -> bool {
        match condition {
            Condition::From(_) | Condition::In(_) | Condition::Has(Facet::Link | Facet::Reply) => true,
            Condition::During(times) => self.is_within(times) || terms::are_whole_quarters(times),
            _ => false,
        }
    }

    fn is_within(&self, times: &Range<WallTime>) -> bool {
        times.contains(&self.header.times.0) && times.contains(&self.header.times.1)
    }

    fn with_terms(
        &self,
        terms: impl IntoIterator<Item = Term>,
        found: &mut Entries,
    ) -> Result<(), DiskError> {
        let ranges: Vec<_> = BTreeSet::from_iter(terms).into_iter().map(|term| term..=term).collect();
        self.segment.scan(&ranges, |_| true, |place| found.insert(place))
    }

    fn among(&self, messages: &[Index], found: &mut Entries) {
        let Header { first, last, .. } = *self.header;
        for message in
            messages[messages.partition_point(|it| *it < first)..].iter().take_while(|it| **it <= last)
        {
            found.insert(((message - first) as Place) << 8);
        }
    }
}

fn in_scope(segment: &Segment, scope: &Scope, found: &mut Entries) -> Result<(), DiskError> {
    let channels = scope.channels.first().zip(scope.channels.last());
    let channels = channels.map(|(first, last)| terms::channel(*first)..=terms::channel(*last));
    let private = terms::private(scope.reader, 0)..=terms::private(scope.reader, MAX_NUMBER);
    let private = scope.partners.as_ref().is_none_or(|partners| !partners.is_empty()).then_some(private);
    let ranges: Vec<_> = channels.into_iter().chain(private).collect();
    segment.scan(&ranges, |term| scope.includes(terms::timeline(term)), |place| found.insert(place))
}

fn with_phrase(segment: &Segment, phrase: &Phrase, found: &mut Entries) -> Result<(), DiskError> {
    let Some((last, others)) = phrase.words.split_last() else { return Ok(()) };
    // The places at which the words so far end, ascending.
    let mut ends: Option<Vec<Place>> = None;
    for word in others {
        let mut further = Vec::new();
        follow(segment, ends.as_deref(), word, |place| further.push(place))?;
        if further.is_empty() {
            return Ok(());
        }
        further.sort_unstable();
        ends = Some(further);
    }
    follow(segment, ends.as_deref(), last, |place| found.insert(place))
}

/// Passes on the places of a word; if there are `ends`, only those that follow one of them.
fn follow(
    segment: &Segment,
    ends: Option<&[Place]>,
    word: &PhraseWord,
    mut each: impl FnMut(Place),
) -> Result<(), DiskError> {
    let terms = terms::matching(word);
    let Some(ends) = ends else { return segment.scan(&terms, |_| true, each) };
    let mut rest = ends;
    let keep = |place: Place| {
        let entry = place & !0xff;
        let before = entry | place.wrapping_sub(1) & 0xff;
        // The places of one term are in order, and those of several are not.
        let follows = if word.is_prefix || terms.len() > 1 {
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
