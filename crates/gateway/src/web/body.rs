//! Reads the body of a program's request.

use std::time::Duration;

use axum::body::{Body, Bytes, HttpBody};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use tokio::time::timeout;

/// How long, and for how many bytes, a refused body is still read.
const DRAIN: (Duration, usize) = (Duration::from_secs(5), 256 * 1024 * 1024);

/// How long a refused file is still read, and how long it may pause meanwhile.
const DRAIN_FILE: (Duration, Duration) = (Duration::from_secs(600), Duration::from_secs(5));

/// Why a body was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unread {
    TooLarge,
    Broken,
}

/// Reads at most `most` bytes. A body that announces more is refused at once.
pub(super) async fn read(mut body: Body, most: usize) -> Result<Bytes, Unread> {
    if body.size_hint().lower() <= most as u64 {
        match Limited::new(&mut body, most).collect().await {
            Ok(whole) => return Ok(whole.to_bytes()),
            Err(error) if error.is::<LengthLimitError>() => {}
            Err(_) => return Err(Unread::Broken),
        }
    }
    // Many clients send everything before they read. If the connection were closed, they would see that instead of the answer.
    tokio::spawn(timeout(DRAIN.0, async {
        let mut rest = Limited::new(body, DRAIN.1);
        while let Some(Ok(_)) = rest.frame().await {}
    }));
    Err(Unread::TooLarge)
}

/// Discards the rest of a refused file. Browsers read the answer only after they have sent all of it.
pub(super) fn drain_file(mut body: Body) {
    tokio::spawn(timeout(DRAIN_FILE.0, async move {
        while let Ok(Some(Ok(_))) = timeout(DRAIN_FILE.1, body.frame()).await {}
    }));
}
