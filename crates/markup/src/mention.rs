//! Where the name after an `@` ends.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;

use crate::is_word_letter;

/// The signs that begin a mention. Japanese and Chinese input methods type the second.
pub const AT_SIGNS: [char; 2] = ['@', '＠'];
/// An at sign after this invisible character, the word joiner, begins no mention.
pub(crate) const SILENCER: char = '\u{2060}';
/// The longest name that servidores accept, in letters and in bytes.
const NAME_LETTERS: usize = 64;
const NAME_BYTES: usize = 512;
/// The most names that are tried for one `@`.
const CANDIDATES: usize = 16;
/// The most lookups for one message, and the most bytes in them. A servidor does them on its main thread.
const LOOKUPS: usize = 1024;
const LOOKUP_BYTES: usize = 48 * 1024;

/// A word after an `@` that means several members of a channel, unless an account has that name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Crowd {
    /// All of them.
    All,
    /// Those who are online.
    Here,
}

impl Crowd {
    /// Knows the words of other chats, in English and Portuguese.
    pub fn of(word: &str) -> Option<Self> {
        let is_among = |words: &[&str]| words.iter().any(|known| known.eq_ignore_ascii_case(word));
        if is_among(&["all", "everyone", "channel", "todos", "canal"]) {
            Some(Self::All)
        } else {
            is_among(&["here", "aqui"]).then_some(Self::Here)
        }
    }
}

/// Returns the user with a name.
pub(crate) type Find<'a> = &'a mut dyn FnMut(&str) -> Option<String>;

/// Looks up the names in one message.
pub(crate) struct Names<'a> {
    find: Find<'a>,
    lookups: usize,
    bytes: usize,
    /// Whether the text is inside a quote.
    pub(crate) is_quoted: bool,
    /// Whether `:name:` stays as it was typed.
    pub(crate) keeps_shortcodes: bool,
    /// The word after each `@` that named nobody.
    pub(crate) unknown: Vec<String>,
}

impl<'a> Names<'a> {
    pub(crate) fn new(find: Find<'a>) -> Self {
        Self { find, lookups: 0, bytes: 0, is_quoted: false, keeps_shortcodes: false, unknown: Vec::new() }
    }

    /// Returns the user that the at sign at `sign` mentions, and where the name ends. The mention before it ended at `previous`.
    pub(crate) fn mention(
        &mut self,
        text: &str,
        sign: Range<usize>,
        previous: usize,
    ) -> Option<(String, usize)> {
        // `@ana/@bia` are two people, but `example.org/@ana` is a path.
        let is_next = previous > 0 && &text[previous..sign.start] == "/";
        if !is_next && text[..sign.start].ends_with(|c| is_word_letter(c) || "/\\@_".contains(c))
            || self.is_exhausted()
        {
            return None;
        }
        let rest = &text[sign.end..];
        let mut names = candidates(rest);
        // Who quotes a call to everybody does not repeat it.
        names.retain(|name| !self.is_quoted || Crowd::of(name).is_none());
        // All candidates count, so that a client that knows fewer names stops at the same `@` as the servidor.
        self.lookups += names.len();
        self.bytes += names.iter().map(|name| name.len()).sum::<usize>();
        if self.is_exhausted() {
            return None;
        }
        let found = names.iter().rev().find_map(|name| Some(((self.find)(name)?, sign.end + name.len())));
        // `@10:30` is not meant as a mention, but `@"Ana Lima"` and `@**Ana Lima**` of other chats are.
        let marked = rest.strip_prefix(['"', '“', '*']).map(|rest| rest.trim_start_matches('*'));
        let names = marked.map_or(names, candidates);
        // The shortest candidate of `@front-end` ends in its hyphen.
        let word = names.iter().find(|name| !name.ends_with('-')).or(names.first()).copied();
        if let Some(word) = word.filter(|word| found.is_none() && word.starts_with(char::is_alphabetic)) {
            self.unknown.push(word.to_owned());
        }
        found
    }

    const fn is_exhausted(&self) -> bool {
        self.lookups > LOOKUPS || self.bytes > LOOKUP_BYTES
    }
}

/// The beginnings of a text that could be a name, shortest first.
fn candidates(text: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut letters = 0;
    for (start, word) in text.split_word_bound_indices() {
        // A name has no colon, but Unicode counts `ana:oi` as one word.
        let before_colon = word.split(':').next().unwrap_or_default();
        let end = start + before_colon.len();
        let rest = &text[end..];
        letters += before_colon.graphemes(true).take(NAME_LETTERS + 1).count();
        if before_colon.is_empty() || letters > NAME_LETTERS || end > NAME_BYTES || names.len() >= CANDIDATES
        {
            break;
        }
        if word.starts_with(char::is_whitespace) {
            if start == 0 || word != " " || rest.starts_with('@') {
                break;
            }
            continue;
        }
        if let Some(owner) = before_colon.strip_suffix("'s").or_else(|| before_colon.strip_suffix("’s")) {
            names.push(&text[..start + owner.len()]);
        }
        // `@ana-maria`, `@ana@example.org` and the package `@ana/utils` are not Ana.
        if !rest.strip_prefix(['-', '@', '/']).is_some_and(|rest| rest.starts_with(is_word_letter)) {
            names.push(&text[..end]);
        }
        if rest.starts_with(':') {
            break;
        }
    }
    names
}
