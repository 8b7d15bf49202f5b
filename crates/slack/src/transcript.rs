//! Writes the content of a payload as plain text, as it was sent. It builds no values, so it needs no limits.

use std::fmt::{self, Display, Write};

use serde::Deserializer;
use serde::de::{DeserializeSeed, IgnoredAny, MapAccess, SeqAccess, Visitor};

/// The keys whose values are written without them.
const TEXTS: [&str; 3] = ["text", "markdown_text", "initial_comment"];
/// The keys that only say how something looks.
const LOOKS: [&str; 4] = ["type", "color", "mrkdwn", "link_names"];
/// The keys in which a sender keeps data for itself, which may be secret. So it does in a `value`, except in that of a field.
const HIDDEN: [&str; 5] = ["integration", "callback_id", "action_id", "block_id", "private_metadata"];

/// Returns a line for each value under the `keys` of a JSON object. A payload that has only a text gives exactly that text.
pub(crate) fn of(json: &str, keys: &[&str]) -> String {
    let mut text = String::new();
    let writer = Writer { text: &mut text, key: "", is_field: false, wanted: Some(keys) };
    // The ends of long lists were never parsed, and may be nested too deeply for that.
    if writer.deserialize(&mut serde_json::Deserializer::from_str(json)).is_ok() {
        text
    } else {
        json.to_owned()
    }
}

struct Writer<'a> {
    text: &'a mut String,
    /// The key of the value, or of its list.
    key: &'a str,
    /// Whether the value is a list of fields, or one of them.
    is_field: bool,
    /// The keys to write, if the value is an object in which senders also keep data of their own.
    wanted: Option<&'a [&'a str]>,
}

impl Writer<'_> {
    fn line<E>(self, value: impl Display) -> Result<(), E> {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        if !TEXTS.contains(&self.key) {
            self.text.extend([self.key, ": "]);
        }
        write!(self.text, "{value}").expect("writing to memory does not fail");
        Ok(())
    }
}

impl<'de> DeserializeSeed<'de> for Writer<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<(), D::Error> {
        parser.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Writer<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, value: bool) -> Result<(), E> {
        self.line(value)
    }

    fn visit_i64<E>(self, value: i64) -> Result<(), E> {
        self.line(value)
    }

    fn visit_u64<E>(self, value: u64) -> Result<(), E> {
        self.line(value)
    }

    fn visit_f64<E>(self, value: f64) -> Result<(), E> {
        self.line(value)
    }

    fn visit_str<E>(self, value: &str) -> Result<(), E> {
        // Forms have these lists as texts.
        if ["attachments", "blocks"].contains(&self.key) {
            let (mut text, mut parser) = (String::new(), serde_json::Deserializer::from_str(value));
            let writer = Writer { text: &mut text, key: "text", is_field: false, wanted: None };
            if writer.deserialize(&mut parser).and_then(|()| parser.end()).is_ok() {
                return Writer { key: "text", ..self }.line(text);
            }
        }
        if value.is_empty() { Ok(()) } else { self.line(value) }
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        // A long key would be repeated for each item.
        let mut key = self.key;
        while list
            .next_element_seed(Writer { text: self.text, key, is_field: self.is_field, wanted: None })?
            .is_some()
        {
            key = TEXTS[0];
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
        while let Some(key) = object.next_key::<String>()? {
            let key = key.to_ascii_lowercase();
            let is_hidden = HIDDEN.contains(&&*key) || key == "value" && !self.is_field;
            if is_hidden
                || LOOKS.contains(&&*key)
                || self.wanted.is_some_and(|wanted| !wanted.contains(&&*key))
            {
                object.next_value::<IgnoredAny>()?;
                continue;
            }
            let wanted = (self.wanted.is_some() && key == "props").then_some(&["attachments", "card"][..]);
            object.next_value_seed(Writer {
                text: self.text,
                key: &key,
                is_field: key == "fields",
                wanted,
            })?;
        }
        Ok(())
    }
}
