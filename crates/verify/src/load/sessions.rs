//! Runs a [`Workload`] on a thread, and connects it to the client library.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender, TryRecvError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use papo_client::{Client, ClientSettings, Events, Handle, RequestId, SessionId, SessionOptions, Timing};
use papo_transport::ZmqContext;

use super::shared::{Counters, Shared};
use super::workload::{Action, Conversation, HistoryRead, Workload};
use super::{LoadError, LoadSettings, plain};
use crate::Timeline;
use crate::audit::{Act, HistoryDump, JournalError, Ledger, Record, Recorder, Topic};

/// The longest sleep of the loop, which also checks for commands.
const NAP: Duration = Duration::from_millis(20);
/// The pause before a failed read of a history is retried.
const BREATH: Duration = Duration::from_millis(200);
/// Up to this number, sessions check for missed messages as often as a person's does. If there are more, they check less often.
const FEW: usize = 50;

/// Clients with sessions that work on their own thread until this is dropped. They can rest while everything that they have said
/// is judged, and then resume.
#[derive(Debug)]
pub struct Sessions {
    commands: Sender<Command>,
    thread: Option<JoinHandle<()>>,
    pub(super) shared: Arc<Shared>,
}

/// The state of resting clients.
#[derive(Clone, Debug, Default)]
pub struct Rest {
    /// Every client had to be shown everything up to this index.
    pub upto: u64,
    /// Problems of the load itself, in one sentence each.
    pub troubles: Vec<String>,
    /// The names of all clients.
    pub names: Vec<String>,
}

#[derive(Debug)]
enum Command {
    Rest(Duration, Sender<Rest>),
    TakeLedger(Sender<Result<Ledger, JournalError>>),
    Resume,
    Read(HistoryRead),
}

impl Sessions {
    /// Starts the clients. Each logs in, and talks as soon as the channels exist.
    ///
    /// # Errors
    /// If the system has no sockets or threads left, or the ledger cannot be created.
    pub fn start(
        context: &ZmqContext,
        chat: &ClientSettings,
        settings: &LoadSettings,
        timeline: &Timeline,
        counters: Counters,
    ) -> Result<Self, LoadError> {
        let recorder = match &settings.ledger {
            Some(path) => Recorder::with_journal(path)?,
            None => Recorder::new(),
        };
        let shared = Arc::new(Shared::new(timeline.clone(), recorder, counters));
        let (repeats, repeated) = mpsc::channel();
        plain::repeat(context, &chat.brokers, &shared, repeated)?;
        let (handle, events) = Client::start(context, chat)?;
        let workload = Workload::new(settings.clone(), Arc::clone(&shared));
        let options = options(settings);
        let sessions: Vec<SessionId> =
            workload.clients().iter().map(|_| handle.open(options.clone())).collect();
        let clients = sessions.iter().enumerate().map(|(client, session)| (*session, client)).collect();
        let (commands, taken) = mpsc::channel();
        let began = Instant::now();
        let carrier =
            Carrier { workload, handle, events, sessions, clients, repeats, taken, resting: None, began };
        let shared_by_thread = Arc::clone(&shared);
        let thread =
            thread::Builder::new().name("load".to_owned()).spawn(move || carrier.run(&shared_by_thread))?;
        Ok(Self { commands, thread: Some(thread), shared })
    }

    /// Lets clients settle their open requests and be shown what they missed, each for at most `patience`. They say nothing new
    /// until [`Sessions::resume`].
    ///
    /// # Errors
    /// If the ledger's file is incomplete, or the load has panicked.
    pub fn rest(&self, patience: Duration) -> Result<Rest, LoadError> {
        let (done, rested) = mpsc::channel();
        // If the thread has panicked, sending fails, and so does the next line.
        self.commands.send(Command::Rest(patience, done)).ok();
        rested.recv().map_err(|_| LoadError::Panicked)
    }

    /// Takes everything recorded so far. The next ledger begins with the topics that each client follows, after the last
    /// [`Rest::upto`].
    ///
    /// # Errors
    /// If the ledger's file is incomplete, or the load has panicked.
    pub fn take_ledger(&self) -> Result<Ledger, LoadError> {
        let (done, taken) = mpsc::channel();
        self.commands.send(Command::TakeLedger(done)).ok();
        Ok(taken.recv().map_err(|_| LoadError::Panicked)??)
    }

    /// Lets the clients talk again.
    pub fn resume(&self) {
        self.commands.send(Command::Resume).ok();
    }

    /// Reads the messages of these conversations after index `after`, as users see them. Returns them as one history, which is
    /// complete as far as every conversation could be read, and the topics that could not be read within `patience`.
    pub fn history(&self, of: &[Conversation], after: u64, patience: Duration) -> (HistoryDump, Vec<Topic>) {
        let deadline = Instant::now() + patience;
        let ask = |place: &Conversation| {
            let (whole, told) = mpsc::channel();
            let read = HistoryRead { place: place.clone(), after, records: Vec::new(), whole };
            self.commands.send(Command::Read(read)).ok();
            told
        };
        let asked: Vec<_> = of.iter().map(|place| (place, ask(place))).collect();
        let (mut records, mut upto, mut topics, mut unread) = (Vec::new(), u64::MAX, Vec::new(), Vec::new());
        for (place, mut told) in asked {
            let read = loop {
                match told.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
                    Ok(read) => break Some(read),
                    Err(RecvTimeoutError::Timeout) => break None,
                    Err(RecvTimeoutError::Disconnected) => {
                        thread::sleep(BREATH);
                        told = ask(place);
                    }
                }
            };
            match read {
                Some((told, end)) => {
                    records.extend(told);
                    upto = upto.min(end);
                    topics.push(place.topic());
                }
                None => unread.push(place.topic()),
            }
        }
        // Each conversation is in order already. If one was not, the ledger has the page that shows it.
        records.sort_by_key(|record: &Record| record.index);
        let upto = if topics.is_empty() { after } else { upto };
        (HistoryDump { upto, records, ..HistoryDump::of_topics("the chat", topics, after) }, unread)
    }

    /// Returns the first problem since the last rest, such as a refused login.
    pub fn first_trouble(&self) -> Option<String> {
        self.shared.first_trouble()
    }

    /// Returns the load's counters.
    pub fn counters(&self) -> &Counters {
        &self.shared.counters
    }
}

impl Drop for Sessions {
    fn drop(&mut self) {
        self.commands = mpsc::channel().0;
        if let Some(thread) = self.thread.take()
            && thread.join().is_err()
        {
            tracing::error!("the load has panicked");
        }
    }
}

fn options(settings: &LoadSettings) -> SessionOptions {
    let usual = Timing { retry: settings.retry, deadline: settings.deadline, ..Timing::default() };
    let timing = if settings.clients <= FEW {
        // Sooner than for people, because a load waits at its end until every client knows that it has missed nothing.
        // It must be less than the second between two tips, since each tip ends the quiet.
        Timing { quiet: Duration::from_millis(750), ..usual }
    } else {
        // Checks also fetch again what was delivered in between, so many sessions must check less often.
        Timing { quiet: Duration::from_secs(6), busy: Duration::from_secs(60), ..usual }
    };
    SessionOptions { timing, progress: true, from_now: false }
}

struct Carrier {
    workload: Workload,
    handle: Handle,
    events: Events,
    sessions: Vec<SessionId>,
    clients: HashMap<SessionId, usize>,
    repeats: Sender<(RequestId, Act, Option<String>)>,
    taken: Receiver<Command>,
    /// The reply channel of [`Sessions::rest`].
    resting: Option<Sender<Rest>>,
    began: Instant,
}

impl Carrier {
    fn run(mut self, shared: &Shared) {
        loop {
            loop {
                match self.taken.try_recv() {
                    Ok(Command::Rest(patience, done)) => {
                        self.workload.rest(self.now(), patience);
                        self.resting = Some(done);
                    }
                    // The receiver waits for the reply.
                    Ok(Command::TakeLedger(done)) => drop(done.send(self.workload.take_ledger())),
                    Ok(Command::Resume) => self.workload.resume(),
                    Ok(Command::Read(read)) => self.workload.read_history(read),
                    Err(TryRecvError::Empty) => break,
                    Err(TryRecvError::Disconnected) => return self.handle.stop(),
                }
            }
            self.workload.elapsed(self.now());
            if self.workload.is_resting()
                && let Some(done) = self.resting.take()
            {
                let names = self.workload.clients().iter().map(|client| client.name.clone()).collect();
                let (upto, troubles) = (self.workload.acknowledged(), shared.take_troubles());
                done.send(Rest { upto, troubles, names }).ok();
            }
            self.carry_out();
            let nap = self.workload.deadline().map_or(NAP, |at| at.saturating_sub(self.now()).min(NAP));
            let Ok((session, event)) = self.events.next_within(nap) else { continue };
            self.take(session, event);
            while let Ok((session, event)) = self.events.next_now() {
                self.take(session, event);
            }
        }
    }

    fn take(&mut self, session: SessionId, event: papo_client::Event) {
        let Some(client) = self.clients.get(&session) else { return };
        self.workload.told(*client, event, self.now());
        self.carry_out();
    }

    fn carry_out(&mut self) {
        for action in self.workload.actions() {
            match action {
                Action::Ask { client, id, ask } => self.handle.ask_as(self.sessions[client], id, ask, None),
                // The repeater lives as long as this thread.
                Action::Repeat { id, act, session } => drop(self.repeats.send((id, act, session))),
            }
        }
    }

    fn now(&self) -> Duration {
        self.began.elapsed()
    }
}
