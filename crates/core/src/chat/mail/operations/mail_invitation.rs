use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::operations::email::check_address;
use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Policy, Scene, Senders,
};
use crate::chat::mail::{Letter, LetterKind, MailLanguage};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Sends invitations by e-mail. For administrators and operators. It takes one of `email`, `user` and `everybody`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct MailInvitation {
    /// The address of a newcomer, who chooses their own name.
    pub email: Option<Text>,
    /// With `email`: the id of the invitation link to send, such as one for guests. Without it, the mail admits one member.
    pub link_id: Option<u64>,
    /// An imported or provisioned account that nobody has used. The mail goes to its address.
    pub user: Option<NameRef>,
    /// All such accounts that have an address, and have had no mailed invitation in the last 7 days.
    pub everybody: bool,
    /// The language of the mail. If that is unknown, the mail has both.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for MailInvitation {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn author_key(&self) -> &'static str {
        "by"
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain(self.email.iter_mut().map(|email| Field::Text("email", email))).collect()
    }

    fn is_erased_if_refused(&self) -> bool {
        true
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_address(&mut self.email)?;
        let given = [self.email.is_some(), self.user.is_some(), self.everybody];
        require(
            given.iter().filter(|is_given| **is_given).count() == 1,
            "email",
            "informado, ou então `user` ou `everybody`, mas só um deles",
            "given, or else `user` or `everybody`, but only one of them",
        )?;
        require(
            self.link_id.is_none() || self.email.is_some(),
            "link_id",
            "informado só com `email`",
            "given only with `email`",
        )
    }

    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if !chat.administers(author) {
            return Err(Refusal::Denied);
        }
        // A second account would split that person's messages.
        if self
            .email
            .as_ref()
            .and_then(Text::as_str)
            .is_some_and(|it| chat.accounts_with_address(it).next().is_some())
        {
            return Err(Refusal::AddressTaken);
        }
        if let Some(name) = self.user.as_ref().and_then(NameRef::name) {
            chat.require_invitable(name)?;
        }
        match &self.user {
            Some(user) if chat.email(chat.named_user(user)?).is_none() => Err(Refusal::NoAddress),
            Some(_) | None => Ok(()),
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ApplyContext { author, index, .. } = context;
        let time = chat.wall_time();
        context.require_native()?;
        context.require(chat.administers(author))?;
        chat.mails.require_room()?;
        let letter = |kind| Letter::new(kind, context, time, self.language, self.email.as_ref());
        if self.email.is_some() {
            if self.link_id.is_some_and(|link| !chat.may_pass_on_link(author, link)) {
                return Err(Refusal::NoSuchInvitation);
            }
            // Single sign-on would make a full member of somebody who is meant to be a guest.
            if self.link_id.is_some() && !chat.allows_password(None) {
                return Err(Refusal::PasswordsOff);
            }
            chat.mails.add(index, 0, letter(LetterKind::Invitation { link: self.link_id }));
        } else if let Some(user) = &self.user {
            let user = chat.require_managed_person(context, user)?;
            if chat.is_removed(user) {
                return Err(Refusal::AccountDeactivated);
            }
            if !chat.is_claimable(user) {
                return Err(Refusal::AccountInUse);
            }
            context.require(chat.may_offer(author, user))?;
            chat.mails.add(index, user, letter(LetterKind::Claim));
        } else if self.everybody {
            let users: Vec<_> =
                chat.uninvited(author, time).filter(|user| chat.has_had_email(*user)).collect();
            for user in users {
                chat.mails.add(index, user, letter(LetterKind::Claim));
            }
        }
        Ok(())
    }
}

impl Consequences for MailInvitation {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: false }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        // The invitation for an account gets a note of its own.
        self.email.as_ref().map(|_| scene.act(AuditAction::Invitation))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
