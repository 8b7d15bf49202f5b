//! Reads the fields of a payload whatever their types, and joins what they become.

use papo_markup::{OMISSION, write};
use serde_json::Value;

use crate::calls;
use crate::history::MARKDOWN_BYTES;
use crate::mrkdwn::Dialect;

/// The most bytes of all parts of a message. The 40,000 characters that Slack takes fit in any script.
pub(crate) const LONG_BYTES: usize = 128 << 10;
/// The most bytes that are read of one text. It may shrink when entities are decoded.
pub(crate) const TEXT_BYTES: usize = LONG_BYTES + LONG_BYTES / 4;
/// The most items that are read of one list. Slack allows a hundred.
pub(crate) const ITEMS: usize = 2048;

/// Where a payload is from: a hook, whose text is shortened, or the history of a chat.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    Hook,
    Slack,
    Mattermost,
}

impl Origin {
    pub(crate) const fn dialect(self) -> Dialect {
        match self {
            Self::Hook => Dialect::Unknown,
            Self::Slack => Dialect::Typed,
            Self::Mattermost => Dialect::Markdown,
        }
    }

    fn limit(self, of_hooks: usize) -> usize {
        if self == Self::Hook { of_hooks } else { MARKDOWN_BYTES }
    }

    /// Returns a string, a number or a boolean as text without control characters, and anything else as an empty text.
    pub(crate) fn text(self, value: &Value) -> String {
        match value {
            Value::String(text) if self == Self::Hook => calls::tag(&printable(text, TEXT_BYTES)),
            Value::String(text) => printable(text, MARKDOWN_BYTES),
            Value::Number(_) | Value::Bool(_) => value.to_string(),
            _ => String::new(),
        }
    }

    /// Returns a text that carries the message. Where a hook has a list or an object instead, that is shown too.
    pub(crate) fn content(self, value: &Value) -> String {
        match value {
            _ if self != Self::Hook => self.text(value),
            Value::Array(_) => self.join(self.items(value).map(|it| self.content(it)), "\n"),
            Value::Object(_) if value["type"] == "mrkdwn" => self.text(&value["text"]),
            Value::Object(fields) if !fields.is_empty() => write::code(&self.text(&value.to_string().into())),
            _ => self.text(value),
        }
    }

    /// Returns the items of a list. A single value counts as a list of one.
    pub(crate) fn items(self, value: &Value) -> std::slice::Iter<'_, Value> {
        match value {
            Value::Array(items) => items[..items.len().min(self.limit(ITEMS))].iter(),
            Value::Null => [].iter(),
            _ => std::slice::from_ref(value).iter(),
        }
    }

    /// Joins the parts that are not blank. It stops reading them once the message is too long anyway.
    pub(crate) fn join(self, parts: impl IntoIterator<Item = String>, separator: &str) -> String {
        self.until_full(parts.into_iter().filter(|part| !part.trim().is_empty())).join(separator)
    }

    pub(crate) fn paragraphs(self, parts: impl IntoIterator<Item = String>) -> String {
        self.join(parts, "\n\n")
    }

    /// Joins parts as the lines of one paragraph, unless one of them has several, or would change the meaning of another.
    pub(crate) fn lines(self, parts: impl IntoIterator<Item = String>) -> String {
        let parts = self.until_full(parts.into_iter().filter(|part| !part.trim().is_empty()));
        let apart = parts.join("\n\n");
        if parts.iter().any(|part| part.contains('\n')) {
            apart
        } else {
            write::simplest(parts.join("\n"), apart)
        }
    }

    /// Collects parts until they are longer than any message.
    pub(crate) fn until_full(self, parts: impl Iterator<Item = String>) -> Vec<String> {
        let mut length = 0;
        let has_room = |part: &String| {
            let before = length;
            length += if self == Self::Hook { calls::length(part) } else { part.len() };
            before <= self.limit(LONG_BYTES)
        };
        parts.take_while(has_room).collect()
    }
}

/// Drops control characters and the escape sequences of terminals, and ends every line with `\n`.
pub(crate) fn printable(text: &str, most: usize) -> String {
    let mut printable = String::with_capacity(text.len().min(most));
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        if printable.len() > most {
            return format!("{printable}\n\n{OMISSION}");
        }
        match c {
            '\r' if chars.peek() == Some(&'\n') => {}
            '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => printable.push('\n'),
            // A title or a hyperlink, which ends with a bell or with the next escape.
            '\u{1b}' if chars.next_if_eq(&']').is_some() => {
                while chars.next_if(|c| !c.is_control()).is_some() {}
            }
            // A colour or a movement.
            '\u{1b}' => {
                let last_parameter = if chars.next_if_eq(&'[').is_some() { '?' } else { '/' };
                while chars.next_if(|c| ('!'..=last_parameter).contains(c)).is_some() {}
                chars.next_if(char::is_ascii_graphic);
            }
            _ if c.is_control() && c != '\t' => {}
            _ => printable.push(c),
        }
    }
    printable
}

/// Returns a text as one printable line of at most so many characters.
pub fn one_line(text: &str, most: usize) -> String {
    let line = printable(text, usize::MAX).split_whitespace().collect::<Vec<_>>().join(" ");
    if line.chars().count() <= most { line } else { line.chars().take(most - 1).chain(['…']).collect() }
}
