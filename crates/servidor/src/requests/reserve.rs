//! Keeps writes from taking the end of the disks, which is reserved for logging in, ending access and deleting.
//!
//! A flood is faster than the measurement of a disk. So near the reserve, writes are held back while those that no measurement shows yet
//! could fill it. The servidores' own writes are not checked: they follow from earlier ones.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use papo_access::Received;
use papo_chat::replica::{Replica, RequestToken};
use papo_chat::{ChatState, channels, credentials};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{Index, NameKind, WriteRequest};
use papo_protocol::operation::{Footprint, Login, Requester};
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Sender};
use papo_protocol::{Operation, Refusal};
use papo_service::{Buckets, RateLimit};

use super::{ClientRequests, Outgoing};
use crate::room::Room;

/// How many bytes of a disk one byte of a write may take: three servidores may share it, each with a log, its WAL and caches.
const AMPLIFICATION: u64 = 8;
/// How long after its answer a write is taken to show in the measurements.
const SETTLING: Duration = Duration::from_millis(250);
/// How many writes may be held back, and how long: less than a broker waits.
const MOST_HELD: usize = 1024;
const LONGEST_HOLD: Duration = Duration::from_millis(700);
/// How often one account may write into the reserve.
const RESERVE_RATE: RateLimit = RateLimit::every(Duration::from_mins(1), 50);

/// Who makes a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Author {
    /// An administrator or an operator.
    Admin,
    Member(Index),
    /// Anybody can claim a name, and would use up the share of its owner.
    Unproven,
}

impl Author {
    fn of_user(chat: &ChatState, user: Index) -> Self {
        if chat.accounts.is_admin(user) { Self::Admin } else { Self::Member(user) }
    }

    fn of(chat: &ChatState, request: &Received, write: &WriteRequest) -> Self {
        let is_vouched = match write.payload.operation() {
            // A servidor has checked the link.
            Some(Operation::Login(Login { grant: Some(grant), .. })) if grant.is_admin => return Self::Admin,
            Some(Operation::Login(login)) => login.grant.as_ref().is_some_and(|grant| grant.is_named),
            // A gateway has proven who signs on.
            operation => operation.is_some_and(|it| it.facts().requester == Requester::Gateway),
        };
        let vouched = write.author.as_ref().filter(|_| is_vouched);
        let user = write.authenticated_user.or(request.authenticated_user);
        let is_operator = request.author.is_none()
            && request.access.sender >= Sender::Trusted
            && !request.access.is_gateway;
        match user.or_else(|| channels::id_of(chat, NameKind::User, vouched?)) {
            Some(user) => Self::of_user(chat, user),
            None if is_operator => Self::Admin,
            None => Self::Unproven,
        }
    }
}

/// What a request does to the room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    Add,
    Rescue,
    /// A rescue that needs an earlier message each time, and may free more than it takes.
    DeleteMessage,
}

impl Purpose {
    /// That of the request, also for the writes that come before its own.
    fn of(request: &Received) -> Self {
        match &request.body {
            Body::Write(Operation::DeleteMessage(_)) => Self::DeleteMessage,
            Body::Write(operation) if operation.footprint() == Footprint::Rescue => Self::Rescue,
            Body::Write(_) | Body::Import { .. } | Body::Restore(_) => Self::Add,
            // An export, an invitation or a link for a forgotten password logs only a note.
            Body::Read(_) | Body::Invitation { .. } | Body::Export { .. } | Body::Features | Body::Status => {
                Self::Rescue
            }
        }
    }
}

/// A write that no measurement shows yet.
#[derive(Debug)]
struct Unsettled {
    author: Author,
    bytes: u64,
    until: Instant,
}

#[derive(Debug)]
pub(super) struct Reserve {
    room: Room,
    unsettled: HashMap<RequestToken, Unsettled>,
    /// The bytes of those, in all and by author.
    total: u64,
    by_author: HashMap<Author, u64>,
    /// The writes that wait for others to settle, each with the end of its patience.
    held: VecDeque<(RequestToken, Author, Instant)>,
    rescues: Buckets<Author>,
}

impl Reserve {
    pub(super) fn new() -> Self {
        Self {
            room: Room::Plenty,
            unsettled: HashMap::new(),
            total: 0,
            by_author: HashMap::new(),
            held: VecDeque::new(),
            rescues: Buckets::new(RESERVE_RATE),
        }
    }

    /// Whether no write needs a check.
    pub(super) fn has_plenty(&self) -> bool {
        self.room == Room::Plenty
    }

    /// Notes the core's answer to any request.
    pub(super) fn decided(&mut self, now: Instant, token: RequestToken) {
        if let Some(write) = self.unsettled.get_mut(&token) {
            write.until = now + SETTLING;
        }
    }

    /// Whether a write may enter the reserve, or need not. It counts if it does.
    fn allows(&mut self, now: Instant, author: Author, purpose: Purpose) -> bool {
        if !self.room.is_used_up() {
            return true;
        }
        match (purpose, self.room) {
            (Purpose::Add, _) => false,
            _ if author == Author::Admin => true,
            (_, Room::Last) => false,
            (Purpose::DeleteMessage, Room::Reserve) => true,
            _ => self.rescues.take(now, &author),
        }
    }

    /// One author gets half of the room, so that the others go on.
    fn must_wait(&self, author: Author) -> bool {
        let Room::Limited(bytes) = self.room else { return false };
        let most = bytes / AMPLIFICATION;
        self.total >= most || self.by_author.get(&author).is_some_and(|own| *own >= most / 2)
    }

    fn count(&mut self, token: RequestToken, write: Unsettled) {
        self.total += write.bytes;
        *self.by_author.entry(write.author).or_default() += write.bytes;
        self.unsettled.insert(token, write);
    }

    fn settle(&mut self, now: Instant, room: Room) {
        (self.room, self.total) = (room, 0);
        self.by_author.clear();
        for (token, write) in std::mem::take(&mut self.unsettled) {
            if write.until > now {
                self.count(token, write);
            }
        }
    }

    /// Decides about a write of `request`, which the core would answer under `token` by `deadline`.
    pub(super) fn admit(
        &mut self,
        now: Instant,
        replica: &Replica,
        request: &Received,
        write: &WriteRequest,
        (token, deadline): (RequestToken, Instant),
    ) -> Admission {
        if self.has_plenty() {
            return Admission::Now;
        }
        let (author, purpose) = (Author::of(replica.chat(), request, write), Purpose::of(request));
        if self.room.is_used_up() && is_in_log(replica, write) {
            return Admission::Now;
        }
        if !self.allows(now, author, purpose) {
            return Admission::Refused;
        }
        if purpose == Purpose::Add {
            if self.must_wait(author) {
                return Admission::Later;
            }
            self.count(
                token,
                Unsettled { author, bytes: write.payload.approximate_size() as u64, until: deadline },
            );
        }
        Admission::Now
    }

    /// Whether a request may be given this answer. A new session is logged.
    pub(super) fn allows_answer(
        &mut self,
        now: Instant,
        chat: &ChatState,
        request: &Received,
        answer: &Answer,
    ) -> bool {
        let Answer::Done(_, done) = answer else { return true };
        let Some(session) = done.session.as_ref().filter(|_| self.room.is_used_up()) else { return true };
        let user = request.author.as_ref().and_then(|name| channels::id_of(chat, NameKind::User, name));
        let author =
            user.or(request.authenticated_user).map_or(Author::Unproven, |user| Author::of_user(chat, user));
        credentials::note_before_giving(chat, session, request.extras.device).is_none()
            || self.allows(now, author, Purpose::Rescue)
    }
}

/// When a write may go to the core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Admission {
    Now,
    Later,
    Refused,
}

/// Whether an earlier attempt has entered the log. A refusal would then be false.
fn is_in_log(replica: &Replica, write: &WriteRequest) -> bool {
    let mut unapplied = (replica.chat().last_applied() + 1..).map_while(|index| replica.recent_entry(index));
    replica.has_outcome_of(write)
        || unapplied.any(|entry| entry.request_id.as_ref() == Some(&write.request_id))
}

impl<B> ClientRequests<B> {
    /// Takes the room that a majority of the disks has, and goes on with the writes that were held back.
    pub(crate) fn set_room(&mut self, now: Now, replica: &mut Replica, room: Room) -> Vec<Outgoing<B>> {
        self.reserve.settle(now.instant, room);
        let mut answers = Vec::new();
        for (token, author, until) in std::mem::take(&mut self.reserve.held) {
            if !self.reserve.must_wait(author) {
                answers.extend(self.order_within_quota(now, replica, token));
            } else if now.instant < until {
                self.reserve.held.push_back((token, author, until));
            } else {
                answers.extend(self.turn_away(now, replica, token, SETTLING));
            }
        }
        answers
    }

    /// Whether writes wait for the next [`ClientRequests::set_room`].
    pub(crate) fn is_holding_writes(&self) -> bool {
        !self.reserve.held.is_empty()
    }

    /// Holds back a write that is admitted [later](Admission::Later).
    pub(super) fn hold_write(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        write: &WriteRequest,
    ) -> Option<Outgoing<B>> {
        if self.reserve.held.len() >= MOST_HELD {
            return self.turn_away(now, replica, token, SETTLING);
        }
        let author = Author::of(replica.chat(), &self.pending.get(&token)?.request, write);
        self.reserve.held.push_back((token, author, now.instant + LONGEST_HOLD));
        None
    }

    pub(super) fn refuse_for_room(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        self.answer(now, replica, token, Err(Refusal::DiskFull.into()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EVA: Author = Author::Member(7);
    const BIA: Author = Author::Member(8);

    fn at(room: Room) -> Reserve {
        Reserve { room, ..Reserve::new() }
    }

    fn allowed(reserve: &mut Reserve, author: Author, purpose: Purpose) -> usize {
        (0..1000).filter(|_| reserve.allows(Instant::ZERO, author, purpose)).count()
    }

    #[test]
    fn nobody_adds_to_the_reserve_and_no_member_uses_it_up() {
        let mut reserve = at(Room::Reserve);
        assert_eq!(allowed(&mut reserve, Author::Admin, Purpose::Add), 0);
        assert_eq!(allowed(&mut reserve, EVA, Purpose::DeleteMessage), 1000);
        for author in [Author::Unproven, EVA, BIA] {
            assert_eq!(allowed(&mut reserve, author, Purpose::Rescue), 50);
        }
        assert_eq!(allowed(&mut at(Room::Scarce), EVA, Purpose::DeleteMessage), 50);
        assert_eq!(allowed(&mut at(Room::Last), EVA, Purpose::Rescue), 0);
        assert_eq!(allowed(&mut at(Room::Last), Author::Admin, Purpose::Rescue), 1000);
    }

    #[test]
    fn a_flood_waits_until_its_writes_are_measured_and_others_do_not() {
        let (room, deadline) = (Room::Limited(160_000), Instant::ZERO + Duration::from_secs(5));
        let mut reserve = at(room);
        reserve.count(1, Unsettled { author: EVA, bytes: 10_000, until: deadline });
        assert!(reserve.must_wait(EVA) && !reserve.must_wait(BIA));

        let answered = Instant::ZERO + Duration::from_secs(2);
        reserve.settle(answered, room);
        assert!(reserve.must_wait(EVA), "it is still on its way");
        reserve.decided(answered, 1);
        reserve.settle(answered + SETTLING, room);
        assert!(!reserve.must_wait(EVA));
    }
}
