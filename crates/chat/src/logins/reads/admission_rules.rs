use papo_protocol::query::{AdmissionRules, DescribeAdmission, QueryReply};
use papo_protocol::{Refusal, RegistrationRule};

use crate::accounts;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeAdmission {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, flag) = (asker.chat, self.registration_flag);
        let registration = chat.accounts.registration_rule(flag);
        Ok(Plan::Reply(QueryReply::DescribeAdmission(Box::new(AdmissionRules {
            registration,
            registration_fixed: flag != RegistrationRule::Auto || registration == RegistrationRule::Closed,
            open: accounts::is_open_to_newcomers(chat, flag),
            keyless: self.keyless_flag.unwrap_or_else(|| accounts::admits_keyless(chat, flag)),
            keyless_fixed: self.keyless_flag.is_some(),
        }))))
    }
}
