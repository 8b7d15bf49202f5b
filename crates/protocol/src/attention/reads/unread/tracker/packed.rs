//! A tracker between its uses. A gateway has one for each conversation of each page.

use super::UnreadTracker;
use crate::log::Index;
use crate::query::{UnreadConversation, UnreadMessage};

/// An [`UnreadTracker`] in a fifth of the memory, or less.
#[derive(Clone, Debug)]
pub struct PackedTracker(Box<[u8]>);

/// A listed message, with the distance from the one before it instead of its index.
type Listed = (Index, Option<Index>, bool);

impl UnreadTracker {
    /// Packs it.
    pub fn pack(&self) -> PackedTracker {
        let Self { counts: it, index, early_markers } = self;
        let mut before = 0;
        let mut distance = |index: Index| index.wrapping_sub(std::mem::replace(&mut before, index));
        let newest: Vec<Listed> =
            it.newest.iter().map(|it| (distance(it.index), it.thread, it.mention)).collect();
        let names = (&it.channel, &it.title, &it.with);
        let numbers = (it.unread, it.mentions, it.upto, it.joined, it.last, it.marked, it.follows_all);
        let lists = (&it.threads, &it.late, &it.chosen_threads, early_markers);
        let bytes = rmp_serde::to_vec_named(&(index, names, numbers, lists, newest));
        PackedTracker(bytes.expect("they are plain data").as_slice().into())
    }
}

impl PackedTracker {
    /// Returns the tracker that was packed.
    pub fn unpack(&self) -> UnreadTracker {
        let (index, names, numbers, lists, newest): (_, _, _, _, Vec<Listed>) =
            crate::codec::decode(&self.0).expect("`pack` wrote them");
        let (channel, title, with) = names;
        let (unread, mentions, upto, joined, last, marked, follows_all) = numbers;
        let (threads, late, chosen_threads, early_markers) = lists;
        let mut before: Index = 0;
        let message = |(distance, thread, mention)| {
            before = before.wrapping_add(distance);
            UnreadMessage { index: before, thread, mention }
        };
        let newest = newest.into_iter().map(message).collect();
        let counts = UnreadConversation {
            channel,
            title,
            with,
            unread,
            mentions,
            upto,
            joined,
            last,
            threads,
            newest,
            marked,
            late,
            follows_all,
            chosen_threads,
        };
        UnreadTracker { counts, index, early_markers }
    }

    /// The bytes that it takes.
    pub fn size(&self) -> usize {
        self.0.len()
    }
}
