use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::attention::personal::Placement;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::Index;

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

impl QueryRule for Sidebar {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let own = chat.personal(user);
        let sections =
            own.sections.iter().map(|(id, name)| Section { id: *id, name: name.text.to_string() }).collect();
        let readable = own.arranged.iter().filter(|(of, _)| chat.may_open(user, **of));
        let conversations = readable.map(|(&of, &Placement { favourite, section, closed })| {
            let (channel, with) = chat.conversation_keys(of);
            ArrangedConversation { channel, with, favourite, section, closed }
        });
        Ok(Plan::Reply(QueryReply::Sidebar(Box::new(SidebarLayout {
            sections,
            conversations: conversations.collect(),
        }))))
    }
}
