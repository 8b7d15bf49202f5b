//! What a request and its answer cost in the [budget](super::budget). Bodies are added by [`body::read`](super::body::read).

use std::sync::Arc;

use axum::body::{Body, HttpBody, to_bytes};
use axum::extract::Request;
use axum::http::Version;
use axum::response::Response;
use axum_server::ConnectionShutdown;
use http_body_util::BodyExt;
use papo_transport::Home;

use super::http2::InProgress;
use super::pool::Lease;
use super::sessions::Admission;
use crate::admission::meter::Meter;

/// The task and the state of one request.
const REQUEST: usize = 6 * 1024;
/// The place of one header in its map.
const HEADER: usize = 64;
/// What counts for a body that an HTTP/2 client may send before anybody reads it.
const AHEAD: u64 = 64 * 1024;

/// The cost of one request, from its head to the last byte of its answer.
pub(crate) struct Charge {
    pub(crate) lease: Lease,
    connection: Option<ConnectionShutdown>,
    stream: Option<InProgress>,
}

impl Charge {
    /// Counts the head of a request, and gives the request its lease.
    pub(crate) fn begin(
        admission: &Admission,
        behind_proxy: bool,
        home: Home,
        request: &mut Request,
    ) -> Self {
        let lease = admission.budget.lease(home);
        let connection = request.extensions().get::<ConnectionShutdown>().cloned();
        let headers =
            request.headers().iter().map(|(name, value)| HEADER + name.as_str().len() + value.len());
        let target = request.uri().path_and_query().map_or(0, |target| target.as_str().len());
        let mut bytes = REQUEST + target + headers.sum::<usize>();
        let mut stream = None;
        if request.version() >= Version::HTTP_2 {
            bytes += request.body().size_hint().upper().map_or(AHEAD, |length| length.min(AHEAD)) as usize;
            // The connection keeps the buffers of its streams. But that of a proxy also carries other people's requests.
            if let Some(connection) = connection.clone().filter(|_| !behind_proxy) {
                let tables = request.extensions().get::<Arc<Meter>>().map(|meter| Arc::clone(&meter.tables));
                stream = tables.map(|tables| tables.begin(&admission.tables, home, &connection));
                lease.close_when_revoked(connection);
            }
        }
        lease.set(bytes);
        request.extensions_mut().insert(lease.clone());
        Self { lease, connection, stream }
    }

    /// Counts an answer until it is sent. `is_shared` says that its bytes exist only once, as those of the page's files do. Downloads
    /// and event streams have places of their own instead.
    pub(crate) async fn end(self, response: Response, is_shared: bool) -> Response {
        match (response.body().size_hint().exact(), self.stream) {
            // The connection is busy until such a body ends.
            (None, Some(stream)) => {
                return response.map(|body| Body::new(body.map_frame(move |frame| (frame, &stream).0)));
            }
            (None | Some(0), _) => return response,
            (Some(_), _) => {}
        }
        let (head, body) = response.into_parts();
        let bytes = to_bytes(body, usize::MAX).await.expect("a body of known length is in memory");
        self.lease.set(REQUEST + if is_shared { 0 } else { bytes.len() });
        if let Some(connection) = self.connection {
            self.lease.close_when_revoked(connection);
        }
        Response::from_parts(head, Body::from(self.lease.attach(bytes)))
    }
}
