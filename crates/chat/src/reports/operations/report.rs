use papo_protocol::Refusal;
use papo_protocol::log::Name;
use papo_protocol::operation::{OperationReply, Report};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::programs::hooks::KeyedMessage;
use crate::reports::judgement::{Judgement, judge, merge};
use crate::reports::{self, Step};

impl Rule for Report {
    fn use_state(&mut self, _: &ChatState) {
        (self.0.english, self.0.portuguese) = (None, None);
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        let hook = self.0.hook;
        reports::require_hook(chat, hook, context)?;
        if let Some(silence) = self.0.silence {
            return reports::note_silence(chat, hook, silence, context.index);
        }
        if let Some(state) = &self.0.state {
            // The servidor that took it for a repeat may have lagged behind.
            if reports::next_step(chat, hook, state) != Step::Nothing {
                return Err(Refusal::ReportOvertaken);
            }
            if let Some(held) = chat.programs.hooks.keyed(hook, state.key) {
                let is_later = judge(held, state, chat.time()) == Judgement::Unchanged;
                let state = if is_later { merge(&held.state, state) } else { held.state.clone() };
                let keyed = KeyedMessage { state, reported_at: context.index, ..held.clone() };
                chat.programs.hooks.put(hook, keyed);
            }
        }
        reports::note_call(chat, hook, context.index);
        Ok(())
    }

    fn answer(&self, chat: &ChatState, _: &Name) -> OperationReply {
        OperationReply {
            expects_calls: reports::expects_calls(chat, self.0.hook),
            ..OperationReply::default()
        }
    }
}

impl NoConsequences for Report {}
