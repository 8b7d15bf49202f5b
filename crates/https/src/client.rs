//! Sends requests over a pool of connections.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use http::{Request, Response};
use http_body_util::BodyExt;
use http_body_util::combinators::UnsyncBoxBody;
use hyper::body::{Body, Bytes, Incoming};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy;
use hyper_util::client::legacy::connect::capture_connection;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use rustls::{ClientConfig, RootCertStore};
use tokio::time::timeout;
use tower::BoxError;

use crate::connector::{Connector, Unguarded};
use crate::{AddressGuard, Error, Roots};

/// How a [`Client`] differs from hyper's defaults.
#[derive(Clone, Debug)]
#[must_use]
pub struct Options(legacy::Builder);

impl Default for Options {
    fn default() -> Self {
        let mut builder = legacy::Builder::new(TokioExecutor::new());
        builder.pool_timer(TokioTimer::new());
        Self(builder)
    }
}

impl Options {
    /// Keeps at most so many idle connections to each host.
    pub fn idle_per_host(mut self, connections: usize) -> Self {
        self.0.pool_max_idle_per_host(connections);
        self
    }

    /// Closes a connection that has been idle for so long.
    pub fn idle_timeout(mut self, time: Duration) -> Self {
        self.0.pool_idle_timeout(time);
        self
    }

    /// Limits the head of an answer. The limit must be at least 8 KiB.
    pub fn max_head(mut self, bytes: usize) -> Self {
        self.0.http1_max_buf_size(bytes);
        self
    }
}

type BoxBody = UnsyncBoxBody<Bytes, BoxError>;

/// Sends requests. Clones share their connections.
///
/// It has no type parameters, because hyper would be compiled again for each kind of body and guard.
#[derive(Clone, Debug)]
pub struct Client(legacy::Client<HttpsConnector<Connector>, BoxBody>);

impl Client {
    /// Returns a client for addresses that an operator has chosen.
    pub fn new(roots: Roots, options: &Options) -> Self {
        Self::guarded(roots, options, Arc::new(Unguarded))
    }

    /// Returns a client for `http` addresses that an operator has chosen. These never go through a proxy.
    pub fn without_tls(options: &Options) -> Self {
        Self::new(Roots(RootCertStore::empty()), options)
    }

    /// Returns a client that connects only where `guard` allows it.
    pub fn guarded(roots: Roots, options: &Options, guard: Arc<dyn AddressGuard>) -> Self {
        let tls = ClientConfig::builder().with_root_certificates(roots.0).with_no_client_auth();
        let https = HttpsConnectorBuilder::new().with_tls_config(tls).https_or_http().enable_http1();
        Self(options.0.build(https.wrap_connector(Connector::new(guard))))
    }

    /// Sends a request. `patience` lasts from resolving the name to the head of the answer, so the caller must limit the body.
    ///
    /// # Errors
    /// If there is no answer. A status of failure is an answer.
    pub fn send(
        &self,
        request: Request<impl Body<Data = Bytes, Error: Into<BoxError>> + Send + 'static>,
        patience: Duration,
    ) -> BoxFuture<'static, Result<Response<Incoming>, Error>> {
        self.send_boxed(request.map(|body| body.map_err(Into::into).boxed_unsync()), patience)
    }

    fn send_boxed(
        &self,
        mut request: Request<BoxBody>,
        patience: Duration,
    ) -> BoxFuture<'static, Result<Response<Incoming>, Error>> {
        let connection = capture_connection(&mut request);
        let response = self.0.request(request);
        Box::pin(async move {
            match timeout(patience, response).await {
                Ok(response) => response.map_err(Error::failed),
                Err(_) => Err(Error::timed_out(patience, connection.connection_metadata().is_some())),
            }
        })
    }
}
