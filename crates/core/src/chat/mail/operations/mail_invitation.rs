use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::identify::{Claims, Doubt, Identification};
use crate::chat::accounts::operations::email::check_address;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Scene};
use crate::chat::mail::{Letter, LetterId, LetterKind, MailLanguage};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Sends invitations by e-mail. For administrators and operators. It takes one of `email`, `user` and `everybody`.
/// Repeat it to send an invitation again. Each mail works until one of them is used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct MailInvitation {
    /// The address of a newcomer, who chooses their own name.
    pub email: Option<Text>,
    /// With `email`: the id of an invitation link, such as one for guests, of which the mail gives one place. Without it, the mail admits
    /// one member.
    pub link_id: Option<u64>,
    /// An imported or provisioned account that nobody has used, or a reactivated one. The mail goes to its address.
    pub user: Option<NameRef>,
    /// All unused accounts that have an address, except those with an open invitation whose mail waits or was sent.
    pub everybody: bool,
    /// The language of the mail. If that is unknown, the mail has both.
    pub language: Option<MailLanguage>,
    /// The entry that first invited this address, if it is invited already. Set by the servidor; a client's value is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub repeats: Option<Index>,
}

impl MailInvitation {
    fn address(&self) -> Option<&str> {
        self.email.as_ref()?.as_str()
    }
}

/// Leaves out what differs between the attempts of one request.
impl Hash for MailInvitation {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.email, self.link_id, &self.user, self.everybody, self.language).hash(state);
    }
}

/// A second account would split a person's messages, or let them escape a deactivation.
fn require_stranger(chat: &ChatState, address: &str) -> Result<(), Refusal> {
    if chat.accounts_with_address(address).next().is_some() {
        return Err(Refusal::AddressTaken);
    }
    match chat.identify(&Claims::invited(address, chat.last_applied() + 1)) {
        Identification::Stranger => Ok(()),
        Identification::Doubtful(_, Doubt::Deactivated) => Err(Refusal::AccountDeactivated),
        Identification::Known(_) | Identification::Proven(_) | Identification::Doubtful(..) => {
            Err(Refusal::AddressTaken)
        }
    }
}

impl OperationHandler for MailInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain(self.email.iter_mut().map(|email| Field::Text("email", email))).collect()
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for MailInvitation {
    fn use_state(&mut self, chat: &ChatState) {
        self.repeats = self.address().and_then(|address| chat.mails.invitations.invitee_at(address));
    }

    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        if !chat.administers(author) {
            return Err(Refusal::Denied);
        }
        if let Some(address) = self.address() {
            require_stranger(chat, address)?;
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
        let id = |user| LetterId { entry: index, user };
        if self.email.is_some() {
            if self.link_id.is_some_and(|link| !chat.may_pass_on_link(author, link)) {
                return Err(Refusal::NoSuchInvitation);
            }
            // Single sign-on would make a full member of somebody who is meant to be a guest.
            if self.link_id.is_some() && !chat.allows_password(None) {
                return Err(Refusal::PasswordsOff);
            }
            let letter = letter(LetterKind::Invitation { link: self.link_id });
            chat.add_mailed_invitation(id(0), self.repeats.unwrap_or(index), letter);
        } else if let Some(user) = &self.user {
            let user = chat.require_managed_person(context, user)?;
            if chat.is_removed(user) {
                return Err(Refusal::AccountDeactivated);
            }
            if !chat.needs_invitation(user) {
                return Err(Refusal::AccountInUse);
            }
            context.require(chat.may_offer(author, user))?;
            if chat.rules().tracks_invitations() && chat.has_unconfirmed_address(user) {
                return Err(Refusal::NoAddress);
            }
            chat.add_mailed_invitation(id(user), user, letter(LetterKind::Claim));
        } else if self.everybody {
            let users: Vec<_> =
                chat.uninvited(author, time).filter(|user| chat.has_had_email(*user)).collect();
            for user in users {
                chat.add_mailed_invitation(id(user), user, letter(LetterKind::Claim));
            }
        }
        Ok(())
    }
}

impl Consequences for MailInvitation {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        // The invitation for an account gets a note of its own.
        self.email.as_ref().map(|_| scene.act(AuditAction::Invitation))
    }
}
