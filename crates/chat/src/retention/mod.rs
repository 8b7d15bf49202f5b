//! Retention: messages that are older than a set age are erased, in the whole chat or in one channel.
//!
//! The coordinator finds them ([`Sweeper`]) and logs an [`Expiry`] for a few at a time, so every replica erases the same.
//! Imported messages keep their old times, so age does not follow the index. The state therefore knows the oldest time in
//! each block of the log, and nothing about a single expired message.
//!
//! The private conversations of two deleted accounts expire in the same way, at any age: nobody could read or delete them.
//!
//! **Keeps** the ages, and where in the log old messages may be.

pub(crate) mod find;
pub(super) mod operations;
pub(super) mod reads;
pub(crate) mod sweeper;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::{Expiry, Refusal, SweptAccount, SweptBlock, Timeline};
use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, attention, channels, messages};

pub use self::find::{SweepRead, SweepReadDone};
pub use self::sweeper::Sweeper;

/// How many entries share one oldest time. Ten million entries take 10 KB, and a block is read in a moment.
const BLOCK: Index = 16_384;
const DAY_NANOS: i64 = 24 * 60 * 60 * 1_000_000_000;

/// The ages, and where in the log old messages may be.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Retention {
    /// By channel; `None` is the whole chat. A setting that turns retention off stays, so that no older backup replaces it.
    settings: BTreeMap<Option<Index>, Setting>,
    last_setting: Index,
    /// By the first index of a block, a time before which none of its remaining entries was written.
    oldest: BTreeMap<Index, WallTime>,
    /// The last entry that has an age, and the last of those that was imported.
    last_written: Index,
    last_imported: Index,
    /// When the oldest message was written that no backup has brought.
    oldest_own: Option<WallTime>,
    /// The deleted accounts that may still have messages with other deleted ones.
    unswept_accounts: BTreeSet<Index>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Setting {
    /// 0 is off.
    days: u32,
    entry: Index,
    /// When it was first decided.
    time: WallTime,
}

impl Setting {
    /// What was written before the result has expired at `now`.
    fn cutoff(self, now: WallTime) -> Option<WallTime> {
        (self.days > 0).then(|| now.shifted(i64::from(self.days).saturating_mul(-DAY_NANOS)))
    }
}

/// The time from which the age of a message counts, or of an operation that changes one; `None` for other entries.
fn written_at(entry: &Entry) -> Option<WallTime> {
    let handler = entry.payload.operation()?.handler();
    let (time, _) = entry.first_written();
    // The old system has messages without a time. Their age counts from the import.
    let time = if time > WallTime::UNIX_EPOCH { time.min(entry.time) } else { entry.time };
    (handler.text().is_some() || handler.target_entry().is_some()).then_some(time)
}

/// The earlier of two times, either of which may be missing.
fn earliest(one: Option<WallTime>, other: Option<WallTime>) -> Option<WallTime> {
    one.into_iter().chain(other).min()
}

impl Retention {
    /// Notes the age of an entry, whatever its outcome is.
    pub(super) fn note(&mut self, entry: &Entry) {
        let Some(time) = written_at(entry) else { return };
        let oldest = self.oldest.entry(entry.index - entry.index % BLOCK).or_insert(time);
        *oldest = time.min(*oldest);
        self.last_written = entry.index;
        if entry.payload.native_operation().is_none() {
            self.last_imported = entry.index;
        }
        if !matches!(entry.payload, Payload::Restore(_)) {
            self.oldest_own = earliest(self.oldest_own, Some(time));
        }
    }

    pub(crate) const fn has_had_messages(&self) -> bool {
        self.last_written != 0
    }

    /// Whether this entry holds the setting that is in force for a channel, or for the whole chat.
    pub(super) fn is_in_force(&self, channel: Option<Index>, entry: Index) -> bool {
        self.settings.get(&channel).is_some_and(|setting| setting.entry == entry)
    }

    /// The channels that have an age of their own, each with its days.
    pub(super) fn channels(&self) -> impl Iterator<Item = (Index, u32)> {
        let on = self.settings.iter().filter(|(_, setting)| setting.days > 0);
        on.filter_map(|(channel, setting)| Some(((*channel)?, setting.days)))
    }

    fn finish(&mut self, SweptBlock { first, oldest, as_of: (as_of, time) }: SweptBlock) {
        let has_grown = as_of < first.saturating_add(BLOCK - 1) && as_of < self.last_written;
        // What was written since is no older than the log's time then. An import may be, so the block is read again.
        if has_grown && as_of < self.last_imported {
            return;
        }
        match earliest(oldest, has_grown.then_some(time)) {
            Some(oldest) => self.oldest.insert(first, oldest),
            None => self.oldest.remove(&first),
        };
    }
}

impl Retention {
    /// After how many days the messages of a channel are erased by its own setting, or those of the whole chat.
    pub fn retention_days(&self, channel: Option<Index>) -> Option<u32> {
        self.settings.get(&channel).map(|setting| setting.days).filter(|days| *days > 0)
    }

    /// A deleted account whose conversations with other deleted ones may not be erased yet.
    pub fn account_to_sweep(&self) -> Option<Index> {
        self.unswept_accounts.first().copied()
    }

    pub(crate) fn end_in_retention(&mut self, ending: Ending) {
        match ending {
            // The conversations with other deleted accounts are erased.
            Ending::AccountDeleted(user) => {
                self.unswept_accounts.insert(user);
            }
            Ending::ChannelDeleted(channel) => {
                self.settings.remove(&Some(channel));
            }
            Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_)
            | Ending::AccountDeactivated(_) => {}
        }
    }
}

/// A backup never overrules a later decision, and never erases at once what the chat has from elsewhere. Its age for the whole chat
/// does not erase that later either.
fn set_retention(chat: &mut ChatState, context: ApplyContext, channel: Option<Index>, days: u32) {
    let is_for_all =
        channel.is_none() && days > 0 && chat.cluster.rules().guards_messages_from_restored_age();
    let (setting, retention) =
        (Setting { days, entry: context.index, time: context.time }, &mut chat.retention);
    let is_outdated = retention.settings.get(&channel).is_some_and(|known| known.time > setting.time);
    let erases_own = retention
        .oldest_own
        .zip(setting.cutoff(chat.applied.time))
        .is_some_and(|(own, cutoff)| is_for_all || own < cutoff);
    if !context.is_restored || !is_outdated && !erases_own {
        retention.settings.insert(channel, setting);
        retention.last_setting = context.index;
    }
}

fn is_between_deleted(chat: &ChatState, timeline: Timeline) -> bool {
    matches!(timeline, Timeline::Pair(one, other) if channels::is_deleted_partner(chat, one) && channels::is_deleted_partner(chat, other))
}

fn is_due(chat: &ChatState, expiry: &Expiry) -> bool {
    if expiry.account.is_some() {
        return expiry.conversations.iter().all(|(timeline, _)| is_between_deleted(chat, *timeline));
    }
    let setting = chat.retention.settings.get(&expiry.channel).filter(|it| it.entry == expiry.setting);
    setting
        .and_then(|setting| setting.cutoff(chat.applied.time))
        .is_some_and(|cutoff| cutoff >= expiry.before)
}

pub(crate) fn expire(chat: &mut ChatState, expiry: &Expiry) -> Result<(), Refusal> {
    if !is_due(chat, expiry) {
        return Err(Refusal::Denied);
    }
    if let Some(SweptAccount { user, is_finished: true }) = expiry.account {
        chat.retention.unswept_accounts.remove(&user);
    }
    for entry in expiry.entries() {
        messages::expire_entry(chat, entry);
    }
    attention::unsave_expired(chat, &expiry.entries().collect());
    for (timeline, entries) in &expiry.conversations {
        chat.note(Change::Expired { timeline: *timeline, entries: entries.clone() });
    }
    if let Some(block) = expiry.block {
        chat.retention.finish(block);
    }
    Ok(())
}

/// Whether the user may set the age of the whole chat.
fn may_set_retention(chat: &ChatState, user: Index) -> bool {
    user == OPERATOR || chat.accounts.is_admin(user)
}
