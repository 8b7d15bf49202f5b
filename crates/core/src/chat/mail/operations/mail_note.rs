use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::mail::invitations::MailDelivery;
use crate::chat::mail::{Letter, LetterId, LetterKind, MailLanguage};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// What a servidor notes about the mail of some people. A note that is repeated or outdated changes nothing, and is not refused.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct NoteMail {
    pub(in crate::chat::mail) happening: MailEvent,
    /// Their ids.
    pub(in crate::chat::mail) people: Vec<Index>,
    /// The entry of the letter that was sent or discarded.
    #[serde(default)]
    pub(in crate::chat::mail) entry: Index,
    pub(in crate::chat::mail) language: Option<MailLanguage>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(in crate::chat::mail) enum MailEvent {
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
    TurnedOff,
}

impl NoteMail {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "mail_note";

    pub(in crate::chat::mail) const fn new(happening: MailEvent, people: Vec<Index>) -> Self {
        Self { happening, people, entry: 0, language: None }
    }

    /// What to write when the user reads something, if anything. Their read marker would reach the log only minutes later.
    pub fn before_reading(chat: &ChatState, user: Index) -> Option<Self> {
        chat.is_awaited(user).then(|| Self::new(MailEvent::Back, vec![user]))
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for NoteMail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        let ApplyContext { index, .. } = context;
        let time = chat.wall_time();
        let letter = |kind| Letter::new(kind, context, time, self.language, None);
        if matches!(self.happening, MailEvent::TurnedOn | MailEvent::TurnedOff) {
            chat.switch_alerts(self.happening == MailEvent::TurnedOn);
        }
        for &user in &self.people {
            let id = LetterId { entry: self.entry, user };
            match self.happening {
                MailEvent::Forgot
                    if chat.may_reset(user, index, time) && chat.mails.may_request(user, time) =>
                {
                    chat.mails.add(index, user, letter(LetterKind::Reset));
                }
                MailEvent::Unread if chat.wants_unread_mail(user) && !chat.is_awaited(user) => {
                    chat.mails.add(index, user, letter(LetterKind::Unread));
                }
                MailEvent::Forgot | MailEvent::Unread | MailEvent::TurnedOn | MailEvent::TurnedOff => {}
                MailEvent::Back => chat.note_return(user, index),
                MailEvent::Sent => chat.finish_letter(id, MailDelivery::Sent),
                MailEvent::Refused => chat.finish_letter(id, MailDelivery::Refused),
                MailEvent::Discarded => chat.discard_letter(id),
            }
        }
        Ok(())
    }
}

impl NoConsequences for NoteMail {}
