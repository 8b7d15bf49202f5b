use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_protocol::wire::envelope::{ServidorHeartbeat, State};
use tracing::{info, warn};

/// The most servidores that are remembered: far more than any cluster has.
const MOST_LINKS: usize = 64;

/// Identifies one connection of one servidor. Ids are never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LinkId(u32);

/// The state of a servidor, as far as the broker knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkState {
    /// It accepts requests.
    Serving,
    /// It accepts no new requests, and still answers those it has.
    Draining,
    /// It announced that it cannot serve.
    Withdrawn,
    /// It answers reads only.
    ReadOnly,
    /// It has been silent for too long, or its connection is closed.
    Silent,
}

/// The effect of a heartbeat.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HeartbeatEffect {
    pub(crate) link: LinkId,
    /// Whether the requests that it has will not be answered, or not soon.
    pub(crate) lost_work: bool,
}

#[derive(Debug)]
struct Link {
    id: LinkId,
    /// The id that the ROUTER gave to the connection.
    identity: Vec<u8>,
    name: String,
    /// Identifies the servidor's process. After a restart, it knows nothing of earlier requests.
    incarnation: u64,
    state: LinkState,
    coordinates: bool,
    heard: Instant,
    in_flight: usize,
    /// Its queue was full. It is tried again after its next message.
    choked: bool,
}

/// All known servidores, and the round robin over them.
#[derive(Debug)]
pub(crate) struct Links {
    links: Vec<Link>,
    /// Where the search for the next servidor starts.
    turn: usize,
    next_id: u32,
    silence: Duration,
    most_in_flight: usize,
    forget_after: Duration,
}

impl Links {
    pub(crate) fn new(silence: Duration, most_in_flight: usize, forget_after: Duration) -> Self {
        Self { links: Vec::new(), turn: 0, next_id: 0, silence, most_in_flight, forget_after }
    }

    /// Notes a heartbeat. Returns `None` if there are too many servidores to remember this one.
    pub(crate) fn hear(
        &mut self,
        now: Instant,
        identity: &[u8],
        heartbeat: ServidorHeartbeat,
    ) -> Option<HeartbeatEffect> {
        let state = match heartbeat.state {
            State::Serving => LinkState::Serving,
            State::Draining => LinkState::Draining,
            State::Unavailable => LinkState::Withdrawn,
            State::ReadOnly => LinkState::ReadOnly,
        };
        let Some(link) = self.links.iter_mut().find(|link| link.identity == identity) else {
            return self.meet(now, identity, state, heartbeat);
        };
        let restarted = link.incarnation != heartbeat.incarnation;
        if link.state != state || restarted {
            info!(servidor = heartbeat.name, was = ?link.state, is = ?state, restarted, "servidor changed");
        }
        let gives_up = |state| matches!(state, LinkState::Withdrawn | LinkState::ReadOnly);
        let lost_work = restarted || (gives_up(state) && !gives_up(link.state));
        link.name = heartbeat.name;
        link.incarnation = heartbeat.incarnation;
        link.state = state;
        link.coordinates = heartbeat.coordinates;
        link.heard = now;
        link.choked = false;
        Some(HeartbeatEffect { link: link.id, lost_work })
    }

    fn meet(
        &mut self,
        now: Instant,
        identity: &[u8],
        state: LinkState,
        heartbeat: ServidorHeartbeat,
    ) -> Option<HeartbeatEffect> {
        if self.links.len() >= MOST_LINKS && !self.forget_one() {
            return None;
        }
        info!(servidor = heartbeat.name, is = ?state, "servidor announced itself");
        let id = LinkId(self.next_id);
        self.next_id = self.next_id.wrapping_add(1);
        self.links.push(Link {
            id,
            identity: identity.to_vec(),
            name: heartbeat.name,
            incarnation: heartbeat.incarnation,
            state,
            coordinates: heartbeat.coordinates,
            heard: now,
            in_flight: 0,
            choked: false,
        });
        Some(HeartbeatEffect { link: id, lost_work: false })
    }

    /// Forgets the servidor that has been silent longest. Returns false if none is silent.
    fn forget_one(&mut self) -> bool {
        let silent = self.links.iter().enumerate().filter(|(_, link)| link.state == LinkState::Silent);
        let Some(longest) = silent.min_by_key(|(_, link)| link.heard).map(|(position, _)| position) else {
            return false;
        };
        self.links.remove(longest);
        true
    }

    /// Returns the servidor that last announced that it coordinates.
    pub(crate) fn coordinator(&self) -> Option<LinkId> {
        self.links.iter().filter(|link| link.coordinates).max_by_key(|link| link.heard).map(|link| link.id)
    }

    /// Returns whether that servidor has room for another request.
    pub(crate) fn takes(&self, now: Instant, id: LinkId) -> bool {
        self.get(id).is_some_and(|link| self.fits(now, link, self.most_in_flight))
    }

    /// Returns whether any servidor has room for another request.
    pub(crate) fn have_room(&self, now: Instant) -> bool {
        self.links.iter().any(|link| self.fits(now, link, self.most_in_flight))
    }

    /// Returns whether that servidor answers reads only.
    pub(crate) fn only_reads(&self, id: LinkId) -> bool {
        self.get(id).is_some_and(|link| link.state == LinkState::ReadOnly)
    }

    /// Chooses the next servidor, round robin, from those that serve, are heard, have room and are not `excluded`. Servidores
    /// with far more unanswered requests than the others are skipped, so that a slow one does not collect them all.
    pub(crate) fn choose(
        &mut self,
        now: Instant,
        room: Room,
        excluded: impl Fn(LinkId) -> bool,
    ) -> Option<LinkId> {
        let most = match room {
            Room::Any => self.most_in_flight,
            Room::Plenty => self.most_in_flight.div_ceil(2),
        };
        let fits = |link: &Link| self.fits(now, link, most) && !excluded(link.id);
        let least = self.links.iter().filter(|link| fits(link)).map(|link| link.in_flight).min()?;
        let (before, after) = self.links.split_at(self.turn.min(self.links.len()));
        let in_turn = after.iter().chain(before);
        let chosen = in_turn.into_iter().find(|link| fits(link) && link.in_flight <= 2 * least + 8)?.id;
        self.turn = self.position(chosen)? + 1;
        Some(chosen)
    }

    /// Returns a read-only servidor with room for another read.
    pub(crate) fn reader(&self, now: Instant, excluded: impl Fn(LinkId) -> bool) -> Option<LinkId> {
        self.least_busy(now, LinkState::ReadOnly, excluded)
    }

    /// Returns a servidor that is heard and has room, although it cannot serve.
    pub(crate) fn withdrawn(&self, now: Instant, excluded: impl Fn(LinkId) -> bool) -> Option<LinkId> {
        self.least_busy(now, LinkState::Withdrawn, excluded)
    }

    fn least_busy(
        &self,
        now: Instant,
        state: LinkState,
        excluded: impl Fn(LinkId) -> bool,
    ) -> Option<LinkId> {
        let fits = |link: &&Link| {
            link.state == state && self.has_room(now, link, self.most_in_flight) && !excluded(link.id)
        };
        self.links.iter().filter(fits).min_by_key(|link| link.in_flight).map(|link| link.id)
    }

    fn fits(&self, now: Instant, link: &Link, most: usize) -> bool {
        link.state == LinkState::Serving && self.has_room(now, link, most)
    }

    fn has_room(&self, now: Instant, link: &Link, most: usize) -> bool {
        link.in_flight < most && !link.choked && now.duration_since(link.heard) < self.silence
    }

    /// Returns the servidor with that connection id.
    pub(crate) fn by_identity(&self, identity: &[u8]) -> Option<LinkId> {
        self.links.iter().find(|link| link.identity == identity).map(|link| link.id)
    }

    /// Returns the connection id of that servidor.
    pub(crate) fn identity(&self, id: LinkId) -> Option<&[u8]> {
        self.get(id).map(|link| link.identity.as_slice())
    }

    /// Counts a request that is sent to that servidor.
    pub(crate) fn load(&mut self, id: LinkId) {
        if let Some(link) = self.get_mut(id) {
            link.in_flight += 1;
        }
    }

    /// Counts a request that is over. Ignores forgotten servidores, whose requests are all over.
    pub(crate) fn unload(&mut self, id: LinkId) {
        if let Some(link) = self.get_mut(id) {
            link.in_flight -= 1;
            link.choked = false;
        }
    }

    /// Notes that the queue to that servidor is full.
    pub(crate) fn choke(&mut self, id: LinkId) {
        if let Some(link) = self.get_mut(id) {
            link.choked = true;
        }
    }

    /// Notes that its connection is closed. Returns false if it was silent already.
    pub(crate) fn disconnected(&mut self, id: LinkId) -> bool {
        let Some(link) = self.get_mut(id).filter(|link| link.state != LinkState::Silent) else {
            return false;
        };
        warn!(servidor = link.name, "servidor is gone: its connection is closed");
        link.state = LinkState::Silent;
        true
    }

    /// Returns servidores that have now been silent for too long, each only once. Forgets those that have been silent for much
    /// longer.
    pub(crate) fn fall_silent(&mut self, now: Instant) -> Vec<LinkId> {
        self.links.retain(|link| {
            link.state != LinkState::Silent
                || link.in_flight > 0
                || now.duration_since(link.heard) < self.forget_after
        });
        let silence = self.silence;
        let silent = self
            .links
            .iter_mut()
            .filter(|link| link.state != LinkState::Silent && now.duration_since(link.heard) >= silence);
        silent
            .map(|link| {
                warn!(servidor = link.name, was = ?link.state, in_flight = link.in_flight, "servidor is silent");
                link.state = LinkState::Silent;
                link.id
            })
            .collect()
    }

    /// Does not count `pause` as silence: this process itself was paused, and could not hear anything.
    pub(crate) fn forgive(&mut self, now: Instant, pause: Duration) {
        for link in &mut self.links {
            link.heard = now.min(link.heard + pause);
        }
    }

    /// Returns when the next servidor will have been silent for too long.
    pub(crate) fn next_silence(&self) -> Option<Instant> {
        let heard = self.links.iter().filter(|link| link.state != LinkState::Silent).map(|link| link.heard);
        heard.min().map(|heard| heard + self.silence)
    }

    /// Returns whether some servidor answers reads but none accepts writes.
    pub(crate) fn can_only_be_read(&self) -> bool {
        self.count(LinkState::Serving) == 0 && self.count(LinkState::ReadOnly) > 0
    }

    /// Returns how many servidores are in that state.
    pub(crate) fn count(&self, state: LinkState) -> usize {
        self.links.iter().filter(|link| link.state == state).count()
    }

    /// Returns how many tries are not answered yet.
    pub(crate) fn in_flight(&self) -> usize {
        self.links.iter().map(|link| link.in_flight).sum()
    }

    fn position(&self, id: LinkId) -> Option<usize> {
        self.links.iter().position(|link| link.id == id)
    }

    fn get(&self, id: LinkId) -> Option<&Link> {
        self.links.iter().find(|link| link.id == id)
    }

    fn get_mut(&mut self, id: LinkId) -> Option<&mut Link> {
        self.links.iter_mut().find(|link| link.id == id)
    }
}

/// How much room a servidor must have to be chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Room {
    /// Room for one more request.
    Any,
    /// Half of its capacity: for requests that another servidor already has.
    Plenty,
}
