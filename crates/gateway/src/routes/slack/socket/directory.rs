//! The events about people, channels and emoji as Slack's payloads.

use std::collections::HashMap;

use papo_client::query::{BotEvent, BotEventKind as Kind};
use serde_json::{Value, json};

use super::envelopes::Translation;
use crate::routes::api::files;
use crate::routes::slack::call::Caller;
use crate::routes::slack::error::Error;
use crate::routes::slack::ids::{Conversation, Timestamp};
use crate::routes::slack::names::{NOBODY, Names};
use crate::routes::slack::{conversations, users};

#[derive(PartialEq, Eq, Hash)]
enum Subject {
    Person(String),
    Channel(String),
}

impl Subject {
    fn of(event: &BotEvent, names: &Names) -> Option<Self> {
        match event.service {
            Kind::PersonChanged if event.gone.is_some() => Some(Self::Person(format!("U{NOBODY}"))),
            Kind::PersonJoined | Kind::PersonChanged | Kind::StatusChanged => {
                Some(Self::Person(names.user(&event.user)))
            }
            Kind::ChannelCreated | Kind::ChannelRenamed => {
                Some(Self::Channel(names.conversation(Conversation::of(event)?)))
            }
            _ => None,
        }
    }
}

/// The people and channels that events carry whole. They are asked for in the bot's name, so it learns no more than from its own calls.
#[derive(Default)]
pub(super) struct Directory(HashMap<Subject, Value>);

impl Directory {
    /// Fetches what an event needs, unless that is gone by now.
    pub(super) async fn add(
        &mut self,
        caller: &Caller,
        event: &BotEvent,
        names: &Names,
    ) -> Result<(), Error> {
        let Some(subject) = Subject::of(event, names).filter(|subject| !self.0.contains_key(subject)) else {
            return Ok(());
        };
        let found = match &subject {
            Subject::Person(id) => users::find(caller, id).await,
            Subject::Channel(id) => conversations::find(caller, id).await,
        };
        match found {
            Ok(object) => drop(self.0.insert(subject, object)),
            Err(error) if ["user_not_found", "channel_not_found"].contains(&error.code()) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }
}

impl Translation<'_> {
    /// Returns the event without its `type`.
    pub(super) fn about_directory(&self, directory: &Directory) -> Option<Value> {
        let BotEvent { service, user, gone, name, .. } = self.event;
        let object = || directory.0.get(&Subject::of(self.event, self.names)?).cloned();
        let actor = self.names.user(user);
        let time = Timestamp::of_time(&self.event.timestamp).seconds();
        let channel = gone.as_ref().map_or_else(|| self.channel_id(), |id| format!("C{id}"));
        Some(match service {
            Kind::PersonJoined | Kind::PersonChanged | Kind::StatusChanged => {
                let mut person = object()?;
                if let Some(id) = gone {
                    person["id"] = format!("U{id}").into();
                }
                json!({ "user": person, "cache_ts": time })
            }
            Kind::ChannelCreated | Kind::ChannelRenamed => {
                // In a backlog, the channel may have a later name.
                let mut channel = object()?;
                channel["name"] = name.as_deref().or(self.event.channel.as_deref()).into();
                channel["name_normalized"] = channel["name"].clone();
                json!({ "channel": channel })
            }
            Kind::ChannelArchived | Kind::ChannelUnarchived => {
                json!({ "channel": channel, "user": actor, "actor_id": actor, "is_moved": 0 })
            }
            Kind::ChannelDeleted => json!({ "channel": channel, "actor_id": actor, "date_deleted": time }),
            Kind::ChannelLost => json!({ "channel": channel, "actor_id": actor }),
            Kind::EmojiChanged => self.emoji(),
            _ => return None,
        })
    }

    /// The name of a removed emoji is erased. Without a subtype, Slack's programs read their list anew.
    fn emoji(&self) -> Value {
        let Some(file) = self.event.file else { return json!({}) };
        let address = format!("{}{}/{file}", self.root.trim_end_matches('/'), files::PATH);
        json!({ "subtype": "add", "name": self.event.name, "value": address })
    }
}
