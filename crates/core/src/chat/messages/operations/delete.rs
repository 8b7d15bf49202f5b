use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, ConversationId, Record, Refusal};
use crate::log::{ErasableData, Index, Name, NameKind, NameRef};

/// Deletes a message: the author's own, any in a channel that the author moderates, or that of a deactivated or deleted account
/// in a group or a private conversation. Its text and files are erased from every disk. Users still see that there was a message.
///
/// Deleting it twice is allowed, except for a reply: clients count the deletions in a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteMessage {
    /// The index of the message.
    pub target: Index,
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

impl DeleteMessage {
    /// The request, without what the servidor sets.
    pub const fn new(target: Index) -> Self {
        Self { target, channel: None, dst: None, thread: None }
    }
}

impl OperationHandler for DeleteMessage {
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
        Effects::new()
            .ends(Matter::Existence.of_entry(self.target))
            .yields_to(Matter::Text.of_entry(self.target))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { message: Some(self.target), ..AuditDetails::default() }
    }
}

impl Rule for DeleteMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let is_own = target::is_author(chat, author, entry);
        let (channel, dst) = match entry.operation.text().and(entry.operation.handler().conversation()) {
            // Authors can delete even where they can no longer read.
            Some(ConversationRef::Channel(channel)) if is_own => (Some(channel.clone()), None),
            _ => target::locate(chat, author, entry)?,
        };
        if !is_own {
            let id = |kind, name: &NameRef| name.name().and_then(|name| chat.id_of(kind, name)).unwrap_or(0);
            let writer = id(NameKind::User, &entry.from.as_str().into());
            let place = channel.as_ref().map(|channel| id(NameKind::Channel, channel));
            let conversation = place.map_or(ConversationId::User(writer), ConversationId::Channel);
            let moderates = |channel| chat.may_moderate(chat.user_names().find(author).unwrap_or(0), channel);
            let inherits = chat.inherits_messages(conversation) && !chat.is_active(writer);
            if !inherits && !place.is_some_and(moderates) {
                return Err(if place.is_some() { Refusal::Denied } else { Refusal::NoSuchMessage });
            }
        }
        (self.channel, self.dst, self.thread) = (channel, dst, entry.thread());
        Ok(())
    }

    fn erases(&self, chat: &ChatState, _: ApplyContext) -> Vec<ErasableData> {
        [self.target].into_iter().chain(chat.revision(self.target)).map(ErasableData::Text).collect()
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        target::require_conversation(chat, self.channel.as_ref(), self.dst.as_ref())?;
        if self.thread.is_some() {
            target::require_present(chat, self.target)?;
        }
        chat.end_files_of(self.target);
        chat.remove_extras(self.target);
        chat.messages.revisions.insert(self.target, None);
        chat.note(Change::Deleted { message: self.target, thread: self.thread });
        Ok(())
    }
}

impl Consequences for DeleteMessage {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("{} was deleted", scene.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        scene.removal(AuditAction::DeleteMessage, self.target, self.thread)
    }
}
