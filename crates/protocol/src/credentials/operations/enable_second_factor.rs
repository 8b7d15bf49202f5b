use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{SessionClaims, Totp};

/// Turns on the author's second factor. The request also has their `password`, and a `code` made from the secret. Their other
/// sessions end, and the reply has the recovery codes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EnableSecondFactor {
    /// The secret that `second_factor` has proposed.
    pub secret: Option<Text>,
    /// The time step of the code. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub step: u64,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub session_id: u64,
}

impl OperationHandler for EnableSecondFactor {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        require(
            is_restored || self.totp().is_some(),
            "secret",
            "um segredo de 16 a 64 bytes em Base32",
            "a secret of 16 to 64 bytes in Base32",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.secret.iter_mut().map(|secret| Field::Text("secret", secret)).collect()
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects = Effects::new()
            .sets(ConflictKey::SecondFactor.of_user(author))
            .requires(ConflictKey::Activation.of_user(author));
        // The deactivation or deletion that erased the secret may be overruled, and then no code would fit.
        if self.totp().is_none() {
            effects.yields_to(ConflictKey::Existence.of_user(author))
        } else {
            effects
        }
    }
}

impl EnableSecondFactor {
    /// Its secret, if that is valid.
    pub fn totp(&self) -> Option<Totp> {
        Totp::parse(self.secret.as_ref()?.as_str()?)
    }
}
