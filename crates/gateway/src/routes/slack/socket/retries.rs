//! When the events that a bot has received but not acknowledged are repeated. Only their indices wait here, and never their texts.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::EventRetry;
use serde::{Deserialize, Serialize};

use crate::feed::EventKey;

/// The pauses before the second and the third retry, as in Slack.
const PAUSES: [Duration; 2] = [Duration::from_mins(1), Duration::from_mins(5)];
const ATTEMPTS: u8 = PAUSES.len() as u8 + 1;

/// Slack's `retry_reason`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Cause {
    HttpError,
    HttpTimeout,
    #[serde(other)]
    Timeout,
}

struct Waiting {
    left: u8,
    /// `None` if it waits for the next connection, or for the result of an attempt.
    due: Option<Duration>,
    cause: Cause,
}

/// Times count from the start of the connection.
#[derive(Default)]
pub(super) struct Retries {
    /// Whether an event is also repeated on the connection on which it has failed.
    pub(super) is_persistent: bool,
    waiting: BTreeMap<EventKey, Waiting>,
    changes: Vec<EventRetry>,
}

impl Retries {
    /// Takes over the log's list. What this connection has sent itself keeps its time.
    pub(super) fn resume(&mut self, logged: &[EventRetry], due: Duration) {
        let mut known = std::mem::take(&mut self.waiting);
        self.changes.clear();
        for retry in logged {
            let key = (retry.index, retry.part);
            let inherited = Waiting { left: retry.left.min(ATTEMPTS), due: Some(due), cause: Cause::Timeout };
            self.waiting.insert(key, known.remove(&key).unwrap_or(inherited));
        }
    }

    /// Notes that a first delivery has failed.
    pub(super) fn add(&mut self, key: EventKey, cause: Cause, due: Duration) {
        self.put(key, ATTEMPTS, cause, due);
        if self.waiting.len() > EventRetry::MAX_KEPT
            && let Some(&oldest) = self.waiting.keys().next()
        {
            self.end(oldest);
        }
    }

    fn put(&mut self, key: EventKey, left: u8, cause: Cause, due: Duration) {
        self.waiting.insert(key, Waiting { left, cause, due: self.is_persistent.then_some(due) });
        self.changes.push(EventRetry::new(key.0, key.1, left));
    }

    pub(super) fn end(&mut self, key: EventKey) {
        if self.waiting.remove(&key).is_some() {
            self.changes.push(EventRetry::new(key.0, key.1, 0));
        }
    }

    pub(super) fn due(&self, now: Duration) -> impl Iterator<Item = EventKey> {
        let due = self.waiting.iter().filter(move |(_, waiting)| waiting.due.is_some_and(|due| due <= now));
        due.map(|(key, _)| *key)
    }

    /// Begins an attempt. Returns its number and its cause, unless the event is acknowledged by now.
    pub(super) fn attempt(&mut self, key: EventKey) -> Option<(u8, Cause)> {
        let waiting = self.waiting.get_mut(&key)?;
        waiting.due = None;
        Some((ATTEMPTS + 1 - waiting.left, waiting.cause))
    }

    /// Counts an attempt as failed, unless an acknowledgement still comes.
    pub(super) fn fail(&mut self, key: EventKey, cause: Cause, now: Duration) {
        let Some(&Waiting { left, .. }) = self.waiting.get(&key) else { return };
        match PAUSES.get(usize::from(ATTEMPTS - left)) {
            Some(pause) => self.put(key, left - 1, cause, now + *pause),
            None => self.end(key),
        }
    }

    /// Returns what the log must learn.
    pub(super) fn take_changes(&mut self) -> Vec<EventRetry> {
        std::mem::take(&mut self.changes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: EventKey = (7, 1);

    /// Returns the second and the number of each attempt within an hour in which nothing is acknowledged.
    fn attempts(retries: &mut Retries) -> Vec<(u64, u8)> {
        let attempt = |second| {
            let now = Duration::from_secs(second);
            let key = retries.due(now).next()?;
            let (number, cause) = retries.attempt(key)?;
            retries.fail(key, cause, now);
            Some((second, number))
        };
        (0..3600).filter_map(attempt).collect()
    }

    #[test]
    fn an_event_is_repeated_three_times_or_until_it_is_acknowledged() {
        let mut retries = Retries { is_persistent: true, ..Retries::default() };
        retries.add(KEY, Cause::Timeout, Duration::from_secs(3));
        assert_eq!(attempts(&mut retries), [(3, 1), (63, 2), (363, 3)]);
        assert_eq!(retries.take_changes(), [3, 2, 1, 0].map(|left| EventRetry::new(7, 1, left)));
        retries.add(KEY, Cause::Timeout, Duration::ZERO);
        retries.end(KEY);
        assert_eq!(attempts(&mut retries), []);
    }

    #[test]
    fn without_subscriptions_only_another_connection_repeats_an_event() {
        let mut first = Retries::default();
        first.add(KEY, Cause::Timeout, Duration::ZERO);
        let logged = first.take_changes();
        for (mut retries, expected) in [(first, &[][..]), (Retries::default(), &[(2, 1)])] {
            retries.resume(&logged, Duration::from_secs(2));
            assert_eq!(attempts(&mut retries), expected);
        }
    }
}
