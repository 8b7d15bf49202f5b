//! `POST /api/v1/link_preview`: the preview that a text would get.

use axum::Json;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::{Failure, Reason};

use super::{calls, warnings};
use crate::admission::visit::Visitor;
use crate::routes::Web;
use crate::routes::credentials::{bearer, prove};
use crate::routes::previews::drafts;
pub(super) use crate::routes::previews::drafts::NAME;
use crate::routes::refused::Refused;

pub(super) async fn answer(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    let bearer = bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    let index = prove(&web.people, bearer, None).await?.index;
    let link = drafts::link(web, &calls::keys(body)?.remove("text").unwrap_or_default())?;
    let mut answer = match link.and_then(|link| drafts::start(web, bearer, link)) {
        Some(task) => task.await.map_err(|_| Failure::new(None, Reason::Internal))??,
        None => drafts::empty_answer(web),
    };
    answer["status"] = "OK".into();
    answer["index"] = index.into();
    // Parsed again, because the keys may be far larger than the body, and a site can take seconds.
    let mut ignored = calls::keys(body)?;
    ignored.remove("text");
    warnings::add(&mut answer, head, &ignored, None);
    Ok(Json(answer).into_response())
}
