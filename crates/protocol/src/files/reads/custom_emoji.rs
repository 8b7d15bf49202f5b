use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the custom emoji.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CustomEmoji {
    /// The `next` of the page before, or the `index` of the newest emoji that is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
}

/// A page of custom emoji.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EmojiPage {
    /// The oldest first. If two have one name, it means the older one.
    pub emoji: Vec<EmojiInfo>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
    /// How many the chat has. A client that knows more has missed a removal.
    pub total: usize,
    /// Whether the asker may add one.
    pub may_add: bool,
}

/// One custom emoji.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EmojiInfo {
    /// The entry that added it.
    pub index: Index,
    /// Its name, without colons.
    pub name: String,
    /// Its picture.
    pub file: FileId,
    /// Who has added it, if they have an account that the asker may see.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Whether the asker may remove it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_remove: bool,
}

impl QueryHandler for CustomEmoji {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
