//! What a word of a ranked search matches beyond plain search: other spellings, and other forms of its stem.
//!
//! Only the query is expanded, so the index needs no language. A request names none either, so every language that has the
//! letters of a word is tried.

mod japanese;
mod pieces;
mod spellings;
mod stems;
#[cfg(test)]
mod tests;
mod unstemmed;

use std::collections::BTreeSet;

use papo_protocol::search::{Phrase, PhraseWord, Words};
use unicode_normalization::UnicodeNormalization;

use self::stems::Stem;

pub(super) use pieces::pieces;

/// Anything longer is no word of a language.
const MAX_WORD_BYTES: usize = 96;

/// What a piece matches beyond its [variants](Phrase::variants).
#[derive(Clone, Debug, Default)]
pub(super) struct Forms {
    /// The same word in other spellings.
    pub(super) spellings: Vec<Phrase>,
    /// Words that may be its forms. [`Self::has_same_stem`] tells which of them are.
    pub(super) stems: Vec<Phrase>,
    /// The stems of all its spellings.
    own_stems: Vec<Stem>,
    /// Its folded forms that the stemmers do not recognise.
    unstemmed: Vec<String>,
}

impl Forms {
    /// Whether a match, as it is written in a message, is a form of the piece and does not merely begin like one.
    pub(super) fn has_same_stem(&self, written: &str) -> bool {
        let Some(word) = normalized(written) else { return false };
        if japanese::is_japanese(&word) {
            // A stem of one kana proves little.
            let is_reliable = word.chars().count() > 2 || !word.starts_with(japanese::is_hiragana);
            return is_reliable && self.stems.iter().any(|stem| stem.find_in(&word).is_some());
        }
        self.unstemmed.contains(&folded(&word)) || self.own_stems.iter().any(|stem| stem.is_stem_of(&word))
    }
}

/// The other spellings and forms of one of the [`pieces()`].
pub(super) fn forms(piece: &str) -> Forms {
    let Some(word) = normalized(piece) else { return Forms::default() };
    if japanese::is_japanese(&word) {
        let spellings = japanese::spellings(&word).iter().map(|spelling| Phrase::of(spelling)).collect();
        return Forms { spellings, stems: Vec::from_iter(japanese::conjugated(&word)), ..Forms::default() };
    }
    if !stems::is_inflected(&word) {
        return Forms::default();
    }
    let spellings = spellings::of(&word);
    let all_spellings = || spellings.iter().chain([&word]);
    let own_stems: Vec<_> = all_spellings().flat_map(|spelling| stems::of(spelling)).collect();
    let unstemmed: Vec<_> =
        all_spellings().flat_map(|spelling| unstemmed::forms(&folded(spelling))).collect();
    let stems = stem_phrases(&folded(&word), &own_stems, &unstemmed);
    let inflected = spellings.iter().flat_map(|spelling| papo_protocol::search::forms::of(spelling));
    Forms { spellings: Vec::from_iter(any_word(inflected.collect())), stems, own_stems, unstemmed }
}

/// The fewest phrases that find the words of these stems, leaving out what plain search finds for the `typed` word.
fn stem_phrases(typed: &str, stems: &[Stem], unstemmed: &[String]) -> Vec<Phrase> {
    let mut prefixes: Vec<_> = stems.iter().filter_map(Stem::prefix).chain([typed]).collect();
    prefixes.sort_unstable();
    prefixes.dedup_by(|later, earlier| later.starts_with(*earlier));

    let plain_forms = papo_protocol::search::forms::of(typed);
    let mut whole: BTreeSet<_> = stems.iter().flat_map(Stem::whole_forms).chain(unstemmed.to_vec()).collect();
    whole.retain(|form| stems::is_inflected(form) && !plain_forms.contains(form));
    whole.retain(|form| !prefixes.iter().any(|prefix| form.starts_with(prefix)));

    prefixes.retain(|prefix| *prefix != typed);
    if prefixes.is_empty() {
        return Vec::from_iter(any_word(whole));
    }
    let phrase = |prefix: &str| {
        // The whole forms share the scan of the first prefix.
        let forms = Vec::from_iter(std::mem::take(&mut whole));
        let word = PhraseWord { folded: prefix.to_owned(), forms, is_prefix: true, ..PhraseWord::default() };
        Phrase { words: vec![word] }
    };
    prefixes.into_iter().map(phrase).collect()
}

/// Matches each of these folded words.
fn any_word(mut words: BTreeSet<String>) -> Option<Phrase> {
    let folded = words.pop_first()?;
    Some(Phrase { words: vec![PhraseWord { folded, forms: Vec::from_iter(words), ..PhraseWord::default() }] })
}

/// A word in lower case and with its accents, as the stemmers need it. The Russian one does not know `ё`.
fn normalized(word: &str) -> Option<String> {
    (word.len() <= MAX_WORD_BYTES).then(|| word.nfkc().collect::<String>().to_lowercase().replace('ё', "е"))
}

fn folded(word: &str) -> String {
    Words::of(word).iter().map(|word| word.folded).collect()
}

/// Reads a table such as `our/or is/iz`.
fn pairs(table: &str) -> impl Iterator<Item = (&str, &str)> {
    table.split(' ').filter_map(|pair| pair.split_once('/'))
}
