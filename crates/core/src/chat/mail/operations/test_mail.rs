use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::operations::email::check_address;
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::mail::{Letter, LetterKind, MailLanguage};
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Sends a test mail, in one attempt. For administrators and operators. `mail_status` lists the result under the reply's `index`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TestMail {
    /// The address; the author's own if absent.
    pub email: Option<Text>,
    /// The language of the mail. If that is unknown, the mail has both.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for TestMail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_address(&mut self.email)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for TestMail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        let lacks_address =
            self.email.is_none() && (chat.email(author).is_none() || chat.has_suspended_address(author));
        if lacks_address && chat.administers(author) { Err(Refusal::NoAddress) } else { Ok(()) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(chat.administers(context.author))?;
        chat.mails.require_room()?;
        let letter =
            Letter::new(LetterKind::Test, context, chat.wall_time(), self.language, self.email.as_ref());
        chat.mails.add(context.index, context.author, letter);
        Ok(())
    }
}

impl NoConsequences for TestMail {}
