//! `reactions.add` and `reactions.remove`.

use papo_client::operation::React;
use papo_client::query::Receipt;
use papo_client::{Operation, Reason, RequestId};
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::messages;
use crate::routes::refused::Refused;

pub(super) async fn react(call: &Call<'_>, remove: bool) -> Result<Value, Error> {
    let name = format!(":{}:", call.arguments.require("name")?.trim_matches(':'));
    let emoji = papo_slack::emoji::find(&name).filter(|_| call.has_slack_ids).unwrap_or(&name);
    let target = messages::target(call, &call.place().await?, call.arguments.require("timestamp")?).await?;
    let react = React::new(target.index, emoji, remove);
    let written = write_change(call, react.into(), usize::from(remove)).await;
    if written.map_err(Error::naming(Reason::BadRequest, "invalid_name"))? {
        Ok(json!({}))
    } else if remove {
        Err(Error::new("no_reaction", "You have not given this reaction.", "Você não deu esta reação."))
    } else {
        Err(Error::new(
            "already_reacted",
            "You have already given this reaction.",
            "Você já deu esta reação.",
        ))
    }
}

/// Like [`Call::write`], but returns false if the write of a token with a prefix has changed nothing. The log decides that, so only one
/// of two simultaneous calls succeeds, and a retry gets the answer of its first attempt.
pub(super) async fn write_change(
    call: &Call<'_>,
    operation: Operation,
    variant: usize,
) -> Result<bool, Refused> {
    let id =
        call.request_id(operation.wire_name(), variant)?.unwrap_or_else(|| RequestId::random().to_string());
    let written = call.submit(operation, Some(id.clone())).await?;
    if !call.has_slack_ids {
        return Ok(true);
    }
    // The write is stored, so a failed read must not make its sender repeat it.
    let receipt = call.ask(Receipt { of: id, after: written.index }).await;
    Ok(!receipt.is_ok_and(|receipt| receipt.unchanged))
}
