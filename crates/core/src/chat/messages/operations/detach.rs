use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{
    ApplyContext, ConversationRef, DeleteMessage, Field, OperationHandler, Requester,
};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, FileId, Record, Refusal};
use crate::log::{Index, Name, NameRef};

/// Removes one file from a message, and erases it from every disk. Everybody who may delete the message can do it.
///
/// The message keeps its thread and its reactions, even if it has neither a text nor a file left.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DetachFile {
    /// The index of the message.
    pub target: Index,
    /// One of its files.
    pub file: FileId,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub thread: Option<Index>,
}

impl DetachFile {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index, file: FileId) -> Self {
        Self { target, file, channel: None, dst: None, thread: None }
    }
}

impl OperationHandler for DetachFile {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn adjust(&self, facts: &mut OperationFacts) {
        // Who writes to whom in private is not for the log.
        facts.is_logged = self.dst.is_none();
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        target::fields(&mut self.channel, &mut self.dst)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        [&mut self.target].into_iter().chain(&mut self.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::File.of_key(&self.file))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { message: Some(self.target), ..AuditDetails::default() }
    }
}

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
        let upload = chat.detach(self.target, self.file);
        // A backup lacks the file. Its record is kept, so that a later import of another chat does not add the file again.
        if upload.is_none() && !context.is_restored {
            return Err(Refusal::NoSuchFile);
        }
        chat.note(Change::Detached { message: self.target, upload });
        Ok(())
    }
}

impl Consequences for DetachFile {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!(
            "the file {} was removed from {}",
            self.file,
            scene.message(self.target, self.channel.as_ref())
        ))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.removal(AuditAction::DeleteFile, self.target, self.thread)
    }
}
