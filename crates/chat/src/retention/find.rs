//! Finds expired entries in the views, a few at a time.

use std::collections::VecDeque;
use std::ops::RangeInclusive;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, ErasableData, Index};
use papo_protocol::operation::{DeleteMessage, EditMessage};
use papo_protocol::{ExpiredEntry, Operation, Timeline};

use super::{earliest, written_at};
use crate::views::{List, Order, RowKind, Tables, timeline_of};

/// About how many entries one [`Expiry`](super::Expiry) erases. Messages wait for the disk meanwhile.
const BATCH: usize = 256;
/// How many entries one read looks at. Other reads wait meanwhile.
const LOOKS: usize = 1024;

/// A search for what has expired in a channel, in one block of the log, or in the conversations of a deleted account.
#[derive(Clone, Debug)]
pub struct SweepRead {
    pub(super) channel: Option<Index>,
    pub(super) account: Option<Index>,
    /// The entry that set the age.
    pub(super) setting: Index,
    pub(super) before: WallTime,
    /// The last entry of the log when the search began, and its time.
    pub(super) as_of: (Index, WallTime),
    /// The first index of the block, if the age is that of the whole chat.
    pub(super) block: Option<Index>,
    /// The parts of the log that are still to be read.
    pub(super) ranges: VecDeque<RangeInclusive<Index>>,
    /// When the oldest entry that stays was written.
    pub(super) oldest: Option<WallTime>,
}

/// The result of a [`SweepRead`].
#[derive(Debug)]
pub struct SweepReadDone {
    /// How the search continues.
    pub(super) rest: SweepRead,
    /// A message comes before the operations that changed it. A refused entry is in no conversation.
    pub(super) due: Vec<(Option<Timeline>, ExpiredEntry)>,
    /// How many entries were read in vain.
    pub(super) young: u32,
}

impl SweepRead {
    /// Reads the next entries.
    pub fn run(self, tables: &dyn Tables) -> SweepReadDone {
        let timeline = self.channel.map(Timeline::Channel).or(self.account.map(Timeline::Inbox));
        let (mut done, mut looks) = (SweepReadDone { rest: self, due: Vec::new(), young: 0 }, LOOKS);
        while looks > 0
            && let Some(range) = done.rest.ranges.pop_front()
        {
            let end = *range.end();
            let candidates = candidates(tables, timeline, range, looks);
            for index in candidates {
                if let Some(entry) = tables.entry(index) {
                    done.examine(tables, &entry);
                }
                looks -= 1;
                if looks == 0 || done.due.len() >= BATCH {
                    done.rest.ranges.push_front(index + 1..=end);
                    return done;
                }
            }
        }
        done
    }
}

/// The first entries in the range that may have expired. The whole chat's are taken from the log, which has the private
/// conversations and the refused texts too.
fn candidates(
    tables: &dyn Tables,
    timeline: Option<Timeline>,
    range: RangeInclusive<Index>,
    count: usize,
) -> Vec<Index> {
    let Some(timeline) = timeline else { return range.take(count).collect() };
    let mut found = Vec::new();
    tables.scan(List::Timeline(timeline), range, Order::Ascending, &mut |row| {
        if !matches!(RowKind::of(row.value), RowKind::Event | RowKind::DeletedRoot) {
            found.push(row.index);
        }
        found.len() < count
    });
    found
}

impl SweepReadDone {
    fn examine(&mut self, tables: &dyn Tables, entry: &Entry) {
        let (Some(time), Some(operation)) = (written_at(entry), entry.payload.operation()) else { return };
        if time >= self.rest.before {
            (self.rest.oldest, self.young) = (earliest(self.rest.oldest, Some(time)), self.young + 1);
            return;
        }
        let row =
            |timeline| Some((timeline, RowKind::of(tables.get(List::Timeline(timeline), entry.index)?)));
        match timeline_of(entry).and_then(row) {
            None if entry.holds(ErasableData::Text(entry.index)) => {
                self.due.push((None, (entry.index, None)));
            }
            // A deleted root has no text, and the state must go on refusing replies to it.
            None | Some((_, RowKind::DeletedRoot)) => {}
            Some((timeline, _)) => {
                if let Operation::EditMessage(EditMessage { target, thread, .. })
                | Operation::DeleteMessage(DeleteMessage { target, thread, .. }) = operation
                    && self.due.iter().all(|(_, (index, _))| index != target)
                {
                    // An edit holds the text of its message, and must not go before it.
                    if tables.get(List::Expired(timeline), *target).is_none() {
                        return;
                    }
                    // A restore may have changed the message after it expired, which the state has to forget.
                    self.due.push((Some(timeline), (*target, *thread)));
                }
                let thread = operation.extensions().and_then(|extensions| extensions.reply_to);
                self.due.push((Some(timeline), (entry.index, thread)));
            }
        }
    }
}
