use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Deletes an account: the author's own, that of their bot, or another user's if the author is an administrator.
///
/// The name is erased, and free again. A later user of the name gets a new id and inherits nothing. Messages
/// stay, under [a placeholder](crate::log::Name::DELETED_USER), unless `delete_messages` was sent before. The last
/// administrator must appoint another one first.
///
/// To delete an account with its messages, send `deactivate`, `delete_messages` and `forget`, in this order. Leave out
/// `deactivate` if a confirmed duplicate must stay active. After `still_deleting`, wait a few seconds, and send `forget` with a
/// new request id.
///
/// In a private conversation with a deleted account, `with` is `(conta apagada):NUMBER`, which is Portuguese for "deleted
/// account". Reads accept that value, and a restore changes the number. Records lack it, so find their conversation by their
/// `target`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteAccount {
    /// The user whose account is deleted; the author if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<NameRef>,
}

impl OperationHandler for DeleteAccount {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.as_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).into_iter().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        Effects::new().ends(ConflictKey::Existence.of_user(user)).confidential()
    }
}
