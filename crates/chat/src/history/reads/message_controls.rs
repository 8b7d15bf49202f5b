use papo_protocol::log::{Entry, Index, Text};
use papo_protocol::query::{ControlList, ControlledMessage, MessageControls, PAGE_BYTES, QueryReply};
use papo_protocol::{Operation, Refusal};

use super::messages::find::conversation_of;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;
use crate::{channels, records};

impl QueryRule for MessageControls {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let chat = asker.chat;
        // The entry of a message's present text has its mentions.
        let entries_of = |message: &Index| {
            Some((chat.messages.controls_of(*message)?, chat.messages.revision(*message).unwrap_or(*message)))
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
                    || !conversation_of(&entry, user).is_some_and(|it| channels::may_open(chat, user, it))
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
                    records::record(chat, &text).map(|record| mentions(record.operation)).unwrap_or_default();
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
