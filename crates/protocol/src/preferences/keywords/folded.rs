//! The form in which keywords and messages are compared.
//!
//! Words are those of the search, without case and accents. Unlike there, signs count too, so that `C++` is not `C`.

use std::ops::Range;

use crate::search::{Words, fold};

/// Markdown's marks and the hyphen, which count as spaces.
const LIKE_SPACES: [char; 5] = ['*', '_', '~', '`', '-'];
const ZERO_WIDTH_SPACE: char = '\u{200b}';

/// A text as a row of tokens, each a word or a sign.
pub(crate) struct Folded {
    text: String,
    tokens: Vec<Range<usize>>,
    has_word: bool,
}

impl Folded {
    pub(crate) fn of(text: &str) -> Self {
        let mut folded = Self {
            text: String::with_capacity(text.len()),
            tokens: Vec::with_capacity(text.len() / 4),
            has_word: false,
        };
        let (text, mut end) = (fold(text).replace(ZERO_WIDTH_SPACE, ""), 0);
        for word in Words::as_written(&text).iter() {
            folded.push_signs(text.get(end..word.span.start).unwrap_or_default());
            folded.push_token(word.folded);
            folded.has_word = true;
            end = word.span.end;
        }
        folded.push_signs(&text[end..]);
        folded
    }

    /// A `:shortcode:` in a keyword means its emoji, as in a message.
    pub(crate) fn of_keyword(keyword: &str) -> Self {
        Self::of(&papo_markup::with_emoji(keyword))
    }

    /// All of it, if it can be a keyword.
    pub(crate) fn as_keyword(&self) -> Option<&str> {
        self.has_word.then(|| self.text.trim())
    }

    pub(crate) fn tokens(&self) -> impl Iterator<Item = &str> {
        self.tokens.iter().map(|token| &self.text[token.clone()])
    }

    /// The phrases that begin with the token at this position, the shortest first.
    pub(crate) fn phrases_from(&self, position: usize) -> impl Iterator<Item = &str> {
        let start = self.tokens[position].start;
        // `.NET` is not in `example.net`.
        let is_inside_word = self.text[start..].starts_with('.')
            && self.text[..start].ends_with(|c: char| c.is_ascii_alphanumeric());
        let tokens = if is_inside_word { &[] } else { &self.tokens[position..] };
        let ends = tokens.iter().map(|token| token.end);
        ends.filter(|end| !continues_word(&self.text[*end..])).map(move |end| &self.text[start..end])
    }

    fn push_signs(&mut self, signs: &str) {
        for (at, sign) in signs.char_indices() {
            // Programs that expect other Markdown write `snake\_case`.
            if sign == '\\' && signs[at + 1..].starts_with(LIKE_SPACES) {
                continue;
            }
            if sign == '’' {
                self.push_token("'");
            } else if !sign.is_whitespace() && !LIKE_SPACES.contains(&sign) {
                self.push_token(sign.encode_utf8(&mut [0; 4]));
            } else if !self.text.ends_with(' ') {
                self.text.push(' ');
            }
        }
    }

    fn push_token(&mut self, token: &str) {
        let start = self.text.len();
        self.text.push_str(token);
        self.tokens.push(start..self.text.len());
    }
}

/// Whether this rest of a text makes `C++` or `C#` of a `C` before it. In `issue#12`, the word ends at the sign.
fn continues_word(rest: &str) -> bool {
    let after = rest.strip_prefix("++").or_else(|| rest.strip_prefix('#'));
    let is_number = rest.starts_with('#') && rest[1..].starts_with(|c: char| c.is_ascii_digit());
    // A longer row of these signs is no name, and searching for its end from each of them would take quadratic time.
    after.is_some_and(|after| !after.starts_with(['+', '#'])) && !is_number
}
