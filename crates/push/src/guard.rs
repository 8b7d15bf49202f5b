//! Decides where pushes may go. Endpoints are user input, and a servidor can reach what its users cannot.
//!
//! An endpoint is checked when it is stored and before each push. Its name can resolve to anything, so the addresses are
//! checked too, and only those are connected to.

use std::error::Error;
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;

use http::Uri;
use http::uri::{Authority, Scheme};
use papo_https::{AddressGuard, is_public, may_be_public};

const HTTPS_PORT: u16 = 443;

/// Why no push goes to an endpoint. The texts do not repeat the endpoint, which is a secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadEndpoint {
    /// It cannot be parsed.
    #[error("it is not a plain URL")]
    Malformed,
    /// It has a user name or a password.
    #[error("it has credentials")]
    Credentials,
    /// It has another scheme or port.
    #[error("it is not https on port 443, and --push-allow does not list it")]
    NotHttps,
    /// Its host is not on the internet.
    #[error("its address is not public, and --push-allow does not list it")]
    NotPublic,
}

/// The host and port of a push service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Service {
    /// In lower case; an IPv6 address has its brackets.
    host: String,
    port: u16,
}

impl Service {
    pub(crate) fn of(uri: &Uri) -> Result<Self, BadEndpoint> {
        let default_port = if uri.scheme() == Some(&Scheme::HTTP) { 80 } else { HTTPS_PORT };
        Self::at(uri.authority().ok_or(BadEndpoint::Malformed)?, Some(default_port))
    }

    fn at(authority: &Authority, default_port: Option<u16>) -> Result<Self, BadEndpoint> {
        if authority.as_str().contains('@') {
            return Err(BadEndpoint::Credentials);
        }
        let host = authority.host();
        // A port that is no number must not pass for an absent one.
        let port = if authority.as_str() == host { default_port } else { authority.port_u16() };
        let port = port.filter(|_| !host.is_empty()).ok_or(BadEndpoint::Malformed)?;
        Ok(Self { host: host.to_ascii_lowercase(), port })
    }

    /// Whether the host is a public address, or a name that may have one.
    pub(crate) fn may_be_public(&self) -> bool {
        may_be_public(&self.host)
    }

    /// The address, if the host is one in its usual spelling.
    pub(crate) fn address(&self) -> Option<IpAddr> {
        self.to_string().parse::<SocketAddr>().ok().map(|address| address.ip())
    }

    /// The origin of this service's URLs with that scheme (RFC 6454).
    pub(crate) fn origin(&self, scheme: &str) -> String {
        match (scheme, self.port) {
            ("https", HTTPS_PORT) | ("http", 80) => format!("{scheme}://{}", self.host),
            _ => format!("{scheme}://{self}"),
        }
    }
}

impl FromStr for Service {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let service = text.parse().ok().and_then(|authority| Self::at(&authority, None).ok());
        service.ok_or("a host and its port, as in push.example.com:8443")
    }
}

impl fmt::Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

/// Admits push services on the internet, and those that the operator lists. It does no I/O.
#[derive(Clone, Debug, Default)]
pub struct Guard {
    allowed: Vec<Service>,
}

impl Guard {
    /// `allowed` may have any address and port, and may use http.
    pub const fn new(allowed: Vec<Service>) -> Self {
        Self { allowed }
    }

    /// Parses an endpoint.
    ///
    /// # Errors
    /// If no push may go there.
    pub fn check(&self, endpoint: &str) -> Result<(Uri, Service), BadEndpoint> {
        let uri: Uri = endpoint.parse().map_err(|_| BadEndpoint::Malformed)?;
        let service = Service::of(&uri)?;
        let is_allowed = self.allowed.contains(&service);
        match uri.scheme_str() {
            Some("http" | "https") if is_allowed => Ok((uri, service)),
            Some("https") if !service.may_be_public() => Err(BadEndpoint::NotPublic),
            Some("https") if service.port == HTTPS_PORT => Ok((uri, service)),
            _ => Err(BadEndpoint::NotHttps),
        }
    }

    /// Checks the addresses to which the name of a service resolves.
    ///
    /// # Errors
    /// If one of them must not be connected to.
    pub fn check_addresses(&self, service: &Service, addresses: &[SocketAddr]) -> Result<(), BadEndpoint> {
        let are_public = addresses.iter().all(|address| is_public(address.ip()));
        if are_public || self.allowed.contains(service) { Ok(()) } else { Err(BadEndpoint::NotPublic) }
    }
}

impl AddressGuard for Guard {
    fn admit(&self, uri: &Uri, addresses: &[SocketAddr]) -> Result<(), Box<dyn Error + Send + Sync>> {
        Ok(self.check_addresses(&Service::of(uri)?, addresses)?)
    }
}
