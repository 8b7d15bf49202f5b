use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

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

    fn version_of_values(&self) -> u32 {
        MailLanguage::required_version(self.language)
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let keys = [self.unread.map(|_| "unread"), self.language.map(|_| "language")];
        keys.iter().flatten().fold(Effects::new(), |effects, key| {
            effects.sets(ConflictKey::MailChoice.of_user(author).keyed(key))
        })
    }
}
