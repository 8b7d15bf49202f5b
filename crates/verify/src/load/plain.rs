//! Requests outside of any session, as clients of the old system send them, except that these have ids. There is one REQ socket
//! for each broker.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::Receiver;
use std::thread;
use std::time::{Duration, Instant};

use papo_client::RequestId;
use papo_client::operation::{Login, SendToChannel};
use papo_transport::{HostPort, OpenError, ZmqContext};

use super::shared::Shared;
use super::{Bot, LoadSettings, words};
use crate::ask::Asker;
use crate::audit::{Act, Event as Note};
use crate::notes;

/// A broker answers everything within 5 s, if only with an error.
pub(super) const ANSWER: Duration = Duration::from_secs(6);
/// The pause before a retry after an error, as a person would make it.
pub(super) const BREATH: Duration = Duration::from_millis(200);
/// The prefix of plain clients' names.
const PREFIX: &str = "antigo";
/// The name in the ledger of the client that repeats requests. The author's session does not see the answers to these.
const REPEATER: &str = "the same again";

/// Sends requests to one broker at a time, and records the results. There is at least one broker.
struct Attempts {
    brokers: Vec<Asker>,
    shared: Arc<Shared>,
}

impl Attempts {
    fn new(context: &ZmqContext, brokers: &[HostPort], shared: Arc<Shared>) -> Result<Self, OpenError> {
        let brokers: Result<_, _> = brokers.iter().map(|at| Asker::new(context, at.clone())).collect();
        Ok(Self { brokers: brokers?, shared })
    }

    /// Sends a request once, and records it under the name `client`.
    fn attempt(&mut self, client: &str, id: &str, act: &Act, session: Option<String>) -> Note {
        let note =
            notes::attempt(&self.shared.recorder, &mut self.brokers[0], client, id, act, session, ANSWER);
        if matches!(&note, Note::Unknown { reason, .. } if reason == notes::NO_ANSWER) {
            self.change_broker();
        }
        note
    }

    fn change_broker(&mut self) {
        self.brokers.rotate_left(1);
    }
}

/// Starts a thread that sends requests a second time under the same id, each through the next broker, as a client does whose
/// broker is slow.
pub(super) fn repeat(
    context: &ZmqContext,
    brokers: &[HostPort],
    shared: &Arc<Shared>,
    requests: Receiver<(RequestId, Act, Option<String>)>,
) -> Result<(), super::LoadError> {
    let mut attempts = Attempts::new(context, brokers, Arc::clone(shared))?;
    let repeat = move || {
        for (id, act, session) in requests {
            attempts.change_broker();
            if let Note::Acknowledged { .. } = attempts.attempt(REPEATER, id.as_str(), &act, session) {
                attempts.shared.counters.repeated.inc();
            }
            attempts.shared.repeat_ended();
        }
    };
    thread::Builder::new().name("repeater".to_owned()).spawn(repeat)?;
    Ok(())
}

/// A client that behaves like those of the old system.
pub(super) struct Plain {
    name: String,
    /// The token, if it is a bot. Otherwise it registers its name, and has no session.
    session: Option<String>,
    attempts: Attempts,
    settings: LoadSettings,
    rng: fastrand::Rng,
}

impl Plain {
    pub(super) fn new(
        number: usize,
        context: &ZmqContext,
        brokers: &[HostPort],
        settings: &LoadSettings,
        shared: Arc<Shared>,
    ) -> Result<Self, OpenError> {
        let mut rng = words::rng(!settings.seed, number);
        let bot = settings.bots.as_ref().map(|bots| &bots.plain[number]);
        let name = bot.map_or_else(|| words::name(PREFIX, &mut rng), |bot| bot.name.clone());
        let attempts = Attempts::new(context, brokers, shared)?;
        Ok(Self { name, session: bot.map(Bot::session), attempts, settings: settings.clone(), rng })
    }

    /// Talks until the load stops, and then until the last request is settled or given up.
    pub(super) fn talk(mut self) {
        while !self.shared().has_channels() {
            if self.shared().stop.load(Ordering::Relaxed) {
                return;
            }
            thread::sleep(BREATH);
        }
        while self.session.is_none()
            && let Note::Refused { .. } = self.settle(&Act::new(&self.name, Login::default()))
        {
            self.name = words::name(PREFIX, &mut self.rng);
        }
        let mut number = 0;
        while !self.shared().stop.load(Ordering::Relaxed) {
            let next = Instant::now() + self.settings.period();
            number += 1;
            let message = words::message(&self.name, number, &mut self.rng).into();
            let channels = &self.settings.channels;
            let channel = channels[self.rng.usize(..channels.len())].as_str().into();
            if let Note::Acknowledged { .. } =
                self.settle(&Act::new(&self.name, SendToChannel::new(channel, message)))
            {
                self.shared().counters.acknowledged.inc();
            }
            thread::sleep(next.saturating_duration_since(Instant::now()));
        }
    }

    /// Retries a request under one id until the answer is final or the load gives up.
    fn settle(&mut self, act: &Act) -> Note {
        let id = RequestId::random();
        let began = Instant::now();
        let mut failed = !act.is_said();
        loop {
            let note = self.attempts.attempt(&self.name, id.as_str(), act, self.session.clone());
            let (Note::Refused { reason, .. }
            | Note::TurnedAway { reason, .. }
            | Note::Unknown { reason, .. }) = &note
            else {
                return note;
            };
            let is_silence = reason == notes::NO_ANSWER;
            if !failed && (!is_silence || began.elapsed() >= self.settings.deadline) {
                self.shared().failed(id.as_str(), reason);
                failed = true;
            }
            if matches!(note, Note::Refused { .. }) || self.shared().give_up.load(Ordering::Relaxed) {
                return note;
            }
            if !is_silence {
                thread::sleep(BREATH);
            }
        }
    }

    fn shared(&self) -> &Shared {
        &self.attempts.shared
    }
}
