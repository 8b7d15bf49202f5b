//! Short texts, and the slots that stand for names until the importer has chosen them.

use std::collections::HashSet;

use papo_slack::history::printable;
use serde_json::Value;

use crate::{Contents, Naming, PersonId, secrets};

/// Stands on both sides of a slot. Unicode reserves it for use inside programs, and [`clean`] takes it out of texts.
const SLOT: char = '\u{fdd0}';
const LABEL_BYTES: usize = 512;

/// Stands for the name of a person (`@`) or a conversation (`#`), without that sign.
pub(crate) fn slot(sign: char, position: usize) -> String {
    format!("{SLOT}{}{position}{SLOT}", if sign == '@' { 'p' } else { 'c' })
}

/// Puts the names into their slots.
pub(crate) fn fill(text: String, naming: &Naming) -> String {
    if !text.contains(SLOT) {
        return text;
    }
    let (mut filled, mut parts) = (String::new(), text.split(SLOT).peekable());
    while let Some(before) = parts.next() {
        filled += before;
        let Some((kind, position)) = parts.next().and_then(|it| it.split_at_checked(1)) else { continue };
        // A mention in Slack may touch a word, but ours would become a part of it.
        let is_next = before == "/@" && filled.len() > before.len();
        if !is_next && filled.strip_suffix('@').is_some_and(ends_in_word) {
            filled.insert(filled.len() - 1, ' ');
        }
        let (names, joiners) =
            if kind == "p" { (&naming.people, "-_./@") } else { (&naming.conversations, "-_.") };
        filled += position.parse().ok().and_then(|at: usize| names.get(at)).map_or("", String::as_str);
        let after = parts.peek().map(|it| it.strip_prefix(|c| joiners.contains(c)).unwrap_or(it));
        filled.extend(after.filter(|it| it.starts_with(char::is_alphanumeric)).map(|_| ' '));
    }
    filled
}

/// An underscore that follows no letter begins an emphasis.
fn ends_in_word(text: &str) -> bool {
    text.ends_with(['/', '\\', '@']) || text.trim_end_matches('_').ends_with(char::is_alphanumeric)
}

/// The kind and the position of each slot.
fn slots(text: &str) -> impl Iterator<Item = (&str, usize)> {
    let slots = text.split(SLOT).skip(1).step_by(2).filter_map(|slot| slot.split_at_checked(1));
    slots.filter_map(|(kind, position)| Some((kind, position.parse().ok()?)))
}

/// The people in a text's slots, each once.
pub(crate) fn mentioned(text: &str) -> Vec<PersonId> {
    let mut seen = HashSet::new();
    slots(text)
        .filter(|(kind, person)| *kind == "p" && seen.insert(*person))
        .map(|(_, person)| person)
        .collect()
}

/// Whether all whom a text mentions have the same names here as in the export.
pub(crate) fn keeps_names(text: &str, contents: &Contents, naming: &Naming) -> bool {
    slots(text).all(|(kind, at)| match kind {
        "p" => naming.people.get(at) == contents.people.get(at).map(|person| &person.name),
        _ => naming.conversations.get(at) == contents.conversations.get(at).map(|channel| &channel.name),
    })
}

/// Takes the control characters out of all texts in a value. Returns whether there were any.
pub(crate) fn clean(value: &mut Value) -> bool {
    let is_odd = |c: char| c == SLOT || c.is_control() && !matches!(c, '\n' | '\r' | '\t');
    match value {
        Value::String(text) if text.contains(is_odd) => {
            *text = printable(text).replace(SLOT, "");
            true
        }
        Value::Array(items) => items.iter_mut().fold(false, |any, it| any | clean(it)),
        Value::Object(fields) => fields.values_mut().fold(false, |any, it| any | clean(it)),
        _ => false,
    }
}

/// A name or a path as one short line that is safe to store and to print.
pub(crate) fn label(text: &str) -> String {
    line(text, LABEL_BYTES)
}

/// The first [`label`] that is not empty.
pub(crate) fn first_label<const N: usize>(values: [&Value; N]) -> Option<String> {
    values
        .into_iter()
        .map(crate::json::string)
        .filter(|it| !it.is_empty())
        .map(|it| label(&it))
        .find(|it| !it.is_empty())
}

/// Joins a channel's descriptions.
pub(crate) fn subject(parts: impl IntoIterator<Item = String>) -> Option<String> {
    let mut parts: Vec<_> = parts.into_iter().map(|it| line(&it, 4096)).filter(|it| !it.is_empty()).collect();
    parts.dedup();
    (!parts.is_empty()).then(|| parts.join(" · "))
}

fn line(text: &str, most: usize) -> String {
    let text = printable(&text[..text.floor_char_boundary(most)]).replace(SLOT, "");
    let mut line = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    secrets::remove(&mut line);
    line
}
