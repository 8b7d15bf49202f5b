//! Writes Markdown in which a stranger's text stays text.
//!
//! [`write::plain`] is not enough here, because it keeps addresses, emoji, mentions and lists.

use papo_markup::{AT_SIGNS, Node, shorten, write};

use crate::notice::TEXT_BYTES;

/// The most bytes of a name, such as a login, a branch or an alert's name.
pub(crate) const NAME_BYTES: usize = 120;
/// The most bytes of a title or a summary.
pub(crate) const TITLE_BYTES: usize = 260;
/// The most bytes of a link that must leave room for others.
const SHORT_LINK_BYTES: usize = 500;
/// The most bytes of lines that [`text`] keeps whole. The rest is for the quote marks that it may add.
pub(crate) const LINES_BYTES: usize = TEXT_BYTES - 100;
pub(crate) const SEPARATOR: &str = " · ";

/// Returns one line that shows the beginning of a text as it is, in `most` bytes and an ellipsis.
///
/// The Markdown has no escapes, so a word that could mean something is written as code.
pub(crate) fn plain(text: &str, most: usize) -> String {
    let mut line = String::new();
    for word in text.split(is_blank).filter(|word| !word.is_empty()) {
        let is_first = line.is_empty();
        if !is_first {
            line.push(' ');
        }
        let room = most.saturating_sub(line.len());
        let mut kept = &word[..word.floor_char_boundary(room)];
        let mut written = literal(kept, is_first);
        while written.len() > room {
            kept = &kept[..kept.floor_char_boundary(kept.len() * 3 / 4)];
            written = literal(kept, is_first);
        }
        line.push_str(&written);
        if kept.len() < word.len() {
            return line + "…";
        }
    }
    line
}

/// Returns a [`plain`] name.
pub(crate) fn name(text: &str) -> String {
    plain(text, NAME_BYTES)
}

/// Characters that change the direction of writing count as blank, because they would reorder the rest of the line.
fn is_blank(c: char) -> bool {
    c.is_whitespace() || c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

fn literal(word: &str, is_first: bool) -> String {
    if has_markup(word) || is_first && begins_block(word) { write::code(word) } else { word.to_owned() }
}

fn has_markup(word: &str) -> bool {
    let is_letter = |c: char| c.is_ascii_alphanumeric();
    let has_mark = word.char_indices().any(|(at, c)| match c {
        '*' | '~' | '`' => true,
        '_' => !(word[..at].ends_with(is_letter) && word[at + 1..].starts_with(is_letter)),
        // These begin an emoji and a time.
        ':' => !word[..at].ends_with(char::is_alphanumeric) && word[at + 1..].contains(':'),
        '<' => word[at + 1..].starts_with(|c: char| c.is_ascii_digit()),
        _ => AT_SIGNS.contains(&c),
    });
    has_mark || word.contains("](") || word.contains("://") || word.to_ascii_lowercase().contains("www.")
}

/// Whether a word would begin a heading, a quote, a list or a task at the start of a line or an item.
fn begins_block(word: &str) -> bool {
    let is_number = word.strip_suffix(['.', ')']).is_some_and(|digits| digits.parse::<u64>().is_ok());
    let is_marker = !word.is_empty() && word.chars().all(|c| "#>-+•[".contains(c));
    is_number || is_marker || word.eq_ignore_ascii_case("[x]")
}

/// Returns a link, or `None` unless the address is a valid one of HTTP. The label must not be a stranger's text.
pub(crate) fn link(label: &str, address: &str) -> Option<String> {
    let (scheme, _) = address.split_once("://")?;
    let is_http = scheme.eq_ignore_ascii_case("http") || scheme.eq_ignore_ascii_case("https");
    is_http.then(|| write::link(label, address))?
}

/// Returns a [`link`], or only its label if the address is invalid or long.
pub(crate) fn link_or_label(label: &str, address: &str) -> String {
    link(label, address).filter(|link| link.len() <= SHORT_LINK_BYTES).unwrap_or_else(|| label.to_owned())
}

/// Returns the bold beginning of a message: its state, and the Markdown that names its subject.
pub(crate) fn headline(state: &str, subject: &str) -> String {
    let line = if subject.is_empty() { state.to_owned() } else { format!("{state}: {subject}") };
    write::emphasis("**", &line)
}

/// Joins the pieces of a line that are not empty.
pub(crate) fn row(pieces: impl IntoIterator<Item = String>) -> String {
    join(pieces, SEPARATOR)
}

/// Joins the lines that are not empty into a text of at most [`TEXT_BYTES`].
pub(crate) fn text(lines: impl IntoIterator<Item = String>) -> String {
    let mut text = join(lines, "\n");
    // Lines that look like pasted output or a table lose their Markdown, and with it their protection. Quoted lines never do.
    let is_pasted = |node: &Node| matches!(node, Node::Verbatim { .. } | Node::Table { .. });
    if papo_markup::parse(&text, |_| None).iter().any(is_pasted) {
        text = join(text.lines().map(|line| format!("> {line}")), "\n");
    }
    shorten(&text, TEXT_BYTES)
}

fn join(pieces: impl IntoIterator<Item = String>, separator: &str) -> String {
    pieces.into_iter().filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join(separator)
}
