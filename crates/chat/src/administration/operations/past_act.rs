use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::PastAct;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, programs};

impl Rule for PastAct {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(false)?;
        // The hooks of a deleted channel have ended with it.
        let has_ended = match AuditAction::parse(&self.0.action) {
            Some(AuditAction::RevokeToken | AuditAction::RevokeHook) => true,
            action => action == Some(AuditAction::CreateHook) && self.0.deleted_channel.is_some(),
        };
        if let Some(id) = self.0.id.filter(|_| has_ended) {
            programs::note_ended_token(chat, id);
        }
        if let Some(channel) = &self.0.deleted_channel {
            chat.administration.past_channels.entry(channel.clone()).or_insert(context.index);
        }
        Ok(())
    }
}

impl Consequences for PastAct {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        let mut act = context.act(AuditAction::parse(&self.0.action)?);
        act.is_private = self.0.was_private;
        if let Some(channel) = &self.0.deleted_channel {
            let known = context.chat.administration.past_channels.get(channel);
            act.channel = known.copied().unwrap_or(context.entry.index);
        }
        Some(act)
    }
}
