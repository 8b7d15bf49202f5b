//! Whom a message concerns, by the state in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};
use papo_protocol::operation::EVERYBODY;
use papo_protocol::{ConversationId, NotifyLevel, Subscription, Timeline};

use crate::views::following::SharedAudience;
use crate::{
    ChatState, DueReminder, Live, Notification, Route, attention, channels, credentials, preferences, records,
};

/// A message that is due.
#[derive(Debug)]
pub(super) struct Message {
    pub(super) index: Index,
    /// The entry that is due: the message itself, or an edit.
    pub(super) at: Index,
    pub(super) author: Index,
    pub(super) timeline: Timeline,
    pub(super) thread: Option<Index>,
    /// The users whom that entry mentions, and those who took part in its thread or chose to follow it, sorted.
    pub(super) called: Vec<Index>,
    /// The same with those who follow all threads of the conversation.
    pub(super) marked: Vec<Index>,
    /// Only those whom it mentions.
    pub(super) mentioned: Vec<Index>,
    /// For a reply in a channel: those whom it may call although the lists above lack them.
    pub(super) shared: Option<Arc<SharedAudience>>,
    /// The users whom it calls by another entry instead, sorted.
    pub(super) called_later: Vec<Index>,
}

impl Message {
    /// Its shared audience, if it calls the user as one of that.
    fn shared_with(&self, user: Index) -> Option<&SharedAudience> {
        let audience = self.shared.as_deref()?;
        (audience.shares(user, self.index) && self.called_later.binary_search(&user).is_err())
            .then_some(audience)
    }
}

/// A message that a user is notified of, unless they have read it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Candidate {
    pub(super) user: Index,
    pub(super) conversation: ConversationId,
    pub(super) thread: Option<Index>,
    pub(super) index: Index,
    pub(super) at: Index,
    pub(super) is_shared: bool,
    pub(super) author: Index,
}

/// For each subscriber, the newest message that concerns them in each conversation and thread, and each late mention; oldest first.
pub(super) fn candidates(
    chat: &ChatState,
    live: &Live,
    messages: &[Message],
    now: WallTime,
) -> Vec<Candidate> {
    let mut timelines = BTreeMap::<Timeline, Vec<&Message>>::new();
    for message in messages.iter().rev() {
        timelines.entry(message.timeline).or_default().push(message);
    }
    let mut candidates = Vec::new();
    for (timeline, messages) in timelines {
        for user in audience(chat, timeline, &messages)
            .into_iter()
            .filter(|user| chat.credentials.is_subscriber(*user))
        {
            let conversation = timeline.seen_by(user);
            let level = level(chat, user, conversation, now);
            if level == NotifyLevel::None {
                continue;
            }
            let concerns = |it: &Message| {
                if chat.messages.first_part_of(it.index).is_some() {
                    return it.author != user
                        && [EVERYBODY, user].iter().any(|user| it.mentioned.contains(user));
                }
                let shared = it.shared_with(user);
                let is_called = [EVERYBODY, user].iter().any(|user| it.called.binary_search(user).is_ok())
                    || shared.is_some_and(|audience| audience.is_follower(user));
                let is_marked =
                    it.thread.is_none() || shared.is_some() || it.marked.binary_search(&user).is_ok();
                let is_reminder = conversation == ConversationId::User(user) && it.marked.contains(&user);
                (it.author != user || is_reminder)
                    && (is_called || level == NotifyLevel::All && it.at == it.index && is_marked)
            };
            let mut threads = BTreeSet::new();
            let newest =
                messages.iter().filter(|it| concerns(it) && (it.at != it.index || threads.insert(it.thread)));
            let newest = newest.map(|message| {
                let Message { index, at, author, thread, .. } = **message;
                let is_shared = message.shared_with(user).is_some();
                Candidate { user, conversation, thread, index, at, is_shared, author }
            });
            candidates.extend(newest.filter(|it| !is_read(live, it)));
        }
    }
    candidates.sort_by_key(|candidate| candidate.at);
    candidates
}

/// Everybody whom these messages may concern. In a large channel, that is usually far fewer than its members.
fn audience(chat: &ChatState, timeline: Timeline, messages: &[&Message]) -> BTreeSet<Index> {
    let called = || messages.iter().flat_map(|it| &it.called).copied();
    match timeline {
        Timeline::Pair(one, other) => [one, other].into(),
        Timeline::Channel(channel)
            if chat.channels.is_group(channel) || called().any(|user| user == EVERYBODY) =>
        {
            chat.channels.members(channel).collect()
        }
        Timeline::Channel(channel) => {
            let threads: BTreeMap<_, _> =
                messages.iter().filter_map(|it| it.thread.zip(it.shared.as_deref())).collect();
            let followers = threads.into_values().flat_map(SharedAudience::followers);
            preferences::watchers(chat, channel).into_iter().chain(called()).chain(followers).collect()
        }
        Timeline::Inbox(_) => BTreeSet::new(),
    }
}

/// Adds names and subscriptions. The state has moved on while the views were read, so it is asked again.
pub(super) fn notifications(
    chat: &ChatState,
    live: &Live,
    unread: Vec<(Candidate, Arc<Entry>)>,
    now: WallTime,
) -> Vec<Notification> {
    let is_due = |it: &Candidate| {
        level(chat, it.user, it.conversation, now) != NotifyLevel::None && !is_read(live, it)
    };
    let due = unread.into_iter().filter(|(candidate, _)| is_due(candidate));
    let notify = |(candidate, entry): (Candidate, Arc<Entry>)| {
        let plain = notification(chat, candidate, entry.payload.operation()?.text()?.as_str()?.into(), now)?;
        if candidate.at == candidate.index {
            return Some(plain);
        }
        let route =
            Route::LateMention { message: candidate.index, link: records::record(chat, &entry)?.link() };
        Some(Notification { route, thread: None, ..plain })
    };
    due.filter_map(notify).collect()
}

/// The user has chosen its time, so neither a muted conversation nor working hours silence it.
pub(super) fn reminder(
    chat: &ChatState,
    DueReminder { user, message, at }: DueReminder,
    entry: &Entry,
    now: WallTime,
) -> Option<Notification> {
    chat.attention
        .reminders
        .get(user, message)
        .filter(|it| it.is_unread && !chat.accounts.is_removed(user))?;
    let (conversation, record, author) =
        (attention::saved_in(chat, user, message)?, records::record(chat, entry)?, entry.author.id(message));
    if chat.preferences.is_paused(user, now) && !chat.preferences.rings_at_any_hour(user, conversation) {
        return None;
    }
    let candidate =
        Candidate { user, conversation, thread: None, index: message, at, is_shared: false, author };
    let plain = notification(chat, candidate, record.text()?.into(), now)?;
    Some(Notification {
        route: Route::Reminder { message, link: record.link() },
        title: format!("⏰ {}", plain.title),
        ..plain
    })
}

/// The subscriptions of a user that get pushes now.
pub(super) fn browsers(chat: &ChatState, user: Index, now: WallTime) -> Vec<Subscription> {
    let is_barred =
        |id| credentials::is_session_barred(chat, user, chat.credentials.subscriptions.by_id[&id].session_id);
    chat.credentials.subscriptions(user).filter(|it| it.until > now && !is_barred(it.id)).collect()
}

pub(super) fn notification(
    chat: &ChatState,
    candidate: Candidate,
    text: Arc<str>,
    now: WallTime,
) -> Option<Notification> {
    let Candidate { user, conversation, thread, index, at, author, .. } = candidate;
    let subscriptions = browsers(chat, user, now);
    if subscriptions.is_empty() || chat.messages.is_deleted_message(index) {
        return None;
    }
    let mut title = channels::label(chat, user, author);
    if chat.accounts.is_bot(author) {
        // No name has a colon.
        title.insert_str(0, "bot: ");
    }
    let route = match conversation {
        ConversationId::User(other) => Route::Private(channels::partner_name(chat, other)),
        ConversationId::Channel(channel) => {
            let name = chat.channels.channel_names().display(channel);
            let place = match chat.channels.group(channel) {
                Some(group) => {
                    let others = group.iter().filter(|member| **member != user);
                    others.map(|member| channels::label(chat, user, *member)).collect::<Vec<_>>().join(", ")
                }
                None => format!("#{}", chat.channels.title(channel).unwrap_or(name)),
            };
            title = format!("{title} · {place}");
            Route::Channel(name.to_owned())
        }
    };
    let files = chat.files.file_names(index).join(", ");
    let text = if files.is_empty() { text } else { format!("{text} 📎 {files}").trim_start().into() };
    let receiver = chat.accounts.user_names().display(user).to_owned();
    Some(Notification { user, receiver, subscriptions, route, thread, index: at, title, text })
}

/// The user's level, or `None` while they are silenced, or take no part in the conversation.
fn level(chat: &ChatState, user: Index, conversation: ConversationId, now: WallTime) -> NotifyLevel {
    let listens = attention::listens_to(chat, user, conversation)
        && chat.preferences.silenced_until(user, conversation, now).is_none();
    if listens { preferences::notify_level(chat, user, conversation) } else { NotifyLevel::None }
}

fn is_read(live: &Live, &Candidate { user, conversation, thread, at, .. }: &Candidate) -> bool {
    live.markers.markers_of(user).get(&(conversation, thread)) >= Some(&at)
}
