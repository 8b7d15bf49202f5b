use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{ErasableData, Name};
use papo_protocol::operation::{OperationReply, SetSubject};

use crate::channels::reply::channel_reply;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels};

impl Rule for SetSubject {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        let before = chat.channels.subjects.get(&self.channel.id(context.index));
        before.map(|subject| ErasableData::Text(subject.set)).into_iter().collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let channel = channels::require_writer_or_operator(chat, context, &self.channel)?;
        if context.author != OPERATOR {
            channels::require_poster(chat, context, channel)?;
        }
        chat.channels.subject_changed_at.insert(channel, context.index);
        chat.channels.indexes.note_settings(channel);
        match &self.subject {
            Some(text) => chat.channels.subjects.insert(channel, ErasableText::new(context.index, text)),
            None => chat.channels.subjects.remove(&channel),
        };
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        channel_reply(chat, &self.channel, author)
    }
}

impl Consequences for SetSubject {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let had_one = context.chat.channels.subjects.contains_key(&context.id(&self.channel));
        had_one.then(|| format!("the subject of #{} was replaced or removed", context.channel(&self.channel)))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
