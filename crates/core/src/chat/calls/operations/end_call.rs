use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::calls::RunningCall;
use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal, Timeline};
use crate::clock::WallTime;
use crate::log::{Index, NameKind, NameRef};

/// Ends a call that is empty or missed. The coordinator writes this. It is in no conversation, so released clients never meet it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct EndCall {
    /// The index of the call's message.
    pub target: Index,
    /// Its channel, if it is in one, so that a backup drops both together.
    pub channel: Option<NameRef>,
    /// How long the call took.
    pub seconds: u32,
    /// The people for whom it rang, and who never joined.
    #[serde(default)]
    pub missed: Vec<NameRef>,
}

impl EndCall {
    pub(in crate::chat::calls) fn of(
        chat: &ChatState,
        target: Index,
        call: &RunningCall,
        time: WallTime,
        empty_for: Duration,
    ) -> Self {
        let channel = match call.timeline {
            Timeline::Channel(channel) => Some(chat.channel_names().name(channel).into()),
            Timeline::Pair(..) | Timeline::Inbox(_) => None,
        };
        let age = Duration::from_nanos(time.nanos_after(call.started).try_into().unwrap_or(0));
        let seconds = age.saturating_sub(empty_for).as_secs().try_into().unwrap_or(u32::MAX);
        let missed = call.unanswered.iter().map(|user| chat.user_names().name(*user).into()).collect();
        Self { target, channel, seconds, missed }
    }
}

impl OperationHandler for EndCall {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel =
            self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let missed = self.missed.iter_mut().map(|name| Field::ExistingName(NameKind::User, "missed", name));
        channel.chain(missed).collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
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
        if message < context.index && !chat.is_deleted_message(message) {
            chat.note(Change::CallSummary { message });
        }
        Ok(())
    }
}

impl NoConsequences for EndCall {}
