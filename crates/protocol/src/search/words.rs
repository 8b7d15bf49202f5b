//! Splits texts into words, and folds their case, accents and width.
//!
//! Chinese, Japanese, Korean and Thai do not mark where a word ends. Each of their characters counts as a word, and what a
//! person types is searched as a phrase of them. Each emoji is a word too, and its `:shortcode:` is the same word.

use std::ops::Range;

use caseless::Caseless;
use unicode_normalization::UnicodeNormalization;
use unicode_properties::{GeneralCategory, GeneralCategoryGroup, UnicodeGeneralCategory};

/// A word with more parts, or with more changes between letters and digits, is a key or a hash.
const MAX_PARTS: usize = 12;
const MAX_DIGIT_EDGES: usize = 2;

/// The words of a text.
#[derive(Clone, Debug)]
pub struct Words {
    folded: String,
    bounds: Vec<Bounds>,
    /// How the last word began, while it can still grow.
    open: Option<Class>,
}

/// A word of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Word<'a> {
    /// The form in which it is compared. Never empty.
    pub folded: &'a str,
    /// Its bytes in the text.
    pub span: Range<usize>,
    /// Whether it directly follows another character of a script without spaces.
    pub is_joined: bool,
    is_simple: bool,
}

impl<'a> Word<'a> {
    /// What else a word of this text is found by. For `NullPointerException` that is each of its three parts, and
    /// `pointerexception`. Most words have none.
    pub fn parts(&self, text: &str) -> Vec<&'a str> {
        if self.is_simple {
            return Vec::new();
        }
        let joints = self.joints(text);
        let Some((_, earlier)) = joints.split_last() else { return Vec::new() };
        earlier.iter().map(|at| &self.folded[*at..]).chain(self.split(text)).collect()
    }

    /// Splits it where a capital or a number begins a new part.
    pub(super) fn split(&self, text: &str) -> Vec<&'a str> {
        let edges = [vec![0], self.joints(text), vec![self.folded.len()]].concat();
        edges.windows(2).map(|edges| &self.folded[edges[0]..edges[1]]).collect()
    }

    /// Where its further parts begin in the folded form.
    fn joints(&self, text: &str) -> Vec<usize> {
        let written = &text[self.span.clone()];
        let is_plain = !written.chars().skip(1).any(char::is_uppercase)
            && !written.bytes().any(|it| it.is_ascii_digit());
        if is_plain || written.starts_with(':') {
            return Vec::new();
        }
        let (mut joints, mut digit_edges) = (Vec::new(), 0);
        for (before, (at, c)) in written.chars().zip(written.char_indices().skip(1)) {
            // `HTTPServer` has two parts, and `URLs` has one.
            let begins_word = || {
                let rest = &written[at + c.len_utf8()..];
                rest.starts_with(char::is_lowercase) && rest != "s"
            };
            let is_digit_edge = before.is_ascii_digit() != c.is_ascii_digit();
            if is_digit_edge || c.is_uppercase() && (before.is_lowercase() || begins_word()) {
                digit_edges += usize::from(is_digit_edge);
                if joints.len() + 1 == MAX_PARTS || digit_edges > MAX_DIGIT_EDGES {
                    return Vec::new();
                }
                joints.push(if written.is_ascii() { at } else { Words::of(&written[..at]).folded.len() });
            }
        }
        joints.retain(|at| (1..self.folded.len()).contains(at) && self.folded.is_char_boundary(*at));
        joints.dedup();
        joints
    }
}

#[derive(Clone, Debug)]
struct Bounds {
    folded: Range<usize>,
    span: Range<usize>,
    is_joined: bool,
    /// Whether it is known to have no parts.
    is_simple: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Class {
    /// A letter or digit that forms a word with its neighbours.
    Letter,
    /// A character that is a word by itself.
    Single,
    /// A sign that changes the character before it, such as an Indic vowel.
    Mark,
    /// An accent, or something invisible.
    Ignored,
    Separator,
}

impl Words {
    /// Splits a text.
    pub fn of(text: &str) -> Self {
        let mut words = Self::with_room_for(text);
        let bytes = text.as_bytes();
        let (mut at, mut shortcode_end) = (0, 0);
        while at < bytes.len() {
            at = match bytes[at] {
                b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' => words.push_ascii(text, at),
                b':' => {
                    words.open = None;
                    // `main.rs:100:` and `a::b::c` have no shortcode.
                    if !text[shortcode_end..at].ends_with(|c: char| c.is_alphanumeric() || c == ':')
                        && let Some((emoji, length)) = shortcode(&text[at..])
                    {
                        shortcode_end = at + length;
                        emoji.chars().for_each(|c| words.fold(c, at..shortcode_end));
                        shortcode_end
                    } else {
                        at + 1
                    }
                }
                0..=0x7f => {
                    words.open = None;
                    at + 1
                }
                _ => {
                    let c = text[at..].chars().next().expect("a character begins here");
                    words.fold(c, at..at + c.len_utf8());
                    at + c.len_utf8()
                }
            };
        }
        words
    }

    /// Splits a text in which a `:shortcode:` is no emoji.
    pub(crate) fn as_written(text: &str) -> Self {
        let mut words = Self::with_room_for(text);
        text.char_indices().for_each(|(at, c)| words.fold(c, at..at + c.len_utf8()));
        words
    }

    fn with_room_for(text: &str) -> Self {
        let (folded, bounds) = (String::with_capacity(text.len()), Vec::with_capacity(text.len() / 4));
        Self { folded, bounds, open: None }
    }

    /// The word at this position.
    pub fn get(&self, position: usize) -> Option<Word<'_>> {
        self.bounds.get(position).map(|bounds| self.word(bounds))
    }

    /// The folded forms of all words, with nothing between them.
    pub(crate) fn folded(&self) -> &str {
        &self.folded
    }

    /// All words, in order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = Word<'_>> {
        self.bounds.iter().map(|bounds| self.word(bounds))
    }

    fn word(&self, bounds: &Bounds) -> Word<'_> {
        let Bounds { ref folded, ref span, is_joined, is_simple } = *bounds;
        Word {
            folded: &self.folded[folded.start..folded.end],
            span: span.start..span.end,
            is_joined,
            is_simple,
        }
    }

    /// Takes all ASCII letters and digits from `start` on at once, because most texts consist of those. Returns their end.
    fn push_ascii(&mut self, text: &str, start: usize) -> usize {
        let bytes = text.as_bytes();
        let folded_start = self.folded.len();
        let (mut end, mut digits, mut has_inner_capital) = (start, 0, false);
        while end < bytes.len() {
            let folded = match bytes[end] {
                small @ b'a'..=b'z' => small,
                capital @ b'A'..=b'Z' => {
                    has_inner_capital |= end > start;
                    capital.to_ascii_lowercase()
                }
                digit @ b'0'..=b'9' => {
                    digits += 1;
                    digit
                }
                _ => break,
            };
            self.folded.push(char::from(folded));
            end += 1;
        }
        let folded = folded_start..self.folded.len();
        if let Some(Class::Letter) = self.open
            && let Some(last) = self.bounds.last_mut()
        {
            (last.folded.end, last.span.end, last.is_simple) = (folded.end, end, false);
        } else {
            let is_simple = !has_inner_capital && (digits == 0 || digits == end - start);
            self.bounds.push(Bounds { folded, span: start..end, is_joined: false, is_simple });
            self.open = Some(Class::Letter);
        }
        end
    }

    fn fold(&mut self, c: char, span: Range<usize>) {
        fold_character(c, |c, class| self.push(c, class, span.clone()));
    }

    fn push(&mut self, c: char, class: Class, span: Range<usize>) {
        match (class, self.open, self.bounds.last_mut()) {
            (Class::Ignored, Some(_), Some(last)) => (last.span.end, last.is_simple) = (span.end, false),
            (Class::Mark, Some(_), Some(last)) | (Class::Letter, Some(Class::Letter), Some(last)) => {
                self.folded.push(c);
                (last.folded.end, last.span.end, last.is_simple) = (self.folded.len(), span.end, false);
            }
            (Class::Letter | Class::Single, open, _) => {
                let start = self.folded.len();
                self.folded.push(c);
                let is_joined = class == Class::Single && open == Some(Class::Single);
                self.bounds.push(Bounds {
                    folded: start..self.folded.len(),
                    span,
                    is_joined,
                    is_simple: false,
                });
                self.open = Some(class);
            }
            _ => self.open = None,
        }
    }
}

/// Folds the letters of a text as those of its [`Words`] are, and keeps the spaces and signs between them.
pub fn fold(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let mut folded = String::with_capacity(text.len());
    for c in text.chars() {
        fold_character(c, |c, class| folded.extend((class != Class::Ignored).then_some(c)));
    }
    folded
}

/// Whether a character of a [folded](fold) text is a space or a sign, and so belongs to no word.
pub(crate) fn is_separator(c: char) -> bool {
    class(c) == Class::Separator && !stands_alone(c)
}

fn fold_character(c: char, mut push: impl FnMut(char, Class)) {
    if c.is_ascii() {
        push(c.to_ascii_lowercase(), class(c));
    } else if stands_alone(c) {
        push(c, Class::Single);
    } else {
        for c in std::iter::once(c).nfkd().default_case_fold().flat_map(without_stroke) {
            push(c, class(c));
        }
    }
}

/// The emoji of the `:shortcode:` that the text begins with, and the length of that.
fn shortcode(text: &str) -> Option<(&'static str, usize)> {
    let (name, rest) = text.strip_prefix(':')?.split_once(':')?;
    let length = name.len() + 2;
    let emoji = papo_markup::emoji(&text[..length]).filter(|_| !rest.starts_with(char::is_alphanumeric))?;
    Some((emoji, length))
}

/// Symbols and lone Korean letters. Decomposed, `™` and `ㅠ` would become part of the word before them.
fn stands_alone(c: char) -> bool {
    matches!(c, '\u{3131}'..='\u{318e}')
        || matches!(c.general_category(), GeneralCategory::OtherSymbol | GeneralCategory::Unassigned)
}

/// Latin letters that people type without their stroke or ligature, although Unicode does not decompose them.
fn without_stroke(c: char) -> impl Iterator<Item = char> {
    let (first, second) = match c {
        'æ' => ('a', Some('e')),
        'œ' => ('o', Some('e')),
        'đ' => ('d', None),
        'ħ' => ('h', None),
        'ı' => ('i', None),
        'ł' => ('l', None),
        'ø' => ('o', None),
        c => (c, None),
    };
    std::iter::once(first).chain(second)
}

fn class(c: char) -> Class {
    match c {
        _ if c.is_ascii_alphanumeric() => Class::Letter,
        // Thai uses the zero width space between words.
        '\0'..='\x7f' | '\u{200b}' => Class::Separator,
        // Accents, Arabic's stretching line, variation selectors, the keycap, and skin tones.
        '\u{300}'..='\u{36f}'
        | '\u{640}'
        | '\u{1ab0}'..='\u{1aff}'
        | '\u{1dc0}'..='\u{1dff}'
        | '\u{20d0}'..='\u{20ff}'
        | '\u{fe00}'..='\u{fe0f}'
        | '\u{fe20}'..='\u{fe2f}'
        | '\u{1f3fb}'..='\u{1f3ff}'
        | '\u{e0100}'..='\u{e01ef}' => Class::Ignored,
        // The vowel and the last consonant of a Korean syllable.
        '\u{1160}'..='\u{11ff}' => Class::Mark,
        _ => match c.general_category_group() {
            // Hebrew and Arabic are mostly written without their vowel signs.
            GeneralCategoryGroup::Mark if matches!(c, '\u{590}'..='\u{6ff}') => Class::Ignored,
            GeneralCategoryGroup::Mark => Class::Mark,
            GeneralCategoryGroup::Letter | GeneralCategoryGroup::Number if lacks_spaces(c) => Class::Single,
            GeneralCategoryGroup::Letter | GeneralCategoryGroup::Number => Class::Letter,
            _ if c.general_category() == GeneralCategory::Format => Class::Ignored,
            _ => Class::Separator,
        },
    }
}

/// Thai, Lao, Burmese, Korean, Khmer, and the Chinese and Japanese scripts.
const fn lacks_spaces(c: char) -> bool {
    matches!(
        c,
        '\u{e00}'..='\u{eff}'
            | '\u{1000}'..='\u{109f}'
            | '\u{1100}'..='\u{115f}'
            | '\u{1780}'..='\u{17ff}'
            | '\u{3000}'..='\u{9fff}'
            | '\u{f900}'..='\u{faff}'
            | '\u{20000}'..='\u{3ffff}'
    )
}
