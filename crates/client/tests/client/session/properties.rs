//! On any network, each message is shown once, in order, with none missing; each request takes effect once; and `seen`
//! never decreases.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_client::session::Session;
use papo_client::{Ask, Event, RequestOutcome, SessionOptions};
use papo_protocol::clock::Instant;
use papo_protocol::wire::publication::Tip;
use papo_protocol::wire::request::Request;
use papo_protocol::{ConversationName, ConversationTopic};
use proptest::prelude::*;

use crate::session::harness::{Harness, Sent, join, leave, message, publish};
use crate::session::model::{Chat, Packet, USER};

const CHANNELS: [&str; 3] = ["geral", "ger", "outro"];

#[derive(Clone, Debug)]
enum Step {
    /// Another user writes to a channel, or to the user.
    Others(Option<usize>),
    /// The user writes to a channel, or to another user.
    Own(Option<usize>),
    Join(usize),
    Leave(usize),
    /// The tips of all topics are published. The network may lose some.
    Tips,
    Pass(u64),
    /// From now on everything is lost, or no longer.
    Cut(bool),
    /// The client's process ends, and a new one resumes the session.
    Restart,
}

fn step() -> impl Strategy<Value = Step> {
    let place = || prop_oneof![4 => (0..CHANNELS.len()).prop_map(Some), 1 => Just(None)];
    prop_oneof![
        8 => place().prop_map(Step::Others),
        4 => place().prop_map(Step::Own),
        2 => (0..CHANNELS.len()).prop_map(Step::Join),
        1 => (0..CHANNELS.len()).prop_map(Step::Leave),
        2 => Just(Step::Tips),
        6 => (0..4000u64).prop_map(Step::Pass),
        1 => any::<bool>().prop_map(Step::Cut),
        1 => Just(Step::Restart),
    ]
}

/// The quality of the network, in percent and milliseconds.
#[derive(Clone, Copy, Debug)]
struct Weather {
    loss: u32,
    repeat: u32,
    delay: u64,
    lag: u64,
}

fn weather() -> impl Strategy<Value = Weather> {
    (0..60u32, 0..30u32, 1..1500u64, 0..6u64).prop_map(|(loss, repeat, delay, lag)| Weather {
        loss,
        repeat,
        delay,
        lag,
    })
}

struct World {
    harness: Harness,
    chat: Chat,
    weather: Weather,
    cut: bool,
    chance: fastrand::Rng,
    flying: BTreeMap<(Instant, u64), Packet>,
    launched: u64,
    asked: u64,
    /// All attempts of each request, which must be identical.
    attempts: BTreeMap<String, Request>,
    /// The number of events checked so far.
    heard: usize,
    owed: BTreeMap<ConversationName, Owed>,
    shown: BTreeSet<u64>,
    seen: u64,
}

/// What the session must show of a topic.
#[derive(Default)]
struct Owed {
    /// The starts of the intervals in which it was followed, with their ends if they have ended.
    intervals: Vec<(u64, Option<u64>)>,
    last: u64,
}

impl World {
    fn new(weather: Weather, seed: u64) -> Self {
        let mut world = Self {
            harness: Harness::new(),
            chat: Chat::default(),
            weather,
            cut: false,
            chance: fastrand::Rng::with_seed(seed),
            flying: BTreeMap::new(),
            launched: 0,
            asked: 0,
            attempts: BTreeMap::new(),
            heard: 0,
            owed: BTreeMap::new(),
            shown: BTreeSet::new(),
            seen: 0,
        };
        // The log has entries before the user arrives.
        for channel in CHANNELS {
            world.chat.say("bia", ConversationName::Channel(channel.to_owned()));
        }
        world.owed.entry(ConversationName::User(USER.to_owned())).or_default().intervals.push((0, None));
        world.log_in();
        world
    }

    fn log_in(&mut self) {
        let saved = self.harness.session.saved();
        let options = SessionOptions::default();
        self.harness.session = Session::new(options);
        self.harness.subscribed.clear();
        self.flying.retain(|_, packet| !matches!(packet, Packet::Answer(..)));
        self.seen = 0;
        let id = self.next_id();
        let ask =
            Ask::Login { invitation: None, user: USER.to_owned(), saved, password: None, register: true };
        self.harness.session.ask(
            self.harness.now,
            id.as_str().into(),
            ask,
            Some(Duration::from_secs(100_000)),
        );
        self.harness.drain();
        self.attend();
    }

    fn next_id(&mut self) -> String {
        self.asked += 1;
        format!("request-{}", self.asked)
    }

    fn take(&mut self, step: &Step) {
        let place = |place: &Option<usize>, user: &str| match place {
            Some(number) => ConversationName::Channel(CHANNELS[*number].to_owned()),
            None => ConversationName::User(user.to_owned()),
        };
        match step {
            Step::Others(to) => {
                let (record, previous) = self.chat.say("bia", place(to, USER));
                self.launch(&Packet::Delivery(record, previous));
            }
            Step::Own(Some(channel)) => self.ask(publish(CHANNELS[*channel], "oi")),
            Step::Own(None) => self.ask(message("bia", "oi")),
            Step::Join(channel) => self.ask(join(CHANNELS[*channel])),
            Step::Leave(channel) => self.ask(leave(CHANNELS[*channel])),
            Step::Tips => self.tips(),
            Step::Pass(millis) => self.pass(Duration::from_millis(*millis)),
            Step::Cut(cut) => self.cut = *cut,
            Step::Restart if self.harness.session.saved().is_some() => self.log_in(),
            Step::Restart => {}
        }
    }

    fn ask(&mut self, ask: impl Into<Ask>) {
        if self.harness.session.saved().is_none() {
            return;
        }
        let id = self.next_id();
        self.harness.ask(&id, ask);
        self.attend();
    }

    fn tips(&mut self) {
        let mut last = BTreeMap::new();
        for (to, record) in self.chat.seen() {
            last.insert(to, record.index);
        }
        for (topic, index) in last {
            self.launch(&Packet::Tip(topic, index));
        }
    }

    fn lost(&mut self) -> bool {
        self.cut || self.chance.u32(0..100) < self.weather.loss
    }

    fn launch(&mut self, packet: &Packet) {
        let copies = 1 + u32::from(self.chance.u32(0..100) < self.weather.repeat);
        for _ in 0..copies {
            if self.lost() {
                continue;
            }
            let at = self.harness.now.instant + Duration::from_millis(self.chance.u64(0..self.weather.delay));
            self.launched += 1;
            self.flying.insert((at, self.launched), packet.clone());
        }
    }

    /// Answers what the session has sent, and checks its new events.
    fn attend(&mut self) {
        loop {
            self.check();
            let sent = std::mem::take(&mut self.harness.sent);
            if sent.is_empty() {
                return;
            }
            for Sent { call, request, .. } in sent {
                if let Some(id) = &request.request_id {
                    let first = self.attempts.entry(id.clone()).or_insert_with(|| request.clone());
                    assert_eq!(*first, request, "a retry is the same request");
                }
                if self.lost() {
                    continue;
                }
                let lag = self.chance.u64(0..=self.weather.lag);
                let (reply, published) = self.chat.serve(&request, lag);
                self.launch(&Packet::Answer(call, reply));
                if let Some((record, previous)) = published {
                    self.launch(&Packet::Delivery(record, previous));
                }
            }
        }
    }

    fn pass(&mut self, span: Duration) {
        let end = self.harness.now.instant + span;
        loop {
            let timer = self.harness.session.next_deadline();
            let arrival = self.flying.first_key_value().map(|((at, _), _)| *at);
            let next = [timer, arrival].into_iter().flatten().min().filter(|next| *next <= end);
            let Some(next) = next else { break };
            self.harness.now.instant = self.harness.now.instant.max(next);
            if arrival == Some(next) {
                let (_, packet) = self.flying.pop_first().expect("it was looked at");
                self.arrive(packet);
            } else {
                self.harness.session.elapsed(self.harness.now);
            }
            self.harness.drain();
            self.attend();
        }
        self.harness.now.instant = end;
    }

    fn arrive(&mut self, packet: Packet) {
        let Harness { session, now, subscribed, .. } = &mut self.harness;
        match packet {
            Packet::Answer(call, reply) => session.answered(*now, call, reply),
            Packet::Delivery(record, previous)
                if record.conversation().is_some_and(|to| subscribed.contains(&to)) =>
            {
                session.delivered(*now, &record, previous);
            }
            Packet::Tip(of, index) if subscribed.contains(&of) => {
                let tip = Tip {
                    of: ConversationTopic::public(of),
                    index,
                    time: now.wall,
                    clock: Default::default(),
                };
                session.tip(*now, &tip);
            }
            Packet::Delivery(..) | Packet::Tip(..) => {}
        }
    }

    fn check(&mut self) {
        assert!(self.harness.session.seen() >= self.seen, "seen goes back");
        self.seen = self.harness.session.seen();
        for event in &self.harness.events[self.heard..] {
            match event {
                Event::Following { channel, after } => {
                    let owed = self.owed.entry(ConversationName::Channel(channel.clone())).or_default();
                    match owed.intervals.last_mut() {
                        // After a restart, the followed channels are reported again.
                        Some((_, end @ None)) => *end = None,
                        _ => owed.intervals.push((*after, None)),
                    }
                }
                Event::Unfollowed { channel, upto } => {
                    let owed = self.owed.entry(ConversationName::Channel(channel.clone())).or_default();
                    if let Some((_, end)) = owed.intervals.last_mut() {
                        *end = Some(*upto);
                    }
                }
                Event::Message(shown) => {
                    let record = &shown.record;
                    assert!(self.shown.insert(record.index), "{} is shown twice", record.index);
                    let owed = self.owed.entry(shown.to.clone()).or_default();
                    assert!(record.index > owed.last, "{} comes after {}", record.index, owed.last);
                    owed.last = record.index;
                    let own = record.request_id.as_ref().is_some_and(|id| self.attempts.contains_key(id));
                    assert!(shown.own.is_none() || own, "taken for the user's own");
                }
                Event::Answered(answered) => match &answered.outcome {
                    RequestOutcome::Refused(failure) => panic!("refused: {failure}"),
                    RequestOutcome::Stored(_) if answered.service.is_write() => {
                        assert_eq!(self.chat.effects(answered.request.as_str()), 1);
                    }
                    _ => {}
                },
                Event::Restored { .. } => panic!("nothing was restored"),
                Event::SessionRejected(failure) => panic!("session rejected: {failure}"),
                _ => {}
            }
        }
        self.heard = self.harness.events.len();
    }

    fn check_nothing_is_missing(&self) {
        for (to, record) in self.chat.seen() {
            let Some(owed) = self.owed.get(&to) else { continue };
            let is_owed = owed
                .intervals
                .iter()
                .any(|(after, upto)| record.index > *after && upto.is_none_or(|upto| record.index <= upto));
            assert!(!is_owed || self.shown.contains(&record.index), "{record:?} was never shown");
        }
        for id in self.attempts.keys() {
            assert!(self.chat.effects(id) <= 1, "{id} took effect twice");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(ProptestConfig::default().cases.max(300)))]

    #[test]
    fn everything_is_shown_once_in_order_despite_network_faults(
        steps in prop::collection::vec(step(), 1..80),
        weather in weather(),
        seed in any::<u64>(),
    ) {
        let mut world = World::new(weather, seed);
        for step in &steps {
            world.take(step);
        }
        world.cut = false;
        world.weather = Weather { loss: 0, repeat: 0, delay: 5, lag: 0 };
        world.pass(Duration::from_secs(60));
        world.check_nothing_is_missing();
    }
}
