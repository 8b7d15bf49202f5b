//! Writes Markdown for text that comes from other programs.
//!
//! There are no backslash escapes. A word whose `*`, `_`, `~` or backtick would be read as Markdown is written as code instead.

use std::ops::Range;

use crate::link::{addresses, is_safe, looks_like_address};
use crate::mask::{destination, mask};
use crate::mention::Names;
use crate::{Node, parse, time, tree};

/// The longest address of a link, in bytes. A longer one would leave no room for the message.
const ADDRESS_BYTES: usize = 4096;

/// Returns Markdown that shows a text as it is. Addresses, emoji, mentions and lists are still recognized.
pub fn plain(text: &str) -> String {
    let text = text.split('\n').map(without_block_marker).collect::<Vec<_>>().join("\n");
    let protected = as_code(&text, |word| has_mark(word) || word.contains("]("));
    simplest(text, protected)
}

/// Writes every word as code that has a mark which may begin or end emphasis or code.
pub fn protect(text: &str) -> String {
    as_code(text, has_mark)
}

/// Returns `simple` if it shows the same characters as `safe`, and otherwise `safe`.
pub fn simplest(simple: String, safe: String) -> String {
    // Verbatim lines need no protection, and would show it.
    let meant = || characters(&tree::markdown(&safe, &mut Names::new(&mut |_| None)));
    let is_right = |seen: String| seen == shown(&safe) || safe.contains('\n') && seen == meant();
    if simple == safe || is_right(shown(&simple)) { simple } else { safe }
}

/// Puts a line of Markdown between marks such as `**`, unless they would show.
pub fn emphasis(mark: &str, line: &str) -> String {
    simplest(format!("{mark}{line}{mark}"), line.to_owned())
}

/// Returns code within a line.
pub fn code(text: &str) -> String {
    let fence = backticks_around(text, 1);
    let padding = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{fence}{padding}{text}{padding}{fence}")
}

/// Returns lines of code. `language` may be empty.
pub fn code_block(text: &str, language: &str) -> String {
    let fence = backticks_around(text, 3);
    format!("{fence}{language}\n{text}\n{fence}")
}

/// Returns a link whose label is a line of Markdown, or `None` if no link may lead to the address.
///
/// A label must not look like another address. So the link ends before the first word that does, such as a host in an alert's title.
pub fn link(label: &str, address: &str) -> Option<String> {
    let href = href(address)?;
    let label =
        if fits_brackets(label) { label.to_owned() } else { label.replace('[', "(").replace(']', ")") };
    let whole = format!("[{label}]({href})");
    let Some(word) = words(&label).find(|word| looks_like_address(&label[word.clone()])) else {
        return Some(whole);
    };
    let head = &label[..word.start];
    let open_bracket = head.rfind(['(', '[']).filter(|at| !head[*at..].contains([')', ']']));
    let (head, tail) = label.split_at(head[..open_bracket.unwrap_or(head.len())].trim_end().len());
    let split = format!("[{head}]({href}){tail}");
    Some(if shown(&split) == shown(&label) { split } else { whole })
}

/// Returns a link that shows its address, for the place between two texts, or `None` if no link may lead there.
pub fn address(before: &str, address: &str, after: &str) -> Option<String> {
    let href = href(address)?;
    let before: String = before.chars().next_back().into_iter().collect();
    let after: String = after.chars().take(8).collect();
    let place = before.len()..before.len() + href.len();
    let is_found = addresses(&format!("{before}{href}{after}")).any(|found| found.range == place);
    Some(if is_found { href } else { format!("[]({href})") })
}

/// Encodes the characters that would end an address.
fn href(address: &str) -> Option<String> {
    let mut href = address.trim().replace(' ', "%20").replace('`', "%60");
    if destination(&format!("{href})"), 0) != Some(0..href.len()) {
        href = href.replace('(', "%28").replace(')', "%29");
    }
    (href.len() <= ADDRESS_BYTES && is_safe(&href)).then_some(href)
}

/// Whether a label has balanced brackets, and no link.
fn fits_brackets(label: &str) -> bool {
    let depth = label.bytes().try_fold(0_usize, |depth, byte| match byte {
        b'[' => Some(depth + 1),
        b']' => depth.checked_sub(1),
        _ => Some(depth),
    });
    depth == Some(0) && mask(label).destinations.is_empty()
}

/// After a no-break space, `#` and `>` begin no heading and no quote.
fn without_block_marker(line: &str) -> String {
    let content = line.trim_start();
    let rest = content.trim_start_matches(['#', '>']);
    match rest.strip_prefix([' ', '\t']).filter(|_| rest.len() < content.len()) {
        Some(text) => format!("{}\u{a0}{text}", &line[..line.len() - rest.len()]),
        None => line.to_owned(),
    }
}

/// Whether a masked word has a mark. Between spaces, only backticks mean something.
fn has_mark(word: &str) -> bool {
    word.contains('`') || word.contains(['*', '_', '~']) && !matches!(word, "*" | "**" | "***" | "_" | "~~")
}

/// Writes the words as code whose masked form is `special`.
fn as_code(text: &str, special: impl Fn(&str) -> bool) -> String {
    let masked = mask(text).text;
    let (mut written, mut done) = (String::new(), 0);
    // A time must stay whole, also if a mark touches it.
    let mut outside_times = text.to_owned();
    for (range, _) in time::all_in(text) {
        outside_times.replace_range(range.clone(), &" ".repeat(range.len()));
    }
    for word in words(&outside_times).filter(|word| !word.is_empty() && special(&masked[word.clone()])) {
        written.extend([&text[done..word.start], &code(&text[word.clone()])]);
        done = word.end;
    }
    written + &text[done..]
}

fn words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    text.split_inclusive(char::is_whitespace).map(move |word| {
        let start = end;
        end += word.len();
        start..start + word.trim_end().len()
    })
}

fn backticks_around(text: &str, least: usize) -> String {
    let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    "`".repeat(least.max(longest + 1))
}

/// The characters that a reader sees, without whitespace.
fn shown(markdown: &str) -> String {
    characters(&parse(markdown, |_| None))
}

fn characters(nodes: &[Node]) -> String {
    let mut text: String = nodes.iter().map(Node::plain).collect();
    text.retain(|c| !c.is_whitespace());
    text
}
