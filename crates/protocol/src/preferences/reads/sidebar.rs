use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells how the asker has arranged their conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Sidebar {}

/// The sidebar of a user.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SidebarLayout {
    /// From the top.
    pub sections: Vec<Section>,
    /// Those that they have arranged.
    pub conversations: Vec<ArrangedConversation>,
}

/// A section of a sidebar.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Section {
    /// The index of the write that made it.
    pub id: Index,
    /// Its name.
    pub name: String,
}

/// The place of one conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ArrangedConversation {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// Whether it is a favourite.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub favourite: bool,
    /// The id of its section.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub section: Option<Index>,
    /// The index at which it was closed. A later message, or anything unread, shows it again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closed: Option<Index>,
}

impl QueryHandler for Sidebar {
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
