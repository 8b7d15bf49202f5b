//! Handles everything that depends on the time: deadlines, pauses between retries, and slow answers.

use papo_protocol::clock::{Instant, Now};

use super::counters::Retry;
use super::kind::Kind;
use super::links::Room;
use super::refusal::may_hash;
use super::requests::TryState;
use super::{Dispatcher, PAUSE};

impl Dispatcher {
    /// Detects a pause of this process, in which it could hear no servidor.
    pub(super) fn notice_own_pause(&mut self, now: Instant) {
        let still = now.duration_since(self.last_tick);
        if still > PAUSE && self.links.next_silence().is_some() {
            self.links.forgive(now, still);
        }
        self.last_tick = now;
    }

    /// Whether this process has just paused. What arrived meanwhile is read first, and the next tick does what is due: the answers
    /// may be among it.
    pub(super) fn is_catching_up(&self, now: Instant) -> bool {
        self.last_tick > Instant::ZERO && now.duration_since(self.last_tick) > PAUSE
    }

    /// Answers requests whose deadline has passed. Called before anything is sent: another try would only make the outcome
    /// uncertain.
    pub(super) fn expire(&mut self, now: Now) {
        if self.is_catching_up(now.instant) {
            return;
        }
        while let Some(key) = self.deadlines.pop_due(now.instant) {
            self.give_up_on(now, key);
        }
    }

    pub(super) fn end_pauses(&mut self, now: Instant) {
        while let Some((end, key)) = self.pausing.first().copied() {
            if end > now {
                return;
            }
            self.pausing.pop_first();
            if let Some(request) = self.requests.get_mut(key) {
                request.start_round();
                self.place(now, key);
            }
        }
    }

    pub(super) fn lose_patience(&mut self, now: Instant) {
        while let Some(ticket) = self.patience.pop_due(now) {
            let Some((key, one)) = self.requests.by_ticket(ticket) else { continue };
            if one.state != TryState::Open {
                continue;
            }
            let request = self.requests.get(key).expect("it was found by its ticket");
            // If many log in at once, hashing each password at several servidores would make all of them wait longer.
            if may_hash(&request.payload) {
                continue;
            }
            // Chunks are slow when the line or the coordinator is full, and another servidor would only pass its copy on to there.
            if request.kind == Kind::Chunk {
                continue;
            }
            let other = match self.write_before(key) {
                Some(before) => self.follows(now, key, before),
                None => self.links.choose(now, Room::Plenty, |link| request.excludes(link)),
            };
            match other {
                Some(link) => {
                    self.counters.retry(Retry::Slow);
                    self.send(now, key, link);
                }
                None => {
                    self.patience.set(now, ticket);
                }
            }
        }
    }

    pub(super) fn trim_timers(&mut self) {
        let requests = &self.requests;
        self.deadlines.trim(|key| requests.get(key).is_some());
        let open = |ticket| requests.by_ticket(ticket).is_some_and(|(_, one)| one.state == TryState::Open);
        self.patience.trim(open);
        while self.pausing.first().is_some_and(|(_, key)| requests.get(*key).is_none()) {
            self.pausing.pop_first();
        }
    }
}
