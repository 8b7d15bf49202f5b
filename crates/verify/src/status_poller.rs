//! Polls the status of all servidores. Each has its own connection, so that none delays the others.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use papo_protocol::wire::reply::{Answer, Reply, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_transport::{Net, OpenError, ZmqContext, ZmqNet};

use crate::Reach;
use crate::ask::Line;
use crate::view::View;

/// The connections to all servidores.
pub(crate) struct StatusPoller {
    net: ZmqNet,
    servidores: BTreeMap<String, PolledServidor>,
}

struct PolledServidor {
    line: Line,
    /// When the unanswered request was sent.
    asked: Option<Instant>,
    /// When the next request is due.
    next: Instant,
}

/// A servidor's name and its status, or `None` if it did not answer in time.
pub(crate) type StatusReply = (String, Option<Status>);

impl StatusPoller {
    /// Returns a poller for every expected servidor.
    ///
    /// # Errors
    /// If the system has no sockets left.
    pub(crate) fn new(reach: &Reach) -> Result<Self, OpenError> {
        Self::of(&reach.context, &reach.servidores)
    }

    /// Returns a poller for these servidores.
    ///
    /// # Errors
    /// If the system has no sockets left.
    pub(crate) fn of<'a>(
        context: &ZmqContext,
        servidores: impl IntoIterator<Item = (&'a String, &'a SocketAddr)>,
    ) -> Result<Self, OpenError> {
        let now = Instant::now();
        let polled = servidores.into_iter().map(|(name, address)| {
            let servidor = PolledServidor { line: Line::new((*address).into()), asked: None, next: now };
            (name.clone(), servidor)
        });
        Ok(Self { net: ZmqNet::new(context)?, servidores: polled.collect() })
    }

    /// Polls every servidor whose last request is `every` ago, waits for at most `nap`, and returns the answers. A servidor that
    /// has not answered for `patience` is reported as silent, and polled again at once.
    pub(crate) fn turn(&mut self, every: Duration, patience: Duration, nap: Duration) -> Vec<StatusReply> {
        let now = Instant::now();
        for servidor in
            self.servidores.values_mut().filter(|servidor| servidor.asked.is_none() && servidor.next <= now)
        {
            servidor.next = now + every;
            // A request that cannot be sent counts as sent, and times out like an unanswered one.
            servidor.asked = Some(now);
            servidor.line.ask(&mut self.net, vec![Request::new(Body::Status).encode()]);
        }
        let due = |servidor: &PolledServidor| servidor.asked.map_or(servidor.next, |asked| asked + patience);
        let next = self.servidores.values().map(due).min().unwrap_or(now + nap).min(now + nap);
        self.net.wait(Some(next.saturating_duration_since(Instant::now())), &mut Vec::new());
        self.collect(patience)
    }

    /// Polls all servidores once.
    pub(crate) fn look(&mut self, patience: Duration) -> View {
        let mut view = View::default();
        for servidor in self.servidores.values_mut() {
            (servidor.asked, servidor.next) = (None, Instant::now());
        }
        while view.servidores.len() < self.servidores.len() {
            view.servidores.extend(self.turn(patience * 2, patience, patience));
        }
        view
    }

    fn collect(&mut self, patience: Duration) -> Vec<StatusReply> {
        let now = Instant::now();
        let mut replies = Vec::new();
        for (name, servidor) in &mut self.servidores {
            let Some(asked) = servidor.asked else { continue };
            if let Some(status) = servidor.line.answer(&mut self.net).and_then(|answer| status(&answer)) {
                servidor.asked = None;
                replies.push((name.clone(), Some(status)));
            } else if now >= asked + patience {
                servidor.asked = None;
                servidor.next = now;
                servidor.line.hang_up(&mut self.net);
                replies.push((name.clone(), None));
            }
        }
        replies
    }
}

fn status(answer: &[u8]) -> Option<Status> {
    match Reply::decode(answer) {
        Ok(Reply { answer: Ok(Answer::Status(status)), .. }) => Some(*status),
        Ok(other) => {
            tracing::debug!(?other, "no status");
            None
        }
        Err(error) => {
            tracing::debug!(%error, "the answer is not a status");
            None
        }
    }
}
