//! The chunks whose copy here is bad, and when each is tried next.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_protocol::FileId;
use papo_protocol::clock::Instant;
use papo_protocol::log::Index;

use crate::ChunkId;
use crate::repair::Context;

/// How often a copy is replaced before it is given up. Something removes it on purpose then, such as a virus scanner.
pub const MOST_REPAIRS: u32 = 3;
/// A copy that has lasted this long starts afresh. It is longer than the week between two scans of a whole disk.
const REPAIRS_COUNT_FOR: Duration = Duration::from_hours(24 * 30);
/// The pause between two attempts doubles from the first to the longest. A lost chunk has the longest at once.
const FIRST_PAUSE: Duration = Duration::from_millis(500);
const LONGEST_PAUSE: Duration = Duration::from_secs(15);
/// With many bad chunks the pause grows further, by this much for each, which limits the rate of all attempts.
const PAUSE_ON_DISK: Duration = Duration::from_millis(50);
const PAUSE_IN_BUCKET: Duration = Duration::from_secs(5);
/// The time between two searches for what can be forgotten, for each chunk that they go through.
const PAUSE_OF_FORGETTING: Duration = Duration::from_micros(100);

/// What is known about a bad copy, from the mildest to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    /// The first attempt to replace it has not ended.
    Mending,
    /// Another servidor has the chunk, but this copy has gone too often.
    GivenUp,
    /// An attempt has neither replaced it, nor shown that it is lost.
    Unmended,
    /// Nobody has the chunk.
    Lost,
}

#[derive(Debug)]
struct Trouble {
    condition: Condition,
    /// `None` during an attempt.
    due: Option<Instant>,
    pause: Duration,
}

#[derive(Debug, Default)]
pub(super) struct Troubles {
    by_chunk: BTreeMap<ChunkId, Trouble>,
    queue: BTreeSet<(Instant, ChunkId)>,
    /// How often each copy was replaced, and when last.
    repairs: BTreeMap<ChunkId, (u32, Instant)>,
    next_forgetting: Instant,
}

impl Troubles {
    pub(super) fn iter(&self) -> impl Iterator<Item = (ChunkId, Condition)> {
        self.by_chunk.iter().map(|(chunk, trouble)| (*chunk, trouble.condition))
    }

    pub(super) fn of_file(&self, file: FileId) -> impl Iterator<Item = (ChunkId, Condition)> {
        let chunks = ChunkId { file, entry: 0 }..=ChunkId { file, entry: Index::MAX };
        self.by_chunk.range(chunks).map(|(chunk, trouble)| (*chunk, trouble.condition))
    }

    pub(super) fn condition(&self, chunk: ChunkId) -> Option<Condition> {
        self.by_chunk.get(&chunk).map(|trouble| trouble.condition)
    }

    /// A chunk that is known already keeps its turn. Otherwise two servidores would make each other ask without a pause.
    pub(super) fn add(&mut self, now: Instant, chunk: ChunkId) {
        self.by_chunk.entry(chunk).or_insert_with(|| {
            self.queue.insert((now, chunk));
            Trouble { condition: Condition::Mending, due: Some(now), pause: FIRST_PAUSE }
        });
    }

    pub(super) fn remove(&mut self, chunk: ChunkId) {
        self.set_due(chunk, None);
        self.by_chunk.remove(&chunk);
    }

    /// Ends the pause of a chunk, if it has one.
    pub(super) fn hurry(&mut self, now: Instant, chunk: ChunkId) {
        if self.by_chunk.get(&chunk).is_some_and(|trouble| trouble.due > Some(now)) {
            self.set_due(chunk, Some(now));
        }
    }

    pub(super) fn first_due(&self, now: Instant) -> Option<ChunkId> {
        self.queue.first().filter(|(due, _)| *due <= now).map(|(_, chunk)| *chunk)
    }

    pub(super) fn set_due(&mut self, chunk: ChunkId, due: Option<Instant>) {
        let Some(trouble) = self.by_chunk.get_mut(&chunk) else { return };
        if let Some(earlier) = std::mem::replace(&mut trouble.due, due) {
            self.queue.remove(&(earlier, chunk));
        }
        self.queue.extend(due.map(|due| (due, chunk)));
    }

    /// Sets the condition of a chunk, and gives it another turn after a pause.
    pub(super) fn postpone(&mut self, context: &Context<'_>, chunk: ChunkId, condition: Condition) {
        let each = if context.chat.files.is_in_bucket(chunk.file) { PAUSE_IN_BUCKET } else { PAUSE_ON_DISK };
        let longest = LONGEST_PAUSE.max(each * self.by_chunk.len() as u32);
        let Some(trouble) = self.by_chunk.get_mut(&chunk) else { return };
        let due = context.now + if condition == Condition::Lost { longest } else { trouble.pause };
        trouble.pause = longest.min(trouble.pause * 2);
        trouble.condition = condition;
        self.set_due(chunk, Some(due));
    }

    pub(super) fn note_repair(&mut self, now: Instant, chunk: ChunkId) {
        let (count, last) = self.repairs.entry(chunk).or_default();
        *count += 1;
        *last = now;
    }

    pub(super) fn may_repair(&self, chunk: ChunkId) -> bool {
        self.repairs.get(&chunk).is_none_or(|(count, _)| *count < MOST_REPAIRS)
    }

    pub(super) fn forget_repairs(&mut self) {
        self.repairs.clear();
    }

    /// Forgets the chunks of files that have ended, and repairs that have lasted.
    pub(super) fn forget_old(&mut self, &Context { now, chat, .. }: &Context<'_>) {
        if now < self.next_forgetting {
            return;
        }
        self.next_forgetting = now + PAUSE_OF_FORGETTING * (self.by_chunk.len() + self.repairs.len()) as u32;
        let has_ended = |chunk: &ChunkId| chunk.entry <= chat.last_applied() && !chat.files.has_chunk(*chunk);
        for chunk in self.by_chunk.keys().copied().filter(has_ended).collect::<Vec<_>>() {
            self.remove(chunk);
        }
        self.repairs
            .retain(|chunk, (_, last)| now < *last + REPAIRS_COUNT_FOR || self.by_chunk.contains_key(chunk));
    }
}
