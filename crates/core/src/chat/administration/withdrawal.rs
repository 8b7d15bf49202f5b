//! Entries that take access away. A restore that leaves one out gives that access back, so its operator must hear of it.

use crate::chat::ChatState;
use crate::chat::operation::Operation;
use crate::log::{Entry, NameRef, Payload};

impl ChatState {
    /// Says what the next entry withdraws if it is accepted. Applying it may erase the names that this needs.
    pub fn withdrawal(&self, entry: &Entry) -> Option<String> {
        if let Payload::SessionKey(_) = entry.payload {
            return Some("all sessions were ended by `papo logout`".to_owned());
        }
        let user = |name: &NameRef| self.user_names().display(name.id(entry.index));
        let channel = |name: &NameRef| self.channel_names().display(name.id(entry.index));
        let (author, author_id) = (|| user(&entry.author), entry.author.id(entry.index));
        Some(match entry.payload.operation()? {
            Operation::Ban(ban) => match &ban.channel {
                Some(from) => format!("{} was removed from #{}", user(&ban.user), channel(from)),
                None => format!("{} was expelled", user(&ban.user)),
            },
            Operation::Deactivate(it) => format!("{} was deactivated", user(&it.user)),
            Operation::SetGuest(it) if !it.remove => {
                format!("{} was made a guest, or got another end date", user(&it.user))
            }
            Operation::DeleteMessages(it) => format!("all messages of {} were deleted", user(&it.user)),
            Operation::SetAnnouncements(it) if !it.remove => {
                format!("posting in #{} was restricted", channel(&it.channel))
            }
            Operation::EnableSecondFactor(_) => format!("{} turned on a second factor", author()),
            Operation::DisableSecondFactor(it) => {
                format!("the second factor of {} was ended", it.user.as_ref().map_or_else(author, user))
            }
            Operation::RequireSecondFactor(it) if !it.remove => "a second factor became required".to_owned(),
            Operation::UseCode(it) if it.recovery.is_some() => {
                format!("{} used up a recovery code", author())
            }
            Operation::Leave(leave) if !self.may_read(None, leave.channel.id(entry.index)) => {
                format!("{} left the private channel #{}", author(), channel(&leave.channel))
            }
            Operation::RevokeToken(revoke) => {
                let token = self.token(revoke.id)?;
                let kind = if token.channel().is_some() { "hook" } else { "token" };
                format!("the {kind} {} of {} was revoked", revoke.id, self.user_names().display(token.user()))
            }
            Operation::RevokeInvitation(revoke) => format!("the invitation link {} was revoked", revoke.id),
            Operation::SetRole(role) if !role.admin => {
                format!("{} was dismissed as an administrator", user(&role.user))
            }
            Operation::DeleteAccount(delete) => {
                format!("the account {} was deleted", delete.user.as_ref().map_or_else(author, user))
            }
            Operation::DeleteChannel(delete) => format!("#{} was deleted", channel(&delete.channel)),
            Operation::SetPassword(_) => format!("{} changed their password", author()),
            Operation::Login(login) if login.grant.is_some() && self.accounts.has(author_id) => {
                format!("the password of {} was reset", author())
            }
            Operation::Logout(logout) if logout.all => format!("{} ended all their sessions", author()),
            Operation::Logout(_) => format!("{} ended a session", author()),
            _ => return None,
        })
    }
}
