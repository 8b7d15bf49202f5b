//! What deactivating an account ends.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;
use papo_protocol::operation::Deactivate;
use papo_protocol::{Operation, Refusal};

use super::Administration;
use crate::accounts::credentials::AccountState;
use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, DueTime, accounts, channels, invitations, matching, programs};

/// Ends every credential of an account. Its memberships and its identity stay, so that this can be undone.
pub(super) fn deactivate(chat: &mut ChatState, context: ApplyContext, user: Index) {
    let index = context.index;
    accounts::expel(chat, user, index);
    chat.administration.binding_expulsions.extend(chat.cluster.rules().has_inheritance().then_some(index));
    chat.end(Ending::AccountDeactivated(user));
    invitations::end_links_held_by(chat, context, user);
    chat.note(Change::Person { user });
    chat.note(Change::Barred { user });
}

/// Only an operator can deactivate the last administrator.
pub(super) fn require_dispensable(
    chat: &ChatState,
    context: ApplyContext,
    user: Index,
) -> Result<(), Refusal> {
    if !context.is_restored && context.author != OPERATOR && chat.accounts.is_last_admin(user) {
        return Err(Refusal::LastAdmin);
    }
    Ok(())
}

/// The deactivation of a twin that must precede that of `user`, if one is left. The author's own account stays.
///
/// Each twin gets an entry of its own, because applying cannot compare addresses.
pub fn duplicate_to_deactivate(chat: &ChatState, author: Option<Index>, user: Index) -> Option<Deactivate> {
    let author = author.unwrap_or(OPERATOR);
    if !chat.accounts.administers(author) || author != OPERATOR && chat.accounts.is_last_admin(user) {
        return None;
    }
    let twin = matching::active_duplicates(chat, user)
        .find(|twin| *twin != author && !chat.accounts.is_last_admin(*twin))?;
    Some(Deactivate { user: chat.accounts.account_name(twin).into() })
}

/// The writes that deactivate the guests whose date has come, each after their twins.
pub fn due_deactivations(chat: &ChatState, now: impl Into<DueTime>) -> impl Iterator<Item = Operation> {
    channels::ended_guests(chat, now).map(|end| {
        let guest = end.user.name().and_then(|name| chat.accounts.user_names().find(name));
        let twin = guest.and_then(|guest| duplicate_to_deactivate(chat, None, guest));
        twin.map_or_else(|| end.into(), Operation::from)
    })
}

/// Applies the rules of inheritance to what was orphaned before they were in force.
pub(crate) fn begin_inheritance(chat: &mut ChatState) {
    let expelled = chat.accounts.all_in(&AccountState::Expelled);
    chat.administration.binding_expulsions.extend(expelled.filter_map(|user| chat.accounts.valid_from(user)));
    programs::free_names_of_all_hooks(chat);
    channels::pass_on_all(chat);
}

impl Administration {
    /// Whether that entry is an expulsion that may have decided who owns a channel.
    pub(crate) fn is_binding_expulsion(&self, entry: Index) -> bool {
        self.binding_expulsions.contains(&entry)
    }
}
