//! The commands that bots have.

use unicode_normalization::UnicodeNormalization;

use crate::operation::InvalidKey;
use crate::operation::invalid::require;

/// The most commands of the chat.
pub const MAX_COMMANDS: usize = 1000;
const NAME_CHARS: usize = 32;

/// Takes a name as people type it, with or without its slash.
pub(super) fn normalize_name(name: &mut String) -> Result<(), InvalidKey> {
    let typed = name.trim().nfkc().collect::<String>().to_lowercase();
    typed.strip_prefix('/').unwrap_or(&typed).clone_into(name);
    let is_word = name.chars().all(|sign| sign.is_alphanumeric() || matches!(sign, '-' | '_'));
    require(
        is_word && name.starts_with(char::is_alphanumeric) && name.chars().count() <= NAME_CHARS,
        "name",
        "uma palavra de até 32 letras, dígitos, hifens ou sublinhados",
        "a word of up to 32 letters, digits, hyphens or underscores",
    )
}
