//! Sends one mail at a time, and never makes its caller wait.
//!
//! A socket's timeout starts again with every byte, and the lookup of a name has none. So a thread does the sending, and is
//! abandoned at an attempt's deadline. Nobody joins these threads, so they do not delay a shutdown.
//!
//! Providers limit logins, so the thread keeps its connection for the next mail.

use std::sync::Arc;
use std::sync::mpsc::{self, TryRecvError};
use std::time::{Duration, Instant};
use std::{fmt, thread};

use lettre::Address;
use papo_chat::{Mail, MailContent, MailFailure};

use crate::connection::Connection;
use crate::layout::one_line;
use crate::message::{Composer, parse_address};
use crate::smtp::Server;

/// After this time an attempt has failed, whatever the server does.
pub const ATTEMPT_LIMIT: Duration = Duration::from_secs(90);
/// How long an unused connection is kept. It outlasts the mailer's pause after a failure of the server.
const IDLE: Duration = Duration::from_secs(35);
/// The most threads, including the abandoned ones.
const MAX_THREADS: usize = 16;
/// The most characters in the description of a failure.
const MAX_FAILURE: usize = 500;

/// Hands mails to the mail server. It displays as that server, without the login.
pub struct Sender {
    /// Each thread holds one reference.
    shared: Arc<Shared>,
    /// The way to the present thread, which ends when this is dropped.
    jobs: Option<mpsc::Sender<Job>>,
    attempt: Option<Attempt>,
}

struct Shared {
    server: Server,
    composer: Composer,
}

struct Attempt {
    deadline: Instant,
    result: mpsc::Receiver<Result<(), MailFailure>>,
}

struct Job {
    mail: Mail,
    start: Instant,
    done: mpsc::Sender<Result<(), MailFailure>>,
    wake: Box<dyn FnOnce() + Send>,
}

impl fmt::Display for Sender {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.shared.server.fmt(f)
    }
}

impl Sender {
    pub(crate) fn new(server: Server, composer: Composer) -> Self {
        Self { shared: Arc::new(Shared { server, composer }), jobs: None, attempt: None }
    }

    /// Begins an attempt. `wake` is called when its thread has a result for [`Sender::poll`].
    pub fn send(&mut self, mail: Mail, wake: impl FnOnce() + Send + 'static) {
        self.send_at(Instant::now(), mail, wake);
    }

    /// The same with the caller's clock, by which tokens, connections and the pause after a refused login end.
    pub fn send_at(&mut self, now: Instant, mail: Mail, wake: impl FnOnce() + Send + 'static) {
        let (done, result) = mpsc::channel();
        self.attempt = Some(Attempt { deadline: now + ATTEMPT_LIMIT, result });
        if self.jobs.is_none() && Arc::strong_count(&self.shared) > MAX_THREADS {
            let _ = done.send(Err(MailFailure::Server(format!(
                "{self} still holds {MAX_THREADS} earlier connections"
            ))));
            return wake();
        }
        let jobs = self.jobs.get_or_insert_with(|| {
            let (jobs, received) = mpsc::channel();
            let shared = Arc::clone(&self.shared);
            let _ = thread::Builder::new().name("mail".to_owned()).spawn(move || shared.work(&received));
            jobs
        });
        // Without a thread, `done` is dropped, and `poll` reports that.
        let _ = jobs.send(Job { mail, start: now, done, wake: Box::new(wake) });
    }

    /// Call it while no mail waits. It closes the connection, unless another would cost a login.
    pub fn rest(&mut self) {
        if self.shared.server.login.is_none() {
            self.jobs = None;
        }
    }

    /// Returns the result of the attempt, once. Call it also without being woken, because it enforces [`ATTEMPT_LIMIT`].
    pub fn poll(&mut self, now: Instant) -> Option<Result<(), MailFailure>> {
        let attempt = self.attempt.as_ref()?;
        let mut result = match attempt.result.try_recv() {
            Ok(result) => result,
            Err(TryRecvError::Empty) if now < attempt.deadline => return None,
            Err(TryRecvError::Empty) => {
                self.jobs = None;
                Err(self.shared.too_slow())
            }
            Err(TryRecvError::Disconnected) => {
                self.jobs = None;
                Err(MailFailure::Server("cannot start a thread".to_owned()))
            }
        };
        self.attempt = None;
        if let Err(
            MailFailure::Server(text)
            | MailFailure::Deferred(text)
            | MailFailure::DeferredRecipient(text)
            | MailFailure::Rejected(text),
        ) = &mut result
        {
            *text = one_line(text).chars().take(MAX_FAILURE).collect();
        }
        Some(result)
    }
}

impl Shared {
    fn work(&self, jobs: &mpsc::Receiver<Job>) {
        let mut kept = None;
        loop {
            let job = jobs.recv_timeout(IDLE).or_else(|_| {
                kept = None;
                jobs.recv()
            });
            let Ok(Job { mail, start, done, wake }) = job else { return };
            if done.send(self.deliver(&mail, start, &mut kept)).is_ok() {
                wake();
            }
        }
    }

    fn deliver(&self, mail: &Mail, start: Instant, kept: &mut Option<Connection>) -> Result<(), MailFailure> {
        let to = parse_address(&mail.to)
            .ok_or_else(|| MailFailure::Rejected("the address is not valid".to_owned()))?;
        let content = self.composer.compose(mail, &to);
        let content =
            content.map_err(|error| MailFailure::Deferred(format!("cannot write the mail: {error}")))?;
        // A test must show whether the settings work now.
        if mail.content == MailContent::Test {
            *kept = None;
            if let Some(login) = &self.server.login {
                login.end_pause();
            }
        }
        let connection = self.begin_mail(&to, start, kept)?;
        // An abandoned attempt is repeated, so going on would send the mail twice.
        if Instant::now() >= start + ATTEMPT_LIMIT {
            return Err(self.too_slow());
        }
        connection.send_content(&self.server.from, &to, &content)
    }

    /// Returns a connection on which the server has accepted the envelope.
    fn begin_mail<'a>(
        &self,
        to: &Address,
        now: Instant,
        kept: &'a mut Option<Connection>,
    ) -> Result<&'a mut Connection, MailFailure> {
        if let Some(mut connection) = kept.take()
            && connection.reset(now)
        {
            let result = connection.send_envelope(&self.server.from, to);
            // The server may only have had enough of this connection, or of its token.
            if !matches!(result, Err(MailFailure::Server(_))) {
                let connection = kept.insert(connection);
                return result.map(|()| connection);
            }
        }
        let connection = kept.insert(self.server.open(now).map_err(MailFailure::Server)?);
        connection.send_envelope(&self.server.from, to)?;
        Ok(connection)
    }

    fn too_slow(&self) -> MailFailure {
        MailFailure::Server(format!(
            "{} did not take the mail within {} s",
            self.server,
            ATTEMPT_LIMIT.as_secs()
        ))
    }
}
