//! The chat's rules for passwords.

use std::collections::BTreeSet;

use papo_protocol::SessionKind;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use super::Credentials;
use crate::ChatState;
use crate::operation::ApplyContext;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Passwords {
    /// `None` until somebody has chosen.
    pub(super) is_guarded: Option<bool>,
    pub(super) off_since: Option<WallTime>,
    /// The people whom an operator has invited since then.
    pub(super) exempt: BTreeSet<Index>,
}

/// Whether programs too need a reasonable new password, and the present one.
pub fn guards_passwords(chat: &ChatState) -> bool {
    chat.credentials.passwords.is_guarded.unwrap_or_else(|| chat.cluster.rules().closes_for_team())
}

impl Credentials {
    /// Whether a password may open that account, or a new one.
    pub fn allows_password(&self, user: Option<Index>) -> bool {
        let Passwords { off_since, exempt, .. } = &self.passwords;
        off_since.is_none() || user.is_some_and(|user| exempt.contains(&user))
    }

    /// While passwords are off, servidores accept only an operator's invitations.
    pub(crate) fn note_invited(&mut self, context: ApplyContext) {
        if self.passwords.off_since.is_some_and(|since| since <= context.time) {
            self.passwords.exempt.insert(context.author);
        }
    }
}

/// Whether a session stems from a password that is turned off.
pub(super) fn is_session_turned_off(chat: &ChatState, user: Index, session: u64) -> bool {
    !chat.credentials.allows_password(Some(user))
        && chat.accounts.password(user).is_some()
        && SessionKind::of(session) != SessionKind::SignOn
}

/// In the order in which they were listed.
pub(super) fn users_with_password(chat: &ChatState) -> Vec<Index> {
    chat.accounts.user_names().listed_among(chat.accounts.indexes.with_password.iter().copied())
}
