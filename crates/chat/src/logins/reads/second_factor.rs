use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, SecondFactor, SecondFactorState};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for SecondFactor {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        Ok(Plan::Reply(QueryReply::SecondFactor(Box::new(SecondFactorState {
            enabled: chat.has_second_factor(user),
            required: chat.logins.second_factors.is_required,
            available: chat.accounts.password(user).is_some(),
            recovery_codes_left: chat.recovery_codes_left(user),
            secret: None,
            uri: None,
        }))))
    }
}
