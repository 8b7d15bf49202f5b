use papo_protocol::log::{Entry, Index};
use papo_protocol::query::{Lookup, MessageSource, MessageSources, PAGE_BYTES, QueryReply, SourceList};
use papo_protocol::{Operation, Refusal};

use super::messages::find::conversation_of;
use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{ALL, Tables, was_accepted};

impl QueryRule for MessageSources {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let controls_of =
            |message| asker.chat.messages.controls_of(message).filter(|_| asker.chat.accounts.is_bot(user));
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
                let may_read =
                    conversation_of(&entry, user).is_some_and(|place| channels::may_open(chat, user, place));
                if !may_read || chat.messages.is_deleted_message(index) {
                    continue;
                }
                bytes += source.as_ref().map_or(0, String::len);
                if bytes > PAGE_BYTES {
                    list.rest.push(index);
                    continue;
                }
                let first = chat.messages.first_part_of(index).unwrap_or(index);
                let later = chat.messages.later_parts(entry.author.id(index), first);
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
