//! The messages of an export. They come in the order of the log, so that several stretches of it can be read at once.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, Name};
use papo_protocol::query::{PAGE_BYTES, PAGE_ITEMS, PresentMessage, TakeoutMessage, TakeoutPage};
use papo_protocol::{Operation, Record, Timeline};

use super::Scope;
use super::lists::INDEX_BYTES;
use crate::ChatState;
use crate::history::reads::messages::find::Stored;
use crate::history::reads::messages::show;
use crate::query::Plan;
use crate::views::{List, Order, RowKind, TAKEN_BACK, Tables, timeline_of, was_accepted};

/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: usize = 4096;

struct Found {
    timeline: Timeline,
    stored: Stored,
    root_time: Option<WallTime>,
}

pub(super) fn plan(scope: Scope, after: Index, upto: Index) -> Plan {
    let read = move |tables: &dyn Tables| {
        let (indices, last) =
            candidates(tables, &scope, after.saturating_add(1)..=upto.min(tables.applied()));
        let found: Vec<_> =
            indices.into_iter().filter_map(|index| find(tables, &scope, index)).take(PAGE_ITEMS).collect();
        let reached = found.get(PAGE_ITEMS - 1).map_or(last.max(after), |found| found.stored.entry.index);
        (scope, found, reached)
    };
    Plan::read(read, move |(scope, found, reached), chat, find_mentions| {
        let mut page = TakeoutPage { next: (reached < upto).then_some(reached), ..TakeoutPage::default() };
        let mut bytes = 0;
        for message in found.iter().filter_map(|found| describe(chat, &scope, found, find_mentions)) {
            let reactions =
                message.reactions.iter().map(|(emoji, users)| emoji.len() + INDEX_BYTES * users.len());
            let people = message.mentioned.iter().flatten().chain(&message.pinned_by).chain(&message.missed);
            bytes += show::size(&message.present) + reactions.sum::<usize>() + INDEX_BYTES * people.count();
            if bytes > PAGE_BYTES && !page.messages.is_empty() {
                page.next = Some(message.present.index - 1);
                break;
            }
            page.messages.push(message);
        }
        Ok(page.into_reply())
    })
}

/// The first entries of a range that may be within the limits, and the index up to which there are no others.
fn candidates(tables: &dyn Tables, scope: &Scope, range: RangeInclusive<Index>) -> (Vec<Index>, Index) {
    let (first, mut last) = range.into_inner();
    let Some(lists) = lists(tables, scope) else {
        last = last.min(first.saturating_add(LOOKS as Index - 1));
        return ((first..=last).collect(), last);
    };
    let mut found = BTreeSet::new();
    for list in lists {
        tables.scan(list, first..=last, Order::Ascending, &mut |row| {
            found.insert(row.index);
            if found.len() > LOOKS
                && let Some(omitted) = found.pop_last()
            {
                last = omitted - 1;
            }
            row.index < last
        });
    }
    (found.into_iter().collect(), last)
}

/// The lists that have all messages of one person or one channel; `None` for an export of everything.
fn lists(tables: &dyn Tables, scope: &Scope) -> Option<Vec<List>> {
    let of_channel = |channel: &Index| List::Timeline(Timeline::Channel(*channel));
    let Some(accounts) = &scope.person else { return Some(vec![of_channel(scope.channel.as_ref()?)]) };
    let mut lists: Vec<_> = scope.groups.iter().map(of_channel).collect();
    for user in accounts.iter().map(|account| account.user) {
        lists.push(List::Authored(user));
        let partners = tables.all(List::Partners(user));
        lists.extend(partners.iter().map(|row| List::Timeline(Timeline::pair(user, row.index))));
    }
    Some(lists)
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
    find_mentions: &dyn Fn(&mut Record),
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
    // The text already says what the layout and the controls show.
    let present = PresentMessage {
        controls: Vec::new(),
        caption: None,
        layout: None,
        repliers: None,
        ..show::detailed(chat, stored, find_mentions)?
    };
    let pin = stored.pin.as_ref().filter(|_| present.pinned_by.is_some());
    Some(TakeoutMessage {
        mentioned: mentioned(chat, stored, &present),
        pinned_by: pin.map(|pin| pin.author.id(pin.index)),
        missed: missed(chat, stored),
        present,
        conversation,
        author: stored.entry.author.id(stored.entry.index),
        reactions,
        root_timestamp: root_time.map(timestamp::format),
    })
}

fn mentioned(chat: &ChatState, stored: &Stored, present: &PresentMessage) -> Option<Vec<Index>> {
    let logged = stored.mentions().into_iter().flat_map(|mentions| &mentions.0).map(|name| name.id(0));
    let mentioned: Vec<_> = logged.chain(stored.newcomers.iter().map(|(user, _)| *user)).collect();
    if chat.cluster.context_of(&stored.entry).is_tracked || !mentioned.is_empty() {
        return Some(mentioned);
    }
    let account = |name: &String| Name { display: name.clone(), key: name.to_lowercase() };
    let found = present.mentions.iter().map(|name| chat.accounts.user_names().find(&account(name)));
    found.collect::<Option<Vec<_>>>().filter(|found| !found.is_empty())
}

/// Leaves out deleted accounts, as the chat does.
fn missed(chat: &ChatState, stored: &Stored) -> Vec<Index> {
    let ends = stored.details.iter().filter_map(|entry| match entry.payload.operation()? {
        Operation::EndCall(end) => Some(&end.missed),
        _ => None,
    });
    let users = ends.flatten().map(|user| user.id(0));
    users.filter(|user| chat.accounts.user_names().is_listed(*user)).collect()
}
