//! Why a request has no answer.

use std::time::Duration;

use hyper_util::client::legacy;

/// Why a request has no answer. Its text names all causes, but not the address, which may be a secret.
#[derive(Debug, thiserror::Error)]
#[error("{description}")]
pub struct Error {
    description: String,
    source: Option<legacy::Error>,
    was_connected: bool,
}

impl Error {
    pub(crate) fn timed_out(patience: Duration, was_connected: bool) -> Self {
        Self { description: format!("no answer within {patience:?}"), source: None, was_connected }
    }

    pub(crate) fn failed(error: legacy::Error) -> Self {
        Self { description: causes(&error), was_connected: !error.is_connect(), source: Some(error) }
    }

    /// Whether the time for the request has run out.
    pub const fn is_timeout(&self) -> bool {
        self.source.is_none()
    }

    /// Whether the request may have reached the server.
    pub const fn was_connected(&self) -> bool {
        self.was_connected
    }

    /// Whether the server's certificate was refused.
    pub fn is_untrusted(&self) -> bool {
        // rustls's error is hidden in two layers of io::Error, which do not give it as their source.
        self.description.contains("invalid peer certificate")
    }
}

/// Returns an error with all its sources, in one line.
pub fn causes(error: &(dyn std::error::Error + 'static)) -> String {
    let chain = std::iter::successors(Some(error), |error| (*error).source());
    chain.map(ToString::to_string).collect::<Vec<_>>().join(": ")
}

/// What to do about a refused certificate, where no file of authorities would help. `error` is the text of rustls.
pub fn certificate_advice(error: &str) -> Option<&'static str> {
    error.contains("CaUsedAsEndEntity").then_some(
        "the server presents the certificate of an authority (CA:TRUE) as its own. Give it one with CA:FALSE, which may be \
         self-signed: add `-addext basicConstraints=critical,CA:FALSE` to `openssl req -x509`",
    )
}
