//! Properties of the dispatcher that hold for any order of events.

use std::collections::{BTreeMap, BTreeSet};

use papo_broker::dispatcher::{Policy, Unsent};
use papo_protocol::query::Users;
use papo_protocol::wire::envelope::{Ordered, State};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Request};
use proptest::collection::vec;
use proptest::prelude::*;

use crate::harness::{Got, Harness, Sent, publish};

const SERVIDORES: [&str; 3] = ["um", "dois", "tres"];

#[derive(Clone, Debug)]
enum Step {
    Ask { client: u8, write: bool },
    Play { servidor: usize, state: State },
    Mute { servidor: usize },
    Restart { servidor: usize, incarnation: u64 },
    Break { servidor: usize, why: Unsent },
    Mend { servidor: usize },
    Answer { nth: usize },
    Elsewhere { nth: usize, ordered: Ordered },
    Pass { millis: u64 },
    ClientGarbage { frames: Vec<Vec<u8>> },
    ServidorGarbage { servidor: usize, frames: Vec<Vec<u8>> },
}

fn step() -> impl Strategy<Value = Step> {
    let servidor = 0..SERVIDORES.len();
    let state =
        prop_oneof![3 => Just(State::Serving), 1 => Just(State::Draining), 1 => Just(State::Unavailable)];
    let ordered = prop_oneof![3 => Just(Ordered::No), 1 => Just(Ordered::Unknown)];
    let why = prop_oneof![Just(Unsent::Gone), Just(Unsent::Full)];
    let garbage = vec(vec(any::<u8>(), 0..6), 0..4);
    prop_oneof![
        6 => (0..4u8, any::<bool>()).prop_map(|(client, write)| Step::Ask { client, write }),
        4 => (servidor.clone(), state).prop_map(|(servidor, state)| Step::Play { servidor, state }),
        1 => servidor.clone().prop_map(|servidor| Step::Mute { servidor }),
        1 => (servidor.clone(), 2..9u64)
            .prop_map(|(servidor, incarnation)| Step::Restart { servidor, incarnation }),
        1 => (servidor.clone(), why).prop_map(|(servidor, why)| Step::Break { servidor, why }),
        2 => servidor.clone().prop_map(|servidor| Step::Mend { servidor }),
        4 => any::<usize>().prop_map(|nth| Step::Answer { nth }),
        4 => (any::<usize>(), ordered).prop_map(|(nth, ordered)| Step::Elsewhere { nth, ordered }),
        4 => (1..900u64).prop_map(|millis| Step::Pass { millis }),
        1 => garbage.clone().prop_map(|frames| Step::ClientGarbage { frames }),
        1 => (servidor, garbage).prop_map(|(servidor, frames)| Step::ServidorGarbage { servidor, frames }),
    ]
}

/// What has happened to a request.
struct TrackedRequest {
    number: usize,
    client: String,
    at: u64,
    write: bool,
    /// For each try, whether it was certainly not forwarded.
    tries: BTreeMap<u64, bool>,
    answers: usize,
    sent_to: BTreeSet<String>,
}

/// Checks everything that happens on the harness.
struct Witness {
    harness: Harness,
    asked: BTreeMap<Vec<u8>, TrackedRequest>,
    sent: Vec<Sent>,
}

impl Witness {
    fn new(policy: Policy) -> Self {
        Self { harness: Harness::new(policy), asked: BTreeMap::new(), sent: Vec::new() }
    }

    fn play(&mut self, step: Step) {
        match step {
            Step::Ask { client, write } => self.ask(client, write),
            Step::Play { servidor, state } => self.harness.play(SERVIDORES[servidor], state),
            Step::Mute { servidor } => self.harness.mute(SERVIDORES[servidor]),
            Step::Restart { servidor, incarnation } => {
                self.harness.heartbeat(SERVIDORES[servidor], State::Serving, incarnation);
            }
            Step::Break { servidor, why } => {
                self.harness.broken.insert(SERVIDORES[servidor].to_owned(), why);
            }
            Step::Mend { servidor } => {
                self.harness.broken.remove(SERVIDORES[servidor]);
            }
            Step::Answer { nth } if !self.sent.is_empty() => {
                let sent = self.sent[nth % self.sent.len()].clone();
                self.harness.answer(&sent, 1, &sent.payload);
            }
            Step::Elsewhere { nth, ordered } if !self.sent.is_empty() => {
                let sent = self.sent[nth % self.sent.len()].clone();
                // Only the first refusal of a try counts.
                let asked = self.asked.get_mut(&sent.payload).expect("only what was asked is sent");
                if asked.answers == 0 && ordered == Ordered::No {
                    asked.tries.insert(sent.ticket(), true);
                }
                self.sent.retain(|other| other.ticket() != sent.ticket());
                self.harness.elsewhere(&sent, ordered);
            }
            Step::Answer { .. } | Step::Elsewhere { .. } => {}
            Step::Pass { millis } => self.harness.pass(millis),
            Step::ClientGarbage { frames } => self.harness.garble_client(frames),
            Step::ServidorGarbage { servidor, mut frames } => {
                frames.insert(0, SERVIDORES[servidor].as_bytes().to_vec());
                self.harness.servidor_frames(frames);
            }
        }
        self.look();
    }

    fn ask(&mut self, client: u8, write: bool) {
        let number = self.asked.len();
        let payload = if write {
            publish(&number.to_string())
        } else {
            Request { request_id: Some(number.to_string()), ..Request::new(Body::read(Users {})) }.encode()
        };
        let client = format!("client-{client}");
        let (tries, at) = (BTreeMap::new(), self.harness.now);
        let asked = TrackedRequest {
            number,
            client: client.clone(),
            at,
            write,
            tries,
            answers: 0,
            sent_to: BTreeSet::new(),
        };
        self.asked.insert(payload.clone(), asked);
        self.harness.ask(&client, &payload);
    }

    fn look(&mut self) {
        for sent in self.harness.sent() {
            // Some garbage looks like a request.
            let Some(asked) = self.asked.get_mut(&sent.payload) else { continue };
            assert_eq!(asked.answers, 0, "what has been answered is not sent");
            assert!(sent.at < asked.at + 5000, "what is over is not sent");
            asked.tries.insert(sent.ticket(), false);
            asked.sent_to.insert(sent.to.clone());
            if asked.write {
                let (client, number) = (asked.client.clone(), asked.number);
                self.follows_earlier_ones(&client, number, &sent);
            }
            self.sent.push(sent);
        }
        for got in self.harness.got() {
            self.judge(&got);
        }
    }

    /// Servidores order writes in the order in which they get them. So whichever servidor gets a write must have the earlier
    /// unanswered ones of the same connection.
    fn follows_earlier_ones(&self, client: &str, number: usize, sent: &Sent) {
        let earlier = self.asked.iter().filter(|(_, asked)| {
            let open = asked.answers == 0 && sent.at < asked.at + 5000;
            open && asked.write && asked.number < number && asked.client == client
        });
        for (payload, asked) in earlier {
            let to = &sent.to;
            assert!(
                asked.sent_to.contains(to),
                "{to} was sent {number} of {client}, and not {payload:?} before it"
            );
        }
    }

    fn judge(&mut self, got: &Got) {
        if let Some(asked) = self.asked.get_mut(&got.payload) {
            // The servidores of this harness answer with the request's payload.
            assert_eq!(got.client, asked.client, "the answer went to somebody else");
            asked.answers += 1;
            assert_eq!(asked.answers, 1, "a second answer");
            assert!(got.at <= asked.at + 5000, "an answer after the deadline");
            return;
        }
        if got.client == "garbage" {
            return;
        }
        let reason = got.failure().reason;
        // An error does not contain the request. It belongs to a request of that client that is due, if there is one.
        let due = self.asked.values_mut().find(|asked| {
            asked.client == got.client
                && asked.answers == 0
                && asked.at + 5000 == got.at
                && asked.expected_failure() == reason
        });
        let asked =
            due.unwrap_or_else(|| panic!("{reason:?} for {} at {} out of the blue", got.client, got.at));
        asked.answers += 1;
    }
}

impl TrackedRequest {
    fn expected_failure(&self) -> Reason {
        match self.write {
            true if self.tries.values().all(|certain| *certain) => Reason::NotOrdered,
            true => Reason::Unknown,
            false => Reason::Unavailable,
        }
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(400))]

    /// Every request gets exactly one answer, at its deadline at the latest. The answer is `Unknown` exactly if the request may
    /// have been ordered. Nothing is sent to servidores that are silent, draining or withdrawn (the harness checks that), and
    /// nothing is left over.
    #[test]
    fn every_request_gets_one_answer_in_time_and_only_live_servidores_get_requests(steps in vec(step(), 1..120)) {
        let mut witness = Witness::new(Policy::default());
        for step in steps {
            witness.play(step);
        }
        witness.play(Step::Pass { millis: 5000 });
        for (payload, asked) in &witness.asked {
            prop_assert_eq!(asked.answers, 1, "{:?} of {} at {}", payload, &asked.client, asked.at);
        }
        let gauges = witness.harness.dispatcher.gauges();
        prop_assert!(witness.harness.dispatcher.is_idle());
        prop_assert_eq!((gauges.open, gauges.waiting, gauges.bytes, gauges.in_flight), (0, 0, 0, 0));
    }

    /// The same with hardly any room. Requests beyond it are refused at once.
    #[test]
    fn every_request_gets_one_answer_even_with_tiny_queues(steps in vec(step(), 1..120)) {
        let policy = Policy { most_in_flight: 1, most_waiting: 1, ..Policy::default() };
        let mut harness = Harness::new(policy);
        let mut asked = 0;
        let mut answered = 0;
        for step in steps {
            match step {
                Step::Ask { client, .. } => {
                    asked += 1;
                    harness.ask(&format!("client-{client}"), &publish("oi"));
                }
                Step::Play { servidor, state } => harness.play(SERVIDORES[servidor], state),
                Step::Mute { servidor } => harness.mute(SERVIDORES[servidor]),
                Step::Pass { millis } => harness.pass(millis),
                Step::Elsewhere { ordered, .. } => {
                    if let Some(sent) = harness.sent().first() {
                        harness.elsewhere(sent, ordered);
                    }
                }
                Step::Answer { .. } => {
                    if let Some(sent) = harness.sent().last() {
                        harness.answer(sent, 1, b"ok");
                    }
                }
                _ => {}
            }
            let gauges = harness.dispatcher.gauges();
            prop_assert!(gauges.in_flight <= gauges.serving + gauges.draining, "{:?}", gauges);
            answered += harness.got().len();
        }
        harness.pass(5000);
        answered += harness.got().len();
        prop_assert_eq!(asked, answered);
        prop_assert!(harness.dispatcher.is_idle());
    }
}
