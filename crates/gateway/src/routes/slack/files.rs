//! `files.info`, `files.delete` and `emoji.list`.

use papo_client::operation::{CancelUpload, DetachFile};
use papo_client::query::{CustomEmoji, Describe, DescribeFile};
use papo_client::{Failure, Refusal};
use papo_protocol::FileId;
use papo_protocol::log::{Index, NameKind};
use serde_json::{Map, Value, json};

use super::call::Call;
use super::error::Error;
use super::ids::{Conversation, Timestamp};
use super::names::Place;
use super::{reading, shapes};

/// Returns the file that the call names, and the index of its message.
async fn find(call: &Call<'_>) -> Result<(FileId, Option<Index>), Error> {
    let file = call.arguments.require("file")?.parse();
    let file: FileId = file.map_err(|_| Failure::new(None, Refusal::NoSuchFile.into()))?;
    Ok((file, call.ask(Describe { file: Some(file), ..Describe::default() }).await?.target))
}

pub(super) async fn info(call: &Call<'_>) -> Result<Value, Error> {
    let (id, message) = find(call).await?;
    let state = call.ask(DescribeFile { file: id, backup: false }).await?;
    let mut file = shapes::file(&state.info, &call.root);
    file["shares"] = json!({});
    for list in ["channels", "groups", "ims"] {
        file[list] = json!([]);
    }
    if let Some(found) = reading::look_up(call, message.as_slice()).await?.pop() {
        let mut place = Place::find(call, &reading::conversation_of(&found).to_string()).await?;
        let message = &found.message;
        place.names.add(call, NameKind::User, vec![message.user.clone()]).await?;
        let (list, visibility) = match place.conversation() {
            Conversation::Person(_) => ("ims", "private"),
            Conversation::Channel(name) => {
                let about = call.about(name).await?;
                if about.private { ("groups", "private") } else { ("channels", "public") }
            }
        };
        let mut share =
            json!({ "ts": Timestamp::text_of_link(&message.link), "reply_count": message.replies });
        if let Some(root) = reading::look_up(call, message.reply_to.as_slice()).await?.pop() {
            share["thread_ts"] = Timestamp::text_of_link(&root.message.link).into();
        }
        shapes::add_sender(&mut file, message, &place.names);
        file[list] = json!([place.id()]);
        file["is_public"] = (visibility == "public").into();
        file["shares"][visibility][place.id()] = json!([share]);
    }
    Ok(json!({ "file": file, "comments": [] }))
}

pub(super) async fn delete(call: &Call<'_>) -> Result<Value, Error> {
    let (file, message) = find(call).await?;
    let operation = match message {
        Some(target) => DetachFile::new(target, file).into(),
        None => CancelUpload { file }.into(),
    };
    let deleted = call.write(operation, 0).await;
    deleted.map_err(Error::naming(Refusal::Denied, "cant_delete_file"))?;
    Ok(json!({}))
}

pub(super) async fn emoji(call: &Call<'_>) -> Result<Value, Error> {
    let mut all = Map::new();
    let mut after = None;
    loop {
        let page = call.ask(CustomEmoji { after }).await?;
        for emoji in page.emoji {
            all.entry(emoji.name).or_insert_with(|| shapes::file_address(emoji.file, &call.root).into());
        }
        after = page.next;
        if after.is_none() {
            return Ok(Value::from_iter([("emoji", all)]));
        }
    }
}
