use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Operation;
use crate::log::{Entry, Index, Text};
use crate::operation::AddPreview;
use crate::query::{Audience, BadKey, Lookup, QueryFacts, QueryHandler};

/// Reads the previews of the links in some messages, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListPreviews {
    /// Up to 50 indices. One that has no preview, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The previews that were asked for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PreviewList {
    /// In the order of the targets.
    pub previews: Vec<LinkPreview>,
    /// The targets whose present text is to get no preview. A gateway does not fetch their links.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub declined: Vec<Index>,
}

/// What a linked page said about itself when its link was sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LinkPreview {
    /// The index of the message.
    pub index: Index,
    /// The link.
    pub address: String,
    /// The title of the page, as plain text.
    pub title: String,
    /// Its description, as plain text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
}

impl LinkPreview {
    /// `None` if the preview is erased.
    pub fn of(entry: &Entry) -> Option<Self> {
        let Operation::AddPreview(AddPreview(keys)) = entry.payload.operation()? else { return None };
        let text = |text: &Option<Text>| Some(text.as_ref()?.as_str()?.to_owned());
        Some(Self {
            index: keys.target,
            address: text(&keys.address)?,
            title: text(&keys.title)?,
            description: text(&keys.description),
        })
    }
}

impl QueryHandler for ListPreviews {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}
