use papo_protocol::Refusal;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::KeepTraces;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, matching};

/// What to write before the user erases their own address, if anything.
pub fn traces_before_erasing_address(chat: &ChatState, user: Index) -> Option<KeepTraces> {
    chat.accounts.email(user).and_then(|_| traces_to_keep(chat, user))
}

/// What to write before the user deletes their own account, if anything.
pub fn traces_before_deleting(chat: &ChatState, user: Index) -> Option<KeepTraces> {
    traces_to_keep(chat, user).filter(|_| matching::must_be_remembered(chat, user))
}

fn traces_to_keep(chat: &ChatState, user: Index) -> Option<KeepTraces> {
    let traces = chat.accounts.traces_to_keep(user)?;
    (traces.as_str() != Some(chat.accounts.erased_traces(user)))
        .then_some(KeepTraces { traces: Some(traces) })
}

impl Rule for KeepTraces {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        chat.accounts.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        accounts::set_erased_traces(chat, context.author, context.index, self.traces.as_ref());
        Ok(())
    }
}

impl NoConsequences for KeepTraces {}
