use papo_protocol::Refusal;
use papo_protocol::operation::AttachFile;

use super::target;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, files};

impl Rule for AttachFile {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(false)?;
        let conversation = papo_protocol::messages::operations::target::conversation(
            self.channel.as_ref(),
            self.dst.as_ref(),
        );
        target::require_changeable(chat, context, self.target, conversation)?;
        let conversation = conversation.ok_or(Refusal::NoSuchMessage)?.id(context.index);
        files::attach_later(chat, context.author, self.file, self.target, conversation)
    }
}

impl NoConsequences for AttachFile {}
