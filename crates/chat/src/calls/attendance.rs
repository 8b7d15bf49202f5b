//! Who is in one call, as far as the coordinator knows, and when that means its end.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::query::CallInfo;

/// How long a call waits for people who have not said goodbye. A restarted LiveKit lists nobody until they return.
const EMPTY_LIMIT: Duration = Duration::from_secs(60);
/// How long a call is kept while LiveKit does not answer. Its media may flow all that time.
const UNREACHABLE_LIMIT: Duration = Duration::from_secs(600);
/// Somebody who is still there this long after a goodbye has another device in the call.
const LEAVING_TIME: Duration = Duration::from_secs(10);
/// How long one of two people waits for the other, who has not said goodbye. A page tries to return for as long.
const ALONE_LIMIT: Duration = Duration::from_secs(300);

#[derive(Clone, Debug, Default)]
pub(super) struct Attendance {
    /// The people whose media were connected at the last poll.
    pub(super) present: BTreeSet<Index>,
    /// When the call was last signalled, and how.
    pub(super) signalled: Option<(Instant, CallInfo)>,
    /// Whether this coordinator has seen the start, or people in the room. Otherwise it cannot know whose goodbyes to wait for.
    pub(super) knows_everybody: bool,
    /// When each person was last admitted or seen.
    seen_at: BTreeMap<Index, Instant>,
    /// When people have hung up or declined, unless they were admitted since.
    gone_at: BTreeMap<Index, Instant>,
    empty_since: Option<Instant>,
    /// The people in the room at the last poll, also those whose media were still connecting.
    listed: BTreeSet<Index>,
    /// Since when fewer than two people have been in the room.
    alone_since: Option<Instant>,
}

impl Attendance {
    pub(super) fn admit(&mut self, user: Index, now: Instant) {
        self.seen_at.insert(user, now);
        self.gone_at.remove(&user);
        self.empty_since = None;
        self.alone_since = None;
    }

    pub(super) fn leave(&mut self, user: Index, is_starter: bool, now: Instant) {
        self.gone_at.insert(user, now);
        // A starter may hang up before being admitted, and the call must end then too.
        if is_starter {
            self.seen_at.insert(user, now);
        }
    }

    pub(super) fn has_seen(&self, user: Index) -> bool {
        self.seen_at.contains_key(&user)
    }

    pub(super) fn has_left(&self, user: Index) -> bool {
        self.gone_at.contains_key(&user)
    }

    /// Notes the users in the room, each with whether they have media. Returns how long the call has been empty, if it is over.
    pub(super) fn note_listing(&mut self, users: &[(Index, bool)], now: Instant) -> Option<Duration> {
        self.present = users.iter().filter(|(_, is_active)| *is_active).map(|(user, _)| *user).collect();
        self.listed = users.iter().map(|(user, _)| *user).collect();
        self.alone_since = (self.listed.len() < 2).then(|| self.alone_since.unwrap_or(now));
        self.seen_at.extend(users.iter().map(|(user, _)| (*user, now)));
        self.gone_at.retain(|user, at| !self.present.contains(user) || now < *at + LEAVING_TIME);
        if !users.is_empty() {
            self.knows_everybody = true;
            self.empty_since = None;
            return None;
        }
        let empty_for = now.duration_since(*self.empty_since.get_or_insert(now));
        (empty_for >= EMPTY_LIMIT || self.is_abandoned(now)).then_some(empty_for)
    }

    /// The same while LiveKit does not answer. Then only goodbyes say who has left.
    pub(super) fn note_outage(&mut self, since: Instant, now: Instant) -> Option<Duration> {
        self.empty_since = None;
        self.alone_since = None;
        self.listed.clear();
        self.present.retain(|user| !self.gone_at.contains_key(user));
        // The wait for their return begins only when LiveKit is back.
        self.seen_at.values_mut().for_each(|at| *at = now);
        if self.is_abandoned(now) {
            return Some(Duration::ZERO);
        }
        Some(now.duration_since(since)).filter(|outage| *outage >= UNREACHABLE_LIMIT)
    }

    /// Returns how long ago one of two people has gone for good. Somebody with another device in the room has not gone.
    pub(super) fn parted_for(&self, pair: [Index; 2], now: Instant) -> Option<Duration> {
        if pair.iter().any(|user| self.has_left(*user) && !self.listed.contains(user)) {
            return Some(Duration::ZERO);
        }
        self.alone_since.map(|since| now.duration_since(since)).filter(|alone| *alone >= ALONE_LIMIT)
    }

    /// Whether everybody who was in the call lately has said goodbye.
    fn is_abandoned(&self, now: Instant) -> bool {
        let is_awaited = |(user, at): (&Index, &Instant)| !self.has_left(*user) && now < *at + EMPTY_LIMIT;
        self.knows_everybody && !self.seen_at.is_empty() && !self.seen_at.iter().any(is_awaited)
    }
}
