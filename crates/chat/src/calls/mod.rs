//! Calls with sound and pictures. LiveKit carries the media, and this subject decides who may be in its rooms.
//!
//! A call starts with an ordinary message, whose index names it. So it notifies like one, and every client can show it. Who is in a call
//! is not logged: the coordinator asks LiveKit, and `supervision` judges the answer.
//!
//! **Keeps** the running calls. The length of an ended call is a detail of its message. Deleting that message does not end the call,
//! because an author who has lost the conversation may still delete.

mod attendance;
pub(super) mod operations;
pub(super) mod reads;
mod rooms;
pub(super) mod supervision;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};
use papo_protocol::query::CallSummary;
use papo_protocol::{ConversationId, Operation, Refusal, Timeline};
use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::messages::operations::extensions::require_message_sender;
use crate::operation::{ApplyContext, WithRule};
use crate::views::Change;
use crate::{ChatState, channels, preferences, timekeeping};

pub use self::rooms::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Calls {
    /// By the index of their message.
    running: BTreeMap<Index, RunningCall>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct RunningCall {
    timeline: Timeline,
    starter: Index,
    started: WallTime,
    /// The people for whom it has rung, and who have not been in it.
    unanswered: BTreeSet<Index>,
}

impl Calls {
    /// Whether any conversation has a call.
    pub fn has_running_calls(&self) -> bool {
        !self.running.is_empty()
    }

    /// The calls in a restored log belong to its original.
    pub(crate) fn forget_calls(&mut self) {
        self.running.clear();
    }
}

/// Applies a message that starts a call.
pub(crate) fn start_call(
    chat: &mut ChatState,
    message: &Operation,
    context: ApplyContext,
) -> Result<(), Refusal> {
    let (extensions, place) =
        message.extensions().zip(message.handler().conversation()).ok_or(Refusal::Denied)?;
    require_message_sender(extensions, chat, context, place)?;
    let starter = context.author;
    let conversation = place.id(context.index);
    context.require(context.is_authenticated && extensions.reply_to.is_none())?;
    context.require(channels::may_join_call(chat, starter, conversation))?;
    if chat.cluster.is_rehearsal() {
        return Err(Refusal::NoCalls);
    }
    let timeline = Timeline::between(starter, conversation);
    if chat.calls.running.values().any(|call| call.timeline == timeline) {
        return Err(Refusal::CallRunning);
    }
    message.rule().apply(chat, context)?;
    let audience = preferences::audience(chat, conversation, false);
    let unanswered =
        audience.into_iter().filter(|user| *user != starter && channels::can_talk(chat, *user)).collect();
    let call =
        RunningCall { timeline, starter, started: timekeeping::wall_time_of(chat, context), unanswered };
    chat.calls.running.insert(context.index, call);
    chat.note(Change::CallStarted { message: context.index });
    Ok(())
}

/// The call of a message that has these details.
pub(crate) fn call_summary(chat: &ChatState, message: Index, details: &[Entry]) -> Option<CallSummary> {
    if chat.calls.running.contains_key(&message) && !chat.messages.is_deleted_message(message) {
        return Some(CallSummary { running: true, ..CallSummary::default() });
    }
    details.iter().find_map(|entry| {
        let Operation::EndCall(end) = entry.payload.operation()? else { return None };
        let missed = names_in_call(chat, end.missed.iter().map(|user| user.id(0)));
        Some(CallSummary { running: false, seconds: Some(end.seconds), missed })
    })
}

/// Leaves out deleted accounts.
fn names_in_call(chat: &ChatState, users: impl Iterator<Item = Index>) -> Vec<String> {
    let names = chat.accounts.user_names();
    users.filter(|user| names.is_listed(*user)).map(|user| names.display(user).to_owned()).collect()
}

pub(crate) fn end_in_calls(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::ChannelDeleted(channel) => {
            chat.calls.running.retain(|_, call| call.timeline != Timeline::Channel(channel));
        }
        // A participant's identity does not say which key has signed the session.
        Ending::SessionKey => {
            for (message, RunningCall { timeline, .. }) in std::mem::take(&mut chat.calls.running) {
                chat.note(Change::CallEnded { message, timeline, seconds: 0, missed: Vec::new() });
            }
        }
        Ending::AccountDeleted(user) => {
            for call in chat.calls.running.values_mut() {
                call.unanswered.remove(&user);
            }
        }
        // The coordinator checks each participant's session at every poll.
        Ending::Sessions(..) | Ending::Credentials(_) | Ending::AccountDeactivated(_) => {}
    }
}

impl RunningCall {
    /// Its conversation as this user names it; `None` if it is between two other people.
    fn conversation_of(&self, user: Index) -> Option<ConversationId> {
        let conversation = self.timeline.seen_by(user);
        (Timeline::between(user, conversation) == self.timeline).then_some(conversation)
    }
}
