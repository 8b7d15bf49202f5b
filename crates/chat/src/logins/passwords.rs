//! The chat's rules for passwords.

use std::collections::BTreeSet;

use papo_protocol::SessionKind;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::operation::ApplyContext;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Passwords {
    /// `None` until somebody has chosen.
    pub(super) is_guarded: Option<bool>,
    pub(super) off_since: Option<WallTime>,
    /// The people whom an operator has invited since then.
    pub(super) exempt: BTreeSet<Index>,
}

impl ChatState {
    /// Whether programs too need a reasonable new password, and the present one.
    pub fn guards_passwords(&self) -> bool {
        self.logins.passwords.is_guarded.unwrap_or_else(|| self.rules().closes_for_team())
    }

    /// Whether a password may open that account, or a new one.
    pub fn allows_password(&self, user: Option<Index>) -> bool {
        let Passwords { off_since, exempt, .. } = &self.logins.passwords;
        off_since.is_none() || user.is_some_and(|user| exempt.contains(&user))
    }

    /// Whether a session stems from a password that is turned off.
    pub(crate) fn is_session_turned_off(&self, user: Index, session: u64) -> bool {
        !self.allows_password(Some(user))
            && self.accounts.password(user).is_some()
            && SessionKind::of(session) != SessionKind::SignOn
    }

    /// While passwords are off, servidores accept only an operator's invitations.
    pub(super) fn note_invited(&mut self, context: ApplyContext) {
        if self.logins.passwords.off_since.is_some_and(|since| since <= context.time) {
            self.logins.passwords.exempt.insert(context.author);
        }
    }

    pub(super) fn users_with_password(&self) -> impl Iterator<Item = Index> {
        self.user_names().listed().filter(|user| self.accounts.password(*user).is_some())
    }
}
