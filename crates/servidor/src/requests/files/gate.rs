//! Lets chunks into the log a few at a time.
//!
//! A message waits for every chunk before it, on the network and on the disks. So while people write, one chunk goes at a
//! time, and a pause follows it.

use std::collections::VecDeque;
use std::time::Duration;

use papo_chat::replica::RequestToken;
use papo_protocol::FileId;
use papo_protocol::clock::Instant;

/// How many chunks may be on their way while nobody writes.
const IN_FLIGHT: usize = 8;
/// How many may wait here. This bounds their memory.
const WAITING: usize = 48;
/// Uploads yield for this long after a write.
const BUSY: Duration = Duration::from_millis(250);
/// The pause after a chunk is this many times as long as the chunk took.
const PAUSE_FACTOR: u32 = 3;
/// But no longer than this, so that a full queue drains within the brokers' patience.
const LONGEST_PAUSE: Duration = Duration::from_millis(40);

#[derive(Debug)]
struct Waiting {
    token: RequestToken,
    file: FileId,
    offset: u64,
    /// False while its bytes are on their way to the bucket.
    is_ready: bool,
}

#[derive(Debug, Default)]
pub(super) struct Gate {
    waiting: VecDeque<Waiting>,
    in_flight: Vec<(Waiting, Instant)>,
    busy_until: Instant,
    paused_until: Instant,
}

impl Gate {
    pub(super) fn note_write(&mut self, now: Instant) {
        self.busy_until = now + BUSY;
    }

    pub(super) fn is_full(&self) -> bool {
        self.waiting.len() >= WAITING
    }

    pub(super) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    pub(super) fn add(&mut self, token: RequestToken, (file, offset): (FileId, u64), is_ready: bool) {
        self.waiting.push_back(Waiting { token, file, offset, is_ready });
    }

    /// Whether that chunk waits, or is on its way.
    pub(super) fn has(&self, file: FileId, offset: u64) -> bool {
        let in_flight = self.in_flight.iter().map(|(chunk, _)| chunk);
        self.waiting.iter().chain(in_flight).any(|chunk| (chunk.file, chunk.offset) == (file, offset))
    }

    pub(super) fn set_ready(&mut self, token: RequestToken) {
        self.waiting.iter_mut().filter(|it| it.token == token).for_each(|it| it.is_ready = true);
    }

    /// Forgets the chunks whose requests are answered.
    pub(super) fn retain(&mut self, now: Instant, is_open: impl Fn(RequestToken) -> bool) {
        self.waiting.retain(|waiting| is_open(waiting.token));
        for (_, since) in self.in_flight.extract_if(.., |(chunk, _)| !is_open(chunk.token)) {
            if now < self.busy_until {
                self.paused_until = now + (now.duration_since(since) * PAUSE_FACTOR).min(LONGEST_PAUSE);
            }
        }
    }

    /// Returns the next chunk to order now. Those of one file keep their order.
    pub(super) fn next(&mut self, now: Instant) -> Option<RequestToken> {
        let most = if now < self.busy_until { 1 } else { IN_FLIGHT };
        if self.in_flight.len() >= most || now < self.paused_until {
            return None;
        }
        let chunk = self.waiting.remove(self.first_ready()?)?;
        let token = chunk.token;
        self.in_flight.push((chunk, now));
        Some(token)
    }

    /// The end of the pause, if a chunk waits for nothing else.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.first_ready().filter(|_| self.in_flight.is_empty()).map(|_| self.paused_until)
    }

    fn first_ready(&self) -> Option<usize> {
        let is_first = |at: usize, file| !self.waiting.iter().take(at).any(|earlier| earlier.file == file);
        self.waiting
            .iter()
            .enumerate()
            .position(|(at, waiting)| waiting.is_ready && is_first(at, waiting.file))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64) -> Instant {
        Instant::from_nanos(millis * 1_000_000)
    }

    fn drain(gate: &mut Gate, now: Instant) -> Vec<RequestToken> {
        std::iter::from_fn(|| gate.next(now)).collect()
    }

    #[test]
    fn uploads_yield_while_people_write() {
        let mut gate = Gate::default();
        (1..=20).for_each(|token| gate.add(token, (FileId(1), token), true));
        gate.note_write(at(0));
        assert_eq!(drain(&mut gate, at(0)), [1]);
        gate.retain(at(2), |token| token > 1);
        assert!(drain(&mut gate, at(2)).is_empty());
        let resumed = gate.deadline().expect("it only pauses");
        assert_eq!(drain(&mut gate, resumed), [2]);
        assert_eq!(drain(&mut gate, at(0) + BUSY).len(), IN_FLIGHT - 1);
    }

    #[test]
    fn a_slow_bucket_holds_up_only_its_own_file() {
        let mut gate = Gate::default();
        gate.add(1, (FileId(1), 0), false);
        gate.add(2, (FileId(1), 1), true);
        gate.add(3, (FileId(2), 0), true);
        assert_eq!(drain(&mut gate, at(0)), [3]);
        assert!(gate.has(FileId(1), 1) && gate.has(FileId(2), 0) && !gate.has(FileId(2), 1));
        gate.set_ready(1);
        assert_eq!(drain(&mut gate, at(0)), [1, 2]);
    }
}
