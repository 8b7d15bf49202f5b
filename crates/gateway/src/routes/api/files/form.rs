//! A file that is sent inside a multipart form.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::body::Body;
use axum::http::header::CONTENT_TYPE;
use axum::http::request::Parts;
use futures::{StreamExt, stream};
use multer::{Field, Multipart};
use papo_client::Reason;
use tokio::task::yield_now;
use tokio::time::timeout;

use super::refusals;
use crate::memory::Lease;
use crate::routes::refused::Refused;

/// How much of a form is read in search of its file. The parser would keep a part's head in memory, however long it is.
const BEFORE_FILE: usize = 256 * 1024;

/// If the body is a form, replaces it by a stream of its first file.
pub(super) async fn unwrap_file(head: &Parts, body: &mut Body, stall: Duration) -> Result<(), Refused> {
    let media_type = head.headers.get(CONTENT_TYPE).and_then(|it| it.to_str().ok());
    let Ok(boundary) = multer::parse_boundary(media_type.unwrap_or_default()) else { return Ok(()) };
    let is_found = Arc::new(AtomicBool::new(false));
    let lease = Lease::of(&head.extensions).clone();
    let start = (std::mem::take(body).into_data_stream(), 0, lease, Arc::clone(&is_found));
    let frames = stream::unfold(start, |(mut frames, mut read, lease, is_found)| async move {
        // The parser takes every frame that is ready before it looks at the first.
        yield_now().await;
        let frame = frames.next().await?;
        if let (Ok(bytes), false) = (&frame, is_found.load(Ordering::Relaxed)) {
            read += bytes.len();
            lease.add(bytes.len());
        }
        (read <= BEFORE_FILE).then_some((frame, (frames, read, lease, is_found)))
    });
    let file = timeout(stall, first_file(Multipart::new(frames, boundary))).await;
    let file = file.map_err(|_| refusals::stalled(stall))?.ok_or_else(|| {
        Refused::new(
            Reason::BadRequest,
            "The form is broken, or has no file near its beginning.",
            "O formulário está quebrado, ou não tem um arquivo perto do começo.",
        )
    })?;
    is_found.store(true, Ordering::Relaxed);
    *body = Body::from_stream(file);
    Ok(())
}

async fn first_file(mut form: Multipart<'static>) -> Option<Field<'static>> {
    loop {
        let field = form.next_field().await.ok()??;
        if field.file_name().is_some() || matches!(field.name(), Some("body" | "content" | "file")) {
            return Some(field);
        }
    }
}
