use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::logins::identities::check_identity;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameKind, NameRef};

/// Erases a refused single sign-on from the list. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DismissLogin {
    /// As `refused_logins` names it.
    pub identity: String,
    /// Whether this is a new person, whose next login makes an account.
    #[serde(default)]
    pub admit: bool,
    /// The account that was taken for theirs. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub user: Option<NameRef>,
}

impl DismissLogin {
    /// The request.
    pub const fn new(identity: String, admit: bool) -> Self {
        Self { identity, admit, user: None }
    }
}

/// Leaves out what differs between the attempts of one request.
impl Hash for DismissLogin {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.identity, self.admit).hash(state);
    }
}

impl OperationHandler for DismissLogin {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .revokes(Matter::RefusedLogin.of_key(&self.identity))
            .allowed_by(Matter::Role.of_user(author))
    }
}

impl Rule for DismissLogin {
    fn use_state(&mut self, chat: &ChatState) {
        let account = chat.refused_login(&self.identity).and_then(|refusal| refusal.account);
        self.user = account.map(|user| chat.account_name(user).into());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        chat.require_refused_login(context, &self.identity)?;
        if self.admit {
            // A login that has an account is not a new person's.
            context.require(!chat.is_known_identity(&self.identity))?;
            chat.logins
                .identities
                .admit(&self.identity, self.user.as_ref().map_or(0, |user| user.id(context.index)));
        }
        chat.remove_refused_logins(|refusal| refusal.identity == self.identity);
        Ok(())
    }
}

impl Consequences for DismissLogin {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        Some("a refused login was erased".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        self.admit.then(|| scene.act(AuditAction::AdmitLogin))
    }
}
