//! The conjugation and the spellings of Japanese words, without a dictionary.

use std::collections::BTreeSet;

use papo_protocol::search::Phrase;

use super::{folded, pairs};

const MAX_SPELLINGS: usize = 6;

/// The kana that may follow the stem, for each class of verbs and for adjectives.
const CONJUGATIONS: [&str; 11] = [
    "わいうえおっ",
    "かきくけこいっ",
    "がぎぐげごい",
    "さしすせそ",
    "たちつてっ",
    "なぬねん",
    "ばびぶべぼん",
    "まみむめもん",
    "らりるれろっ",
    "るたてなまよられさず",
    "いかくけさそ",
];

/// What follows the kana that changes. An ending comes before those that it ends with.
const ENDINGS: &str =
    "ませんでした ました ません ましょう ます なかった ない ています ている った って たい た て";

/// Ways to write the same foreign sound.
const SOUNDS: &str = "ヴァ/バ ヴィ/ビ ヴェ/ベ ヴォ/ボ ヴ/ブ ウィ/ウイ ウェ/ウエ ウォ/ウオ ェイ/ェー メイ/メー レイ/レー ター/タ ザー/ザ";

/// Verbs whose kana may be left out at the beginning of a compound: 申し込み and 申込.
const COMPOUND_VERBS: [&str; 12] =
    ["申し", "打ち", "問い", "取り", "受け", "引き", "振り", "売り", "締め", "組み", "割り", "貸し"];

pub(super) const fn is_hiragana(c: char) -> bool {
    matches!(c, 'ぁ'..='ゖ')
}

pub(super) const fn is_katakana(c: char) -> bool {
    matches!(c, 'ァ'..='ヺ' | 'ー')
}

pub(super) const fn is_kanji(c: char) -> bool {
    matches!(c, '々' | '\u{3400}'..='\u{4dbf}' | '\u{4e00}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}

pub(super) fn is_japanese(word: &str) -> bool {
    word.chars().all(|c| is_kanji(c) || is_hiragana(c) || is_katakana(c))
}

pub(super) fn is_compound_verb(word: &str) -> bool {
    COMPOUND_VERBS.contains(&word)
}

/// Matches the stem of a verb or adjective, with any kana that its conjugation puts next.
pub(super) fn conjugated(word: &str) -> Option<Phrase> {
    let stem_length = match word.trim_end_matches(is_hiragana).chars().count() {
        0 => kana_stem_length(word),
        kanji => kanji,
    };
    let (at, kana) = word.char_indices().nth(stem_length)?;
    let classes = CONJUGATIONS.iter().filter(|class| class.contains(kana));
    let others: BTreeSet<_> =
        classes.flat_map(|class| class.chars()).filter(|other| *other != kana).collect();
    let mut phrase = Phrase::of(&word[..at + kana.len_utf8()]);
    phrase.words.last_mut()?.forms = others.iter().map(|other| folded(&other.to_string())).collect();
    Some(phrase)
}

/// Guesses the stem of a word without kanji. A single kana begins many words, so it needs a clear ending: やる or やりました.
fn kana_stem_length(word: &str) -> usize {
    let base = ENDINGS.split(' ').find_map(|ending| word.strip_suffix(ending)).unwrap_or(word);
    match base.chars().count() {
        1 if word.chars().count() > 2 => 1,
        2 if base.ends_with(['う', 'く', 'す', 'り', 'る']) && word != "です" => 1,
        length => length.saturating_sub(1).max(2),
    }
}

/// The other spellings of a word.
pub(super) fn spellings(word: &str) -> Vec<String> {
    if word.chars().all(is_katakana) {
        return loanword_spellings(word);
    }
    let respell = |verb: &&str| {
        let kanji = verb.trim_end_matches(is_hiragana);
        let (start, rest) = match word.strip_prefix(verb) {
            Some(rest) => (kanji, rest),
            None => (*verb, word.strip_prefix(kanji)?),
        };
        rest.starts_with(is_kanji).then(|| [start, rest].concat())
    };
    COMPOUND_VERBS.iter().filter_map(respell).collect()
}

fn loanword_spellings(word: &str) -> Vec<String> {
    // Without its long vowel, a word finds both spellings.
    let short = word.strip_suffix('ー').filter(|short| is_distinctive(short)).unwrap_or(word);
    let mut spellings = vec![short.to_owned()];
    for (one, other) in pairs(SOUNDS) {
        let (from, to) = if short.contains(one) { (one, other) } else { (other, one) };
        let respell =
            |spelling: &String| Some(spelling.replace(from, to)).filter(|new| !new.contains(spelling));
        let respelled: Vec<_> = spellings.iter().take(MAX_SPELLINGS).filter_map(respell).collect();
        spellings.extend(respelled);
    }
    spellings.retain(|spelling| spelling != word && is_distinctive(spelling));
    spellings.truncate(MAX_SPELLINGS);
    spellings
}

/// Two kana are part of too many words: カレー must not find カレンダー.
fn is_distinctive(word: &str) -> bool {
    word.chars().count() > 2
}
