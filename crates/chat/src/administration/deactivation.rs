//! What deactivating an account ends.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;
use papo_protocol::operation::Deactivate;
use papo_protocol::{Operation, Refusal};

use crate::accounts::credentials::AccountState;
use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, DueTime};

impl ChatState {
    /// Ends every credential of an account. Its memberships and its identity stay, so that this can be undone.
    pub(super) fn deactivate(&mut self, context: ApplyContext, user: Index) {
        let index = context.index;
        self.expel(user, index);
        self.administration.binding_expulsions.extend(self.rules().has_inheritance().then_some(index));
        self.end(Ending::AccountDeactivated(user));
        self.end_links_held_by(context, user);
        self.note(Change::Person { user });
        self.note(Change::Barred { user });
    }

    /// Only an operator can deactivate the last administrator.
    pub(super) fn require_dispensable(&self, context: ApplyContext, user: Index) -> Result<(), Refusal> {
        if !context.is_restored && context.author != OPERATOR && self.is_last_admin(user) {
            return Err(Refusal::LastAdmin);
        }
        Ok(())
    }

    /// The deactivation of a twin that must precede that of `user`, if one is left. The author's own account stays.
    ///
    /// Each twin gets an entry of its own, because applying cannot compare addresses.
    pub fn twin_to_deactivate(&self, author: Option<Index>, user: Index) -> Option<Deactivate> {
        let author = author.unwrap_or(OPERATOR);
        if !self.administers(author) || author != OPERATOR && self.is_last_admin(user) {
            return None;
        }
        let twin = self.active_twins(user).find(|twin| *twin != author && !self.is_last_admin(*twin))?;
        Some(Deactivate { user: self.account_name(twin).into() })
    }

    /// The writes that deactivate the guests whose date has come, each after their twins.
    pub fn due_deactivations(&self, now: impl Into<DueTime>) -> impl Iterator<Item = Operation> {
        self.ended_guests(now).map(|end| {
            let guest = end.user.name().and_then(|name| self.user_names().find(name));
            let twin = guest.and_then(|guest| self.twin_to_deactivate(None, guest));
            twin.map_or_else(|| end.into(), Operation::from)
        })
    }

    /// Applies the rules of inheritance to what was orphaned before they were in force.
    pub(crate) fn begin_inheritance(&mut self) {
        let expelled = self.accounts.all_in(&AccountState::Expelled);
        self.administration
            .binding_expulsions
            .extend(expelled.filter_map(|user| self.accounts.valid_from(user)));
        self.free_names_of_all_hooks();
        self.pass_on_all();
    }

    /// Whether that entry is an expulsion that may have decided who owns a channel.
    pub(crate) fn is_binding_expulsion(&self, entry: Index) -> bool {
        self.administration.binding_expulsions.contains(&entry)
    }
}
