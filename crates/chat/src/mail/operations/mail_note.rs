use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::mail::operations::mail_note::MailEvent;
use papo_protocol::operation::NoteMail;
use papo_protocol::query::MailDelivery;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::outbox::{MailId, MailKind, OutgoingMail};
use crate::{ChatState, credentials, invitations, mail, timekeeping};

/// What to write when the user reads something, if anything. Their read marker would reach the log only minutes later.
pub fn note_before_reading(chat: &ChatState, user: Index) -> Option<NoteMail> {
    mail::is_awaited(chat, user).then(|| NoteMail::new(MailEvent::Back, vec![user]))
}

impl Rule for NoteMail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        let ApplyContext { index, .. } = context;
        let time = timekeeping::wall_time(chat);
        let outgoing = |kind| OutgoingMail::new(kind, context, time, self.language, None);
        if matches!(self.happening, MailEvent::TurnedOn | MailEvent::TurnedOff) {
            mail::switch_alerts(chat, self.happening == MailEvent::TurnedOn);
        }
        for &user in &self.people {
            let id = MailId { entry: self.entry, user };
            match self.happening {
                MailEvent::Forgot
                    if credentials::may_reset(chat, user, index, time)
                        && chat.outbox.may_request(user, time) =>
                {
                    chat.outbox.add(index, user, outgoing(MailKind::Reset));
                }
                MailEvent::Unread if mail::wants_unread_mail(chat, user) && !mail::is_awaited(chat, user) => {
                    chat.outbox.add(index, user, outgoing(MailKind::Unread));
                }
                MailEvent::Forgot | MailEvent::Unread | MailEvent::TurnedOn | MailEvent::TurnedOff => {}
                MailEvent::Back => mail::note_return(chat, user, index),
                MailEvent::Sent => invitations::finish_mail(chat, id, MailDelivery::Sent),
                MailEvent::Refused => invitations::finish_mail(chat, id, MailDelivery::Refused),
                MailEvent::Discarded => mail::discard_mail(chat, id),
            }
        }
        Ok(())
    }
}

impl NoConsequences for NoteMail {}
