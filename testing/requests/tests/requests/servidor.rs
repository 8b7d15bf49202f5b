//! The only servidor of a chat, without sockets and in virtual time. It waits for each job of the real store, so a run can be repeated.

use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use fastrand::Rng;
use papo_chat::replica::{HardState, Input, Output, Recovery, Replica, Settings, WriteId};
use papo_chat::{ChatState, Mail};
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{DiskWrite, Entry, Index, Salt, Vote};
use papo_protocol::query::QueryReply;
use papo_protocol::voters::DiskId;
use papo_protocol::wire::envelope::{Dispatch, ToBroker, Trust};
use papo_protocol::wire::reply::{Answer, Reason, Reply};
use papo_protocol::{CLUSTER_VERSION, Operation, Refusal, RegistrationRule};
use papo_servidor::metrics::Metrics;
use papo_servidor::requests::{About, ClientRequests, Cost, Job, JobDone, Outgoing};
use papo_store::{Store, StoreEvent, StoreThreads};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::fault::fail;

/// The most outputs and jobs while no time passes. An import's series of 512 records needs the most.
const MOST_EVENTS: usize = 5000;
const TICK: Duration = Duration::from_millis(100);
const DEADLINE: Duration = Duration::from_secs(5);
const FOUNDING: Duration = Duration::from_secs(20);

/// Nothing is broken or busy here, so these come from a panic, from the limit of steps or from a deadline.
const FAULTS: [Reason; 5] = [
    Reason::Refused(Refusal::Bug),
    Reason::Unavailable,
    Reason::Internal,
    Reason::NotOrdered,
    Reason::Unknown,
];

/// How a request reaches the servidor, and with which key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Via {
    Client,
    OpenChat,
    Gateway,
    /// Through a broker, with the operators' key.
    Key,
    /// On the servidor's own port.
    Operator,
}

pub(crate) struct Servidor {
    pub(crate) requests: ClientRequests<()>,
    pub(crate) mails: Vec<Mail>,
    /// The microsecond and the clock at which each entry was first written. A restore keeps those, and changes indices.
    pub(crate) stamps: BTreeMap<Index, (u64, u64)>,
    /// The texts of the messages that were published.
    pub(crate) texts: Vec<String>,
    pub(crate) registration: RegistrationRule,
    replica: Replica,
    now: Now,
    last_ticket: u64,
    /// By ticket, the requests whose reply has not been fetched.
    replies: BTreeMap<u64, Option<Vec<u8>>>,
    store: StoreThreads,
    store_events: Receiver<StoreEvent>,
    _folder: tempfile::TempDir,
}

impl Servidor {
    /// Founds a chat, which serves at `time`.
    pub(crate) fn start(seed: u64, registration: RegistrationRule, time: WallTime) -> Self {
        Self::start_at_version(CLUSTER_VERSION, seed, registration, time)
    }

    pub(crate) fn start_at_version(
        version: u32,
        seed: u64,
        registration: RegistrationRule,
        time: WallTime,
    ) -> Self {
        // In memory, a sync takes no time.
        let folder = tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).expect("a folder");
        let (events, store_events) = channel();
        let store = Store::open(folder.path()).expect("the folder is empty");
        let store = store.start(move |event| drop(events.send(event))).expect("the store starts");

        let mut random = Rng::with_seed(seed);
        let settings = Settings {
            name: "servidor-1".to_owned(),
            founders: vec!["servidor-1".to_owned()],
            session_key: std::array::from_fn(|_| random.u8(..)),
            seed,
            timing: Default::default(),
            limits: Default::default(),
        };
        let hard_state = HardState { disk: DiskId(random.u64(1..)), vote: Vote::default(), committed: 0 };
        let now = Now { instant: Instant::ZERO, wall: time.shifted(-(FOUNDING.as_nanos() as i64)) };

        let salts = Box::new(move || Salt(random.u128(..).to_le_bytes()));
        let metrics = Metrics::new(&papo_service::Metrics::new("servidor", "0"));
        let about = About { is_serving: true, ..About::default() };
        let mut requests = ClientRequests::new(about, registration, salts, metrics)
            .with_push(Some(papo_push::Guard::new(Vec::new())));
        requests.turn_on_mail(Duration::from_secs(1));
        requests.offer_calls();
        let mut servidor = Self {
            requests,
            mails: Vec::new(),
            stamps: BTreeMap::new(),
            texts: Vec::new(),
            registration,
            replica: Recovery::new(settings, hard_state).supporting_at_most(version).finish(now),
            now,
            last_ticket: 0,
            replies: BTreeMap::new(),
            store,
            store_events,
            _folder: folder,
        };
        while servidor.now.wall < time {
            servidor.wait(FOUNDING / 40);
        }
        assert!(servidor.replica.coordinates());
        servidor
    }

    pub(crate) fn chat(&self) -> &ChatState {
        self.replica.chat()
    }

    pub(crate) fn time(&self) -> WallTime {
        self.now.wall
    }

    /// Hands in a request, and returns the ticket for its reply.
    pub(crate) fn send(&mut self, via: Via, payload: Vec<u8>) -> u64 {
        self.last_ticket += 1;
        let ticket = self.last_ticket;
        self.replies.insert(ticket, None);
        let trust = match via {
            Via::Client => Trust::None,
            Via::OpenChat => Trust::OpenMode,
            Via::Gateway => Trust::Gateway { keyless: None },
            Via::Key | Via::Operator => Trust::Key,
        };
        let answer = if via == Via::Operator {
            let envelope = vec![ticket.to_le_bytes().to_vec()];
            self.requests.asked_directly(self.now, &mut self.replica, envelope, &[payload])
        } else {
            let deadline_ms = DEADLINE.as_millis() as u32;
            let dispatch = Dispatch { ticket, incarnation: 1, counter: ticket, seen: 0, deadline_ms, trust };
            self.requests.dispatched(self.now, &mut self.replica, (), dispatch, &payload)
        };
        self.deliver(answer);
        ticket
    }

    pub(crate) fn send_json(&mut self, via: Via, service: &str, data: Value) -> u64 {
        let request = Value::from_iter([("service", service.into()), ("data", data)]);
        self.send(via, rmp_serde::to_vec(&request).expect("it is plain data"))
    }

    /// Works until the request is answered.
    pub(crate) fn receive(&mut self, ticket: u64) -> Vec<u8> {
        let deadline = self.now.instant + DEADLINE;
        self.settle();
        while self.replies[&ticket].is_none() && self.now.instant < deadline {
            self.wait(TICK);
        }
        self.replies.remove(&ticket).flatten().unwrap_or_else(|| fail("a request is not answered", ""))
    }

    /// Returns the keys of a reply, or the reason of a refusal under `error`.
    pub(crate) fn receive_json(&mut self, ticket: u64) -> Value {
        let reply = Reply::decode(&self.receive(ticket));
        let reply = reply.unwrap_or_else(|error| fail("a reply cannot be read", error));
        match &reply.answer {
            Err(failure) if FAULTS.contains(&failure.reason) => {
                fail(format!("a request ends as `{}`", failure.reason.as_str()), format!("{failure:?}"))
            }
            Err(failure) => json!({"error": failure.reason.as_str(), "description": failure.to_string()}),
            // The wire has bytes here, which JSON lacks.
            Ok(Answer::Read(QueryReply::Download(part))) => json!(part),
            Ok(_) => papo_protocol::wire::json::reply(&reply),
        }
    }

    /// Lets time pass in one leap, and does what is due then.
    pub(crate) fn wait(&mut self, span: Duration) {
        self.now = Now { instant: self.now.instant + span, wall: self.now.wall.plus(span) };
        self.replica.handle(self.now, Input::Tick);
        self.settle();
    }

    /// Does everything that needs no time to pass.
    fn settle(&mut self) {
        for _ in 0..MOST_EVENTS {
            if self.handle_output() {
                continue;
            }
            let answers = self.requests.keep_up(self.now, &mut self.replica);
            self.deliver(answers);
            if let Some(mail) = self.requests.workers.mail.take_outgoing() {
                self.mails.push(mail);
                self.requests.mail_finished(self.now, &mut self.replica, Ok(()));
            }
            if !self.run_jobs() && !self.handle_output() {
                return;
            }
        }
        fail("the servidor never comes to rest", "");
    }

    /// Returns whether the replica had an output.
    fn handle_output(&mut self) -> bool {
        match self.replica.poll_output(self.now) {
            None => return false,
            Some(Output::Persist { id, write }) => self.persist(id, write),
            Some(Output::UpdateViews { updates, applied }) => self.store.views.index(updates, applied),
            Some(Output::Answer { token, answer }) => {
                let answer = self.requests.decided(self.now, &mut self.replica, token, answer);
                self.deliver(answer);
            }
            Some(Output::Publish(delivery)) => self.texts.extend(delivery.record.text().map(str::to_owned)),
            // There are no other servidores.
            Some(_) => {}
        }
        true
    }

    fn persist(&mut self, id: WriteId, write: DiskWrite) {
        if let DiskWrite::Append { entries, .. } = &write {
            // The key of a hook's message is restored after that message, with its stamp.
            let is_key = |entry: &Entry| matches!(entry.payload.operation(), Some(Operation::HookKey(_)));
            for entry in entries.iter().filter(|entry| !is_key(entry)) {
                let (time, clock) = entry.first_written();
                self.stamps.insert(entry.index, (time.as_micros(), clock.get()));
            }
        }
        self.store.writer.submit(id, write);
        match self.store_events.recv() {
            Ok(StoreEvent::Durable { up_to, .. }) => self.replica.handle(self.now, Input::Durable(up_to)),
            event => fail("the store has failed", format!("{event:?}")),
        }
    }

    /// Returns whether there was a job.
    fn run_jobs(&mut self) -> bool {
        let mut jobs = Vec::new();
        let late = self.requests.start_jobs(self.now, &self.replica, |job| jobs.push(job));
        self.deliver(late);
        let has_jobs = !jobs.is_empty();
        for job in jobs {
            let done = match job {
                Job::Hash(hashing) => JobDone::Hash(hashing.run(Cost::least())),
                Job::Read(lookup) => {
                    let (sender, found) = channel();
                    lookup.run(&self.store.views, move |done| drop(sender.send(done)));
                    JobDone::Read(found.recv().expect("the store answers every read"))
                }
            };
            let answer = self.requests.job_done(self.now, &mut self.replica, done);
            self.deliver(answer);
        }
        has_jobs
    }

    fn deliver(&mut self, answers: impl IntoIterator<Item = Outgoing<()>>) {
        for answer in answers {
            let (ticket, payload) = match answer {
                Outgoing::Broker { message: ToBroker::Answer { ticket, payload, .. }, .. } => {
                    (ticket, payload)
                }
                Outgoing::Broker { message, .. } => {
                    fail("a request is sent elsewhere", format!("{message:?}"))
                }
                Outgoing::Direct { envelope, payload } => {
                    (u64::from_le_bytes(*envelope[0].first_chunk().expect("a ticket")), payload)
                }
            };
            match self.replies.get_mut(&ticket) {
                Some(reply @ None) => *reply = Some(payload),
                _ => fail("a request is answered twice", ""),
            }
        }
    }
}
