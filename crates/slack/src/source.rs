//! What a bot has sent in a message, as it is stored beside that message and as bots get it back.

use serde::{Deserialize, Serialize};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Map, Value};

use crate::elements::are_marks;
use crate::fields::Origin::Hook;

/// The most bytes of a message's metadata.
const METADATA_BYTES: usize = 16 << 10;

/// Lists stay JSON texts, because parsed ones take many times the memory.
type Json = Box<RawValue>;

/// The text, blocks, attachments and metadata of a message.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Source {
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    markdown_text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    blocks: Option<Json>,
    #[serde(skip_serializing_if = "Option::is_none")]
    attachments: Option<Json>,
    #[serde(skip_serializing_if = "Option::is_none")]
    metadata: Option<Json>,
    /// In a later part of a long message, the `ts` of the first. It is empty if that was not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    first_ts: Option<String>,
}

/// Why metadata is not stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadMetadata {
    /// It has more than 16 KiB.
    TooLarge,
    /// It is no JSON object.
    Format,
    /// It lacks `event_type` or `event_payload`.
    Schema,
}

/// Reads the argument `metadata`. An empty object stands for none.
///
/// # Errors
/// Returns why Slack would not store it.
pub fn metadata(arguments: &Map<String, Value>) -> Result<Option<Value>, BadMetadata> {
    let Some(given) = given(arguments, "metadata") else { return Ok(None) };
    let json = given.as_str().map_or_else(|| given.to_string(), str::to_owned);
    if json.len() > METADATA_BYTES {
        return Err(BadMetadata::TooLarge);
    }
    let keys: Map<String, Value> = serde_json::from_str(&json).map_err(|_| BadMetadata::Format)?;
    if keys.is_empty() {
        return Ok(None);
    }
    let metadata = Value::Object(keys);
    let is_valid = metadata["event_type"].is_string() && metadata["event_payload"].is_object();
    if is_valid { Ok(Some(metadata)) } else { Err(BadMetadata::Schema) }
}

/// Go's clients send an empty text for what is absent.
pub(crate) fn given<'a>(arguments: &'a Map<String, Value>, key: &str) -> Option<&'a Value> {
    arguments.get(key).filter(|value| !value.is_null() && *value != "")
}

impl Source {
    pub(crate) fn of(arguments: &Map<String, Value>) -> Self {
        let text = |key| Some(given(arguments, key)?.as_str()?.to_owned());
        let list = |key| {
            let items = Hook.items(given(arguments, key)?).as_slice();
            to_raw_value(items).ok().filter(|_| items.iter().any(Value::is_object))
        };
        Self {
            text: text("text"),
            markdown_text: text("markdown_text"),
            blocks: list("blocks"),
            attachments: list("attachments"),
            metadata: metadata(arguments).ok().flatten().and_then(|metadata| to_raw_value(&metadata).ok()),
            first_ts: None,
        }
    }

    /// Reads a stored one. A bot of Papo's own API may have stored any text, which counts as empty.
    pub fn parse(json: &str) -> Self {
        serde_json::from_str(json).unwrap_or_default()
    }

    /// The text to store. A text without blocks and attachments is left out, because the message itself has it.
    pub fn to_json(&self, first_ts: Option<&str>) -> String {
        let mut stored = Self { first_ts: first_ts.map(str::to_owned), ..self.clone() };
        if !self.has_lists() {
            stored.text = None;
            stored.markdown_text = None;
        }
        serde_json::to_string(&stored).unwrap_or_default()
    }

    pub(crate) const fn has_lists(&self) -> bool {
        self.blocks.is_some() || self.attachments.is_some()
    }

    /// Whether it has nothing but a text.
    pub const fn is_plain(&self) -> bool {
        !self.has_lists() && self.metadata.is_none()
    }

    pub(crate) fn without_summary(&self) -> Self {
        if self.blocks.is_some() { self.with_blocks_of(self) } else { self.clone() }
    }

    pub(crate) fn with_blocks_of(&self, other: &Self) -> Self {
        Self {
            blocks: other.blocks.clone(),
            attachments: other.attachments.clone(),
            metadata: self.metadata.clone(),
            ..Self::default()
        }
    }

    /// Adds its keys to a message for a bot, unless that is a later part.
    pub fn add_to(&self, message: &mut Value) {
        if self.first_ts.is_none() {
            self.add_to_pressed(message);
        }
    }

    /// The same for a message in which something was pressed. A later part then stands for the whole.
    pub fn add_to_pressed(&self, message: &mut Value) {
        // If the bot has sent no text, bots that listen for words get those of the blocks, as in Slack.
        let has_words =
            self.blocks.is_some() && message["text"].as_str().is_some_and(|text| !are_marks(text));
        let keeps_text = has_words && self.first_ts.is_none();
        let Some(keys) = message.as_object_mut() else { return };
        // Blocks that were made from the stored text would repeat the attachments.
        if self.has_lists() {
            keys.remove("blocks");
        }
        let is_textless = self.has_lists() && !keeps_text;
        let text = self.text.as_deref().or(self.markdown_text.as_deref()).or(is_textless.then_some(""));
        let ts = self.first_ts.as_deref().filter(|ts| !ts.is_empty());
        let own = [
            ("ts", ts.map(Value::from)),
            ("text", text.map(Value::from)),
            ("blocks", parsed(self.blocks.as_deref())),
            ("attachments", parsed(self.attachments.as_deref())),
            ("metadata", parsed(self.metadata.as_deref())),
        ];
        keys.extend(own.into_iter().filter_map(|(key, value)| Some((key.to_owned(), value?))));
    }

    /// Adds what Slack keeps if an update leaves it out, and returns whether there was any. `shown` is the Markdown of the message.
    pub fn complete(&self, update: &mut Map<String, Value>, shown: Option<&str>) -> bool {
        let new = Self::of(update);
        let mut kept = vec![
            ("attachments", parsed(self.attachments.as_deref())),
            ("metadata", parsed(self.metadata.as_deref())),
        ];
        let has_text = ["text", "markdown_text"].iter().any(|key| given(update, key).is_some());
        if !has_text && new.blocks.is_none() {
            kept.push(("blocks", parsed(self.blocks.as_deref())));
            // An empty text removes the text.
            if update.get("text").is_none_or(Value::is_null) {
                let markdown = if self.has_lists() { self.markdown_text.as_deref() } else { shown };
                kept.push(("text", self.text.as_deref().map(Value::from)));
                kept.push(("markdown_text", markdown.map(Value::from)));
            }
        }
        kept.retain(|(key, value)| value.is_some() && given(update, key).is_none());
        let has_kept = !kept.is_empty();
        update.extend(kept.into_iter().map(|(key, value)| (key.to_owned(), value.into())));
        has_kept
    }

    /// What remains of it when its message is replaced at a `response_url`.
    #[must_use]
    pub fn only_metadata(&self) -> Self {
        self.with_blocks_of(&Self::default())
    }
}

fn parsed(json: Option<&RawValue>) -> Option<Value> {
    serde_json::from_str(json?.get()).ok()
}
