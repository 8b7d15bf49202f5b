use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, UserNames, Users};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Users {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let visible = asker.chat.accounts.names.listed().filter(|user| asker.may_see(*user));
        let users = visible.map(|user| asker.chat.accounts.names.display(user).to_owned()).collect();
        Ok(Plan::Reply(QueryReply::Users(Box::new(UserNames { users }))))
    }
}
