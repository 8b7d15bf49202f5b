//! Splits a typed term into the pieces that are ranked separately.

use papo_protocol::search::{Word, Words};

use super::japanese::{is_compound_verb, is_hiragana, is_kanji, is_katakana};

/// Japanese particles of one kana.
const PARTICLES: [char; 10] = ['の', 'は', 'が', 'を', 'に', 'へ', 'と', 'で', 'も', 'や'];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Script {
    /// Chinese characters, also in Japanese.
    Han,
    Hiragana,
    Katakana,
    Hangul,
    /// Thai, Lao, Burmese and Khmer, and any word that stands by itself.
    Other,
    Symbol,
}

impl Script {
    fn of(word: &Word<'_>) -> Self {
        match word.folded.chars().next() {
            Some(c) if is_kanji(c) => Self::Han,
            Some(c) if is_hiragana(c) => Self::Hiragana,
            Some(c) if is_katakana(c) => Self::Katakana,
            Some('\u{1100}'..='\u{115f}') => Self::Hangul,
            Some(c) if c.is_alphanumeric() => Self::Other,
            _ => Self::Symbol,
        }
    }
}

/// The different pieces of a term, each of which has a word. Where a script does not mark the ends of words, they overlap.
pub(in crate::search) fn pieces(typed: &str) -> Vec<&str> {
    let words = Words::of(typed);
    let words: Vec<_> = words.iter().collect();
    let mut pieces = Vec::new();
    for stretch in words.chunk_by(|_, next| next.is_joined) {
        for piece in split(typed, stretch).into_iter().map(|piece| written(typed, piece)) {
            if !pieces.contains(&piece) {
                pieces.push(piece);
            }
        }
    }
    pieces
}

/// Splits a stretch that has no separator. In a script without spaces, each of its words is one character.
fn split<'a>(typed: &str, stretch: &'a [Word<'a>]) -> Vec<&'a [Word<'a>]> {
    let mut pieces = Vec::new();
    let mut before: &[Word<'_>] = &[];
    let mut start = 0;
    for run in stretch.chunk_by(|one, next| Script::of(one) == Script::of(next)) {
        let end = start + run.len();
        match Script::of(&run[0]) {
            Script::Han | Script::Hangul => pieces.extend(run.windows(run.len().min(2))),
            Script::Other => pieces.extend(run.windows(run.len().min(3))),
            Script::Hiragana if is_verb_ending(before, written(typed, run)) => {
                // The verb takes the place of its lone kanji.
                if before.len() == 1 {
                    pieces.pop();
                }
                let verb = &stretch[start - 1..end];
                let compound =
                    stretch.get(start - 1..=end).filter(|_| is_compound_verb(written(typed, verb)));
                pieces.push(compound.unwrap_or(verb));
            }
            Script::Hiragana if run.len() < stretch.len() => {
                let is_particle = |at: usize| written(typed, &stretch[at..=at]).starts_with(PARTICLES);
                let first = start + usize::from(start > 0 && is_particle(start));
                let last = end - usize::from(end < stretch.len() && is_particle(end - 1));
                pieces.extend(stretch.get(first..last).filter(|word| word.len() > 1));
            }
            Script::Hiragana | Script::Katakana | Script::Symbol => pieces.push(run),
        }
        (before, start) = (run, end);
    }
    pieces
}

/// Whether these kana form a verb or adjective with the kanji before them. In 確認します they follow a noun instead.
fn is_verb_ending(before: &[Word<'_>], kana: &str) -> bool {
    let follows_noun =
        before.len().is_multiple_of(2) && kana.starts_with(['さ', 'し', 'す', 'だ', 'な', 'か', 'ま']);
    before.last().map(Script::of) == Some(Script::Han) && !follows_noun && !kana.starts_with(PARTICLES)
}

fn written<'a>(typed: &'a str, words: &[Word<'_>]) -> &'a str {
    &typed[words[0].span.start..words[words.len() - 1].span.end]
}
