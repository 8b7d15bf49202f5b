//! Reads a file to its end.

use papo_client::transfer::{self, TransferError};
use papo_client::{Answer, Failure, Refusal};
use papo_protocol::FileId;
use papo_protocol::wire::request::Body;

use crate::audit::FileContent;

/// Returns the size and hash of what is given for a file, or `None` if there is no such file. `call` retries a request as long as
/// that may help.
pub(crate) fn download(
    call: &mut impl FnMut(Body) -> Result<Answer, Failure>,
    file: FileId,
    backup: bool,
) -> Result<Option<FileContent>, TransferError> {
    let mut hasher = blake3::Hasher::new();
    let state = transfer::describe(call, file, backup);
    match state.and_then(|state| transfer::download(call, file, state.info.size, backup, &mut hasher)) {
        Err(TransferError::Chat(failure)) if failure.reason == Refusal::NoSuchFile.into() => return Ok(None),
        // Too few bytes are evidence, too.
        Err(TransferError::Chat(failure)) if failure.reason == Refusal::IncompleteFile.into() => {}
        read => read?,
    }
    Ok(Some(FileContent { size: hasher.count(), hash: hasher.finalize().to_string() }))
}
