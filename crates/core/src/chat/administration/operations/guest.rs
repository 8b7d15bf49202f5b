use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Ruling, Scene,
};
use crate::chat::operation::invalid::{InvalidKey, normalize_time};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Makes a member a guest in the channels that they have joined, changes a guest's end date, or makes a guest a member. The author is
/// an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetGuest {
    /// The account.
    pub user: NameRef,
    /// When the account is deactivated (RFC 3339); never if absent.
    pub until: Option<String>,
    /// Whether they become a member.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for SetGuest {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        normalize_time("until", &mut self.until)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let membership = Matter::FullMembership.of_user(&self.user);
        let effects = Effects::new()
            .switches(membership.clone(), self.remove)
            .also(Ruling::Revoke, Matter::GuestDate.of_user(&self.user));
        if self.remove {
            effects.requires(membership).allowed_by(Matter::Role.of_user(author))
        } else {
            effects.revokes(Matter::Role.of_user(&self.user))
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), until: self.until.clone(), ..AuditDetails::default() }
    }
}

impl Rule for SetGuest {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed_person(context, &self.user)?;
        if self.remove {
            chat.make_member(user);
            return Ok(());
        }
        context.require(!chat.accounts.is_admin(user))?;
        let until = chat.end_date(context, self.until.as_deref())?;
        if !context.is_restored {
            chat.require_protected(user)?;
        }
        // A backup may bring this for somebody who administers here.
        if chat.accounts.is_admin(user) {
            chat.set_admin(user, false);
        }
        chat.make_guest(user, until, context.index);
        // Their bots read more than they may.
        chat.revoke_bot_tokens_of(user);
        chat.end_links_held_by(context, user);
        chat.pass_on_all();
        chat.note(Change::Person { user });
        Ok(())
    }
}

impl Consequences for SetGuest {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (!self.remove)
            .then(|| format!("{} was made a guest, or got another end date", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.remove { AuditAction::MakeMember } else { AuditAction::MakeGuest };
        Some(scene.act(action))
    }
}
