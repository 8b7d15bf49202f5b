use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

/// Tells which of the tokens that `tokens` lists only read, and which are paused.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadTokens {}

/// The tokens that can do less than others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadTokenList {
    /// The ids of those that only read.
    pub ids: Vec<u64>,
    /// The ids of those that wait for their person's next single sign-on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paused: Vec<u64>,
}

impl QueryHandler for ReadTokens {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for ReadTokens {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let listed = || chat.tokens().filter(|token| chat.may_manage_token(user, token));
        let ids = listed().filter(|token| token.only_reads).map(|token| token.digest.id()).collect();
        let paused = listed()
            .filter(|token| chat.is_token_paused(token, asker.time))
            .map(|token| token.digest.id())
            .collect();
        Ok(Plan::Reply(QueryReply::ReadTokens(Box::new(ReadTokenList { ids, paused }))))
    }
}
