//! Decides what may be fetched. Links are user input, and a gateway can reach what its users cannot.

use std::error::Error;
use std::net::SocketAddr;
use std::str::FromStr;
use std::sync::Arc;

use http::Uri;
use http::uri::Authority;
use papo_https::{AddressGuard, is_public, may_be_public};
use url::Url;

use crate::NoPreview;

const WEB_PORTS: [u16; 2] = [80, 443];

/// A site that an operator admits or excludes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host {
    name: url::Host,
    /// `None` admits the two ports of the web, and excludes all ports.
    port: Option<u16>,
}

impl FromStr for Host {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const EXPECTED: &str = "a host with or without its port, as in wiki.example.com or 10.0.0.7:3000";
        let authority: Authority = text.trim().parse().map_err(|_| EXPECTED)?;
        let port = authority.port_u16();
        if text.contains(['@', '*']) || (port.is_none() && authority.as_str() != authority.host()) {
            return Err(EXPECTED);
        }
        Ok(Self { name: url::Host::parse(authority.host()).map_err(|_| EXPECTED)?, port })
    }
}

impl Host {
    /// Whether a link leads to this host or to one of its subdomains.
    fn covers(&self, url: &Url) -> bool {
        // A name means the same with a final dot.
        let dotted = |name: &str| format!(".{}", name.trim_matches('.'));
        dotted(url.host_str().unwrap_or_default()).ends_with(&dotted(&self.name.to_string()))
            && self.port.is_none_or(|port| url.port_or_known_default() == Some(port))
    }
}

/// Admits sites on the internet and those that the operator lists, unless the operator excludes them.
#[derive(Clone, Debug)]
pub struct Guard {
    pub(crate) listed: Arc<[Host]>,
    pub(crate) excluded: Arc<[Host]>,
}

impl Guard {
    /// Checks what a link shows before its name is resolved.
    pub(crate) fn check(&self, url: &Url) -> Result<(), NoPreview> {
        let is_plain =
            matches!(url.scheme(), "http" | "https") && url.username().is_empty() && url.password().is_none();
        if !is_plain {
            Err(NoPreview::BadLink)
        } else if self.excluded.iter().any(|host| host.covers(url)) {
            Err(NoPreview::Excluded)
        } else if self.lists(url) || (has_web_port(url) && url.host_str().is_some_and(may_be_public)) {
            Ok(())
        } else {
            Err(NoPreview::NotPublic)
        }
    }

    fn lists(&self, url: &Url) -> bool {
        let mut named = self.listed.iter().filter(|host| url.host().is_some_and(|name| name == host.name));
        named.any(|host| match host.port {
            Some(port) => url.port_or_known_default() == Some(port),
            None => has_web_port(url),
        })
    }
}

fn has_web_port(url: &Url) -> bool {
    url.port_or_known_default().is_some_and(|port| WEB_PORTS.contains(&port))
}

impl AddressGuard for Guard {
    fn admit(&self, uri: &Uri, addresses: &[SocketAddr]) -> Result<(), Box<dyn Error + Send + Sync>> {
        let are_public = addresses.iter().all(|address| is_public(address.ip()));
        if are_public || self.lists(&uri.to_string().parse()?) {
            Ok(())
        } else {
            Err(NoPreview::NotPublic.into())
        }
    }

    /// A proxy may know private names, and a preview would show users what is there.
    fn trusts_proxy(&self) -> bool {
        false
    }
}
