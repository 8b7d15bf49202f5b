//! Keeps floods of wrong tokens from the servidores, without shutting out the hooks that share the address.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use papo_protocol::clock::Instant;
use papo_service::{Buckets, Clock, RateLimit};
use papo_transport::Home;
use tokio::time::sleep;

/// The wrong tokens of each address: five per second, with bursts of twenty.
const WRONG: RateLimit = RateLimit::per_second(5, 20);
/// The most tokens and addresses that are remembered. Beyond that all are forgotten.
const MOST: usize = 100_000;

/// Beyond its limit, an address tries unknown tokens one at a time, with a pause between them.
#[derive(Debug)]
pub(in crate::routes) struct WrongTokens {
    clock: Clock,
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    wrong: Buckets<Home>,
    /// When the pause of each address ends.
    paused: HashMap<Home, Instant>,
    /// The hashes of the tokens that the chat has accepted.
    trusted: HashSet<blake3::Hash>,
}

impl WrongTokens {
    pub(in crate::routes) fn new() -> Self {
        Self { clock: Clock::start(), state: Mutex::new(State::new()) }
    }

    /// Waits until a token may be sent to the servidores. Returns false if another request has taken the turn.
    pub(super) async fn admit(&self, home: Home, token: &str) -> bool {
        if self.state().is_free(self.clock.now().instant, home, token) {
            return true;
        }
        sleep(WRONG.pause()).await;
        self.state().take_turn(self.clock.now().instant, home, token)
    }

    /// Counts a wrong token. Returns false if there were too many from this address.
    pub(super) fn count(&self, home: Home, token: &str) -> bool {
        self.state().count(self.clock.now().instant, home, token)
    }

    /// Whether the chat accepted this token when it was last used.
    pub(super) fn is_trusted(&self, token: &str) -> bool {
        self.state().trusted.contains(&hash(token))
    }

    /// Exempts a token until it turns out to be revoked.
    pub(super) fn trust(&self, token: &str) {
        self.state().trust(token);
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn new() -> Self {
        Self { wrong: Buckets::new(WRONG), paused: HashMap::new(), trusted: HashSet::new() }
    }

    fn is_free(&self, now: Instant, home: Home, token: &str) -> bool {
        self.paused.get(&home).is_none_or(|end| *end <= now) || self.trusted.contains(&hash(token))
    }

    fn take_turn(&mut self, now: Instant, home: Home, token: &str) -> bool {
        let is_free = self.is_free(now, home, token);
        if is_free {
            self.pause(now, home);
        }
        is_free
    }

    fn count(&mut self, now: Instant, home: Home, token: &str) -> bool {
        self.trusted.remove(&hash(token));
        let has_room = self.wrong.take(now, &home);
        if !has_room && self.is_free(now, home, token) {
            self.pause(now, home);
        }
        has_room
    }

    fn pause(&mut self, now: Instant, home: Home) {
        if self.paused.len() >= MOST {
            self.paused.clear();
        }
        self.paused.insert(home, now + WRONG.pause());
    }

    fn trust(&mut self, token: &str) {
        if self.trusted.len() >= MOST {
            self.trusted.clear();
        }
        self.trusted.insert(hash(token));
    }
}

fn hash(token: &str) -> blake3::Hash {
    blake3::hash(token.as_bytes())
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;

    use super::*;

    #[test]
    fn a_flood_pauses_only_the_unknown_tokens_of_its_address() {
        let [home, other] = [1, 2].map(|host| Home::from(IpAddr::from([192, 0, 2, host])));
        let (mut state, now) = (State::new(), Instant::default());
        state.trust("good");
        state.trust("revoked");
        assert_eq!((0..30).filter(|_| state.count(now, home, "revoked")).count(), 20);
        assert!(!state.is_free(now, home, "new") && !state.is_free(now, home, "revoked"));
        assert!(state.is_free(now, home, "good") && state.is_free(now, other, "new"));
        let later = now + WRONG.pause();
        assert!(state.take_turn(later, home, "new"));
        assert!(!state.take_turn(later, home, "newer"));
    }
}
