//! What an HTTP request costs: its head, its answer, and what it leaves in its connection. Whoever reads a body adds that.

use std::sync::{Arc, Mutex, PoisonError};

use axum::body::{Body, HttpBody, to_bytes};
use axum::extract::Request;
use axum::http::Version;
use axum::response::Response;
use axum_server::ConnectionShutdown;
use http_body_util::BodyExt;
use papo_transport::Home;

use super::figures::{AHEAD, FREE_TABLE_ENTRIES, HEADER, HTTP2_STREAMS, REQUEST, TABLE_ENTRY};
use super::lease::NOBODY;
use super::{Lease, Memory};

/// The cost of one request, from its head to the last byte of its answer.
pub(crate) struct Charge {
    pub(crate) lease: Lease,
    connection: Option<ConnectionShutdown>,
    stream: Option<InProgress>,
}

impl Charge {
    /// Counts the head of a request, and gives the request its lease.
    pub(crate) fn begin(memory: &Memory, behind_proxy: bool, home: Home, request: &mut Request) -> Self {
        let lease = memory.requests.lease(home, 0);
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
                let tables = request.extensions().get::<Arc<Tables>>();
                stream = tables.map(|tables| tables.begin(memory, home, &connection));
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

/// The tables of one HTTP/2 connection. They grow with its streams, and never shrink.
///
/// They have a pool of their own, because open browsers may fill it for hours, and that must cost no request its memory. All idle
/// connections count as one address, so they give way first: their clients only have to connect again.
#[derive(Debug, Default)]
pub(crate) struct Tables(Mutex<Option<Count>>);

#[derive(Debug)]
struct Count {
    /// Streams can pile up before any handler runs, so each request counts as if it had come together with the others.
    requests: usize,
    in_progress: usize,
    lease: Lease,
}

/// Keeps a connection busy.
struct InProgress(Arc<Tables>);

impl Tables {
    /// Counts a request.
    fn begin(self: &Arc<Self>, memory: &Memory, home: Home, connection: &ConnectionShutdown) -> InProgress {
        let mut count = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let count = count.get_or_insert_with(|| {
            let lease = memory.tables.lease(home, FREE_TABLE_ENTRIES * TABLE_ENTRY);
            lease.close_when_revoked(connection.clone());
            Count { requests: 0, in_progress: 0, lease }
        });
        count.requests = (count.requests + 1).min(HTTP2_STREAMS as usize);
        count.in_progress += 1;
        count.lease.move_to(home);
        count.lease.set(count.requests * TABLE_ENTRY);
        InProgress(Arc::clone(self))
    }
}

impl Drop for InProgress {
    fn drop(&mut self) {
        if let Some(count) = &mut *self.0.0.lock().unwrap_or_else(PoisonError::into_inner) {
            count.in_progress -= 1;
            if count.in_progress == 0 {
                count.lease.move_to(NOBODY.into());
            }
        }
    }
}
