use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::query::{QueryReply, ReadTokenList, ReadTokens};

use crate::query::{Asker, Plan, QueryRule};
use crate::{credentials, programs};

impl QueryRule for ReadTokens {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        let tokens = programs::managed_tokens(chat, user);
        let listed = || tokens.iter();
        let ids = listed().filter(|token| token.only_reads).map(|token| token.digest.id()).collect();
        let paused = listed()
            .filter(|token| credentials::is_token_paused(chat, token, asker.time))
            .map(|token| token.digest.id())
            .collect();
        Ok(Plan::Reply(QueryReply::ReadTokens(Box::new(ReadTokenList { ids, paused }))))
    }
}
