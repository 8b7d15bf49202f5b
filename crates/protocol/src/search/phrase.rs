//! Which words of a text match the typed ones.

use super::{Word, Words, forms};

/// A shorter word begins too many others.
const SHORTEST_PREFIX: usize = 3;
/// Git abbreviates a hash to so many digits.
const SHORTEST_HASH: usize = 7;

/// Words that follow each other.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Phrase {
    /// At least one.
    pub words: Vec<PhraseWord>,
}

/// A [word](Word) of a phrase.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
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
}
