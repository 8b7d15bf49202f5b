//! Decides which records to show and when: each once, in log order within a topic, with none missing.
//!
//! For each topic the stream keeps the index up to which *everything* was shown. A record names the one before it on
//! its topic (`previous`). If that was shown, the record is shown at once. Otherwise there is a gap: the record and all
//! later ones are held until a page of `sync` fills it. A page is complete up to its `upto` for all topics, so it also
//! advances topics without new records.
//!
//! After older disks are put back, indexes are used again, with later times. Servidores notice that up to [`Stream::complete`]. Beyond
//! it, the stream checks that pages still have the last record that was delivered on each topic.
//!
//! Not promised: order between topics, if the last record of a topic was lost and no tip has revealed that yet. The
//! next page brings the record, which is then shown late.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::SyncPage;
use papo_protocol::{ConversationName, Record};

use super::compact_map::CompactMap;
use crate::Saved;

/// The maximum number of records held while pages are fetched. More are dropped, since the pages will contain them.
const MOST_HELD: usize = 1000;

/// What was shown of all topics that one user follows.
#[derive(Debug)]
pub(super) struct Stream {
    user: String,
    /// All topics are complete up to this index.
    complete: Index,
    /// The chat's time at `complete`.
    at: Option<WallTime>,
    /// The index up to which each followed topic is complete. Lower than `complete` only for a channel that the user is leaving.
    topics: CompactMap<ConversationName, Index>,
    /// Channels that the user left, with the index up to which each was shown, if beyond `complete`. Needed if the user
    /// joins again.
    left: BTreeMap<String, Index>,
    /// Private messages *from* the user were shown up to this index. They are published on the recipient's topic.
    sent: Index,
    /// The index and time of the last record of each topic that was shown, and that no page has confirmed yet.
    delivered: CompactMap<ConversationName, (Index, WallTime)>,
    /// The records of the inbox that were shown beyond `complete`.
    inbox: BTreeSet<Index>,
    /// Held records, by index.
    held: BTreeMap<Index, WaitingRecord>,
    /// Whether new records are held.
    holding: bool,
    /// Whether a record was dropped because too many were held.
    overflowed: bool,
    /// The highest index that a tip has revealed as missing since the last page.
    announced: Index,
}

#[derive(Debug)]
struct WaitingRecord {
    record: Arc<Record>,
    previous: Index,
}

/// What to do after a record was delivered.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum DeliveryEffect {
    /// Show it now.
    Show,
    /// Do nothing: it was already shown, its topic is not followed, or it is held for pages that are being fetched.
    Nothing,
    /// Fetch pages: something before it is missing.
    Gap,
}

impl Stream {
    /// Resumes from the saved state.
    pub(super) fn resume(user: &str, saved: &Saved) -> Self {
        let complete = saved.complete;
        let channels = saved.channels.iter();
        let mut topics: CompactMap<ConversationName, Index> = channels
            .map(|(channel, last)| (ConversationName::Channel(channel.clone()), (*last).max(complete)))
            .collect();
        topics.insert(ConversationName::User(user.to_owned()), saved.mailbox.max(complete));
        let delivered = topics
            .keys()
            .filter_map(|topic| Some((topic.clone(), *saved.delivered.get(saved_name(topic))?)))
            .collect();
        Self {
            delivered,
            user: user.to_owned(),
            complete,
            at: saved.at,
            topics,
            left: saved.left.clone(),
            sent: saved.sent.max(complete),
            inbox: BTreeSet::new(),
            held: BTreeMap::new(),
            holding: true,
            overflowed: false,
            announced: 0,
        }
    }

    /// The index after which pages are fetched.
    pub(super) fn complete(&self) -> Index {
        self.complete
    }

    /// The time up to which everything is known. Rounded up by a millisecond, because answers carry the time less
    /// precisely than the log.
    pub(super) fn complete_at(&self) -> Option<WallTime> {
        self.at.map(|at| at.plus(Duration::from_millis(1)))
    }

    /// Returns the index up to which the history is unchanged, if the page shows that something that was delivered is gone. `end` is the
    /// highest index that the log is known to have, and `at` is the time of the answer.
    pub(super) fn fork(&self, page: &SyncPage, end: Index, at: WallTime) -> Option<Index> {
        let records = || page.messages.iter().map(|message| &message.record);
        let now = at.plus(Duration::from_millis(1));
        // Imported records keep the times of another system, which may lie in the future.
        let is_later = |record: &Record, time| record.time > time && record.time <= now;
        let lost = self.delivered.iter().filter(|&(topic, &(index, time))| {
            if let Some(record) = records().find(|record| record.index == index) {
                return record.time != time;
            }
            let is_replaced = records().any(|record| record.index < index && is_later(record, time));
            let is_due = index <= page.upto && covers(page, topic) || index > end && !page.more;
            is_replaced || is_due
        });
        // Whatever is later than a lost record was written after the restore. The last record before that is the last one known to be
        // unchanged: an index after it may now hold something that no page shows, such as an election.
        let lost_at = lost.map(|(_, (_, time))| *time).min()?;
        let unchanged = records().take_while(|record| record.time <= lost_at);
        Some(unchanged.last().map_or(self.complete, |record| record.index))
    }

    /// Whether a delivered record cannot be of the history that was shown.
    fn contradicts(&self, record: &Record, previous: Index) -> bool {
        match self.topic_of(record).and_then(|topic| self.delivered.get(&topic)) {
            Some(&(index, time)) => record.time > time && previous < index,
            None => record.index <= self.complete && self.complete_at().is_some_and(|at| record.time > at),
        }
    }

    /// Goes back to index `last`, after the cluster was restored from a backup that ends there.
    pub(super) fn rewind(&mut self, last: Index) {
        let known = [&mut self.complete, &mut self.sent]
            .into_iter()
            .chain(self.topics.iter_mut().map(|(_, last)| last));
        known.for_each(|index| *index = last.min(*index));
        self.delivered.retain(|_, (index, _)| *index <= last);
        self.inbox.clear();
        self.left.clear();
        self.held.clear();
        self.announced = 0;
    }

    /// Holds all new records until [`Stream::release`].
    pub(super) fn hold(&mut self) {
        self.holding = true;
    }

    pub(super) fn topics(&self) -> impl Iterator<Item = &ConversationName> {
        self.topics.keys()
    }

    pub(super) fn channels(&self) -> impl Iterator<Item = (&str, Index)> {
        self.topics.iter().filter_map(|(topic, last)| match topic {
            ConversationName::Channel(channel) => Some((channel.as_str(), *last)),
            ConversationName::User(_) => None,
        })
    }

    /// Follows a channel from after index `after`, or from after what was already covered if that is higher. Returns
    /// the index that delivery starts after, or `None` if the channel was followed already.
    pub(super) fn follow(&mut self, channel: &str, after: Index) -> Option<Index> {
        let topic = ConversationName::Channel(channel.to_owned());
        if self.topics.get(&topic).is_some() {
            return None;
        }
        let before = self.left.remove(channel).unwrap_or(0);
        let after = after.max(self.complete).max(before);
        self.topics.insert(topic, after);
        Some(after)
    }

    /// Stops following a channel. Returns the index up to which it was shown.
    pub(super) fn unfollow(&mut self, channel: &str) -> Option<Index> {
        let topic = ConversationName::Channel(channel.to_owned());
        self.held.retain(|_, held| held.record.conversation().as_ref() != Some(&topic));
        self.delivered.remove(&topic);
        let last = self.topics.remove(&topic)?;
        if last > self.complete {
            self.left.insert(channel.to_owned(), last);
        }
        Some(last)
    }

    /// The topic that a record counts for. Private messages from the user count for their own inbox.
    fn topic_of(&self, record: &Record) -> Option<ConversationName> {
        Some(match record.conversation()? {
            ConversationName::User(_) => ConversationName::User(self.user.clone()),
            channel @ ConversationName::Channel(_) => channel,
        })
    }

    /// The index up to which the record's topic is complete, and the one up to which records like this were shown.
    /// `None` if the topic is not followed.
    fn known(&self, record: &Record) -> Option<(Index, Index)> {
        let last = *self.topics.get(&self.topic_of(record)?)?;
        // Users without a password do not receive their own private messages.
        Some((last, if self.is_sent(record) { self.sent } else { last }))
    }

    fn is_sent(&self, record: &Record) -> bool {
        matches!(record.conversation(), Some(ConversationName::User(name)) if name != self.user)
    }

    /// Notes that a record, and everything before it on its topic, was shown.
    fn note(&mut self, record: &Record) {
        if self.is_sent(record) {
            self.sent = self.sent.max(record.index);
        }
        if let Some(topic) = self.topic_of(record)
            && let Some(last) = self.topics.get_mut(&topic)
            && record.index > *last
        {
            *last = record.index;
            if matches!(topic, ConversationName::User(_)) {
                self.inbox.insert(record.index);
            }
            self.delivered.insert(topic, (record.index, record.time));
        }
    }

    /// Handles a delivered record.
    pub(super) fn hear(&mut self, record: &Arc<Record>, previous: Index) -> DeliveryEffect {
        let Some((last, known)) = self.known(record) else { return DeliveryEffect::Nothing };
        let fits = !self.contradicts(record, previous);
        if fits && record.index <= known || previous >= record.index {
            return DeliveryEffect::Nothing;
        }
        if fits && !self.holding && previous <= last {
            self.note(record);
            return DeliveryEffect::Show;
        }
        let first = !self.holding;
        self.keep(record, previous);
        if first { DeliveryEffect::Gap } else { DeliveryEffect::Nothing }
    }

    /// Whether [`Stream::tip`] would reveal a new gap.
    pub(super) fn would_hold(&self, of: &ConversationName, index: Index) -> bool {
        !self.holding && self.lacks(of, index)
    }

    fn lacks(&self, of: &ConversationName, index: Index) -> bool {
        // On the inbox, a tip that is no record says that the user's channels have changed. Only a page brings that, even if later
        // records were shown.
        let is_notice =
            matches!(of, ConversationName::User(_)) && index > self.complete && !self.inbox.contains(&index);
        self.topics.get(of).is_some_and(|last| index > *last || is_notice)
    }

    /// Handles the last index of a topic. Returns whether it reveals a new gap.
    pub(super) fn tip(&mut self, of: &ConversationName, index: Index) -> bool {
        let missing = self.lacks(of, index);
        let first = missing && !self.holding;
        self.holding |= missing;
        if missing && !self.held.contains_key(&index) {
            self.announced = self.announced.max(index);
        }
        first
    }

    /// Handles a page fetched from [`Stream::complete`] on and answered at time `at`. Appends what is new to `show`, in order.
    pub(super) fn page(&mut self, mut page: SyncPage, at: WallTime, show: &mut Vec<Arc<Record>>) {
        self.at = Some(at);
        for message in std::mem::take(&mut page.messages) {
            let record = message.record;
            if self.known(&record).is_some_and(|(_, known)| record.index > known) {
                self.note(&record);
                show.push(Arc::new(record));
            }
        }
        self.complete = self.complete.max(page.upto);
        self.sent = self.sent.max(self.complete);
        self.delivered.retain(|_, (index, _)| *index > self.complete);
        self.inbox.retain(|index| *index > self.complete);
        self.left.retain(|_, last| *last > self.complete);
        for (topic, last) in self.topics.iter_mut() {
            if covers(&page, topic) {
                *last = (*last).max(self.complete);
            }
        }
    }

    /// Stops holding after the last page, and appends the held records that are next to `show`. Returns false if a gap
    /// remains, so that more pages must be fetched.
    pub(super) fn release(&mut self, show: &mut Vec<Arc<Record>>) -> bool {
        while let Some((index, held)) = self.held.pop_first() {
            let Some((last, known)) = self.known(&held.record) else { continue };
            if index <= known {
                continue;
            }
            if held.previous > last {
                self.held.insert(index, held);
                break;
            }
            self.note(&held.record);
            show.push(held.record);
        }
        // The page may have been made before what a tip has revealed meanwhile.
        let behind = std::mem::take(&mut self.announced) > self.complete;
        self.holding = !self.held.is_empty() || std::mem::take(&mut self.overflowed) || behind;
        !self.holding
    }

    /// Writes the state from which a later stream resumes.
    pub(super) fn save(&self, into: &mut Saved) {
        into.user.clone_from(&self.user);
        into.complete = self.complete;
        into.at = self.at;
        into.channels = self.channels().map(|(channel, last)| (channel.to_owned(), last)).collect();
        into.mailbox =
            self.topics.get(&ConversationName::User(self.user.clone())).copied().unwrap_or(self.complete);
        into.left = self.left.clone();
        into.delivered =
            self.delivered.iter().map(|(topic, last)| (saved_name(topic).to_owned(), *last)).collect();
        into.sent = self.sent;
    }

    fn keep(&mut self, record: &Arc<Record>, previous: Index) {
        self.holding = true;
        if self.held.len() < MOST_HELD {
            self.held.insert(record.index, WaitingRecord { record: Arc::clone(record), previous });
        } else {
            self.overflowed = true;
        }
    }
}

/// A channel that the page does not list was left before the page was made, so the page does not cover it.
fn covers(page: &SyncPage, topic: &ConversationName) -> bool {
    matches!(topic, ConversationName::User(_)) || page.channels.iter().any(|channel| channel.of == *topic)
}

/// The key of a topic in [`Saved::delivered`].
fn saved_name(topic: &ConversationName) -> &str {
    match topic {
        ConversationName::Channel(channel) => channel,
        ConversationName::User(_) => "",
    }
}
