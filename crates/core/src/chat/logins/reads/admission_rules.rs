use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{Refusal, RegistrationRule};

/// Tells who gets into the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeAdmission {
    /// The servidor's `--registration`. Set by the servidor.
    #[serde(skip)]
    pub registration_flag: RegistrationRule,
    /// Whether the broker's `--mode` lets in clients without a key, unless it leaves that to the chat. Set by the servidor.
    #[serde(skip)]
    pub keyless_flag: Option<bool>,
}

/// The rules in force: what `admission` has set, unless an operator's flag says otherwise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct AdmissionRules {
    /// Who may register.
    pub registration: RegistrationRule,
    /// Whether only an operator can change that.
    pub registration_fixed: bool,
    /// Whether that rule lets a newcomer register on the web now, without an invitation.
    pub open: bool,
    /// Whether ZeroMQ clients with neither a key nor an account may read public channels and talk.
    pub keyless: bool,
    /// Whether only an operator can change that.
    pub keyless_fixed: bool,
}

impl QueryHandler for DescribeAdmission {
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
