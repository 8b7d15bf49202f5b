use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::bots::Bot;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Origin, Scene};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::programs::tokens::{MAX_TOKENS, Purpose, Token};
use crate::chat::{ChatState, HOOK_PREFIX, Refusal, TokenDigest};
use crate::log::{Index, NameKind, NameRef};

/// Creates a hook: a token with which other programs post to one channel, at `/hooks/TOKEN`. Only the reply has it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateHook {
    /// The channel, which the author moderates.
    pub channel: NameRef,
    /// The name that its messages appear under. Other hooks may have it, but no person or bot.
    pub name: NameRef,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub digest: TokenDigest,
}

impl CreateHook {
    /// The request, without what the servidor sets.
    pub fn new(channel: NameRef, name: NameRef) -> Self {
        Self { channel, name, digest: TokenDigest::default() }
    }
}

impl OperationHandler for CreateHook {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::ExistingName(NameKind::Channel, "channel", &mut self.channel),
            Field::NewName(NameKind::User, "name", &mut self.name),
        ]
    }

    fn token_mut(&mut self) -> Option<(&'static str, &mut TokenDigest)> {
        Some((HOOK_PREFIX, &mut self.digest))
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Hook, &self.name).confidential().allowed_in(&self.channel, author)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { created: Some(self.digest.id()), ..AuditDetails::default() }
    }
}

impl Rule for CreateHook {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let channel = self.channel.name().and_then(|name| chat.id_of(NameKind::Channel, name));
        let is_allowed = channel.is_some_and(|channel| chat.may_manage_hooks(author, channel));
        if is_allowed && chat.is_promised(&self.name) { Err(Refusal::UserExists) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_writer(context, &self.channel)?;
        let is_new = chat.programs.tokens.is_new(&self.digest);
        context.require(is_new && chat.may_manage_hooks(context.author, channel))?;
        let purpose = Purpose::Hook(channel);
        if !context.is_restored && chat.programs.tokens.count(|token| token.purpose == purpose) >= MAX_TOKENS
        {
            return Err(Refusal::TooManyTokens);
        }
        let user = chat.add_bot(context, &self.name, Bot::Hook)?;
        let (entry, created) = (context.index, context.time);
        chat.programs.tokens.add(Token {
            entry,
            user,
            author: context.author,
            purpose,
            digest: self.digest.clone(),
            created,
            only_reads: false,
        });
        chat.note_person(context.author);
        Ok(())
    }
}

impl Consequences for CreateHook {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::CreateHook))
    }
}
