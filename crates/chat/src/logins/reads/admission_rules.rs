use papo_protocol::query::{AdmissionRules, DescribeAdmission, QueryReply};
use papo_protocol::{Refusal, RegistrationRule};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for DescribeAdmission {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, flag) = (asker.chat, self.registration_flag);
        let registration = chat.registration_rule(flag);
        Ok(Plan::Reply(QueryReply::DescribeAdmission(Box::new(AdmissionRules {
            registration,
            registration_fixed: flag != RegistrationRule::Auto || registration == RegistrationRule::Closed,
            open: chat.is_open_to_newcomers(flag),
            keyless: self.keyless_flag.unwrap_or_else(|| chat.admits_keyless(flag)),
            keyless_fixed: self.keyless_flag.is_some(),
        }))))
    }
}
