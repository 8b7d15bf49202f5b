//! Sends one mail at a time, and never makes its caller wait.
//!
//! A socket's timeout starts again with every byte, and the lookup of a name has none. So each attempt has a thread of its own,
//! which is abandoned at the deadline. Nobody joins these threads, so they do not delay a shutdown.

use std::sync::Arc;
use std::sync::mpsc::{self, TryRecvError};
use std::time::{Duration, Instant};
use std::{fmt, thread};

use lettre::transport::smtp::client::SmtpConnection;
use papo_core::chat::{Mail, MailFailure};

use crate::layout::one_line;
use crate::message::{Composer, parse_address};
use crate::smtp::{self, Server};

/// After this time an attempt has failed, whatever the server does.
pub const ATTEMPT_LIMIT: Duration = Duration::from_secs(90);
/// The most threads, including the abandoned ones.
const MAX_THREADS: usize = 16;
/// The most characters in the description of a failure.
const MAX_FAILURE: usize = 500;

/// Hands mails to the mail server. It displays as that server, without the login.
#[non_exhaustive]
pub struct Sender {
    /// Each thread holds one reference.
    shared: Arc<Shared>,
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

impl fmt::Display for Sender {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.shared.server.fmt(f)
    }
}

impl Sender {
    pub(crate) fn new(server: Server, composer: Composer) -> Self {
        Self { shared: Arc::new(Shared { server, composer }), attempt: None }
    }

    /// Begins an attempt. `wake` is called when its thread has a result for [`Sender::poll`].
    pub fn send(&mut self, mail: Mail, wake: impl FnOnce() + Send + 'static) {
        let (done, result) = mpsc::channel();
        let deadline = Instant::now() + ATTEMPT_LIMIT;
        self.attempt = Some(Attempt { deadline, result });
        if Arc::strong_count(&self.shared) > MAX_THREADS {
            let _ = done.send(Err(MailFailure::Server(format!(
                "{self} still holds {MAX_THREADS} earlier connections"
            ))));
            return wake();
        }
        let shared = Arc::clone(&self.shared);
        // A thread that cannot start drops `done`, and `poll` reports that.
        let _ = thread::Builder::new().name("mail".to_owned()).spawn(move || {
            let mut connection = None;
            if done.send(shared.deliver(&mail, deadline, &mut connection)).is_ok() {
                wake();
            }
            if let Some(connection) = connection {
                smtp::close(connection);
            }
        });
    }

    /// Returns the result of the attempt, once. Call it also without being woken, because it enforces [`ATTEMPT_LIMIT`].
    pub fn poll(&mut self, now: Instant) -> Option<Result<(), MailFailure>> {
        let attempt = self.attempt.as_ref()?;
        let mut result = match attempt.result.try_recv() {
            Ok(result) => result,
            Err(TryRecvError::Empty) if now < attempt.deadline => return None,
            Err(TryRecvError::Empty) => Err(self.shared.too_slow()),
            Err(TryRecvError::Disconnected) => Err(MailFailure::Server("cannot start a thread".to_owned())),
        };
        self.attempt = None;
        if let Err(MailFailure::Server(text) | MailFailure::Deferred(text) | MailFailure::Rejected(text)) =
            &mut result
        {
            *text = one_line(text).chars().take(MAX_FAILURE).collect();
        }
        Some(result)
    }
}

impl Shared {
    /// Leaves the connection open, so that the result does not wait for the answer to QUIT.
    fn deliver(
        &self,
        mail: &Mail,
        deadline: Instant,
        connection: &mut Option<SmtpConnection>,
    ) -> Result<(), MailFailure> {
        let to = parse_address(&mail.to)
            .ok_or_else(|| MailFailure::Rejected("the address is not valid".to_owned()))?;
        let content = self.composer.compose(mail, &to);
        let content =
            content.map_err(|error| MailFailure::Deferred(format!("cannot write the mail: {error}")))?;
        let connection = connection.insert(self.server.open().map_err(MailFailure::Server)?);
        self.server.send_envelope(connection, &to)?;
        // An abandoned attempt is repeated, so going on would send the mail twice.
        if Instant::now() >= deadline {
            return Err(self.too_slow());
        }
        smtp::send_content(connection, &to, &content)
    }

    fn too_slow(&self) -> MailFailure {
        MailFailure::Server(format!(
            "{} did not take the mail within {} s",
            self.server,
            ATTEMPT_LIMIT.as_secs()
        ))
    }
}
