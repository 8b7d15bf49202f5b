use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::messages::find::conversation_of;
use crate::chat::query::{Asker, Audience, BadKey, Lookup, PAGE_BYTES, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{ALL, Tables, was_accepted};
use crate::chat::{Operation, Refusal};
use crate::log::{Entry, Index};

/// Reads what programs have stored beside some messages, and in which messages their texts go on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageSources {
    /// Up to 50 indices. One that is no message, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The sources that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SourceList {
    /// The messages.
    pub messages: Vec<MessageSource>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
}

/// What a program needs to rewrite one message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageSource {
    /// The index of the message.
    pub index: Index,
    /// The `blocks` of its `controls`. Only bots get them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// Up to 50 messages that hold its text together, in order. For most messages, that is only the message itself.
    pub parts: Vec<Index>,
}

impl QueryHandler for MessageSources {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}

impl QueryRule for MessageSources {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let controls_of = |message| asker.chat.controls_of(message).filter(|_| asker.chat.is_bot(user));
        let targets = self.targets.iter().filter(|target| ALL.contains(target));
        let wanted: Vec<_> = targets.map(|target| (*target, controls_of(*target))).collect();
        let read = move |tables: &dyn Tables| -> Vec<_> {
            wanted.into_iter().filter_map(|(message, controls)| load(tables, message, controls)).collect()
        };
        Ok(Plan::read(read, move |found, chat, _| {
            let mut list = SourceList::default();
            let mut bytes = 0;
            for (entry, source) in found {
                let index = entry.index;
                let may_read = conversation_of(&entry, user).is_some_and(|place| chat.may_open(user, place));
                if !may_read || chat.is_deleted_message(index) {
                    continue;
                }
                bytes += source.as_ref().map_or(0, String::len);
                if bytes > PAGE_BYTES {
                    list.rest.push(index);
                    continue;
                }
                let first = chat.first_part_of(index).unwrap_or(index);
                let later = chat.later_parts(entry.author.id(index), first);
                let parts = [first].into_iter().chain(later).take(Lookup::MAX_TARGETS).collect();
                list.messages.push(MessageSource { index, source, parts });
            }
            Ok(QueryReply::MessageSources(Box::new(list)))
        }))
    }
}

fn load(tables: &dyn Tables, message: Index, controls: Option<Index>) -> Option<(Entry, Option<String>)> {
    let entry = tables.entry(message).filter(|entry| was_accepted(tables, entry))?;
    entry.payload.operation()?.text()?;
    let source = controls.and_then(|index| tables.entry(index)).and_then(|controls| {
        let Operation::SetControls(set) = controls.payload.operation()? else { return None };
        set.source().map(str::to_owned)
    });
    Some((entry, source))
}
