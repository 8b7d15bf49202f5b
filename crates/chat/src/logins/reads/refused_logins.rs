use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::query::{QueryReply, RefusedLogin, RefusedLoginList, RefusedLogins};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for RefusedLogins {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let logins = chat.credentials.refusals.values().rev().map(|refusal| {
            let [email, user_name, display_name] =
                refusal.texts.each_ref().map(|it| (!it.text.is_empty()).then(|| it.text.to_string()));
            RefusedLogin {
                identity: refusal.identity.clone(),
                timestamp: timestamp::format(refusal.time),
                reason: refusal.doubt,
                account: refusal.account.map(|user| chat.accounts.user_names().display(user).to_owned()),
                email,
                verified: refusal.is_verified,
                user_name,
                display_name,
                suspended: refusal
                    .account
                    .is_some_and(|user| chat.credentials.is_suspended_login(user, &refusal.identity)),
            }
        });
        Ok(Plan::Reply(QueryReply::RefusedLogins(Box::new(RefusedLoginList { logins: logins.collect() }))))
    }
}
