//! The present state of messages, and what each person has read: lists of rows that are derived from the log.
//!
//! They grow with the history, so they are not part of [`ChatState`](super::ChatState). The store keeps them on disk, and
//! tests keep them in memory. Both only provide sorted lists: [`index`] decides what is written, and the
//! [queries](super::query) what is read. No row holds a name or a text, so erasing concerns only the log.

pub(crate) mod calls;
pub(crate) mod following;
pub(crate) mod imports;
mod present;
pub(crate) mod reactions;
mod reading;
mod repeats;
mod replies;
pub(crate) mod rewrites;
pub(crate) mod rosters;
mod runs;
pub(crate) mod summary;
mod threads;
pub(crate) mod update;
pub(crate) mod watching;

use std::ops::RangeInclusive;

use papo_protocol::log::{Blob, Entry, Index};
use papo_protocol::{ConversationId, Timeline};

pub(super) use self::calls::{Call, CallRow, UnnamedCall};
pub(super) use self::following::{Follower, follows};
pub use self::present::present;
pub(super) use self::present::timeline_of;
pub use self::present::{present_with_mentions, was_accepted};
pub use self::reading::Mark;
pub(crate) use self::reading::Place;
pub(super) use self::reading::{Progress, is_ticked};
pub(super) use self::repeats::changed_by;
pub(super) use self::replies::UnreadReply;
pub use self::rewrites::last_rewrite;
pub(super) use self::runs::scan_unhidden;
pub use self::update::{Change, index};

/// Every index that a row can have.
pub const ALL: RangeInclusive<Index> = 0..=i64::MAX as Index;

/// Stands for the user of a reaction that was taken back, and still marks the place of its group.
pub(super) const TAKEN_BACK: Index = 0;

/// A list of rows, sorted by their index. A conversation is named as its reader sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The records of a timeline, each with its [`RowKind`].
    Timeline(Timeline),
    /// The replies to a message that are not deleted, each with its [`RowKind`].
    Thread(Index),
    /// The pinned messages of a conversation. The [`RowKind`] of each has the entry that pinned it in place of an author.
    Pins(Timeline),
    /// The reactions to a message: the entry, the user and the emoji.
    Reactions(Index),
    /// Edited messages, each with the entry that holds its text; 0 for a deleted message.
    Revisions,
    /// The users who took part in a thread, each with the entry by which they first did.
    Followers(Index),
    /// The users and rosters that a message calls, each with the reason.
    Notified(Index),
    /// The messages outside threads that mention a user or everybody, each with its author.
    Mentions(Index, ConversationId),
    /// The replies of a thread for which a user has a row of their own: unread ones, and shared ones that they have read one by one.
    Replies(Index, Index),
    /// The unread ones among those that mention the user by a later entry, each with that entry.
    LateReplies(Index, Index),
    /// The unread replies that mention a user, each with its root.
    ReplyMentions(Index, ConversationId),
    /// The threads in which a user has unread replies: an index that none of those exceeds, with the root. Crowded threads, and those
    /// after a watcher's cursor, may be missing.
    UnreadThreads(Index, ConversationId),
    /// The users who have a thread in that list, each with its index there.
    UnreadBy(Index),
    /// How far a user has read: the conversation at index 0, and each thread at its root.
    Markers(Index, ConversationId),
    /// The channels of a user, each with the entry by which they last joined it.
    Joined(Index),
    /// The people with whom a user has a private conversation.
    Partners(Index),
    /// The imported messages that were first written in this microsecond, each with its Lamport clock of then.
    Imported(u64),
    /// The entries by which people joined a channel without an invitation. `history` has never had them, so no timeline does.
    Arrivals(Index),
    /// Numbered blocks of the log, each with the last entry that erased or replaced a text in it.
    Rewrites,
    /// The same for much smaller blocks.
    NarrowRewrites,
    /// The entries that hold the names of a message's files, each with the entry that holds the file's text, or 0.
    Uploads(Index),
    /// The messages whose files, or the texts of those, have changed after they were sent, each with the last entry that did so.
    FileChanges,
    /// The records that retention has taken out of a timeline, each with the [`RowKind`] that it had there or in its thread. So pages
    /// need not skip them, and `history` still has them.
    Expired(Timeline),
    /// Where each run of messages begins that cannot be unread, such as imported ones. Counting skips such a run.
    Backfills(Timeline),
    /// The messages and edits that call a user, read or not, each with its conversation.
    Calls(Index),
    /// The same for mentions of everybody, in one channel or in the whole chat.
    CallsToAll(Option<Index>),
    /// The edits that added a row to [`List::Mentions`], each with its message.
    LateMentions(Index, ConversationId),
    /// The messages outside threads that a user has read one by one, each with the entry that says so.
    Ticked(Index, ConversationId),
    /// The entries by which a user marked a conversation or a thread as unread. The value is twice the last index that stays
    /// read, plus one while the message after it is the marked one.
    Holds(Index, ConversationId, Option<Index>),
    /// The users who have marked everything as read, each with the entry by which they last did.
    AllRead,
    /// The entries besides messages that a marker must reach: those of holds, and those that added a mention later.
    Anchors(Timeline),
    /// The latest reply of each thread that a user follows, with its root. It does not move in a crowded thread.
    Threads(Index),
    /// The users who have a thread in that list, each with its index there.
    ListedBy(Index),
    /// The users who have taken part in a thread or have chosen whether to follow it, each with their stance.
    Stances(Index),
    /// The earlier stances of a user in a thread, by the entries from which they held.
    FormerStances(Index, Index),
    /// The roots of the threads in which a user has made such a choice.
    Choices(Index, ConversationId),
    /// The roots of the crowded threads that a user follows or has followed, each with its channel.
    CrowdedThreads(Index),
    /// The replies that went to their channel too and can be unread, each with its root.
    Broadcasts(Index),
    /// The users who watch a channel, each with the entry since which they do.
    Watchers(Index),
    /// The entries by which a user began to watch a channel, each with the one by which they ceased, or the highest index.
    WatchedSpans(Index, Index),
    /// The channels that a user ever watched, each with a cursor. [`List::UnreadThreads`] has the unread threads up to there.
    Watched(Index),
    /// The channels, each with the last entry by which somebody ceased to watch it.
    WatchEnds,
    /// The replies that have called the watchers of a channel, each with its root.
    WatchedReplies(Index),
    /// The latest reply of each thread of a watched channel, with its root; also the latest before a watcher ceased. Replies that can be
    /// unread (true) are apart from the others.
    LatestReplies(Index, bool),
    /// The rows of one thread in those two lists, each with 1 if it can be unread.
    LatestOfThread(Index),
    /// A few numbers about a thread, such as how many replies it has.
    Summary(Index),
    /// The last reply of each of the last few people who have replied in a thread, with its author.
    Repliers(Index),
    /// The first and the last of replies in a row that are of one author, or cannot be unread. Counting skips such a run.
    Runs(Index),
    /// The same for the hidden rows of a timeline.
    HiddenRuns(Timeline),
    /// Like [`List::Rewinds`], for the replies of a thread.
    ThreadRewinds(Index),
    /// The rosters, each with the last entry at which somebody had left it, or 0.
    Rosters,
    /// The handles that have a roster in a channel, each with that.
    RostersOfChannel(Index),
    /// The rosters that a user was ever on, each with its channel.
    RostersOfUser(Index),
    /// The users who were ever on a roster, each with the entry since which they are, or 0.
    Roster(Index),
    /// The first and the last entry of each time that a user was on a roster.
    RosterSpans(Index, Index),
    /// The messages of a user. A few of them may be gone.
    Authored(Index),
    /// The users whom a `mention` has called to a message.
    Newcomers(Index),
    /// The emoji of a message's reactions: the entry that first had one, how many people have it now, and the emoji.
    ReactionCounts(Index),
    /// The users who have the emoji that this entry first had, each with the entry of their reaction.
    Reactors(Index),
    /// The messages and edits that have called somebody without naming them, each with the strongest way in which it did.
    UnnamedCalls,
    /// The audit trail: what each entry did, and to whom.
    Acts,
    /// The channels of those acts. The value is twice the id, plus one if it is private.
    ActChannels,
    /// The messages that ever got a reaction with the emoji of this hash, or with any for 0.
    Reacted(u64),
    /// The messages whose colour an edit has changed. The bytes of the value are 1, red, green and blue; it is 0 for no bar.
    Colors,
    /// The messages that may be older than the one before them, because of an import. Between two of these, times never decrease.
    Rewinds(Timeline),
    /// For each kind of detail of a message, such as its preview, the entry that last set it. Removing a detail erases that entry's texts.
    Details(Index),
    /// Small numbered blocks of the log. The value has a bit for each entry that is an imported message.
    ImportedInBlock,
    /// The same blocks, each with the microsecond in which the oldest of those messages was written.
    OldestInBlock,
    /// The same for the newest.
    NewestInBlock,
    /// The accepted entries that have changed nothing, each with the entry that first had the same text, or 0.
    Repeats,
    /// What has happened to people, channels and emoji while a bot subscribed to that. One entry can have several rows.
    News(Index),
}

impl List {
    /// Three numbers that no other list has.
    pub fn key(self) -> (u8, u64, u64) {
        let of_timeline = |first, timeline| match timeline {
            Timeline::Channel(channel) => (first, channel, 0),
            Timeline::Pair(one, other) => (first + 1, one, other),
            Timeline::Inbox(user) => (first + 2, user, 0),
        };
        let of_reader = |first, user, conversation| match conversation {
            ConversationId::Channel(channel) => (first, user, channel),
            ConversationId::User(other) => (first + 1, user, other),
        };
        match self {
            Self::Timeline(timeline) => of_timeline(0, timeline),
            Self::Pins(timeline) => of_timeline(3, timeline),
            Self::Mentions(user, conversation) => of_reader(6, user, conversation),
            Self::ReplyMentions(user, conversation) => of_reader(8, user, conversation),
            Self::Markers(user, conversation) => of_reader(10, user, conversation),
            Self::Thread(root) => (12, root, 0),
            Self::Reactions(message) => (13, message, 0),
            Self::Revisions => (14, 0, 0),
            Self::Followers(root) => (15, root, 0),
            Self::Notified(message) => (16, message, 0),
            Self::Joined(user) => (17, user, 0),
            Self::Partners(user) => (18, user, 0),
            Self::Imported(micros) => (19, micros, 0),
            Self::Arrivals(channel) => (20, channel, 0),
            Self::Rewrites => (21, 0, 0),
            Self::NarrowRewrites => (21, 1, 0),
            Self::Uploads(message) => (22, message, 0),
            Self::Details(message) => (23, message, 0),
            Self::FileChanges => (24, 0, 0),
            Self::Expired(timeline) => of_timeline(30, timeline),
            Self::Backfills(timeline) => of_timeline(33, timeline),
            Self::Anchors(timeline) => of_timeline(36, timeline),
            Self::LateMentions(user, conversation) => of_reader(40, user, conversation),
            Self::Ticked(user, conversation) => of_reader(42, user, conversation),
            Self::Choices(user, conversation) => of_reader(44, user, conversation),
            Self::Holds(user, conversation, None) => of_reader(46, user, conversation),
            Self::Holds(user, _, Some(root)) => (48, user, root),
            Self::Calls(user) => (49, user, 0),
            Self::CallsToAll(channel) => (50, channel.unwrap_or(0), 0),
            Self::AllRead => (51, 0, 0),
            Self::Threads(user) => (52, user, 0),
            Self::Stances(root) => (53, root, 0),
            Self::Acts => (54, 0, 0),
            Self::ActChannels => (55, 0, 0),
            Self::UnnamedCalls => (57, 0, 0),
            Self::Reacted(emoji) => (60, emoji, 0),
            Self::Colors => (61, 0, 0),
            Self::Rewinds(timeline) => of_timeline(62, timeline),
            Self::ImportedInBlock => (65, 0, 0),
            Self::OldestInBlock => (66, 0, 0),
            Self::NewestInBlock => (67, 0, 0),
            Self::Repeats => (80, 0, 0),
            Self::News(bot) => (81, bot, 0),
            Self::UnreadThreads(user, conversation) => of_reader(100, user, conversation),
            Self::Replies(user, root) => (102, user, root),
            Self::LateReplies(user, root) => (103, user, root),
            Self::FormerStances(user, root) => (104, user, root),
            Self::CrowdedThreads(user) => (105, user, 0),
            Self::Broadcasts(channel) => (106, channel, 0),
            Self::Watchers(channel) => (107, channel, 0),
            Self::WatchedSpans(user, channel) => (108, user, channel),
            Self::Watched(user) => (109, user, 0),
            Self::WatchEnds => (110, 0, 0),
            Self::WatchedReplies(channel) => (111, channel, 0),
            Self::LatestReplies(channel, is_tracked) => (112, channel, is_tracked.into()),
            // These lie next to each other, so that a reply changes few pages.
            Self::Summary(root) => (113, root, 0),
            Self::Repliers(root) => (113, root, 1),
            Self::Runs(root) => (113, root, 2),
            Self::ThreadRewinds(root) => (113, root, 3),
            Self::LatestOfThread(root) => (113, root, 4),
            Self::UnreadBy(root) => (113, root, 5),
            Self::ListedBy(root) => (113, root, 6),
            Self::Authored(user) => (114, user, 0),
            Self::Newcomers(message) => (115, message, 0),
            Self::ReactionCounts(message) => (13, message, 1),
            Self::Reactors(first) => (116, first, 0),
            Self::Rosters => (117, 0, 0),
            Self::RostersOfChannel(channel) => (118, channel, 0),
            Self::RostersOfUser(user) => (119, user, 0),
            Self::Roster(roster) => (120, roster, 0),
            Self::RosterSpans(user, roster) => (121, user, roster),
            Self::HiddenRuns(timeline) => of_timeline(122, timeline),
        }
    }
}

/// One row of a [`List`], which says what the fields mean.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// Its place in the list.
    pub index: Index,
    /// A number below 2^63.
    pub value: u64,
    /// The emoji of a reaction.
    pub emoji: Option<String>,
}

impl Row {
    pub(super) const fn new(index: Index, value: u64) -> Self {
        Self { index, value, emoji: None }
    }
}

/// What a row of a timeline stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    /// A reply, a deleted message, or an operation that changes a message.
    Hidden,
    /// Something that happened to the channel.
    Event,
    /// A deleted or expired message that still has replies.
    DeletedRoot,
    /// A message.
    Message {
        /// The id of its author.
        author: Index,
        /// Whether it can be unread: see [`ApplyContext::is_tracked`](super::operation::ApplyContext::is_tracked).
        is_tracked: bool,
    },
}

impl RowKind {
    pub(super) const fn value(self) -> u64 {
        match self {
            Self::Hidden => 0,
            Self::Event => 1,
            Self::DeletedRoot => 2,
            Self::Message { author, is_tracked } => 4 + 2 * author + is_tracked as u64,
        }
    }

    pub(super) const fn of(value: u64) -> Self {
        match value {
            0 | 3 => Self::Hidden,
            1 => Self::Event,
            2 => Self::DeletedRoot,
            _ => Self::Message { author: (value - 4) / 2, is_tracked: value % 2 == 1 },
        }
    }

    /// Whether people see it as a message.
    pub(super) const fn is_shown(self) -> bool {
        matches!(self, Self::Message { .. } | Self::DeletedRoot)
    }
}

/// The direction of a scan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// The lowest index first.
    Ascending,
    /// The highest index first.
    Descending,
}

/// Reads the lists. A store that fails returns nothing more, and discards what its caller made of that.
pub trait Rows {
    /// Passes the rows in the range to `each`, until that returns false.
    fn scan(&self, list: List, range: RangeInclusive<Index>, order: Order, each: &mut dyn FnMut(Row) -> bool);

    /// The first row in the range.
    fn first(&self, list: List, range: RangeInclusive<Index>, order: Order) -> Option<Row> {
        let mut first = None;
        self.scan(list, range, order, &mut |row| {
            first = Some(row);
            false
        });
        first
    }

    /// The value of the row at `index`.
    fn get(&self, list: List, index: Index) -> Option<u64> {
        self.first(list, index..=index, Order::Ascending).map(|row| row.value)
    }

    /// All rows of a list, ascending.
    fn all(&self, list: List) -> Vec<Row> {
        self.take(list, ALL, Order::Ascending, usize::MAX)
    }

    /// The first `most` rows in the range, which must be at least one.
    fn take(&self, list: List, range: RangeInclusive<Index>, order: Order, most: usize) -> Vec<Row> {
        let mut rows = Vec::new();
        self.scan(list, range, order, &mut |row| {
            rows.push(row);
            rows.len() < most
        });
        rows
    }
}

/// Changes the lists.
pub trait RowsMut: Rows {
    /// Adds a row, or replaces the one with its index.
    fn put(&mut self, list: List, row: Row);

    /// Removes the rows in the range.
    fn remove(&mut self, list: List, range: RangeInclusive<Index>);

    /// Removes the row at `index`.
    fn delete(&mut self, list: List, index: Index) {
        self.remove(list, index..=index);
    }
}

/// The lists, and the log that they are derived from.
pub trait Tables: Rows {
    /// The index up to which the lists are complete.
    fn applied(&self) -> Index;

    /// An applied entry, without what was erased since.
    fn entry(&self, index: Index) -> Option<Entry>;

    /// The bytes of the chunk in such an entry; `None` if they are gone or damaged.
    fn bytes(&self, entry: &Entry) -> Option<Blob> {
        entry.chunk()?.data.clone()
    }
}
