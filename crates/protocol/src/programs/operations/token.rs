use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{TOKEN_PREFIX, TokenDigest};

/// Creates a token for the author or for a bot. It proves the account like a session, until it is revoked. Only the reply has it.
///
/// An account can have 50 tokens.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateToken {
    /// A label that says what it is for.
    pub name: Text,
    /// The bot, which the author manages.
    pub bot: Option<NameRef>,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub digest: TokenDigest,
}

impl CreateToken {
    /// The request, without what the servidor sets.
    pub fn new(name: Text, bot: Option<NameRef>) -> Self {
        Self { name, bot, digest: TokenDigest::default() }
    }
}

impl OperationHandler for CreateToken {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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

    fn adjust(&self, facts: &mut OperationFacts) {
        facts.for_guests = self.bot.is_none();
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let bot = self.bot.as_mut().map(|bot| Field::ExistingName(NameKind::User, "bot", bot));
        [Field::Text("name", &mut self.name)].into_iter().chain(bot).collect()
    }

    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        Some((TOKEN_PREFIX, &mut self.digest))
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.bot.as_ref().unwrap_or(author);
        let effects = Effects::new()
            .also(MergeRule::Grant, ConflictKey::Token.of_user(user))
            .requires(ConflictKey::Activation.of_user(author))
            .yields_to(ConflictKey::Devices.of_user(author));
        match &self.bot {
            Some(bot) => effects
                .requires(ConflictKey::Activation.of_user(bot))
                .requires(ConflictKey::FullMembership.of_user(author))
                .allowed_by(ConflictKey::Role.of_user(author)),
            None => effects
                .yields_to(ConflictKey::Sessions.of_user(author))
                .yields_to(ConflictKey::Password.of_user(author)),
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { created: Some(self.digest.id()), ..AuditDetails::default() }
    }
}
