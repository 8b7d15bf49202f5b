//! `POST /api/v1/files`: a whole file in one request. `PUT /api/v1/files/ID`: one part of a resumable upload.
//! `POST /api/upload/TICKET`: a whole file that was announced before.

use std::collections::HashMap;
use std::time::Duration;

use axum::Json;
use axum::body::{Body, HttpBody};
use axum::extract::Query;
use axum::http::Version;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use papo_client::operation::{CancelUpload, StartUpload};
use papo_client::query::FileState;
use papo_client::{Answer, Refusal};
use papo_protocol::wire::request::{self, Request};
use papo_protocol::wire::{FieldError, json};
use papo_protocol::{CHUNK_BYTES, FileId};

use super::caller::{Caller, unexpected};
use super::pipeline::{Pipeline, Progress};
use super::source::{Source, Span};
use super::{Transfer, form, refusals};
use crate::routes::api::calls::idempotency_key;
use crate::routes::api::warnings;
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::validation::{invalid, validate};

/// The largest part. It passes the default limits of reverse proxies.
pub(in crate::routes::api) const PART_BYTES: u64 = 512 * 1024;

/// Cancels an upload when it is dropped, which also happens if the client disconnects.
struct Unfinished<'a> {
    caller: &'a Caller,
    file: Option<FileId>,
}

impl Drop for Unfinished<'_> {
    fn drop(&mut self) {
        if let Some(file) = self.file {
            drop(self.caller.send(Request::new(request::Body::Write(CancelUpload { file }.into()))));
        }
    }
}

pub(super) async fn whole(transfer: &Transfer<'_>, body: &mut Body) -> Result<Response, Refused> {
    let (caller, size) = (&transfer.caller, body.size_hint().exact());
    let request = transfer.start(size)?;
    let has_key = request.request_id.is_some();
    let Ok(Answer::Done(_, started)) = caller.ask(request).await?.answer else { return Err(unexpected()) };
    let file = started.file.ok_or_else(unexpected)?;
    // With a key, a retry continues the upload, perhaps before this request has noticed that it is broken.
    let mut unfinished = Unfinished { caller, file: (!has_key).then_some(file) };
    let progress = if has_key {
        let FileState { received, complete, .. } = caller.state(file).await.map_err(refusals::of_retry)?;
        Progress { received, complete }
    } else {
        Progress { received: 0, complete: size == Some(0) }
    };
    match transfer.store(file, progress, body, Span { offset: 0, size, limit: None }).await {
        Ok((progress, end)) if progress.complete && progress.received == end => {}
        Ok(_) => return Err(refusals::other_bytes()),
        Err(refused) => {
            if refusals::is_limit(refused.failure.reason) {
                unfinished.file = Some(file);
            }
            return Err(refused);
        }
    }
    let mut answer = json::reply(&caller.describe(file).await?);
    answer["file"] = file.to_string().into();
    warnings::add_of_query(&mut answer, transfer.head, &["name", "thumbnail"]);
    unfinished.file = None;
    Ok(Json(answer).into_response())
}

pub(super) async fn part(
    transfer: &Transfer<'_>,
    file: FileId,
    body: &mut Body,
) -> Result<Response, Refused> {
    let offset = transfer.query().get("offset").and_then(|offset| offset.parse::<u64>().ok());
    let offset =
        offset.filter(|it| it.is_multiple_of(CHUNK_BYTES as u64)).ok_or_else(refusals::bad_offset)?;
    if body.size_hint().lower() > PART_BYTES {
        return Err(refusals::part_too_large());
    }
    let FileState { info, received, complete } = transfer.caller.state(file).await?;
    if offset > received {
        let language = Language::of(&transfer.head.headers);
        return Ok(
            refusals::refused(Refusal::WrongOffset).respond_with(language, &[("received", received.into())])
        );
    }
    // An unknown size is given as what is stored so far.
    let size = (complete || info.size > received).then_some(info.size);
    let span = Span { offset, size, limit: Some(offset + PART_BYTES) };
    let (progress, _) = transfer.store(file, Progress { received, complete }, body, span).await?;
    Ok(Json(progress).into_response())
}

pub(super) async fn announced(
    transfer: &Transfer<'_>,
    file: FileId,
    body: &mut Body,
) -> Result<Response, Refused> {
    let FileState { info, received, complete } = transfer.caller.state(file).await?;
    form::unwrap_file(transfer.head, body, transfer.transfers.stall).await?;
    if body.size_hint().exact().is_some_and(|length| length != info.size) {
        return Err(refusals::other_length(info.size));
    }
    let span = Span { offset: 0, size: Some(info.size), limit: None };
    match transfer.store(file, Progress { received, complete }, body, span).await? {
        (_, end) if end == info.size => Ok(format!("OK - {end}").into_response()),
        _ => Err(refusals::other_length(info.size)),
    }
}

impl Transfer<'_> {
    pub(super) fn query(&self) -> HashMap<String, String> {
        Query::try_from_uri(&self.head.uri).map(|Query(query)| query).unwrap_or_default()
    }

    /// Returns the request that starts the upload.
    fn start(&self, size: Option<u64>) -> Result<Request, Refused> {
        let media_type = self.head.headers.get(CONTENT_TYPE).map(|it| it.as_bytes().to_ascii_lowercase());
        if media_type.is_some_and(|it| it.starts_with(b"multipart/form-data")) {
            return Err(refusals::form());
        }
        let query = self.query();
        let name = query.get("name").filter(|name| !name.is_empty()).ok_or_else(refusals::no_name)?;
        let thumbnail = query.get("thumbnail").map(|id| id.parse()).transpose();
        let thumbnail = thumbnail.map_err(|_| invalid(FieldError::Range("thumbnail".to_owned())))?;
        let upload = StartUpload { thumbnail, ..StartUpload::new(name, size) };
        validate(&Request {
            session: Some(self.caller.bearer().to_owned()),
            request_id: idempotency_key(&self.head.headers)?,
            ..Request::new(request::Body::Write(upload.into()))
        })
    }

    /// Stores a body. Returns how far the file is then, and where the body has ended.
    async fn store(
        &self,
        file: FileId,
        progress: Progress,
        body: &mut Body,
        span: Span,
    ) -> Result<(Progress, u64), Refused> {
        let Self { transfers, memory, head, caller, .. } = self;
        // A waiting stream would fill the window of its connection, and block the uploads that it waits for.
        let patience = if head.version < Version::HTTP_2 { 2 * transfers.stall } else { Duration::ZERO };
        let _place = self.take_place(&memory.uploads, patience).await?;
        let mut source = Source::new(body, span, transfers.stall, &memory.chunks_up);
        let progress = Pipeline::new(caller, file, progress).run(&mut source).await?;
        Ok((progress, source.offset()))
    }
}
