use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};

/// Tells which of the tokens that `tokens` lists only read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ReadTokens {}

/// The tokens that only read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ReadTokenList {
    /// Their ids.
    pub ids: Vec<u64>,
}

impl QueryHandler for ReadTokens {
    fn audience(&self) -> Audience<'_> {
        Audience::AuthenticatedOrOperator
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user.unwrap_or(OPERATOR);
        let listed =
            asker.chat.tokens().filter(|token| token.only_reads && asker.chat.may_manage_token(user, token));
        let ids = listed.map(|token| token.digest.id()).collect();
        Ok(Plan::Reply(QueryReply::ReadTokens(Box::new(ReadTokenList { ids }))))
    }
}
