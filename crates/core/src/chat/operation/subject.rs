use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{ApplyContext, ConversationRef, Field, OperationHandler, OperationReply, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{ErasableData, Index, Name, NameKind, NameRef, Text};

/// The subject or the title of a channel.
#[derive(Clone, Debug)]
pub(in crate::chat) struct Subject {
    /// The entry that set it.
    set: Index,
    pub(in crate::chat) text: Arc<str>,
}

impl Subject {
    pub(super) fn new(set: Index, text: &Text) -> Self {
        Self { set, text: text.as_str().unwrap_or_default().into() }
    }
}

/// Compares the entries only: a replica that learned the log later lacks a text that was replaced since.
impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        self.set == other.set
    }
}

impl Eq for Subject {}

/// Sets or removes the subject of a channel. Users who join the channel see it.
///
/// The previous subject is erased.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SetSubject {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
    /// The subject; `None` removes it.
    pub subject: Option<Text>,
}

impl OperationHandler for SetSubject {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let subject = self.subject.as_mut().map(|subject| Field::Text("subject", subject));
        let channel = Field::ExistingName(NameKind::Channel, "channel", &mut self.channel);
        [channel].into_iter().chain(subject).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        let before = chat.subjects.get(&self.channel.id(context.index));
        before.map(|subject| ErasableData::Text(subject.set)).into_iter().collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_writer(context, &self.channel)?;
        match &self.subject {
            Some(text) => chat.subjects.insert(channel, Subject::new(context.index, text)),
            None => chat.subjects.remove(&channel),
        };
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::channel(chat, &self.channel, author)
    }
}
