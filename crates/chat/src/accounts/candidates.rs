//! Shows the chat's accounts to [`identify`], including the deleted ones that it must remember.

use std::collections::BTreeSet;

use papo_protocol::Doubt;
use papo_protocol::log::Index;
use papo_protocol::operation::DirectoryStatus;

use super::identify::{Standing, Usage, identify};
use crate::ChatState;
use crate::accounts::identify::{Candidate, Claims, Identification, Source};
use crate::operation::ApplyContext;

impl ChatState {
    pub(crate) fn identify(&self, claims: &Claims<'_>) -> Identification {
        // Nothing outranks a login, so most sign-ons need not look at other accounts.
        if let Some(user) = claims.connected {
            return identify(claims, [self.candidate(user)]);
        }
        let mut found: BTreeSet<_> = claims.disconnected.into_iter().chain(claims.namesake).collect();
        for text in claims.indexed_texts() {
            found.extend(self.accounts.indexes.shortlist.find(&text));
        }
        let mut accounts: Vec<_> =
            found.iter().copied().filter(|user| self.is_listed_person(*user)).collect();
        // Only the whole list knows which of several accounts was listed first.
        if accounts.len() > 1 {
            accounts = self.people().filter(|user| found.contains(user)).collect();
        }
        accounts.extend(found.into_iter().filter(|user| self.is_remembered(*user)));
        let identification = identify(claims, accounts.into_iter().map(|user| self.candidate(user)));
        if let (Identification::Proven(user), Source::SignOn { .. }) = (identification, claims.source)
            && self.has_suspended_address(user)
        {
            return Identification::Doubtful(user, Doubt::Unverified);
        }
        identification
    }

    pub(super) fn is_listed_person(&self, user: Index) -> bool {
        self.accounts.names.is_listed(user) && self.is_person(user)
    }

    /// The accounts that are no bots, the oldest first.
    pub(super) fn people(&self) -> impl Iterator<Item = Index> {
        self.accounts.names.listed().filter(|user| self.is_person(*user))
    }

    pub(super) fn candidate(&self, user: Index) -> Candidate<'_> {
        let standing = match self.accounts.departed.get(&user) {
            Some(&was_restricted) => Standing::Deleted { was_restricted },
            None if self.is_removed(user) => Standing::Deactivated,
            None => Standing::Active,
        };
        let usage = if self.has_identity(user) {
            Usage::Connected
        } else if self.is_blank(user) {
            Usage::Blank
        } else if self.is_claimable(user) {
            Usage::Unclaimed
        } else {
            Usage::Used
        };
        let [user_name, external_id, _] = self.directory_entry(user);
        Candidate {
            id: user,
            standing,
            deleted_at: self.accounts.deletion_of(user),
            usage,
            is_safe_from_admins: self.is_safe_from_admins(user),
            address: self.email(user),
            user_name,
            external_id,
            erased: self.erased_traces(user),
            hints: self.hints(user),
        }
    }

    /// Whether a new account would let the user escape a decision, or their directory.
    pub(super) fn must_be_remembered(&self, user: Index) -> bool {
        self.is_person(user)
            && !self.is_blank(user)
            && (self.is_restricted_account(user) || self.is_managed(user))
    }

    fn is_restricted_account(&self, user: Index) -> bool {
        self.is_guest(user) || self.is_removed(user)
    }

    /// Call it before an account is deleted. An administrator who deletes it also frees its address.
    pub(crate) fn note_departure(&mut self, context: ApplyContext, user: Index) {
        // Only the traces say that somebody who never came has left the directory.
        if self.is_blank(user) && self.directory_status(user) == Some(DirectoryStatus::Deleted) {
            self.accounts.departed.insert(user, false);
            return;
        }
        if self.must_be_remembered(user) {
            self.accounts.departed.insert(user, self.is_restricted_account(user));
        }
        if context.author != user || !self.is_remembered(user) {
            self.set_erased_traces(user, context.index, None);
        }
    }

    /// Whether this is a deleted account that its person's next login will point to.
    pub(crate) fn is_remembered(&self, user: Index) -> bool {
        self.accounts.departed.contains_key(&user)
    }
}
