use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::messages::reads::messages::find::conversation_of;
use crate::chat::operation::AddPreview;
use crate::chat::query::{Asker, Audience, BadKey, Lookup, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{Operation, Refusal};
use crate::log::{Entry, Index, Text};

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
    pub(in crate::chat) fn of(entry: &Entry) -> Option<Self> {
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

impl QueryRule for ListPreviews {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let wanted: Vec<_> =
            self.targets.iter().filter_map(|message| asker.chat.preview_of(*message)).collect();
        let mut declined = self.targets.clone();
        declined.retain(|message| asker.chat.is_preview_declined(*message));
        let read = move |tables: &dyn Tables| -> [Vec<Entry>; 2] {
            [wanted, declined].map(|list| list.into_iter().filter_map(|index| tables.entry(index)).collect())
        };
        Ok(Plan::read(read, move |[entries, declined], chat, _| {
            let is_readable =
                |entry: &&Entry| conversation_of(entry, user).is_some_and(|it| chat.may_open(user, it));
            let previews = entries.iter().filter(is_readable).filter_map(LinkPreview::of).collect();
            let declined = declined.iter().filter(is_readable).map(|message| message.index).collect();
            Ok(QueryReply::ListPreviews(Box::new(PreviewList { previews, declined })))
        }))
    }
}
