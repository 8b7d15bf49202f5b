//! The first and the last step of an upload. The bytes come in between, to the address of a [`Ticket`].

use std::time::SystemTime;

use papo_client::operation::StartUpload;
use papo_client::query::DescribeFile;
use papo_client::{Failure, Reason, Refusal};
use papo_protocol::FileId;
use serde_json::{Value, json};

use super::call::Call;
use super::error::Error;
use super::names::Place;
use super::replies::unexpected;
use super::{messages, shapes};
use crate::routes::api::files::{TICKETS, Ticket};
use crate::routes::refused::Refused;

pub(super) async fn start(call: &Call<'_>) -> Result<Value, Error> {
    let name = call.arguments.require("filename")?;
    let size: u64 = call.arguments.require("length")?.parse().map_err(|_| Error::bad_argument("length"))?;
    let started = call.write(StartUpload::new(name, Some(size)).into(), 0).await?;
    let file = started.done.file.ok_or_else(unexpected)?;
    let ticket = Ticket { bearer: call.token.clone(), file };
    let sealed = call.web.transfers.ticket_key.seal(&ticket, SystemTime::now());
    Ok(json!({ "file_id": file, "upload_url": call.address(&format!("{TICKETS}{sealed}")) }))
}

/// Sends the files, if a conversation is named. Otherwise they wait for a message that links them.
pub(super) async fn complete(call: &Call<'_>) -> Result<Value, Error> {
    let arguments = &call.arguments;
    if arguments.files.is_empty() {
        return Err(Error::bad_argument("files"));
    }
    if arguments.get("channels").is_some_and(|list| list.contains(',')) {
        return Err(Error::new(
            "invalid_arguments",
            "A file belongs to one message, so `channels` may name only one. Upload it once for each.",
            "Um arquivo pertence a uma mensagem, então `channels` só pode ter um canal. Envie-o uma vez para cada um.",
        ));
    }
    let mut ids = Vec::new();
    let mut files = Vec::new();
    for id in &arguments.files {
        let id = id.parse().map_err(|_| Failure::new(None, Refusal::NoSuchFile.into()))?;
        files.push(describe(call, id).await?);
        ids.push(id);
    }
    let mut answer = match ["channel_id", "channels", "channel"].iter().find_map(|key| arguments.get(key)) {
        Some(channel) => messages::send(call, &Place::find(call, channel).await?, &ids).await?,
        None => json!({}),
    };
    answer["files"] = files.into();
    Ok(answer)
}

/// Returns the complete files that the call's message links. Slack shares such a file with the message's readers.
pub(super) async fn linked(call: &Call<'_>) -> Result<Vec<FileId>, Refused> {
    let mut complete = Vec::new();
    for file in &call.arguments.linked {
        match describe(call, *file).await {
            Ok(_) => complete.push(*file),
            Err(refused) if matches!(refused.failure.reason, Reason::Refused(_)) => {}
            Err(refused) => return Err(refused),
        }
    }
    Ok(complete)
}

async fn describe(call: &Call<'_>, id: FileId) -> Result<Value, Refused> {
    let mut file = call.ask(DescribeFile { file: id, backup: false }).await?;
    if !file.complete {
        // The bytes came over another connection, so the answer may be from a servidor that has not applied them yet.
        file = call.web.transfers.upload_state(&call.token, id).await?;
    }
    if !file.complete {
        return Err(Failure::new(None, Refusal::IncompleteFile.into()).into());
    }
    Ok(shapes::file(&file.info, &call.root))
}
