//! The words by which messages are ranked, and everything that counts as one of them.

use papo_protocol::search::Phrase;

use super::TypedWords;
use crate::search::near::{self, Forms};
use crate::search::syntax::folded;

/// How much it adds that the pieces of a term, such as `kubuntu-desktop`, stand together.
const TOGETHER: f32 = 0.3;
/// A longer term is a key or a pasted address, which is not taken apart.
const LONGEST_TERM: usize = 512;

/// How well a piece of a message stands for a wanted word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Likeness {
    /// It is that word, or a regular form or another spelling of it.
    Close,
    /// It begins with the word.
    Longer,
    /// It begins with what may be the word's stem.
    Stem,
    /// It differs by a typo, although the word finds something as it is.
    Corrected,
}

/// A word or a phrase that makes a message better.
pub(super) struct Wanted {
    /// Its folded words, with a space between them.
    pub(super) folded: String,
    /// Scales its weight.
    pub(super) share: f32,
    pub(super) patterns: Vec<(Likeness, Phrase)>,
    /// `None` if it is taken as it was typed.
    pub(super) forms: Option<Forms>,
}

impl Wanted {
    fn literal(phrases: Vec<Phrase>, share: f32) -> Self {
        let folded = phrases[0].words.iter().map(|word| word.folded.as_str()).collect::<Vec<_>>().join(" ");
        let patterns = phrases.into_iter().map(|phrase| (Likeness::Close, phrase)).collect();
        Self { folded, share, patterns, forms: None }
    }

    fn forgiving(piece: &str) -> Self {
        let forms = near::forms(piece);
        let mut patterns = patterns_of(piece);
        patterns.extend(forms.spellings.iter().map(|phrase| (Likeness::Close, phrase.clone())));
        patterns.extend(forms.stems.iter().map(|phrase| (Likeness::Stem, phrase.clone())));
        Self { folded: folded(piece), share: 1.0, patterns, forms: Some(forms) }
    }

    /// Whether it is one word of letters only, which may have been mistyped.
    pub(super) fn is_plain(&self) -> bool {
        self.forms.is_some() && self.folded.chars().all(char::is_alphabetic)
    }
}

/// The distinct words of a query.
pub(super) fn all(terms: &[TypedWords]) -> Vec<Wanted> {
    let mut wanted = Vec::new();
    let mut wholes = Vec::new();
    for TypedWords { typed, phrase, is_quoted } in terms {
        if *is_quoted {
            wanted.push(Wanted::literal(vec![phrase.clone()], 1.0));
            continue;
        }
        let variants = phrase.clone().variants(typed);
        let is_literal = typed.len() > LONGEST_TERM || phrase.words.iter().any(|word| word.is_prefix);
        let mut pieces = if is_literal { Vec::new() } else { near::pieces(typed) };
        pieces.retain(|piece| !folded(piece).is_empty());
        match pieces[..] {
            [] => wanted.push(Wanted::literal(variants, 1.0)),
            [only] if folded(only) == folded(typed) => {}
            _ => wholes.push(Wanted::literal(variants, TOGETHER)),
        }
        wanted.extend(pieces.into_iter().map(Wanted::forgiving));
    }
    add_compounds(&mut wanted);
    let mut distinct = Vec::<Wanted>::new();
    for word in wanted.into_iter().chain(wholes) {
        if distinct
            .iter()
            .all(|known| known.folded != word.folded || known.forms.is_some() != word.forms.is_some())
        {
            distinct.push(word);
        }
    }
    distinct
}

/// Lets `log in` and `e-mail` find the same written as one word.
fn add_compounds(wanted: &mut [Wanted]) {
    for second in 1..wanted.len() {
        let pair = &mut wanted[second - 1..=second];
        if pair.iter().all(Wanted::is_plain) {
            let compound = whole(Phrase::of(&format!("{}{}", pair[0].folded, pair[1].folded)));
            for word in pair {
                word.patterns.push((Likeness::Close, compound.clone()));
            }
        }
    }
}

/// What a search by date finds for a text with at least one word, with whole words apart from longer ones.
pub(super) fn patterns_of(typed: &str) -> Vec<(Likeness, Phrase)> {
    let mut patterns = Vec::new();
    for variant in Phrase::of(typed).variants(typed) {
        patterns.push((Likeness::Close, whole(variant.clone())));
        if variant.words.iter().any(|word| word.is_prefix) {
            patterns.push((Likeness::Longer, variant));
        }
    }
    patterns
}

/// Lets a phrase end with its last word or one of that word's regular forms.
fn whole(mut phrase: Phrase) -> Phrase {
    if let Some(last) = phrase.words.last_mut() {
        last.is_prefix = false;
        last.forms = papo_protocol::search::forms::of(&last.folded);
    }
    phrase
}
