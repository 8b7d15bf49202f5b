use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::address;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::invalid::InvalidKey;
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Sets or erases the e-mail address of an account. Everybody can erase their own. Anything else needs the right to invite that name,
/// because an address decides who gets an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetEmail {
    /// The account; the author's if absent.
    pub user: Option<NameRef>,
    /// The address. Without it, the present one is erased. As from every address, invisible characters and the punctuation around it
    /// are removed.
    pub email: Option<Text>,
}

impl OperationHandler for SetEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        address::check_key(&mut self.email, is_restored)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain(self.email.iter_mut().map(|email| Field::Text("email", email))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        let address = self.email.as_ref().and_then(Text::as_str).unwrap_or_default();
        let effects = Effects::new().sets(ConflictKey::Email.of_user(user)).to(address);
        // An address decides who gets an account.
        if user == author { effects } else { effects.allowed_by(ConflictKey::Role.of_user(author)) }
    }
}
