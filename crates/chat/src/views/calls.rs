//! Whom a message calls: the people whom it mentions or whose keywords it has, the recipients of a private message, and the followers of a thread.
//!
//! Each person has a list of calls, but all `@all` mentions share one. So `activity` reads two lists however many channels there are, and
//! an `@all` to 10,000 members does not write 10,000 rows.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::operation::EVERYBODY;
use papo_protocol::{ConversationId, KeywordMatches};

use super::update::Conversation;
use super::{ALL, List, Row, RowKind, Rows, UnreadReply};
use crate::views::Progress;

/// Why a message calls one user, or [`EVERYBODY`]. It is the value of a row in [`List::Notified`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Call {
    /// The entry that brought the mention, if there is one: the message itself, an edit, or a `mention`.
    pub(crate) mentioned_at: Option<Index>,
    /// Whether it calls them even without a mention.
    pub(crate) is_addressed: bool,
    /// Whether the mention is only one of their keywords.
    is_keyword: bool,
}

impl Call {
    const KEYWORD_BIT: u64 = 1 << 62;

    pub(crate) fn of(value: u64) -> Self {
        Self {
            mentioned_at: Some(value % Self::KEYWORD_BIT / 2).filter(|at| *at != 0),
            is_addressed: value % 2 == 1,
            is_keyword: value >= Self::KEYWORD_BIT,
        }
    }

    pub(crate) fn find(rows: &dyn Rows, message: Index, user: Index) -> Self {
        rows.get(List::Notified(message), user).map(Self::of).unwrap_or_default()
    }

    /// A mention by the entry `at`, of somebody whom nothing else calls.
    pub(crate) fn mention(at: Index) -> Self {
        Self { mentioned_at: Some(at), ..Self::default() }
    }

    fn value(self) -> u64 {
        2 * self.mentioned_at.unwrap_or(0)
            + u64::from(self.is_addressed)
            + Self::KEYWORD_BIT * u64::from(self.is_keyword)
    }

    /// The entry that brought a mention by a name or a handle. Others can see what a mention does, so that must not depend on keywords.
    pub(crate) fn named_at(self) -> Option<Index> {
        self.mentioned_at.filter(|_| !self.is_keyword)
    }

    /// The entry by which the message calls. A marker must reach it before the call counts as read.
    pub(crate) fn at(self, message: Index) -> Index {
        self.mentioned_at.unwrap_or(message)
    }
}

/// The value of a row in [`List::Calls`] or [`List::CallsToAll`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct CallRow {
    pub(crate) conversation: ConversationId,
    pub(crate) is_mention: bool,
    /// Whether the row's index is that of an edit.
    pub(crate) is_late: bool,
}

impl CallRow {
    pub(crate) fn of(value: u64) -> Self {
        let kind = if value & 4 == 0 { ConversationId::Channel } else { ConversationId::User };
        Self { conversation: kind(value / 8), is_mention: value & 2 != 0, is_late: value & 1 != 0 }
    }

    fn value(self) -> u64 {
        let conversation = match self.conversation {
            ConversationId::Channel(channel) => 8 * channel,
            ConversationId::User(user) => 8 * user + 4,
        };
        conversation + 2 * u64::from(self.is_mention) + u64::from(self.is_late)
    }
}

/// The value of a row in [`List::UnnamedCalls`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum UnnamedCall {
    Handle,
    /// Also whatever a restore has called in the place of one.
    Keyword,
}

impl UnnamedCall {
    pub(crate) const fn of(value: u64) -> Self {
        if value == Self::Handle as u64 { Self::Handle } else { Self::Keyword }
    }
}

/// A message that may call people.
#[derive(Clone, Copy)]
pub(super) struct Message {
    pub(super) index: Index,
    pub(super) thread: Option<Index>,
    pub(super) author: Index,
}

impl Conversation<'_> {
    /// Calls a user without mentioning them.
    pub(super) fn address(&mut self, message: Message, user: Index) {
        let old = self.remove_call(message.index, message.thread, user);
        self.add_call(message, user, Call { is_addressed: true, ..old });
    }

    /// Lets the entry `at` mention users and handles. `names` has both.
    pub(super) fn add_mentions(
        &mut self,
        message: Message,
        names: &[Index],
        handles: &[HandleMention],
        at: Index,
    ) {
        for &name in names {
            let Some(mention) = handles.iter().find(|mention| mention.handle == name) else {
                self.mention(message, name, at);
                continue;
            };
            self.note_unnamed_call(at, UnnamedCall::Handle);
            // The handle's own row tells an edit that its members have been called.
            self.rows.put(List::Notified(message.index), Row::new(name, Call::mention(at).value()));
            let mut singly: BTreeSet<_> = mention.users.iter().copied().collect();
            if self.call_roster(message, mention, at) {
                // A call of somebody's own, such as that of a keyword, hides the roster's.
                let own = self.rows.all(List::Notified(message.index));
                singly = own.iter().map(|row| row.index).filter(|user| singly.contains(user)).collect();
            }
            // The members do not follow the thread by this, because everybody can see its followers.
            for user in singly.into_iter().filter(|user| *user != message.author) {
                if self.call_of(message.index, user).named_at().is_none() {
                    self.mark_as_mentioned(message, user, at);
                }
            }
        }
    }

    /// Calls the users whose keywords the entry `at` brings. As with a handle, they do not follow the thread by this.
    pub(super) fn add_keyword_calls(&mut self, message: Message, keywords: &KeywordMatches, at: Index) {
        for &user in keywords.now.difference(&keywords.before) {
            if self.call_of(message.index, user).mentioned_at.is_none() {
                self.call_by_keyword(message, user, at);
            }
        }
    }

    fn call_by_keyword(&mut self, message: Message, user: Index, at: Index) {
        let is_addressed =
            self.remove_call(message.index, message.thread, user).is_addressed || message.thread.is_some();
        self.add_call(message, user, Call { mentioned_at: Some(at), is_addressed, is_keyword: true });
        self.note_unnamed_call(at, UnnamedCall::Keyword);
    }

    fn note_unnamed_call(&mut self, at: Index, kind: UnnamedCall) {
        if kind == UnnamedCall::Keyword || self.rows.get(List::UnnamedCalls, at).is_none() {
            self.rows.put(List::UnnamedCalls, Row::new(at, kind as u64));
        }
    }

    /// Lets the restored entry `at` call users as a keyword does, so that the edits which follow keep those calls.
    pub(super) fn recall(&mut self, index: Index, thread: Option<Index>, users: &[Index], at: Index) {
        self.note_unnamed_call(at, UnnamedCall::Keyword);
        let list = thread.map_or(List::Timeline(self.timeline), List::Thread);
        let Some(RowKind::Message { author, .. }) = self.rows.get(list, index).map(RowKind::of) else {
            return;
        };
        let is_also_in_channel =
            thread.is_some() && at == index && self.kind_of(index).is_some_and(RowKind::is_shown);
        for &user in users {
            self.call_by_keyword(Message { index, thread, author }, user, at);
            if is_also_in_channel {
                self.rows.put(List::Ticked(user, self.timeline.seen_by(user)), Row::new(index, index));
            }
        }
    }

    /// Lets the entry `at` mention a user.
    fn mention(&mut self, message: Message, user: Index, at: Index) {
        if user == message.author {
            return;
        }
        self.mark_as_mentioned(message, user, at);
        if let Some(root) = message.thread {
            self.take_part(root, user, at);
            self.list_thread(root, user);
        }
    }

    fn mark_as_mentioned(&mut self, message: Message, user: Index, at: Index) {
        let is_addressed =
            self.remove_call(message.index, message.thread, user).is_addressed || message.thread.is_some();
        self.add_call(message, user, Call { mentioned_at: Some(at), is_addressed, is_keyword: false });
    }

    /// Lets the entry `at` mention a user, unless the message has mentioned them since they joined. So it calls them once.
    pub(super) fn mention_newcomer(&mut self, message: Message, user: Index, at: Index) {
        let joined = Progress::joined(self.rows, user, self.timeline.seen_by(user));
        let mentioned_at = self.call_of(message.index, user).named_at();
        if mentioned_at.is_none_or(|earlier| earlier < joined) {
            self.rows.put(List::Newcomers(message.index), Row::new(user, 0));
            self.mention(message, user, at);
        }
    }

    /// Mentions those of the users whom the message has called already, as if it had done so from its beginning.
    pub(super) fn mention_quietly(&mut self, message: Message, users: &[Index]) {
        for &user in users {
            let call = Call::find(self.rows, message.index, user);
            let is_shared =
                || message.thread.is_some_and(|root| self.follower(user, root).shares(message.index));
            if call.mentioned_at.is_none() && (call.is_addressed || is_shared()) {
                self.without_calling_anew(message, user, |it| {
                    it.mark_as_mentioned(message, user, message.index);
                });
            }
        }
    }

    /// Changes how a message calls a user. A reply that they have read stays read.
    fn without_calling_anew(&mut self, message: Message, user: Index, change: impl FnOnce(&mut Self)) {
        let read_in = message.thread.filter(|root| !self.follower(user, *root).is_open(message.index));
        change(self);
        if let Some(root) = read_in {
            self.tick_reply(user, root, message.index);
        }
    }

    /// Applies an edit. Only the mentions that it adds call anew, so correcting a word calls nobody twice.
    pub(super) fn replace_mentions(
        &mut self,
        message: Message,
        users: &[Index],
        handles: &[HandleMention],
        keywords: &KeywordMatches,
        at: Index,
    ) {
        let mut added = users.to_vec();
        let rosters =
            self.keep_rosters(message, handles, users.iter().chain(&keywords.now).copied().collect());
        let members: BTreeSet<_> =
            handles.iter().flat_map(|mention| &mention.users).chain(&rosters).collect();
        for Row { index: user, value, .. } in self.rows.all(List::Notified(message.index)) {
            let call = Call::of(value);
            let has_keyword = keywords.now.contains(&user);
            match call.named_at() {
                Some(_) if users.contains(&user) => added.retain(|it| *it != user),
                Some(_) if members.contains(&user) => {}
                Some(_) if has_keyword => {
                    let kept = Call { is_keyword: true, ..call };
                    self.rows.put(List::Notified(message.index), Row::new(user, kept.value()));
                    self.note_unnamed_call(call.at(message.index), UnnamedCall::Keyword);
                }
                Some(_) => self.unmention(message, user),
                None if call.is_keyword && !has_keyword && keywords.before.contains(&user) => {
                    self.unmention(message, user);
                }
                None => {}
            }
        }
        self.add_mentions(message, &added, handles, at);
        // A name makes a follower also of somebody whom a handle had called. Otherwise the followers would reveal its members.
        let Some(root) = message.thread else { return };
        for &user in users.iter().filter(|name| handles.iter().all(|mention| mention.handle != **name)) {
            if user != message.author && self.rows.get(List::Followers(root), user).is_none() {
                self.take_part(root, user, at);
                self.list_thread(root, user);
            }
        }
    }

    /// An unread reply stays unread, but no longer counts as a mention.
    fn unmention(&mut self, message: Message, user: Index) {
        self.without_calling_anew(message, user, |it| {
            if it.remove_call(message.index, message.thread, user).is_addressed {
                it.address(message, user);
            }
        });
    }

    /// Removes all calls of a message that is gone.
    pub(super) fn remove_calls(&mut self, message: Index, thread: Option<Index>) {
        let called = self.rows.all(List::Notified(message));
        for &Row { index: user, .. } in &called {
            self.remove_call(message, thread, user);
            if let Some(root) = thread {
                self.unlist_if_read(user, root);
            }
        }
        if !called.is_empty() {
            self.rows.remove(List::Newcomers(message), ALL);
        }
    }

    pub(super) fn add_call(&mut self, Message { index, thread, author }: Message, user: Index, call: Call) {
        let (conversation, at) = (self.timeline.seen_by(user), call.at(index));
        let (is_mention, is_late) = (call.mentioned_at.is_some(), at != index);
        self.rows.put(List::Notified(index), Row::new(user, call.value()));
        for list in activity_lists(user, conversation) {
            self.rows.put(list, Row::new(at, CallRow { conversation, is_mention, is_late }.value()));
        }
        if let Some(root) = thread {
            self.add_unread_reply(user, root, UnreadReply { index, is_mention, at });
        } else if is_mention {
            self.rows.put(List::Mentions(user, conversation), Row::new(index, author));
        }
        if is_late && thread.is_none() {
            self.rows.put(List::LateMentions(user, conversation), Row::new(at, index));
        }
        if is_late {
            self.rows.put(List::Anchors(self.timeline), Row::new(at, 0));
        }
    }

    /// Returns the call that it has removed.
    fn remove_call(&mut self, message: Index, thread: Option<Index>, user: Index) -> Call {
        let (call, conversation) = (Call::find(self.rows, message, user), self.timeline.seen_by(user));
        if call != Call::default() {
            self.rows.delete(List::Notified(message), user);
            if let Some(root) = thread {
                self.remove_unread_reply(user, root, message);
            } else {
                // The purge of a channel does not say which of its messages are replies.
                self.rows.delete(List::ReplyMentions(user, conversation), message);
                self.rows.delete(List::Mentions(user, conversation), message);
            }
            for list in activity_lists(user, conversation).chain([List::LateMentions(user, conversation)]) {
                self.rows.delete(list, call.at(message));
            }
        }
        call
    }
}

fn activity_lists(user: Index, conversation: ConversationId) -> impl Iterator<Item = List> {
    let lists = match conversation {
        ConversationId::Channel(channel) if user == EVERYBODY => {
            [Some(List::CallsToAll(None)), Some(List::CallsToAll(Some(channel)))]
        }
        _ => [Some(List::Calls(user)), None],
    };
    lists.into_iter().flatten()
}

/// Whom one handle in a message calls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandleMention {
    /// The id of the handle.
    pub handle: Index,
    /// The ids of the users.
    pub users: Vec<Index>,
}
