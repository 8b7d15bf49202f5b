use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::mail::operations::mail_note::MailEvent;
use papo_protocol::operation::NoteMail;
use papo_protocol::query::MailDelivery;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::mail::{Letter, LetterId, LetterKind};
use crate::operation::{ApplyContext, Rule};

/// What to write when the user reads something, if anything. Their read marker would reach the log only minutes later.
pub fn note_before_reading(chat: &ChatState, user: Index) -> Option<NoteMail> {
    chat.is_awaited(user).then(|| NoteMail::new(MailEvent::Back, vec![user]))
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
