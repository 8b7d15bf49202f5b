use papo_protocol::Refusal;
use papo_protocol::query::{LoginRules, PasswordRules, QueryReply};

use crate::credentials;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for LoginRules {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let lacking = || {
            credentials::users_with_password(chat)
                .filter(|user| !chat.credentials.has_identity(*user))
                .count()
        };
        Ok(Plan::Reply(QueryReply::LoginRules(Box::new(PasswordRules {
            guarded: credentials::guards_passwords(chat),
            off: !chat.credentials.allows_password(None),
            without_sign_on: asker.administrator().map_or(0, |_| lacking()),
        }))))
    }
}
