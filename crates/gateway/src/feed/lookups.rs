//! Reads the messages that records change, once for all pages of the gateway.
//!
//! The page that meets a record first reads with its own session, and the others share the reply. That is safe because a page gets
//! a message only with one of its records, and only if it shows nothing later than that record (see [`Changes::of`]).

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use papo_client::query::{Lookup, LookupReply, QueryReply};
use papo_client::{Answer, Event, Record};
use papo_core::clock::WallTime;
use papo_core::log::Index;
use papo_wire::request::{Body, Request};
use tokio::time::{Instant, sleep_until, timeout};

use super::backlog::Held;
use super::changes::Changes;
use super::people::{People, Person};

/// The most events that share one read. Each concerns at most two messages.
const BATCH: usize = Lookup::MAX_TARGETS / 2;
/// The shortest time between two reads of one page. They count against its account's limit of requests.
const PAUSE: Duration = Duration::from_millis(10);
/// How long a page's events wait for a read. After that, the page fetches what it shows itself.
const PATIENCE: Duration = Duration::from_secs(2);
/// How long a read is kept at least, for sessions that get its record late.
const KEPT: Duration = Duration::from_secs(2);
/// The most messages whose reads are kept.
const MOST_KEPT: usize = 1024;

/// A reply, with the index and the time that it reflects.
struct Read {
    reply: LookupReply,
    index: Index,
    time: WallTime,
}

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
pub(crate) struct Lookups {
    people: People,
    slots: Arc<Mutex<HashMap<Index, Slot>>>,
}

impl Lookups {
    pub(crate) fn new(people: People) -> Self {
        Self { people, slots: Arc::default() }
    }

    /// Gives each event the reads that it needs. Returns whether that took a new one.
    fn assign(&self, session: &str, events: &mut VecDeque<Upcoming>) -> bool {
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
        let (reading, began) = (self.read(session, missing.keys().copied().collect(), seen), Instant::now());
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

    fn read(&self, session: &str, targets: Vec<Index>, seen: Index) -> Reading {
        let body = Body::read(Lookup::of(targets));
        let reply =
            self.people.call(Request { session: Some(session.to_owned()), seen, ..Request::new(body) });
        let read = timeout(PATIENCE, reply).map(|reply| {
            let reply = reply.ok()?;
            let Ok(Answer::Read(QueryReply::Lookup(found))) = reply.answer else { return None };
            Some(Arc::new(Read { reply: *found, index: reply.index, time: reply.time }))
        });
        read.boxed().shared()
    }
}

/// Missed records cause no read: they may be of weeks, and of conversations that the page has not opened.
fn record_to_look_up(event: &Event) -> Option<&Arc<Record>> {
    let Event::Message(shown) = event else { return None };
    (!shown.missed && shown.record.changed_messages().next().is_some()).then_some(&shown.record)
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
    fn reply_for(&self, target: Index) -> Option<&LookupReply> {
        let (_, reading) = self.readings.iter().find(|(index, _)| *index == target)?;
        Some(&reading.peek()?.as_ref()?.reply)
    }

    pub(crate) fn changes(&self, record: &Record) -> Changes {
        Changes::of(record, record.index, |target| self.reply_for(target))
    }

    /// Whether the user took part in a reply's thread, if that is known.
    pub(crate) fn is_follower(&self, user: &str, reply: Index) -> Option<bool> {
        let read = self.reply_for(reply)?;
        let found = read.message(reply).map(|found| found.followers.iter().any(|follower| follower == user));
        found.or(read.removal(reply).map(|_| false))
    }
}

/// An event on its way to a page.
pub(crate) struct Upcoming {
    pub(crate) event: Event,
    pub(crate) held: Held,
    pub(crate) found: Found,
}

/// The events of one page, in their order, each after its reads.
pub(crate) struct Lookahead {
    /// `None` for a page that applies records itself.
    lookups: Option<Lookups>,
    session: String,
    queue: VecDeque<Upcoming>,
    is_assigned: bool,
    next_read: Instant,
}

impl Lookahead {
    pub(crate) fn new(lookups: Option<Lookups>, session: String) -> Self {
        Self { lookups, session, queue: VecDeque::new(), is_assigned: false, next_read: Instant::now() }
    }

    /// Like [`Person::next`]. Cancelling it loses no event.
    pub(crate) async fn next(&mut self, person: &mut Person) -> Option<Upcoming> {
        let upcoming = |(event, held)| Upcoming { event, held, found: Found::default() };
        if self.queue.is_empty() {
            let first = upcoming(person.next_held().await?);
            if self.lookups.is_none() || record_to_look_up(&first.event).is_none() {
                return Some(self.pass(first));
            }
            (self.queue, self.is_assigned) = ([first].into(), false);
        }
        if let Some(lookups) = self.lookups.as_ref().filter(|_| !self.is_assigned) {
            if self.next_read > Instant::now() {
                sleep_until(self.next_read).await;
            }
            self.queue.extend(std::iter::from_fn(|| person.next_now()).take(BATCH - 1).map(upcoming));
            self.is_assigned = true;
            if lookups.assign(&self.session, &mut self.queue) {
                self.next_read = Instant::now() + PAUSE;
            }
        }
        for (_, reading) in &self.queue.front()?.found.readings {
            reading.clone().await;
        }
        let next = self.queue.pop_front()?;
        if self.queue.is_empty() {
            self.queue.shrink_to_fit();
        }
        Some(self.pass(next))
    }

    /// The session is renewed from time to time.
    fn pass(&mut self, next: Upcoming) -> Upcoming {
        if let Event::Progress(saved) = &next.event {
            self.session.clone_from(&saved.token);
        }
        next
    }
}
