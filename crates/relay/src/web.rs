//! HTTP requests, with limits for their answers.

use std::time::Duration;

use http::Response;
use http::request::Builder;
use http_body_util::{BodyExt, LengthLimitError, Limited};
use hyper::body::{Bytes, Incoming};
use papo_https::{Client, Options, Roots};
use tokio::time::timeout;

/// With its envelope, an answer must fit into the 512 KiB that a gateway takes.
pub(crate) const MAX_ANSWER: usize = 500 * 1024;

#[derive(Debug, thiserror::Error)]
pub(crate) enum NoAnswer {
    /// The server has certainly not got the request.
    #[error("{0}")]
    NotSent(String),
    #[error("{0}")]
    Broken(String),
    #[error("timeout")]
    Timeout,
}

#[derive(Clone)]
pub(crate) struct Web(Client);

impl Web {
    /// No connection is used twice. If the server closed it meanwhile, nobody would know whether a command has run.
    pub(crate) fn new() -> Self {
        Self(Client::new(Roots::of_system(), &Options::default().idle_per_host(0)))
    }

    pub(crate) async fn send(
        &self,
        head: Builder,
        body: String,
        patience: Duration,
    ) -> Result<Response<Incoming>, NoAnswer> {
        let head = head.header("User-Agent", concat!("papo-relay/", env!("CARGO_PKG_VERSION")));
        let request = head.body(body).map_err(|error| NoAnswer::NotSent(error.to_string()))?;
        self.0.send(request, patience).await.map_err(|error| {
            match (error.was_connected(), error.is_timeout()) {
                (false, _) => NoAnswer::NotSent(error.to_string()),
                (true, false) => NoAnswer::Broken(error.to_string()),
                (true, true) => NoAnswer::Timeout,
            }
        })
    }

    /// Sends a request, and reads the whole answer. Its body is `None` if it is too long.
    pub(crate) async fn fetch(
        &self,
        head: Builder,
        body: String,
        patience: Duration,
    ) -> Result<Response<Option<Bytes>>, NoAnswer> {
        let (head, body) = self.send(head, body, patience).await?.into_parts();
        let read = timeout(patience, Limited::new(body, MAX_ANSWER).collect())
            .await
            .map_err(|_| NoAnswer::Timeout)?;
        let body = match read {
            Ok(body) => Some(body.to_bytes()),
            Err(error) if error.is::<LengthLimitError>() => None,
            Err(error) => return Err(NoAnswer::Broken(error.to_string())),
        };
        Ok(Response::from_parts(head, body))
    }
}
