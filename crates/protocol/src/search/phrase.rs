//! Which words of a text match the typed ones.

use std::ops::Range;

use super::{Word, Words, forms};

/// A shorter word begins too many others.
const SHORTEST_PREFIX: usize = 3;
/// Git abbreviates a hash to so many digits.
const SHORTEST_HASH: usize = 7;

/// Words that follow each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// At least one.
    pub words: Vec<PhraseWord>,
}

/// A [word](Word) of a phrase.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PhraseWord {
    /// The form in which it is compared.
    pub folded: String,
    /// Other words that match too.
    pub forms: Vec<String>,
    /// Whether it may go on.
    pub is_prefix: bool,
    /// Whether it is also compared with the [parts](Word::parts) of a word.
    pub may_be_part: bool,
    /// Whether nothing may separate it from the word before.
    pub is_joined: bool,
}

impl PhraseWord {
    fn matches(&self, word: &Word<'_>, text: &str) -> bool {
        let fits = |it: &str| {
            it.strip_prefix(self.folded.as_str()).is_some_and(|rest| self.is_prefix || rest.is_empty())
                || self.forms.iter().any(|form| form == it)
        };
        (word.is_joined || !self.is_joined)
            && (fits(word.folded)
                || self.may_be_part && self.is_within(word.folded) && word.parts(text).into_iter().any(fits))
    }

    /// Whether a folded text has its letters anywhere. That rules out most words and most files cheaply.
    fn is_within(&self, folded: &str) -> bool {
        folded.contains(&self.folded) || self.forms.iter().any(|form| folded.contains(form))
    }
}

impl Phrase {
    /// Exactly the words of a text. There may be none.
    pub fn of(text: &str) -> Self {
        let exactly = |Word { folded, is_joined, .. }: Word<'_>| PhraseWord {
            folded: folded.to_owned(),
            is_joined,
            ..PhraseWord::default()
        };
        Self { words: Words::of(text).iter().map(exactly).collect() }
    }

    /// What it finds without quotes, if it was `typed` so. `user_id` and `userId` find each other.
    pub fn variants(self, typed: &str) -> Vec<Self> {
        let is_name = typed.chars().all(|c| c.is_ascii_alphabetic() || matches!(c, '_' | '-'));
        let respelled = match self.words.len() {
            1 if is_name => Words::of(typed).get(0).map(|word| word.split(typed).join(" ")),
            2..=8 if is_name => Some(self.words.iter().map(|word| word.folded.as_str()).collect()),
            _ => None,
        };
        let respelled = respelled.map(|it| Self::of(&it)).filter(|it| it.words.len() != self.words.len());
        [self].into_iter().chain(respelled).map(Self::loosened).collect()
    }

    fn loosened(mut self) -> Self {
        for at in [0, self.words.len() - 1] {
            self.words[at].may_be_part = self.words[at].folded.chars().count() > 1;
        }
        if let Some(last) = self.words.last_mut().filter(|last| !last.is_prefix) {
            let word = last.folded.as_str();
            // Ticket 123 is not ticket 1234.
            let is_hash = word.len() >= SHORTEST_HASH && word.bytes().all(|byte| byte.is_ascii_hexdigit());
            last.is_prefix =
                is_hash || word.chars().count() >= SHORTEST_PREFIX && !word.ends_with(char::is_numeric);
            last.forms = forms::of(word);
            last.forms.retain(|form| if last.is_prefix { !form.starts_with(word) } else { form != word });
        }
        self
    }

    /// Where it occurs in a text that has these words. A span consists of whole words.
    pub fn spans<'a>(&'a self, text: &'a str, words: &'a Words) -> impl Iterator<Item = Range<usize>> + 'a {
        let may_occur = self.words.iter().all(|wanted| wanted.is_within(words.folded()));
        words
            .iter()
            .take_while(move |_| may_occur)
            .enumerate()
            .filter_map(move |(start, _)| self.span_at(text, words, start))
    }

    /// Its span, if it begins with the word at this position.
    pub fn span_at(&self, text: &str, words: &Words, start: usize) -> Option<Range<usize>> {
        let mut end = 0;
        for (at, wanted) in self.words.iter().enumerate() {
            end = words.get(start + at).filter(|word| wanted.matches(word, text))?.span.end;
        }
        Some(words.get(start)?.span.start..end)
    }
}

/// Where a text has the highlights of a hit as whole words: ascending, and without overlaps.
pub fn highlighted_spans(text: &str, highlights: &[String]) -> Vec<Range<usize>> {
    if highlights.is_empty() {
        return Vec::new();
    }
    let (words, mut spans) = (Words::of(text), Vec::new());
    for phrase in highlights.iter().map(|highlight| Phrase::of(highlight)).filter(|it| !it.words.is_empty()) {
        spans.extend(phrase.spans(text, &words));
    }
    spans.sort_by_key(|span| span.start);
    spans.dedup_by(|later, earlier| {
        let overlaps = later.start <= earlier.end;
        if overlaps {
            earlier.end = earlier.end.max(later.end);
        }
        overlaps
    });
    spans
}
