use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::operation::{Deactivate, DirectoryStatus, Reactivate, SetDirectoryStatus};

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, administration, matching, user_groups};

/// Whether the directory has said this last time too. Then nothing is written.
///
/// # Errors
/// If the author administers nothing, or the directory deletes an account that it does not manage.
pub fn is_repeated_status(
    request: &SetDirectoryStatus,
    chat: &ChatState,
    author: Option<Index>,
) -> Result<bool, Refusal> {
    if !chat.accounts.administers(author.unwrap_or(OPERATOR)) {
        return Err(Refusal::Denied);
    }
    let user = chat.accounts.named_user(&request.user)?;
    let is_repeated = chat.accounts.directory_status(user) == Some(request.state);
    if !is_repeated && request.state == DirectoryStatus::Deleted && !chat.accounts.is_managed(user) {
        return Err(Refusal::Denied);
    }
    Ok(is_repeated)
}

fn deactivates(request: &SetDirectoryStatus, chat: &ChatState, user: Index) -> bool {
    request.state != DirectoryStatus::Active && !chat.accounts.is_removed(user)
}

impl Rule for SetDirectoryStatus {
    fn use_state(&mut self, chat: &ChatState) {
        let user = chat.accounts.named_user(&self.user).ok();
        let returning = user.filter(|user| {
            self.state == DirectoryStatus::Active && chat.accounts.is_suspended_by_directory(*user)
        });
        self.reactivates = returning
            .and_then(|user| matching::account_to_revive(chat, user))
            .map(|user| chat.accounts.account_name(user).into());
        self.traces = user
            .filter(|_| self.state == DirectoryStatus::Deleted)
            .and_then(|user| chat.accounts.traces_to_keep(user));
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.accounts.require_managed_person(context, &self.user)?;
        context.require(self.state != DirectoryStatus::Deleted || chat.accounts.is_managed(user))?;
        let deactivates = deactivates(self, chat, user);
        if deactivates {
            administration::require_dispensable(chat, context, user)?;
        }
        if let Some(returning) = self.reactivates.clone() {
            Reactivate { user: returning }.apply(chat, context)?;
        }
        chat.accounts.set_directory_status(user, self.state);
        if deactivates {
            Deactivate { user: self.user.clone() }.apply(chat, context)?;
        }
        if self.state == DirectoryStatus::Deleted {
            accounts::unlist(chat, user);
            user_groups::leave_directory_groups(chat, user);
            accounts::set_erased_traces(chat, user, context.index, self.traces.as_ref());
        }
        Ok(())
    }
}

impl Consequences for SetDirectoryStatus {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        (self.state != DirectoryStatus::Active)
            .then(|| format!("{} was deactivated", context.user(&self.user)))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let user = context.id(&self.user);
        if deactivates(self, context.chat, user) {
            Some(context.act(AuditAction::Deactivate))
        } else if let Some(returning) = &self.reactivates {
            Some(Act { user: context.id(returning), ..context.act(AuditAction::Reactivate) })
        } else {
            (self.state == DirectoryStatus::Deleted).then(|| context.act(AuditAction::EditAccount))
        }
    }
}
