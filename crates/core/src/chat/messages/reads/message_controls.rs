use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::messages::find::conversation_of;
use crate::chat::query::{Asker, Audience, BadKey, Lookup, PAGE_BYTES, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{Control, Operation, Refusal};
use crate::log::{Entry, Index, Text};

/// Reads the buttons and menus of some messages, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageControls {
    /// Up to 50 indices. One that has no controls, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The controls that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ControlList {
    /// The messages that have controls.
    pub messages: Vec<ControlledMessage>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
}

/// The controls of one message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ControlledMessage {
    /// The index of the message.
    pub index: Index,
    /// What to show above the controls, if not the message's own text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The users whom that text mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<String>,
    /// The buttons and menus.
    pub controls: Vec<Control>,
}

impl QueryHandler for MessageControls {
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

impl QueryRule for MessageControls {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let chat = asker.chat;
        // The entry of a message's present text has its mentions.
        let entries_of = |message: &Index| {
            Some((chat.controls_of(*message)?, chat.revision(*message).unwrap_or(*message)))
        };
        let wanted: Vec<_> = self.targets.iter().filter_map(entries_of).collect();
        let read = move |tables: &dyn Tables| -> Vec<(Entry, Entry)> {
            wanted
                .into_iter()
                .filter_map(|(controls, text)| tables.entry(controls).zip(tables.entry(text)))
                .collect()
        };
        Ok(Plan::read(read, move |found, chat, _| {
            let mut list = ControlList::default();
            let mut bytes = 0;
            for (entry, text) in found {
                let Some(Operation::SetControls(set)) = entry.payload.operation() else { continue };
                let controls = set.parsed();
                if controls.is_empty()
                    || !conversation_of(&entry, user).is_some_and(|it| chat.may_open(user, it))
                {
                    continue;
                }
                bytes += set.controls.iter().chain(&set.caption).map(Text::len).sum::<usize>();
                if bytes > PAGE_BYTES {
                    list.rest.push(set.target);
                    continue;
                }
                let message = set.caption.as_ref().and_then(Text::as_str).map(str::to_owned);
                let mentions =
                    chat.record(&text).map(|record| mentions(record.operation)).unwrap_or_default();
                list.messages.push(ControlledMessage { index: set.target, message, mentions, controls });
            }
            Ok(QueryReply::MessageControls(Box::new(list)))
        }))
    }
}

fn mentions(mut operation: Operation) -> Vec<String> {
    let Some((_, mentions, _)) = operation.handler_mut().mentions_mut() else { return Vec::new() };
    mentions.0.iter().map(|user| user.display().to_owned()).collect()
}
