//! The chat's rules for passwords.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::chat::operation::ApplyContext;
use crate::chat::{ChatState, Refusal, SessionKind};
use crate::clock::WallTime;
use crate::log::Index;

const LEAST_CHARACTERS: usize = 8;
const LEAST_DIFFERENT_CHARACTERS: usize = 4;
const RUNS: [&str; 4] = [
    "01234567890123456789",
    "abcdefghijklmnopqrstuvwxyz",
    "qwertyuiopasdfghjklzxcvbnm",
    "1q2w3e4r5t6y7u8i9o0p",
];
/// Guessers begin with these words, and add digits and signs.
const COMMON_WORDS: [&str; 14] = [
    "password", "passw0rd", "p@ssw0rd", "senha", "mudar", "changeme", "welcome", "letmein", "iloveyou",
    "admin", "qwerty", "abc", "abcd", "papo",
];

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Passwords {
    /// `None` until somebody has chosen.
    pub(super) is_guarded: Option<bool>,
    pub(super) off_since: Option<WallTime>,
    /// The people whom an operator has invited since then.
    pub(super) exempt: BTreeSet<Index>,
}

/// Checks a password that somebody has chosen.
///
/// # Errors
/// If it would be among the first guesses.
pub fn check_new_password(user: &str, password: &str) -> Result<(), Refusal> {
    let text = password.to_lowercase();
    let reversed: String = text.chars().rev().collect();
    let word = text.trim_matches(|it: char| !it.is_alphabetic());
    let is_weak = password.chars().count() < LEAST_CHARACTERS
        || text.chars().collect::<BTreeSet<_>>().len() < LEAST_DIFFERENT_CHARACTERS
        || RUNS.iter().any(|run| run.contains(&text) || run.contains(&reversed))
        || COMMON_WORDS.contains(&word)
        || [word, &text].contains(&user.to_lowercase().as_str());
    if is_weak { Err(Refusal::WeakPassword) } else { Ok(()) }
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
    pub(in crate::chat) fn is_session_turned_off(&self, user: Index, session: u64) -> bool {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_first_guesses_are_refused() {
        for weak in
            ["1", "çãoéíúx", "abababab", "12345678", "987654321", "Password1!", "Senha@123", "Mariana2027"]
        {
            assert_eq!(check_new_password("mariana", weak), Err(Refusal::WeakPassword), "{weak}");
        }
        for good in ["a senha de mariana", "kT9#vq2x", "8402719365", "雨の日は家で本を読む"] {
            assert_eq!(check_new_password("mariana", good), Ok(()), "{good}");
        }
    }
}
