use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::log::Index;

/// Describes all channels and groups that the asker may see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Directory {}

/// Channels and groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelDirectory {
    /// In the order in which they were created.
    pub channels: Vec<ChannelEntry>,
    /// For administrators: the private channels and groups in which no active person is left. They can delete these, but
    /// not read them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
}

/// One channel of the directory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelEntry {
    /// Its first name, which records and topics have.
    pub channel: String,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The beginning of its subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is read-only.
    pub archived: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
    /// Whether the asker is a member.
    pub joined: bool,
    /// Whether new accounts join it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub default: bool,
    /// Whether only some people may post in it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub announcements: bool,
    /// The number of its members.
    #[serde(default)]
    pub members: u64,
    /// The members, if it is a group.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<String>,
}

/// Whole subjects would let a hundred channels exceed the size of a reply.
const SUBJECT_BYTES: usize = 200;

impl QueryHandler for Directory {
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

impl QueryRule for Directory {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let readable = chat.channels.names.listed().filter(|id| chat.may_read(Some(user), *id));
        let channels = readable.map(|id| ChannelEntry::seen_by(chat, user, id)).collect();
        let abandoned = abandoned_channels(chat, user);
        Ok(Plan::Reply(QueryReply::Directory(Box::new(ChannelDirectory { channels, abandoned }))))
    }
}

impl ChannelEntry {
    pub(super) fn seen_by(chat: &ChatState, user: Index, id: Index) -> Self {
        let subject = chat.channels.subjects.get(&id).map(|subject| &*subject.text);
        let group = chat.channels.access.get(&id).and_then(|access| access.group.as_ref());
        Self {
            channel: chat.channels.names.display(id).to_owned(),
            title: chat.title(id).map(str::to_owned),
            subject: subject.map(|text| text[..text.floor_char_boundary(SUBJECT_BYTES)].to_owned()),
            private: !chat.may_read(None, id),
            archived: chat.is_archived(id),
            group: group.is_some(),
            joined: chat.is_member(user, id),
            default: chat.channels.defaults.contains(&id),
            announcements: chat.posters(id).is_some(),
            members: chat.channels.memberships.count(id) as u64,
            users: group
                .into_iter()
                .flatten()
                .map(|user| chat.user_names().display(*user).to_owned())
                .collect(),
        }
    }
}

pub(super) fn abandoned_channels(chat: &ChatState, user: Index) -> Vec<String> {
    if !chat.administers(user) {
        return Vec::new();
    }
    let abandoned = chat.channels.names.listed().filter(|id| chat.may_delete_abandoned(user, *id));
    abandoned.map(|id| chat.present_name(id)).collect()
}
