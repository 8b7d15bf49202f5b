use papo_protocol::Refusal;
use papo_protocol::query::{LoginRules, PasswordRules, QueryReply};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for LoginRules {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let lacking = || chat.users_with_password().filter(|user| !chat.has_identity(*user)).count();
        Ok(Plan::Reply(QueryReply::LoginRules(Box::new(PasswordRules {
            guarded: chat.guards_passwords(),
            off: !chat.allows_password(None),
            without_sign_on: asker.administrator().map_or(0, |_| lacking()),
        }))))
    }
}
