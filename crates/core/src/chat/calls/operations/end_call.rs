use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::calls::{RunningCall, SINCE_VERSION};
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal, Timeline};
use crate::clock::WallTime;
use crate::log::{Index, NameKind, NameRef};

/// Ends a call that is empty or missed. The coordinator writes this. It is in no conversation, so released clients never meet it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        SINCE_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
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

impl Consequences for EndCall {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
