use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::log::Index;
use papo_protocol::operation::EVERYBODY;
use papo_protocol::query::{Activity, CallKind, QueryReply};
use papo_protocol::{ConversationId, Refusal, Timeline};

use super::list::{self, Item, has_expired, is_in};
use super::unread::reader::Reader;
use crate::attention;
use crate::attention::reminders::AppearedReminder;
use crate::history::reads::messages::find::Stored;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::rosters::Enrolment;
use crate::views::{ALL, CallRow, List, Order, Progress, Row, Tables, is_ticked, watching};

/// Looking into one channel's list costs about as much as skipping this many rows.
const ROWS_PER_SEEK: usize = 16;

impl QueryRule for Activity {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user, Self { before, limit, unread }) = (asker.chat, asker.user()?, self.clone());
        let channels: Vec<_> = chat.channels.channels_of(user).collect();
        let groups: Vec<_> =
            channels.iter().copied().filter(|channel| unread && chat.channels.is_group(*channel)).collect();
        let last = before.map_or(*ALL.end(), |before| before.saturating_sub(1).min(*ALL.end()));
        let unsaved = asker.live.markers.markers_of(user);
        let reminders: Vec<_> =
            attention::appeared_reminders(chat, user).filter(|it| it.is_unread || !unread).collect();
        let read = move |tables: &dyn Tables| {
            let reader = Reader::new(tables, user, unsaved);
            let (wanted, found, reminded) = (limit.get() + 1, Vec::new(), BTreeSet::new());
            let mut finder = Finder { reader, channels: &channels, last, wanted, found, reminded };
            finder.add_reminders(reminders);
            if unread {
                finder.find_unread(&groups);
            } else {
                finder.find_all();
            }
            finder.load(unread)
        };
        Ok(Plan::read(read, move |items, chat, find_mentions| {
            let mut page = list::page(chat, user, &items, limit, find_mentions);
            // Programs page by the last message's index, as elsewhere. That skips nothing if it is also the message's place.
            if let Some(end) = page
                .messages
                .iter()
                .rposition(|listed| listed.at == listed.message.index)
                .filter(|_| page.more)
            {
                page.messages.truncate(end + 1);
                page.next = Some(page.messages[end].at);
            }
            Ok(QueryReply::Activity(Box::new(page)))
        }))
    }
}

/// A call whose message is not read from the log yet.
struct Found {
    at: Index,
    message: Index,
    conversation: ConversationId,
    /// `None` if the message tells.
    kind: Option<CallKind>,
}

struct Finder<'a> {
    reader: Reader<'a>,
    channels: &'a [Index],
    /// The highest index of the page.
    last: Index,
    wanted: usize,
    /// The newest first.
    found: Vec<Found>,
    /// These messages are listed at their reminders, on whichever page, and not again for another call.
    reminded: BTreeSet<Index>,
}

impl Finder<'_> {
    fn add_reminders(&mut self, mut reminders: Vec<AppearedReminder>) {
        let (Reader { tables, user, .. }, kind) = (&self.reader, Some(CallKind::Reminder));
        reminders.retain(|it| !has_expired(*tables, *user, it.conversation, it.message));
        self.add(
            reminders
                .iter()
                .map(|it| Found { at: it.at, message: it.message, conversation: it.conversation, kind })
                .collect(),
        );
        self.reminded = reminders.iter().map(|it| it.message).collect();
    }

    /// Goes by conversations, because an unread call may lie behind any number of read ones.
    fn find_unread(&mut self, groups: &[Index]) {
        for conversation in self.reader.conversations(self.channels).collect::<Vec<_>>() {
            let (_, counted) = self.reader.count(conversation);
            let calls = counted
                .into_iter()
                .filter(|(it, _)| it.mention || it.thread.is_some() || is_in(groups, conversation));
            let kind = |is_mention: bool| is_mention.then_some(CallKind::Mention);
            self.add(
                calls
                    .map(|(it, at)| Found { at, message: it.index, conversation, kind: kind(it.mention) })
                    .collect(),
            );
        }
    }

    fn find_all(&mut self) {
        self.scan(List::Calls(self.reader.user), usize::MAX);
        // One list for the whole chat is quickest, unless it is mostly of channels that the user is not in.
        if !self.scan(List::CallsToAll(None), ROWS_PER_SEEK * self.channels.len()) {
            for channel in self.channels {
                self.scan(List::CallsToAll(Some(*channel)), usize::MAX);
            }
        }
        let is_member = |channel: &Index| self.channels.binary_search(channel).is_ok();
        let watched: Vec<_> = self.reader.watched.keys().copied().filter(is_member).collect();
        let crowded: Vec<_> = self.reader.crowded.iter().copied().filter(|it| is_member(&it.0)).collect();
        let rosters: Vec<_> =
            self.reader.rosters.iter().filter(|it| is_member(&it.value)).map(|it| it.index).collect();
        for roster in rosters {
            self.scan_roster(&Enrolment::load(self.reader.tables, self.reader.user, roster));
        }
        // New threads fill the page soonest.
        for (channel, root) in crowded.into_iter().rev() {
            let (conversation, mut calls) = (ConversationId::Channel(channel), Vec::new());
            self.reader.follower(conversation, root).scan_crowded(self.range(), &mut |reply| {
                calls.extend(self.shared_call(conversation, reply));
                calls.len() < self.wanted
            });
            self.add(calls);
        }
        // Last, because it steps over the replies of those threads.
        for channel in watched {
            self.scan_watched(channel);
        }
    }

    /// The indices that can still get onto the page.
    fn range(&self) -> RangeInclusive<Index> {
        self.found.get(self.wanted - 1).map_or(0, |oldest| oldest.at)..=self.last
    }

    /// Adds the messages that have called the user through a roster.
    fn scan_roster(&mut self, enrolment: &Enrolment) {
        let (Reader { tables, user, .. }, extent) = (&self.reader, enrolment.extent());
        let range = *self.range().start().max(extent.start())..=self.last.min(*extent.end());
        let is_for_user = |call: &Found| {
            tables.get(List::Mentions(enrolment.roster, call.conversation), call.message) != Some(*user)
                && enrolment.is_called_by(*tables, call.message)
        };
        let mut calls = Vec::new();
        tables.scan(List::Calls(enrolment.roster), range, Order::Descending, &mut |row| {
            calls.extend(self.call(&row, false).filter(is_for_user));
            calls.len() < self.wanted
        });
        self.add(calls);
    }

    /// Adds the replies that have called the user as a watcher of a channel.
    fn scan_watched(&mut self, channel: Index) {
        let (Reader { tables, user, .. }, conversation) = (&self.reader, ConversationId::Channel(channel));
        let mut calls = Vec::new();
        for span in watching::spans(*tables, *user, channel, self.range()).into_iter().rev() {
            // A thread in which the user has a stance may have any number of replies in a row, so its stance is kept.
            let mut overridden = None;
            if calls.len() < self.wanted {
                tables.scan(List::WatchedReplies(channel), span, Order::Descending, &mut |row| {
                    if overridden.is_none_or(|(root, since)| root != row.value || row.index < since) {
                        match self.reader.follower(conversation, row.value).stance_at(row.index) {
                            Some(stance) => overridden = Some((row.value, stance.since)),
                            None => calls.extend(self.shared_call(conversation, row.index)),
                        }
                    }
                    calls.len() < self.wanted
                });
            }
        }
        self.add(calls);
    }

    /// `None` if the user has a call of their own for that reply.
    fn shared_call(&self, conversation: ConversationId, reply: Index) -> Option<Found> {
        let is_listed = self.reminded.contains(&reply)
            || self.reader.tables.get(List::Notified(reply), self.reader.user).is_some();
        (!is_listed).then_some(Found { at: reply, message: reply, conversation, kind: None })
    }

    /// Adds the calls of a list that belong on the page. Returns false if it has stopped after `most_rows`.
    fn scan(&mut self, list: List, most_rows: usize) -> bool {
        let Reader { tables, user, .. } = self.reader;
        let mut first = *self.range().start();
        if let List::CallsToAll(Some(channel)) = list {
            first = first.max(Progress::joined(tables, user, ConversationId::Channel(channel)));
        }
        let (mut calls, mut rows) = (Vec::new(), 0);
        tables.scan(list, first..=self.last, Order::Descending, &mut |row| {
            calls.extend(self.call(&row, matches!(list, List::CallsToAll(_))));
            rows += 1;
            calls.len() < self.wanted && rows < most_rows
        });
        self.add(calls);
        rows < most_rows
    }

    fn call(&self, &Row { index: at, value, .. }: &Row, is_to_all: bool) -> Option<Found> {
        let (Reader { tables, user, .. }, CallRow { conversation, is_mention, is_late }) =
            (&self.reader, CallRow::of(value));
        if !is_in(self.channels, conversation)
            || is_to_all && at < Progress::joined(*tables, *user, conversation)
        {
            return None;
        }
        let message =
            if is_late { tables.entry(at)?.payload.operation()?.handler().target_entry()? } else { at };
        let is_own = is_to_all && tables.get(List::Mentions(EVERYBODY, conversation), message) == Some(*user);
        let kind = is_mention.then_some(CallKind::Mention);
        (!is_own && !self.reminded.contains(&message)).then_some(Found { at, message, conversation, kind })
    }

    /// Keeps the newest calls, one for each message.
    fn add(&mut self, calls: Vec<Found>) {
        if calls.is_empty() {
            return;
        }
        self.found.extend(
            calls.into_iter().filter(|call| call.at <= self.last && !self.reminded.contains(&call.message)),
        );
        self.found.sort_by_key(|call| Reverse((call.at, call.kind.is_some())));
        let mut listed = BTreeSet::new();
        self.found.retain(|call| listed.len() < self.wanted && listed.insert(call.message));
    }

    fn load(self, are_unread: bool) -> Vec<Item> {
        let Reader { tables, user, .. } = self.reader;
        let item = |&Found { at, message, conversation, kind }| {
            let stored = Stored::load(tables, Timeline::between(user, conversation), message)?;
            let thread = stored.entry.payload.operation()?.extensions()?.reply_to;
            let call = kind.unwrap_or(if thread.is_some() { CallKind::Reply } else { CallKind::Private });
            let is_read = || {
                let (place, joined) = ((conversation, thread), Progress::joined(tables, user, conversation));
                self.reader.progress(place, joined).covers(message, at)
                    || is_ticked(tables, user, place, message, at)
            };
            Some(Item {
                stored,
                conversation,
                at,
                call: Some(call),
                unread: are_unread || call != CallKind::Reminder && !is_read(),
            })
        };
        self.found.iter().filter_map(item).collect()
    }
}
