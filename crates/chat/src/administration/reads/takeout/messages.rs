//! The messages of an export. They are found in the log, so that several stretches of it can be read at once.

use papo_protocol::Timeline;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::query::{PAGE_BYTES, PAGE_ITEMS, TakeoutMessage, TakeoutPage};

use super::Scope;
use super::lists::INDEX_BYTES;
use crate::ChatState;
use crate::history::reads::messages::find::Stored;
use crate::history::reads::messages::show;
use crate::query::Plan;
use crate::views::{List, RowKind, TAKEN_BACK, Tables, timeline_of, was_accepted};

/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: Index = 4096;

struct Found {
    timeline: Timeline,
    stored: Stored,
    root_time: Option<WallTime>,
}

pub(super) fn plan(scope: Scope, after: Index, upto: Index) -> Plan {
    let read = move |tables: &dyn Tables| {
        let last = after.saturating_add(LOOKS).min(upto).min(tables.applied());
        let indices = after.saturating_add(1)..=last;
        let found: Vec<_> =
            indices.filter_map(|index| find(tables, &scope, index)).take(PAGE_ITEMS).collect();
        let reached = found.get(PAGE_ITEMS - 1).map_or(last.max(after), |found| found.stored.entry.index);
        (scope, found, reached)
    };
    Plan::read(read, move |(scope, found, reached), chat, _| {
        let mut page = TakeoutPage { next: (reached < upto).then_some(reached), ..TakeoutPage::default() };
        let mut bytes = 0;
        for message in found.iter().filter_map(|found| describe(chat, &scope, found)) {
            let reactions =
                message.reactions.iter().map(|(emoji, users)| emoji.len() + INDEX_BYTES * users.len());
            let mentions = INDEX_BYTES * message.mentioned.as_ref().map_or(0, Vec::len);
            bytes += show::size(&message.present) + reactions.sum::<usize>() + mentions;
            if bytes > PAGE_BYTES && !page.messages.is_empty() {
                page.next = Some(message.present.index - 1);
                break;
            }
            page.messages.push(message);
        }
        Ok(page.into_reply())
    })
}

fn find(tables: &dyn Tables, scope: &Scope, index: Index) -> Option<Found> {
    let entry = tables.entry(index)?;
    let root = entry.payload.operation()?.extensions()?.reply_to;
    let timeline = timeline_of(&entry).filter(|timeline| scope.has_message(*timeline, &entry))?;
    let is_shown = match root {
        Some(root) => was_accepted(tables, &entry) && tables.get(List::Thread(root), index).is_some(),
        None => RowKind::of(tables.get(List::Timeline(timeline), index)?).is_shown(),
    };
    if !is_shown {
        return None;
    }
    let root_time = root.and_then(|root| tables.entry(root)).map(|root| root.first_written().0);
    Some(Found { timeline, stored: Stored::load(tables, timeline, index)?, root_time })
}

fn describe(
    chat: &ChatState,
    scope: &Scope,
    Found { timeline, stored, root_time }: &Found,
) -> Option<TakeoutMessage> {
    let conversation = match *timeline {
        Timeline::Channel(channel) => scope.has_channel(chat, channel).then_some((channel, 0))?,
        Timeline::Pair(one, other) => (one, other),
        Timeline::Inbox(_) => return None,
    };
    let mut reactions: Vec<(String, Vec<Index>)> = Vec::new();
    for row in stored.reactions.iter().filter(|row| row.value != TAKEN_BACK) {
        let emoji = row.emoji.as_ref()?;
        match reactions.iter_mut().find(|(known, _)| known == emoji) {
            Some((_, users)) => users.push(row.value),
            None => reactions.push((emoji.clone(), vec![row.value])),
        }
    }
    let present = show::message(chat, stored, &|_| {})?;
    let named = stored.mentions().into_iter().flat_map(|mentions| &mentions.0).map(|name| name.id(0));
    let mentioned: Vec<_> = named.chain(stored.newcomers.iter().map(|(user, _)| *user)).collect();
    let is_decided = chat.cluster.context_of(&stored.entry).is_tracked || !mentioned.is_empty();
    Some(TakeoutMessage {
        mentioned: is_decided.then_some(mentioned),
        present,
        conversation,
        author: stored.entry.author.id(stored.entry.index),
        reactions,
        root_timestamp: root_time.map(timestamp::format),
    })
}
