use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, UserNames, Users};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Users {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let names = &asker.chat.accounts.names;
        let users = asker.visible_users().into_iter().map(|user| names.display(user).to_owned()).collect();
        Ok(Plan::Reply(QueryReply::Users(Box::new(UserNames { users }))))
    }
}
