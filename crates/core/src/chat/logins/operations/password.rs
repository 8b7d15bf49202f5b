use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, OperationReply, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, PasswordHash, Refusal};
use crate::log::{ErasableData, Name, NameRef};

/// Sets or replaces the password of the author's name. All earlier sessions and the tokens in that name end, and the reply
/// includes a new session.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetPassword {
    /// The hash of the password. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub hash: Option<PasswordHash>,
}

impl OperationHandler for SetPassword {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: true,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Hash(&mut self.hash)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let mut effects = Effects::new()
            .sets(Matter::Password.of_user(author))
            .requires(Matter::Activation.of_user(author));
        effects.has_password = self.hash.is_some();
        // A password that was replaced is erased.
        if effects.has_password { effects } else { effects.obsolete() }
    }
}

impl Rule for SetPassword {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        chat.accounts.password_data_to_erase(context.author)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        // An import must not take over accounts that exist here.
        if context.is_imported && !context.is_restored && chat.accounts.has(context.author) {
            return Err(Refusal::UserExists);
        }
        // The session may have ended after it was checked.
        let is_disabled = chat.is_removed(context.author);
        // A password would let somebody in whom the provider of single sign-on no longer does.
        if !context.is_restored && (is_disabled || chat.is_without_password(context.author)) {
            return Err(Refusal::Denied);
        }
        chat.accounts.set_password(context, Some(self.hash.as_ref().ok_or(Refusal::Denied)?));
        chat.note_password(context.author);
        chat.replace_topics_of(context.author, context.index);
        chat.end(Ending::Sessions(context.author, EndedSessions::All));
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::welcome(chat, author)
    }
}

impl Consequences for SetPassword {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} changed their password", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.own_change(AuditAction::ChangePassword)
    }
}
