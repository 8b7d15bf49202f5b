//! Decides where the coordinator looks for expired messages, and when.
//!
//! A round goes through the blocks of the log that have reached the age of the whole chat, and then through the channels
//! with a shorter one. Deleted accounts come first. While nothing is due, nothing is read from the disk.

use std::collections::{BTreeMap, VecDeque};
use std::ops::{Bound, RangeInclusive};
use std::time::Duration;

use papo_protocol::clock::{Instant, WallTime};
use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Expiry, SweptAccount, SweptBlock};

use super::{BLOCK, earliest};
use crate::{ChatState, SweepRead, SweepReadDone, retention};

/// About how many chunks of files one entry erases.
const CHUNKS: usize = 1024;
/// The rest after a round, for each entry that it read in vain. In a busy chat something is always due.
const REST_PER_ENTRY: Duration = Duration::from_millis(2);
const LONGEST_REST: Duration = Duration::from_secs(30);

/// The coordinator's progress. Losing it costs only some reads.
#[derive(Debug, Default)]
pub struct Sweeper {
    search: Option<SweepRead>,
    /// How far the round has come.
    next_block: Index,
    last_channel: Index,
    young: u32,
    /// Until when it rests, unless there is a setting after this entry.
    rest: (Instant, Index),
    /// What the last search of each channel has left.
    channels: BTreeMap<Index, Left>,
}

#[derive(Clone, Copy, Debug)]
struct Left {
    oldest: Option<WallTime>,
    as_of: (Index, WallTime),
}

impl Sweeper {
    /// Returns what to read next; `None` if nothing is due. `time` must not be ahead of the true time.
    ///
    /// The result goes to [`Sweeper::read`]. If the entry from there is not applied, begin again with a new sweeper.
    pub fn next(&mut self, chat: &ChatState, now: Instant, time: WallTime) -> Option<SweepRead> {
        let retention = &chat.retention;
        if now < self.rest.0
            && retention.last_setting <= self.rest.1
            && chat.retention.account_to_sweep().is_none()
        {
            return None;
        }
        self.search.take_if(|it| it.account.is_none() && !retention.is_in_force(it.channel, it.setting));
        if self.search.is_none() {
            self.search = next_account(chat)
                .or_else(|| self.next_block(chat, time))
                .or_else(|| self.next_channel(chat, time));
        }
        if self.search.is_none() {
            let rest = (REST_PER_ENTRY * std::mem::take(&mut self.young)).min(LONGEST_REST);
            (self.next_block, self.last_channel, self.rest) = (0, 0, (now + rest, retention.last_setting));
        }
        self.search.clone()
    }

    /// Takes the result of a read. Returns the entry to log, if there is anything to erase or to note.
    pub fn read(&mut self, chat: &ChatState, done: SweepReadDone) -> Option<Expiry> {
        let SweepReadDone { rest, mut due, young } = done;
        if rest.account.is_some() {
            due.retain(|(timeline, _)| {
                timeline.is_some_and(|timeline| retention::is_between_deleted(chat, timeline))
            });
        }
        self.young = self.young.saturating_add(young);
        let SweepRead { channel, setting, before, as_of, oldest, .. } = rest;
        let mut expiry = Expiry { channel, setting, before, ..Expiry::default() };
        let (mut conversations, mut chunks, mut is_cut) = (BTreeMap::<_, Vec<_>>::new(), 0, false);
        for (timeline, entry @ (index, _)) in due {
            if chunks >= CHUNKS {
                is_cut = true;
                break;
            }
            chunks += chat.files.chunks_in(index);
            match timeline {
                Some(timeline) => conversations.entry(timeline).or_default().push(entry),
                None => expiry.refused.push(index),
            }
        }
        expiry.conversations = conversations.into_iter().collect();
        let is_finished = !is_cut && rest.ranges.is_empty();
        expiry.account = rest.account.map(|user| SweptAccount { user, is_finished });
        if is_cut {
            // The same read finds the others.
            return Some(expiry);
        }
        if is_finished {
            self.channels.extend(channel.map(|channel| (channel, Left { oldest, as_of })));
            expiry.block = rest.block.map(|first| SweptBlock { first, oldest, as_of });
        }
        self.search = (!is_finished).then_some(rest);
        let is_needed = is_finished && channel.is_none() || expiry.entries().next().is_some();
        is_needed.then_some(expiry)
    }

    fn next_block(&mut self, chat: &ChatState, time: WallTime) -> Option<SweepRead> {
        let setting = *chat.retention.settings.get(&None).filter(|_| self.last_channel == 0)?;
        let before = chat.timekeeping.timestamp_before(setting.cutoff(time)?);
        let (&first, _) =
            chat.retention.oldest.range(self.next_block..).find(|(_, oldest)| **oldest < before)?;
        self.next_block = first + BLOCK;
        let ranges = [indices_of(chat, first)].into();
        Some(SweepRead { block: Some(first), ranges, ..search(chat, None, setting.entry, before) })
    }

    fn next_channel(&mut self, chat: &ChatState, time: WallTime) -> Option<SweepRead> {
        let (retention, of_chat) = (&chat.retention, chat.retention.retention_days(None).unwrap_or(u32::MAX));
        let later = retention.settings.range((Bound::Excluded(Some(self.last_channel)), Bound::Unbounded));
        let (channel, setting, before) = later
            .filter(|(_, setting)| setting.days < of_chat)
            .filter_map(|(channel, setting)| {
                Some(((*channel)?, *setting, chat.timekeeping.timestamp_before(setting.cutoff(time)?)))
            })
            .find(|(channel, _, before)| self.may_have_expired(chat, *channel, *before))?;
        self.last_channel = channel;
        let mut read = search(chat, Some(channel), setting.entry, before);
        for (&first, &oldest) in retention.oldest.range(channel - channel % BLOCK..) {
            let indices = indices_of(chat, first);
            match read.ranges.back_mut() {
                _ if oldest >= before => read.oldest = earliest(read.oldest, Some(oldest)),
                Some(last) if *last.end() + 1 == first => *last = *last.start()..=*indices.end(),
                _ => read.ranges.push_back(indices),
            }
        }
        Some(read)
    }

    fn may_have_expired(&self, chat: &ChatState, channel: Index, before: WallTime) -> bool {
        let Some(&Left { oldest, as_of: (as_of, time) }) = self.channels.get(&channel) else { return true };
        let has_grown = chat.channels.tip(ConversationId::Channel(channel)) > as_of;
        oldest.is_some_and(|oldest| oldest < before)
            || has_grown && (time < before || chat.retention.last_imported > as_of)
    }
}

fn next_account(chat: &ChatState) -> Option<SweepRead> {
    let (account, ranges) = (Some(chat.retention.account_to_sweep()?), [1..=chat.last_applied()].into());
    Some(SweepRead { account, ranges, ..search(chat, None, 0, chat.time().plus(Duration::from_micros(1))) })
}

/// A search that has nothing to read yet.
fn search(chat: &ChatState, channel: Option<Index>, setting: Index, before: WallTime) -> SweepRead {
    let (as_of, ranges) = ((chat.last_applied(), chat.time()), VecDeque::new());
    SweepRead { channel, account: None, setting, before, as_of, block: None, ranges, oldest: None }
}

/// The applied entries of a block.
fn indices_of(chat: &ChatState, first: Index) -> RangeInclusive<Index> {
    first.max(1)..=chat.last_applied().min(first + BLOCK - 1)
}
