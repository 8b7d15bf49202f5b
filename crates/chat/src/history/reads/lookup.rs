use std::collections::BTreeMap;
use std::sync::Arc;

use papo_protocol::log::Index;
use papo_protocol::query::{LookedUp, Lookup, LookupReply, PAGE_BYTES, QueryReply, RemovedMessage};
use papo_protocol::{ConversationId, Refusal, Timeline};

use super::messages::find::{Stored, conversation_of, linked};
use super::messages::show;
use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{ALL, List, Row, RowKind, Tables};

impl QueryRule for Lookup {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, Self { targets, links, before }) = (asker.user()?, self.clone());
        let read = move |tables: &dyn Tables| -> (Vec<Arc<Found>>, Option<Index>) {
            let linked = links.iter().flat_map(|link| match link.strip_prefix('-') {
                Some(time) => written_at(tables, time),
                None => linked(tables, link).map(|entry| entry.index).into_iter().collect(),
            });
            let (mut known, mut threads) = (BTreeMap::new(), BTreeMap::new());
            let found = targets.into_iter().chain(linked).filter_map(|index| {
                known
                    .entry(index)
                    .or_insert_with(|| find(tables, user, index, &mut threads).map(Arc::new))
                    .clone()
            });
            (found.collect(), before.map(|micros| first_since(tables, micros) - 1))
        };
        Ok(Plan::read(read, move |(found, last_before), chat, find_mentions| {
            let (mut reply, mut bytes) = (LookupReply { last_before, ..LookupReply::default() }, 0);
            for &Found { index, conversation, ref shown, ref followers } in found.iter().map(Arc::as_ref) {
                if !channels::may_open(chat, user, conversation) {
                    continue;
                }
                if bytes > PAGE_BYTES && shown.is_some() {
                    reply.rest.push(index);
                    continue;
                }
                let (channel, with) = channels::conversation_keys(chat, conversation);
                let message = shown.as_ref().and_then(|stored| show::detailed(chat, stored, find_mentions));
                let Some((message, stored)) = message.zip(shown.as_ref()) else {
                    reply.removed.push(RemovedMessage { index, channel, with });
                    continue;
                };
                let followers: Vec<_> =
                    followers.iter().map(|id| chat.accounts.user_names().display(*id).to_owned()).collect();
                bytes += show::size(&message) + followers.iter().map(|name| name.len() + 3).sum::<usize>();
                if bytes > PAGE_BYTES && !reply.messages.is_empty() {
                    reply.rest.push(index);
                } else {
                    reply.messages.push(LookedUp {
                        message,
                        channel,
                        with,
                        revision: stored.shown_revision(),
                        followers,
                    });
                }
            }
            Ok(QueryReply::Lookup(Box::new(reply)))
        }))
    }
}

/// The entries of a time, given as hexadecimal microseconds. Only imported ones and those of earlier releases may share a time.
fn written_at(tables: &dyn Tables, time: &str) -> Vec<Index> {
    const MOST: usize = 8;
    let Some(micros) = u64::from_str_radix(time, 16).ok().filter(|it| ALL.contains(it)) else {
        return Vec::new();
    };
    let is_then = |index: &Index| tables.entry(*index).is_some_and(|entry| entry.time.as_micros() == micros);
    let logged = (first_since(tables, micros)..=tables.applied()).take_while(is_then);
    tables.all(List::Imported(micros)).into_iter().map(|row| row.index).chain(logged).take(MOST).collect()
}

/// The first index that was not logged before a time.
pub(crate) fn first_since(tables: &dyn Tables, micros: u64) -> Index {
    let (mut low, mut high) = (1, tables.applied() + 1);
    while low < high {
        let middle = low.midpoint(high);
        if tables.entry(middle).is_some_and(|entry| entry.time.as_micros() < micros) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

struct Found {
    index: Index,
    conversation: ConversationId,
    shown: Option<Stored>,
    followers: Vec<Index>,
}

/// `threads` keeps the participants of the threads that were read for other targets.
fn find(
    tables: &dyn Tables,
    user: Index,
    index: Index,
    threads: &mut BTreeMap<Index, Vec<Row>>,
) -> Option<Found> {
    let entry = tables.entry(Some(index).filter(|index| ALL.contains(index))?)?;
    let thread = entry.payload.operation()?.extensions()?.reply_to;
    let conversation = conversation_of(&entry, user)?;
    let timeline = Timeline::between(user, conversation);
    // The log also holds messages that were refused.
    tables.get(List::Timeline(timeline), index).or_else(|| tables.get(List::Expired(timeline), index))?;
    let row = tables.get(thread.map_or(List::Timeline(timeline), List::Thread), index);
    let shown = row
        .filter(|value| RowKind::of(*value).is_shown())
        .and_then(|_| Stored::load(tables, timeline, index));
    let participants =
        thread.map(|root| &*threads.entry(root).or_insert_with(|| tables.all(List::Followers(root))));
    let followers = participants
        .into_iter()
        .flatten()
        .filter(|row| row.value <= index && row.index != entry.author.id(index));
    Some(Found { index, conversation, shown, followers: followers.map(|row| row.index).collect() })
}
