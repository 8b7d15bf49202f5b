use papo_protocol::Refusal;
use papo_protocol::operation::CreateReadToken;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};

impl Rule for CreateReadToken {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        self.keys.apply(chat, context)?;
        // A backup also has the tokens that had ended.
        if let Some(token) = chat.programs.tokens.by_id.get_mut(&self.keys.digest.id()) {
            token.only_reads = true;
        }
        Ok(())
    }
}

impl Consequences for CreateReadToken {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        self.keys.withdrawal(context)
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        self.keys.audited_act(context)
    }
}
