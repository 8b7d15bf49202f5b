use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, SecondFactor, SecondFactorState};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for SecondFactor {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        Ok(Plan::Reply(QueryReply::SecondFactor(Box::new(SecondFactorState {
            enabled: chat.credentials.has_second_factor(user),
            required: chat.credentials.second_factors.is_required,
            available: chat.accounts.password(user).is_some(),
            recovery_codes_left: chat.credentials.recovery_codes_left(user),
            secret: None,
            uri: None,
        }))))
    }
}
