use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Name;
use papo_protocol::operation::{DeleteMessage, DetachFile};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, files};

impl Rule for DetachFile {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let mut deletion = DeleteMessage::new(self.target);
        deletion.authorize(chat, author, entry)?;
        (self.channel, self.dst, self.thread) = (deletion.channel, deletion.dst, deletion.thread);
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_conversation(chat, self.channel.as_ref(), self.dst.as_ref())?;
        target::require_present(chat, self.target)?;
        let upload = files::detach(chat, self.target, self.file);
        // A backup lacks the file. Its record is kept, so that a later import of another chat does not add the file again.
        if upload.is_none() && !context.is_restored {
            return Err(Refusal::NoSuchFile);
        }
        chat.note(Change::Detached { message: self.target, upload });
        Ok(())
    }
}

impl Consequences for DetachFile {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!(
            "the file {} was removed from {}",
            self.file,
            context.message(self.target, self.channel.as_ref())
        ))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        context.removal(AuditAction::DeleteFile, self.target, self.thread)
    }
}
