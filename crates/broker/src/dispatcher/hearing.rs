//! Handles messages from servidores.

use papo_protocol::clock::{Instant, Now};
use papo_protocol::wire::envelope::{Ordered, ServidorHeartbeat, Ticket, ToServidor};
use papo_protocol::wire::reply::Reply;

use super::counters::{Dropped, Retry};
use super::links::{LinkId, Room};
use super::requests::{Key, TryState};
use super::{Action, Dispatcher, refusal};

impl Dispatcher {
    pub(super) fn heartbeat(&mut self, now: Now, identity: Vec<u8>, heartbeat: ServidorHeartbeat) {
        let incarnation = heartbeat.incarnation;
        let Some(heard) = self.links.hear(now.instant, &identity, heartbeat) else {
            return self.counters.drop(Dropped::TooManyServidores);
        };
        let mut frames = vec![identity];
        ToServidor::Welcome { incarnation }.append_to(&mut frames);
        self.actions.push_back(Action::Send { frames, ticket: None });
        self.expire(now);
        if heard.lost_work {
            self.move_away(now.instant, heard.link, Retry::Withdrawn);
        }
        self.serve_waiting(now.instant);
    }

    pub(super) fn answer(&mut self, now: Now, identity: &[u8], ticket: Ticket, index: u64, payload: Vec<u8>) {
        let Some(key) = self.tried_at(identity, ticket) else { return self.counters.drop(Dropped::Late) };
        if Reply::is_unknown_service(&payload) && self.ask_another(now.instant, key, ticket) {
            return self.serve_waiting(now.instant);
        }
        let request = self.requests.get(key).expect("it was found by its ticket");
        // This servidor can only speak for itself.
        if request.may_be_ordered_elsewhere(ticket) && refusal::turns_away(&payload) {
            return self.elsewhere(now, identity, ticket, Ordered::No);
        }
        // The disks were restored from a backup. Only clients that had seen the lost entries get the error.
        if index < request.seen
            && refusal::is_ahead(&payload)
            && !self.connections.set_back(now.instant, request.path.connection(), index)
        {
            return self.elsewhere(now, identity, ticket, Ordered::No);
        }
        let request = self.close(key).expect("it was found by its ticket");
        let connection = request.path.connection();
        self.connections.answered(now.instant, connection, index);
        self.counters.answered += 1;
        let waited = Some(now.instant.duration_since(request.arrived));
        self.actions.push_back(Action::Answer { frames: request.path.answer(payload), waited });
        self.expire(now);
        self.serve_waiting(now.instant);
    }

    /// During an upgrade, another servidor may know a service that this one does not. Returns false if none is left to ask.
    fn ask_another(&mut self, now: Instant, key: Key, ticket: Ticket) -> bool {
        let request = self.requests.get_mut(key).expect("it was found by its ticket");
        // The request of a try that was given up has moved on, and may be waiting in a queue.
        let Some(before) = request.refuse(ticket, false).filter(|before| before.state == TryState::Open)
        else {
            return false;
        };
        self.links.unload(before.link);
        if request.is_out() {
            return true;
        }
        let excluded = |link| request.excludes(link);
        let next = self.links.choose(now, Room::Any, excluded);
        let Some(link) =
            next.or_else(|| self.links.reader(now, excluded).filter(|_| !request.kind.may_write()))
        else {
            return false;
        };
        self.counters.retry(Retry::Elsewhere);
        self.send(now, key, link);
        true
    }

    pub(super) fn elsewhere(&mut self, now: Now, identity: &[u8], ticket: Ticket, ordered: Ordered) {
        let Some(key) = self.tried_at(identity, ticket) else { return self.counters.drop(Dropped::Late) };
        let request = self.requests.get_mut(key).expect("it was found by its ticket");
        let Some(before) = request.refuse(ticket, ordered == Ordered::Unknown) else { return };
        if before.state == TryState::Open {
            self.links.unload(before.link);
            self.counters.retry(Retry::Elsewhere);
            self.expire(now);
            self.place_unless_out(now.instant, key);
            self.serve_waiting(now.instant);
        }
    }

    /// Returns the open request that was sent to this servidor with this ticket.
    fn tried_at(&self, identity: &[u8], ticket: Ticket) -> Option<Key> {
        let (key, one) = self.requests.by_ticket(ticket)?;
        (self.links.by_identity(identity) == Some(one.link)).then_some(key)
    }

    /// Stops waiting for a servidor, and sends its requests to others.
    pub(super) fn move_away(&mut self, now: Instant, from: LinkId, why: Retry) {
        for key in self.requests.keys() {
            let request = self.requests.get_mut(key).expect("it is open");
            if request.lose(from) {
                self.links.unload(from);
                self.counters.retry(why);
                self.place_unless_out(now, key);
            }
        }
    }
}
