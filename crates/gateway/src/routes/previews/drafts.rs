//! `link_preview`: the preview that a text would get. Nothing is stored.

use papo_client::Reason;
use papo_client::query::SecondFactor;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::request::Body;
use serde_json::{Value, json};
use tokio::task::JoinHandle;

use super::{link_in, proven};
use crate::routes::Web;
use crate::routes::credentials::{owner, succeeded};
use crate::routes::refused::Refused;

pub(in crate::routes) const NAME: &str = "link_preview";

/// Returns the link in the `text` of a request.
pub(in crate::routes) fn link(web: &Web, text: &Value) -> Result<Option<String>, Refused> {
    match text {
        Value::Null => Ok(None),
        Value::String(text) if text.len() <= MESSAGE_BYTES => Ok(link_in(web, text)),
        _ => Err(Refused::new(
            Reason::BadRequest,
            format!("`text` must be a text of up to {MESSAGE_BYTES} bytes."),
            format!("O campo `text` deve ser um texto de até {MESSAGE_BYTES} bytes."),
        )),
    }
}

/// The keys of an answer that has no preview.
pub(in crate::routes) fn empty_answer(web: &Web) -> Value {
    json!({ "enabled": web.sites.is_some() })
}

/// Starts to fetch a link, if there is room. The task keeps its turn even if the client leaves, because resolving cannot be cancelled.
pub(in crate::routes) fn start(
    web: &Web,
    bearer: &str,
    link: String,
) -> Option<JoinHandle<Result<Value, Refused>>> {
    let permit = web.sites.as_ref()?.admit()?;
    let (web, bearer) = (web.clone(), bearer.to_owned());
    Some(tokio::spawn(async move {
        let _permit = permit;
        answer(&web, &bearer, &link).await
    }))
}

async fn answer(web: &Web, bearer: &str, link: &str) -> Result<Value, Refused> {
    // A fetch could carry out what an assistant has read. Servidores refuse this read to tokens that only read.
    succeeded(web.people.call(proven(Body::read(SecondFactor {}), bearer)).await)?;
    let user = owner(&web.people, bearer).await?.ok_or_else(Refused::invalid_bearer)?;
    let mut answer = empty_answer(web);
    if let Some(sites) = &web.sites
        && let Some(summary) = sites.summary(&web.memory, &user.display, link).await
    {
        answer["preview"] = json!({ "address": link, "title": summary.title });
        if let Some(description) = summary.description {
            answer["preview"]["description"] = description.into();
        }
    }
    Ok(answer)
}
