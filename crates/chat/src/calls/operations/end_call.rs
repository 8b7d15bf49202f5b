use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::operation::EndCall;
use papo_protocol::{Refusal, Timeline};

use crate::ChatState;
use crate::calls::RunningCall;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

pub(in crate::calls) fn end_of_call(
    chat: &ChatState,
    target: Index,
    call: &RunningCall,
    time: WallTime,
    empty_for: Duration,
) -> EndCall {
    let channel = match call.timeline {
        Timeline::Channel(channel) => Some(chat.channels.channel_names().name(channel).into()),
        Timeline::Pair(..) | Timeline::Inbox(_) => None,
    };
    let age = Duration::from_nanos(time.nanos_after(call.started).try_into().unwrap_or(0));
    let seconds = age.saturating_sub(empty_for).as_secs().try_into().unwrap_or(u32::MAX);
    let missed = call.unanswered.iter().map(|user| chat.accounts.user_names().name(*user).into()).collect();
    EndCall { target, channel, seconds, missed }
}

impl Rule for EndCall {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let message = self.target;
        // A backup has the start as an ordinary message.
        if !context.is_restored {
            context.require_native()?;
            let RunningCall { timeline, .. } =
                chat.calls.running.remove(&message).ok_or(Refusal::NoSuchCall)?;
            let missed = self.missed.iter().map(|user| user.id(0)).collect();
            chat.note(Change::CallEnded { message, timeline, seconds: self.seconds, missed });
        }
        if message < context.index && !chat.messages.is_deleted_message(message) {
            chat.note(Change::CallSummary { message });
        }
        Ok(())
    }
}

impl NoConsequences for EndCall {}
