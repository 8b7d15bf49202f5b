//! Hides from the Markdown parser the characters that have no meaning in a chat.
//!
//! `pulldown-cmark` cannot turn off parts of CommonMark. So it reads a copy of the text in which those characters are
//! replaced, byte for byte. Its offsets also fit the original, and all text in the tree comes from the original.

use std::ops::Range;

use unicode_properties::{GeneralCategoryGroup, UnicodeGeneralCategory};

use crate::{is_word_letter, link};

/// Punctuation that means nothing in Markdown.
const INERT: u8 = b',';
/// The most bytes of an emphasis that is checked for being mere punctuation. Nested ones would otherwise take quadratic time.
const PATTERN_BYTES: usize = 256;
/// The ASCII characters after which emphasis may begin.
const BEFORE_OPENING: &str = "([{\"'*_~";

/// The copy of a text that the parser reads.
pub(crate) struct Masked {
    pub(crate) text: String,
    /// The addresses of `[label](address)`, in order.
    pub(crate) destinations: Vec<Range<usize>>,
}

pub(crate) fn mask(text: &str) -> Masked {
    let mut bytes = text.as_bytes().to_vec();
    let destinations: Vec<_> =
        text.match_indices("](").filter_map(|(at, _)| destination(text, at + 2)).collect();
    for range in link::addresses(text).map(|address| address.range).chain(destinations.iter().cloned()) {
        bytes[range].iter_mut().filter(|byte| byte.is_ascii_punctuation()).for_each(|byte| *byte = b'x');
    }
    mask_lines(text, &mut bytes);
    let (mut at, mut strike_end) = (0, None);
    while let Some(&byte) = bytes.get(at) {
        let (previous, next) = (at.checked_sub(1).map(|at| bytes[at]), bytes.get(at + 1));
        let mut end = at + 1;
        let hide = match byte {
            b'\\' | b'&' | b'<' | b'!' | b'+' => true,
            b'>' => next.is_some_and(|next| !next.is_ascii_whitespace()),
            b':' => previous == Some(b']'),
            b'(' => {
                previous == Some(b']')
                    && destinations.binary_search_by_key(&end, |range| range.start).is_err()
            }
            b'~' if strike_end == Some(at) => false,
            b'~' if next != Some(&b'~') => {
                strike_end = end_of_strike(text, at);
                strike_end.is_none()
            }
            b'*' | b'_' | b'~' => {
                end = at + bytes[at..].iter().take_while(|other| **other == byte).count();
                !is_delimiter(text, at..end)
            }
            b'\r' => next != Some(&b'\n'),
            b'\n' | b'\t' => false,
            _ => byte.is_ascii_control(),
        };
        if hide {
            bytes[at..end].fill(INERT);
        }
        at = end;
    }
    Masked { text: String::from_utf8(bytes).expect("only ASCII is replaced"), destinations }
}

/// The address from `start` to the closing parenthesis, if a link may lead there.
pub(crate) fn destination(text: &str, start: usize) -> Option<Range<usize>> {
    let mut depth = 0;
    for (at, byte) in text.bytes().enumerate().skip(start) {
        match byte {
            b'(' if depth < 3 => depth += 1,
            b')' if depth > 0 => depth -= 1,
            b')' => return link::is_safe(&text[start..at]).then_some(start..at),
            b'(' | b'`' | ..=b' ' => break,
            _ => {}
        }
    }
    None
}

/// Hides the first character of lines that only look like a list, a heading or a rule.
fn mask_lines(text: &str, bytes: &mut [u8]) {
    let is_added = |line: &&str| {
        line.strip_prefix('+')
            .is_some_and(|rest| rest.starts_with(|c: char| !c.is_ascii_digit() && c != '\n'))
    };
    let lines: Vec<_> = text.split_inclusive('\n').collect();
    let paragraphs = lines.chunk_by(|_, next| !next.starts_with(['\r', '\n']) && !next.starts_with("```"));
    let (mut end, mut after_blank) = (0, true);
    for (line, is_diff) in
        paragraphs.flat_map(|lines| lines.iter().zip(std::iter::repeat(lines.iter().any(is_added))))
    {
        end += line.len();
        let rest = line.trim_start_matches([' ', '\t', '>']);
        let content = rest.trim_ascii_end();
        let is_rule = after_blank && content.len() >= 3 && content.bytes().all(|byte| byte == b'-');
        let is_drawing = content.bytes().all(|byte| b"-=*_# \t".contains(&byte));
        let is_number = content.strip_suffix(['.', ')']).is_some_and(|digits| digits.parse::<u64>().is_ok());
        let hide = match content.as_bytes() {
            [] => false,
            [b'0', b'0'..=b'9', ..] => true,
            // A line of a crontab, and a banner.
            [b'*', b' ', b'*', b' ' | b'/', ..] => true,
            [b'#', .., b'#'] if content.trim_end_matches('#').ends_with(' ') => true,
            [b'-', ..] if is_diff => true,
            [b'#', ..] if line.starts_with([' ', '\t']) => true,
            _ => is_number || is_drawing && !is_rule,
        };
        if hide {
            bytes[end - rest.len()] = INERT;
        }
        after_blank = content.is_empty();
    }
}

/// Finds the partner of a single `~`, as in Slack's `~struck~`. Those in `~/a`, `~ana/b~` and `~5 to 10~` have none.
fn end_of_strike(text: &str, start: usize) -> Option<usize> {
    let (inner, rest) = text[start + 1..].split_once('~')?;
    let before = text[..start].chars().next_back().unwrap_or(' ');
    let word = inner.split(' ').next()?;
    let is_words = word.starts_with(|c: char| c.is_alphabetic() || "*_@".contains(c)) && !word.contains('/');
    let is_number = word == inner && word.starts_with(|c: char| c.is_ascii_digit() || "$€£".contains(c));
    let opens = (before.is_whitespace() || "(*_\"“".contains(before)) && (is_words || is_number);
    let closes = !inner.ends_with([' ', '\t', '/', '=', '('])
        && is_edge(rest.chars().next().unwrap_or(' '), ".,;:!?)*_\"");
    (opens && closes && !inner.contains('\n')).then_some(start + 1 + inner.len())
}

/// Whether a run of `*`, `_` or `~` may mean something. In `2*3*4`, `src/*/*.rs` and `__init__` it does not.
fn is_delimiter(text: &str, run: Range<usize>) -> bool {
    if !matches!(&text[run.clone()], "*" | "**" | "***" | "_" | "~~") {
        return false;
    }
    let before = text[..run.start].chars().next_back().unwrap_or(' ');
    let after = text[run.end..].chars().next().unwrap_or(' ');
    // `count(*)` and `'*'` are code.
    if matches!((before, after), ('(', ')') | ('[', ']') | ('"', '"') | ('\'', '\'')) {
        return false;
    }
    // So is the pattern in `-name '*test*'`.
    if run.len() == 1 && text[..run.start].strip_suffix('\'').is_some_and(|it| it.ends_with([' ', '=', '(']))
    {
        return false;
    }
    may_open(before, after) || may_close(before, after)
}

/// Whether what the parser took for emphasis is a pattern or a face, whose marks must stay. Only its pair shows that of a mark.
///
/// It is one if it holds mere punctuation, as `*:*` does, or begins with a single mark inside a word, as in `iam::*:role/*`.
pub(crate) fn is_pattern(text: &str, emphasis: Range<usize>, mark: &str) -> bool {
    let before = text[..emphasis.start].chars().next_back().unwrap_or(' ');
    if mark.len() == 1 && !is_edge(before, BEFORE_OPENING) {
        return true;
    }
    emphasis.len() <= PATTERN_BYTES && text[emphasis].chars().all(|c| c.is_whitespace() || is_punctuation(c))
}

/// A backtick begins code, which may be emphasized whatever it holds.
fn is_punctuation(c: char) -> bool {
    c != '`' && (c.is_ascii_punctuation() || c.general_category_group() == GeneralCategoryGroup::Punctuation)
}

/// Whether a mark between these characters is at the start of a word, where emphasis may begin.
pub fn may_open(before: char, after: char) -> bool {
    is_edge(before, BEFORE_OPENING) && !matches!(after, '/' | '.')
}

/// Whether a mark between these characters is at the end of a word, where emphasis may end.
pub fn may_close(before: char, after: char) -> bool {
    is_edge(after, ".,;:!?)]}\"'*_~-") && (before, after) != ('/', '.')
}

fn is_edge(c: char, marks: &str) -> bool {
    c.is_whitespace() || marks.contains(c) || !c.is_ascii() && !is_word_letter(c)
}
