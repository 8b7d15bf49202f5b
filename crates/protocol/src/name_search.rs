//! Finds people and channels by a part of their names.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use super::query::BadKey;

/// No name is longer.
const MOST_QUERY_BYTES: usize = 512;
/// From this many letters on, a query may have one typo.
const ONE_TYPO: usize = 3;
const TWO_TYPOS: usize = 8;

/// How well a name fits a query, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// The name is the query.
    Whole,
    /// It begins with it.
    Beginning,
    /// One of its words does.
    Word,
    /// It contains it.
    Inside,
    /// It fits but for one typo.
    OneTypo,
    /// It fits but for two.
    TwoTypos,
}

/// Removes accents and case.
pub fn fold(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let letters = text.nfd().filter(|c| !is_combining_mark(*c)).flat_map(char::to_lowercase);
    // Greek has a second small sigma for the end of a word.
    letters.map(|c| if c == 'ς' { 'σ' } else { c }).collect()
}

/// What somebody has typed.
pub struct NameQuery {
    folded: String,
    letters: usize,
}

impl NameQuery {
    pub(super) fn check(query: &str) -> Result<(), BadKey> {
        if query.len() <= MOST_QUERY_BYTES { Ok(()) } else { Err(BadKey::Range("query")) }
    }

    /// Prepares a query.
    pub fn new(query: &str) -> Self {
        let folded = fold(query.trim());
        Self { letters: folded.chars().count(), folded }
    }

    /// How well a [folded](fold) name contains the query. An empty query fits all names alike.
    pub fn fit(&self, name: &str) -> Option<Fit> {
        if self.folded.is_empty() {
            return Some(Fit::Beginning);
        }
        // Most names lack the query, and `contains` says so far sooner than `find`.
        if !name.contains(&self.folded) {
            return None;
        }
        Some(match name.find(&self.folded)? {
            0 if name.len() == self.folded.len() => Fit::Whole,
            0 => Fit::Beginning,
            at if name[..at].ends_with([' ', '_', '.', '-']) => Fit::Word,
            _ => Fit::Inside,
        })
    }

    /// How nearly a word of a [folded](fold) name begins with the query.
    pub fn near_fit(&self, name: &str) -> Option<Fit> {
        let fits = |typos| tails(name).any(|tail| begins_with(tail, &self.folded, typos));
        if self.letters >= ONE_TYPO && fits(1) {
            return Some(Fit::OneTypo);
        }
        (self.letters >= TWO_TYPOS && fits(2)).then_some(Fit::TwoTypos)
    }
}

/// The name from the beginning of each of its words on.
fn tails(name: &str) -> impl Iterator<Item = &str> {
    let mut is_in_word = false;
    name.char_indices().filter_map(move |(at, c)| {
        let was_in_word = std::mem::replace(&mut is_in_word, c.is_alphanumeric());
        (is_in_word && !was_in_word).then(|| &name[at..])
    })
}

/// A typo is a missing, extra or wrong letter, or two swapped ones.
fn begins_with(name: &str, typed: &str, typos: u8) -> bool {
    let pairs = name.chars().zip(typed.chars());
    let common: usize = pairs.take_while(|(one, other)| one == other).map(|(c, _)| c.len_utf8()).sum();
    let (name, typed) = (&name[common..], &typed[common..]);
    if typed.is_empty() || typos == 0 {
        return typed.is_empty();
    }
    let skipping = |of_name, of_typed| begins_with(skip(name, of_name), skip(typed, of_typed), typos - 1);
    let first = |text: &str| text.chars().next();
    let are_swapped = first(name) == first(skip(typed, 1)) && first(skip(name, 1)) == first(typed);
    skipping(1, 0) || skipping(0, 1) || skipping(1, 1) || (are_swapped && skipping(2, 2))
}

fn skip(text: &str, letters: usize) -> &str {
    text.char_indices().nth(letters).map_or("", |(at, _)| &text[at..])
}
