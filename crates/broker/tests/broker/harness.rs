//! Runs a dispatcher in a test: the test plays clients and servidores, and time is a number.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_broker::dispatcher::{Action, Dispatcher, Policy, Unsent};
use papo_protocol::Operation;
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::operation::SendToChannel;
use papo_protocol::query::Users;
use papo_protocol::wire::envelope::{
    Dispatch, Ordered, ServidorHeartbeat, State, Ticket, ToBroker, ToServidor,
};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Failure, Reply};
use papo_protocol::wire::request::{Body, Request};

/// The interval between heartbeats of a servidor, in ms.
const HEARTBEAT_EVERY: u64 = 100;

/// A request as a servidor got it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sent {
    pub(crate) at: u64,
    pub(crate) to: String,
    pub(crate) dispatch: Dispatch,
    pub(crate) payload: Vec<u8>,
}

impl Sent {
    pub(crate) fn ticket(&self) -> Ticket {
        self.dispatch.ticket
    }
}

/// An answer as a client got it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Got {
    pub(crate) at: u64,
    pub(crate) client: String,
    pub(crate) payload: Vec<u8>,
}

impl Got {
    /// Returns the error in the answer.
    pub(crate) fn failure(&self) -> Failure {
        Reply::decode(&self.payload).expect("a reply").answer.expect_err("a failure")
    }
}

pub(crate) struct Harness {
    pub(crate) dispatcher: Dispatcher,
    pub(crate) now: u64,
    /// Servidores that send heartbeats as time passes, with their next one.
    playing: BTreeMap<String, (State, u64)>,
    /// The last heartbeat of each servidor, and its time.
    said: BTreeMap<String, (State, u64)>,
    sent: Vec<Sent>,
    got: Vec<Got>,
    welcomes: Vec<(String, u64)>,
    /// Links on which sending fails.
    pub(crate) broken: BTreeMap<String, Unsent>,
    /// Clients that are read more slowly.
    pub(crate) paused: Vec<String>,
    coordinator: String,
}

impl Harness {
    pub(crate) fn new(policy: Policy) -> Self {
        Self {
            dispatcher: Dispatcher::new(policy, 77),
            now: 0,
            playing: BTreeMap::new(),
            said: BTreeMap::new(),
            sent: Vec::new(),
            got: Vec::new(),
            welcomes: Vec::new(),
            broken: BTreeMap::new(),
            paused: Vec::new(),
            coordinator: String::new(),
        }
    }

    /// Creates a harness with servidores that serve.
    pub(crate) fn with(servidores: &[&str]) -> Self {
        let mut harness = Self::new(Policy::default());
        servidores.iter().for_each(|servidor| harness.play(servidor, State::Serving));
        harness
    }

    pub(crate) fn ask(&mut self, client: &str, payload: &[u8]) {
        self.client(&[client.as_bytes(), b"", payload]);
    }

    pub(crate) fn client(&mut self, frames: &[&[u8]]) {
        self.dispatcher.client(self.clocks(), frames.iter().map(|frame| frame.to_vec()).collect());
        self.collect();
    }

    /// Sends frames from a client that are most probably no request.
    pub(crate) fn garble_client(&mut self, mut frames: Vec<Vec<u8>>) {
        frames.insert(0, b"garbage".to_vec());
        self.dispatcher.client(self.clocks(), frames);
        self.collect();
    }

    /// Makes a servidor send this heartbeat, now and every 100 ms.
    pub(crate) fn play(&mut self, servidor: &str, state: State) {
        self.playing.insert(servidor.to_owned(), (state, self.now + HEARTBEAT_EVERY));
        self.heartbeat(servidor, state, 1);
    }

    /// Makes a servidor the coordinator, which it announces at once.
    pub(crate) fn elect(&mut self, servidor: &str) {
        self.coordinator = servidor.to_owned();
        for name in self.playing.keys().cloned().collect::<Vec<_>>() {
            self.heartbeat(&name, self.playing[&name].0, 1);
        }
    }

    /// Silences a servidor.
    pub(crate) fn mute(&mut self, servidor: &str) {
        self.playing.remove(servidor);
    }

    pub(crate) fn heartbeat(&mut self, servidor: &str, state: State, incarnation: u64) {
        self.said.insert(servidor.to_owned(), (state, self.now));
        let coordinates = self.coordinator == servidor;
        let heartbeat =
            ServidorHeartbeat { state, coordinates, incarnation, index: 0, name: servidor.to_owned() };
        self.servidor(servidor, ToBroker::Heartbeat(heartbeat));
    }

    pub(crate) fn answer(&mut self, sent: &Sent, index: u64, payload: &[u8]) {
        self.answer_from(&sent.to, sent.ticket(), index, payload);
    }

    pub(crate) fn answer_from(&mut self, servidor: &str, ticket: Ticket, index: u64, payload: &[u8]) {
        self.servidor(servidor, ToBroker::Answer { ticket, index, payload: payload.to_vec() });
    }

    pub(crate) fn elsewhere(&mut self, sent: &Sent, ordered: Ordered) {
        self.servidor(&sent.to, ToBroker::Elsewhere { ticket: sent.ticket(), ordered });
    }

    fn servidor(&mut self, servidor: &str, said: ToBroker) {
        let mut frames = vec![servidor.as_bytes().to_vec()];
        frames.extend(said.encode());
        self.servidor_frames(frames);
    }

    pub(crate) fn servidor_frames(&mut self, frames: Vec<Vec<u8>>) {
        self.dispatcher.servidor(self.clocks(), frames);
        self.collect();
    }

    /// Lets time pass. Heartbeats are sent, and the dispatcher is ticked when it needs to be.
    pub(crate) fn pass(&mut self, millis: u64) {
        let end = self.now + millis;
        loop {
            let heartbeat = self.playing.values().map(|(_, next)| *next).min();
            let wake = self.dispatcher.wake_at().map(|at| at.as_nanos().div_ceil(1_000_000));
            let next = [heartbeat, wake].into_iter().flatten().min().unwrap_or(end).max(self.now);
            if next > end {
                break;
            }
            self.now = next;
            self.send_heartbeats();
            self.tick();
            if next == end && self.dispatcher.wake_at().is_none_or(|at| at > self.clocks().instant) {
                break;
            }
        }
        self.now = end;
        self.tick();
    }

    /// Lets time pass while the dispatcher's process is paused. Heartbeats gather in its sockets meanwhile.
    pub(crate) fn stand_still(&mut self, millis: u64) {
        self.now += millis;
        for (_, next) in self.playing.values_mut() {
            *next = self.now + HEARTBEAT_EVERY;
        }
    }

    pub(crate) fn tick(&mut self) {
        self.dispatcher.tick(self.clocks());
        self.collect();
    }

    fn send_heartbeats(&mut self) {
        let now = self.now;
        let due = self.playing.iter_mut().filter(|(_, (_, next))| *next <= now);
        let due: Vec<_> = due
            .map(|(servidor, (state, next))| {
                *next = now + HEARTBEAT_EVERY;
                (servidor.clone(), *state)
            })
            .collect();
        for (servidor, state) in due {
            self.heartbeat(&servidor, state, 1);
        }
    }

    /// Returns the requests that servidores got since the last call.
    pub(crate) fn sent(&mut self) -> Vec<Sent> {
        std::mem::take(&mut self.sent)
    }

    /// Returns the only request that a servidor got since the last call.
    pub(crate) fn only_sent(&mut self) -> Sent {
        let sent = self.sent();
        let [one] = &sent[..] else { panic!("not exactly one request was sent: {sent:?}") };
        one.clone()
    }

    /// Returns the answers that clients got since the last call.
    pub(crate) fn got(&mut self) -> Vec<Got> {
        std::mem::take(&mut self.got)
    }

    /// Returns the only answer that a client got since the last call.
    pub(crate) fn only_got(&mut self) -> Got {
        let got = self.got();
        let [one] = &got[..] else { panic!("not exactly one answer was given: {got:?}") };
        one.clone()
    }

    pub(crate) fn welcomes(&mut self) -> Vec<(String, u64)> {
        std::mem::take(&mut self.welcomes)
    }

    pub(crate) fn clocks(&self) -> Now {
        Now {
            instant: Instant::ZERO + Duration::from_millis(self.now),
            wall: WallTime::UNIX_EPOCH.plus(Duration::from_millis(1_700_000_000_000 + self.now)),
        }
    }

    pub(crate) fn collect(&mut self) {
        while let Some(action) = self.dispatcher.poll() {
            match action {
                Action::Pause { connection } => self.paused.push(text(&connection)),
                Action::Answer { frames, .. } => {
                    let (client, payload) = (&frames[0], &frames[frames.len() - 1]);
                    // Garbage is answered with the same routing frames.
                    let delimited = frames.len() == 3 && frames[1].is_empty();
                    assert!(delimited || client == b"garbage", "a REQ client cannot read this: {frames:?}");
                    self.got.push(Got { at: self.now, client: text(client), payload: payload.clone() });
                }
                Action::Send { frames, ticket } => self.deliver(frames, ticket),
            }
        }
    }

    fn deliver(&mut self, frames: Vec<Vec<u8>>, ticket: Option<Ticket>) {
        let mut frames = frames.into_iter();
        let to = text(&frames.next().expect("a servidor"));
        if let Some(why) = self.broken.get(&to) {
            return self.dispatcher.unsent(self.clocks(), ticket, *why);
        }
        match ToServidor::decode(frames).expect("an envelope") {
            ToServidor::Dispatch { dispatch, payload } => {
                assert_eq!(ticket, Some(dispatch.ticket));
                let (state, heard) = self.said[&to];
                let can_answer = [State::Serving, State::ReadOnly].contains(&state);
                assert!(can_answer, "{to} does not serve");
                assert!(self.now - heard < 400, "{to} has been silent for {} ms", self.now - heard);
                self.sent.push(Sent { at: self.now, to, dispatch, payload });
            }
            ToServidor::Welcome { incarnation } => self.welcomes.push((to, incarnation)),
        }
    }
}

/// The payload of a write.
pub(crate) fn publish(message: &str) -> Vec<u8> {
    let operation = SendToChannel::new("geral".into(), message.into());
    Request { author: names::refer("ana").ok(), ..Request::new(Operation::from(operation).into()) }.encode()
}

/// The payload of a read.
pub(crate) fn users() -> Vec<u8> {
    Request::new(Body::read(Users {})).encode()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).expect("names on the harness are text")
}
