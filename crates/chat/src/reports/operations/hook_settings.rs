use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::SetHookSettings;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, handles, programs};

impl Rule for SetHookSettings {
    fn use_state(&mut self, chat: &ChatState) {
        let channel = chat.programs.token(self.id).and_then(|token| token.channel());
        self.channel = channel.map(|channel| chat.channels.channel_names().name(channel).into());
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let is_allowed =
            |token: &_| context.is_restored || programs::may_manage_token(chat, context.author, token);
        let hook = chat.programs.token(self.id).filter(|token| is_allowed(token));
        let Some(channel) = hook.and_then(|token| token.channel()) else {
            // A backup may lack a hook that had ended.
            return if context.is_restored { Ok(()) } else { Err(Refusal::NoSuchToken) };
        };
        let mut notify = Vec::new();
        for name in self.notify.iter().map(|name| name.id(0)) {
            if !context.is_restored {
                require_callable(chat, name, channel)?;
            }
            if !notify.contains(&name) {
                notify.push(name);
            }
        }
        let hook = chat.programs.hooks.get_mut(self.id);
        if hook.expect_every != self.expect_every {
            (hook.waits_since, hook.waited) = (context.index, 0);
        }
        (hook.notify, hook.expect_every, hook.language) = (notify, self.expect_every, self.language);
        accounts::note_person(chat, context.author);
        Ok(())
    }
}

/// A mention notifies nobody outside its channel, and the owner would not learn that until an alert is missed.
fn require_callable(chat: &ChatState, name: Index, channel: Index) -> Result<(), Refusal> {
    handles::present_id(chat, name).ok_or(Refusal::NoSuchUser)?;
    if chat.accounts.is_handle(name) || chat.channels.is_member(name, channel) {
        Ok(())
    } else {
        Err(Refusal::NotAMember)
    }
}

impl NoConsequences for SetHookSettings {}
