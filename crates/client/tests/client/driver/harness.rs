use std::collections::VecDeque;
use std::time::{Duration, Instant};

use papo_client::operation::{Join, SendToChannel};
use papo_client::{
    Answered, Ask, Client, ClientSettings, Event, Events, Handle, RequestId, RequestOutcome, SessionId,
    SessionOptions, Timing,
};
use papo_transport::{HostPort, ZmqContext, ZmqNet};

use crate::fake::Fake;

/// Longer than any step takes, unless something is broken.
const LIMIT: Duration = Duration::from_secs(20);

/// A fake chat, and a client that uses it. The client is dropped first.
pub(crate) struct Harness {
    pub(crate) handle: Handle,
    events: Events,
    backlog: VecDeque<(SessionId, Event)>,
    pub(crate) fake: Fake,
}

impl Harness {
    pub(crate) fn new(brokers: usize) -> Self {
        let net = ZmqNet::new(&ZmqContext::new()).expect("a net");
        let fake = Fake::start(brokers, 1);
        let addresses: Vec<_> = (0..brokers).map(|number| fake.broker_address(number)).collect();
        let broker = "broker:5557".parse().expect("a name");
        let settings = ClientSettings::new(&[broker], &[fake.proxy_address(0).into()]);
        let lookup = move |_: &HostPort| Ok(addresses.clone());
        let (handle, events) = Client::start_on(net, &settings, lookup).expect("a client");
        Self { fake, handle, events, backlog: VecDeque::new() }
    }

    pub(crate) fn log_in(&mut self, user: &str) -> SessionId {
        let session = self.handle.open(quick());
        let login = self.handle.ask(session, Ask::login(user));
        assert!(matches!(self.answer(&login).outcome, RequestOutcome::Stored(_)));
        session
    }

    pub(crate) fn join(&mut self, session: SessionId, channel: &str) {
        let join = self.handle.ask(session, Join { channel: channel.into() });
        assert!(matches!(self.answer(&join).outcome, RequestOutcome::Stored(_)));
    }

    pub(crate) fn publish(&mut self, session: SessionId, channel: &str, text: &str) -> RequestId {
        self.handle.ask(session, SendToChannel::new(channel.into(), text.into()))
    }

    pub(crate) fn answer(&mut self, request: &RequestId) -> Answered {
        self.wait("an answer", |_, event| match event {
            Event::Answered(answered) if answered.request == *request => Some(answered.clone()),
            _ => None,
        })
    }

    pub(crate) fn event(&mut self, session: SessionId, wanted: &Event) {
        let what = format!("{wanted:?}");
        self.wait(&what, |of, event| (of == session && event == wanted).then_some(()));
    }

    /// The texts of a session's next messages.
    pub(crate) fn messages(&mut self, session: SessionId, number: usize) -> Vec<String> {
        (0..number).map(|_| self.message(session)).collect()
    }

    fn message(&mut self, session: SessionId) -> String {
        self.wait("a message", |of, event| match event {
            Event::Message(shown) if of == session => shown.record.text().map(str::to_owned),
            _ => None,
        })
    }

    /// Waits for the first event for which `find` returns a value. All other events stay queued.
    pub(crate) fn wait<T>(&mut self, what: &str, mut find: impl FnMut(SessionId, &Event) -> Option<T>) -> T {
        let deadline = Instant::now() + LIMIT;
        let mut looked_at = 0;
        loop {
            for at in looked_at..self.backlog.len() {
                let (session, event) = &self.backlog[at];
                if let Some(found) = find(*session, event) {
                    self.backlog.remove(at);
                    return found;
                }
            }
            looked_at = self.backlog.len();
            let left = deadline.saturating_duration_since(Instant::now());
            match self.events.next_within(left) {
                Ok(next) => self.backlog.push_back(next),
                Err(error) => panic!("waiting for {what}: {error}; there were {:#?}", self.backlog),
            }
        }
    }

    /// Forgets all events so far, to wait for later ones.
    pub(crate) fn forget_events(&mut self) {
        self.backlog.clear();
        while self.events.next_now().is_ok() {}
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.events.next().is_none()
    }
}

/// The default timeouts, divided by five.
fn quick() -> SessionOptions {
    let timing = Timing {
        retry: Duration::from_millis(200),
        lost: Duration::from_millis(600),
        quiet: Duration::from_millis(600),
        busy: Duration::from_secs(3),
        ..Timing::default()
    };
    SessionOptions { timing, progress: true, from_now: false }
}
