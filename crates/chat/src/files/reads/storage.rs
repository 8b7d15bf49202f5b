use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{AccountStorage, QueryReply, Storage, StorageInfo};
use papo_protocol::{CHUNK_BYTES, MAX_FILES, Refusal};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Storage {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let (usage, account_used) = (chat.files.file_usage(), chat.files.file_bytes_of(user));
        let mut largest = if chat.accounts.administers(user) {
            chat.files.file_bytes_by_user().collect()
        } else {
            Vec::new()
        };
        // Imported emoji belong to no account.
        largest.retain(|(user, _)| *user != OPERATOR);
        largest.sort_by_key(|(_, bytes)| std::cmp::Reverse(*bytes));
        let account = |(user, bytes)| AccountStorage {
            user: chat.accounts.user_names().display(user).to_owned(),
            bytes,
        };
        Ok(Plan::Reply(QueryReply::Storage(Box::new(StorageInfo {
            account_used,
            accounts: largest.into_iter().take(100).map(account).collect(),
            chat_used: if chat.channels.is_guest(user) {
                account_used
            } else {
                usage.on_disks + usage.in_bucket
            },
            chunk_bytes: CHUNK_BYTES,
            max_files: MAX_FILES,
            ..StorageInfo::default()
        }))))
    }
}
