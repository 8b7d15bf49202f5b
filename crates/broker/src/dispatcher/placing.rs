//! Accepts requests and sends each one to a servidor, or answers it with an error.

use papo_protocol::clock::{Instant, Now};
use papo_protocol::wire::envelope::{Dispatch, ToServidor, Trust};
use papo_transport::{has_key, is_trusted, is_unlimited};
use tracing::debug;

use super::kind::{Kind, carries_view};
use super::links::{LinkId, Room};
use super::refusal::Refusal;
use super::reply_path::ReplyPath;
use super::requests::{Key, MOST_REQUESTS, OpenRequest};
use super::{Action, Dispatcher, FIRST_PAUSE, MOST_DOUBLINGS};

/// A chunk of a file counts for the rate limit like a request of this many bytes. The servidores pace uploads themselves.
const CHUNK_COST: usize = 2048;
/// How many chunks may be asked for at a time. Their answers are large, and wait in the memory of a servidor.
const MOST_DOWNLOADS: usize = 96;

impl Dispatcher {
    pub(super) fn admit(
        &mut self,
        now: Instant,
        path: &ReplyPath,
        payload: &[u8],
        kind: Kind,
    ) -> Result<(), Refusal> {
        let is_large = payload.len() > self.policy.most_payload;
        let is_chunk = is_large && kind == Kind::Chunk;
        let bytes = if is_chunk { CHUNK_COST } else { payload.len().min(self.policy.most_payload) };
        let rate = self.policy.rate.filter(|_| !is_unlimited(path.connection()));
        if !self.connections.admit(now, path.connection(), bytes, rate) {
            return Err(Refusal::TooFast);
        }
        if self.requests.downloads() >= MOST_DOWNLOADS && kind == Kind::Download {
            return Err(Refusal::Overloaded);
        }
        if is_large && !is_chunk && !carries_view(payload) {
            return Err(Refusal::TooLarge);
        }
        if self.stopping {
            return Err(Refusal::Stopping);
        }
        // Chunks of files leave most of the memory to messages.
        let most_bytes = if is_large { self.policy.most_bytes / 4 } else { self.policy.most_bytes };
        let full = self.waiting.len() + self.pausing.len() >= self.policy.most_waiting
            || self.requests.bytes() + payload.len() > most_bytes
            || self.requests.len() >= MOST_REQUESTS;
        if full { Err(Refusal::Overloaded) } else { Ok(()) }
    }

    pub(super) fn accept(&mut self, now: Instant, path: ReplyPath, payload: Vec<u8>, kind: Kind) {
        let key = self.requests.open(now, path, payload, kind);
        self.deadlines.set(now, key);
        let request = self.requests.get(key).expect("it was just opened");
        if request.kind.may_write() {
            self.connections.writes(now, request.path.connection(), key);
        }
        self.place(now, key);
    }

    /// Sends a request that no servidor has to the next one, or lets it wait. Writes go to the coordinator, which saves a hop.
    pub(super) fn place(&mut self, now: Instant, key: Key) {
        if let Some(before) = self.write_before(key) {
            return self.place_behind(now, key, before);
        }
        let request = self.requests.get(key).expect("only open requests are placed");
        let usual =
            if request.kind.may_write() || matches!(request.kind, Kind::Live | Kind::Health | Kind::Report) {
                self.links.coordinator()
            } else {
                None
            };
        let usual = usual.filter(|link| self.links.takes(now, *link) && !request.excludes(*link));
        let excluded = |link| request.excludes(link);
        let chosen = usual.or_else(|| self.links.choose(now, Room::Any, excluded));
        let chosen =
            chosen.or_else(|| self.links.reader(now, excluded).filter(|_| !request.kind.may_write()));
        match chosen.or_else(|| self.links.withdrawn(now, excluded).filter(|_| request.kind == Kind::Health))
        {
            Some(link) => self.send(now, key, link),
            // The next report follows in a second, and a waiting one would delay the broker's shutdown.
            None if request.kind == Kind::Report => drop(self.close(key)),
            None if request.was_refused() => {
                let pause = FIRST_PAUSE * 2u32.pow(request.rounds.min(MOST_DOUBLINGS));
                self.pausing.insert((now + pause, key));
            }
            None => {
                self.waiting.insert(key);
            }
        }
    }

    /// Places a write so that it is ordered after the previous write of its connection. A servidor orders writes in the order
    /// in which it gets them, so both go to the same one. If that is not possible now, it is tried again soon; by then the
    /// previous write may be answered.
    fn place_behind(&mut self, now: Instant, key: Key, before: Key) {
        if self.waiting.contains(&before) {
            self.waiting.insert(key);
        } else if let Some(link) = self.follows(now, key, before) {
            self.send(now, key, link);
        } else {
            self.pausing.insert((now + FIRST_PAUSE, key));
        }
    }

    /// Returns the servidor that has `before`, if it has room for this write as well.
    pub(super) fn follows(&self, now: Instant, key: Key, before: Key) -> Option<LinkId> {
        let link = self.requests.get(before)?.last_link()?;
        let request = self.requests.get(key)?;
        (self.links.takes(now, link) && !request.excludes(link)).then_some(link)
    }

    /// Returns the previous write of the same connection, if it is not answered yet.
    pub(super) fn write_before(&self, key: Key) -> Option<Key> {
        let request = self.requests.get(key).filter(|request| request.kind.may_write())?;
        self.connections.write_before(request.path.connection(), key)
    }

    pub(super) fn place_unless_out(&mut self, now: Instant, key: Key) {
        if self.requests.get(key).is_some_and(|request| !request.is_out()) {
            self.place(now, key);
        }
    }

    pub(super) fn send(&mut self, now: Instant, key: Key, link: LinkId) {
        let ticket = self.requests.attempt(key, link);
        self.links.load(link);
        self.patience.set(now, ticket);
        let request = self.requests.get_mut(key).expect("it was just tried");
        let left = (request.arrived + self.policy.deadline).duration_since(now);
        let connection = request.path.connection();
        let own = self.connections.seen(connection);
        // A read-only servidor may never learn what other clients were told.
        request.seen = if self.links.only_reads(link) { own } else { own.max(self.connections.latest()) };
        let dispatch = Dispatch {
            ticket,
            incarnation: self.incarnation,
            counter: key.counter,
            seen: request.seen,
            deadline_ms: u32::try_from(left.as_millis()).unwrap_or(u32::MAX),
            trust: match self.policy.keyless {
                _ if is_trusted(connection) => Trust::Key,
                // It speaks for many people, each of whom has a session to show.
                keyless if is_unlimited(connection) => Trust::Gateway { keyless },
                Some(true) => Trust::OpenMode,
                Some(false) => Trust::None,
                None if has_key(connection) => Trust::ClientKey,
                None => Trust::NoKey,
            },
        };
        let identity = self.links.identity(link).expect("it was just chosen");
        let mut frames = Vec::with_capacity(3);
        frames.push(identity.to_vec());
        ToServidor::Dispatch { dispatch, payload: request.payload.clone() }.append_to(&mut frames);
        self.actions.push_back(Action::Send { frames, ticket: Some(ticket) });
    }

    /// Sends waiting requests, oldest first, while there is room.
    pub(super) fn serve_waiting(&mut self, now: Instant) {
        if self.is_catching_up(now) {
            return;
        }
        // Waiting requests exclude no servidor, so any room is enough for the first of them.
        while self.links.have_room(now)
            && let Some(key) = self.waiting.pop_first()
        {
            self.place(now, key);
        }
        while let Some(link) = self.links.reader(now, |_| false)
            && let Some(key) = self
                .waiting
                .iter()
                .find(|key| !self.requests.get(**key).is_some_and(|it| it.kind.may_write()))
                .copied()
        {
            self.waiting.remove(&key);
            self.send(now, key, link);
        }
    }

    pub(super) fn close(&mut self, key: Key) -> Option<OpenRequest> {
        let request = self.requests.close(key)?;
        self.waiting.remove(&key);
        if request.kind.may_write() {
            self.connections.written(request.path.connection(), key);
        }
        for link in request.open_links() {
            self.links.unload(link);
        }
        Some(request)
    }

    pub(super) fn give_up_on(&mut self, now: Now, key: Key) {
        let Some(request) = self.close(key) else { return };
        let why = if request.kind.may_write() && request.may_be_ordered() {
            Refusal::Unknown
        } else if request.kind.may_write() && self.links.can_only_be_read() {
            Refusal::ReadOnly
        } else {
            Refusal::Unavailable
        };
        self.refuse(now, request.path, &request.payload, why);
    }

    pub(super) fn refuse(&mut self, now: Now, path: ReplyPath, payload: &[u8], why: Refusal) {
        debug!(reason = <&str>::from(why), "refused a request");
        self.counters.refuse(why);
        if why == Refusal::TooFast {
            self.actions.push_back(Action::Pause { connection: path.connection().to_vec() });
        }
        let frames = path.answer(why.reply(payload, now.wall, self.policy.rate));
        self.actions.push_back(Action::Answer { frames, waited: None });
    }
}
