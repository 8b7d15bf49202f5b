//! Which hooks may post in a channel.

use std::collections::BTreeSet;

use papo_protocol::log::Index;

use super::Channels;

impl Channels {
    pub(crate) fn add_hook(&mut self, channel: Index, user: Index, token: u64) {
        self.hooks.insert((channel, user, token));
        self.hooks_by_account.insert((user, channel, token));
    }

    pub(crate) fn remove_hook(&mut self, channel: Index, user: Index, token: u64) {
        self.hooks.remove(&(channel, user, token));
        self.hooks_by_account.remove(&(user, channel, token));
    }

    pub(crate) fn has_hook(&self, channel: Index, user: Index) -> bool {
        self.hooks_in(channel, user).next().is_some()
    }

    /// The ids of the tokens with which that account posts there.
    pub(crate) fn hooks_in(&self, channel: Index, user: Index) -> impl Iterator<Item = u64> {
        self.hooks.range((channel, user, 0)..=(channel, user, u64::MAX)).map(|(.., token)| *token)
    }

    /// The accounts of the hooks that post to the channels which the user may read.
    pub(crate) fn hooks_seen_by(&self, user: Index) -> BTreeSet<Index> {
        let readable = self.hooks.iter().filter(|(channel, ..)| self.may_read(Some(user), *channel));
        readable.map(|(_, account, _)| *account).collect()
    }

    /// The ids of the tokens of a channel's hooks.
    pub(crate) fn hook_ids(&self, channel: Index) -> impl Iterator<Item = u64> {
        self.hooks.range((channel, 0, 0)..=(channel, Index::MAX, u64::MAX)).map(|(.., token)| *token)
    }

    pub(crate) fn all_hook_ids(&self) -> impl Iterator<Item = u64> {
        self.hooks.iter().map(|(.., token)| *token)
    }

    /// Whether a hook of any channel posts under this account.
    pub(crate) fn has_any_hook(&self, user: Index) -> bool {
        self.hooks_by_account.range((user, 0, 0)..=(user, Index::MAX, u64::MAX)).next().is_some()
    }
}
