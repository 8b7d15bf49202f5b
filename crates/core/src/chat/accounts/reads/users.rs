use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

/// Lists the users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Users {}

/// All users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserNames {
    /// Their names, in the order of their first login.
    pub users: Vec<String>,
}

impl QueryHandler for Users {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for Users {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let visible = asker.chat.accounts.names.listed().filter(|user| asker.may_see(*user));
        let users = visible.map(|user| asker.chat.accounts.names.display(user).to_owned()).collect();
        Ok(Plan::Reply(QueryReply::Users(Box::new(UserNames { users }))))
    }
}
