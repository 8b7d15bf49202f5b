use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::operations::directory_entry::{check_texts, text_fields};
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Origin, Scene};
use crate::chat::operation::invalid::InvalidKey;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Creates an account for somebody who has not come yet. Their first single sign-on with its address claims it, or an invitation for
/// its name. The author is an administrator or an operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Provision {
    /// The name of the account.
    pub name: NameRef,
    /// The person's `userName` in the company's directory; the account's name if absent.
    pub user_name: Option<Text>,
    /// Their id there.
    pub external_id: Option<Text>,
    /// Whatever else the directory wants back, in up to 4 KiB.
    pub attributes: Option<Text>,
}

impl OperationHandler for Provision {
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
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_texts([&mut self.user_name, &mut self.external_id, &mut self.attributes])
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        [Field::NewName(NameKind::User, "name", &mut self.name)]
            .into_iter()
            .chain(text_fields([&mut self.user_name, &mut self.external_id, &mut self.attributes]))
            .collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Provision, &self.name).confidential()
    }
}

impl Rule for Provision {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.require_free_user_name(author, &self.name, self.user_name.as_ref())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(chat.administers(context.author))?;
        let user = chat.add_account(context, &self.name, None)?;
        chat.replace_topics_of(user, context.index);
        chat.list_user(user);
        chat.note_provisioned_user(user);
        chat.set_directory_entry(user, context.index, [&self.user_name, &self.external_id, &self.attributes]);
        if context.is_restored {
            chat.note_imported_people();
        }
        // Importers write as an operator, and directories with an administrator's token.
        if context.author != OPERATOR {
            chat.note_blank(user);
        }
        if self.user_name.is_some() {
            chat.note_listed(user);
        }
        chat.note_person(context.author);
        Ok(())
    }
}

impl Consequences for Provision {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::Provision))
    }
}
