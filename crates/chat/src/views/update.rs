//! How an accepted operation changes the lists.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::Color;
use papo_protocol::{ConversationId, ExpiredEntry, FileId, KeywordMatches, Timeline};

use super::calls::Message;
use super::imports::note_imports;
use super::reactions::{note_reactions, react, remove_reactions};
use super::repeats::{note_equal_text, note_repeat};
use super::rewrites::note_rewrites;
use super::{ALL, List, Order, Row, RowKind, RowsMut, reading, replies, runs, summary, watching};
use crate::HandleMention;
use crate::consequences::Act;
use crate::views::Mark;

/// The rows of [`List::Details`].
const PREVIEW_ROW: Index = 0;
const CONTROLS_ROW: Index = 1;
const TITLE_ROW: Index = 2;
const CALL_ROW: Index = 3;

/// What an operation changes in the lists. Users and channels are ids.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are those of the operations")]
pub enum Change {
    /// The entry is a message. It calls its `audience` without a mention, and a reply may call the watchers of its channel.
    Posted {
        author: Index,
        time: WallTime,
        thread: Option<Index>,
        mentions: Vec<Index>,
        handles: Vec<HandleMention>,
        keywords: KeywordMatches,
        audience: Vec<Index>,
        calls_watchers: bool,
        also_to_channel: bool,
        is_tracked: bool,
    },
    /// The message was first written in another log, at this time and Lamport clock.
    Imported { micros: u64, clock: u64 },
    /// The message is the first of a run of messages that cannot be unread.
    BackfillBegan,
    /// The message may be older than the one before it in its conversation.
    Rewound,
    /// The message has the file whose upload this entry started.
    Attached { message: Index, upload: Index },
    /// The entry holds the text of such a file.
    FileText { message: Index, upload: Index },
    /// A file was removed from a message. A restored message may never have had its upload.
    Detached { message: Index, upload: Option<Index> },
    /// The entry holds the new text of a message. The mentions that it adds count as made by the entry `called_at`.
    Edited {
        message: Index,
        author: Index,
        thread: Option<Index>,
        mentions: Vec<Index>,
        handles: Vec<HandleMention>,
        keywords: KeywordMatches,
        called_at: Index,
    },
    /// The edit that follows brings more of a streamed text, which then has these mentions.
    Streamed { message: Index, author: Index, thread: Option<Index>, mentions: Vec<Index> },
    /// The mention of a user in a message is to call them, because they have joined its channel since.
    Mentioned { message: Index, author: Index, thread: Option<Index>, user: Index },
    /// A restored message, or its edit `called_at`, has called these users without naming them.
    Recalled {
        timeline: Timeline,
        message: Index,
        thread: Option<Index>,
        called_at: Index,
        users: Vec<Index>,
    },
    /// An edit also changed or removed the bar beside the message.
    Recolored { message: Index, color: Option<Color> },
    /// A message was deleted.
    Deleted { message: Index, thread: Option<Index> },
    /// A reaction was added or removed.
    Reacted { message: Index, user: Index, emoji: String, remove: bool },
    /// A message was pinned or unpinned.
    Pinned { message: Index, remove: bool },
    /// A message has other buttons and menus.
    Controls { message: Index },
    /// The same for the preview of its link.
    Preview { message: Index },
    /// The same for the title of its thread.
    ThreadTitle { message: Index },
    /// A chat with an assistant is about another channel.
    ThreadContext,
    /// The message has started a call. This and the next one are only signalled.
    CallStarted { message: Index },
    /// That call is over.
    CallEnded { message: Index, timeline: Timeline, seconds: u32, missed: Vec<Index> },
    /// The entry says how long the call of a message took.
    CallSummary { message: Index },
    /// A user's scheduled messages have changed. No list has them.
    Scheduled { user: Index },
    /// An author notifies a user of a message, whatever the hour is. No list has it.
    NotifiedAnyway { user: Index, author: Index, message: Index, conversation: ConversationId },
    /// The command or the press in this entry has begun to wait, or has ceased to. No list has it.
    Interaction { entry: Index },
    /// A modal or a Home tab was shown, changed or closed, or could not be shown.
    View { user: Index, bot: Index, view: Option<Index>, trigger: Option<Index>, problem: Option<String> },
    /// A user became a member of a channel.
    Joined { user: Index, channel: Index },
    /// A user now follows all threads of a channel, or does not. That may be no news.
    Watching { user: Index, channel: Index, is_watching: bool },
    /// A user joined a channel without an invitation.
    Arrived { user: Index, channel: Index },
    /// A user left a channel, or was removed `by` somebody. This and the next three change no list, but are [signalled](crate::Live::announce).
    Left { user: Index, channel: Index, by: Option<Index> },
    /// A user has lost a channel with their group. Only they are told, because thousands may go at once.
    Dropped { user: Index, channel: Index },
    /// A user's display name, role or access has changed.
    Person { user: Index },
    /// A user has changed what they are notified of.
    Preferences { user: Index },
    /// A user has read a conversation or a thread up to an index.
    Read { user: Index, conversation: ConversationId, thread: Option<Index>, upto: Index },
    /// A user has marked a message for themselves.
    Marked { user: Index, conversation: ConversationId, message: Index, thread: Option<Index>, mark: Mark },
    /// A user has marked everything as read.
    AllRead { user: Index },
    /// A user's saved messages have changed. No list has them.
    Saved { user: Index },
    /// Something of an account has changed that others must not notice.
    Account { user: Index },
    /// A private channel has passed to a user.
    Inherited { user: Index, channel: Index },
    /// Sessions of a user have lost access.
    Barred { user: Index },
    /// A custom emoji was added or removed.
    Emoji { removed: Option<FileId> },
    /// What `team`, `handles` or `apps` answers has changed.
    Team,
    /// The entry has changed nothing.
    Repeated,
    /// The entry replaces the text of another one, by the text that was in force at the entry `compared_at`.
    Restated { replaced: Index, compared_at: Index },
    /// A bot gets a row in [`List::News`].
    News { bot: Index, row: Row },
    /// The entry belongs in the audit trail.
    Audited(Act),
    /// An account was deleted.
    Forgotten { user: Index },
    /// These entries of a deleted channel are erased.
    Purged { channel: Index, entries: Vec<Index> },
    /// These entries of a conversation have reached their age.
    Expired { timeline: Timeline, entries: Vec<ExpiredEntry> },
}

impl Change {
    /// What the entry is in its conversation, if this change decides that.
    fn row_kind(&self) -> Option<RowKind> {
        match *self {
            Self::Posted { author, thread, also_to_channel, is_tracked, .. }
                if thread.is_none() || also_to_channel =>
            {
                Some(RowKind::Message { author, is_tracked })
            }
            Self::Posted { .. }
            | Self::Edited { .. }
            | Self::Mentioned { .. }
            | Self::Deleted { .. }
            | Self::Detached { .. }
            | Self::Reacted { .. }
            | Self::Controls { .. }
            | Self::Preview { .. }
            | Self::ThreadTitle { .. }
            | Self::ThreadContext
            | Self::Pinned { .. } => Some(RowKind::Hidden),
            _ => None,
        }
    }
}

/// Adds one accepted operation to the lists.
pub fn index(rows: &mut dyn RowsMut, update: &ViewUpdate) {
    let at = update.index;
    note_rewrites(rows, update);
    note_reactions(rows, update);
    note_imports(rows, update);
    let kind = update.changes.iter().find_map(Change::row_kind).unwrap_or(RowKind::Event);
    for timeline in &update.timelines {
        let kind = if matches!(timeline, Timeline::Inbox(_)) { RowKind::Hidden } else { kind };
        rows.put(List::Timeline(*timeline), Row::new(at, kind.value()));
        if kind == RowKind::Hidden && !matches!(timeline, Timeline::Inbox(_)) {
            runs::note_hidden(rows, *timeline, at);
        }
    }
    for change in &update.changes {
        match (change, update.timelines.first()) {
            (&Change::Imported { micros, clock }, _) => rows.put(List::Imported(micros), Row::new(at, clock)),
            (&Change::Attached { message, upload }, _) => {
                rows.put(List::Uploads(message), Row::new(upload, 0));
            }
            (&Change::FileText { message, upload }, _) => {
                rows.put(List::Uploads(message), Row::new(upload, at));
            }
            (&Change::Detached { message, upload: Some(upload) }, _) => {
                rows.delete(List::Uploads(message), upload);
            }
            (&Change::Joined { user, channel }, _) => {
                rows.put(List::Joined(user), Row::new(channel, at));
                replies::read_all_replies(rows, user, ConversationId::Channel(channel));
            }
            (&Change::Watching { user, channel, is_watching }, _) => {
                watching::watch(rows, at, user, channel, is_watching);
            }
            (&Change::Arrived { user, channel }, _) => rows.put(List::Arrivals(channel), Row::new(at, user)),
            (&Change::Read { user, conversation, thread, upto }, _) => {
                Conversation { rows, at, timeline: Timeline::between(user, conversation) }
                    .advance(user, thread, upto);
            }
            (&Change::Marked { user, conversation, message, thread, mark }, _) => {
                Conversation { rows, at, timeline: Timeline::between(user, conversation) }
                    .mark(at, user, message, thread, mark);
            }
            (&Change::Recalled { timeline, message, thread, called_at, ref users }, _) => {
                Conversation { rows, at, timeline }.recall(message, thread, users, called_at);
            }
            (&Change::CallSummary { message }, _) => rows.put(List::Details(message), Row::new(CALL_ROW, at)),
            (Change::Repeated, _) => note_repeat(rows, at),
            (&Change::Restated { replaced, compared_at }, _) => {
                note_equal_text(rows, at, replaced, compared_at);
            }
            (Change::News { bot, row }, _) => rows.put(List::News(*bot), row.clone()),
            (Change::Audited(act), _) => act.index(rows, at),
            (&Change::AllRead { user }, _) => reading::read_all(rows, user, at),
            (&Change::Forgotten { user }, _) => reading::forget(rows, user, at),
            (Change::Purged { channel, entries }, _) => {
                rows.remove(List::Arrivals(*channel), ALL);
                let mut conversation = Conversation { rows, at, timeline: Timeline::Channel(*channel) };
                entries.iter().for_each(|entry| conversation.purge(*entry));
            }
            (&Change::Expired { timeline, ref entries }, _) => {
                let mut conversation = Conversation { rows, at, timeline };
                entries.iter().for_each(|(entry, thread)| conversation.expire(*entry, *thread));
            }
            (_, Some(&timeline)) => Conversation { rows, at, timeline }.change(at, change),
            (_, None) => {}
        }
    }
}

/// The lists of one conversation.
pub(super) struct Conversation<'a> {
    pub(super) rows: &'a mut dyn RowsMut,
    /// The entry that is being added.
    pub(super) at: Index,
    pub(super) timeline: Timeline,
}

impl Conversation<'_> {
    fn change(&mut self, at: Index, change: &Change) {
        match *change {
            // It was authorized before the message expired, or comes from a backup.
            Change::Edited { message, .. }
            | Change::Mentioned { message, .. }
            | Change::Recolored { message, .. }
            | Change::Reacted { message, .. }
            | Change::Preview { message }
            | Change::ThreadTitle { message }
            | Change::Controls { message }
            | Change::Pinned { message, .. }
                if self.has_expired(message) => {}
            Change::Deleted { message, .. } if self.has_expired(message) => {
                self.rows.put(List::Expired(self.timeline), Row::new(message, RowKind::Hidden.value()));
            }
            Change::Posted {
                author,
                time,
                thread,
                ref mentions,
                ref handles,
                ref keywords,
                ref audience,
                calls_watchers,
                also_to_channel,
                is_tracked,
            } => {
                if let Timeline::Pair(one, other) = self.timeline {
                    self.rows.put(List::Partners(one), Row::new(other, 0));
                    self.rows.put(List::Partners(other), Row::new(one, 0));
                }
                let message = Message { index: at, thread, author };
                self.rows.put(List::Authored(author), Row::new(at, 0));
                if let Some(root) = thread {
                    summary::add_reply(self.rows, root, at, (author, is_tracked), time);
                    self.reply(at, root, author);
                    self.call_followers(message, root, audience, is_tracked);
                    if calls_watchers {
                        self.call_watchers(root, is_tracked);
                    }
                } else if is_tracked {
                    audience
                        .iter()
                        .filter(|user| **user != author)
                        .for_each(|user| self.address(message, *user));
                }
                if is_tracked {
                    self.add_mentions(message, mentions, handles, at);
                    self.add_keyword_calls(message, keywords, at);
                }
                if also_to_channel {
                    // It is unread in one place only: in the thread for those whom it calls.
                    for Row { index: user, .. } in self.rows.all(List::Notified(at)) {
                        self.rows.put(List::Ticked(user, self.timeline.seen_by(user)), Row::new(at, at));
                    }
                    if let (Timeline::Channel(channel), Some(root), true) =
                        (self.timeline, thread, is_tracked)
                    {
                        self.rows.put(List::Broadcasts(channel), Row::new(at, root));
                    }
                }
            }
            Change::BackfillBegan => self.rows.put(List::Backfills(self.timeline), Row::new(at, 0)),
            Change::Rewound => self.rows.put(List::Rewinds(self.timeline), Row::new(at, 0)),
            Change::Streamed { message, author, thread, ref mentions } => {
                self.mention_quietly(Message { index: message, thread, author }, mentions);
            }
            Change::Mentioned { message, author, thread, user } => {
                self.mention_newcomer(Message { index: message, thread, author }, user, at);
            }
            Change::Edited {
                message,
                author,
                thread,
                ref mentions,
                ref handles,
                ref keywords,
                called_at,
            } => {
                self.rows.put(List::Revisions, Row::new(message, at));
                let message = Message { index: message, thread, author };
                self.replace_mentions(message, mentions, handles, keywords, called_at);
                self.add_keyword_calls(message, keywords, called_at);
            }
            Change::Recolored { message, color } => {
                let bytes = color.map_or([0; 4], |Color([red, green, blue])| [1, red, green, blue]);
                self.rows.put(List::Colors, Row::new(message, u32::from_be_bytes(bytes).into()));
            }
            Change::Preview { message } => self.rows.put(List::Details(message), Row::new(PREVIEW_ROW, at)),
            Change::ThreadTitle { message } => self.rows.put(List::Details(message), Row::new(TITLE_ROW, at)),
            Change::Controls { message } => self.rows.put(List::Details(message), Row::new(CONTROLS_ROW, at)),
            Change::Deleted { message, thread } => self.delete(message, thread),
            Change::Reacted { message, user, ref emoji, remove } => {
                react(self.rows, at, message, user, emoji, remove);
            }
            Change::Pinned { message, remove }
                if remove == self.rows.get(List::Pins(self.timeline), message).is_none() =>
            {
                note_repeat(self.rows, at);
            }
            Change::Pinned { message, remove: true } => {
                self.rows.remove(List::Pins(self.timeline), message..=message);
            }
            Change::Pinned { message, remove: false } => {
                let kind = RowKind::Message { author: at, is_tracked: false };
                self.rows.put(List::Pins(self.timeline), Row::new(message, kind.value()));
            }
            _ => {}
        }
    }

    pub(super) fn kind_of(&self, message: Index) -> Option<RowKind> {
        self.rows.get(List::Timeline(self.timeline), message).map(RowKind::of)
    }

    fn reply(&mut self, reply: Index, root: Index, author: Index) {
        let expired = self.rows.get(List::Expired(self.timeline), root).map(RowKind::of);
        if expired.is_some() {
            self.update_root(root);
        }
        if let Some(RowKind::Message { author, .. }) = expired.or_else(|| self.kind_of(root)) {
            self.add_participant(root, author, reply);
        }
        self.take_part(root, author, reply);
    }

    fn has_expired(&self, entry: Index) -> bool {
        self.rows.get(List::Expired(self.timeline), entry).is_some()
    }

    fn delete(&mut self, message: Index, thread: Option<Index>) {
        self.rows.put(List::Revisions, Row::new(message, 0));
        self.unlist_for_author(message, thread);
        self.detach(message, thread);
    }

    fn expire(&mut self, entry: Index, thread: Option<Index>) {
        if self.has_expired(entry) {
            return;
        }
        let list = thread.map_or(List::Timeline(self.timeline), List::Thread);
        let kind = self.rows.get(list, entry).map_or(RowKind::Hidden, RowKind::of);
        self.unlist_for_author(entry, thread);
        self.rows.put(List::Expired(self.timeline), Row::new(entry, kind.value()));
        self.rows.remove(List::Timeline(self.timeline), entry..=entry);
        self.rows.remove(List::Revisions, entry..=entry);
        self.rows.delete(List::Colors, entry);
        self.detach(entry, thread);
    }

    /// Removes an entry of a deleted channel. A root comes before its replies.
    fn purge(&mut self, entry: Index) {
        self.remove_thread(entry);
        self.unlist_for_author(entry, None);
        self.rows.delete(List::Timeline(self.timeline), entry);
        runs::note_hidden(self.rows, self.timeline, entry);
        self.remove_calls(entry, None);
        self.unlist_reply(entry);
        remove_reactions(self.rows, entry);
        self.rows.remove(List::Details(entry), ALL);
    }

    /// A message that has replies stays listed, because exports still have its place.
    fn unlist_for_author(&mut self, message: Index, thread: Option<Index>) {
        let list = thread.map_or(List::Timeline(self.timeline), List::Thread);
        if let Some(RowKind::Message { author, .. }) = self.rows.get(list, message).map(RowKind::of)
            && summary::reply_count(self.rows, message) == 0
        {
            self.rows.delete(List::Authored(author), message);
        }
    }

    fn unlist_reply(&mut self, reply: Index) {
        if let Timeline::Channel(channel) = self.timeline {
            self.rows.delete(List::WatchedReplies(channel), reply);
            self.rows.delete(List::Broadcasts(channel), reply);
        }
    }

    /// Removes what refers to a message that is gone.
    fn detach(&mut self, message: Index, thread: Option<Index>) {
        if let Some(root) = thread {
            summary::remove_reply(self.rows, root, message);
            self.unlist_reply(message);
        }
        self.remove_calls(message, thread);
        // Otherwise each `unread` of a watcher would look into it, and no marker would ever pass it.
        if let Some(root) = thread
            && self.rows.first(List::Thread(root), ALL, Order::Ascending).is_none()
        {
            self.unlist_for_watchers(root);
            self.unlist_for_readers(root);
        }
        remove_reactions(self.rows, message);
        self.rows.remove(List::Details(message), ALL);
        self.rows.remove(List::Pins(self.timeline), message..=message);
        if thread.is_some() {
            // It may be in the conversation too.
            self.update_root(message);
        }
        self.update_root(thread.unwrap_or(message));
    }

    /// A message that is gone is shown only while it has replies.
    fn update_root(&mut self, root: Index) {
        let (timeline, has_expired) = (List::Timeline(self.timeline), self.has_expired(root));
        let is_deleted = || {
            self.rows.get(List::Revisions, root) == Some(0)
                && self.kind_of(root).is_some_and(RowKind::is_shown)
        };
        if !has_expired && !is_deleted() {
            return;
        }
        if self.rows.first(List::Thread(root), ALL, Order::Ascending).is_some() {
            runs::note_shown(self.rows, self.timeline, root);
            return self.rows.put(timeline, Row::new(root, RowKind::DeletedRoot.value()));
        }
        self.remove_thread(root);
        if has_expired {
            self.rows.remove(timeline, root..=root);
        } else {
            self.rows.put(timeline, Row::new(root, RowKind::Hidden.value()));
        }
        runs::note_hidden(self.rows, self.timeline, root);
    }
}

/// What the views of the store need to know about one accepted operation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ViewUpdate {
    /// The index of its entry in the log.
    pub index: Index,
    /// The timelines it is part of. The first is that of its conversation.
    pub timelines: Vec<Timeline>,
    /// Data that must not be shown any more, and is erased from all disks.
    pub erases: Vec<ErasableData>,
    /// What it changes in the present state of messages, and in what people have read.
    pub changes: Vec<Change>,
}
