use papo_protocol::log::{ErasableData, Name};
use papo_protocol::operation::{ColorChange, EditMessage, OperationHandler};
use papo_protocol::{KeywordMatches, Record, Refusal, Writing};

use super::target;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, handles, messages};

pub(in crate::messages) fn apply_edit(
    request: &EditMessage,
    chat: &mut ChatState,
    context: ApplyContext,
    writing: Writing,
) -> Result<(), Refusal> {
    target::require_changeable(chat, context, request.target, request.conversation())?;
    if !context.is_restored && chat.messages.has_just_expired(request.target) {
        return Err(Refusal::NoSuchMessage);
    }
    if !writing.layout_follows {
        messages::remove_controls(chat, request.target);
    }
    chat.end_text(request.target);
    chat.messages.revisions.insert(request.target, Some(context.index));
    let (message, thread, mentions) =
        (request.target, request.thread, request.mentions.ids(request.mentions_all));
    // An upgrade must not make old edits unread.
    let called_at = if chat.cluster.rules().notifies_of_edits() { context.index } else { message };
    let handles = request
        .conversation()
        .map_or_else(Vec::new, |it| handles::handle_mentions(chat, &request.mentions, it.id(context.index)));
    if writing.is_streamed {
        chat.note(Change::Streamed { message, author: context.author, thread, mentions: mentions.clone() });
    }
    chat.note(Change::Edited {
        message,
        author: context.author,
        thread,
        mentions,
        handles,
        keywords: KeywordMatches::default(),
        called_at,
    });
    if let ColorChange::To(color) = request.color {
        chat.note(Change::Recolored { message, color });
    }
    Ok(())
}

impl Rule for EditMessage {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        self.thread = entry.thread();
        if !target::is_author(chat, author, entry) {
            return Err(Refusal::Denied);
        }
        let is_empty = self.message.is_empty() && entry.files().next().is_none();
        if is_empty && !chat.messages.is_deleted_message(entry.index) {
            Err(Refusal::EmptyMessage)
        } else {
            Ok(())
        }
    }

    fn erases(&self, chat: &ChatState, _: ApplyContext) -> Vec<ErasableData> {
        vec![ErasableData::Text(chat.messages.revision(self.target).unwrap_or(self.target))]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        apply_edit(self, chat, context, Writing::default())
    }
}

impl Consequences for EditMessage {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("the text of {} was replaced", context.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
