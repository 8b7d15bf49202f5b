//! The operation `directory_entry`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::directory::KEYS;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Replaces what the company's directory has said about a person. What it said before is erased. The author is an administrator or
/// an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetDirectoryEntry {
    /// The account.
    pub user: NameRef,
    /// The person's `userName` in the company's directory; the account's name if absent.
    pub user_name: Option<Text>,
    /// Their id there.
    pub external_id: Option<Text>,
    /// Whatever else the directory wants back, in up to 4 KiB.
    pub attributes: Option<Text>,
    /// Whether `accounts` leaves out this account while it is deactivated. Reactivating ends that.
    #[serde(default)]
    pub unlisted: bool,
}

impl OperationHandler for SetDirectoryEntry {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_texts([&mut self.user_name, &mut self.external_id, &mut self.attributes])
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        [Field::ExistingName(NameKind::User, "user", &mut self.user)]
            .into_iter()
            .chain(text_fields([&mut self.user_name, &mut self.external_id, &mut self.attributes]))
            .collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::DirectoryEntry.of_user(&self.user))
    }
}

pub(crate) fn text_fields(texts: [&mut Option<Text>; 3]) -> impl Iterator<Item = Field<'_>> {
    KEYS.into_iter().zip(texts).filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?)))
}

/// Drops the empty texts of an entry, and checks the lengths of the others.
///
/// # Errors
/// The key that is too long.
pub fn check_texts([user_name, external_id, attributes]: [&mut Option<Text>; 3]) -> Result<(), InvalidKey> {
    let fits = |text: &mut Option<Text>, most| {
        text.take_if(|text| text.is_empty());
        text.as_ref().is_none_or(|text| text.len() <= most)
    };
    for (key, text) in KEYS.into_iter().zip([user_name, external_id]) {
        require(fits(text, 512), key, "um texto de até 512 bytes", "a text of up to 512 bytes")?;
    }
    require(fits(attributes, 4096), "attributes", "um texto de até 4 KiB", "a text of up to 4 KiB")
}
