//! The conversation with the mail server.
//!
//! lettre's transport does not say which command has failed, and `550` can refuse the sender as well as the recipient. So this
//! module sends the commands one by one.

use std::fmt;
use std::time::Duration;

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{SmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use papo_core::chat::MailFailure;

use crate::failure::{self, describe};
use crate::password::{Password, hide_password};
use crate::smtp_url::Encryption;

/// How long the server may stay silent.
const SILENCE: Duration = Duration::from_secs(30);
/// The same after the content. Servers scan it before they answer, and giving up then would repeat the mail.
const SILENCE_AFTER_CONTENT: Duration = Duration::from_secs(75);
const SILENCE_AFTER_QUIT: Duration = Duration::from_secs(1);

pub(crate) struct Server {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) encryption: Encryption,
    pub(crate) tls: TlsParameters,
    pub(crate) login: Option<(String, Password)>,
    pub(crate) from: Address,
}

impl fmt::Display for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let encryption = match self.encryption {
            Encryption::Implicit => " with TLS",
            Encryption::StartTls => " with STARTTLS",
            Encryption::IfOffered | Encryption::Off => "",
        };
        write!(f, "{} port {}{encryption}", self.host, self.port)
    }
}

impl Server {
    /// Returns a connection that is encrypted and logged in, as far as the settings ask for that.
    pub(crate) fn open(&self) -> Result<SmtpConnection, String> {
        let mut connection = self.connect()?;
        let is_optional = self.encryption == Encryption::IfOffered;
        if self.encryption == Encryption::StartTls || is_optional && connection.can_starttls() {
            if !connection.can_starttls() {
                return Err(format!(
                    "{} offers no STARTTLS; for a relay without TLS or a password, add `?tls=off` to PAPO_SMTP_URL",
                    self.host
                ));
            }
            match connection.starttls(&self.tls, &self.own_name()) {
                Ok(()) => {}
                // The mail server of a Linux distribution offers a self-signed certificate.
                Err(_) if is_optional && self.login.is_none() => return self.connect(),
                Err(error) => return Err(self.connection_failure(&error)),
            }
        }
        self.log_in(&mut connection)?;
        Ok(connection)
    }

    fn connect(&self) -> Result<SmtpConnection, String> {
        let tls = (self.encryption == Encryption::Implicit).then_some(&self.tls);
        SmtpConnection::connect((self.host.as_str(), self.port), Some(SILENCE), &self.own_name(), tls, None)
            .map_err(|error| self.connection_failure(&error))
    }

    /// Relays refuse a name that is no domain, such as that of a container.
    fn own_name(&self) -> ClientId {
        ClientId::Domain(self.from.domain().to_owned())
    }

    fn connection_failure(&self, error: &Error) -> String {
        let cause = describe(error);
        let advice = if cause.contains("UnknownIssuer") {
            Some("name its certificate authority in PAPO_SMTP_CA_FILE")
        } else if self.encryption == Encryption::Implicit && cause.contains("corrupt message") {
            Some("a port with STARTTLS needs smtp://")
        } else if self.encryption != Encryption::Implicit && self.port == 465 {
            Some("port 465 usually needs smtps://")
        } else {
            papo_https::certificate_advice(&cause)
        };
        let advice = advice.map(|advice| format!("; {advice}")).unwrap_or_default();
        format!("cannot connect to {self}: {cause}{advice}")
    }

    fn log_in(&self, connection: &mut SmtpConnection) -> Result<(), String> {
        let Some((user, password)) = &self.login else { return Ok(()) };
        if connection.server_info().get_auth_mechanism(DEFAULT_MECHANISMS).is_none() {
            return Err(format!("{self} offers no login with a password (AUTH PLAIN or LOGIN)"));
        }
        let password = password.read()?;
        let answer = connection.auth(DEFAULT_MECHANISMS, &Credentials::new(user.clone(), password.clone()));
        answer.map(drop).map_err(|error| {
            format!(
                "the login with user and password failed: {}",
                hide_password(&describe(&error), user, &password)
            )
        })
    }

    /// Names the sender and the recipient.
    pub(crate) fn send_envelope(
        &self,
        connection: &mut SmtpConnection,
        to: &Address,
    ) -> Result<(), MailFailure> {
        let mut options = Vec::new();
        if !to.user().is_ascii() {
            if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                return Err(MailFailure::Rejected("the server takes only addresses in ASCII".to_owned()));
            }
            options = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        }
        connection.command(Mail::new(Some(self.from.clone()), options)).map_err(|error| {
            MailFailure::Server(format!("the sender {} was not accepted: {}", self.from, describe(&error)))
        })?;
        let answer = connection.command(Rcpt::new(to.clone(), Vec::new()));
        answer.map(drop).map_err(|error| failure::of_recipient(&error, to))
    }
}

pub(crate) fn send_content(
    connection: &mut SmtpConnection,
    to: &Address,
    content: &[u8],
) -> Result<(), MailFailure> {
    let require = |answer: Result<_, Error>| answer.map_err(|error| failure::of_content(&error, to));
    // After any other answer, the server would read the lines of the mail as commands.
    if !require(connection.command(Data))?.has_code(354) {
        return Err(MailFailure::Server("the server did not ask for the content of the mail".to_owned()));
    }
    // If this fails, the shorter limit stays.
    let _ = connection.set_timeout(Some(SILENCE_AFTER_CONTENT));
    require(connection.message(content)).map(drop)
}

pub(crate) fn close(mut connection: SmtpConnection) {
    if connection.set_timeout(Some(SILENCE_AFTER_QUIT)).is_ok() {
        connection.abort();
    }
}
