//! The file that holds the whole text of a message which is too long to be shown.

use papo_client::operation::{CancelUpload, StartUpload, UploadChunk};
use papo_client::{Answer, Operation};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId};

use super::caller::{Caller, may_pass, unexpected};
use crate::routes::Web;
use crate::routes::refused::Refused;

const NAME: &str = "message.txt";

/// An upload that waits for its message.
pub(in crate::routes) struct WholeText {
    caller: Caller,
    pub(in crate::routes) file: FileId,
    can_be_retried: bool,
}

impl WholeText {
    /// Uploads a text. With the same `request_id` and the same text, a retry gets the same file, so its message is the same too.
    ///
    /// This reads nothing, because a hook may not.
    pub(in crate::routes) async fn store(
        web: &Web,
        bearer: &str,
        request_id: Option<&str>,
        text: &str,
    ) -> Result<Self, Refused> {
        let caller = Caller::new(&web.transfers.up, bearer);
        let key = request_id.map(|id| format!("{id} {}", blake3::hash(text.as_bytes())));
        let step = |number: usize, operation: Operation| Request {
            request_id: key
                .as_ref()
                .map(|key| blake3::hash(format!("{key} {number}").as_bytes()).to_string()),
            ..Request::new(Body::Write(operation))
        };
        let start = StartUpload::new(NAME, Some(text.len() as u64));
        let Ok(Answer::Done(_, started)) = caller.ask(step(0, start.into())).await?.answer else {
            return Err(unexpected());
        };
        let upload =
            Self { caller, file: started.file.ok_or_else(unexpected)?, can_be_retried: key.is_some() };
        for (number, bytes) in text.as_bytes().chunks(CHUNK_BYTES).enumerate() {
            let chunk = UploadChunk::new(upload.file, (number * CHUNK_BYTES) as u64, bytes, false);
            if let Err(refused) = upload.caller.ask(step(number + 1, chunk.into())).await {
                upload.give_up(&refused);
                return Err(refused);
            }
        }
        Ok(upload)
    }

    /// Erases the file after a failure, unless a retry will need it. A file that a message has taken stays.
    pub(in crate::routes) fn give_up(&self, refused: &Refused) {
        if !self.can_be_retried || !may_pass(&refused.failure) {
            drop(self.caller.send(Request::new(Body::Write(CancelUpload { file: self.file }.into()))));
        }
    }
}
