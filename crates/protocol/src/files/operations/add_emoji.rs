//! The operation `add_emoji`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Adds a custom emoji, which everybody can then use as `:name:`.
///
/// It counts towards the author's quota. Texts and reactions hold only `:name:`, so show that if `custom_emoji` lacks the name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AddEmoji {
    /// Up to 100 bytes of lower-case letters, digits, `_`, `-`, `+` and `'`. No other emoji may have it.
    pub name: Text,
    /// An uploaded picture of at most 1 MiB and 2048 pixels a side.
    pub file: FileId,
}

impl AddEmoji {
    /// The largest picture, in bytes.
    pub const MAX_BYTES: u64 = 1 << 20;

    /// Its longest side. Every browser must unpack it, however small it is shown.
    pub const MAX_PIXELS: u32 = 2048;

    /// The most custom emoji in a chat. An import may bring more.
    pub const MAX_EMOJI: usize = 50_000;
}

impl OperationHandler for AddEmoji {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let name = self.name.as_str().unwrap_or_default();
        // The name in a backup may be erased, or have become a standard one.
        let was_valid = is_restored && name.len() <= papo_markup::EMOJI_NAME_BYTES;
        require(
            was_valid || papo_markup::is_emoji_name(name) || is_standard(name),
            "name",
            "um nome de até 100 bytes, com letras minúsculas, dígitos, _, -, + ou '",
            "a name of up to 100 bytes, with lower-case letters, digits, _, -, + or '",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("name", &mut self.name)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // The name of a removed emoji is erased.
        match self.name.as_str() {
            Some(name) => Effects::new().sets(ConflictKey::Emoji.of_key(&name)),
            None => Effects::new(),
        }
    }
}

/// Whether a standard emoji has this name.
pub fn is_standard(name: &str) -> bool {
    papo_markup::emoji(&format!(":{name}:")).is_some()
}
