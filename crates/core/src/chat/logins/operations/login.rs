use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::Role;
use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, AuditSource, Consequences, Effects, Matter, Origin, Ruling, Scene,
};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, OperationReply, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, InvitationGrant, PasswordHash, Refusal};
use crate::log::{ErasableData, Name, NameRef};

/// Registers the author's name at the first login.
///
/// A later login with a session or the password only notes its device, and gets the same reply. A login with an
/// invitation for the name replaces its password, and ends its sessions and its own tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Login {
    /// The hash of the name's password, if it gets one. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub hash: Option<PasswordHash>,
    /// What the author's invitation allows. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub grant: Option<InvitationGrant>,
}

impl OperationHandler for Login {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Named,
            author_key: "user",
            gives_a_session: true,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Hash(&mut self.hash), Field::InvitationGrant(&mut self.grant)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let is_named = self.grant.is_some_and(|grant| grant.is_named());
        let origin = if is_named { Origin::Invitation } else { Origin::Login };
        let mut effects = Effects::new().introduces(origin, author);
        effects.has_password = self.hash.is_some();
        // An invitation replaces the password, even if its own hash is erased by now.
        if self.hash.is_some() || is_named {
            effects =
                effects.sets(Matter::Password.of_user(author)).requires(Matter::Activation.of_user(author));
        }
        if is_named {
            effects = effects
                .revokes(Matter::Identity.of_user(author))
                .also(Ruling::Grant, Matter::Activation.of_user(author));
        }
        if self.grant.is_some_and(|grant| grant.is_admin()) {
            effects = effects.with_appointment(author);
        }
        if let Some(grant) = self.grant.filter(|grant| !grant.is_named()) {
            effects = effects.allowed_by(Matter::InvitationLink.of_key(&grant.id));
        }
        if let Some(link) = self.grant.and_then(|grant| grant.guest_link()) {
            effects = effects
                .revokes(Matter::FullMembership.of_user(author))
                .also(Ruling::Set, Matter::GuestLinkUse.of_key(&link));
        }
        effects
    }

    fn audit_details(&self) -> AuditDetails {
        // Only operators invite administrators.
        let source = self.grant.filter(|grant| grant.is_admin).map(|_| AuditSource::Operator);
        AuditDetails { source, ..AuditDetails::default() }
    }
}

impl Rule for Login {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        if context.is_restored && self.hash.is_none() {
            return Vec::new();
        }
        chat.accounts.password_data_to_erase(context.author)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let replaces = self.grant.is_some_and(|grant| grant.is_named);
        // A name that was only imported can still be registered, if no password was imported with it.
        // A guest would get what it wrote in other channels.
        let needs_new_name = context.is_imported || self.grant.is_some_and(|grant| grant.is_guest);
        let is_taken =
            chat.is_held(context.author) || needs_new_name && chat.user_names().is_listed(context.author);
        if is_taken && (!replaces || !chat.is_person(context.author)) && !context.is_restored {
            return Err(Refusal::UserExists);
        }
        let is_outdated = |grant| {
            chat.is_outdated_reset(context.author, grant) || chat.is_outdated_grant(context.author, grant)
        };
        if !context.is_restored && self.grant.is_some_and(is_outdated) {
            return Err(Refusal::InvitationUsed);
        }
        if self.grant.is_some_and(|grant| !chat.use_invitation(grant, context.is_restored)) {
            return Err(Refusal::InvitationUsed);
        }
        let was_removed = chat.is_removed(context.author);
        chat.take_name_of_hooks(context.author);
        if !context.is_imported || self.hash.is_some() {
            chat.accounts.set_password(context, self.hash.as_ref());
        }
        if self.grant.is_some_and(|grant| grant.is_admin) {
            chat.make_member(context.author);
            chat.accounts.set_role(context.author, Role::AdminByOperator);
        }
        if self.hash.is_some() {
            chat.replace_topics_of(context.author, context.index);
            chat.end(Ending::Sessions(context.author, EndedSessions::All));
        }
        if self.grant.is_some() {
            chat.note_invited(context);
        }
        if let Some(grant) = self.grant.filter(|grant| !grant.is_mailed()) {
            chat.note_link_holder(grant.id, context.author);
        }
        if let Some(grant) = self.grant.filter(|_| replaces && !context.is_restored) {
            chat.erase_invitation_note(grant.id);
        }
        if replaces {
            // Whoever had stolen a session may have connected an identity of their own.
            chat.logins.identities.remove_user(context.author);
        }
        if let Some(link) = self.grant.and_then(|grant| grant.guest_link()) {
            chat.admit_guest(context, link);
        }
        // Records of another system count as authenticated, also in a backup. A first login here never is.
        let is_foreign = context.is_imported && context.is_authenticated;
        let is_listed = chat.user_names().is_listed(context.author);
        if is_listed {
            chat.note(Change::Person { user: context.author });
        } else if is_foreign {
            chat.note_imported_user(context.author);
        }
        if !is_listed || !is_foreign && chat.claim(context.author) {
            chat.join_default_channels(context.author);
        }
        chat.list_user(context.author);
        chat.note_password(context.author);
        if let Some(grant) = self.grant.filter(|_| !context.is_restored) {
            // Before cluster version 5 a grant has no origin, and the id of a mailed one is its entry.
            let mail = grant.origin.and_then(|origin| origin.mail).or((!replaces).then_some(grant.id));
            if let Some(mail) = mail {
                chat.accept_mail(mail, context.author, !chat.has_had_email(context.author));
            }
            chat.end_mailed_invitations_for(context.author);
        }
        if was_removed {
            chat.welcome_back(context.author, chat.wall_time_of(context));
        } else if self.grant.is_some_and(|grant| grant.is_admin) {
            chat.pass_on_all();
        }
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::welcome(chat, author)
    }
}

impl Consequences for Login {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let author = scene.author();
        let Some(grant) = self.grant else {
            // Anybody could register that name again, and read what it has.
            let was_imported = scene.chat.user_names().is_listed(scene.context.author);
            return was_imported.then(|| format!("{author} claimed an imported name"));
        };
        if scene.chat.accounts.has(scene.context.author) {
            return Some(format!("the password of {author} was reset"));
        }
        match scene.chat.logins.invitation_links.get(&grant.id).filter(|_| !grant.is_mailed()) {
            Some(link) => {
                link.uses.map(|_| format!("{author} used up a place of the invitation link {}", grant.id))
            }
            // An invitation for this name can only make the same account again.
            None if grant.is_named && !grant.is_admin => None,
            None => Some(format!("{author} used up an invitation")),
        }
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.context.author;
        // A restore locks each name before its first login.
        let is_only_reserved = scene.context.is_restored && !scene.chat.user_names().is_listed(user);
        let action = match self.grant? {
            grant if grant.is_admin => AuditAction::Appoint,
            grant if !grant.is_named => return None,
            _ if scene.chat.is_removed(user) => AuditAction::Reactivate,
            _ if is_only_reserved => AuditAction::Claim,
            _ if scene.chat.accounts.has(user) && !scene.chat.is_unused(user) => AuditAction::ResetPassword,
            _ => AuditAction::Claim,
        };
        Some(scene.own_act(action))
    }
}
