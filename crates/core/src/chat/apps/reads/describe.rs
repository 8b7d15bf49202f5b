use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, BadKey, PAGE_ITEMS, Person, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{ChatState, FileId, Refusal};
use crate::clock::{WallTime, timestamp};
use crate::log::{Index, NameKind, NameRef};

/// Tells what `people`, `directory` and `file` do not. What the asker may not see is left out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Describe {
    /// Names of accounts. The two lists may have 200 items together.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Names of channels.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub channels: Vec<NameRef>,
    /// Adds the active account with this address, if `people` shows that address to the asker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// A file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<FileId>,
}

/// The reply to `describe`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Descriptions {
    /// The accounts.
    pub people: Vec<PersonDescription>,
    /// The channels.
    pub channels: Vec<ChannelDescription>,
    /// The index of the message that has the file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub target: Option<Index>,
}

/// More about an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PersonDescription {
    /// Its name.
    pub user: String,
    /// When it was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<String>,
    /// Its zone, as in `local_time`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
}

/// More about a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelDescription {
    /// Its first name.
    pub channel: String,
    /// Its creation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<Authorship>,
    /// The last change of its subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject_set: Option<Authorship>,
}

/// When something was done, and by whom.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Authorship {
    /// The time.
    pub timestamp: String,
    /// The author, if the asker may see that account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

impl QueryHandler for Describe {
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
        if self.users.len() + self.channels.len() <= PAGE_ITEMS {
            Ok(())
        } else {
            Err(BadKey::Range("users"))
        }
    }
}

impl QueryRule for Describe {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let addressee = self.email.as_deref().and_then(|address| {
            chat.accounts_with_address(address)
                .find(|user| !chat.is_removed(*user) && Person::seen_by(&asker, *user).email.is_some())
        });
        let named = self.users.iter().filter_map(|name| chat.named_user(name).ok());
        let users: Vec<_> = named.chain(addressee).filter(|user| asker.may_see(*user)).collect();
        let named = self.channels.iter().filter_map(|name| chat.id_of(NameKind::Channel, name.name()?));
        let channels: Vec<_> = named.filter(|channel| chat.may_read(Some(me), *channel)).collect();
        let file = self.file.filter(|file| chat.may_read_file(me, *file));
        let target = file.and_then(|file| chat.message_with_file(file));

        let subjects = channels.iter().map(|channel| chat.subject_changed_at(*channel));
        let entries: Vec<_> = users.iter().chain(&channels).copied().chain(subjects).collect();
        let read = move |tables: &dyn Tables| -> BTreeMap<_, _> {
            let entries =
                entries.iter().filter(|index| **index != 0).filter_map(|index| tables.entry(*index));
            entries
                .map(|entry| (entry.index, (entry.first_written().0, entry.author.id(entry.index))))
                .collect()
        };
        Ok(Plan::read(read, move |written, chat, _| {
            let authorship =
                |entry| written.get(&entry).map(|(time, by)| Authorship::seen(chat, me, *time, *by));
            let people = users.into_iter().map(|user| PersonDescription {
                user: chat.user_names().display(user).to_owned(),
                created: authorship(user).map(|created| created.timestamp),
                time_zone: chat.shown_time_zone(user),
            });
            let channels = channels.into_iter().map(|channel| ChannelDescription {
                channel: chat.channel_names().display(channel).to_owned(),
                created: authorship(channel),
                subject_set: authorship(chat.subject_changed_at(channel)),
            });
            let reply = Descriptions { people: people.collect(), channels: channels.collect(), target };
            Ok(QueryReply::Describe(Box::new(reply)))
        }))
    }
}

impl Authorship {
    fn seen(chat: &ChatState, reader: Index, time: WallTime, author: Index) -> Self {
        let is_shown = chat.user_names().is_listed(author) && chat.may_see(reader, author);
        let by = is_shown.then(|| chat.user_names().display(author).to_owned());
        Self { timestamp: timestamp::format(time), by }
    }
}
