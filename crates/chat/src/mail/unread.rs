//! Finds the mentions and private messages that somebody has not read.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{ConversationId, NotifyLevel, Record};

use crate::attention::reads::unread::reader::Reader;
use crate::views::{List, Order, Place, Tables};
use crate::{ChatState, Live, MailContent, Missed, channels, mail, preferences};

/// The most conversations that a mail names, and the most authors of each.
const MAX_CONVERSATIONS: usize = 20;
const MAX_AUTHORS: usize = 3;

/// What the views must be told about a person.
#[derive(Debug)]
pub(super) struct Absentee {
    pub(super) user: Index,
    /// Only later calls count.
    pub(super) after: Index,
    channels: Vec<Index>,
    groups: Vec<Index>,
    unsaved: BTreeMap<Place, Index>,
}

/// An unread message that is meant for a person.
#[derive(Debug)]
pub(super) struct UnreadCall {
    conversation: ConversationId,
    thread: Option<Index>,
    /// The entry that calls: the message, or a later one about it.
    at: Index,
    is_mention: bool,
    author: Index,
    link: String,
}

impl Absentee {
    pub(super) fn new(chat: &ChatState, live: &Live, user: Index) -> Self {
        let channels: Vec<_> = chat.channels.channels_of(user).collect();
        Self {
            user,
            after: chat.outbox.people.get(&user).map_or(0, |it| it.returned_at),
            groups: channels.iter().copied().filter(|channel| chat.channels.is_group(*channel)).collect(),
            channels,
            unsaved: live.markers.markers_of(user),
        }
    }

    /// Their unread calls among these entries, oldest first.
    pub(super) fn calls(self, tables: &dyn Tables, entries: &RangeInclusive<Index>) -> Vec<UnreadCall> {
        let entries = (self.after + 1).max(*entries.start())..=*entries.end();
        let has_call =
            |list| !entries.is_empty() && tables.first(list, entries.clone(), Order::Ascending).is_some();
        // Most people have no call at all, and counting would go through all their conversations.
        let is_called = has_call(List::Calls(self.user))
            || tables.all(List::RostersOfUser(self.user)).iter().any(|row| has_call(List::Calls(row.index)))
            || tables.all(List::CrowdedThreads(self.user)).iter().any(|row| self.groups.contains(&row.value));
        if !is_called && !has_call(List::CallsToAll(None)) {
            return Vec::new();
        }
        let may_have_call = |conversation: &ConversationId| {
            is_called
                || matches!(*conversation, ConversationId::Channel(channel) if has_call(List::CallsToAll(Some(channel))))
        };
        let reader = Reader::new(tables, self.user, self.unsaved);
        let mut calls = Vec::new();
        for conversation in reader.conversations(&self.channels).filter(may_have_call) {
            let is_private =
                !matches!(conversation, ConversationId::Channel(channel) if !self.groups.contains(&channel));
            let (counts, unread) = reader.count(conversation);
            for (message, at) in unread {
                let thread = counts.threads.iter().find(|it| Some(it.thread) == message.thread);
                // Somebody who has marked a message as unread knows of it.
                let is_known = at < thread.map_or(counts.marked, |it| it.marked);
                if (message.mention || is_private) && entries.contains(&at) && !is_known {
                    calls.extend(UnreadCall::load(
                        tables,
                        (conversation, message.thread),
                        message.index,
                        at,
                        message.mention,
                    ));
                }
            }
        }
        calls.sort_unstable_by_key(|call| call.at);
        calls
    }
}

impl UnreadCall {
    /// `None` for a call that an import has brought.
    fn load(
        tables: &dyn Tables,
        (conversation, thread): Place,
        message: Index,
        at: Index,
        is_mention: bool,
    ) -> Option<Self> {
        let call = tables.entry(at).filter(|entry| entry.payload.native_operation().is_some())?;
        let entry = if at == message { call } else { tables.entry(message)? };
        let (time, clock) = entry.first_written();
        Some(Self {
            conversation,
            thread,
            at,
            is_mention,
            author: entry.author.id(message),
            link: Record::link_at(time, clock),
        })
    }
}

/// Whether the user gets mails about unread messages at all. Nobody is behind an unclaimed account yet.
pub(super) fn wants_unread_mail(chat: &ChatState, user: Index) -> bool {
    chat.accounts.user_names().is_listed(user)
        && chat.accounts.is_person(user)
        && !chat.accounts.is_removed(user)
        && !chat.accounts.is_claimable(user)
        && !chat.accounts.has_suspended_address(user)
        && !chat.outbox.people.get(&user).is_some_and(|it| it.has_stopped_unread)
}

/// Whether such a mail must wait for the user's working hours, or for the end of their pause.
pub(super) fn is_resting(chat: &ChatState, user: Index, now: WallTime) -> bool {
    chat.preferences.is_paused(user, now) || chat.preferences.off_hours(user, now).0
}

/// The mail about these calls, if any is left. The state has moved on while the views were read, so it is asked again.
pub(super) fn unread_content(
    chat: &ChatState,
    live: &Live,
    user: Index,
    mut calls: Vec<UnreadCall>,
) -> Option<MailContent> {
    let markers = live.markers.markers_of(user);
    calls.retain(|call| {
        channels::may_open(chat, user, call.conversation)
            && (call.is_mention || chat.messages.first_part_of(call.at).is_none())
            && preferences::notify_level(chat, user, call.conversation) != NotifyLevel::None
            && markers.get(&(call.conversation, call.thread)) < Some(&call.at)
    });
    if calls.is_empty() || !wants_unread_mail(chat, user) {
        return None;
    }
    let mut missed: Vec<Missed> = Vec::new();
    let mut positions = BTreeMap::new();
    for call in calls {
        let position = *positions.entry(call.conversation).or_insert(missed.len());
        if position == missed.len() {
            missed.push(Missed {
                channel: name_in_mail(chat, call.conversation),
                link: call.link,
                ..Missed::default()
            });
        }
        let Missed { authors, count, .. } = &mut missed[position];
        *count += 1;
        let author = channels::label(chat, user, call.author);
        if authors.len() < MAX_AUTHORS && !authors.contains(&author) {
            authors.push(author);
        }
    }
    let more = missed.len().saturating_sub(MAX_CONVERSATIONS);
    missed.truncate(MAX_CONVERSATIONS);
    Some(MailContent::Unread { missed, more, stop: mail::sign_stop(chat, user)? })
}

fn name_in_mail(chat: &ChatState, conversation: ConversationId) -> Option<String> {
    let ConversationId::Channel(channel) = conversation else { return None };
    let name = chat.channels.title(channel).unwrap_or_else(|| chat.channels.channel_names().display(channel));
    (!chat.channels.is_group(channel)).then(|| name.to_owned())
}
