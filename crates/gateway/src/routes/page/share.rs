//! The address to which other apps share. The page's service worker answers it on the device, so a request arrives here only where no
//! worker runs.

use axum::extract::Request;
use axum::response::Redirect;

use crate::admission::body;
use crate::memory::Lease;

/// Discards what was shared, and leads to the page, which says so and installs the worker. The address is relative, since a proxy may
/// serve the chat under a path.
pub(super) async fn missed(request: Request) -> Redirect {
    let (head, body) = request.into_parts();
    body::drain_file(body, Lease::of(&head.extensions));
    Redirect::to("./?share=missed")
}
