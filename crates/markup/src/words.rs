//! Finds links, mentions and shortcodes in text that has no Markdown left.

use crate::mention::{AT_SIGNS, Names, SILENCER};
use crate::node::{Node, push};
use crate::{between_colons, emoji, is_emoji_name, link};

/// Appends the nodes of a text.
pub(crate) fn append(nodes: &mut Vec<Node>, text: &str, names: &mut Names<'_>) {
    let mut done = 0;
    for address in link::addresses(text) {
        append_between_links(nodes, &text[done..address.range.start], Some(names));
        done = address.range.end;
        let shown = &text[address.range];
        push(
            nodes,
            address.href.map_or_else(|| Node::Text(shown.to_owned()), |href| link::bare(href, shown)),
        );
    }
    append_between_links(nodes, &text[done..], Some(names));
}

/// Appends the nodes of a text without looking for links. Without `names` it has no mentions either.
pub(crate) fn append_between_links(nodes: &mut Vec<Node>, text: &str, mut names: Option<&mut Names<'_>>) {
    let mut done = 0;
    let keeps_shortcodes = names.as_ref().is_some_and(|names| names.keeps_shortcodes);
    for (at, sign) in text.match_indices([AT_SIGNS[0], AT_SIGNS[1], ':', '<']) {
        let found = if at < done || sign == ":" && keeps_shortcodes {
            None
        } else if sign == "<" {
            crate::time::read(text, at)
        } else if sign == ":" {
            shortcodes(text, at).map(|(emoji, end)| (Node::Text(emoji), end))
        } else if let Some(before) = text[done..at].strip_suffix(SILENCER) {
            // Whoever copies the text gets no invisible character.
            push(nodes, Node::Text(before.to_owned()));
            done = at;
            None
        } else {
            let mention = names.as_mut().and_then(|names| names.mention(text, at..at + sign.len(), done));
            mention.map(|(user, end)| (Node::Mention { user, text: text[at..end].to_owned() }, end))
        };
        if let Some((node, end)) = found {
            push(nodes, Node::Text(text[done..at].to_owned()));
            push(nodes, node);
            done = end;
        }
    }
    push(nodes, Node::Text(text[done..].to_owned()));
}

/// Returns the emoji of the shortcodes at `start`, and where they end. They must stand alone: `main.rs:100:5` has none.
fn shortcodes(text: &str, start: usize) -> Option<(String, usize)> {
    let is_part =
        |c: char, marks: &str| c.is_alphanumeric() || c.is_ascii_punctuation() && !marks.contains(c);
    if text[..start].ends_with(|c| is_part(c, "(\"'")) {
        return None;
    }
    let (mut found, mut end) = (String::new(), start);
    while let Some((shown, length)) = shortcode(&text[end..]) {
        found.push_str(shown);
        end += length;
    }
    (end > start && !text[end..].starts_with(|c| is_part(c, ".,;!?)\"'"))).then_some((found, end))
}

/// Returns what the shortcode at the start of a text shows, and its length. That of a custom emoji stays, for clients to replace.
fn shortcode(text: &str) -> Option<(&str, usize)> {
    let end_of = |start: usize| Some(start + text[start..].strip_prefix(':')?.find(':')? + 2);
    let standard = |end: usize| Some((emoji(&text[..end])?, end));
    let end = end_of(0)?;
    let custom = || between_colons(&text[..end]).is_some_and(is_emoji_name).then(|| (&text[..end], end));
    end_of(end).and_then(standard).or_else(|| standard(end)).or_else(custom)
}
