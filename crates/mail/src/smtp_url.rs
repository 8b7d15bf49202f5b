//! The URL of a mail server. It may hold a password, so no error quotes any part of it.

use percent_encoding::percent_decode_str;
use url::{Host, Url};

const INVALID: &str = "is not a URL such as smtp://USER@HOST:587 or smtps://USER@HOST:465. \
    A password with special characters belongs in PAPO_SMTP_PASSWORD";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Encryption {
    /// TLS from the first byte.
    Implicit,
    StartTls,
    /// STARTTLS if the server offers it. Only for loopback, where nobody can remove the offer.
    IfOffered,
    Off,
}

/// `user` and `password` are empty if the URL has none.
pub(crate) struct SmtpUrl {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) is_loopback: bool,
    pub(crate) encryption: Encryption,
    pub(crate) user: String,
    pub(crate) password: String,
}

impl SmtpUrl {
    pub(crate) fn parse(text: &str) -> Result<Self, &'static str> {
        let url = Url::parse(text).map_err(|_| INVALID)?;
        // A password with `/` or `#` ends the host early, and its beginning would pass for a port.
        if !matches!(url.path(), "" | "/") || url.fragment().is_some() || url.port() == Some(0) {
            return Err(INVALID);
        }
        // `Url` interprets the host only for the schemes of the web.
        let host = url.host_str().and_then(|host| Host::parse(host).ok()).ok_or(INVALID)?;
        let is_loopback = is_loopback(&host);
        let host = host.to_string().trim_matches(['[', ']']).to_owned();
        let encryption = match (url.scheme(), url.query()) {
            ("smtps", None | Some("tls=required")) => Encryption::Implicit,
            ("smtp", None) if is_loopback => Encryption::IfOffered,
            ("smtp", None | Some("tls=required")) => Encryption::StartTls,
            ("smtp", Some("tls=off")) => Encryption::Off,
            ("smtp" | "smtps", Some(option)) if !option.contains('@') => {
                return Err("has an unknown option: smtp:// takes `?tls=off` or `?tls=required`");
            }
            _ => return Err(INVALID),
        };
        let port = url.port().unwrap_or(if encryption == Encryption::Implicit { 465 } else { 587 });
        let decode = |part| percent_decode_str(part).decode_utf8().map(String::from).map_err(|_| INVALID);
        let (user, password) = (decode(url.username())?, decode(url.password().unwrap_or_default())?);
        Ok(Self { host, port, is_loopback, encryption, user, password })
    }
}

/// Whether this is the valid URL of a mail server on another machine.
pub fn is_remote_server(url: &str) -> bool {
    SmtpUrl::parse(url).is_ok_and(|url| !url.is_loopback)
}

pub(crate) fn is_loopback(host: &Host) -> bool {
    match host {
        Host::Domain(name) => name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    }
}
