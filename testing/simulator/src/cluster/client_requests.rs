//! What clients do, and the checks on their answers.

use std::ops::Range;

use papo_chat::channels;
use papo_chat::replica::{Answer, ClientRequest, Input, RequestToken};
use papo_protocol::log::{Index, NameKind, Payload, Salt, WriteRequest};
use papo_protocol::operation::Login;
use papo_protocol::{Operation, Outcome};

use super::clients::{Client, PendingRequest, Probe, write_request};
use super::node::Incoming;
use super::time::{MS, Time, US};
use super::{ClientAnswer, Cluster, Event};
use crate::checks::{p2_once, p5_session, p6_names, require};
use crate::coverage::Happening;

/// The longest pause before a probing request is retried. A broker would not have to retry: it knows which servidores serve.
const PROBES_EVERY: Time = 80 * MS;

/// Tokens above this one belong to requests from here. The tokens up to it are for requests that come from brokers.
pub(super) const FIRST: RequestToken = 1 << 40;

impl Cluster {
    /// Sends a request to one servidor, which has `patience` to answer it.
    pub fn ask(&mut self, node: usize, mut request: ClientRequest, patience: Time) -> RequestToken {
        let token = self.token();
        if let ClientRequest::Write(write) = &mut request {
            write.salt = salt(token);
        }
        let at = self.now + self.rng.u64(50 * US..300 * US);
        self.schedule(at, Event::Asked { node, token, request, patience });
        token
    }

    /// Returns a new token.
    pub(super) fn token(&mut self) -> RequestToken {
        self.tokens += 1;
        self.tokens
    }

    /// Sends a write under this id, for `author` or, if `author` is empty, for an operator.
    pub fn write(
        &mut self,
        node: usize,
        author: &str,
        id: &str,
        payload: impl Into<Payload>,
        patience: Time,
    ) -> RequestToken {
        let mut write = write_request(author, id, payload);
        self.prove(&mut write);
        self.ask(node, ClientRequest::Write(write), patience)
    }

    /// Marks the write as authenticated if its author's name is taken, as if the author had a session.
    fn prove(&self, write: &mut WriteRequest) {
        let logs_in = matches!(write.payload, Payload::Chat(Operation::Login(_)));
        let author = write
            .author
            .as_ref()
            .filter(|author| !logs_in && self.reference_log.chat.accounts.has_account(author));
        write.authenticated_user =
            author.and_then(|author| channels::id_of(&self.reference_log.chat, NameKind::User, author));
    }

    /// Logs a new user in and waits for the answer. Returns the index of the login.
    pub fn logged_in(&mut self, node: usize, user: &str) -> Index {
        let token = self.log_in(node, user, 5_000 * MS);
        self.carried_out(token)
    }

    /// Logs a new user in. The request's id is the user's name.
    pub fn log_in(&mut self, node: usize, user: &str, patience: Time) -> RequestToken {
        self.write(node, user, user, Operation::from(Login::default()), patience)
    }

    /// Sends too many requests at once and waits for no answer: new names, one name again and again, and reads of an index that
    /// does not exist yet.
    pub fn flood(&mut self, node: usize, requests: usize) {
        let flood = self.tokens;
        for number in 0..requests {
            let min_index = self.applied(node) + 1;
            let patience = self.rng.u64(500 * MS..2_000 * MS);
            let id = match number % 3 {
                0 => format!("flood{flood}x{number}"),
                1 => format!("flood{flood}"),
                _ => {
                    self.ask(node, ClientRequest::Read { min_index }, patience);
                    continue;
                }
            };
            self.log_in(node, &id, patience);
        }
    }

    /// Returns the answer to a request, if there is one.
    pub fn answer(&self, token: RequestToken) -> Option<Answer> {
        self.told.get(&token).map(|told| told.answer)
    }

    /// Waits for the answer to a request.
    pub fn answer_within(&mut self, token: RequestToken, limit: Time) -> Answer {
        self.until("the request is answered", limit, |cluster| cluster.told.contains_key(&token));
        self.told[&token].answer
    }

    /// Waits until the write took effect, and returns its index.
    pub fn carried_out(&mut self, token: RequestToken) -> Index {
        match self.answer_within(token, 5_000 * MS) {
            Answer::Written { index, .. } => index,
            other => panic!("the write was answered {other:?}\n{}", self.describe()),
        }
    }

    pub(super) fn answered(&mut self, token: RequestToken, told: ClientAnswer) {
        let ClientAnswer { answer, applied, shown, .. } = told;
        let before = self.told.insert(token, told);
        assert!(before.is_none(), "one answer a request: {before:?}, then {answer:?}");
        if answer == Answer::Overloaded {
            self.coverage.count(Happening::Overloaded);
        }
        let Some(client) = self.client_by_token.get(&token).copied() else { return };
        let Some(request) = &mut self.clients[client].request else { return };
        let Some(attempt) = request.attempts.get_mut(&token) else { return };
        *attempt = Some(answer);
        match answer {
            Answer::NotServing | Answer::Overloaded | Answer::UnsupportedByCluster => {
                self.coverage.count(Happening::TurnedAway);
            }
            Answer::Unknown => self.coverage.count(Happening::Unknown),
            Answer::Written { outcome: Outcome::Refused(_), .. } => self.coverage.count(Happening::Refused),
            _ => {}
        }
        match answer {
            Answer::Written { outcome, index } => {
                let ClientRequest::Write(write) = &request.request else {
                    panic!("a read was answered {answer:?}")
                };
                self.reference_log.acknowledged(&write.request_id, index, outcome);
                if request.probe.is_some() {
                    require(p6_names::free(&write.author.clone().unwrap_or_default().key, outcome));
                    self.proven += 1;
                }
                self.client_has_seen(client, index);
            }
            Answer::Readable => {
                let ClientRequest::Read { min_index } = request.request else {
                    panic!("a write was answered {answer:?}")
                };
                require(p5_session::read(&self.clients[client].name, min_index, applied, shown));
                self.client_has_seen(client, applied);
            }
            Answer::IdReused => {
                let ClientRequest::Write(write) = &request.request else {
                    panic!("a read was answered {answer:?}")
                };
                require(p2_once::mistaken(write.key()));
            }
            Answer::BeyondLog { last } => {
                let client = &self.clients[client];
                require(p5_session::beyond_log(&client.name, client.seen, last));
            }
            Answer::NotServing
            | Answer::Overloaded
            | Answer::Unknown
            | Answer::TimedOut
            | Answer::UnsupportedByCluster => {
                let latest = request.attempts.last_key_value().is_some_and(|(last, _)| *last == token);
                if latest {
                    // Retries become rarer with each attempt. A probe retries more often, since it measures how soon the cluster
                    // serves.
                    let most = if request.probe.is_some() { PROBES_EVERY } else { 640 * MS };
                    let pause = (20 * MS) << request.attempts.len().min(5);
                    let at = self.now + self.rng.u64(MS..pause.min(most));
                    self.schedule(at, Event::Client { client });
                }
            }
        }
    }

    fn client_has_seen(&mut self, client: usize, index: Index) {
        let at = self.now + self.rng.u64(self.clients[client].think.clone());
        let client_ = &mut self.clients[client];
        client_.seen = client_.seen.max(index);
        client_.request = None;
        self.schedule(at, Event::Client { client });
    }

    /// Adds `count` clients that send `requests` requests each.
    pub fn add_clients(&mut self, count: usize, requests: usize, think: Range<Time>) {
        for _ in 0..count {
            let number = self.clients.len();
            let client = Client { think: think.clone(), ..Client::new(number, requests) };
            self.clients.push(client);
            self.schedule(self.now, Event::Client { client: number });
        }
    }

    /// Gives every client and every session one fresh write and one fresh read. One more client gets nothing else to do and is as
    /// impatient as a broker: the time until it is done shows how soon the cluster serves. Returns its number.
    pub fn probe_everybody(&mut self) -> usize {
        let prober = self.clients.len();
        let patience = 100 * MS..300 * MS;
        self.clients.push(Client { think: MS..2 * MS, patience, ..Client::new(prober, 0) });
        for client in 0..self.clients.len() {
            self.clients[client].probes.extend([Probe::Write, Probe::Read]);
            if self.clients[client].request.is_none() {
                self.schedule(self.now, Event::Client { client });
            }
        }
        self.probe_people();
        prober
    }

    /// Makes an operator request this change, and retry until it is answered.
    pub fn command(&mut self, payload: Payload) {
        let operator = self.clients.iter().position(|client| client.name.is_empty());
        let operator = operator.unwrap_or_else(|| {
            let number = self.clients.len();
            self.clients.push(Client { name: String::new(), ..Client::new(number, 0) });
            number
        });
        let client = &mut self.clients[operator];
        let idle = client.is_done();
        client.commands.push_back(payload);
        if idle {
            self.schedule(self.now, Event::Client { client: operator });
        }
    }

    /// Returns the servidores whose admission or dismissal an operator has requested without an answer so far.
    pub fn names_in_orders(&self) -> Vec<String> {
        let payloads = self.clients.iter().flat_map(|client| {
            let asked = client.request.iter().filter_map(|request| match &request.request {
                ClientRequest::Write(write) => Some(&write.payload),
                ClientRequest::Read { .. } => None,
            });
            asked.chain(&client.commands)
        });
        payloads
            .filter_map(|payload| match payload {
                Payload::AddDesiredMember { name } | Payload::RemoveDesiredMember { name } => {
                    Some(name.clone())
                }
                _ => None,
            })
            .collect()
    }

    /// Whether no client has anything left to do.
    pub fn clients_are_done(&self) -> bool {
        self.clients.iter().all(Client::is_done)
    }

    pub(super) fn client_goes_on(&mut self, client: usize) {
        if self.clients[client].request.is_none() {
            if self.clients[client].is_done() {
                return;
            }
            self.clients[client].next_request(&mut self.rng, &self.reference_log);
            let mut request = self.clients[client].request.take();
            if let Some(PendingRequest { request: ClientRequest::Write(write), .. }) = &mut request {
                self.prove(write);
            }
            self.clients[client].request = request;
        }
        let request = self.clients[client].request.as_ref().expect("there is one now");
        if request.attempts.len() >= request.gives_up {
            return self.client_gives_up(client);
        }
        let client_request = request.request.clone();
        if !request.attempts.is_empty() {
            self.coverage.count(Happening::Retried);
        }
        let patience = self.rng.u64(self.clients[client].patience.clone());
        let node = self.some_servidor();
        let token = self.ask(node, client_request, patience);
        self.client_by_token.insert(token, client);
        let request = self.clients[client].request.as_mut().expect("there is one now");
        request.attempts.insert(token, None);
        let silence = self.now + patience / 2 + self.rng.u64(..patience);
        self.schedule(silence, Event::Silence { client, token });
    }

    /// Chooses a servidor as a broker does: one that serves, and rarely one that does not.
    fn some_servidor(&mut self) -> usize {
        let serving: Vec<usize> = (0..self.nodes.len()).filter(|node| self.serves(*node)).collect();
        if serving.is_empty() || self.rng.u8(..20) == 0 {
            return self.rng.usize(..self.nodes.len());
        }
        serving[self.rng.usize(..serving.len())]
    }

    /// Handles a timeout of the last attempt. The servidor may be gone, and the write may still take effect.
    pub(super) fn client_hears_nothing(&mut self, client: usize, token: RequestToken) {
        let Some(request) = &self.clients[client].request else { return };
        let latest = request.attempts.last_key_value();
        if latest.is_some_and(|(last, answer)| *last == token && answer.is_none()) {
            if self.rng.bool() {
                let node = self.rng.usize(..self.nodes.len());
                self.deliver(node, Incoming::Input(Input::CancelRequest(token)));
            }
            self.client_goes_on(client);
        }
    }

    fn client_gives_up(&mut self, client: usize) {
        let request = self.clients[client].request.take().expect("it wanted something");
        self.coverage.count(Happening::Forgotten);
        let no_effect = |answer: &Option<Answer>| {
            matches!(answer, Some(Answer::NotServing | Answer::TimedOut | Answer::Overloaded))
        };
        if let ClientRequest::Write(write) = request.request
            && request.attempts.values().all(no_effect)
        {
            self.reference_log.refused(&write.request_id);
        }
        let at = self.now + self.rng.u64(self.clients[client].think.clone());
        self.schedule(at, Event::Client { client });
    }
}

/// Returns a salt for a request's texts that is never repeated.
pub(super) fn salt(token: RequestToken) -> Salt {
    Salt(u128::from(token).to_le_bytes())
}
