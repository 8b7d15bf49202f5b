//! The chunks whose copy here is bad, and how often each was replaced.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::FileId;
use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_replica::repair::{Condition, Troubles};

use super::Repairer;
use crate::ChunkId;
use crate::repair::Context;

/// How often a copy is replaced before it is given up. Something removes it on purpose then, such as a virus scanner.
pub const MOST_REPAIRS: u32 = 3;
/// A copy that has lasted this long starts afresh. It is longer than the week between two scans of a whole disk.
const REPAIRS_COUNT_FOR: Duration = Duration::from_hours(24 * 30);
/// See [`Troubles::postpone`].
const PAUSE_ON_DISK: Duration = Duration::from_millis(50);
const PAUSE_IN_BUCKET: Duration = Duration::from_secs(5);
/// The time between two searches for what can be forgotten, for each chunk that they go through.
const PAUSE_OF_FORGETTING: Duration = Duration::from_micros(100);

/// How often each copy was replaced, and when last.
pub(super) type Repairs = BTreeMap<ChunkId, (u32, Instant)>;

pub(super) fn of_file(
    troubles: &Troubles<ChunkId>,
    file: FileId,
) -> impl Iterator<Item = (ChunkId, Condition)> {
    troubles.range(ChunkId { file, entry: 0 }..=ChunkId { file, entry: Index::MAX })
}

impl Repairer {
    /// Sets the condition of a chunk, and gives it another turn after a pause.
    pub(super) fn postpone(&mut self, context: &Context<'_>, chunk: ChunkId, condition: Condition) {
        let each = if context.chat.files.is_in_bucket(chunk.file) { PAUSE_IN_BUCKET } else { PAUSE_ON_DISK };
        self.troubles.postpone(context.now, chunk, condition, each);
    }

    pub(super) fn note_repair(&mut self, now: Instant, chunk: ChunkId) {
        let (count, last) = self.repairs.entry(chunk).or_default();
        *count += 1;
        *last = now;
    }

    /// Forgets the chunks of files that have ended, and repairs that have lasted.
    pub(super) fn forget_old(&mut self, &Context { now, chat, .. }: &Context<'_>) {
        if now < self.next_forgetting {
            return;
        }
        self.next_forgetting =
            now + PAUSE_OF_FORGETTING * (self.troubles.count() + self.repairs.len()) as u32;
        let has_ended = |chunk: &ChunkId| chunk.entry <= chat.last_applied() && !chat.files.has_chunk(*chunk);
        for chunk in self.troubles.range(..).map(|(chunk, _)| chunk).filter(has_ended).collect::<Vec<_>>() {
            self.troubles.remove(chunk);
        }
        self.repairs.retain(|chunk, (_, last)| {
            now < *last + REPAIRS_COUNT_FOR || self.troubles.condition(*chunk).is_some()
        });
    }
}
