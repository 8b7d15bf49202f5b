//! Scores a message with BM25, in the variant BM25+: a match is worth something however long its text is.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use papo_protocol::search::{Phrase, Words};

use super::corpus::Counts;
use super::wanted::{Likeness, Wanted};
use crate::search::Document;
use crate::search::criteria::add_highlight;

const K1: f32 = 1.2;
const B: f32 = 0.75;
const DELTA: f32 = 1.25;
/// What a word in a very long text is worth, compared with one in a usual message. Two of those still outweigh one of these.
pub(super) const IN_LONG_TEXT: f32 = DELTA / (DELTA + 1.0);
/// The usual length of a message. The index has no lengths, and the average of the candidates alone ranks worse.
const AVERAGE_WORDS: f32 = 16.0;

/// Further matches of a pattern in one text would add little, and a file may have thousands.
const MAX_MATCHES: usize = 24;

/// What a match is worth, compared with the word as it was typed.
const OTHER_FORM: f32 = 0.9;
const SAME_STEM: f32 = 0.8;
const SAME_BEGINNING: f32 = 0.5;
const CORRECTED: f32 = 0.4;
const SIMILAR_BEGINNING: f32 = 0.3;

/// The inverse document frequencies of a wanted word.
pub(super) struct Weight {
    pub(super) close: f32,
    /// Of the word together with all that is like it.
    any: f32,
}

impl Weight {
    pub(super) fn new(word: &Wanted, Counts { readable, close, others }: Counts) -> Self {
        let rarity = |count: usize| (((readable - count) as f32 + 0.5) / (count as f32 + 0.5)).ln_1p();
        Self { close: word.share * rarity(close), any: word.share * rarity(close + others) }
    }

    /// The index cannot tell whether a word has the same stem, or only begins with it.
    pub(super) fn expected_of_others(&self) -> f32 {
        self.any * SAME_STEM.midpoint(SAME_BEGINNING)
    }

    fn of_match(&self, word: &Wanted, likeness: Likeness, written: &str, first_folded: &str) -> f32 {
        let has_same_stem = || word.forms.as_ref().is_some_and(|forms| forms.has_same_stem(written));
        match likeness {
            Likeness::Close if word.folded.split(' ').next() == Some(first_folded) => self.close,
            Likeness::Close => self.close * OTHER_FORM,
            Likeness::Longer | Likeness::Stem if has_same_stem() => self.any * SAME_STEM,
            Likeness::Longer => self.any * SAME_BEGINNING,
            Likeness::Stem => self.any * SIMILAR_BEGINNING,
            Likeness::Corrected => self.any * CORRECTED,
        }
    }
}

/// Returns the score, unless nothing matches, and adds the matches to the highlights.
///
/// Each word counts in the text where it scores best, so a long file does not weaken the message that it came with.
pub(super) fn bm25(
    message: &Document,
    wanted: &[Wanted],
    weights: &[Weight],
    highlights: &mut Vec<String>,
) -> Option<f32> {
    let mut best = vec![0.0_f32; wanted.len()];
    // The rarest words come first, because highlights are limited, and an excerpt is to show those.
    let mut order: Vec<_> = (0..wanted.len()).collect();
    order.sort_by(|one, other| weights[*other].any.total_cmp(&weights[*one].any));
    for text in message.texts().map(SplitText::of) {
        for &number in &order {
            best[number] = best[number].max(text.score(&wanted[number], &weights[number], highlights));
        }
    }
    Some(best.iter().sum()).filter(|score| *score > 0.0)
}

struct SplitText<'a> {
    text: &'a str,
    words: Words,
    length: usize,
    /// The positions of the words by the first letters of their parts, so that a pattern is tried only where it can match.
    initials: BTreeMap<char, Vec<usize>>,
}

impl<'a> SplitText<'a> {
    fn of(text: &'a str) -> Self {
        let words = Words::of(text);
        let mut initials = BTreeMap::<_, Vec<_>>::new();
        for (position, word) in words.iter().enumerate() {
            let parts = word.parts(text).into_iter().chain([word.folded]);
            for initial in parts.filter_map(|part| part.chars().next()) {
                initials.entry(initial).or_default().push(position);
            }
        }
        let length = words.iter().count();
        Self { text, words, length, initials }
    }

    fn score(&self, word: &Wanted, weight: &Weight, highlights: &mut Vec<String>) -> f32 {
        let mut by_position = BTreeMap::<usize, f32>::new();
        for (likeness, phrase) in &word.patterns {
            for (position, span) in self.matches(phrase).take(MAX_MATCHES) {
                let worth = by_position.entry(position).or_default();
                // Stemming a match takes long, and could not raise this one.
                if *likeness != Likeness::Close && *worth >= weight.any * SAME_STEM {
                    continue;
                }
                let written = &self.text[span];
                let first_folded = self.words.get(position).map_or("", |first| first.folded);
                *worth = worth.max(weight.of_match(word, *likeness, written, first_folded));
                add_highlight(highlights, written);
            }
        }
        let Some(best) = by_position.values().copied().reduce(f32::max) else { return 0.0 };
        let frequency = by_position.values().sum::<f32>() / best;
        let saturation = K1 * (1.0 - B + B * self.length as f32 / AVERAGE_WORDS);
        best * (DELTA + frequency * (K1 + 1.0) / (frequency + saturation))
    }

    /// The first position and the bytes of each match.
    fn matches(&self, phrase: &Phrase) -> impl Iterator<Item = (usize, Range<usize>)> {
        let first = &phrase.words[0];
        let spellings = first.forms.iter().chain([&first.folded]);
        let initials: BTreeSet<_> = spellings.filter_map(|spelling| spelling.chars().next()).collect();
        let positions = initials.into_iter().filter_map(|initial| self.initials.get(&initial)).flatten();
        positions
            .filter_map(move |position| Some((*position, phrase.span_at(self.text, &self.words, *position)?)))
    }
}
