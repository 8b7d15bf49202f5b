//! Clients, including the brokers between them and the servidores. Each client has one request at a time and retries it at other
//! servidores, under the same id, until it is answered.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

use papo_chat::operation::WithRule;
use papo_chat::records;
use papo_chat::replica::{Answer, ClientRequest, RequestToken};
use papo_protocol::Operation;
use papo_protocol::clock::Lamport;
use papo_protocol::log::{Index, Payload, RequestId, Salt, WriteRequest};
use papo_protocol::operation::{Field, Login};
use papo_protocol::wire::names;

use super::client_requests::salt;
use super::operations::Author;
use super::reference_log::ReferenceLog;
use super::time::{MS, S, Time};
use crate::checks::p3_convergence::at;

/// Few names, so that clients compete for each.
const USERS: [&str; 6] = ["ana", "bruno", "carla", "davi", "eva", "fabio"];
const CHANNELS: [&str; 4] = ["geral", "jogos", "musica", "livros"];

/// A fresh request for every client once a majority is well. Requests left over from the chaos would prove nothing if there were
/// none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    /// A write that only a failure can refuse: it takes a name that nobody else asks for.
    Write,
    /// A read of what is there.
    Read,
}

/// The request that a client waits for.
#[derive(Clone, Debug)]
pub struct PendingRequest {
    /// The request.
    pub request: ClientRequest,
    /// The tokens of all attempts so far, and their answers.
    pub attempts: BTreeMap<RequestToken, Option<Answer>>,
    /// The number of attempts after which the client gives up.
    pub gives_up: usize,
    /// Which probe it is, if any.
    pub probe: Option<Probe>,
}

#[derive(Clone, Debug)]
/// A client.
pub struct Client {
    /// The user's name. Empty for an operator's tool.
    pub name: String,
    /// The highest index in its answers, which P5 is about.
    pub seen: Index,
    /// The number of requests that it has left.
    pub left: usize,
    /// The pause between two requests.
    pub think: Range<Time>,
    /// How long it gives a servidor to answer.
    pub patience: Range<Time>,
    /// The request that it waits for.
    pub request: Option<PendingRequest>,
    /// The number of extra letters in its messages.
    pub wordy: usize,
    /// Whether it uploads files.
    pub has_files: bool,
    /// Whether half of its requests are about coming and going.
    pub departs: bool,
    /// The share of its requests that it gives up after a few attempts.
    pub fickle: f64,
    /// The probes that it sends before anything else.
    pub probes: VecDeque<Probe>,
    /// The changes that it requests after the probes and before requests of its own.
    pub commands: VecDeque<Payload>,
    /// The number of its latest request, made unique among all clients.
    pub counter: u64,
}

impl Client {
    /// Returns a quick and patient client with this many requests.
    pub fn new(number: usize, requests: usize) -> Self {
        Self {
            name: USERS[number % USERS.len()].to_owned(),
            seen: 0,
            left: requests,
            think: MS..20 * MS,
            patience: 20 * MS..2 * S,
            request: None,
            wordy: 0,
            has_files: false,
            departs: false,
            fickle: 0.1,
            probes: VecDeque::new(),
            commands: VecDeque::new(),
            counter: u64::try_from(number).expect("few clients") << 32,
        }
    }

    /// Whether it has nothing left to do.
    pub fn is_done(&self) -> bool {
        self.left == 0 && self.probes.is_empty() && self.commands.is_empty() && self.request.is_none()
    }

    /// Chooses the next request.
    pub fn next_request(&mut self, rng: &mut fastrand::Rng, log: &ReferenceLog) {
        self.counter += 1;
        let mut gives_up = usize::MAX;
        let probe = self.probes.pop_front();
        let request = if let Some(probe) = probe {
            let name = format!("sonda{}", self.counter);
            match probe {
                Probe::Read => ClientRequest::Read { min_index: self.seen },
                Probe::Write => {
                    ClientRequest::Write(write_request(&name, &name, Operation::from(Login::default())))
                }
            }
        } else if let Some(command) = self.commands.pop_front() {
            ClientRequest::Write(write_request(&self.name, &format!("command{}", self.counter), command))
        } else {
            self.left -= 1;
            if rng.f64() < self.fickle {
                gives_up = rng.usize(1..3);
            }
            if rng.u8(..10) < 3 {
                ClientRequest::Read { min_index: self.seen }
            } else {
                ClientRequest::Write(self.write(rng, log))
            }
        };
        self.request = Some(PendingRequest { request, attempts: BTreeMap::new(), gives_up, probe });
    }

    fn write(&self, rng: &mut fastrand::Rng, log: &ReferenceLog) -> Box<WriteRequest> {
        let message = format!("message {} {}", self.counter, "o".repeat(self.wordy));
        let author =
            Author { name: &self.name, users: &USERS, channels: &CHANNELS, has_files: self.has_files };
        let (name, operation) = if self.departs && rng.bool() {
            author.draw_departure(rng, log, &message)
        } else {
            (author.name, author.draw(rng, log, &message))
        };
        // Few runs have an administrator, so an operator invites.
        let name = if matches!(operation, Operation::MailInvitation(_)) { "" } else { name };
        let mut write = write_request(name, &format!("r{}", self.counter), operation);
        if !authorize(&mut write, log, salt(self.counter)) {
            return self.write(rng, log);
        }
        if rng.bool() {
            write.request_id = RequestId::Broker { incarnation: 1, counter: self.counter };
        }
        // Now and then this is a clock that no honest client has.
        write.lamport = Lamport::new(if rng.u8(..20) == 0 { rng.u64(..) } else { rng.u64(..1 << 12) });
        write
    }
}

/// Does what a servidor does before it submits an operation. Returns false if it would refuse it.
fn authorize(write: &mut WriteRequest, log: &ReferenceLog, salt: Salt) -> bool {
    let (Some(author), Payload::Chat(operation)) = (&write.author, &mut write.payload) else { return true };
    let rule = operation.rule_mut();
    rule.use_random(salt);
    let Some(target) = rule.target_entry() else { return true };
    let said = log.messages().rev().find(|said| said.record.index == target);
    let record = said.and_then(|_| records::target(&log.chat, &log.entries()[at(target)]));
    record.is_some_and(|record| rule.authorize(&log.chat, author, &record).is_ok())
}

/// Returns a write under this id, for `author` or, if `author` is empty, for an operator. Names have their keys and chunks
/// their digests, as after a servidor has read them.
pub fn write_request(author: &str, id: &str, payload: impl Into<Payload>) -> Box<WriteRequest> {
    let name = |display: &str| names::refer(display).expect("it can be a name");
    let mut payload = payload.into();
    if let Payload::Chat(operation) = &mut payload {
        if let Operation::UploadChunk(chunk) = operation {
            chunk.seal = chunk.data.clone().unwrap_or_default().digest().into();
        }
        for part in operation.fields_mut() {
            if let Field::ExistingName(_, _, asked) | Field::NewName(_, _, asked) = part {
                *asked = name(asked.display()).into();
            }
        }
    }
    let (author, request_id) = match author {
        "" => (None, RequestId::Operator(id.to_owned())),
        author => (Some(name(author)), RequestId::Client(id.to_owned())),
    };
    Box::new(WriteRequest {
        authenticated_user: None,
        author,
        request_id,
        payload,
        lamport: Lamport::default(),
        salt: Salt([0; 16]),
    })
}
