//! Logs in at the mail server, with a password or with OAuth.
//!
//! Servers ban an address after a few failed logins, so a failed one is not repeated for a while.

use std::time::{Duration, Instant};

use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS, Mechanism};
use lettre::transport::smtp::client::SmtpConnection;
use lettre::transport::smtp::commands::Auth;
use lettre::transport::smtp::response::Response;
use parking_lot::Mutex;

use crate::failure::{LoginFailure, describe};
use crate::oauth::{Token, TokenEndpoint};
use crate::secret::{Secret, hide};

/// The first pause after a temporary refusal. It doubles, which stays below fail2ban's five failures in ten minutes.
const SHORTEST_PAUSE: Duration = Duration::from_mins(1);
/// The pause after a permanent refusal.
const LONGEST_PAUSE: Duration = Duration::from_mins(30);

pub(crate) struct Login {
    user: String,
    /// The password, or with `oauth` the client secret.
    secret: Secret,
    oauth: Option<TokenEndpoint>,
    /// No thread holds the lock while it uses the network, because it may be abandoned there.
    history: Mutex<History>,
}

/// What the logins with one secret have shown.
#[derive(Clone, Default)]
struct History {
    secret: String,
    token: Option<Token>,
    pause: Option<Pause>,
}

#[derive(Clone)]
struct Pause {
    start: Instant,
    length: Duration,
    cause: String,
}

impl Login {
    pub(crate) fn new(user: String, secret: Secret, oauth: Option<TokenEndpoint>) -> Self {
        Self { user, secret, oauth, history: Mutex::default() }
    }

    /// Allows the next login at once.
    pub(crate) fn end_pause(&self) {
        self.history.lock().pause = None;
    }

    /// Returns a connection that is logged in. During a pause, it repeats the last failure without connecting.
    pub(crate) fn open(
        &self,
        connect: impl Fn() -> Result<SmtpConnection, String>,
        now: Instant,
    ) -> Result<SmtpConnection, String> {
        let secret = self.secret.read()?;
        let mut history = self.history.lock().clone();
        if history.secret != secret {
            history = History { secret, ..History::default() };
        }
        if let Some(pause) = history.pause.as_ref().filter(|pause| now < pause.start + pause.length) {
            return Err(pause.cause.clone());
        }
        let result = match &self.oauth {
            Some(endpoint) => self.with_oauth(endpoint, &mut history, connect, now),
            None => self.with_password(connect()?, &history.secret),
        };
        if result.is_ok() {
            history.pause = None;
        }
        let result = result.map_err(|failure| history.note_failure(failure, now));
        *self.history.lock() = history;
        result
    }

    fn with_password(
        &self,
        mut connection: SmtpConnection,
        password: &str,
    ) -> Result<SmtpConnection, LoginFailure> {
        if connection.server_info().get_auth_mechanism(DEFAULT_MECHANISMS).is_none() {
            let has_oauth = connection.server_info().supports_auth_mechanism(Mechanism::Xoauth2);
            let advice = if has_oauth { "; for OAuth, set PAPO_SMTP_OAUTH_TOKEN_URL" } else { "" };
            return Err(LoginFailure::NotTried(format!(
                "the server offers no login with a password (AUTH PLAIN or LOGIN){advice}"
            )));
        }
        let answer =
            connection.auth(DEFAULT_MECHANISMS, &Credentials::new(self.user.clone(), password.to_owned()));
        require_success(answer, "user and password", &[&format!("\0{}\0{password}", self.user), password])?;
        Ok(connection)
    }

    fn with_oauth(
        &self,
        endpoint: &TokenEndpoint,
        history: &mut History,
        connect: impl Fn() -> Result<SmtpConnection, String>,
        now: Instant,
    ) -> Result<SmtpConnection, LoginFailure> {
        // A cached token may have been revoked, so its refusal is followed by one attempt with a new token.
        loop {
            let cached = history.token.take().filter(|token| now < token.renew_at);
            let is_new = cached.is_none();
            let token = cached.map_or_else(|| endpoint.request(&history.secret, now), Ok)?;
            let token = history.token.insert(token);
            let result = self.with_token(connect().map_err(LoginFailure::NotTried)?, &token.text);
            if matches!(result, Err(LoginFailure::Permanent(_))) {
                history.token = None;
            }
            if is_new || history.token.is_some() {
                return result;
            }
        }
    }

    fn with_token(
        &self,
        mut connection: SmtpConnection,
        token: &str,
    ) -> Result<SmtpConnection, LoginFailure> {
        if !connection.server_info().supports_auth_mechanism(Mechanism::Xoauth2) {
            return Err(LoginFailure::NotTried(
                "the server offers no login with OAuth (AUTH XOAUTH2)".to_owned(),
            ));
        }
        let command =
            Auth::new(Mechanism::Xoauth2, Credentials::new(self.user.clone(), token.to_owned()), None);
        let mut answer = command.and_then(|command| connection.command(command));
        // Some servers give their refusal only after an empty answer to a challenge. lettre's `auth` gives up before that.
        if answer.as_ref().is_ok_and(|answer| answer.has_code(334)) {
            answer = connection.command("\r\n");
        }
        require_success(
            answer,
            "OAuth",
            &[&format!("user={}\x01auth=Bearer {token}\x01\x01", self.user), token],
        )?;
        Ok(connection)
    }
}

impl History {
    /// Begins the pause that a failure calls for, and returns the failure's text.
    fn note_failure(&mut self, failure: LoginFailure, now: Instant) -> String {
        let doubled = self.pause.as_ref().map_or(SHORTEST_PAUSE, |pause| 2 * pause.length);
        let (text, length) = match failure {
            LoginFailure::NotTried(text) => return text,
            LoginFailure::Temporary(text) => (text, doubled.min(LONGEST_PAUSE)),
            LoginFailure::Permanent(text) => (text, LONGEST_PAUSE),
        };
        let minutes = length.as_secs() / 60;
        let cause = format!(
            "{text}; logins pause for {minutes} min, or until a test mail or a new password or secret"
        );
        self.pause = Some(Pause { start: now, length, cause: cause.clone() });
        cause
    }
}

fn require_success(
    answer: Result<Response, Error>,
    means: &str,
    secrets: &[&str],
) -> Result<(), LoginFailure> {
    let text = |cause: &str| format!("the login with {means} failed: {}", hide(cause, secrets));
    match answer {
        Ok(answer) if answer.has_code(334) => {
            Err(LoginFailure::Permanent(text("the server keeps asking for more")))
        }
        Ok(_) => Ok(()),
        Err(error) if error.is_permanent() => Err(LoginFailure::Permanent(text(&describe(&error)))),
        Err(error) => Err(LoginFailure::Temporary(text(&describe(&error)))),
    }
}
