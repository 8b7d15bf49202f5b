use papo_protocol::log::{Entry, Index, RequestId};
use papo_protocol::query::{QueryReply, Receipt, WriteReceipt};
use papo_protocol::{Operation, Outcome, Refusal, RequestKey, Timeline};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{List, Tables, changed_by, timeline_of};

/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: Index = 4096;

impl QueryRule for Receipt {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let id = RequestId::Client(self.of.clone());
        let Some(recorded) = asker.chat.recall(&RequestKey::of_user(user, &id)) else {
            return Ok(search(asker.chat, user, id, self.after));
        };
        let read = move |tables: &dyn Tables| {
            let is_withdrawn = tables.entry(recorded.index).is_some_and(|entry| is_withdrawal(&entry));
            let spent = recorded.outcome != Outcome::Done || is_withdrawn;
            let unchanged = changed_by(tables, recorded.index) != recorded.index;
            WriteReceipt { found: (!spent).then_some(recorded.index), spent, unchanged, next: None }
        };
        Ok(Plan::read(read, |receipt, _, _| Ok(reply(receipt))))
    }
}

/// Reads the part of the log whose request ids the chat has forgotten. That is rarely needed, so no view lists them.
fn search(chat: &ChatState, user: Index, id: RequestId, after: Index) -> Plan {
    let end = chat.requests_remembered_from();
    // An id is the first entry with that name.
    let start = after.saturating_add(1).max(user);
    let stop = start.saturating_add(LOOKS).min(end);
    let read = move |tables: &dyn Tables| {
        let is_attempt = |entry: &Entry| {
            entry.request_id.as_ref() == Some(&id)
                && entry.author.id(entry.index) == user
                && !is_withdrawal(entry)
        };
        let attempts = (start..stop).filter_map(|index| tables.entry(index)).filter(is_attempt);
        attempts.map(|entry| (entry.index, missing_from(tables, &entry))).collect()
    };
    Plan::read(read, move |attempts: Vec<(Index, Option<Timeline>)>, chat, _| {
        // A deleted channel has no rows. A repetition might reach a new channel of its name.
        let may_be_accepted = |missing: Option<Timeline>| match missing {
            Some(Timeline::Channel(channel)) => chat.channels.is_deleted_channel(channel),
            Some(Timeline::Pair(..) | Timeline::Inbox(_)) => false,
            None => true,
        };
        let found =
            attempts.into_iter().find(|(_, missing)| may_be_accepted(*missing)).map(|(index, _)| index);
        let next = (found.is_none() && stop < end).then(|| stop - 1);
        Ok(reply(WriteReceipt { found, next, ..WriteReceipt::default() }))
    })
}

/// The timeline that would have the entry if it had been accepted. Writes outside conversations leave no such trace.
fn missing_from(tables: &dyn Tables, entry: &Entry) -> Option<Timeline> {
    let lacks = |list| tables.get(list, entry.index).is_none();
    timeline_of(entry).filter(|timeline| lacks(List::Timeline(*timeline)) && lacks(List::Expired(*timeline)))
}

fn is_withdrawal(entry: &Entry) -> bool {
    matches!(entry.payload.operation(), Some(Operation::Withdraw(_)))
}

fn reply(receipt: WriteReceipt) -> QueryReply {
    QueryReply::Receipt(Box::new(receipt))
}
