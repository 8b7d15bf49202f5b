use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::operations::email::check_address;
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::mail::{Letter, LetterKind, MailLanguage};
use crate::chat::operation::invalid::require;
use crate::chat::operation::{ApplyContext, Field, InvalidKey, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef, Text};

/// Mails a link to an address that the author wants for their account. It needs their `password`, because an address can replace that.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct RequestEmail {
    /// The address.
    pub email: Option<Text>,
    /// The language of the mail. If that is unknown, the mail has both.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for RequestEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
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
        check_address(&mut self.email)?;
        require(self.email.is_some(), "email", "informado", "given")
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for RequestEmail {
    fn check_texts(&self, chat: &ChatState, author: Index) -> Result<(), Refusal> {
        chat.require_unsuspended_address(author, self.email.as_ref().and_then(Text::as_str))
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(chat.may_choose_address(context.author))?;
        if !chat.mails.may_request(context.author, chat.wall_time_of(context)) {
            return Err(Refusal::TooManyMails);
        }
        let letter = Letter::new(
            LetterKind::Confirmation,
            context,
            chat.wall_time(),
            self.language,
            self.email.as_ref(),
        );
        chat.mails.add(context.index, context.author, letter);
        Ok(())
    }
}

impl NoConsequences for RequestEmail {}
