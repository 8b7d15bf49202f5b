//! People: the real client sessions, and the checks on what they are shown and answered.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use papo_chat::channels;
use papo_client::operation::CreateChannel;
use papo_client::session::{CallId, Output, Session};
use papo_client::{
    Answer, Answered, Ask, Event, PageRange, Reason, RequestId, RequestOutcome, Saved, SessionOptions, Timing,
};
use papo_protocol::log::{self, ErasableData, NameKind};
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::topic::Topic;
use papo_protocol::wire::{Secret, names};
use papo_protocol::{ConversationName, ConversationTopic, Operation, Record, Refusal, RequestKey};
use papo_proxy::subscriptions::judge;
use papo_transport::Frames;
use serde_json::json;

use super::{ServiceEvent, Side};
use crate::checks::{p2_once, p5_session, p6_names, p14_noticed, require};
use crate::cluster::clients::Probe;
use crate::cluster::operations::Author;
use crate::cluster::reference_log::ReferenceLog;
use crate::cluster::time::{MS, Time};
use crate::cluster::{Cluster, uploads};
use crate::coverage::Happening;
use crate::plan::{ServicesPlan, us};

pub(super) const CHANNELS: [&str; 3] = ["praia", "serra", "lago"];
const PEOPLE: [&str; 3] = ["pessoa1", "pessoa2", "pessoa3"];

/// A person at a client.
pub(super) struct Person {
    name: String,
    /// `None` for some, as in the old system.
    password: Option<Secret>,
    session: Session,
    /// The number of the broker that it uses.
    way: usize,
    requests: usize,
    think: Time,
    /// The number of extra letters in its messages.
    wordy: usize,
    has_files: bool,
    /// The read that it waits for.
    query: Option<Query>,
    /// Its subscriptions at its proxy: the topic as the session spells it, by the topic's key.
    pub(super) subscriptions: BTreeMap<Vec<u8>, Vec<u8>>,
    /// Whether it waits for an answer.
    busy: bool,
    /// Whether that request needs the bytes of a file.
    needs_file: bool,
    /// Whether that request is in the log if it succeeds.
    writes: bool,
    logged_in: bool,
    /// The probes that it sends before requests of its own.
    probes: VecDeque<Probe>,
    /// The probe that it waits for.
    probing: Option<Probe>,
    /// The channel that its last probe created.
    fresh: String,
    counter: u64,
    wakes_at: Option<Time>,
}

impl Person {
    pub(super) fn new(number: usize, plan: &ServicesPlan, has_files: bool) -> Self {
        // Quicker than a person at a terminal, because runs are short.
        let timing = Timing { retry: std::time::Duration::from_millis(500), ..Timing::default() };
        Self {
            name: format!("pessoa{}", number + 1),
            password: (plan.strict || number.is_multiple_of(2))
                .then(|| format!("cavalo azul {number}").into()),
            session: Session::new(SessionOptions { timing, progress: false, from_now: false }),
            way: number,
            requests: plan.requests,
            think: us(plan.think),
            wordy: plan.wordy,
            has_files,
            query: None,
            subscriptions: BTreeMap::new(),
            busy: false,
            needs_file: false,
            writes: false,
            logged_in: false,
            probes: VecDeque::new(),
            probing: None,
            fresh: String::new(),
            counter: 0,
            wakes_at: None,
        }
    }

    pub(super) fn is_done(&self) -> bool {
        self.requests == 0 && self.probes.is_empty() && !self.busy
    }

    pub(super) fn waits_for_file(&self) -> bool {
        self.busy && self.needs_file
    }

    /// Queues a write and a read that must be answered before anything else.
    pub(super) fn probe(&mut self) {
        self.probes.extend([Probe::Write, Probe::Read]);
    }

    pub(super) fn saved(&self) -> Option<Saved> {
        self.session.saved()
    }

    /// Returns the next request, if any is left.
    fn next(&mut self, rng: &mut fastrand::Rng, log: &ReferenceLog) -> Option<Ask> {
        if self.requests == 0 && self.probes.is_empty() {
            return None;
        }
        self.counter += 1;
        if !self.logged_in {
            self.requests = self.requests.saturating_sub(1);
            return Some(Ask::Login {
                invitation: None,
                user: self.name.clone(),
                saved: None,
                password: self.password.clone(),
                register: true,
            });
        }
        self.probing = self.probes.pop_front();
        match self.probing {
            Some(Probe::Write) => {
                self.fresh = format!("sonda{}{}", self.name, self.counter);
                Some(CreateChannel { private: false, channel: self.fresh.as_str().into() }.into())
            }
            Some(Probe::Read) => {
                let of = ConversationName::Channel(self.fresh.clone());
                Some(Ask::History { of, page: PageRange::Newest, limit: 10 })
            }
            None => {
                self.requests -= 1;
                Some(self.next_request(rng, log))
            }
        }
    }

    /// Handles the outcome of a request, and returns whether it proves that the person is served.
    fn proves(&mut self, outcome: &RequestOutcome, was_locked_out: bool) -> bool {
        if !self.logged_in && matches!(outcome, RequestOutcome::Refused(_)) {
            // An earlier login took the name, and its answer was lost. A final refusal is an answer too.
            return std::mem::take(&mut self.probes).contains(&Probe::Write);
        }
        let Some(probe) = self.probing.take() else { return false };
        match outcome {
            RequestOutcome::Stored(_) => return probe == Probe::Write,
            RequestOutcome::Refused(failure) if was_locked_out && is_lockout(failure.reason) => {
                self.probes.clear();
            }
            RequestOutcome::Refused(failure) => require(p6_names::free_for(&self.fresh, failure)),
            RequestOutcome::Unknown(_) | RequestOutcome::Failed(_) => self.probes.push_front(probe),
        }
        false
    }

    /// Chooses a request.
    fn next_request(&self, rng: &mut fastrand::Rng, log: &ReferenceLog) -> Ask {
        let channel = CHANNELS[rng.usize(..CHANNELS.len())];
        let author =
            Author { name: &self.name, users: &PEOPLE, channels: &CHANNELS, has_files: self.has_files };
        if let Some(query) = uploads::draw_read(rng, log).filter(|_| rng.u8(..5) == 0) {
            return Ask::Read(query);
        }
        match rng.u8(..24) {
            0 | 1 => {
                let of = ConversationName::Channel(channel.to_owned());
                return Ask::History { of, page: PageRange::Newest, limit: rng.usize(1..60) };
            }
            2..9 => {
                let service = [
                    "messages",
                    "messages",
                    "search",
                    "unread",
                    "unread",
                    "activity",
                    "read",
                    "read",
                    "typing",
                    "presence",
                    "directory",
                    "save_markers",
                ];
                let thread = author.recent_message(rng, log, false).and_then(Record::thread);
                let keys = json!({
                    "channel": rng.bool().then_some(channel), "with": rng.choice(PEOPLE), "thread": thread,
                    "upto": self.session.seen(), "query": "diz", "unread": true,
                });
                let query =
                    Query::read(service[rng.usize(..service.len())], keys).expect("its keys are among these");
                return Ask::Read(query.expect("it is in the list"));
            }
            _ => {}
        }
        let asked =
            author.draw(rng, log, &format!("{} diz {}{}", self.name, self.counter, "!".repeat(self.wordy)));
        match asked {
            Operation::SetPassword(_) => Ask::SetPassword(format!("cavalo verde {}", self.counter).into()),
            // These end all sessions. Afterwards the person would have to log in again, which is not simulated.
            Operation::Logout(_) | Operation::DeleteAccount(_) => Ask::Users,
            // Only a gateway may request it.
            Operation::AddPreview(_) => Ask::Channels,
            asked => asked.into(),
        }
    }
}

impl Cluster {
    pub(super) fn person_requests(&mut self, person: usize) {
        let now = self.plain_now();
        let mut rng = self.rng.fork();
        let it = &mut self.services.as_mut().expect("people are among them").people[person];
        if it.busy {
            return;
        }
        let Some(ask) = it.next(&mut rng, &self.reference_log) else { return };
        if let Ask::Read(Query::MarkRead(read)) = &ask {
            self.reference_log.noticed.sent(&it.name, read.clone());
        }
        if rng.u8(..4) == 0 {
            self.stranger_asks();
        }
        let it = &mut self.services_mut().people[person];
        it.busy = true;
        it.query = if let Ask::Read(query) = &ask { Some(query.clone()) } else { None };
        it.needs_file = match &ask {
            Ask::Do(operation) => {
                operation.extensions().is_some_and(|extensions| !extensions.files.is_empty())
            }
            ask => matches!(ask, Ask::Read(Query::Download(_))),
        };
        // A login with a proven name creates a session without writing to the log.
        let may_write_nothing = match &ask {
            Ask::Login { password, .. } => password.is_some(),
            Ask::Do(operation) => operation.facts().gives_a_session,
            ask => matches!(ask, Ask::SetPassword(_)),
        };
        it.writes = ask.service().is_write() && !may_write_nothing;
        let id = RequestId::from(format!("{}-{}", it.name, it.counter).as_str());
        it.session.ask(now, id, ask, None);
        self.person_acts(person);
    }

    pub(super) fn person_wakes(&mut self, person: usize) {
        let now = self.plain_now();
        let it = &mut self.services_mut().people[person];
        it.wakes_at = None;
        it.session.elapsed(now);
        self.person_acts(person);
    }

    pub(super) fn person_is_answered(&mut self, person: usize, frames: &Frames) {
        let now = self.plain_now();
        let [_, call, _, payload] = frames.as_slice() else {
            panic!("an answer comes the way the request went")
        };
        let call = CallId(u32::from_le_bytes(call.as_slice().try_into().expect("as it was sent")));
        let reply = Reply::decode(payload).expect("brokers and servidores answer in sentences");
        self.services_mut().people[person].session.answered(now, call, reply);
        self.person_acts(person);
    }

    pub(super) fn person_is_delivered(&mut self, person: usize, topic: &[u8], payload: &[u8]) {
        let now = self.plain_now();
        let session = &mut self.services_mut().people[person].session;
        match Publication::decode(topic, payload).expect("it is what the coordinator published") {
            Publication::Happened { record, previous, .. } => {
                session.delivered(now, &Arc::new(record), previous);
            }
            Publication::Tip(tip) => session.tip(now, &tip),
            Publication::Signal(_, signal) => session.signalled(&signal),
            Publication::Coordinator(_) => {}
        }
        self.person_acts(person);
    }

    /// Carries out the session's outputs.
    fn person_acts(&mut self, person: usize) {
        while let Some(output) = self.services_mut().people[person].session.poll() {
            match output {
                Output::Send { call, attempt, payload } => self.person_sends(person, call, attempt, payload),
                Output::Subscribe(topic) => {
                    self.services_mut().people[person].subscriptions.extend(topics(&topic));
                }
                Output::Unsubscribe(topic) => {
                    let topics = topics(&topic).map(|(key, _)| key);
                    self.services_mut().people[person].subscriptions.retain(|key, _| !topics.contains(key));
                }
                Output::SubscriptionLost => self.coverage.count(Happening::SubscriptionLost),
                Output::Tell(event) => self.person_is_told(person, event),
            }
        }
        let now = self.now;
        let it = &mut self.services_mut().people[person];
        let Some(wake) = it.session.next_deadline() else { return };
        let wake = Self::plain_moment(wake).max(now + 1);
        if it.wakes_at.is_none_or(|at| wake < at) {
            it.wakes_at = Some(wake);
            self.at(wake - now, ServiceEvent::PersonWakes { person });
        }
    }

    fn person_sends(&mut self, person: usize, call: CallId, attempt: u32, payload: Vec<u8>) {
        let now = self.plain_now();
        let services = self.services_mut();
        let it = &mut services.people[person];
        if attempt > 1 {
            it.way += 1;
        }
        let count = services.brokers.len();
        let Some(broker) = (0..count).map(|n| (it.way + n) % count).find(|n| services.brokers[*n].runs())
        else {
            return it.session.not_sent(now, call);
        };
        it.way = broker;
        let life = services.brokers[broker].life;
        if attempt > 1 {
            self.coverage.count(Happening::OtherBroker);
        }
        if self.client_wire_loses() {
            return;
        }
        let identity = vec![u8::try_from(person).expect("few people")];
        let frames = vec![identity, call.0.to_le_bytes().to_vec(), Vec::new(), payload];
        self.soon(ServiceEvent::AtBroker { broker, life, side: Side::Clients, frames });
    }

    fn person_is_told(&mut self, person: usize, event: Event) {
        let name = self.services_mut().people[person].name.clone();
        self.tell(|| format!("{name}: {event:?}"));
        let inbox = format!("user:{name}");
        match event {
            Event::LoggedIn { .. } => {
                self.services_mut().people[person].logged_in = true;
                self.reference_log.deliveries.follows(&name, &inbox, 0);
            }
            Event::Following { channel, after } => {
                self.reference_log.deliveries.follows(&name, &channel, after);
            }
            Event::Unfollowed { channel, .. } => self.reference_log.deliveries.unfollows(&name, &channel),
            Event::SessionRejected(_) if self.reference_log.was_locked_out(&name) => {
                self.reference_log.deliveries.unfollows_all(&name);
            }
            Event::Message(shown) => {
                self.coverage.count(if shown.missed { Happening::ShownLate } else { Happening::Shown });
                let topic = match &shown.to {
                    ConversationName::Channel(channel) => channel,
                    ConversationName::User(_) => &inbox,
                };
                require(self.reference_log.deliveries.shown(&name, topic, shown.record.index));
            }
            Event::Answered(answered) => self.person_has_answer(person, &name, answered),
            Event::Lost => self.coverage.count(Happening::LostTouch),
            _ => {}
        }
    }

    /// Checks that a reply which reflects `index` holds nothing later, and no text that was erased by then.
    fn check_reply(&mut self, name: &str, index: log::Index, reply: &QueryReply) {
        let mentioned: Vec<_> = match reply {
            QueryReply::Messages(page) => {
                self.coverage.count(Happening::MessagesRead);
                let texts = || page.messages.iter().chain(&page.root).filter_map(|it| it.message.as_deref());
                self.reference_log.check_erased(name, index, |what| {
                    matches!(what, ErasableData::Text(of) if texts().any(|it| self.reference_log.was_written(of, it)))
                });
                page.messages.iter().map(|message| message.index).collect()
            }
            QueryReply::Search(page) => {
                self.coverage.add(Happening::Found, page.messages.len() as u64);
                let texts = || page.messages.iter().filter_map(|hit| hit.message.message.as_deref());
                self.reference_log.check_erased(name, index, |what| {
                    matches!(what, ErasableData::Text(of) if texts().any(|it| self.reference_log.was_written(of, it)))
                });
                page.messages.iter().map(|hit| hit.message.index).collect()
            }
            QueryReply::Unread(counts) => {
                self.coverage.count(Happening::UnreadCounted);
                counts.conversations.iter().flat_map(|counts| [counts.upto, counts.last]).collect()
            }
            _ => return,
        };
        require(p5_session::answered(name, mentioned.into_iter().max().unwrap_or(0), index));
    }

    fn check_calls(&mut self, name: &str, seen: log::Index, reply: &QueryReply) {
        if matches!(reply, QueryReply::Unread(_) | QueryReply::Activity(_)) {
            let calls = self.reference_log.noticed.open_calls(&self.reference_log.chat, name, seen);
            self.coverage.add(Happening::CallMarked, calls.len() as u64);
            require(p14_noticed::marked(name, &calls, reply));
        }
    }

    /// Checks the answer to a person's read of a file, which reflects `index`.
    fn check_file_reply(&mut self, person: usize, index: log::Index, reply: &QueryReply) {
        let it = &self.services.as_ref().expect("people are among them").people[person];
        let ReferenceLog { chat, files, .. } = &self.reference_log;
        let file = match (&it.query, reply) {
            (Some(Query::DescribeFile(asked)), _) => asked.file,
            (Some(Query::Download(asked)), QueryReply::Download(part)) => {
                require(files.downloaded(asked.file, asked.offset, index, &part.data));
                self.coverage.add(Happening::Downloaded, u64::from(!part.data.is_empty()));
                asked.file
            }
            _ => return,
        };
        let reader =
            names::refer(&it.name).ok().and_then(|name| channels::id_of(chat, NameKind::User, &name));
        // Somebody else may have deleted the account since. Earlier members of a channel are not known either.
        let Some(reader) = reader else { return };
        let is_member =
            |channel| index < chat.last_applied() || chat.channels.may_read(Some(reader), channel);
        require(files.may_get(file, reader, index, is_member));
    }

    fn person_has_answer(&mut self, person: usize, name: &str, answered: Answered) {
        let Answered { request, seen, index, outcome, service } = answered;
        let id = log::RequestId::Client(request.as_str().to_owned());
        let was_locked_out = self.reference_log.was_locked_out(name);
        if self.services_mut().people[person].proves(&outcome, was_locked_out) {
            self.proven += 1;
        }
        match outcome {
            RequestOutcome::Stored(answer) => {
                require(p5_session::answered(name, seen, index));
                if let Answer::History(page) = &answer {
                    let indices: Vec<u64> =
                        page.messages.iter().map(|message| message.record.index).collect();
                    if let Some(to) = page.messages.first().and_then(|message| message.record.conversation())
                    {
                        require(
                            self.reference_log
                                .causal
                                .page(&ConversationTopic::public(to).to_string(), &indices),
                        );
                    }
                }
                if let Answer::Read(reply) = &answer {
                    self.check_reply(name, index, reply);
                    self.check_calls(name, seen, reply);
                    self.check_file_reply(person, index, reply);
                }
                if self.services_mut().people[person].writes {
                    self.reference_log.acknowledged(&id, index, papo_protocol::Outcome::Done);
                }
            }
            RequestOutcome::Failed(_) if service.is_write() => self.reference_log.refused(&id),
            RequestOutcome::Unknown(_) => self.coverage.count(Happening::Unknown),
            RequestOutcome::Refused(failure) if failure.reason == Reason::IdReused => {
                require(p2_once::mistaken(RequestKey::of(name, &id)));
            }
            RequestOutcome::Refused(failure) if failure.reason == Refusal::NoSuchFile.into() => {
                self.coverage.add(Happening::FileDenied, u64::from(!service.is_write()));
            }
            RequestOutcome::Refused(_) | RequestOutcome::Failed(_) => {}
        }
        let it = &mut self.services_mut().people[person];
        it.busy = false;
        let most = 2 * it.think + 2 * MS;
        let after = self.rng.u64(MS..most);
        self.at(after, ServiceEvent::PersonRequests { person });
    }
}

/// Whether a missing second factor explains a refusal. A client drops its session once its stream was refused for that reason.
fn is_lockout(reason: Reason) -> bool {
    matches!(reason, Reason::Refused(Refusal::SecondFactorRequired) | Reason::InvalidSession)
}

/// Returns both topics of a conversation, each with the key that a proxy finds it by.
fn topics(of: &ConversationTopic) -> [(Vec<u8>, Vec<u8>); 2] {
    [Topic::Messages(of.clone()), Topic::Tips(of.clone())].map(|topic| {
        let topic = topic.to_bytes();
        (judge(&topic).expect("sessions follow what can be followed"), topic)
    })
}
