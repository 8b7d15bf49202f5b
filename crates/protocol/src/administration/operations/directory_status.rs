use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::accounts::listings::DirectoryStatus;
use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{NameKind, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Reactivate, Requester};

/// Tells what the company's directory says about a person's access. Only a change of that value deactivates or reactivates the
/// account. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SetDirectoryStatus {
    /// The account.
    pub user: NameRef,
    /// What the directory says. `deleted` also erases the account's address and its entry in the directory.
    pub state: DirectoryStatus,
    /// That account or a duplicate of it. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub reactivates: Option<NameRef>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub traces: Option<Text>,
}

impl SetDirectoryStatus {
    /// The request.
    pub const fn new(user: NameRef, state: DirectoryStatus) -> Self {
        Self { user, state, reactivates: None, traces: None }
    }
}

/// Leaves out what differs between the attempts of one request.
impl Hash for SetDirectoryStatus {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.user, self.state).hash(state);
    }
}

impl OperationHandler for SetDirectoryStatus {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        [Field::ExistingName(NameKind::User, "user", &mut self.user)]
            .into_iter()
            .chain(
                self.reactivates
                    .iter_mut()
                    .map(|user| Field::ExistingName(NameKind::User, "reactivates", user)),
            )
            .chain(self.traces.iter_mut().map(|traces| Field::Text("traces", traces)))
            .collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let status = ConflictKey::DirectoryStatus.of_user(&self.user);
        let deactivation = Effects::new().with_deactivation(&self.user).also(MergeRule::Set, status.clone());
        match self.state {
            DirectoryStatus::Active => match self.reactivates.clone() {
                Some(user) => Reactivate { user }.effects(author).also(MergeRule::Set, status),
                None => Effects::new().sets(status),
            },
            DirectoryStatus::Inactive => deactivation,
            DirectoryStatus::Deleted => deactivation
                .also(MergeRule::Set, ConflictKey::DirectoryEntry.of_user(&self.user))
                .also(MergeRule::Set, ConflictKey::Email.of_user(&self.user))
                .to("")
                .also(MergeRule::Set, ConflictKey::Traces.of_user(&self.user))
                .to(self.traces.as_ref().and_then(Text::as_str).unwrap_or_default()),
        }
    }
}
