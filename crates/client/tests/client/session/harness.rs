//! Runs one session with a virtual clock. The test plays the servidor.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use papo_client::operation::{Join, Leave, OperationReply, SendMessage, SendToChannel};
use papo_client::session::{CallId, Output, Session};
use papo_client::{
    Answered, Ask, ConversationName, Event, Operation, Record, RequestId, RequestOutcome, SessionOptions,
    Shown,
};
use papo_protocol::ConversationTopic;
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::query::{Query, Sync};
use papo_protocol::wire::Service;
use papo_protocol::wire::publication::Tip;
use papo_protocol::wire::reply::{Answer, Failure, Message, Reason, Reply, SyncPage};
use papo_protocol::wire::request::{Body, Request};

pub(crate) struct Harness {
    pub(crate) session: Session,
    pub(crate) now: Now,
    pub(crate) sent: Vec<Sent>,
    pub(crate) events: Vec<Event>,
    pub(crate) subscribed: BTreeSet<ConversationName>,
    pub(crate) topics: BTreeSet<ConversationTopic>,
    pub(crate) subscriptions_lost: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct Sent {
    pub(crate) call: CallId,
    pub(crate) attempt: u32,
    pub(crate) request: Request,
}

impl Harness {
    pub(crate) fn new() -> Self {
        Self::with(SessionOptions::default())
    }

    pub(crate) fn with(options: SessionOptions) -> Self {
        // Well above zero, so that an unset timer is never in the future by accident.
        let instant = Instant::ZERO + Duration::from_secs(1000);
        Self {
            session: Session::new(options),
            now: Now { instant, wall: WallTime::UNIX_EPOCH },
            sent: Vec::new(),
            events: Vec::new(),
            subscribed: BTreeSet::new(),
            topics: BTreeSet::new(),
            subscriptions_lost: 0,
        }
    }

    /// A harness whose user `ana` has logged in at index 10 and caught up.
    pub(crate) fn logged_in() -> Self {
        let mut harness = Self::new();
        harness.ask("login", Ask::login("ana"));
        harness.answer_last(10, welcome("token"));
        harness.answer_last(10, page(10, Vec::new(), Vec::new()));
        harness.pass(Duration::from_millis(250));
        harness.answer_last(10, page(10, Vec::new(), Vec::new()));
        harness.clear();
        harness
    }

    /// The same, but `ana` has also joined `geral` at index 20.
    pub(crate) fn joined() -> Self {
        let mut harness = Self::logged_in();
        harness.ask("join", join("geral"));
        harness.answer_last(20, in_geral());
        harness.pass(Duration::from_millis(250));
        harness.answer_last(20, page(20, Vec::new(), vec!["geral".to_owned()]));
        harness.clear();
        harness
    }

    pub(crate) fn clear(&mut self) {
        self.sent.clear();
        self.events.clear();
    }

    pub(crate) fn ask(&mut self, id: &str, ask: impl Into<Ask>) {
        self.session.ask(self.now, RequestId::from(id), ask.into(), None);
        self.drain();
    }

    pub(crate) fn last(&self) -> &Sent {
        self.sent.last().expect("something was sent")
    }

    pub(crate) fn answer_last(&mut self, index: u64, answer: Answer) {
        let call = self.last().call;
        self.answer(call, index, Ok(answer));
    }

    pub(crate) fn fail_last(&mut self, reason: Reason) {
        let (call, service) = (self.last().call, self.last().request.service());
        self.answer(call, 0, Err(Failure::new(service, reason)));
    }

    pub(crate) fn answer(&mut self, call: CallId, index: u64, answer: Result<Answer, Failure>) {
        // The chat's clock goes on while the client's machine sleeps.
        let time = WallTime::UNIX_EPOCH.plus(self.now.instant.duration_since(Instant::ZERO));
        let reply = Reply { time, clock: Lamport::new(index), index, answer };
        self.session.answered(self.now, call, reply);
        self.drain();
    }

    pub(crate) fn deliver(&mut self, record: Record, previous: u64) {
        self.session.delivered(self.now, &Arc::new(record), previous);
        self.drain();
    }

    pub(crate) fn tip(&mut self, of: ConversationName, index: u64) {
        self.tip_after(of, index, Duration::ZERO);
    }

    pub(crate) fn tip_after(&mut self, of: ConversationName, index: u64, delay: Duration) {
        let tip = Tip {
            of: ConversationTopic::public(of),
            index,
            time: WallTime::UNIX_EPOCH,
            clock: Lamport::new(index),
        };
        self.session.tip_after(self.now, &tip, delay);
        self.drain();
    }

    /// Advances the clock, and calls the session at each of its deadlines.
    pub(crate) fn pass(&mut self, span: Duration) {
        let end = self.now.instant + span;
        while let Some(next) = self.session.next_deadline().filter(|next| *next <= end) {
            self.now.instant = next.max(self.now.instant);
            self.session.elapsed(self.now);
            self.drain();
        }
        self.now.instant = end;
    }

    pub(crate) fn drain(&mut self) {
        while let Some(output) = self.session.poll() {
            match output {
                Output::Send { call, attempt, payload } => {
                    let request = Request::decode(&payload).expect("sessions send what servidores read");
                    self.sent.push(Sent { call, attempt, request });
                }
                Output::Subscribe(topic) => {
                    assert!(self.subscribed.insert(topic.of.clone()), "subscribed twice");
                    self.topics.insert(topic);
                }
                Output::Unsubscribe(topic) => {
                    assert!(
                        self.subscribed.remove(&topic.of) && self.topics.remove(&topic),
                        "never subscribed"
                    );
                }
                Output::SubscriptionLost => self.subscriptions_lost += 1,
                Output::Tell(event) => self.events.push(event),
            }
        }
    }

    /// The indexes of the messages shown so far.
    pub(crate) fn shown(&self) -> Vec<u64> {
        self.messages().map(|shown| shown.record.index).collect()
    }

    pub(crate) fn messages(&self) -> impl Iterator<Item = &Shown> {
        self.events.iter().filter_map(|event| match event {
            Event::Message(shown) => Some(shown),
            _ => None,
        })
    }

    pub(crate) fn answers(&self) -> Vec<&Answered> {
        let answered = self.events.iter().filter_map(|event| match event {
            Event::Answered(answered) => Some(answered),
            _ => None,
        });
        answered.collect()
    }

    /// The outcome of the request.
    pub(crate) fn outcome(&self, id: &str) -> &RequestOutcome {
        let answers = self.answers();
        let mut of_request = answers.iter().filter(|answered| answered.request.as_str() == id);
        let outcome = &of_request.next().expect("the request was answered").outcome;
        assert!(of_request.next().is_none(), "{id} ended twice");
        outcome
    }

    pub(crate) fn syncs(&self) -> Vec<u64> {
        let since = self.sent.iter().filter_map(|sent| match &sent.request.body {
            Body::Read(Query::Sync(Sync { since, .. })) => Some(*since),
            _ => None,
        });
        since.collect()
    }
}

fn record(index: u64, from: &str, operation: impl Into<Operation>) -> Record {
    Record {
        index,
        time: WallTime::UNIX_EPOCH,
        clock: Lamport::new(index),
        from: from.to_owned(),
        operation: operation.into(),
        request_id: None,
    }
}

pub(crate) fn in_channel(index: u64, channel: &str) -> Record {
    record(index, "bia", publish(channel, "oi"))
}

pub(crate) fn in_private(index: u64, from: &str, to: &str) -> Record {
    record(index, from, message(to, "oi"))
}

pub(crate) fn page(upto: u64, messages: Vec<Record>, channels: Vec<String>) -> Answer {
    let messages = messages.into_iter().map(|record| Message { record, previous: None }).collect();
    Answer::Sync(SyncPage {
        messages,
        more: false,
        restored: None,
        upto,
        channels: topics(channels),
        inbox: None,
    })
}

/// The public topics of these channels.
pub(crate) fn topics(channels: Vec<String>) -> Vec<ConversationTopic> {
    channels
        .into_iter()
        .map(|channel| ConversationTopic::public(ConversationName::Channel(channel)))
        .collect()
}

pub(crate) fn publish(channel: &str, text: &str) -> SendToChannel {
    SendToChannel::new(channel.into(), text.into())
}

pub(crate) fn message(to: &str, text: &str) -> SendMessage {
    SendMessage::new(to.into(), text.into())
}

pub(crate) fn join(channel: &str) -> Join {
    Join { channel: channel.into() }
}

pub(crate) fn leave(channel: &str) -> Leave {
    Leave { channel: channel.into() }
}

/// The answer to a successful write.
pub(crate) fn done() -> Answer {
    answered(OperationReply::default())
}

/// The answer to joining `geral`.
pub(crate) fn in_geral() -> Answer {
    answered(OperationReply { channel: Some("geral".to_owned()), ..OperationReply::default() })
}

/// The answer to a successful login, with a token of the given cluster.
pub(crate) fn welcome(token: &str) -> Answer {
    let token = || Some(token.to_owned());
    answered(OperationReply { session: token(), cluster: token(), ..OperationReply::default() })
}

pub(crate) fn answered(done: OperationReply) -> Answer {
    Answer::Done(Service::from(&publish("", "").into()), done)
}

pub(crate) fn service(sent: &Sent) -> Service {
    sent.request.service()
}
