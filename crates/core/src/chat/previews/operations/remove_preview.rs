use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::messages::operations::target;
use crate::chat::operation::{
    ApplyContext, ConversationRef, DeleteMessage, Field, OperationHandler, Requester,
};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Record, Refusal};
use crate::log::{Index, Name, NameRef};

/// Erases the preview of a message that the author may delete.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RemovePreview {
    /// The index of the message.
    pub target: Index,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl RemovePreview {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index) -> Self {
        Self { target, channel: None, dst: None }
    }
}

impl OperationHandler for RemovePreview {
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
            is_logged: false,
        }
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
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::Preview.of_entry(self.target))
    }
}

impl Rule for RemovePreview {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let mut deletion = DeleteMessage::new(self.target);
        deletion.authorize(chat, author, entry)?;
        self.channel = deletion.channel;
        self.dst = deletion.dst;
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        target::require_conversation(chat, self.channel.as_ref(), self.dst.as_ref())?;
        target::require_present(chat, self.target)?;
        chat.decline_preview(self.target);
        chat.note(Change::Preview { message: self.target });
        Ok(())
    }
}

impl Consequences for RemovePreview {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        scene.chat.preview_of(self.target)?;
        Some(format!("the preview of {} was removed", scene.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
