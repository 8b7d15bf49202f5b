//! Finds people, channels and whatever else has a name by the words that somebody types for it.
//!
//! Letters are compared as in the search of messages. The web app repeats these rules in `logic/text.js`, because it also searches
//! without a connection. Both are tested against `testing/web/names.json`.

use std::cmp::Reverse;
use std::ops::Range;

use super::query::BadKey;
pub use crate::search::fold;
use crate::search::{Words, is_separator};

/// No name is longer.
const MOST_QUERY_BYTES: usize = 512;
/// From this many letters on, one of several typed words is also found inside a word.
const INSIDE_A_WORD: usize = 3;
/// From these numbers of letters on, a query may have two swapped letters, one typo of any kind, and two typos.
const ONE_SWAP: usize = 3;
const ONE_TYPO: usize = 4;
const TWO_TYPOS: usize = 8;

/// How well a name fits a query, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// The name is the query.
    Whole,
    /// It begins with it.
    Beginning,
    /// It has the query from one of its later words on.
    Phrase,
    /// It has each typed word, in any order.
    Words,
    /// Each typed word begins another of its words, in any order.
    Beginnings,
    /// It contains the query, or each typed word.
    Inside,
    /// It fits but for one typo.
    OneTypo,
    /// It fits but for two.
    TwoTypos,
}

/// What somebody has typed.
pub struct NameQuery {
    folded: String,
    /// The longest first, so that a short one does not take the only word that a longer one begins.
    words: Vec<String>,
    /// The first part if it begins with a sign, and the last if it ends in one. A name must have these, so `c++` does not find `chat`.
    literals: Vec<String>,
}

impl NameQuery {
    pub(super) fn check(query: &str) -> Result<(), BadKey> {
        if query.len() <= MOST_QUERY_BYTES { Ok(()) } else { Err(BadKey::Range("query")) }
    }

    /// Prepares a query.
    pub fn new(query: &str) -> Self {
        let folded = fold(query);
        let parts: Vec<_> = folded.split_whitespace().collect();
        let first = parts.first().filter(|part| part.starts_with(is_separator));
        let last = parts.last().filter(|part| part.ends_with(is_separator));
        let literals = first.into_iter().chain(last).map(|part| (*part).to_owned()).collect();
        let mut words: Vec<_> =
            folded.split(is_separator).filter(|word| !word.is_empty()).map(str::to_owned).collect();
        words.sort_by_key(|word| Reverse(word.chars().count()));
        Self { folded: parts.join(" "), words, literals }
    }

    /// How well a [folded](fold) name has the query. An empty query fits all names alike.
    pub fn fit(&self, name: &str) -> Option<Fit> {
        if self.folded.is_empty() {
            return Some(Fit::Beginning);
        }
        // This passes over most names, without splitting them.
        if !self.words.iter().all(|word| has_in_order(name, word)) {
            return None;
        }
        if let Some(rest) = name.strip_prefix(&self.folded) {
            return Some(if rest.is_empty() { Fit::Whole } else { Fit::Beginning });
        }
        if tails(name).any(|tail| tail.starts_with(&self.folded)) {
            return Some(Fit::Phrase);
        }
        self.fit_by_words(name).or_else(|| name.contains(&self.folded).then_some(Fit::Inside))
    }

    /// How nearly a [folded](fold) name has the query, or each of its words, at the beginning of a word.
    pub fn near_fit(&self, name: &str) -> Option<Fit> {
        if self.folded.chars().count() < ONE_SWAP {
            return None;
        }
        let has_enough_words = self.words.len() > 1 && tails(name).count() >= self.words.len();
        let by_words =
            if has_enough_words { self.words.iter().map(|word| typos_in(word, name)).sum() } else { None };
        match typos_in(&self.folded, name).into_iter().chain(by_words).min()? {
            0 | 1 => Some(Fit::OneTypo),
            2 => Some(Fit::TwoTypos),
            _ => None,
        }
    }

    /// The most typos that [`near_fit`](Self::near_fit) forgives in this query.
    pub fn most_typos(&self) -> usize {
        if self.words.len() > 1 || self.folded.chars().count() >= TWO_TYPOS { 2 } else { 1 }
    }

    /// The items whose [folded](fold) name fits at the beginnings of its words, the best first.
    pub fn completions<T>(&self, named: impl IntoIterator<Item = (T, String)>) -> Vec<T> {
        let fits = named.into_iter().filter_map(|(item, name)| Some((self.fit(&name)?, item)));
        let mut fits: Vec<_> = fits.filter(|(fit, _)| *fit < Fit::Inside).collect();
        fits.sort_by_key(|(fit, _)| *fit);
        fits.into_iter().map(|(_, item)| item).collect()
    }

    /// Whether each typed word is a whole word of the name, in any order.
    pub fn is_among(&self, name: &Words) -> bool {
        self.begins_words(name, true)
    }

    fn fit_by_words(&self, name: &str) -> Option<Fit> {
        if self.words.is_empty() || !self.literals.iter().all(|literal| name.contains(literal)) {
            return None;
        }
        let words = Words::as_written(name);
        if self.is_among(&words) {
            return Some(Fit::Words);
        }
        if self.begins_words(&words, false) {
            return Some(Fit::Beginnings);
        }
        let is_inside = |word: &String| word.chars().count() >= INSIDE_A_WORD && name.contains(word);
        self.words.iter().all(is_inside).then_some(Fit::Inside)
    }

    /// Whether each typed word begins at another word of the name. It may go on into the next ones, as `obrien` does in `O'Brien`.
    fn begins_words(&self, name: &Words, must_be_whole: bool) -> bool {
        let mut end = 0;
        let spans = name.iter().map(|word| {
            end += word.folded.len();
            end - word.folded.len()..end
        });
        let spans: Vec<Range<usize>> = spans.collect();
        let mut free: Vec<_> = spans.iter().map(|span| span.start).collect();
        self.words.iter().all(|typed| {
            let taken = free.iter().position(|start| {
                name.folded()[*start..].starts_with(typed)
                    && (!must_be_whole || spans.iter().any(|span| span.end == start + typed.len()))
            });
            taken.map(|position| free.remove(position)).is_some()
        })
    }
}

/// Whether the name has the bytes of the word in their order, with anything between them.
fn has_in_order(name: &str, word: &str) -> bool {
    let mut rest = name.bytes();
    word.bytes().all(|wanted| rest.any(|byte| byte == wanted))
}

/// The fewest typos with which the typed text begins at a word of the name, if its length allows so many.
fn typos_in(typed: &str, name: &str) -> Option<usize> {
    let letters = typed.chars().count();
    let fits = |typos: &usize| {
        tails(name).any(|tail| match typos {
            0 => tail.starts_with(typed),
            1 if letters == ONE_SWAP => {
                begins_with(tail, typed, 1) && first_letters(tail) == first_letters(typed)
            }
            1 => letters >= ONE_TYPO && begins_with(tail, typed, 1),
            _ => letters >= TWO_TYPOS && begins_with(tail, typed, 2),
        })
    };
    (0..=2).find(fits)
}

/// The first three letters, sorted.
fn first_letters(text: &str) -> Vec<char> {
    let mut letters: Vec<_> = text.chars().take(ONE_SWAP).collect();
    letters.sort_unstable();
    letters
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
