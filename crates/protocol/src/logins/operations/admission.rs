use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::RegistrationRule;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::invalid::require;
use crate::operation::{InvalidKey, OperationFacts, OperationHandler, Requester};

/// Changes who gets into the chat. It has one of its two keys. The author is an administrator or an operator.
///
/// It is refused with `set_by_operator` where a flag of the servidores decides that.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetAdmission {
    /// Who may register. Only an operator chooses `closed`, or ends it.
    pub registration: Option<RegistrationRule>,
    /// Whether ZeroMQ clients with neither a key nor an account, such as the course project's, may read public channels and talk.
    pub keyless: Option<bool>,
    /// Whether another choice is in force now. Only backups say so: a restore must not open the chat on its way.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub replaced: bool,
}

impl OperationHandler for SetAdmission {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.registration.is_some() != self.keyless.is_some(),
            "keyless",
            "true ou false, se e somente se falta `registration`",
            "true or false, if and only if `registration` is absent",
        )
    }

    fn effects(&self, _: &NameRef) -> Effects {
        match self.keyless {
            Some(is_on) => Effects::new().switches(ConflictKey::KeylessClients.of_chat(), is_on),
            None => Effects::new().sets(ConflictKey::Registration.of_chat()),
        }
    }
}
