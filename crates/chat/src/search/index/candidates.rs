//! Finds the messages of one segment that may meet the criteria of a search.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::search::{Phrase, PhraseWord};

use super::entries::Entries;
use super::terms::{self, MAX_NUMBER, Place, Term};
use crate::search::deadline::{TimedSegment, Unread};
use crate::search::{Condition, Coverage, Criteria, Facet, Scope};
use crate::views::Rows;
use crate::views::reactions::ever_reacted;

/// A shorter prefix has more postings than all conversations together.
const LONG_PREFIX: usize = 3;
/// Checking so few messages is quicker than listing a segment's reactions.
const FEW: usize = 16;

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

fn is_another_time(&Coverage { times: (oldest, newest), .. }: &Coverage, condition: &Condition) -> bool {
    matches!(condition, Condition::During(times) if times.is_empty() || newest < times.start || times.end <= oldest)
}

pub(in crate::search) struct Finder<'a> {
    segment: TimedSegment<'a>,
    coverage: Coverage,
    rows: &'a dyn Rows,
    criteria: &'a Criteria,
}

impl<'a> Finder<'a> {
    pub(in crate::search) fn new(
        segment: TimedSegment<'a>,
        rows: &'a dyn Rows,
        criteria: &'a Criteria,
    ) -> Self {
        Self { segment, coverage: segment.segment.coverage(), rows, criteria }
    }

    /// The messages that may meet all of the criteria.
    pub(in crate::search) fn candidates(&self) -> Result<Vec<Index>, Unread> {
        let Criteria { conditions, scope, .. } = self.criteria;
        let mut messages = Vec::new();
        if conditions.iter().any(|condition| is_another_time(&self.coverage, condition)) {
            return Ok(messages);
        }
        let scope = Condition::In(scope.clone());
        let mut conditions: Vec<_> = conditions.iter().chain([&scope]).collect();
        conditions.sort_by_key(|condition| Cost::of(condition));
        let mut left = Entries::none(self.coverage.length());
        left.fill();
        self.narrow(&mut left, conditions)?;
        left.for_each(|offset| messages.push(self.coverage.first + offset as Index));
        Ok(messages)
    }

    /// The messages in the scope of the criteria.
    pub(in crate::search) fn readable(&self) -> Result<Entries, Unread> {
        let mut found = Entries::none(self.coverage.length());
        in_scope(self.segment, &self.criteria.scope, &mut found)?;
        Ok(found)
    }

    pub(in crate::search) fn with_long_files(&self) -> Result<Entries, Unread> {
        let mut found = Entries::none(self.coverage.length());
        self.with_terms([terms::long_files()], &mut found)?;
        Ok(found)
    }

    /// Keeps the entries that may meet all of these conditions.
    pub(in crate::search) fn narrow<'c>(
        &self,
        left: &mut Entries,
        all: impl IntoIterator<Item = &'c Condition>,
    ) -> Result<(), Unread> {
        all.into_iter().try_for_each(|it| left.narrow(|left, found| self.add(it, left, found)))
    }

    /// Adds to `found` at least those of the entries that are `left` which meet the condition.
    fn add(&self, condition: &Condition, left: &Entries, found: &mut Entries) -> Result<(), Unread> {
        let segment = self.segment;
        match condition {
            Condition::Phrase(phrase) => with_phrase(segment, phrase, found)?,
            Condition::From(authors) => self.with_terms(authors.iter().copied().map(terms::author), found)?,
            Condition::In(scope) => in_scope(segment, scope, found)?,
            Condition::During(_) if is_another_time(&self.coverage, condition) => {}
            Condition::During(times) if !self.is_within(times) => {
                let quarters = terms::time(times.start)..=terms::time(times.end.shifted(-1));
                segment.scan(&[quarters], &|_| true, &mut |_, places| found.insert(places))?;
            }
            Condition::Has(facet) => self.with_terms([terms::facet(facet)], found)?,
            Condition::Reaction(emoji) if left.count() > FEW => {
                self.among(
                    &ever_reacted(self.rows, emoji.as_deref(), self.coverage.first..=self.coverage.last),
                    found,
                );
            }
            Condition::Pinned => self.among(&self.criteria.pins, found),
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
            Condition::Not(inner) => {
                found.combine(&self.certain(inner, left)?, |found, excluded| found | !excluded);
            }
            Condition::During(_) | Condition::Reaction(_) | Condition::Verbatim(_) => found.fill(),
        }
        Ok(())
    }

    /// Those of the entries that are `left` which certainly meet the condition, unless they were edited. It may miss some.
    fn certain(&self, condition: &Condition, left: &Entries) -> Result<Entries, Unread> {
        let mut certain = left.clone();
        certain.narrow(|left, found| {
            match condition {
                _ if self.is_exact(condition) => self.add(condition, left, found)?,
                // Positions wrap around, so the index is never certain of several words.
                Condition::Phrase(Phrase { words }) if words.len() == 1 => {
                    let terms = terms::conclusive(&words[0]);
                    self.segment.scan(&terms, &|_| true, &mut |_, places| found.insert(places))?;
                }
                Condition::Not(inner)
                    if matches!(&**inner, Condition::Verbatim(piece) if terms::has_leading_minus(piece)) =>
                {
                    self.with_terms([terms::leading_minus()], found)?;
                    found.combine(left, |with_minus, _| !with_minus);
                }
                Condition::Any(any) => {
                    for alternative in any {
                        found.combine(&self.certain(alternative, left)?, |found, more| found | more);
                    }
                }
                Condition::All(all) => {
                    *found = all.iter().try_fold(left.clone(), |left, each| self.certain(each, &left))?;
                }
                _ => {}
            }
            Ok(())
        })?;
        Ok(certain)
    }

    /// Whether the segment proposes no message too many, apart from edited ones.
    fn is_exact(&self, condition: &Condition) -> bool {
        match condition {
            Condition::From(_) | Condition::In(_) | Condition::Has(Facet::Link | Facet::Reply) => true,
            Condition::During(times) => self.is_within(times) || terms::are_whole_quarters(times),
            _ => false,
        }
    }

    fn is_within(&self, times: &Range<WallTime>) -> bool {
        times.contains(&self.coverage.times.0) && times.contains(&self.coverage.times.1)
    }

    fn with_terms(&self, terms: impl IntoIterator<Item = Term>, found: &mut Entries) -> Result<(), Unread> {
        let ranges: Vec<_> = BTreeSet::from_iter(terms).into_iter().map(|term| term..=term).collect();
        self.segment.scan(&ranges, &|_| true, &mut |_, places| found.insert(places))
    }

    fn among(&self, messages: &[Index], found: &mut Entries) {
        let Coverage { first, last, .. } = self.coverage;
        for message in
            messages[messages.partition_point(|it| *it < first)..].iter().take_while(|it| **it <= last)
        {
            found.insert(&[((message - first) as Place) << 8]);
        }
    }
}

fn in_scope(segment: TimedSegment<'_>, scope: &Scope, found: &mut Entries) -> Result<(), Unread> {
    let channels = scope.channels.first().zip(scope.channels.last());
    let channels = channels.map(|(first, last)| terms::channel(*first)..=terms::channel(*last));
    let private = terms::private(scope.reader, 0)..=terms::private(scope.reader, MAX_NUMBER);
    let private = scope.partners.as_ref().is_none_or(|partners| !partners.is_empty()).then_some(private);
    let ranges: Vec<_> = channels.into_iter().chain(private).collect();
    segment
        .scan(&ranges, &|term| scope.includes(terms::timeline(term)), &mut |_, places| found.insert(places))
}

pub(in crate::search) fn with_phrase(
    segment: TimedSegment<'_>,
    phrase: &Phrase,
    found: &mut Entries,
) -> Result<(), Unread> {
    let Some((last, others)) = phrase.words.split_last() else { return Ok(()) };
    // The places at which the words so far end, ascending.
    let mut ends: Option<Vec<Place>> = None;
    for word in others {
        let mut further = Vec::new();
        follow(segment, ends.as_deref(), word, |places| further.extend(places))?;
        if further.is_empty() {
            return Ok(());
        }
        further.sort_unstable();
        ends = Some(further);
    }
    follow(segment, ends.as_deref(), last, |places| found.insert(places))
}

/// Passes on the places of a word; if there are `ends`, only those that follow one of them.
fn follow(
    segment: TimedSegment<'_>,
    ends: Option<&[Place]>,
    word: &PhraseWord,
    mut each: impl FnMut(&[Place]),
) -> Result<(), Unread> {
    let terms = terms::matching(word);
    let Some(ends) = ends else { return segment.scan(&terms, &|_| true, &mut |_, places| each(places)) };
    let mut rest = ends;
    let mut keep = |place: Place| {
        let before = place & !0xff | place.wrapping_sub(1) & 0xff;
        // The places of one term are in order, and those of several are not.
        let follows = if word.is_prefix || terms.len() > 1 || before > place {
            ends.binary_search(&before).is_ok()
        } else {
            rest = &rest[rest.iter().take_while(|end| **end < before).count()..];
            rest.first() == Some(&before)
        };
        if follows {
            each(&[place]);
        }
    };
    segment.scan(&terms, &|_| true, &mut |_, places| places.iter().copied().for_each(&mut keep))
}
