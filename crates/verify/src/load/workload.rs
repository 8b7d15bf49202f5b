//! Decides what clients with sessions do, without I/O. Session events and the time go in, and actions come out.
//!
//! **After every call, carry out [`Workload::actions`]. Call [`Workload::elapsed`] at [`Workload::deadline`].** Times are
//! relative to the start of the load.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::Duration;

use papo_client::operation::{CreateChannel, Join, Login, SendMessage, SendToChannel};
use papo_client::{
    Answer, Answered, Ask, ConversationName, Event, PageRange, Reason, RequestId, RequestOutcome, Saved,
};
use papo_protocol::wire::Secret;

use super::client::{Client, Open, Stage, Step};
use super::shared::Shared;
use super::{LoadSettings, words};
use crate::audit::{Act, Event as Note, JournalError, Ledger, Record, Topic};
use crate::notes;

/// How often a client reads the newest page of a channel.
const PAGE_EVERY: Duration = Duration::from_secs(1);
/// The page size of these reads.
const PAGE: usize = 50;
/// The page size when a whole history is read.
const LONG_PAGE: usize = 200;
/// With less time than this, a connected client that was not shown everything may only be slow.
const ENOUGH: Duration = Duration::from_secs(20);
/// A client that is behind its schedule catches up by this much at most, and skips the rest.
const LAG: Duration = Duration::from_secs(1);

/// Something for the caller to do.
#[derive(Debug)]
pub(super) enum Action {
    /// Sends a request in the session of this client.
    Ask { client: usize, id: RequestId, ask: Ask },
    /// Sends the same request once more, through another broker and without the client library.
    Repeat { id: RequestId, act: Act, session: Option<String> },
}

#[derive(Debug)]
pub(super) struct Workload {
    settings: LoadSettings,
    clients: Vec<Client>,
    phase: Phase,
    reads: HashMap<RequestId, Read>,
    actions: Vec<Action>,
    /// The highest index in an acknowledgement.
    acknowledged: u64,
    /// The password of all clients, if the chat requires one.
    password: Option<Secret>,
    shared: Arc<Shared>,
}

#[derive(Clone, Copy, Debug)]
enum Phase {
    Talking,
    /// Clients say nothing new, and retry open requests until they are answered.
    Settling {
        until: Duration,
        patience: Duration,
    },
    /// Clients wait until they have been shown everything up to the last acknowledgement.
    Showing {
        until: Duration,
        patience: Duration,
    },
    Resting,
}

/// A page that was requested.
#[derive(Debug)]
enum Read {
    /// The newest page of a channel, and when it was requested.
    Newest { channel: String, asked: u64 },
    /// A page of a whole history.
    History(HistoryRead),
}

/// A place where clients talk.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Conversation {
    /// A channel.
    Channel(String),
    /// Between two users of the load.
    Between(String, String),
}

impl Conversation {
    /// Returns the topic of everything that is said there.
    pub fn topic(&self) -> Topic {
        match self.clone() {
            Self::Channel(channel) => Topic::Channel(channel),
            Self::Between(one, other) => Topic::Conversation(one, other),
        }
    }
}

/// A history that is being read to its end.
#[derive(Debug)]
pub(super) struct HistoryRead {
    pub(super) place: Conversation,
    /// Only messages after this index are read.
    pub(super) after: u64,
    pub(super) records: Vec<Record>,
    /// Receives all records, and the index up to which they are complete. It is dropped if they cannot be read.
    pub(super) whole: Sender<(Vec<Record>, u64)>,
}

impl Workload {
    /// Returns a workload whose first client starts to log in.
    pub(super) fn new(settings: LoadSettings, shared: Arc<Shared>) -> Self {
        let clients = (0..settings.clients.max(1)).map(|n| Client::new(words::rng(settings.seed, n)));
        let mut workload = Self {
            clients: clients.collect(),
            phase: Phase::Talking,
            reads: HashMap::new(),
            actions: Vec::new(),
            acknowledged: 0,
            password: None,
            settings,
            shared,
        };
        // The first client creates the channels. The others start when these exist.
        workload.enter(0, (0..workload.settings.channels.len()).map(Step::Create).collect());
        workload
    }

    pub(super) fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// Takes the actions to carry out now.
    pub(super) fn actions(&mut self) -> Vec<Action> {
        std::mem::take(&mut self.actions)
    }

    /// Whether clients say nothing new, and everything they said has been settled and shown.
    pub(super) fn is_resting(&self) -> bool {
        matches!(self.phase, Phase::Resting)
    }

    /// Returns when [`Workload::elapsed`] must be called.
    pub(super) fn deadline(&self) -> Option<Duration> {
        match self.phase {
            Phase::Talking => self.clients.iter().filter(|one| one.is_idle()).map(|one| one.next).min(),
            Phase::Settling { until, .. } | Phase::Showing { until, .. } => Some(until),
            Phase::Resting => None,
        }
    }

    /// Does everything that is due at `now`.
    pub(super) fn elapsed(&mut self, now: Duration) {
        if matches!(self.phase, Phase::Talking) {
            for client in 0..self.clients.len() {
                if self.clients[client].is_idle() && self.clients[client].next <= now {
                    self.talk(client, now);
                }
            }
        }
        self.advance(now);
    }

    /// Stops new messages. Open requests and missing deliveries may each take `patience` to complete.
    pub(super) fn rest(&mut self, now: Duration, patience: Duration) {
        if matches!(self.phase, Phase::Talking) {
            self.phase = Phase::Settling { until: now + patience, patience };
        }
    }

    /// Returns the highest index in an acknowledgement. After a rest, clients must have been shown everything up to it.
    pub(super) fn acknowledged(&self) -> u64 {
        self.acknowledged
    }

    /// Takes the ledger so far. The next one starts with everything that clients must be shown after it.
    pub(super) fn take_ledger(&mut self) -> Result<Ledger, JournalError> {
        let (ledger, upto) = (self.shared.recorder.take()?, self.acknowledged);
        for client in &self.clients {
            for topic in &client.follows {
                self.shared
                    .recorder
                    .recall(&client.name, Note::Follows { topic: topic.clone(), after: upto });
            }
        }
        for entry in ledger.entries() {
            if matches!(entry.event, Note::Shown { index, .. } if index > upto) {
                self.shared.recorder.recall(&entry.client, entry.event.clone());
            }
        }
        Ok(ledger)
    }

    /// Lets the clients talk again.
    pub(super) fn resume(&mut self) {
        self.phase = Phase::Talking;
    }

    /// Requests the next page of a history in the session of a client that may read it.
    pub(super) fn read_history(&mut self, read: HistoryRead) {
        let (reader, of) = match &read.place {
            Conversation::Channel(channel) => (None, ConversationName::Channel(channel.clone())),
            Conversation::Between(one, other) => (Some(one), ConversationName::User(other.clone())),
        };
        let may_read =
            |client: &Client| client.is_present() && reader.is_none_or(|name| client.name == *name);
        if let Some(reader) = self.clients.iter().position(may_read) {
            let after = read.records.last().map_or(read.after, |record| record.index);
            self.ask_page(reader, Read::History(read), of, PageRange::After(after), LONG_PAGE);
        }
    }

    /// Handles an event of a client's session.
    pub(super) fn told(&mut self, client: usize, event: Event, now: Duration) {
        let one = &mut self.clients[client];
        match event {
            Event::LoggedIn { user } => one.name = user,
            Event::Following { channel, after } => self.follow(client, Topic::Channel(channel), after),
            Event::Unfollowed { channel, upto } => {
                let topic = Topic::Channel(channel);
                one.follows.remove(&topic);
                self.shared.recorder.record(&one.name, Note::Unfollows { topic, upto });
            }
            Event::Message(shown) => {
                self.shared.counters.shown(shown.missed);
                let Some(topic) = notes::topic(&shown, &one.name) else { return };
                let (index, request_id) = (shown.record.index, shown.record.request_id.clone());
                one.heard = request_id.clone();
                self.shared.recorder.record(&one.name, Note::Shown { topic, index, request_id });
            }
            Event::Progress(saved) => {
                one.complete = saved.complete;
                one.session = Some(saved.token).filter(|token| !token.is_empty());
            }
            Event::Connected => one.is_connected = true,
            Event::Lost => {
                one.is_connected = false;
                self.shared.counters.lost.inc();
            }
            Event::SessionRejected(failure) => {
                one.stage = Stage::Gone;
                self.shared.trouble(format!("the session of {} is no longer accepted: {failure}", one.name));
            }
            Event::Answered(answered) => self.answered(client, &answered, now),
            Event::CaughtUp { .. } | Event::Restored { .. } | Event::Signal(_) | Event::Unavailable(_) => {}
        }
        self.advance(now);
    }

    fn follow(&mut self, client: usize, topic: Topic, after: u64) {
        let client = &mut self.clients[client];
        client.follows.insert(topic.clone());
        self.shared.recorder.record(&client.name, Note::Follows { topic, after });
    }

    fn talk(&mut self, client: usize, now: Duration) {
        let one = &mut self.clients[client];
        one.next = (one.next + self.settings.period()).max(now.saturating_sub(LAG));
        one.said += 1;
        let message = words::message(&one.name, one.said, &mut one.rng).into();
        let is_private = one.rng.f64() < self.settings.private_share;
        let twice = one.rng.f64() < self.settings.duplicate_share;
        // Half of the repeated messages are sent twice at once. The others are repeated after the acknowledgement.
        let at_once = twice && one.rng.bool();
        let replies_to = one.heard.take();
        let channel = self.channel(client);
        let name = self.clients[client].name.clone();
        let act = match self.friend(client).filter(|_| is_private) {
            Some(friend) => {
                let dst = self.clients[friend].name.clone();
                let topic = Topic::Private(name.clone(), dst.clone());
                if !self.clients[friend].follows.contains(&topic) {
                    self.follow(friend, topic, 0);
                }
                Act::new(&name, SendMessage::new(dst.as_str().into(), message))
            }
            None => Act::new(&name, SendToChannel::new(channel.as_str().into(), message)),
        };
        self.shared.counters.sent.inc();
        let open = Open {
            id: RequestId::random(),
            act,
            step: None,
            began: now,
            repeat: twice && !at_once,
            failed: false,
        };
        if at_once {
            self.repeat(client, &open);
        }
        self.write(client, open, replies_to);
        if self.clients[client].next_page <= now {
            self.clients[client].next_page = now + PAGE_EVERY;
            self.read_page(client);
        }
    }

    fn channel(&mut self, client: usize) -> String {
        let channels = &self.settings.channels;
        channels[self.clients[client].rng.usize(..channels.len())].clone()
    }

    /// Returns the next client, if it has logged in. Private messages always go to the same one, so that few conversations have
    /// to be read back.
    fn friend(&self, client: usize) -> Option<usize> {
        let friend = (client + 1) % self.clients.len();
        (friend != client && self.clients[friend].is_present()).then_some(friend)
    }

    fn write(&mut self, client: usize, open: Open, replies_to: Option<String>) {
        let Open { id, act, .. } = &open;
        let ask = self.bot_login(client, &open).unwrap_or_else(|| {
            let request_id = id.as_str().to_owned();
            let attempted = Note::Attempted { request_id, act: act.clone(), replies_to };
            self.shared.recorder.record(&self.clients[client].name, attempted);
            notes::ask(act, self.password.as_ref())
        });
        self.actions.push(Action::Ask { client, id: id.clone(), ask });
        self.clients[client].open = Some(open);
    }

    fn repeat(&mut self, client: usize, open: &Open) {
        self.shared.repeats_begin();
        let session = self.clients[client].session.clone();
        self.actions.push(Action::Repeat { id: open.id.clone(), act: open.act.clone(), session });
    }

    fn read_page(&mut self, client: usize) {
        let channel = self.channel(client);
        let read = Read::Newest { channel: channel.clone(), asked: self.shared.recorder.now() };
        self.ask_page(client, read, ConversationName::Channel(channel), PageRange::Newest, PAGE);
    }

    fn ask_page(&mut self, client: usize, read: Read, of: ConversationName, page: PageRange, limit: usize) {
        let id = RequestId::random();
        self.reads.insert(id.clone(), read);
        self.actions.push(Action::Ask { client, id, ask: Ask::History { of, page, limit } });
    }

    fn answered(&mut self, client: usize, answered: &Answered, now: Duration) {
        if let Some(read) = self.reads.remove(&answered.request) {
            return self.read(client, read, answered);
        }
        let Some(mut open) = self.clients[client].open.take_if(|open| open.id == answered.request) else {
            return;
        };
        if self.bot_login(client, &open).is_none() {
            self.shared.recorder.record(&self.clients[client].name, notes::end(answered));
        }
        let one = &mut self.clients[client];
        match &answered.outcome {
            RequestOutcome::Stored(_) => {
                self.acknowledged = self.acknowledged.max(answered.index);
                if open.step.is_some() {
                    return self.step_done(client, now);
                }
                self.shared.counters.acknowledged(now.saturating_sub(open.began));
                if open.repeat {
                    self.repeat(client, &open);
                }
            }
            RequestOutcome::Refused(_) if notes::is_taken(answered) => match open.step {
                Some(Step::LogIn) => self.take_step(client, Step::LogIn, now),
                // The channel exists, which is all that matters.
                _ => self.step_done(client, now),
            },
            RequestOutcome::Refused(failure) if failure.reason == Reason::PasswordRequired => {
                self.password.get_or_insert_with(|| RequestId::random().to_string().into());
                self.take_step(client, Step::LogIn, now);
            }
            RequestOutcome::Refused(failure) if open.step.is_some() => {
                one.stage = Stage::Gone;
                self.shared.trouble(format!("{} cannot take part: {failure}", one.name));
            }
            RequestOutcome::Refused(failure) => {
                self.shared.counters.refused.inc();
                self.shared.failed(open.id.as_str(), &failure.english);
            }
            RequestOutcome::Unknown(failure) | RequestOutcome::Failed(failure) => {
                self.shared.counters.unsettled.inc();
                if open.step.is_none() && !std::mem::replace(&mut open.failed, true) {
                    self.shared.failed(open.id.as_str(), &failure.english);
                }
                // Retries the request under the same id, until it is settled or the load gives up.
                if open.step.is_some() || matches!(self.phase, Phase::Talking | Phase::Settling { .. }) {
                    self.write(client, open, None);
                }
            }
        }
    }

    fn read(&mut self, client: usize, read: Read, answered: &Answered) {
        match (read, &answered.outcome) {
            (Read::Newest { channel, asked }, RequestOutcome::Stored(Answer::History(page))) => {
                let note = Note::Page {
                    topic: Topic::Channel(channel),
                    asked,
                    seen: answered.seen,
                    index: answered.index,
                    newest: true,
                    messages: page.messages.iter().map(|message| message.record.index).collect(),
                };
                self.shared.recorder.record(&self.clients[client].name, note);
            }
            (Read::History(mut read), RequestOutcome::Stored(Answer::History(page))) => {
                read.records.extend(page.messages.iter().map(|message| notes::record(&message.record)));
                if page.more {
                    return self.read_history(read);
                }
                // The receiver may have given up.
                read.whole.send((read.records, answered.index)).ok();
            }
            // This drops the sender of a history read, so its receiver learns that the read failed.
            _ => {}
        }
    }

    /// Moves on to the next phases, as far as their conditions are met.
    fn advance(&mut self, now: Duration) {
        if let Phase::Settling { until, patience } = self.phase
            && (now >= until || self.is_settled())
        {
            self.phase = Phase::Showing { until: now + patience, patience };
        }
        if let Phase::Showing { until, patience } = self.phase {
            let mut present = self.clients.iter().filter(|client| client.is_present());
            if now >= until || present.all(|client| client.complete >= self.acknowledged) {
                self.conclude(patience >= ENOUGH);
                self.phase = Phase::Resting;
            }
        }
    }

    fn is_settled(&self) -> bool {
        self.clients.iter().all(|client| client.open.is_none()) && self.shared.has_repeated_all()
    }

    /// Records which clients must have been shown everything: those that were, and with enough time all that are connected.
    fn conclude(&self, had_time: bool) {
        for client in &self.clients {
            let must_have_all = had_time && client.is_connected || client.complete >= self.acknowledged;
            if client.is_present() && must_have_all {
                self.shared.recorder.record(&client.name, Note::CaughtUp { index: self.acknowledged });
            } else if client.is_present() {
                self.shared.trouble(format!(
                    "{} had no connection or too little time at the end, so it is unknown what it would have been shown",
                    client.name
                ));
            } else if !matches!(client.stage, Stage::Gone) {
                self.shared.trouble("a client never logged in".to_owned());
            }
        }
    }
}

/// The steps until a client talks: it logs in, creates channels, and follows them.
impl Workload {
    fn enter(&mut self, client: usize, create: Vec<Step>) {
        let joins = if client < self.settings.followers { self.settings.channels.len() } else { 0 };
        // Bots are members of their channels already.
        let steps =
            create.into_iter().chain((0..joins).map(Step::Join)).filter(|_| self.settings.bots.is_none());
        self.clients[client].stage = Stage::Entering(steps.collect());
        self.take_step(client, Step::LogIn, Duration::ZERO);
    }

    fn take_step(&mut self, client: usize, step: Step, now: Duration) {
        let one = &mut self.clients[client];
        let channel = |number: usize| self.settings.channels[number].as_str().into();
        let act = match step {
            Step::LogIn => {
                match &self.settings.bots {
                    Some(bots) => {
                        one.name.clone_from(&bots.clients[client].name);
                        one.session = Some(bots.clients[client].session());
                    }
                    None => one.name = words::name(&self.settings.prefix, &mut one.rng),
                }
                Act::new(&one.name, Login::default())
            }
            Step::Create(number) => {
                Act::new(&one.name, CreateChannel { private: false, channel: channel(number) })
            }
            Step::Join(number) => Act::new(&one.name, Join { channel: channel(number) }),
        };
        let id = RequestId::random();
        let open = Open { id, act, step: Some(step), began: now, repeat: false, failed: false };
        self.write(client, open, None);
    }

    /// Returns the request if `open` is the login of a bot. That writes nothing, so it is not in the ledger.
    fn bot_login(&self, client: usize, open: &Open) -> Option<Ask> {
        let bots = self.settings.bots.as_ref().filter(|_| matches!(open.step, Some(Step::LogIn)))?;
        let saved = Saved { token: bots.clients[client].session(), seen: bots.created, ..Saved::default() };
        // Without a name, the login of a deleted bot cannot register one.
        Some(Ask::Login {
            user: String::new(),
            saved: Some(saved),
            password: None,
            invitation: None,
            register: false,
        })
    }

    fn step_done(&mut self, client: usize, now: Duration) {
        let Stage::Entering(steps) = &mut self.clients[client].stage else { return };
        let next = steps.pop_front();
        if !matches!(next, Some(Step::Create(_))) {
            self.let_the_others_in();
        }
        if let Some(next) = next {
            return self.take_step(client, next, now);
        }
        let one = &mut self.clients[client];
        one.stage = Stage::Present;
        // Spreads the clients, so that they do not all talk at the same moment.
        one.next = now + self.settings.period().mul_f64(one.rng.f64());
        self.shared.counters.users.inc();
    }

    /// Starts the other clients, now that the channels exist.
    fn let_the_others_in(&mut self) {
        self.shared.channels_are_there();
        for other in 0..self.clients.len() {
            if matches!(self.clients[other].stage, Stage::Outside) {
                self.enter(other, Vec::new());
            }
        }
    }
}

#[cfg(test)]
mod tests;
