//! Reads the messages that records change.
//!
//! The page that meets a record first reads with its own session, and the other pages share the reply. A bot reads alone, because it is
//! promised each message as it is now, however old the record is. [`Changes::of`] keeps both from seeing too much.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use papo_client::query::{Lookup, QueryReply};
use papo_client::{Answer, Event, Record};
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::wire::request::{Body, Request};
use tokio::time::{Instant, timeout};

use super::changes::Read;
use super::people::People;
use super::position::wall_time;
use super::{Changes, Upcoming};
use crate::memory::figures::MOST_KEPT;

/// How long a page's events wait for a read. After that, the page fetches what it shows itself.
const PATIENCE: Duration = Duration::from_secs(2);
/// How long a read is kept at least, for sessions that get its record late.
const KEPT: Duration = Duration::from_secs(2);
/// The age up to which a missed record is read. It covers the time that a gateway's pages need to move to another one.
const RECENT: Duration = Duration::from_secs(60);

type Reading = Shared<BoxFuture<'static, Option<Arc<Read>>>>;

/// The latest read of one message.
struct Slot {
    reading: Reading,
    began: Instant,
    /// The last record for which it was made. It lives while a page has yet to send it.
    record: Weak<Record>,
    index: Index,
    time: WallTime,
}

impl Slot {
    /// The index is not enough: after a restore it belongs to another record, with a later time.
    fn covers(&self, record: &Record) -> bool {
        let read = self.reading.peek().and_then(Option::as_ref);
        let (index, time) =
            read.map_or((self.index, self.time), |read| (read.index, read.time.max(self.time)));
        record.index <= index && record.time <= time
    }
}

/// The reads of one gateway. Clones share them.
#[derive(Clone)]
pub(super) struct Lookups {
    people: People,
    slots: Arc<Mutex<HashMap<Index, Slot>>>,
}

impl Lookups {
    pub(super) fn new(people: People) -> Self {
        Self { people, slots: Arc::default() }
    }

    /// Gives each event the reads that it needs. Returns whether that took a new one.
    pub(super) fn assign(&self, session: &str, events: &mut VecDeque<Upcoming>) -> bool {
        let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        let mut missing = HashMap::new();
        for upcoming in events.iter_mut() {
            let Some(record) = record_to_look_up(&upcoming.event) else { continue };
            for target in targets(record) {
                match slots.get(&target).filter(|slot| slot.covers(record)) {
                    Some(slot) => upcoming.found.readings.push((target, slot.reading.clone())),
                    None => drop(missing.insert(target, Arc::clone(record))),
                }
            }
        }
        let Some(seen) = missing.values().map(|record| record.index).max() else { return false };
        let reading = self.read_shared(session, missing.keys().copied().collect(), seen);
        let began = Instant::now();
        slots.retain(|_, slot| slot.began + KEPT > began || slot.record.strong_count() > 0);
        while slots.len() + missing.len() > MOST_KEPT
            && let Some(oldest) = slots.values().map(|slot| slot.began).min()
        {
            slots.retain(|_, slot| slot.began > oldest);
        }
        for (&target, record) in &missing {
            let (index, time) = (record.index, record.time);
            slots.insert(
                target,
                Slot { reading: reading.clone(), began, record: Arc::downgrade(record), index, time },
            );
        }
        for Upcoming { event, found, .. } in events {
            let needed = record_to_look_up(event).into_iter().flat_map(|record| targets(record));
            found
                .readings
                .extend(needed.filter(|it| missing.contains_key(it)).map(|it| (it, reading.clone())));
        }
        true
    }

    fn read_shared(&self, session: &str, targets: Vec<Index>, seen: Index) -> Reading {
        let lookups = self.clone();
        let session = session.to_owned();
        let reading = async move {
            let read = timeout(PATIENCE, lookups.read(&session, targets, seen)).await.ok()??;
            Some(Arc::new(Read { is_shared: true, ..read }))
        };
        reading.boxed().shared()
    }

    /// Reads any number of messages with one session, as they are at `seen` or later. Returns `None` if a request fails.
    pub(super) async fn read(&self, session: &str, mut wanted: Vec<Index>, seen: Index) -> Option<Read> {
        let mut read = self.read_part(session, &mut wanted, seen).await?;
        while !wanted.is_empty() {
            let part = self.read_part(session, &mut wanted, read.index).await?.reply;
            read.reply.messages.extend(part.messages);
            read.reply.removed.extend(part.removed);
        }
        Some(read)
    }

    /// Takes from `wanted` what fits into one reply.
    async fn read_part(&self, session: &str, wanted: &mut Vec<Index>, seen: Index) -> Option<Read> {
        let targets = wanted.split_off(wanted.len().saturating_sub(Lookup::MAX_TARGETS));
        let body = Body::read(Lookup::of(targets));
        let reply =
            self.people.call(Request { session: Some(session.to_owned()), seen, ..Request::new(body) }).await;
        let Ok(Answer::Read(QueryReply::Lookup(found))) = reply.answer else { return None };
        let mut found = *found;
        wanted.append(&mut found.rest);
        Some(Read { reply: found, index: reply.index, time: reply.time, is_shared: false })
    }
}

/// Old missed records cause no read: they may be of weeks, and of conversations that the page has not opened. A recent one does,
/// because the page would otherwise fetch its whole conversation again.
pub(super) fn record_to_look_up(event: &Event) -> Option<&Arc<Record>> {
    let Event::Message(shown) = event else { return None };
    let is_old = shown.missed && shown.record.time.plus(RECENT) < wall_time();
    (!is_old && shown.record.changed_messages().next().is_some()).then_some(&shown.record)
}

/// A reply is read too, for its followers.
fn targets(record: &Record) -> impl Iterator<Item = Index> + use<> {
    record.changed_messages().chain(record.thread().map(|_| record.index))
}

/// What was read for one event.
#[derive(Default)]
pub(crate) struct Found {
    readings: Vec<(Index, Reading)>,
}

impl Found {
    pub(super) fn is_ready(&self) -> bool {
        self.readings.iter().all(|(_, reading)| reading.peek().is_some())
    }

    /// Waits until its reads have ended.
    pub(super) async fn wait(&self) {
        for (_, reading) in &self.readings {
            reading.clone().await;
        }
    }

    fn read_for(&self, target: Index) -> Option<&Read> {
        let (_, reading) = self.readings.iter().find(|(index, _)| *index == target)?;
        reading.peek()?.as_deref()
    }

    pub(crate) fn changes(&self, record: &Record) -> Changes {
        Changes::of(record, |target| self.read_for(target))
    }

    /// Whether the user took part in a reply's thread, if that is known.
    pub(crate) fn is_follower(&self, user: &str, reply: Index) -> Option<bool> {
        let read = &self.read_for(reply)?.reply;
        let found = read.message(reply).map(|found| found.followers.iter().any(|follower| follower == user));
        found.or(read.removal(reply).map(|_| false))
    }
}

#[cfg(test)]
mod tests {
    use papo_client::operation::Pin;
    use papo_client::{ConversationName, Shown};
    use papo_protocol::clock::Lamport;

    use super::*;

    fn is_read(time: WallTime, missed: bool) -> bool {
        let (clock, from, operation) = (Lamport::default(), "ana".to_owned(), Pin::new(5, false).into());
        let record = Arc::new(Record { index: 9, time, clock, from, operation, request_id: None });
        let to = ConversationName::Channel("geral".to_owned());
        record_to_look_up(&Event::Message(Shown { record, to, missed, own: None })).is_some()
    }

    #[test]
    fn only_a_record_that_is_both_missed_and_old_causes_no_read() {
        assert!(is_read(wall_time(), true));
        assert!(is_read(WallTime::UNIX_EPOCH, false));
        assert!(!is_read(WallTime::UNIX_EPOCH, true));
    }
}
