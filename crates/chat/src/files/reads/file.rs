use papo_protocol::Refusal;
use papo_protocol::query::{DescribeFile, FileState, QueryReply};

use crate::files;
use crate::query::{Asker, Plan, QueryRule};

/// Refuses an asker who may not read the file, as if it did not exist.
pub(super) fn file_state(query: &DescribeFile, asker: &Asker<'_>) -> Result<FileState, Refusal> {
    let chat = asker.chat;
    let may_read = query.backup || files::may_read_file(chat, asker.user()?, query.file);
    let found =
        chat.files.file_info(query.file).zip(chat.files.file_progress(query.file)).filter(|_| may_read);
    let (info, (received, complete)) = found.ok_or(Refusal::NoSuchFile)?;
    Ok(FileState { info, received, complete })
}

impl QueryRule for DescribeFile {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::Reply(QueryReply::DescribeFile(Box::new(file_state(self, &asker)?))))
    }
}
