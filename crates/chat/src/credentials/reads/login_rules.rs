use papo_protocol::Refusal;
use papo_protocol::query::{LoginRules, PasswordRules, QueryReply};

use crate::credentials;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for LoginRules {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let with_password = &chat.accounts.indexes.with_password;
        let lacking = || with_password.len() - chat.credentials.identities.count_among(with_password);
        Ok(Plan::Reply(QueryReply::LoginRules(Box::new(PasswordRules {
            guarded: credentials::guards_passwords(chat),
            off: !chat.credentials.allows_password(None),
            without_sign_on: asker.administrator().map_or(0, |_| lacking()),
        }))))
    }
}
