use std::sync::Arc;
use std::time::Duration;

use papo_client::operation::OperationReply;
use papo_client::{Answer, Answered, Ask, Event, Reason, Refusal, RequestId, RequestOutcome, Saved};
use papo_protocol::wire::reply::Failure;

use super::{Action, ENOUGH, Workload};
use crate::Timeline;
use crate::audit::{Event as Note, Ledger, Recorder};
use crate::load::LoadSettings;
use crate::load::shared::{Counters, Shared};

/// A request of a client.
struct SentRequest {
    client: usize,
    id: RequestId,
    ask: Ask,
}

/// A workload. Every request succeeds, unless a test decides otherwise.
struct Harness {
    workload: Workload,
    shared: Arc<Shared>,
    now: Duration,
    index: u64,
}

impl Harness {
    fn new(settings: LoadSettings) -> Self {
        let shared = Arc::new(Shared::new(Timeline::start(), Recorder::new(), Counters::default()));
        let workload = Workload::new(settings, Arc::clone(&shared));
        Self { workload, shared, now: Duration::ZERO, index: 0 }
    }

    /// Returns a harness whose clients have all logged in.
    fn open() -> Self {
        let settings = LoadSettings {
            clients: 3,
            followers: 1,
            duplicate_share: 0.0,
            seed: 3,
            ..LoadSettings::default()
        };
        let mut harness = Self::new(settings);
        loop {
            let requests = harness.requests();
            if requests.is_empty() {
                break;
            }
            for request in requests {
                harness.tell(request.client, Event::Connected);
                harness.grant(request);
            }
        }
        assert!(harness.workload.clients().iter().all(super::Client::is_present));
        harness
    }

    fn requests(&mut self) -> Vec<SentRequest> {
        let ask = |action| match action {
            Action::Ask { client, id, ask } => Some(SentRequest { client, id, ask }),
            Action::Repeat { .. } => None,
        };
        self.workload.actions().into_iter().filter_map(ask).collect()
    }

    fn tell(&mut self, client: usize, event: Event) {
        self.workload.told(client, event, self.now);
    }

    fn grant(&mut self, request: SentRequest) {
        if let Ask::Login { user, .. } = &request.ask {
            self.tell(request.client, Event::LoggedIn { user: user.clone() });
        }
        self.index += 1;
        let answer = Answer::Done(request.ask.service(), OperationReply::default());
        self.end(request, RequestOutcome::Stored(answer));
    }

    fn end(&mut self, request: SentRequest, outcome: RequestOutcome) {
        let service = request.ask.service();
        let answered = Answered { request: request.id, service, seen: 0, index: self.index, outcome };
        self.tell(request.client, Event::Answered(answered));
    }

    fn give_up(&mut self, request: SentRequest) {
        let service = request.ask.service();
        self.end(request, RequestOutcome::Unknown(Failure::new(service, Reason::Unknown)));
    }

    /// Lets time pass until a client sends a message.
    fn next_message(&mut self) -> SentRequest {
        for _ in 0..1000 {
            self.now += Duration::from_millis(1);
            self.workload.elapsed(self.now);
            let mut requests = self.requests();
            requests.retain(|request| !matches!(request.ask, Ask::History { .. }));
            if let Some(request) = requests.pop() {
                assert!(requests.is_empty(), "a millisecond is too short for two");
                return request;
            }
        }
        panic!("no client sends a message");
    }

    fn complete(&mut self, client: usize, index: u64) {
        self.tell(client, Event::Progress(Saved { complete: index, ..Saved::default() }));
    }

    fn ledger(&self) -> Ledger {
        self.shared.recorder.take().expect("there is no journal")
    }
}

const PATIENCE: Duration = ENOUGH;

#[test]
fn each_user_waits_for_an_answer_before_the_next_message() {
    let mut harness = Harness::open();
    let first = harness.next_message();
    let second = harness.next_message();
    assert_ne!(first.client, second.client);
    harness.next_message();
    harness.now += Duration::from_secs(10);
    harness.workload.elapsed(harness.now);
    assert!(harness.requests().is_empty());
    let client = first.client;
    harness.grant(first);
    assert_eq!(harness.next_message().client, client);
}

#[test]
fn abandoned_requests_count_as_failed_once_and_are_retried_with_their_id() {
    let mut harness = Harness::open();
    let request = harness.next_message();
    let id = request.id.clone();
    for _ in 0..3 {
        let again = SentRequest { client: request.client, id: request.id.clone(), ask: request.ask.clone() };
        harness.give_up(again);
        let asked = harness.requests();
        assert_eq!((asked[0].id.clone(), asked[0].ask.clone()), (id.clone(), request.ask.clone()));
    }
    harness.grant(request);
    let failed: Vec<String> =
        harness.shared.take_failures().into_iter().map(|failure| failure.request_id).collect();
    assert_eq!(failed, [id.as_str()]);
}

#[test]
fn a_taken_name_is_replaced_by_another() {
    let mut harness = Harness::new(LoadSettings::default());
    let login = harness.requests().pop().expect("the first one logs in");
    let (first, client) = (login.ask.clone(), login.client);
    let taken = Failure::new(first.service(), Refusal::UserExists.into());
    harness.end(login, RequestOutcome::Refused(taken));
    let again = harness.requests().pop().expect("it tries again");
    assert_eq!(again.client, client);
    assert!(matches!(again.ask, Ask::Login { .. }) && again.ask != first);
}

#[test]
fn equal_seeds_give_the_same_messages_with_new_ids() {
    let said = |_| {
        let mut harness = Harness::open();
        let requests = [harness.next_message(), harness.next_message()];
        requests.map(|request| (request.ask, request.id))
    };
    let (one, other): (Vec<(Ask, RequestId)>, Vec<_>) = (said(1).into(), said(2).into());
    for ((ask, id), (other_ask, other_id)) in one.into_iter().zip(other) {
        assert_eq!(ask, other_ask);
        assert_ne!(id, other_id);
    }
}

#[test]
fn the_load_ends_after_all_answers_and_deliveries() {
    let mut harness = Harness::open();
    let request = harness.next_message();
    harness.workload.rest(harness.now, PATIENCE);
    harness.workload.elapsed(harness.now);
    harness.grant(request);
    for client in 0..3 {
        assert!(!harness.workload.is_resting());
        harness.complete(client, harness.index);
    }
    assert!(harness.workload.is_resting());
    let ledger = harness.ledger();
    let caught_up =
        ledger.entries().iter().filter(|entry| entry.event == Note::CaughtUp { index: harness.index });
    assert_eq!(caught_up.count(), 3);
    assert!(harness.shared.take_troubles().is_empty());
}

#[test]
fn disconnected_users_are_not_counted_as_up_to_date_at_the_end() {
    let mut harness = Harness::open();
    harness.complete(0, harness.index);
    harness.tell(2, Event::Lost);
    harness.workload.rest(harness.now, PATIENCE);
    harness.workload.elapsed(harness.now);
    assert!(!harness.workload.is_resting());
    harness.workload.elapsed(harness.now + PATIENCE);
    assert!(harness.workload.is_resting());
    let ledger = harness.ledger();
    let caught_up: Vec<&str> = ledger
        .entries()
        .iter()
        .filter(|entry| matches!(entry.event, Note::CaughtUp { .. }))
        .map(|entry| entry.client.as_str())
        .collect();
    let names: Vec<&str> = harness.workload.clients().iter().map(|client| client.name.as_str()).collect();
    assert_eq!(caught_up, names[..2], "the second had the time that was promised");
    assert!(harness.shared.take_troubles()[0].contains(names[2]));
}

#[test]
fn connected_users_with_little_time_are_not_counted_as_up_to_date_at_the_end() {
    let mut harness = Harness::open();
    harness.workload.rest(harness.now, PATIENCE / 2);
    harness.workload.elapsed(harness.now);
    harness.workload.elapsed(harness.now + PATIENCE / 2);
    assert!(harness.workload.is_resting());
    assert!(!harness.ledger().entries().iter().any(|entry| matches!(entry.event, Note::CaughtUp { .. })));
    assert!(harness.shared.take_troubles()[0].contains("too little time"));
}

#[test]
fn unanswered_requests_do_not_delay_the_end_forever() {
    let mut harness = Harness::open();
    harness.next_message();
    harness.workload.rest(harness.now, PATIENCE);
    harness.workload.elapsed(harness.now + PATIENCE);
    assert!(!harness.workload.is_resting(), "clients must still be shown what they missed");
    harness.workload.elapsed(harness.now + PATIENCE * 2);
    assert!(harness.workload.is_resting());
}
