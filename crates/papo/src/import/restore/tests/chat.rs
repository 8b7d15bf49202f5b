//! A chat in memory, with the real rules and the real encoding, and what its people can observe.

use std::collections::HashMap;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use papo_core::chat::operation::{Login, OperationReply};
use papo_core::chat::{
    CLUSTER_VERSION, ChatState, Invitation, NameResolver, Operation, Outcome, PasswordHash, Record, Refusal,
    Timeline, ViewUpdate,
};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::{Bootstrap, ClusterId, Entry, Index, Name, NameKind, Payload, RequestId, Salt};
use papo_fuzz::samples::{self, name};
use papo_service::Failure;
use papo_wire::check::{self, Origin};
use papo_wire::reply::{Answer, ExportPage, Failure as Refused, Reply, Status};
use papo_wire::request::{Body, Request};
use serde_json::{Value, json};

use crate::ask::Chat;

pub(super) const USERS: [&str; 5] = ["ana", "bia", "caio", "dora", "eva"];
pub(super) const CHANNELS: [&str; 3] = ["geral", "cofre", "obras"];

#[derive(Clone)]
pub(super) struct MemoryChat {
    pub(super) state: ChatState,
    log: Vec<Entry>,
    accepted: Vec<ViewUpdate>,
    time: WallTime,
    /// Later requests take effect, but their answers are lost.
    pub(super) answers_left: usize,
}

impl MemoryChat {
    pub(super) fn new() -> Self {
        // No two chats write an entry at the same time.
        static CHATS: AtomicI64 = AtomicI64::new(0);
        let time = samples::TIME.shifted(CHATS.fetch_add(1000, Ordering::Relaxed));
        let mut chat = Self {
            state: ChatState::new(),
            log: Vec::new(),
            accepted: Vec::new(),
            time,
            answers_left: usize::MAX,
        };
        let bootstrap = Bootstrap {
            cluster: ClusterId(1),
            voters: Vec::new(),
            session_key: vec![1],
            cluster_version: CLUSTER_VERSION,
        };
        chat.append(None, false, None, Payload::Bootstrap(bootstrap)).expect("it is founded");
        chat
    }

    fn entry(
        &self,
        author: Option<&Name>,
        is_authenticated: bool,
        id: Option<String>,
        payload: Payload,
    ) -> Entry {
        let index = self.state.last_applied() + 1;
        let (author, payload) =
            NameResolver::default().resolve(&self.state, index, author, payload, Salt([1; 16]));
        let (lamport, request_id) = (Lamport::new(index), id.map(RequestId::Client));
        Entry { index, epoch: 1, lamport, time: self.time, author, is_authenticated, request_id, payload }
    }

    fn append(
        &mut self,
        author: Option<&Name>,
        is_authenticated: bool,
        id: Option<String>,
        payload: Payload,
    ) -> Result<Index, Refusal> {
        let entry = self.entry(author, is_authenticated, id, payload);
        let result = self.state.apply(&entry);
        self.log.push(entry);
        for what in result.view_update.iter().flat_map(|update| &update.erases) {
            self.log[what.index() as usize - 1].erase(*what);
        }
        self.accepted.extend(result.view_update);
        match result.outcome {
            Outcome::Done => Ok(result.retry_of.unwrap_or(result.index)),
            Outcome::Refused(refusal) => Err(refusal),
        }
    }

    fn authorized(&self, author: &str, mut operation: Operation) -> Result<Payload, Refusal> {
        check::operation(&mut operation, Origin::Backup).map_err(|_| Refusal::Denied)?;
        if let Some(target) = operation.handler().target_entry() {
            let target = self.record(target).ok_or(Refusal::NoSuchMessage)?;
            operation.handler_mut().authorize(&self.state, &name(author), &target)?;
        }
        Ok(operation.into())
    }

    pub(super) fn write(
        &mut self,
        author: &str,
        has_session: bool,
        operation: Operation,
    ) -> Result<Index, Refusal> {
        let is_authenticated = has_session && self.state.has_account(&name(author));
        self.append(Some(&name(author)), is_authenticated, None, self.authorized(author, operation)?)
    }

    pub(super) fn tries(&mut self, author: &str, service: &str, fields: Value) -> Result<Index, Refusal> {
        self.write(author, true, Operation::read(service, fields).expect("its fields").expect("an operation"))
    }

    pub(super) fn must(&mut self, author: &str, service: &str, fields: Value) -> Index {
        self.tries(author, service, fields).expect(service)
    }

    /// Logs the user in with an invitation for the name, and a new password.
    pub(super) fn invite(&mut self, user: &str, is_admin: bool) {
        let (id, until) = (self.state.last_applied(), self.time.plus(Duration::from_secs(60)));
        let invitation =
            self.state.sign_invitation(&Invitation { id, until, is_admin, user: Some(user.to_owned()) });
        let grant = self.state.invitation_grant(&invitation.expect("it is founded"), &name(user), self.time);
        let hash = Some(PasswordHash::new(&format!("$argon2id${id}")));
        self.write(user, false, Login { hash, grant }.into()).expect("an invitation opens every name");
    }

    /// Lets days pass, so that no request id is remembered.
    pub(super) fn forget_requests(&mut self) {
        (self.time, self.answers_left) = (self.time.plus(Duration::from_hours(72)), usize::MAX);
    }

    fn record(&self, index: Index) -> Option<Record> {
        self.state.record(self.log.get(index.checked_sub(1)? as usize)?)
    }

    pub(super) fn records(&self) -> impl Iterator<Item = Record> {
        self.accepted.iter().filter_map(|update| self.record(update.index))
    }

    /// The indices of all messages, in the order in which they were first written.
    pub(super) fn messages(&self) -> Vec<Index> {
        let mut messages: Vec<_> =
            self.records().filter(|record| record.operation.text().is_some()).collect();
        messages.sort_by_key(|record| record.clock);
        messages.iter().map(|record| record.index).collect()
    }

    pub(super) fn has_private_data(&self, user: &str) -> bool {
        let Some(id) = self.state.id_of(NameKind::User, &name(user)) else { return false };
        !self.timeline(Timeline::Inbox(id)).is_empty()
            || self.state.joined(&name(user)).any(|(channel, _)| !self.state.may_read(None, channel))
    }

    /// Messages are known by their clocks, since indices differ between logs.
    fn timeline(&self, timeline: Timeline) -> Vec<String> {
        let clocks: HashMap<Index, u64> =
            self.records().map(|record| (record.index, record.clock.get())).collect();
        let shown = |update: &ViewUpdate| {
            let Record { from, mut operation, time, clock, .. } = self.record(update.index)?;
            operation.handler_mut().references_mut().into_iter().for_each(|index| *index = clocks[index]);
            Some(format!("{} {clock:?} {from} {}", papo_wire::timestamp::format(time), json!(operation)))
        };
        self.accepted.iter().filter(|update| update.timelines.contains(&timeline)).filter_map(shown).collect()
    }

    /// Everything that each person sees, and the outcome of everything that they may try.
    pub(super) fn observe(&self) -> Vec<String> {
        let state = &self.state;
        let mut seen = vec![format!("users: {:?}", state.users().collect::<Vec<_>>())];
        for channel in state.channels() {
            let id = state.id_of(NameKind::Channel, &papo_wire::names::refer(channel).expect("a name"));
            seen.extend(self.timeline(Timeline::Channel(id.expect("it is listed"))));
        }
        for user in USERS.into_iter().filter(|user| state.user(&name(user)).is_some()) {
            let who = name(user);
            let password = state.password(&who).map(|password| &password.hash);
            seen.push(format!("{user}: admin {}, {password:?}", state.is_admin(&who)));
            seen.extend(
                CHANNELS
                    .map(|channel| format!("{user}: {:?}", state.channel_info(Some(&who), &name(channel)))),
            );
            seen.extend(
                self.timeline(Timeline::Inbox(state.id_of(NameKind::User, &who).expect("it is listed"))),
            );
        }
        for (label, operation) in self.possible_operations() {
            for user in USERS.into_iter().filter(|user| state.user(&name(user)).is_some()) {
                let outcome = self.authorized(user, operation.clone()).map(|payload| {
                    state.clone().apply(&self.entry(Some(&name(user)), true, None, payload)).outcome
                });
                seen.push(format!("{user} tries {label}: {outcome:?}"));
            }
        }
        seen
    }

    /// All but logins: sessions are not restored, so who gets a name without a password differs.
    fn possible_operations(&self) -> std::collections::BTreeMap<String, Operation> {
        let mut all = std::collections::BTreeMap::new();
        let messages = self.messages();
        for service in Operation::WIRE_NAMES.iter().filter(|service| **service != "login") {
            for (channel, user) in CHANNELS.iter().flat_map(|channel| USERS.map(|user| (channel, user))) {
                let mut operation = samples::operation(service, channel, user, "oi");
                if operation.handler_mut().references_mut().is_empty() {
                    all.insert(json!(operation).to_string(), operation);
                    continue;
                }
                for (number, message) in messages.iter().enumerate() {
                    operation.handler_mut().references_mut().into_iter().for_each(|index| *index = *message);
                    all.insert(format!("{service} of message {number}"), operation.clone());
                }
            }
        }
        all
    }

    fn answer(&mut self, request: &Request) -> Reply {
        let request = Request::decode(&request.encode()).expect("it is a request");
        let (service, mut index) = (request.service(), self.state.last_applied());
        let answer = match request.body {
            Body::Status => {
                Ok(Answer::Status(Box::new(Status { cluster_version: CLUSTER_VERSION, ..Status::default() })))
            }
            Body::Export { after, limit } => {
                let page = self.accepted.iter().filter(|update| update.index > after).take(limit);
                let exported =
                    page.filter_map(|update| self.state.exported(&self.log[update.index as usize - 1]));
                let (entries, provenance): (Vec<_>, _) = exported.unzip();
                let (more, upto) =
                    (entries.len() == limit, entries.last().map_or(index, |record| record.index));
                Ok(Answer::Export(ExportPage { entries, provenance, more, upto }))
            }
            body => self
                .append(request.author.as_ref(), false, request.request_id, body.payload().expect("a write"))
                .map(|written| {
                    index = written;
                    Answer::Done(service, OperationReply::default())
                }),
        };
        let answer = answer.map_err(|refusal| Refused::new(service, refusal.into()));
        Reply::decode(&Reply { time: self.time, clock: Lamport::new(index), index, answer }.encode())
            .expect("it is a reply")
    }
}

impl Chat for MemoryChat {
    fn has_keys(&self) -> bool {
        true
    }

    fn in_flight(&self) -> usize {
        4
    }

    /// Requests that are sent together take effect in the opposite order.
    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        let mut replies = Vec::new();
        for request in requests.iter().rev() {
            let reply = self.answer(request);
            self.answers_left = self.answers_left.saturating_sub(1);
            replies
                .insert(0, if self.answers_left > 0 { Ok(reply) } else { Err(Failure::failed("no answer")) });
        }
        replies
    }
}
