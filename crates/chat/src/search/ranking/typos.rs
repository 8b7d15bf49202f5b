//! Corrects a word that has one letter too many or too few, a wrong one, two swapped ones, or a missing space.
//!
//! The index has long words only in pieces, so it cannot list the similar ones. Every possible correction is looked up instead.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use papo_protocol::search::Phrase;

use super::corpus::{Corpus, Counts};
use super::lookup::Lookup;
use super::wanted::{Likeness, Wanted, patterns_of};
use crate::search::SearchIndex;
use crate::search::deadline::{Deadline, TimedSegment, Unread};
use crate::search::index::terms::{self, Term};
use crate::search::syntax::folded;

/// A shorter word is one typo away from too many others.
const LETTERS: RangeInclusive<usize> = 4..=32;
/// A correction of so many letters may be the beginning of a word, so that `recieve` finds "received".
const SHORTEST_PREFIX: usize = 6;
/// Others may have made the same typo. So a word in this few messages also finds words that are this many times as common.
const RARE: usize = 3;
const COMMONER: usize = 5;
/// These bound the work of one search.
const MAX_CORRECTIONS: usize = 12;
const TIME_SHARE: f32 = 0.85;

/// The small letters of Latin, Greek, Cyrillic, Hebrew and Arabic.
const ALPHABETS: [RangeInclusive<char>; 5] =
    ['a'..='z', '\u{3b1}'..='\u{3c9}', '\u{430}'..='\u{45f}', '\u{5d0}'..='\u{5ea}', '\u{621}'..='\u{64a}'];

/// Adds corrections to the wanted words that hardly occur, and counts those again. If it is late, the earlier corrections hold.
pub(super) fn correct(
    corpus: &mut Corpus<'_>,
    index: &dyn SearchIndex,
    wanted: &mut [Wanted],
) -> Result<(), Unread> {
    let deadline = Deadline::at(index, TIME_SHARE);
    let may_be_wrong = |word: &Wanted| word.is_plain() && LETTERS.contains(&word.folded.chars().count());
    let suspects: BTreeSet<_> = (0..wanted.len())
        .filter(|number| may_be_wrong(&wanted[*number]))
        .map(|number| (corpus.counts(number), number))
        .filter(|(counts, _)| counts.close <= RARE)
        .map(|(counts, number)| (counts.close + counts.others, number))
        .collect();
    for (_, number) in suspects {
        let word = &mut wanted[number];
        let patterns = corrections(corpus, &word.folded, corpus.counts(number), deadline)?;
        word.patterns.extend(patterns);
        let lookup = Lookup::new(word);
        for part in &mut corpus.parts {
            part.matches[number] =
                lookup.find(TimedSegment { segment: &*part.segment, deadline }, &part.readable)?;
        }
    }
    Ok(())
}

/// What else to look for, if a word has these counts.
fn corrections(
    corpus: &Corpus<'_>,
    word: &str,
    counts: Counts,
    deadline: Deadline<'_>,
) -> Result<Vec<(Likeness, Phrase)>, Unread> {
    // A correction takes the place of a word that finds nothing at all.
    let worth = |likeness| if counts.close + counts.others == 0 { likeness } else { Likeness::Corrected };
    let neighbours = neighbours(word);
    let splits: Vec<_> =
        word.char_indices().skip(1).map(|(at, _)| word.split_at(at)).filter(|_| counts.close == 0).collect();
    let halves = splits.iter().flat_map(|(first, second)| [*first, *second]);
    let uses = Uses::count(corpus, neighbours.iter().map(String::as_str).chain(halves), deadline)?;

    let mut known: Vec<_> =
        neighbours.iter().filter(|other| uses.of(other) > COMMONER * counts.close).collect();
    known.retain(|other| folded(other) == **other);
    // Corrections share one weight, so "the" would make "theme" worthless as a correction of `thme`.
    let is_long = |other: &&String| other.chars().count() >= *LETTERS.start();
    if known.iter().any(is_long) {
        known.retain(is_long);
    }
    known.sort_by_cached_key(|other| Reverse(uses.of(other)));
    let mut patterns = Vec::new();
    for other in known.into_iter().take(MAX_CORRECTIONS) {
        for (likeness, phrase) in patterns_of(other) {
            if likeness == Likeness::Close || may_be_prefix(other) {
                patterns.push((worth(likeness), phrase));
            }
        }
    }
    for (first, second) in splits {
        if uses.of(first) > 0 && uses.of(second) > 0 {
            patterns.push((worth(Likeness::Close), Phrase::of(&format!("{first} {second}"))));
        }
    }
    Ok(patterns)
}

/// All that one typo can make of a word.
fn neighbours(word: &str) -> BTreeSet<String> {
    let alphabets =
        ALPHABETS.into_iter().filter(|alphabet| word.contains(|letter| alphabet.contains(&letter)));
    let letters: Vec<char> = alphabets.flatten().collect();
    let mut neighbours: BTreeSet<_> = letters.iter().map(|other| format!("{word}{other}")).collect();
    for (at, letter) in word.char_indices() {
        let before = &word[..at];
        let after = &word[at + letter.len_utf8()..];
        neighbours.insert(format!("{before}{after}"));
        if let Some(next) = after.chars().next() {
            neighbours.insert(format!("{before}{next}{letter}{}", &after[next.len_utf8()..]));
        }
        for other in &letters {
            neighbours.insert(format!("{before}{other}{after}"));
            neighbours.insert(format!("{before}{other}{letter}{after}"));
        }
    }
    neighbours.remove(word);
    neighbours
}

fn may_be_prefix(word: &str) -> bool {
    word.chars().count() >= SHORTEST_PREFIX
}

/// How often some terms occur in the messages that the reader may read.
struct Uses(BTreeMap<Term, usize>);

impl Uses {
    fn count<'a>(
        corpus: &Corpus<'_>,
        words: impl Iterator<Item = &'a str>,
        deadline: Deadline<'_>,
    ) -> Result<Self, Unread> {
        let ranges = terms::disjoint(words.map(|word| terms::word(word, may_be_prefix(word))).collect());
        let mut uses = BTreeMap::new();
        for part in &corpus.parts {
            TimedSegment { segment: &*part.segment, deadline }.scan(
                &ranges,
                &|_| true,
                &mut |term, places| {
                    *uses.entry(term).or_default() +=
                        places.iter().filter(|place| part.readable.contains(**place)).count();
                },
            )?;
        }
        Ok(Self(uses))
    }

    fn of(&self, word: &str) -> usize {
        self.0.range(terms::word(word, may_be_prefix(word))).map(|(_, uses)| uses).sum()
    }
}
