//! Which at signs of a hook's message call people. Strangers write the titles and comments that tools pass on, so most do not.
//!
//! Only the whole message shows what is a mention, but only its parts know where a sign came from. So the parts carry tags, which are
//! Unicode's noncharacters, until [`finish`] removes them.

use std::collections::BTreeSet;

use papo_markup::{AT_SIGNS, MAX_MENTIONS, OMISSION, Piece, ends, mentions, shorten, silence, split};
use papo_protocol::layout::Formatted;
use papo_protocol::wire::limits::{MESSAGE_BYTES, NAME_BYTES};
use serde_json::Value;

use crate::angle::{Angle, replace_angles};
use crate::fields::Origin::Hook;
use crate::fields::TEXT_BYTES;
use crate::rich_text;

/// Before `<@ana>` or `<!here>`. Where the brackets stay, as in plain text, no at sign follows the tag.
pub(crate) const CALL: char = '\u{fdd0}';
/// Before other brackets with a label.
const LABEL: char = '\u{fdd1}';
/// After both.
const END: char = '\u{fdd2}';
/// Before and after the text in which a plain `@name` calls.
const OPEN: char = '\u{fdd3}';
const TAGS: [char; 4] = [CALL, LABEL, END, OPEN];
/// Enough for thousands of calls, of which only [`MAX_MENTIONS`] count.
const COLLECTED_BYTES: usize = 128 << 10;

/// Tags the angle brackets in a text of the sender, who cannot write tags.
pub(crate) fn tag(text: &str) -> String {
    replace_angles(&text.replace(TAGS, ""), |_, inner| {
        if is_call(inner) {
            return Some(call(&format!("<{inner}>")));
        }
        inner.split_once('|')?.1.contains(AT_SIGNS).then(|| format!("{LABEL}<{inner}>{END}"))
    })
}

pub(crate) fn call(mention: &str) -> String {
    format!("{CALL}{mention}{END}")
}

/// Lets the plain names in Markdown call.
pub(crate) fn allow(markdown: &str) -> String {
    if markdown.is_empty() { String::new() } else { format!("{OPEN}{markdown}{OPEN}") }
}

pub(crate) fn without_tags(part: &str) -> String {
    part.replace(TAGS, "")
}

/// The bytes of a part without its tags.
pub(crate) fn length(part: &str) -> usize {
    part.split(TAGS).map(str::len).sum()
}

/// Adds the calls in a formatted text, or in attachments or blocks, without converting them: the end of a long payload is never converted.
pub(crate) fn collect(value: &Value, calls: &mut String) {
    match (value, value["type"].as_str()) {
        (Value::String(text), _) => {
            for piece in outside_code(text) {
                replace_angles(piece, |angle, inner| {
                    if let (Angle::Text(mention), true) =
                        (angle, is_call(inner) && calls.len() < COLLECTED_BYTES)
                    {
                        calls.push_str(&call(&Hook.text(&mention.into())));
                    }
                    None
                });
            }
        }
        (Value::Array(items), _) => items.iter().for_each(|item| collect(item, calls)),
        (_, kind) if kind == Some("rich_text_preformatted") || value["style"]["code"] == true => {}
        (_, Some("user" | "usergroup" | "broadcast")) => calls.push_str(&rich_text::words(Hook, value)),
        (Value::Object(fields), kind)
            if kind.is_none_or(|it| {
                it.starts_with("rich_text") || ["section", "context", "mrkdwn", "markdown"].contains(&it)
            }) =>
        {
            let keys = ["pretext", "text", "blocks", "elements", "fields", "footer"];
            // Any other object is shown as code.
            let value = fields.get("value").filter(|it| !it.is_object() || it["type"] == "mrkdwn");
            keys.iter().filter_map(|key| fields.get(*key)).chain(value).for_each(|part| collect(part, calls));
        }
        _ => {}
    }
}

/// Code ends with as many backticks as it began with, so the single ones of a log do not end its fence.
fn outside_code(text: &str) -> impl Iterator<Item = &str> {
    let (mut opening, mut run) = (0, 0);
    text.split('`').filter(move |piece| {
        if !piece.is_empty() {
            opening = match opening {
                0 => run,
                _ if run == opening => 0,
                _ => opening,
            };
            run = 0;
        }
        run += 1;
        opening == 0
    })
}

fn is_call(inner: &str) -> bool {
    inner.starts_with(['@', '!']) && !inner.starts_with("!date")
}

/// Returns the text of the message. `unseen` is not shown, but its brackets call too.
pub(crate) fn finish(markdown: &str, unseen: &str) -> String {
    finish_by(markdown, unseen, |markdown| untagged(markdown, MESSAGE_BYTES))
}

/// The same, but a text that is too long loses its middle instead of its end.
pub(crate) fn finish_with_both_ends(markdown: &str, unseen: &str) -> String {
    finish_by(markdown, unseen, |markdown| {
        let (text, calls) = find_calls(markdown);
        let gap = format!("\n\n{OMISSION}\n\n");
        let Some([first, last]) = ends(&text, MESSAGE_BYTES - gap.len()) else {
            return silence(&text, &calls, MESSAGE_BYTES);
        };
        let beginning = first.of(&text) + &gap;
        let kept: Vec<_> =
            calls_in(&first, &calls, 0).chain(calls_in(&last, &calls, beginning.len())).collect();
        silence(&(beginning + &last.of(&text)), &kept, MESSAGE_BYTES)
    })
}

/// The offsets of the calls in a piece, once that stands at `start`.
fn calls_in(piece: &Piece, calls: &[usize], start: usize) -> impl Iterator<Item = usize> {
    let own = calls.iter().filter(|at| piece.range.contains(at));
    own.map(move |at| at - piece.range.start + piece.opening.len() + start)
}

fn finish_by(markdown: &str, unseen: &str, fit: impl Fn(&str) -> String) -> String {
    let text = fit(markdown);
    let names = all_called(markdown, unseen);
    if heard(&text, &names).len() == names.len() {
        return text;
    }
    fit(&with_calls(&names, markdown))
}

/// The same as several messages, of which only one calls each name. `done` has the names that earlier messages have called.
pub(crate) fn finish_in_parts(markdown: &str, unseen: &str, done: &mut BTreeSet<String>) -> Vec<String> {
    let names = all_called(markdown, unseen);
    let mut afterwards = done.clone();
    let parts = in_parts(markdown, &names, &mut afterwards);
    if names.iter().all(|name| afterwards.contains(*name)) {
        *done = afterwards;
        return parts;
    }
    let new: Vec<_> = names.iter().copied().filter(|name| !done.contains(*name)).collect();
    in_parts(&with_calls(&new, markdown), &names, done)
}

fn in_parts(markdown: &str, names: &[&str], done: &mut BTreeSet<String>) -> Vec<String> {
    let (text, calls) = find_calls(markdown);
    let text = shorten(&text, TEXT_BYTES);
    let mut parts = Vec::new();
    for piece in split(&text, MESSAGE_BYTES) {
        let is_repeated = |at: usize| name_at(&text, at, names).is_some_and(|name| done.contains(name));
        let new: Vec<_> =
            calls.iter().copied().filter(|at| piece.range.contains(at) && !is_repeated(*at)).collect();
        let own: Vec<_> = calls_in(&piece, &new, 0).collect();
        let part = silence(&piece.of(&text), &own, MESSAGE_BYTES);
        done.extend(heard(&part, names).into_iter().map(str::to_owned));
        parts.push(part);
    }
    parts
}

/// The longest of the names that follows the at sign there.
fn name_at<'a>(text: &str, at: usize, names: &[&'a str]) -> Option<&'a str> {
    let rest = text.get(at..)?.strip_prefix(AT_SIGNS)?;
    let is_whole = |after: &str| !after.starts_with(|letter: char| letter.is_ascii_alphanumeric());
    let matching = names.iter().copied().filter(|name| rest.strip_prefix(name).is_some_and(is_whole));
    matching.max_by_key(|name| name.len())
}

fn all_called<'a>(markdown: &'a str, unseen: &'a str) -> Vec<&'a str> {
    let mut names = Vec::new();
    for name in called(unseen).chain(called(markdown)) {
        if names.len() < MAX_MENTIONS && !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

fn heard<'a>(text: &str, names: &[&'a str]) -> Vec<&'a str> {
    mentions(text, |typed| names.iter().copied().find(|name| *name == typed))
}

/// A call that was cut off, or stands where it has no effect, is repeated at the top. That line may push others over the end, so it
/// has them all.
fn with_calls(names: &[&str], markdown: &str) -> String {
    let line: Vec<_> = names.iter().map(|name| call(&format!("@{name}"))).collect();
    format!("{}\n\n{markdown}", line.join(" "))
}

/// Returns one text of a layout.
pub(crate) fn formatted(markdown: &str) -> Formatted {
    let names: BTreeSet<_> = called(markdown).collect();
    Formatted {
        markdown: untagged(markdown, Formatted::MAX_BYTES),
        mentions: names.into_iter().take(MAX_MENTIONS).map(str::to_owned).collect(),
    }
}

/// A tag may have become code together with the word that it touches.
fn called(markdown: &str) -> impl Iterator<Item = &str> {
    let tagged = markdown.split(CALL).skip(1).filter_map(|rest| rest.split_once(END));
    let names = tagged.filter_map(|(mention, _)| mention.trim_matches('`').strip_prefix('@'));
    names.filter(|name| (1..=NAME_BYTES).contains(&name.len()))
}

fn untagged(markdown: &str, most: usize) -> String {
    let (text, calls) = find_calls(markdown);
    silence(&text, &calls, most)
}

/// Returns the text without its tags, and the offsets of the at signs that call.
fn find_calls(markdown: &str) -> (String, Vec<usize>) {
    let (mut text, mut calls) = (String::new(), Vec::new());
    let (mut is_open, mut is_bracketed, mut is_call) = (false, false, false);
    let is_word = |c: char| c.is_ascii_alphanumeric();
    for (at, c) in markdown.char_indices() {
        let rest = &markdown[at + c.len_utf8()..];
        match c {
            OPEN => is_open = !is_open,
            LABEL => is_bracketed = true,
            // Without its brackets, a name needs spaces to set it apart.
            CALL => {
                (is_bracketed, is_call) = (true, rest.trim_start_matches('`').starts_with('@'));
                text.extend((is_call && text.ends_with(is_word)).then_some(' '));
            }
            END => {
                text.extend((is_call && rest.starts_with(is_word)).then_some(' '));
                (is_bracketed, is_call) = (false, false);
            }
            _ => {
                if AT_SIGNS.contains(&c) {
                    let is_first = markdown[..at].trim_end_matches('`').ends_with(CALL);
                    // A bracket that is still there was escaped by the sender.
                    let is_plain = is_open && !is_bracketed && !text.ends_with('<');
                    // A name may be an e-mail address.
                    let is_in_name = is_call && text.ends_with(is_word);
                    calls.extend((is_first || is_plain || is_in_name).then_some(text.len()));
                }
                text.push(c);
            }
        }
    }
    (text, calls)
}
