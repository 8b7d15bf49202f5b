use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, BadKey, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{List, Tables, changed_by, timeline_of};
use crate::chat::{ChatState, Operation, Outcome, Refusal, RequestKey, Timeline};
use crate::log::{Entry, Index, RequestId};

/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: Index = 4096;
/// The most bytes of a request id.
const LONGEST_ID: usize = 64;

/// Finds out whether a write of the asker has taken effect, however long ago it was sent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Receipt {
    /// The `request_id` of the write.
    pub of: String,
    /// Any index that the asker knew before they sent the write, or the `next` of the answer before.
    #[serde(default)]
    pub after: Index,
}

/// What became of the write. Without any key, it has not taken effect so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WriteReceipt {
    /// The index at which it took effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found: Option<Index>,
    /// Whether it was refused or withdrawn within the last 24 hours, so that its id is used up.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub spent: bool,
    /// Whether it was accepted within that time but has changed nothing, such as a reaction that was there already.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unchanged: bool,
    /// Where the search goes on, if it is unfinished.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

impl QueryHandler for Receipt {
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
        if (1..=LONGEST_ID).contains(&self.of.len()) { Ok(()) } else { Err(BadKey::Range("of")) }
    }
}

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
            Some(Timeline::Channel(channel)) => chat.is_deleted_channel(channel),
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
