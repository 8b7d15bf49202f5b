//! Calls with sound and pictures. LiveKit carries the media, and this subject decides who may be in its rooms.
//!
//! A call starts with an ordinary message, whose index names it. So it notifies like one, and every client can show it. Who is in a call
//! is not logged: the coordinator asks LiveKit, and [`supervision`] judges the answer.
//!
//! **Keeps** the running calls. The length of an ended call is a detail of its message. Deleting that message does not end the call,
//! because an author who has lost the conversation may still delete.
//!
//! **Uses** `accounts`, `channels`, `messages` and `attention`. Against the order, `logins` says whether a session still counts.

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

use super::ChatState;
use super::ending::Ending;
use super::operation::ApplyContext;
use super::views::Change;
use crate::messages::operations::extensions::require_message_sender;
use crate::operation::WithRule;
use crate::query::WithQueryRule;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Calls {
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

impl ChatState {
    /// Whether any conversation has a call.
    pub fn has_running_calls(&self) -> bool {
        !self.calls.running.is_empty()
    }

    /// **The one rule for who may be in the call of a conversation**: a person who may reply there.
    pub(super) fn may_join_call(&self, user: Index, conversation: ConversationId) -> bool {
        let may_reply = match conversation {
            ConversationId::Channel(channel) => !self.is_banned(user, channel) && !self.is_archived(channel),
            ConversationId::User(other) => {
                other != user && self.can_talk(other) && self.require_reach(user, other).is_ok()
            }
        };
        may_reply && self.can_talk(user) && self.may_open(user, conversation)
    }

    fn can_talk(&self, user: Index) -> bool {
        self.user_names().is_listed(user) && !self.is_bot(user) && !self.is_removed(user)
    }

    /// Applies a message that starts a call.
    pub(super) fn start_call(&mut self, message: &Operation, context: ApplyContext) -> Result<(), Refusal> {
        let (extensions, place) =
            message.extensions().zip(message.handler().conversation()).ok_or(Refusal::Denied)?;
        require_message_sender(extensions, self, context, place)?;
        let starter = context.author;
        let conversation = place.id(context.index);
        context.require(context.is_authenticated && extensions.reply_to.is_none())?;
        context.require(self.may_join_call(starter, conversation))?;
        if self.is_rehearsal() {
            return Err(Refusal::NoCalls);
        }
        let timeline = Timeline::between(starter, conversation);
        if self.calls.running.values().any(|call| call.timeline == timeline) {
            return Err(Refusal::CallRunning);
        }
        message.rule().apply(self, context)?;
        let audience = self.audience(conversation, false);
        let unanswered =
            audience.into_iter().filter(|user| *user != starter && self.can_talk(*user)).collect();
        let call = RunningCall { timeline, starter, started: self.wall_time_of(context), unanswered };
        self.calls.running.insert(context.index, call);
        self.note(Change::CallStarted { message: context.index });
        Ok(())
    }

    /// The calls in a restored log belong to its original.
    pub(super) fn forget_calls(&mut self) {
        self.calls.running.clear();
    }

    /// The call of a message that has these details.
    pub(super) fn call_summary(&self, message: Index, details: &[Entry]) -> Option<CallSummary> {
        if self.calls.running.contains_key(&message) && !self.is_deleted_message(message) {
            return Some(CallSummary { running: true, ..CallSummary::default() });
        }
        details.iter().find_map(|entry| {
            let Operation::EndCall(end) = entry.payload.operation()? else { return None };
            let missed = self.names_in_call(end.missed.iter().map(|user| user.id(0)));
            Some(CallSummary { running: false, seconds: Some(end.seconds), missed })
        })
    }

    /// Leaves out deleted accounts.
    fn names_in_call(&self, users: impl Iterator<Item = Index>) -> Vec<String> {
        let names = self.user_names();
        users.filter(|user| names.is_listed(*user)).map(|user| names.display(user).to_owned()).collect()
    }

    pub(super) fn end_in_calls(&mut self, ending: Ending) {
        match ending {
            Ending::ChannelDeleted(channel) => {
                self.calls.running.retain(|_, call| call.timeline != Timeline::Channel(channel));
            }
            // A participant's identity does not say which key has signed the session.
            Ending::SessionKey => {
                for (message, RunningCall { timeline, .. }) in std::mem::take(&mut self.calls.running) {
                    self.note(Change::CallEnded { message, timeline, seconds: 0, missed: Vec::new() });
                }
            }
            Ending::AccountDeleted(user) => {
                for call in self.calls.running.values_mut() {
                    call.unanswered.remove(&user);
                }
            }
            // The coordinator checks each participant's session at every poll.
            Ending::Sessions(..) | Ending::Credentials(_) | Ending::AccountDeactivated(_) => {}
        }
    }
}

impl RunningCall {
    /// Its conversation as this user names it; `None` if it is between two other people.
    fn conversation_of(&self, user: Index) -> Option<ConversationId> {
        let conversation = self.timeline.seen_by(user);
        (Timeline::between(user, conversation) == self.timeline).then_some(conversation)
    }
}
