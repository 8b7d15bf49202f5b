//! Hands the servidor's own writes to the core, and its own reads to the disk.
//!
//! Such a write goes through the core like any other, so it reaches whoever coordinates. Its outcome comes back under its token.

pub(crate) mod repeats;
mod salts;

use std::time::Duration;

use papo_chat::replica::{Answer as Verdict, ClientRequest, Input, Replica, ReplicaRequest, RequestToken};
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{Index, Payload, RequestId, Salt, WriteRequest};

use self::repeats::Repeats;
pub(crate) use self::salts::salts;
use crate::lookup::{Lookup, OwnRead, Read};
use crate::queue::Queue;

/// How long an own read or write may take.
const PATIENCE: Duration = Duration::from_secs(15);
/// How many reads the store gets at a time: enough to keep it busy until the loop turns again.
const READS_AT_A_TIME: usize = 64;
/// How many more may wait. Beyond that, another servidor answers sooner.
const READS_WAITING: usize = 1024;

/// Returns a new salt at each call.
pub type Salts = Box<dyn FnMut() -> Salt + Send>;

/// What own work shares with clients' requests: the tokens, the salts, the Lamport clock and the queue for the disk.
pub(crate) struct Submitter {
    next_token: RequestToken,
    salts: Salts,
    clock: Lamport,
    repeats: Repeats,
    pub(crate) reads: Queue<Lookup>,
}

impl Submitter {
    pub(crate) fn new(salts: Salts) -> Self {
        Self {
            next_token: 1,
            salts,
            clock: Lamport::default(),
            repeats: Repeats::default(),
            reads: Queue::new(READS_AT_A_TIME, READS_WAITING),
        }
    }

    pub(crate) const fn at<'a>(&'a mut self, now: Now, replica: &'a mut Replica) -> Context<'a> {
        Context { now, replica, submitter: self }
    }

    /// Returns a new token. Tokens are consecutive.
    pub(crate) const fn token(&mut self) -> RequestToken {
        self.next_token += 1;
        self.next_token - 1
    }

    pub(crate) fn salt(&mut self) -> Salt {
        (self.salts)()
    }

    pub(crate) fn receive_clock(&mut self, clock: Lamport) {
        self.clock = self.clock.receive(clock);
    }

    /// Returns the agreed time and the Lamport clock for a reply. The clock is later than every applied entry, but never so far
    /// ahead that the log would ignore it. Without that limit, replies and clocks claimed by strangers would advance it
    /// endlessly while nobody writes, and a client that sends it back would not get a write later than what it saw.
    pub(crate) fn stamps(&mut self, now: Now, replica: &Replica) -> (WallTime, Lamport) {
        let applied = replica.chat().lamport();
        let believable = Lamport::new(applied.get() + Lamport::MAX_AHEAD / 2);
        self.clock = self.clock.max(applied).tick().min(believable);
        // The time is never before that of the last applied entry.
        (replica.agreed_time(now).max(replica.chat().time()), self.clock)
    }

    /// Notes the core's answer to any request.
    pub(crate) fn decided(&mut self, token: RequestToken, verdict: Verdict) {
        self.repeats.decided(token, verdict);
    }

    /// Returns the writes that were held back as [repeats]. Those who made them must still hear that they have failed.
    pub(crate) fn take_held(&mut self) -> Vec<RequestToken> {
        std::mem::take(&mut self.repeats.held)
    }
}

/// What a worker gets for one call: the time, the replica, and the means to read and write.
pub(crate) struct Context<'a> {
    pub(crate) now: Now,
    pub(crate) replica: &'a mut Replica,
    submitter: &'a mut Submitter,
}

impl Context<'_> {
    /// When a read or write that begins now is given up.
    pub(crate) fn deadline(&self) -> Instant {
        self.now.instant + PATIENCE
    }

    pub(crate) fn salt(&mut self) -> Salt {
        self.submitter.salt()
    }

    pub(crate) fn stamps(&mut self) -> (WallTime, Lamport) {
        self.submitter.stamps(self.now, self.replica)
    }

    /// Queues a read. One that fails or comes too late has no result.
    pub(crate) fn read(&mut self, read: OwnRead) -> RequestToken {
        let (token, deadline) = (self.submitter.token(), self.deadline());
        self.submitter.reads.add(deadline, Lookup { token, read: Read::Own(read) });
        token
    }

    /// Submits a write, in the name of `user` if there is one.
    pub(crate) fn write(&mut self, user: Option<Index>, payload: impl Into<Payload>) -> RequestToken {
        let payload = payload.into();
        let Some(hash) = self.submitter.repeats.admit(self.now.instant, user, &payload) else {
            let token = self.submitter.token();
            self.submitter.repeats.held.push(token);
            return token;
        };
        let Salt(random) = self.salt();
        let request_id = RequestId::Operator(format!("{:016x}", u128::from_le_bytes(random) as u64));
        let token = self.write_under(request_id, self.deadline(), user, payload);
        self.submitter.repeats.submitted(token, hash);
        token
    }

    /// The same under a given id and deadline.
    pub(crate) fn write_under(
        &mut self,
        request_id: RequestId,
        deadline: Instant,
        user: Option<Index>,
        payload: Payload,
    ) -> RequestToken {
        let salt = self.salt();
        let write = Box::new(WriteRequest {
            author: user.map(|user| self.replica.chat().accounts.account_name(user)),
            authenticated_user: user,
            request_id,
            payload,
            lamport: self.submitter.clock,
            salt,
        });
        let (token, request) = (self.submitter.token(), ClientRequest::Write(write));
        self.replica.handle(self.now, Input::Request(ReplicaRequest { token, deadline, request }));
        token
    }
}
