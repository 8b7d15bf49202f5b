//! The optional keys of a message.
//!
//! The log stores the fields of an operation by position, so only the last one can be absent. That one is a map, to which
//! later versions add keys. Clients see its keys beside the others.

use papo_protocol::log::{Name, NameKind, NameRef};
use papo_protocol::operation::{ConversationRef, Extensions};
use papo_protocol::{KeywordMatches, Record, Refusal, Timeline};

use super::target;
use crate::operation::ApplyContext;
use crate::views::{Change, Mark};
use crate::{ChatState, channels, files, handles, messages, preferences};

/// Checks that the message which is answered is in the same conversation, and replaces it by the root of its thread.
pub(crate) fn authorize_reply(
    extensions: &mut Extensions,
    chat: &ChatState,
    author: &Name,
    conversation: ConversationRef<'_>,
    answered: &Record,
) -> Result<(), Refusal> {
    let (channel, dst) = target::locate(chat, author, answered)?;
    let (kind, theirs, ours) = match conversation {
        ConversationRef::Channel(ours) => (NameKind::Channel, channel, ours),
        ConversationRef::User(ours) => (NameKind::User, dst, ours),
    };
    let id = |name: &NameRef| channels::id_of(chat, kind, name.name()?);
    let is_same = theirs.is_some_and(|theirs| id(&theirs) == id(ours));
    let root = answered.thread().unwrap_or(answered.index);
    if !is_same || chat.messages.is_deleted_message(answered.index) || chat.messages.is_deleted_message(root)
    {
        return Err(Refusal::NoSuchMessage);
    }
    extensions.reply_to = Some(root);
    Ok(())
}

/// Checks that the author may send such a message to that conversation.
pub(crate) fn require_message_sender(
    extensions: &Extensions,
    chat: &ChatState,
    context: ApplyContext,
    conversation: ConversationRef<'_>,
) -> Result<(), Refusal> {
    match conversation {
        ConversationRef::Channel(channel) => {
            let channel = channels::require_writer(chat, context, channel)?;
            if extensions.reply_to.is_none() || extensions.also_to_channel {
                channels::require_poster(chat, context, channel)?;
            }
        }
        ConversationRef::User(recipient) => {
            chat.accounts.user_names().require(recipient, Refusal::NoSuchRecipient)?;
            if !context.is_imported {
                chat.channels.require_reach(context.author, recipient.id(context.index))?;
            }
        }
    }
    extensions.reply_to.map_or(Ok(()), |root| target::require_present(chat, root))
}

pub(super) fn apply_message(
    extensions: &Extensions,
    chat: &mut ChatState,
    context: ApplyContext,
    conversation: ConversationRef<'_>,
) -> Result<(), Refusal> {
    require_message_sender(extensions, chat, context, conversation)?;
    files::attach(chat, context, conversation.id(context.index), &extensions.files)?;
    let (author, is_tracked) = (context.author, context.is_tracked && !extensions.quiet);
    chat.note(Change::Posted {
        author,
        time: context.time,
        thread: extensions.reply_to,
        mentions: extensions.mentions.ids(extensions.mentions_all),
        handles: handles::handle_mentions(chat, &extensions.mentions, conversation.id(context.index)),
        keywords: KeywordMatches::default(),
        audience: preferences::audience(chat, conversation.id(context.index), extensions.reply_to.is_some()),
        calls_watchers: chat.cluster.rules().notifies_of_all_replies(),
        also_to_channel: extensions.also_to_channel,
        is_tracked,
    });
    let timeline = Timeline::between(author, conversation.id(context.index));
    // Authors call themselves only in their own notes, where a scheduled message does it for them.
    let is_reminder = timeline == Timeline::pair(author, author)
        && extensions.mentions.0.iter().any(|name| name.id(0) == author);
    if is_reminder && is_tracked && chat.cluster.rules().marks_own_reminders() {
        chat.note(Change::Marked {
            user: author,
            conversation: conversation.id(context.index),
            message: context.index,
            thread: extensions.reply_to,
            mark: Mark::Due,
        });
    }
    let is_in_timeline = extensions.reply_to.is_none() || extensions.also_to_channel;
    if is_in_timeline {
        messages::note_time_of_message(chat, timeline, context);
    }
    if is_in_timeline && is_tracked {
        chat.messages.backfilling.remove(&timeline);
    } else if is_in_timeline && chat.messages.backfilling.insert(timeline) {
        chat.note(Change::BackfillBegan);
    }
    if extensions.expired && context.is_restored {
        chat.note(Change::Expired { timeline, entries: vec![(context.index, extensions.reply_to)] });
    }
    Ok(())
}
