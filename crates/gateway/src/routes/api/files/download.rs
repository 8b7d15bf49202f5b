//! `GET /api/v1/files/ID`: a file, or a range of it.

use axum::body::Body;
use axum::http::header::{
    ACCEPT_RANGES, CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_LENGTH, CONTENT_RANGE,
    CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG,
};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Response};
use papo_client::Refusal;
use papo_protocol::FileId;

use super::headers::{Wanted, disposition, wanted};
use super::{Transfer, pump, refusals};
use crate::routes::language::Language;
use crate::routes::page::files::is_known;
use crate::routes::refused::Refused;

/// A file that is opened by itself has no origin, and runs no script. The rest is what browsers' own viewers need.
const POLICY: &str = "sandbox; default-src 'none'; img-src 'self'; media-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'";
/// A browser may keep a file, but must ask each time whether its user may still read it.
const CACHING: &str = "private, no-cache";

pub(super) async fn serve(transfer: &Transfer<'_>, file: FileId) -> Result<Response, Refused> {
    let state = transfer.caller.state(file).await?;
    if !state.complete {
        return Err(refusals::refused(Refusal::IncompleteFile));
    }
    let (headers, size, tag) = (&transfer.head.headers, state.info.size, format!("\"{file}\""));
    let always = [
        (ETAG, tag.as_str()),
        (CACHE_CONTROL, CACHING),
        (CONTENT_SECURITY_POLICY, POLICY),
        (ACCEPT_RANGES, "bytes"),
    ];
    if is_known(headers, &file.to_string()) {
        return Ok((StatusCode::NOT_MODIFIED, always).into_response());
    }
    let (status, range, content_range) = match wanted(headers, &tag, size) {
        Wanted::All => (StatusCode::OK, 0..size, None),
        Wanted::Part(part) => {
            let header = [(CONTENT_RANGE, format!("bytes {}-{}/{size}", part.start, part.end - 1))];
            (StatusCode::PARTIAL_CONTENT, part, Some(header))
        }
        Wanted::Beyond => {
            let refusal = refusals::beyond(size).respond(Language::of(headers));
            return Ok(([(CONTENT_RANGE, format!("bytes */{size}"))], refusal).into_response());
        }
    };
    // The servidor names a type only for what is safe to show, and finds it in the bytes.
    let media_type = state.info.media_type;
    let is_inline = media_type.is_some() && !transfer.query().contains_key("download");
    let content = [
        (CONTENT_TYPE, media_type.unwrap_or_else(|| "application/octet-stream".to_owned())),
        (CONTENT_DISPOSITION, disposition(&state.info.name, is_inline)),
        (CONTENT_LENGTH, (range.end - range.start).to_string()),
    ];
    let body = if transfer.head.method == Method::HEAD || range.is_empty() {
        Body::empty()
    } else {
        pump::start(transfer, file, range).await?
    };
    Ok((status, always, content, content_range, body).into_response())
}
