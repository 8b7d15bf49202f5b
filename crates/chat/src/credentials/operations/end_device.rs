use papo_protocol::operation::EndDevice;
use papo_protocol::{DeviceId, DeviceLabel, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::ending::{EndedSessions, Ending};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials, timekeeping};

fn end_one(
    request: &EndDevice,
    chat: &mut ChatState,
    context: ApplyContext,
    session: u64,
) -> Result<(), Refusal> {
    let user = context.author;
    if !chat.accounts.has_device(user, session) && request.asker.is_none_or(|asker| asker.id != session) {
        return Err(Refusal::NoSuchDevice);
    }
    chat.accounts.end(user, session, timekeeping::erasing_time(chat), timekeeping::latest_time(chat));
    chat.end(Ending::Sessions(user, EndedSessions::One(session)));
    Ok(())
}

fn end_older(request: &EndDevice, chat: &mut ChatState, context: ApplyContext) {
    let user = context.author;
    if let Some(asker) = &request.asker {
        credentials::note_device(chat, asker, DeviceLabel::default());
    }
    chat.accounts.end_unlisted(user, context.index);
    for (session, _) in chat.credentials.pushed_sessions(user).collect::<Vec<_>>() {
        if !chat.accounts.has_device(user, session) {
            chat.end(Ending::Sessions(user, EndedSessions::One(session)));
        }
    }
}

impl Rule for EndDevice {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // A restore brings no sessions, but an earlier one may have brought their subscriptions.
        if context.is_restored {
            if let DeviceId::Session(session) = self.id {
                chat.end(Ending::Sessions(context.author, EndedSessions::One(session)));
            }
            return Ok(());
        }
        context.require_native()?;
        chat.accounts.require_protected(context.author)?;
        // The asker's session may have ended after it was checked.
        if self.asker.is_some_and(|asker| !chat.accounts.is_valid(&asker, timekeeping::wall_time(chat))) {
            return Err(Refusal::NotAuthenticated);
        }
        match self.id {
            DeviceId::Session(session) => end_one(self, chat, context, session)?,
            DeviceId::Older => end_older(self, chat, context),
        }
        credentials::recheck_sessions(chat, context.author, context.index);
        Ok(())
    }
}

impl Consequences for EndDevice {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let ended = if self.id == DeviceId::Older { "their older sessions" } else { "a device" };
        Some(format!("{} logged out {ended}", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
