mod tracker;

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::tracker::{Advance, UnreadTracker};
use super::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::live::Place;
use crate::chat::views::{ALL, EVERYBODY, List, Order, RowKind, Tables};
use crate::chat::{ConversationId, Refusal, Timeline};
use crate::log::Index;

/// Counts what the asker has not read, in their channels and private conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Unread {}

impl Unread {
    /// Counts stop here.
    pub const MAX_COUNT: u64 = 1000;
}

/// How many of the newest records of a conversation are looked at. Replies, reactions and the asker's own messages are not
/// counted, so [`Unread::MAX_COUNT`] alone does not bound the work.
const MAX_ROWS: usize = 10_000;
/// The most messages in one [`UnreadConversation::newest`], and in all of a reply.
const MAX_LISTED: usize = 50;
const MAX_LISTED_IN_ALL: usize = 1000;

/// What is unread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadCounts {
    /// All channels that the asker has joined, then all their private conversations.
    pub conversations: Vec<UnreadConversation>,
}

/// What is unread in one conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadConversation {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The messages of others after the marker, without replies.
    pub unread: u64,
    /// How many of them mention the asker.
    pub mentions: u64,
    /// The marker: everything up to this index is read.
    pub upto: Index,
    /// The index at which the asker joined the channel; 0 in a private conversation.
    #[serde(default)]
    pub joined: Index,
    /// The newest message, or 0.
    pub last: Index,
    /// The threads in which the asker took part, and which have unread replies.
    pub threads: Vec<UnreadThread>,
    /// The newest of the messages and replies that are counted, ascending: up to 50, and up to 1000 in all conversations.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub newest: Vec<UnreadMessage>,
}

/// A message that is counted as unread.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct UnreadMessage {
    /// Its index.
    pub index: Index,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// Whether it mentions the asker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mention: bool,
}

/// What is unread in one thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadThread {
    /// Its root.
    pub thread: Index,
    /// The replies of others after its marker.
    pub unread: u64,
    /// How many of them mention the asker.
    pub mentions: u64,
}

impl QueryHandler for Unread {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let channels: Vec<_> = asker.chat.channels_of(user).map(ConversationId::Channel).collect();
        let unsaved = asker.live.markers_of(user);
        let read = move |tables: &dyn Tables| -> Vec<_> {
            let partners =
                tables.all(List::Partners(user)).into_iter().map(|row| ConversationId::User(row.index));
            let reader = Reader { tables, user, unsaved };
            channels.into_iter().chain(partners).map(|of| (of, reader.count(of))).collect()
        };
        Ok(Plan::read(read, move |counted, chat, _| {
            let readable = counted.into_iter().filter(|(of, _)| chat.may_open(user, *of));
            let mut room = MAX_LISTED_IN_ALL;
            let conversations = readable.map(|(of, mut counts)| {
                counts.keep_newest(room);
                room -= counts.newest.len();
                let (channel, with) = chat.conversation_keys(of);
                UnreadConversation { channel, title: chat.conversation_title(of), with, ..counts }
            });
            Ok(QueryReply::Unread(Box::new(UnreadCounts { conversations: conversations.collect() })))
        }))
    }
}

impl UnreadConversation {
    fn keep_newest(&mut self, most: usize) {
        self.newest.drain(..self.newest.len().saturating_sub(most));
    }
}

struct Reader<'a> {
    tables: &'a dyn Tables,
    user: Index,
    unsaved: BTreeMap<Place, Index>,
}

impl Reader<'_> {
    fn marker(&self, of: ConversationId, thread: Option<Index>) -> Index {
        let saved = self.tables.get(List::Markers(self.user, of), thread.unwrap_or(0));
        saved.max(self.unsaved.get(&(of, thread)).copied()).unwrap_or(0)
    }

    fn count(&self, of: ConversationId) -> UnreadConversation {
        let joined = match of {
            ConversationId::Channel(channel) => self.tables.get(List::Joined(self.user), channel),
            ConversationId::User(_) => None,
        };
        let joined = joined.unwrap_or(0);
        let upto = self.marker(of, None).max(joined);
        let mut counts = UnreadConversation { upto, joined, ..Default::default() };
        self.count_replies(of, &mut counts);
        self.count_messages(Timeline::between(self.user, of), &mut counts);
        if counts.unread > 0 {
            let newer = counts.upto + 1..=*ALL.end();
            for mentioned in [self.user, EVERYBODY] {
                self.tables.scan(List::Mentions(mentioned, of), newer.clone(), Order::Descending, &mut |row| {
                    counts.mentions += u64::from(row.value != self.user && counts.mentions < counts.unread);
                    counts.newest.iter_mut().for_each(|message| message.mention |= message.index == row.index);
                    counts.mentions < counts.unread
                });
            }
        }
        counts.newest.sort_unstable();
        counts.keep_newest(MAX_LISTED);
        counts.newest.shrink_to_fit();
        counts
    }

    /// Goes back from the newest message to the marker. Messages that cannot be unread are skipped, and the marker moves over
    /// those that no unread one precedes.
    fn count_messages(&self, timeline: Timeline, counts: &mut UnreadConversation) {
        let (marker, mut rows, mut end) = (counts.upto, 0, Some(*ALL.end()));
        while let Some(last) = end.take().filter(|_| rows < MAX_ROWS) {
            let mut untracked = None;
            self.tables.scan(List::Timeline(timeline), 0..=last, Order::Descending, &mut |row| {
                rows += 1;
                if let RowKind::Message { author, is_tracked } = RowKind::of(row.value) {
                    counts.last = counts.last.max(row.index);
                    if row.index <= marker || !is_tracked {
                        untracked = Some(row.index).filter(|index| *index > marker);
                        return false;
                    }
                    if author != self.user {
                        (counts.unread, counts.upto) = (counts.unread + 1, marker);
                        if counts.unread <= MAX_LISTED as u64 {
                            counts.newest.push(UnreadMessage { index: row.index, ..UnreadMessage::default() });
                        }
                    }
                }
                counts.unread < Unread::MAX_COUNT && rows < MAX_ROWS
            });
            if let Some(index) = untracked {
                counts.upto = counts.upto.max(index);
                let run = self.tables.first(List::Backfills(timeline), 0..=index, Order::Descending);
                end = run.map(|run| run.index - 1);
            }
        }
    }

    fn count_replies(&self, of: ConversationId, conversation: &mut UnreadConversation) {
        let (mut threads, mut rows, joined) = (BTreeMap::new(), 0, conversation.joined);
        self.tables.scan(List::Replies(self.user, of), joined..=*ALL.end(), Order::Descending, &mut |row| {
            let thread = row.value / 2;
            let first =
                || (self.marker(of, Some(thread)), UnreadThread { thread, ..UnreadThread::default() });
            let (upto, counts) = threads.entry(thread).or_insert_with(first);
            if row.index > *upto {
                counts.unread += 1;
                counts.mentions += row.value % 2;
                if conversation.newest.len() < MAX_LISTED {
                    let (index, thread, mention) = (row.index, Some(thread), row.value % 2 == 1);
                    conversation.newest.push(UnreadMessage { index, thread, mention });
                }
            }
            rows += 1;
            rows < Unread::MAX_COUNT
        });
        conversation.threads =
            threads.into_values().map(|(_, counts)| counts).filter(|counts| counts.unread > 0).collect();
    }
}
