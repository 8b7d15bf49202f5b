//! Reads the body of a request, within its own limit and its [`Lease`].

use std::panic::UnwindSafe;
use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use axum::extract::Request;
use axum::http::StatusCode;
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http_body_util::{BodyExt, Limited};
use papo_client::{Failure, Reason, Refusal};
use papo_service::contain_panic;
use tokio::time::timeout;

use super::problems::Problem;
use crate::memory::{Lease, Memory};

/// The most bytes of a body that the page sends. The API and hooks have their own limits.
const PAGE_BODY: usize = 16 * 1024;

/// How long, and for how many bytes, a refused body is still read.
const DRAIN: (Duration, usize) = (Duration::from_secs(5), 256 * 1024 * 1024);

/// How long a refused file is still read, and how long it may pause meanwhile.
const DRAIN_FILE: (Duration, Duration) = (Duration::from_secs(600), Duration::from_secs(5));

/// What programs are told after [`Unread::NoMemory`], in English and in Portuguese.
pub(crate) const NO_MEMORY: (&str, &str) = (
    "The gateway has no memory for so many requests at once. Try again.",
    "O gateway não tem memória para tantos pedidos ao mesmo tempo. Tente de novo.",
);

/// Why a body was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unread {
    TooLarge,
    Broken,
    /// Newer requests have needed its memory.
    NoMemory,
}

/// Reads at most `most` bytes. A body that announces more is refused at once.
pub(crate) async fn read(mut body: Body, most: usize, lease: &Lease) -> Result<Bytes, Unread> {
    let outcome = tokio::select! {
        biased;
        () = lease.revoked() => Err(Unread::NoMemory),
        outcome = collect(&mut body, most, lease) => outcome,
    };
    if matches!(outcome, Err(Unread::TooLarge | Unread::NoMemory)) {
        drain(body, lease);
    }
    outcome
}

/// Copies the frames, because each of them, however short, would keep a whole buffer of its connection.
async fn collect(body: &mut Body, most: usize, lease: &Lease) -> Result<Bytes, Unread> {
    if body.size_hint().lower() > most as u64 {
        return Err(Unread::TooLarge);
    }
    let mut bytes = Vec::new();
    while let Some(frame) = body.frame().await {
        let data = frame.map_err(|_| Unread::Broken)?.into_data().unwrap_or_default();
        let (length, capacity) = (bytes.len() + data.len(), bytes.capacity());
        if length > most {
            return Err(Unread::TooLarge);
        }
        if length > capacity {
            bytes.reserve_exact((2 * capacity).clamp(length, most) - bytes.len());
            lease.add(bytes.capacity() - capacity);
        }
        bytes.extend_from_slice(&data);
    }
    Ok(bytes.into())
}

/// Runs a decoder of a request. Its panic becomes a refusal, which no client repeats.
pub(crate) fn decoding<T>(decode: impl FnOnce() -> T + UnwindSafe) -> Result<T, Failure> {
    contain_panic("decode", decode).ok_or_else(|| Failure::new(None, Refusal::Bug.into()))
}

/// Parses on another thread, because a large payload would hold up all other connections. Each may take megabytes, so they take turns.
pub(crate) async fn parse_in_turn<T: Send + 'static>(
    memory: &Memory,
    parse: impl FnOnce() -> T + UnwindSafe + Send + 'static,
) -> Result<T, Failure> {
    let turn = memory.parsing.take(1).await;
    // The thread keeps the turn, because it goes on even if the sender leaves.
    let parsed = tokio::task::spawn_blocking(move || (decoding(parse), turn)).await;
    parsed.map_or_else(|_| Err(Failure::new(None, Reason::Internal)), |(parsed, _)| parsed)
}

/// Middleware that reads the body of a page's request before axum's extractors do, which know no lease.
pub(crate) async fn read_ahead(request: Request, next: Next) -> Response {
    let (head, body) = request.into_parts();
    match read(body, PAGE_BODY, Lease::of(&head.extensions)).await {
        Ok(bytes) => next.run(Request::from_parts(head, bytes.into())).await,
        Err(Unread::TooLarge) => (StatusCode::PAYLOAD_TOO_LARGE, "the body is too large\n").into_response(),
        Err(Unread::Broken) => (StatusCode::BAD_REQUEST, "the body is incomplete\n").into_response(),
        Err(Unread::NoMemory) => Problem::GatewayFull.into_response(),
    }
}

/// Discards a refused body. Many clients send everything before they read. If the connection were closed, they would see that instead
/// of the answer.
pub(crate) fn drain(body: Body, lease: &Lease) {
    let lease = lease.clone();
    tokio::spawn(timeout(DRAIN.0, async move {
        let (mut rest, _lease) = (Limited::new(body, DRAIN.1), lease);
        while let Some(Ok(_)) = rest.frame().await {}
    }));
}

/// Discards the rest of a refused file. Browsers read the answer only after they have sent all of it.
pub(crate) fn drain_file(mut body: Body, lease: &Lease) {
    let lease = lease.clone();
    tokio::spawn(timeout(DRAIN_FILE.0, async move {
        let _lease = lease;
        while let Ok(Some(Ok(_))) = timeout(DRAIN_FILE.1, body.frame()).await {}
    }));
}
