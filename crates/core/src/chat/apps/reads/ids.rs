use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, BadKey, PAGE_ITEMS, Person, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Translates between names and the ids that are never used again and outlast a restore. What is not found is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindIds {
    /// Names of accounts or handles. The three lists may have 200 items together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Names of channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub channels: Vec<NameRef>,
    /// Ids of accounts, handles or channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ids: Vec<String>,
}

/// Accounts and channels with their ids.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundIds {
    /// The ids.
    pub ids: LastingIds,
    /// The accounts among them, as `people` describes them.
    pub people: Vec<Person>,
}

/// Lasting ids. Each is a digit and ten digits or capitals. Slack's programs get it after a letter for its kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LastingIds {
    /// The id of the chat.
    pub team: String,
    /// The asker, and then other accounts.
    pub users: Vec<UserId>,
    /// Channels and groups.
    pub channels: Vec<ChannelId>,
    /// Handles such as `@designers`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub handles: Vec<UserId>,
}

/// An account and its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserId {
    /// The id.
    pub id: String,
    /// The name.
    pub user: String,
}

/// A channel and its id.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelId {
    /// The id.
    pub id: String,
    /// Its first name.
    pub channel: String,
    /// Its present name.
    pub title: String,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
}

impl LastingIds {
    /// Leaves out what is deleted, and what the asker may not know of.
    pub(super) fn of(
        chat: &ChatState,
        asker: Index,
        users: &BTreeSet<Index>,
        channels: &BTreeSet<Index>,
    ) -> Self {
        let handles = chat.usable_handles(asker).filter(|(handle, _)| users.contains(handle));
        let handles = handles.filter_map(|(handle, channel)| {
            Some(UserId { id: chat.handle_id(channel)?, user: chat.user_names().display(handle).to_owned() })
        });
        let others = users.iter().copied().filter(|user| *user != asker && is_known(chat, asker, *user));
        let users = [asker].into_iter().chain(others).filter_map(|user| {
            let id = chat.lasting_id(NameKind::User, user)?;
            Some(UserId { id, user: chat.user_names().display(user).to_owned() })
        });
        let readable =
            channels.iter().filter(|channel| chat.may_open(asker, ConversationId::Channel(**channel)));
        let channels = readable.filter_map(|&channel| {
            Some(ChannelId {
                id: chat.lasting_id(NameKind::Channel, channel)?,
                channel: chat.channel_names().display(channel).to_owned(),
                title: chat.present_name(channel),
                private: !chat.may_read(None, channel),
                group: chat.is_group(channel),
            })
        });
        Self {
            team: chat.team_id(),
            users: users.collect(),
            channels: channels.collect(),
            handles: handles.collect(),
        }
    }
}

fn is_known(chat: &ChatState, asker: Index, user: Index) -> bool {
    chat.user_names().has(user) && !chat.is_handle(user) && chat.may_see(asker, user)
}

impl QueryHandler for FindIds {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let users = self.users.iter_mut().map(|name| (NameKind::User, name));
        users.chain(self.channels.iter_mut().map(|name| (NameKind::Channel, name))).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let count = self.users.len() + self.channels.len() + self.ids.len();
        if count <= PAGE_ITEMS { Ok(()) } else { Err(BadKey::Range("ids")) }
    }
}

impl QueryRule for FindIds {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let find = |kind, names: &[NameRef]| -> BTreeSet<Index> {
            let by_name = names.iter().filter_map(|name| chat.id_of(kind, name.name()?));
            by_name.chain(self.ids.iter().filter_map(|id| chat.find_lasting_id(kind, id))).collect()
        };
        let mut users = find(NameKind::User, &self.users);
        let channels = find(NameKind::Channel, &self.channels);
        // Handles have no table of ids, so they are searched only for an id that means nothing else.
        let is_unknown = |id: &String| {
            [NameKind::User, NameKind::Channel].iter().all(|kind| chat.find_lasting_id(*kind, id).is_none())
        };
        if self.ids.iter().any(is_unknown) {
            let is_wanted = |channel| chat.handle_id(channel).is_some_and(|id| self.ids.contains(&id));
            users.extend(
                chat.usable_handles(me).filter_map(|(handle, channel)| is_wanted(channel).then_some(handle)),
            );
        }
        let ids = LastingIds::of(chat, me, &users, &channels);
        users.retain(|user| is_known(chat, me, *user) && chat.lasting_id(NameKind::User, *user).is_some());
        users.insert(me);
        let people = users.iter().map(|user| Person::seen_by(&asker, *user)).collect();
        Ok(Plan::Reply(QueryReply::FindIds(Box::new(FoundIds { ids, people }))))
    }
}
