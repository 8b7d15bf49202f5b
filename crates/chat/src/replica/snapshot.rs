//! Snapshots: the state after some committed entry, so that a start need not replay the log before it.
//!
//! A snapshot is a cache on one servidor's disk. No other servidor ever sees it, and the log stays whole.

use std::fmt;
use std::sync::Arc;

use papo_protocol::hash::hash;
use papo_protocol::log::{Index, Position};
use papo_protocol::voters::VoterHistory;
use papo_replica::HistoryDigest;
use papo_replica::replica::Checkpoint;
use serde::{Deserialize, Serialize};

use super::Replica;
use crate::replica::{Chat, Recovery};
use crate::{ChatState, RequestBlock, SnapshotSource};

/// Raise it whenever the state gains, loses or reorders a field. There are no migrations: other versions are ignored.
const VERSION: u32 = 27;

/// What to store. Store it only once the log's erasures up to [`Snapshot::index`] are durable, since a start from it does not
/// repeat them.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The last entry that it covers.
    pub index: Index,
    /// The state, with a checksum.
    pub state: Vec<u8>,
    /// The remembered requests. Most of them were in the snapshot before, too.
    pub blocks: Vec<Arc<RequestBlock>>,
}

#[derive(Serialize, Deserialize)]
struct Content<State> {
    /// The digest of its last entry alone, which binds it to one log.
    last: HistoryDigest,
    epoch_starts: Vec<Position>,
    voter_history: VoterHistory,
    chat: State,
}

/// Why a snapshot was not used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnusableSnapshot {
    /// It is not what was written, or a part of it is missing.
    Damaged,
    /// Another release wrote it.
    OtherVersion,
    /// The log lacks its last entry.
    OtherLog,
    /// It covers entries that must be replayed.
    TooNew,
}

impl fmt::Display for UnusableSnapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Damaged => "it is damaged or incomplete",
            Self::OtherVersion => "another release wrote it",
            Self::OtherLog => "it belongs to another log",
            Self::TooNew => "the views lack some of its entries",
        })
    }
}

impl Replica {
    /// Takes a snapshot of the applied state; `None` if nothing is applied.
    pub fn snapshot(&self) -> Option<Snapshot> {
        let Checkpoint { last, epoch_starts, voter_history } = self.inner.checkpoint()?;
        let (index, chat) = (last.index, self.chat());
        let content = Content { last: papo_protocol::digest::of(&last), epoch_starts, voter_history, chat };
        let mut state = VERSION.to_le_bytes().to_vec();
        rmp_serde::encode::write(&mut state, &content).expect("the state is plain data");
        state.extend(hash(&state));
        Some(Snapshot { index, state, blocks: chat.request_blocks() })
    }
}

impl Recovery {
    /// Begins with a snapshot of at most the entries up to `upto`, instead of an empty log. Returns its last entry: the
    /// replay goes on after that.
    ///
    /// # Errors
    /// Nothing has changed then, and the whole log must be replayed.
    pub fn restore(
        &mut self,
        state: &[u8],
        upto: Index,
        source: &dyn SnapshotSource,
    ) -> Result<Index, UnusableSnapshot> {
        use crate::replica::UnusableSnapshot::{Damaged, OtherLog, OtherVersion, TooNew};
        let (checked, _) =
            state.split_last_chunk().filter(|(rest, sum)| hash(rest) == **sum).ok_or(Damaged)?;
        let encoded = checked.strip_prefix(&VERSION.to_le_bytes()).ok_or(OtherVersion)?;
        let Content::<ChatState> { last, epoch_starts, voter_history, mut chat } =
            papo_protocol::codec::decode(encoded).map_err(|_| OtherVersion)?;
        let index = chat.last_applied();
        let entry =
            source.entry(index).filter(|entry| papo_protocol::digest::of(entry) == last).ok_or(OtherLog)?;
        if index > upto.min(self.committed) {
            return Err(TooNew);
        }
        chat.load(source).ok_or(Damaged)?;
        self.inner
            .restore(Checkpoint { last: Arc::new(entry), epoch_starts, voter_history }, Chat::new(chat));
        Ok(index)
    }
}
