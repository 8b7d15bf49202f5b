//! Sends mails over an open connection.
//!
//! lettre's transport does not say which command has failed, and `550` can refuse the sender as well as the recipient. So this
//! module sends the commands one by one.

use std::time::{Duration, Instant};

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::SmtpConnection;
use lettre::transport::smtp::commands::{Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use papo_chat::MailFailure;

use crate::failure::{self, describe};

/// How long the server may stay silent.
pub(crate) const SILENCE: Duration = Duration::from_secs(30);
/// The same after the content. Servers scan it before they answer, and giving up then would repeat the mail.
const SILENCE_AFTER_CONTENT: Duration = Duration::from_secs(75);
/// A firewall may have dropped an idle connection without a word. Exchange delays some answers by five seconds.
const SILENCE_AFTER_RESET: Duration = Duration::from_secs(8);
const SILENCE_AFTER_QUIT: Duration = Duration::from_secs(1);
/// An older connection gets no further mail, because providers end long ones at any moment.
const LIFETIME: Duration = Duration::from_mins(5);

/// Dropping it says goodbye to the server.
pub(crate) struct Connection {
    smtp: SmtpConnection,
    opened: Instant,
    /// An answer is missing, and could be taken for that of a later command.
    is_out_of_step: bool,
}

impl Connection {
    pub(crate) const fn new(smtp: SmtpConnection, opened: Instant) -> Self {
        Self { smtp, opened, is_out_of_step: false }
    }

    /// Prepares for another mail. Returns false if that needs a new connection.
    pub(crate) fn reset(&mut self, now: Instant) -> bool {
        if self.is_out_of_step || self.opened + LIFETIME <= now {
            return false;
        }
        self.ask(SILENCE_AFTER_RESET, |smtp| smtp.command(Rset)).is_ok_and(|answer| answer.has_code(250))
    }

    /// Names the sender and the recipient.
    pub(crate) fn send_envelope(&mut self, from: &Address, to: &Address) -> Result<(), MailFailure> {
        let mut options = Vec::new();
        if !to.user().is_ascii() {
            if !self.smtp.server_info().supports_feature(Extension::SmtpUtfEight) {
                return Err(MailFailure::Rejected("the server takes only addresses in ASCII".to_owned()));
            }
            options = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        }
        self.ask(SILENCE, |smtp| smtp.command(Mail::new(Some(from.clone()), options))).map_err(|error| {
            MailFailure::Server(format!("the sender {from} was not accepted: {}", describe(&error)))
        })?;
        let answer = self.ask(SILENCE, |smtp| smtp.command(Rcpt::new(to.clone(), Vec::new())));
        answer.map(drop).map_err(|error| failure::of_recipient(&error, from, to))
    }

    pub(crate) fn send_content(
        &mut self,
        from: &Address,
        to: &Address,
        content: &[u8],
    ) -> Result<(), MailFailure> {
        let require =
            |answer: Result<_, Error>| answer.map_err(|error| failure::of_content(&error, from, to));
        // After any other answer, the server would read the lines of the mail as commands.
        if !require(self.ask(SILENCE, |smtp| smtp.command(Data)))?.has_code(354) {
            self.is_out_of_step = true;
            return Err(MailFailure::Server("the server did not ask for the content of the mail".to_owned()));
        }
        require(self.ask(SILENCE_AFTER_CONTENT, |smtp| smtp.message(content))).map(drop)
    }

    fn ask(
        &mut self,
        silence: Duration,
        send: impl FnOnce(&mut SmtpConnection) -> Result<Response, Error>,
    ) -> Result<Response, Error> {
        // If this fails, the earlier limit stays.
        let _ = self.smtp.set_timeout(Some(silence));
        send(&mut self.smtp).inspect_err(|error| self.is_out_of_step |= error.status().is_none())
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        if self.smtp.set_timeout(Some(SILENCE_AFTER_QUIT)).is_ok() {
            self.smtp.abort();
        }
    }
}
