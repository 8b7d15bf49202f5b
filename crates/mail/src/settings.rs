//! The settings of e-mail, as an operator gives them.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fmt, fs};

use lettre::message::Mailbox;
use lettre::transport::smtp::client::{Certificate, TlsParameters};
use papo_https::Roots;
use papo_service::Mistake;

use crate::login::Login;
use crate::message::{Composer, parse_address};
use crate::oauth_settings::OAuthSettings;
use crate::secret::Secret;
use crate::sender::Sender;
use crate::smtp::Server;
use crate::smtp_url::{Encryption, SmtpUrl};

/// The settings of e-mail.
#[derive(Clone, clap::Args)]
pub struct MailSettings {
    // The secrets have no parser and take any value, because clap prints a value that it refuses.
    /// The mail server: `smtp://USER@HOST:587` with STARTTLS, or `smtps://USER@HOST:465`. Add `?tls=off` for a relay on another
    /// machine that has neither TLS nor a password. On loopback, STARTTLS is optional unless you add `?tls=required`. Papo logs in with
    /// PLAIN, LOGIN or XOAUTH2, and leaves DKIM to the server [default: no mail is sent]
    #[arg(long, value_name = "URL", hide_env_values = true)]
    smtp_url: Option<String>,
    /// The password of that user. Prefer the variable or a file, because other users of this machine can see flags
    #[arg(long, value_name = "PASSWORD", hide_env_values = true, allow_hyphen_values = true)]
    smtp_password: Option<String>,
    /// A file with that password. It is read again for each login
    #[arg(long, value_name = "FILE")]
    smtp_password_file: Option<PathBuf>,
    #[command(flatten)]
    oauth: OAuthSettings,
    /// Certificate authorities (PEM) to trust for the mail server and its OAuth tokens, besides those of the system
    #[arg(long, value_name = "FILE")]
    smtp_ca_file: Option<PathBuf>,
    /// The sender of mails, such as `Papo <papo@example.org>`. Bounces and replies go there
    #[arg(long, value_name = "ADDRESS")]
    mail_from: Option<String>,
    /// How long a mention or a private message stays unread before a mail
    #[arg(long, value_name = "TIME", default_value = "15m", value_parser = papo_service::duration)]
    mail_after: Duration,
    /// How many invitations and mails about unread messages are sent in a minute, after the first ten. 0 means no limit. Password links
    /// and security notices leave at once
    #[arg(long, value_name = "NUMBER", default_value_t = 60)]
    mail_per_minute: u32,
}

/// Without the password and the URL, which may hold it.
impl fmt::Debug for MailSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MailSettings").field("mail_from", &self.mail_from).finish_non_exhaustive()
    }
}

impl MailSettings {
    /// How long a mention or a private message stays unread before a mail.
    pub const fn delay(&self) -> Duration {
        self.mail_after
    }

    /// The pace of the mails for which nobody is waiting. 0 means no limit.
    pub const fn per_minute(&self) -> u32 {
        self.mail_per_minute
    }

    /// Returns the sender, or `None` if mail is off. Links begin with `page`. No server is contacted yet.
    ///
    /// # Errors
    /// If a setting is wrong or missing.
    pub fn sender(&self, page: Option<&str>) -> Result<Option<Sender>, Mistake> {
        let Some(url) = given(self.smtp_url.as_deref()) else { return Ok(None) };
        let url = SmtpUrl::parse(url).map_err(|why| Mistake::new("smtp-url", why))?;
        let login = self.login(&url)?;
        let from = self.mailbox().map_err(|why| Mistake::new("mail-from", why))?;
        let page = given(page).ok_or_else(|| {
            Mistake::new(
                "page-url",
                "is missing: mails link to the web app, so set PAPO_PAGE_URL, such as https://chat.example.org",
            )
        })?;
        let tls = self.tls(&url.host)?;
        let SmtpUrl { host, port, encryption, .. } = url;
        let server = Server { host, port, encryption, tls, login, from: from.email.clone() };
        Ok(Some(Sender::new(server, Composer { from, page: page.trim_end_matches('/').to_owned() })))
    }

    fn login(&self, url: &SmtpUrl) -> Result<Option<Login>, Mistake> {
        let wrong = |why| Err(Mistake::new("smtp-url", why));
        let texts = [Some(&url.password), self.smtp_password.as_ref()].into_iter().flatten();
        let texts = texts.filter(|text| !text.is_empty()).cloned().map(Secret::Text);
        let mut passwords = texts.chain(self.smtp_password_file.clone().map(Secret::File));
        if self.oauth.is_wanted() {
            if passwords.next().is_some() {
                return wrong("has both a password and OAuth: remove the password, or PAPO_SMTP_OAUTH_*");
            }
            return self.oauth_login(url).map(Some);
        }
        let Some(password) = passwords.next() else {
            if url.user.is_empty() {
                return Ok(None);
            }
            return wrong(
                "names a user without a password: set PAPO_SMTP_PASSWORD or PAPO_SMTP_PASSWORD_FILE, or PAPO_SMTP_OAUTH_TOKEN_URL for OAuth",
            );
        };
        if passwords.next().is_some() {
            return wrong(
                "has several passwords: give one in the URL, in PAPO_SMTP_PASSWORD or in PAPO_SMTP_PASSWORD_FILE",
            );
        }
        if url.user.is_empty() {
            return wrong("names no user for the password: write smtp://USER@HOST:PORT");
        }
        if url.encryption == Encryption::Off && !url.is_loopback {
            return wrong(
                "would send the password unencrypted to another machine: remove `?tls=off`, or the user and the password",
            );
        }
        password.read().map_err(|why| Mistake::new("smtp-password-file", why))?;
        Ok(Some(Login::new(url.user.clone(), password, None)))
    }

    fn oauth_login(&self, url: &SmtpUrl) -> Result<Login, Mistake> {
        let wrong = |why| Err(Mistake::new("smtp-url", why));
        if url.user.is_empty() {
            return wrong("names no mailbox for OAuth: write smtp://papo@example.org@HOST:PORT");
        }
        if url.encryption == Encryption::Off && !url.is_loopback {
            return wrong("would send the OAuth token unencrypted to another machine: remove `?tls=off`");
        }
        let mut roots = Roots::of_system();
        if let Some(file) = &self.smtp_ca_file {
            roots.add_file(file).map_err(|error| unusable_authorities(file, &error))?;
        }
        let endpoint = self.oauth.endpoint(roots)?;
        Ok(Login::new(url.user.clone(), self.oauth.secret()?, Some(endpoint)))
    }

    fn mailbox(&self) -> Result<Mailbox, &'static str> {
        const INVALID: &str = "is not an address such as papo@example.org or `Papo <papo@example.org>`";
        let text = given(self.mail_from.as_deref())
            .ok_or("is missing: set PAPO_MAIL_FROM to the sender of mails, such as papo@example.org")?;
        let Mailbox { name, email } = text.parse().map_err(|_| INVALID)?;
        let email = parse_address(email.as_ref()).filter(|email| email.user().is_ascii()).ok_or(INVALID)?;
        Ok(Mailbox::new(name, email))
    }

    fn tls(&self, host: &str) -> Result<TlsParameters, Mistake> {
        let mut tls = TlsParameters::builder(host.to_owned());
        if let Some(file) = &self.smtp_ca_file {
            // lettre would accept a file without any certificate.
            let checked = Roots::of_system().add_file(file);
            let authorities = checked.and_then(|()| Ok(Certificate::from_pem(&fs::read(file)?)?));
            tls = tls.add_root_certificate(authorities.map_err(|error| unusable_authorities(file, &error))?);
        }
        tls.build().map_err(|error| Mistake::new("smtp-ca-file", error.to_string()))
    }
}

fn unusable_authorities(file: &Path, error: &dyn fmt::Display) -> Mistake {
    Mistake::new("smtp-ca-file", format!("cannot use {}: {error}", file.display()))
}

pub(crate) fn given(setting: Option<&str>) -> Option<&str> {
    setting.map(str::trim).filter(|text| !text.is_empty())
}
