//! The arguments of a method.

use std::collections::{BTreeSet, HashMap};
use std::str::FromStr;

use axum::body::Bytes;
use papo_protocol::{FileId, MAX_FILES, Prompt};
use papo_slack::{BadMetadata, IdNames, LongMessage, PayloadError};
use serde_json::Value;

use super::error::Error;
use super::ids;

pub(super) const FORM: &str = "application/x-www-form-urlencoded";
pub(super) const JSON: &str = "application/json";

/// The most items of a page, as in Slack.
const MAX_LIMIT: usize = 1000;

/// The arguments that make the content of a message.
const CONTENT: [&str; 6] = ["text", "markdown_text", "blocks", "attachments", "metadata", "chunks"];

/// What the methods need of the arguments. The parsed JSON is not kept, because it may be far larger than the body.
pub(super) struct Arguments {
    scalars: HashMap<String, String>,
    /// The text, blocks and attachments, or the comment of an upload.
    pub(super) message: Option<LongMessage>,
    /// All that was sent, if the message lacks its end.
    pub(super) whole_text: Option<String>,
    pub(super) has_attachments: bool,
    pub(super) unfurls_links: bool,
    pub(super) bad_metadata: Option<BadMetadata>,
    /// All of them as JSON, if they say anything about the content of a message.
    pub(super) content: Option<Bytes>,
    /// The ids of the people and channels that the message names.
    pub(super) mentioned: BTreeSet<String>,
    /// The ids with which its menus begin.
    pub(super) picked: BTreeSet<String>,
    /// The ids in `files`.
    pub(super) files: Vec<String>,
    /// The files that the message names by their addresses or ids.
    pub(super) linked: Vec<FileId>,
    pub(super) prompts: Option<Vec<Prompt>>,
}

impl Arguments {
    /// `names` has the names of the ids that the message mentions.
    pub(super) fn parse(
        query: &str,
        body: &[u8],
        media_type: &str,
        names: &IdNames,
    ) -> Result<Self, PayloadError> {
        let mut all = papo_slack::arguments(query.as_bytes(), FORM)?;
        all.extend(papo_slack::arguments(body, media_type)?);
        // As in Slack, the comment of an upload replaces its blocks.
        if let Some(comment) = all.remove("initial_comment").filter(|it| it != "" && !it.is_null()) {
            all.remove("blocks");
            all.entry("text").or_insert(comment);
        }
        let has_content = CONTENT.iter().any(|key| all.contains_key(*key));
        let given = has_content.then(|| serde_json::to_vec(&all)).transpose()?.map(Bytes::from);
        papo_slack::layout::identify(&mut all);
        let mentioned = papo_slack::mentioned_ids(&all);
        let picked = papo_slack::layout::picked_ids(&all);
        let message = LongMessage::read(&all, names);
        let bad_metadata = papo_slack::metadata(&all).err();
        let has_attachments = all.get("attachments").is_some_and(|it| !it.is_null());
        let unfurls_links = papo_slack::unfurls_links(&all);
        let content = ["text", "markdown_text", "blocks", "attachments"].map(|key| all.remove(key));
        let linked = ids::linked_files(content.iter().flatten());
        // One more than fits, so that the chat refuses them.
        let files = all.get("files").and_then(Value::as_array).into_iter().flatten().take(MAX_FILES + 1);
        let files = files.map(|file| file["id"].as_str().unwrap_or_default().to_owned()).collect();
        let prompts = all.remove("prompts").and_then(|list| serde_json::from_value(list).ok());
        let scalars = all.into_iter().filter_map(|(key, value)| Some((key, scalar(value)?))).collect();
        drop(content);
        let whole_text = if message.as_ref().is_some_and(|message| message.is_cut) {
            let texts =
                [papo_slack::whole_text(query.as_bytes(), FORM)?, papo_slack::whole_text(body, media_type)?];
            Some(Vec::from_iter(texts.into_iter().filter(|text| !text.is_empty())).join("\n"))
        } else {
            None
        };
        Ok(Self {
            scalars,
            message,
            whole_text,
            has_attachments,
            unfurls_links,
            bad_metadata,
            content: given,
            mentioned,
            picked,
            files,
            linked,
            prompts,
        })
    }

    /// Go's clients send an empty text for what is absent.
    pub(super) fn get(&self, key: &str) -> Option<&str> {
        self.scalars.get(key).map(|it| it.trim()).filter(|it| !it.is_empty())
    }

    /// Whether the argument was sent, even if it is empty.
    pub(super) fn has(&self, key: &str) -> bool {
        self.scalars.contains_key(key)
    }

    pub(super) fn require(&self, key: &str) -> Result<&str, Error> {
        self.get(key).ok_or_else(|| Error::bad_argument(key))
    }

    /// Gives an argument a value, unless it has one.
    pub(super) fn add(&mut self, key: &str, value: &str) {
        if self.get(key).is_none() {
            self.scalars.insert(key.to_owned(), value.to_owned());
        }
    }

    pub(super) fn limit(&self, default: usize) -> Result<usize, Error> {
        let limit: usize =
            self.get("limit").unwrap_or("0").parse().map_err(|_| Error::bad_argument("limit"))?;
        Ok(if limit == 0 { default } else { limit.min(MAX_LIMIT) })
    }

    pub(super) fn cursor<T: FromStr>(&self) -> Result<Option<T>, Error> {
        self.get("cursor").map(|cursor| cursor.parse().map_err(|_| Error::bad_cursor())).transpose()
    }

    pub(super) fn is_set(&self, key: &str) -> bool {
        self.get(key).is_some_and(|it| it == "1" || it.eq_ignore_ascii_case("true"))
    }
}

/// Returns a value as a form has it.
pub(super) fn scalar(value: Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        Value::Array(items) => Some(items.into_iter().filter_map(scalar).collect::<Vec<_>>().join(",")),
        Value::Null | Value::Object(_) => None,
    }
}
