//! The chat's rules for passwords.

use std::collections::BTreeSet;

use crate::Refusal;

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
