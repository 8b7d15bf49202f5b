use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::TokenDigest;
use crate::consequences::{AuditDetails, Effects};
use crate::log::NameRef;
use crate::operation::{CreateToken, Field, OperationFacts, OperationHandler};

/// Creates a token that only reads. It can write nothing, and marks nothing as read. Only the reply has it.
///
/// It can search, read, download files and receive events. Typing, presence and every read that returns a secret, such as an
/// invitation, are refused with `read_only_token`. It stays read-only after a restore.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct CreateReadToken {
    /// The keys, which are those of `token`.
    pub keys: CreateToken,
}

impl From<CreateToken> for CreateReadToken {
    fn from(keys: CreateToken) -> Self {
        Self { keys }
    }
}

impl OperationHandler for CreateReadToken {
    fn facts() -> OperationFacts {
        CreateToken::facts()
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        self.keys.adjust(facts);
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.keys.fields_mut()
    }

    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        self.keys.token_mut()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        self.keys.effects(author)
    }

    fn audit_details(&self) -> AuditDetails {
        self.keys.audit_details()
    }
}
