use papo_protocol::clock::Instant;
use papo_protocol::log::Index;
use papo_protocol::wire::envelope::Ticket;

use super::kind::Kind;
use super::links::LinkId;
use super::reply_path::ReplyPath;

/// The low bits of a ticket are the slot of its request; the others are a counter.
const SLOT_BITS: u32 = 24;

/// The most requests that may be open at once.
pub(crate) const MOST_REQUESTS: usize = 1 << SLOT_BITS;

/// The approximate memory in bytes that an open request takes besides its frames: bookkeeping, allocations, a copy on its way
/// to a servidor.
const OVERHEAD: usize = 256;

/// Identifies an open request. Keys are ordered by age, oldest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    /// The number of the request at this broker. Together with the broker's incarnation it is the id of requests that have none.
    pub(crate) counter: u64,
    slot: u32,
}

/// One attempt to have a request answered by one servidor. Each attempt has its own ticket, which shows which of them an answer
/// belongs to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Try {
    pub(crate) ticket: Ticket,
    pub(crate) link: LinkId,
    pub(crate) state: TryState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TryState {
    /// An answer is expected.
    Open,
    /// The servidor fell silent or withdrew. Its answer is still accepted, but it is unknown what it did.
    Lost,
    /// The servidor asked to try another one.
    Refused,
}

/// A client's request that has not been answered yet.
#[derive(Debug)]
pub(crate) struct OpenRequest {
    pub(crate) path: ReplyPath,
    pub(crate) payload: Vec<u8>,
    pub(crate) kind: Kind,
    pub(crate) arrived: Instant,
    /// The lowest index that its answer must reflect.
    pub(crate) seen: Index,
    /// How often all servidores refused it.
    pub(crate) rounds: u32,
    counter: u64,
    tries: Vec<Try>,
    /// Whether a refused try may have been forwarded to a coordinator.
    forwarded: bool,
}

impl OpenRequest {
    /// Returns the approximate memory that it takes, in bytes.
    pub(crate) fn cost(&self) -> usize {
        cost(&self.path, &self.payload)
    }

    /// Returns whether that servidor already has the request or has refused it in this round.
    pub(crate) fn excludes(&self, link: LinkId) -> bool {
        self.tries.iter().any(|one| one.link == link && one.state != TryState::Lost)
    }

    /// Returns whether any servidor is expected to answer.
    pub(crate) fn is_out(&self) -> bool {
        self.open_links().next().is_some()
    }

    /// Returns the servidores that are expected to answer.
    pub(crate) fn open_links(&self) -> impl Iterator<Item = LinkId> {
        self.tries.iter().filter(|one| one.state == TryState::Open).map(|one| one.link)
    }

    /// Returns the last one of the servidores that are expected to answer.
    pub(crate) fn last_link(&self) -> Option<LinkId> {
        self.open_links().last()
    }

    /// Returns whether a servidor refused it in this round.
    pub(crate) fn was_refused(&self) -> bool {
        self.tries.iter().any(|one| one.state == TryState::Refused)
    }

    /// Returns whether the request may have been ordered although there is no answer.
    pub(crate) fn may_be_ordered(&self) -> bool {
        self.forwarded || self.tries.iter().any(|one| one.state != TryState::Refused)
    }

    /// Returns whether a try other than this one may have had the request ordered.
    pub(crate) fn may_be_ordered_elsewhere(&self, ticket: Ticket) -> bool {
        self.forwarded || self.tries.iter().any(|one| one.ticket != ticket && one.state != TryState::Refused)
    }

    /// Starts a new round, in which servidores that refused the request are asked again.
    pub(crate) fn start_round(&mut self) {
        self.rounds += 1;
        self.tries.retain(|one| one.state != TryState::Refused);
    }

    /// Marks a try as refused, and returns it as it was before. `forwarded` is true if a coordinator may have the request.
    pub(crate) fn refuse(&mut self, ticket: Ticket, forwarded: bool) -> Option<Try> {
        let one = self.tries.iter_mut().find(|one| one.ticket == ticket)?;
        let before = *one;
        one.state = TryState::Refused;
        self.forwarded |= forwarded;
        Some(before)
    }

    /// Marks the try at that servidor as lost. Returns false if no answer was expected from it.
    pub(crate) fn lose(&mut self, link: LinkId) -> bool {
        let open = self.tries.iter_mut().find(|one| one.link == link && one.state == TryState::Open);
        open.map(|one| one.state = TryState::Lost).is_some()
    }

    /// Removes a try that could not be sent.
    pub(crate) fn retract(&mut self, ticket: Ticket) {
        self.tries.retain(|one| one.ticket != ticket);
    }

    fn find(&self, ticket: Ticket) -> Option<Try> {
        self.tries.iter().find(|one| one.ticket == ticket).copied()
    }
}

/// All open requests, found by key or ticket without hashing.
#[derive(Debug)]
pub(crate) struct Requests {
    slots: Vec<Option<OpenRequest>>,
    free: Vec<u32>,
    counter: u64,
    /// Counts tries. It starts at a random number, so that answers for a predecessor of this broker match nothing.
    serial: u64,
    bytes: usize,
    downloads: usize,
}

impl Requests {
    pub(crate) fn new(first_serial: u64) -> Self {
        Self { slots: Vec::new(), free: Vec::new(), counter: 0, serial: first_serial, bytes: 0, downloads: 0 }
    }

    /// Returns the number of open requests.
    pub(crate) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// Returns the approximate memory that open requests take, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Returns how many open requests ask for a chunk of a file.
    pub(crate) fn downloads(&self) -> usize {
        self.downloads
    }

    /// Adds a request. The caller keeps the number of requests below [`MOST_REQUESTS`].
    pub(crate) fn open(&mut self, now: Instant, path: ReplyPath, payload: Vec<u8>, kind: Kind) -> Key {
        self.counter += 1;
        self.bytes += cost(&path, &payload);
        self.downloads += usize::from(kind == Kind::Download);
        let request = OpenRequest {
            path,
            kind,
            payload,
            arrived: now,
            seen: 0,
            rounds: 0,
            counter: self.counter,
            tries: Vec::new(),
            forwarded: false,
        };
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            u32::try_from(self.slots.len() - 1).expect("the number of requests is bounded")
        });
        assert!((slot as usize) < MOST_REQUESTS, "the number of requests is bounded");
        self.slots[slot as usize] = Some(request);
        Key { counter: self.counter, slot }
    }

    pub(crate) fn get(&self, key: Key) -> Option<&OpenRequest> {
        self.slots[key.slot as usize].as_ref().filter(|request| request.counter == key.counter)
    }

    pub(crate) fn get_mut(&mut self, key: Key) -> Option<&mut OpenRequest> {
        self.slots[key.slot as usize].as_mut().filter(|request| request.counter == key.counter)
    }

    /// Adds a try of the request at that servidor, and returns its ticket.
    pub(crate) fn attempt(&mut self, key: Key, link: LinkId) -> Ticket {
        self.serial = self.serial.wrapping_add(1);
        let ticket = self.serial << SLOT_BITS | u64::from(key.slot);
        let request = self.get_mut(key).expect("only open requests are tried");
        request.tries.push(Try { ticket, link, state: TryState::Open });
        ticket
    }

    /// Returns the open request and the try that a ticket belongs to.
    pub(crate) fn by_ticket(&self, ticket: Ticket) -> Option<(Key, Try)> {
        let slot = (ticket & (MOST_REQUESTS as u64 - 1)) as u32;
        let request = self.slots.get(slot as usize)?.as_ref()?;
        Some((Key { counter: request.counter, slot }, request.find(ticket)?))
    }

    /// Removes a request.
    pub(crate) fn close(&mut self, key: Key) -> Option<OpenRequest> {
        self.get(key)?;
        self.free.push(key.slot);
        let request = self.slots[key.slot as usize].take()?;
        self.bytes -= request.cost();
        self.downloads -= usize::from(request.kind == Kind::Download);
        Some(request)
    }

    /// Returns all open requests, oldest first.
    pub(crate) fn keys(&self) -> Vec<Key> {
        let open = (0..).zip(&self.slots);
        let mut keys: Vec<_> = open
            .filter_map(|(slot, request)| {
                request.as_ref().map(|request| Key { counter: request.counter, slot })
            })
            .collect();
        keys.sort_unstable();
        keys
    }
}

fn cost(path: &ReplyPath, payload: &[u8]) -> usize {
    OVERHEAD + path.bytes() + payload.len()
}
