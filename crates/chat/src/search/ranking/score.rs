//! Scores a message with BM25, in the variant BM25+: a match is worth something however long its text is.

use std::collections::BTreeMap;

use papo_protocol::search::{Match, Matcher, Words};

use super::corpus::Counts;
use super::wanted::{Likeness, Wanted};
use crate::search::Document;
use crate::search::deadline::{Deadline, Late};
use crate::search::highlights::Highlights;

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

/// The wanted words, prepared for scoring many messages.
pub(super) struct Scorer<'a> {
    /// The rarest come first, because highlights are limited, and an excerpt is to show those.
    wanted: Vec<(&'a Wanted, &'a Weight)>,
    /// Has their patterns in the same order.
    matcher: Matcher,
    patterns: usize,
}

impl<'a> Scorer<'a> {
    pub(super) fn new(wanted: &'a [Wanted], weights: &'a [Weight]) -> Self {
        let mut wanted: Vec<_> = wanted.iter().zip(weights).collect();
        wanted.sort_by(|(_, one), (_, other)| other.any.total_cmp(&one.any));
        let phrases = wanted.iter().flat_map(|(word, _)| &word.patterns).map(|(_, phrase)| phrase);
        Self { patterns: phrases.clone().count(), matcher: Matcher::new(phrases), wanted }
    }

    /// Returns the score, unless nothing matches, and adds the matches to the highlights.
    ///
    /// Each word counts in the text where it scores best, so a long file does not weaken the message that it came with.
    pub(super) fn bm25(
        &self,
        message: &Document,
        highlights: &mut Highlights,
        deadline: Deadline<'_>,
    ) -> Result<Option<f32>, Late> {
        let mut best = vec![0.0_f32; self.wanted.len()];
        for text in message.texts_until(deadline) {
            let text = text?;
            let text = SplitText { text, words: Words::of(text) };
            let matches = self.matches(&text);
            let mut rest = &matches[..];
            for ((word, weight), best) in self.wanted.iter().zip(&mut best) {
                let matches = rest.split_off(..word.patterns.len()).expect("each pattern has a list");
                *best = best.max(text.score(word, weight, matches, highlights));
            }
        }
        Ok(Some(best.iter().sum()).filter(|score| *score > 0.0))
    }

    /// The first matches of each pattern.
    fn matches(&self, text: &SplitText<'_>) -> Vec<Vec<Match>> {
        let mut matches = vec![Vec::new(); self.patterns];
        self.matcher.find(text.text, &text.words, |found| {
            let of_pattern = &mut matches[found.phrase];
            of_pattern.push(found);
            of_pattern.len() < MAX_MATCHES
        });
        matches
    }
}

struct SplitText<'a> {
    text: &'a str,
    words: Words,
}

impl SplitText<'_> {
    /// Takes the matches of each of the word's patterns.
    fn score(
        &self,
        word: &Wanted,
        weight: &Weight,
        matches: &[Vec<Match>],
        highlights: &mut Highlights,
    ) -> f32 {
        let mut by_position = BTreeMap::<usize, f32>::new();
        for ((likeness, _), matches) in word.patterns.iter().zip(matches) {
            for Match { position, span, .. } in matches {
                let worth = by_position.entry(*position).or_default();
                // Stemming a match takes long, and could not raise this one.
                if *likeness != Likeness::Close && *worth >= weight.any * SAME_STEM {
                    continue;
                }
                let written = &self.text[span.clone()];
                let first_folded = self.words.get(*position).map_or("", |first| first.folded);
                *worth = worth.max(weight.of_match(word, *likeness, written, first_folded));
                highlights.add(written);
            }
        }
        let Some(best) = by_position.values().copied().reduce(f32::max) else { return 0.0 };
        let frequency = by_position.values().sum::<f32>() / best;
        let saturation = K1 * (1.0 - B + B * self.words.iter().len() as f32 / AVERAGE_WORDS);
        best * (DELTA + frequency * (K1 + 1.0) / (frequency + saturation))
    }
}
