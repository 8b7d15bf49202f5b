use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{ErasableData, Name};
use papo_protocol::operation::{Login, OperationReply};

use crate::accounts::credentials::Role;
use crate::consequences::{Act, Consequences, Context};
use crate::credentials::welcome::welcome_reply;
use crate::ending::{EndedSessions, Ending};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, accounts, channels, credentials, invitations, logins, programs, timekeeping};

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
        let is_taken = chat.accounts.is_held(context.author)
            || needs_new_name && chat.accounts.user_names().is_listed(context.author);
        if is_taken && (!replaces || !chat.accounts.is_person(context.author)) && !context.is_restored {
            return Err(Refusal::UserExists);
        }
        let is_outdated = |grant| {
            credentials::is_outdated_reset(chat, context.author, grant)
                || invitations::is_outdated_grant(chat, context.author, grant)
        };
        if !context.is_restored && self.grant.is_some_and(is_outdated) {
            return Err(Refusal::InvitationUsed);
        }
        if self.grant.is_some_and(|grant| !invitations::use_invitation(chat, grant, context.is_restored)) {
            return Err(Refusal::InvitationUsed);
        }
        let was_removed = chat.accounts.is_removed(context.author);
        programs::take_name_of_hooks(chat, context.author);
        if !context.is_imported || self.hash.is_some() {
            chat.accounts.set_password(context, self.hash.as_ref());
        }
        if self.grant.is_some_and(|grant| grant.is_admin) {
            channels::make_member(chat, context.author);
            chat.accounts.set_role(context.author, Role::AdminByOperator);
        }
        if self.hash.is_some() {
            channels::replace_topics_of(chat, context.author, context.index);
            chat.end(Ending::Sessions(context.author, EndedSessions::All));
        }
        if self.grant.is_some() {
            chat.credentials.note_invited(context);
        }
        if let Some(grant) = self.grant.filter(|grant| !grant.is_mailed()) {
            chat.invitations.note_link_holder(grant.id, context.author);
        }
        if let Some(grant) = self.grant.filter(|_| replaces && !context.is_restored) {
            invitations::erase_invitation_note(chat, grant.id);
        }
        if replaces {
            // Whoever had stolen a session may have connected an identity of their own.
            chat.credentials.identities.remove_user(context.author);
        }
        if let Some(link) = self.grant.and_then(|grant| grant.guest_link()) {
            invitations::admit_guest(chat, context, link);
        }
        // Records of another system count as authenticated, also in a backup. A first login here never is.
        let is_foreign = context.is_imported && context.is_authenticated;
        let is_listed = chat.accounts.user_names().is_listed(context.author);
        if is_listed {
            chat.note(Change::Person { user: context.author });
        } else if is_foreign {
            chat.accounts.note_imported_user(context.author);
        }
        if !is_listed || !is_foreign && chat.accounts.claim(context.author) {
            channels::join_default_channels(chat, context.author);
        }
        accounts::list_user(chat, context.author);
        chat.accounts.note_password(context.author);
        if let Some(grant) = self.grant.filter(|_| !context.is_restored) {
            // Before cluster version 5 a grant has no origin, and the id of a mailed one is its entry.
            let mail = grant.origin.and_then(|origin| origin.mail).or((!replaces).then_some(grant.id));
            if let Some(mail) = mail {
                invitations::accept_mail(
                    chat,
                    mail,
                    context.author,
                    !chat.accounts.has_had_email(context.author),
                );
            }
            invitations::end_mailed_invitations_for(chat, context.author);
        }
        if was_removed {
            logins::welcome_back(chat, context.author, timekeeping::wall_time_of(chat, context));
        } else if self.grant.is_some_and(|grant| grant.is_admin) {
            channels::pass_on_all(chat);
        }
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        welcome_reply(chat, author)
    }
}

impl Consequences for Login {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let author = context.author();
        let Some(grant) = self.grant else {
            // Anybody could register that name again, and read what it has.
            let was_imported = context.chat.accounts.user_names().is_listed(context.entry.author);
            return was_imported.then(|| format!("{author} claimed an imported name"));
        };
        if context.chat.accounts.has(context.entry.author) {
            return Some(format!("the password of {author} was reset"));
        }
        match context.chat.invitations.links.get(&grant.id).filter(|_| !grant.is_mailed()) {
            Some(link) => {
                link.uses.map(|_| format!("{author} used up a place of the invitation link {}", grant.id))
            }
            // An invitation for this name can only make the same account again.
            None if grant.is_named && !grant.is_admin => None,
            None => Some(format!("{author} used up an invitation")),
        }
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let user = context.entry.author;
        // A restore locks each name before its first login.
        let is_only_reserved =
            context.entry.is_restored && !context.chat.accounts.user_names().is_listed(user);
        let action = match self.grant? {
            grant if grant.is_admin => AuditAction::Appoint,
            grant if !grant.is_named => return None,
            _ if context.chat.accounts.is_removed(user) => AuditAction::Reactivate,
            _ if is_only_reserved => AuditAction::Claim,
            _ if context.chat.accounts.has(user) && !context.chat.accounts.is_unused(user) => {
                AuditAction::ResetPassword
            }
            _ => AuditAction::Claim,
        };
        Some(context.own_act(action))
    }
}
