use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Ruling, Scene,
};
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::programs::tokens::{MAX_TOKENS, Purpose, Token};
use crate::chat::{ChatState, Refusal, TOKEN_PREFIX, TokenDigest};
use crate::log::{NameKind, NameRef, Text};

/// Creates a token for the author or for a bot. It proves the account like a session, until it is revoked. Only the reply has it.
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
            .also(Ruling::Grant, Matter::Token.of_user(user))
            .requires(Matter::Activation.of_user(author))
            .yields_to(Matter::Devices.of_user(author));
        match &self.bot {
            Some(bot) => effects
                .requires(Matter::Activation.of_user(bot))
                .requires(Matter::FullMembership.of_user(author))
                .allowed_by(Matter::Role.of_user(author)),
            None => effects
                .yields_to(Matter::Sessions.of_user(author))
                .yields_to(Matter::Password.of_user(author)),
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { created: Some(self.digest.id()), ..AuditDetails::default() }
    }
}

impl Rule for CreateToken {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // It had ended when the backup was made. A text that was erased in this log has its hash.
        if context.is_restored && self.name == Text::Erased([0; 16]) {
            return Ok(());
        }
        let user = self.bot.as_ref().map_or(context.author, |bot| bot.id(context.index));
        chat.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
        let is_new = chat.programs.tokens.is_new(&self.digest);
        let is_allowed = self.bot.is_none() || chat.may_manage_bot(context.author, user);
        context.require(is_new && is_allowed && !chat.is_removed(user))?;
        if !context.is_restored {
            // Everybody may speak for a name without a password.
            chat.require_protected(user)?;
            if chat.programs.tokens.count(|token| token.user == user) >= MAX_TOKENS {
                return Err(Refusal::TooManyTokens);
            }
        }
        let (entry, purpose) =
            (context.index, Purpose::Account(ErasableText::new(context.index, &self.name)));
        chat.programs.tokens.add(Token {
            entry,
            user,
            author: context.author,
            purpose,
            digest: self.digest.clone(),
            created: context.time,
            only_reads: false,
        });
        chat.note_person(context.author);
        Ok(())
    }
}

impl Consequences for CreateToken {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.unless_personal(scene.own_act(AuditAction::CreateToken))
    }
}
