//! The operation `mail_note`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// What a servidor notes about the mail of some people. A note that is repeated or outdated changes nothing, and is not refused.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct NoteMail {
    /// What has happened.
    pub happening: MailEvent,
    /// Their ids.
    pub people: Vec<Index>,
    /// The entry of the letter that was sent or discarded.
    #[serde(default)]
    pub entry: Index,
    /// The language that the request has asked for.
    pub language: Option<MailLanguage>,
}

/// What has happened that concerns somebody's mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailEvent {
    /// Somebody says that they have forgotten their password.
    Forgot,
    /// They have missed something.
    Unread,
    /// They have read something since their mail.
    Back,
    /// The server has taken a letter.
    Sent,
    /// A letter is no longer needed or allowed.
    Discarded,
    /// The server has refused a letter for good. Before cluster version 5, that is noted as `Sent`.
    Refused,
    /// The coordinator sends mail, or no longer does. These two concern no people.
    TurnedOn,
    /// The servidores send no more mail.
    TurnedOff,
}

impl NoteMail {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "mail_note";

    /// A note about these people.
    pub const fn new(happening: MailEvent, people: Vec<Index>) -> Self {
        Self { happening, people, entry: 0, language: None }
    }
}

impl OperationHandler for NoteMail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn version_of_values(&self) -> u32 {
        MailLanguage::required_version(self.language)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
