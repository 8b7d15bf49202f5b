use papo_protocol::Refusal;
use papo_protocol::query::{DescribeFile, Download, QueryReply};

use super::file::file_state;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Download {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        file_state(&DescribeFile { file: self.file, backup: self.backup }, &asker)?;
        let end = || Plan::Reply(QueryReply::Download(Box::default()));
        Ok(asker.chat.files.chunk_at(self.file, self.offset).map_or_else(end, Plan::Chunk))
    }
}
