//! Finds the newest replies that one user has not read in a conversation.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use papo_protocol::ConversationId;
use papo_protocol::log::Index;
use papo_protocol::query::{Unread, UnreadConversation, UnreadMessage, UnreadThread};

use super::reader::{Counted, MAX_COUNT, Reader};
use crate::views::{ALL, List, Order, Progress, UnreadReply, summary, watching};

impl Reader<'_> {
    /// Beyond the limit, only mentions add a thread.
    pub(super) fn count_replies(&self, of: ConversationId, counts: &mut UnreadConversation) -> Vec<Counted> {
        let (newest, threads) = Default::default();
        let mut finder = Finder { reader: self, of, joined: counts.joined, newest, threads };
        finder.scan(List::UnreadThreads(self.user, of), ALL);
        if let ConversationId::Channel(channel) = of {
            finder.add_shared(channel);
        }
        let is_cut = finder.newest.len() == MAX_COUNT;
        if is_cut {
            finder.add_older_mentions();
        }
        let (mut threads, mut counted) = (BTreeMap::new(), Vec::new());
        for &(thread, UnreadReply { index, is_mention, at }) in finder.newest.values() {
            let thread_counts = threads.entry(thread).or_insert_with(|| {
                let progress = &finder.threads[&thread];
                let oldest =
                    is_cut.then(|| self.follower(of, thread).unread(progress, ALL, Order::Ascending, 1));
                let first = oldest.and_then(|oldest| oldest.first().map(|it| it.index)).unwrap_or(index);
                UnreadThread { thread, first, marked: progress.marked(), ..UnreadThread::default() }
            });
            thread_counts.unread = (thread_counts.unread + 1).min(Unread::MAX_COUNT);
            thread_counts.mentions = (thread_counts.mentions + u64::from(is_mention)).min(Unread::MAX_COUNT);
            counted.push((UnreadMessage { index, thread: Some(thread), mention: is_mention }, at));
        }
        counts.threads = threads.into_values().collect();
        counted
    }
}

struct Finder<'a> {
    reader: &'a Reader<'a>,
    of: ConversationId,
    joined: Index,
    /// The unread replies, each after its root.
    newest: BTreeMap<Index, (Index, UnreadReply)>,
    /// The threads that were looked into.
    threads: BTreeMap<Index, Progress>,
}

impl Finder<'_> {
    /// Only replies after this index can still be among the newest.
    fn threshold(&self) -> Index {
        self.newest.keys().next().copied().filter(|_| self.newest.len() == MAX_COUNT).unwrap_or(0)
    }

    /// Looks into the threads of a list that has their roots by their latest replies.
    fn scan(&mut self, list: List, range: RangeInclusive<Index>) {
        let tables = self.reader.tables;
        tables.scan(list, range, Order::Descending, &mut |row| {
            let is_new_enough = row.index > self.threshold();
            if is_new_enough {
                self.add_thread(row.value);
            }
            is_new_enough
        });
    }

    /// Looks into the threads that the user's own list may lack.
    fn add_shared(&mut self, channel: Index) {
        let reader = self.reader;
        let floor = self.joined.max(reader.all_read);
        if let Some(cursor) = reader.watched.get(&channel) {
            let newer = floor.max(*cursor) + 1..=*ALL.end();
            for span in watching::spans(reader.tables, reader.user, channel, newer).into_iter().rev() {
                self.scan(List::LatestReplies(channel, true), span);
            }
        }
        let latest = |root| Some((summary::latest_reply(reader.tables, root)?, root));
        let crowded: BTreeMap<_, _> = reader.crowded_in(channel).filter_map(latest).collect();
        for (latest, root) in crowded.into_iter().rev() {
            if latest > floor.max(self.threshold()) {
                self.add_thread(root);
            }
        }
    }

    fn add_thread(&mut self, root: Index) {
        if self.threads.contains_key(&root) {
            return;
        }
        let progress = self.reader.progress((self.of, Some(root)), self.joined);
        let newer = self.threshold() + 1..=*ALL.end();
        for reply in
            self.reader.follower(self.of, root).unread(&progress, newer, Order::Descending, MAX_COUNT)
        {
            self.newest.insert(reply.index, (root, reply));
            if self.newest.len() > MAX_COUNT {
                self.newest.pop_first();
            }
        }
        self.threads.insert(root, progress);
    }

    fn add_older_mentions(&mut self) {
        let Self { reader, of, joined, .. } = *self;
        let older = 0..=self.threshold() - 1;
        reader.tables.scan(List::ReplyMentions(reader.user, of), older, Order::Descending, &mut |row| {
            let (index, root) = (row.index, row.value);
            let progress =
                self.threads.entry(root).or_insert_with(|| reader.progress((of, Some(root)), joined));
            let at = reader.follower(of, root).mentioned_at(index);
            if !progress.covers(index, at) {
                self.newest.insert(index, (root, UnreadReply { index, is_mention: true, at }));
            }
            self.newest.len() < 2 * MAX_COUNT
        });
    }
}
