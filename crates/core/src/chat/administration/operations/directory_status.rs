use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::listings::DirectoryStatus;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::operation::{ApplyContext, Deactivate, Field, OperationHandler, Reactivate, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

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

    /// Whether the directory has said this last time too. Then nothing is written.
    ///
    /// # Errors
    /// If the author administers nothing, or the directory deletes an account that it does not manage.
    pub fn is_repeated(&self, chat: &ChatState, author: Option<Index>) -> Result<bool, Refusal> {
        if !chat.administers(author.unwrap_or(OPERATOR)) {
            return Err(Refusal::Denied);
        }
        let user = chat.named_user(&self.user)?;
        let is_repeated = chat.directory_status(user) == Some(self.state);
        if !is_repeated && self.state == DirectoryStatus::Deleted && !chat.is_managed(user) {
            return Err(Refusal::Denied);
        }
        Ok(is_repeated)
    }

    fn deactivates(&self, chat: &ChatState, user: Index) -> bool {
        self.state != DirectoryStatus::Active && !chat.is_removed(user)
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
        let status = Matter::DirectoryStatus.of_user(&self.user);
        let deactivation = Effects::new().with_deactivation(&self.user).also(Ruling::Set, status.clone());
        match self.state {
            DirectoryStatus::Active => match self.reactivates.clone() {
                Some(user) => Reactivate { user }.effects(author).also(Ruling::Set, status),
                None => Effects::new().sets(status),
            },
            DirectoryStatus::Inactive => deactivation,
            DirectoryStatus::Deleted => deactivation
                .also(Ruling::Set, Matter::DirectoryEntry.of_user(&self.user))
                .also(Ruling::Set, Matter::Email.of_user(&self.user))
                .to("")
                .also(Ruling::Set, Matter::Traces.of_user(&self.user))
                .to(self.traces.as_ref().and_then(Text::as_str).unwrap_or_default()),
        }
    }
}

impl Rule for SetDirectoryStatus {
    fn use_state(&mut self, chat: &ChatState) {
        let user = chat.named_user(&self.user).ok();
        let returning = user
            .filter(|user| self.state == DirectoryStatus::Active && chat.is_suspended_by_directory(*user));
        self.reactivates = returning
            .and_then(|user| chat.account_to_revive(user))
            .map(|user| chat.account_name(user).into());
        self.traces = user
            .filter(|_| self.state == DirectoryStatus::Deleted)
            .and_then(|user| chat.traces_to_keep(user));
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = chat.require_managed_person(context, &self.user)?;
        context.require(self.state != DirectoryStatus::Deleted || chat.is_managed(user))?;
        let deactivates = self.deactivates(chat, user);
        if deactivates {
            chat.require_dispensable(context, user)?;
        }
        if let Some(returning) = self.reactivates.clone() {
            Reactivate { user: returning }.apply(chat, context)?;
        }
        chat.set_directory_status(user, self.state);
        if deactivates {
            Deactivate { user: self.user.clone() }.apply(chat, context)?;
        }
        if self.state == DirectoryStatus::Deleted {
            chat.unlist(user);
            chat.set_erased_traces(user, context.index, self.traces.as_ref());
        }
        Ok(())
    }
}

impl Consequences for SetDirectoryStatus {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (self.state != DirectoryStatus::Active).then(|| format!("{} was deactivated", scene.user(&self.user)))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.id(&self.user);
        if self.deactivates(scene.chat, user) {
            Some(scene.act(AuditAction::Deactivate))
        } else if let Some(returning) = &self.reactivates {
            Some(Act { user: scene.id(returning), ..scene.act(AuditAction::Reactivate) })
        } else {
            (self.state == DirectoryStatus::Deleted).then(|| scene.act(AuditAction::EditAccount))
        }
    }
}
