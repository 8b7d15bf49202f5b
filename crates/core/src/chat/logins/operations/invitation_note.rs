use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Scene};
use crate::chat::erasable_text::ErasableText;
use crate::chat::logins::named_invitations::InvitationNote;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, INVITATION_LIFETIME, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Notes an invitation for one name, and ends those before, except that a mail ends no other mail.
/// A servidor writes this in its author's name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NoteInvitation {
    /// The name.
    pub name: Text,
    /// Its [key](crate::log::Name::key).
    pub key: Text,
    /// The account with that name, if there is one.
    pub user: Option<NameRef>,
    /// Whether it makes an administrator.
    pub admin: bool,
    /// The id of the invitation before.
    pub replaces: Option<Index>,
    /// The entry that has asked to mail it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub letter: Option<Index>,
}

impl NoteInvitation {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "invitation_note";
}

/// Leaves out what differs between the attempts of one request.
impl Hash for NoteInvitation {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.key, self.admin).hash(state);
    }
}

impl OperationHandler for NoteInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain([Field::Text("name", &mut self.name), Field::Text("key", &mut self.key)]).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for NoteInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let user = self.user.as_ref().map(|user| user.id(context.index));
        let until = chat.wall_time().plus(INVITATION_LIFETIME);
        let letter = match user {
            Some(user) => chat.attach_note(user, self.letter, context.index, until)?,
            None => None,
        };
        if let Some(replaced) = self.replaces.filter(|id| chat.mail_of_note(*id).is_none()) {
            chat.erase_invitation_note(replaced);
        }
        let note = InvitationNote {
            name: ErasableText::new(context.index, &self.name),
            key: ErasableText::new(context.index, &self.key),
            user,
            author: context.author,
            until,
            is_admin: self.admin,
            has_ended: false,
            letter,
        };
        chat.logins.invitation_notes.insert(context.index, note);
        Ok(())
    }
}

impl Consequences for NoteInvitation {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        self.replaces.map(|id| format!("the invitation {id} was replaced"))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(if self.admin { AuditAction::AdminInvitation } else { AuditAction::Invitation }))
    }
}
