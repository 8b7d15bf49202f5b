//! Opens connections to the mail server.

use std::fmt;
use std::time::Instant;

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::{SmtpConnection, TlsParameters};
use lettre::transport::smtp::extension::ClientId;

use crate::connection::{Connection, SILENCE};
use crate::failure::describe;
use crate::login::Login;
use crate::smtp_url::Encryption;

pub(crate) struct Server {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) encryption: Encryption,
    pub(crate) tls: TlsParameters,
    pub(crate) login: Option<Login>,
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
    pub(crate) fn open(&self, now: Instant) -> Result<Connection, String> {
        let smtp = match &self.login {
            Some(login) => login.open(|| self.connect_and_encrypt(), now)?,
            None => self.connect_and_encrypt()?,
        };
        Ok(Connection::new(smtp, now))
    }

    fn connect_and_encrypt(&self) -> Result<SmtpConnection, String> {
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
}
