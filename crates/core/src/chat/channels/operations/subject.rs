use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::{
    ApplyContext, ConversationRef, Field, OperationHandler, OperationReply, Requester,
};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{ErasableData, Name, NameKind, NameRef, Text};

/// Sets or removes the subject of a channel. Users who join the channel see it.
///
/// The previous subject is erased.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetSubject {
    /// Must exist and be visible to the author.
    pub channel: NameRef,
    /// The subject; `None` removes it.
    pub subject: Option<Text>,
}

impl OperationHandler for SetSubject {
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
        let subject = self.subject.as_mut().map(|subject| Field::Text("subject", subject));
        let channel = Field::ExistingName(NameKind::Channel, "channel", &mut self.channel);
        [channel].into_iter().chain(subject).collect()
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        Some(ConversationRef::Channel(&self.channel))
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(Matter::Subject.of_channel(&self.channel))
    }
}

impl Rule for SetSubject {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        let before = chat.channels.subjects.get(&self.channel.id(context.index));
        before.map(|subject| ErasableData::Text(subject.set)).into_iter().collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = chat.require_writer(context, &self.channel)?;
        chat.require_poster(context, channel)?;
        chat.channels.subject_changed_at.insert(channel, context.index);
        match &self.subject {
            Some(text) => chat.channels.subjects.insert(channel, ErasableText::new(context.index, text)),
            None => chat.channels.subjects.remove(&channel),
        };
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::channel(chat, &self.channel, author)
    }
}

impl Consequences for SetSubject {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let had_one = scene.chat.channels.subjects.contains_key(&scene.id(&self.channel));
        had_one.then(|| format!("the subject of #{} was replaced or removed", scene.channel(&self.channel)))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
