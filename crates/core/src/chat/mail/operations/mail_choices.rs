use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::mail::MailLanguage;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Changes the author's choices about e-mail. What is left out stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SetMailChoices {
    /// Whether they get a mail about unread mentions and private messages. At first they do.
    pub unread: Option<bool>,
    /// The language of their mails.
    pub language: Option<MailLanguage>,
}

impl OperationHandler for SetMailChoices {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let keys = [self.unread.map(|_| "unread"), self.language.map(|_| "language")];
        keys.iter()
            .flatten()
            .fold(Effects::new(), |effects, key| effects.sets(Matter::MailChoice.of_user(author).keyed(key)))
    }
}

impl Rule for SetMailChoices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let recipient = chat.mails.recipient(context.author);
        if let Some(is_wanted) = self.unread {
            recipient.has_stopped_unread = !is_wanted;
        }
        recipient.language = self.language.or(recipient.language);
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl Consequences for SetMailChoices {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        (self.unread == Some(false))
            .then(|| format!("{} stopped the mails about unread messages", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
