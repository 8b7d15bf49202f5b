//! What deactivating an account ends.

use crate::chat::ChatState;
use crate::chat::accounts::credentials::AccountState;
use crate::chat::views::Change;
use crate::log::Index;

impl ChatState {
    /// Ends every credential of an account. Its memberships and its identity stay, so that this can be undone.
    pub(super) fn deactivate(&mut self, user: Index, index: Index) {
        self.expel(user, index);
        self.administration.binding_expulsions.extend(self.has_inheritance().then_some(index));
        self.deactivate_in_channels(user, index);
        self.end_subscriptions(user, None);
        self.revoke_tokens_of(user);
        self.remove_second_factor(user);
        self.note(Change::Person { user });
        self.note(Change::Barred { user });
    }

    /// Applies the rules of inheritance to what was orphaned before they were in force.
    pub(in crate::chat) fn begin_inheritance(&mut self) {
        let expelled = self.accounts.all_in(&AccountState::Expelled);
        self.administration
            .binding_expulsions
            .extend(expelled.filter_map(|user| self.accounts.valid_from(user)));
        self.free_names_of_all_hooks();
        self.pass_on_all();
    }

    /// Whether that entry is an expulsion that may have decided who owns a channel.
    pub(in crate::chat) fn is_binding_expulsion(&self, entry: Index) -> bool {
        self.administration.binding_expulsions.contains(&entry)
    }
}
