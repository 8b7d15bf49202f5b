//! The events of a session as they come, each with the messages that it has changed.

use std::collections::VecDeque;
use std::time::Duration;

use papo_client::Event;
use papo_client::query::Lookup;
use tokio::time::{Instant, sleep_until};

use super::Feed;
use super::backlog::shared_message;
use super::lookups::{Found, Lookups, record_to_look_up};
use super::people::Person;
use crate::memory::Held;

/// The most events that share one read. Each concerns at most two messages.
const BATCH: usize = Lookup::MAX_TARGETS / 2;
/// The shortest time between two reads of one page. They count against its account's limit of requests.
const PAUSE: Duration = Duration::from_millis(10);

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
    pub(crate) fn new(feed: &Feed, session: String, has_changes: bool) -> Self {
        let lookups = has_changes.then(|| feed.lookups.clone());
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
        let Upcoming { event, found, .. } = self.queue.front()?;
        if !found.is_ready() {
            found.wait().await;
            // The read has woken all readers at once, and other messages would wait until each has sent this one.
            person.people.wakes.take_turn(shared_message(event)).await;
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
