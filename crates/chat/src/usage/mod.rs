//! What each account takes of the disks and the memory, and the quotas for that.
//!
//! | what | counts | until |
//! |---|---|---|
//! | long texts, and files on the disks | as disk | they are erased |
//! | a [`Holding`], such as a channel | as memory | it is deleted |
//! | every entry, even a refused one, with its short text | against an allowance of writes | it fades, because no entry leaves the log |
//! | every long text, even a refused or erased one | against what may be sent in an hour | the hour ends |
//!
//! Applying an entry only counts. A servidor compares the counts with its own [`Quotas`] before it orders a write, so no replay, restore
//! or import is ever refused.
//!
//! **Keeps** who pays for each long text and each holding, the sums of each account, and what is being cleared away.

mod clearing;
mod fading;
mod metering;
mod payers;
mod quotas;
mod report;

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use papo_protocol::operation::Holding;
use serde::{Deserialize, Serialize};

use self::clearing::{Deletion, Order};
use self::fading::Fading;
use crate::ending::Ending;
use crate::messages::revisions::Revisions;

pub use self::clearing::next_deletions;
pub(crate) use self::clearing::{clear_account, clear_deleted_accounts};
pub(crate) use self::metering::{memory_of_messages, note_in_usage};
pub use self::payers::file_bytes_of_relatives;
pub use self::quotas::{Excess, Quotas, Writer};
pub use self::report::add_usage;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// By the entry that made each, or the id of its name.
    holdings: BTreeMap<(Index, Holding), Held>,
    /// Who pays for a member, by channel and member.
    members: BTreeMap<(Index, Index), Index>,
    clearing: BTreeMap<Deletion, Order>,
    /// For each entry that counts as disk, its payer and its size.
    long_texts: Uncompared<Revisions>,
    totals: Uncompared<BTreeMap<Index, Totals>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Held {
    payer: Index,
    bytes: Uncompared<u32>,
    writers: Writers,
}

/// Whose messages are in a channel, or under the name of a bot or a hook.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum Writers {
    Nobody,
    Payer,
    Others,
}

/// What one account pays for. Sizes are bytes.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Totals {
    disk: u64,
    /// How many entries that is.
    long_texts: u64,
    memory: u64,
    counts: BTreeMap<Holding, u32>,
    /// What its entries take of the disks for good.
    log: Fading<512>,
    /// What they leave in memory for good, such as the mark of a deleted message.
    residue: Fading<512>,
    /// Its requests, whose ids are remembered for a day.
    requests: Fading<24>,
    /// The long texts that it has sent in this hour. Refused and erased ones too take room, until the log is rewritten.
    texts: Fading<1>,
}

/// A value that follows from the lengths of texts. A replica that learned the log later lacks erased texts, so no rule may read it.
/// Replicas agree again once they have applied the erasure.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
struct Uncompared<T>(T);

impl<T> PartialEq for Uncompared<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Uncompared<T> {}

/// About what a member takes, with their read marker.
const MEMBER_BYTES: u64 = 192;

impl Totals {
    fn count(&self, holding: Holding) -> u32 {
        self.counts.get(&holding).copied().unwrap_or(0)
    }
}

impl Usage {
    /// About how many bytes of memory it takes for long texts and holdings.
    pub(crate) fn memory(&self) -> u64 {
        self.long_texts.0.memory() + (self.holdings.len() + self.members.len()) as u64 * 64
    }

    fn totals_mut(&mut self, payer: Index) -> &mut Totals {
        self.totals.0.entry(payer).or_default()
    }

    /// Does nothing if somebody pays for it already.
    fn hold(&mut self, payer: Index, key @ (_, holding): (Index, Holding), bytes: u32) {
        if self.holdings.contains_key(&key) {
            return;
        }
        self.holdings.insert(key, Held { payer, bytes: Uncompared(bytes), writers: Writers::Nobody });
        let totals = self.totals_mut(payer);
        totals.memory += u64::from(bytes);
        *totals.counts.entry(holding).or_default() += 1;
    }

    fn release(&mut self, key @ (_, holding): (Index, Holding)) {
        let Some(Held { payer, bytes, .. }) = self.holdings.remove(&key) else { return };
        let totals = self.totals_mut(payer);
        totals.memory -= u64::from(bytes.0);
        totals.counts.entry(holding).and_modify(|count| *count -= 1);
    }

    fn hold_member(&mut self, payer: Index, channel: Index, member: Index) {
        self.release_member(channel, member);
        self.members.insert((channel, member), payer);
        self.totals_mut(payer).memory += MEMBER_BYTES;
    }

    fn release_member(&mut self, channel: Index, member: Index) {
        if let Some(payer) = self.members.remove(&(channel, member)) {
            self.totals_mut(payer).memory -= MEMBER_BYTES;
        }
    }

    /// Holdings end with the erasure of their names and texts instead.
    pub(crate) fn end_in_usage(&mut self, ending: Ending) {
        match ending {
            Ending::ChannelDeleted(channel) => {
                let members = self.members.range((channel, 0)..=(channel, Index::MAX));
                for member in members.map(|((_, member), _)| *member).collect::<Vec<_>>() {
                    self.release_member(channel, member);
                }
            }
            // The messages and channels of a deleted account still count.
            Ending::AccountDeleted(_)
            | Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_)
            | Ending::AccountDeactivated(_) => {}
        }
    }
}
