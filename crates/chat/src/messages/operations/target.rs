//! What the operations on an earlier message have in common. Each names the message's conversation, by `channel` or `dst`.

use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::ConversationRef;
use papo_protocol::{Record, Refusal};

use crate::operation::ApplyContext;
use crate::{ChatState, channels};

/// Returns the channel of a message, or the other person of its private conversation.
///
/// A message that the user may not read is answered as if it did not exist.
pub(crate) fn locate(
    chat: &ChatState,
    user: &Name,
    message: &Record,
) -> Result<(Option<NameRef>, Option<NameRef>), Refusal> {
    message.operation.text().ok_or(Refusal::NoSuchMessage)?;
    locate_record(chat, user, message)
}

/// The same for any record of a conversation.
pub(crate) fn locate_record(
    chat: &ChatState,
    user: &Name,
    message: &Record,
) -> Result<(Option<NameRef>, Option<NameRef>), Refusal> {
    let conversation = message.operation.handler().conversation();
    let me = chat.accounts.user(user);
    let found = match conversation {
        Some(ConversationRef::Channel(channel)) => {
            // A deleted channel has a placeholder without a key.
            let name = channel.name().filter(|name| !name.key.is_empty());
            let id = name.and_then(|name| channels::id_of(chat, NameKind::Channel, name));
            let asker = channels::id_of(chat, NameKind::User, user);
            // A hook is no member, but a gateway adds previews in its name.
            let may_read = id.is_some_and(|id| {
                chat.channels.may_read(asker, id)
                    || asker.is_some_and(|hook| chat.channels.has_hook(id, hook))
            });
            may_read.then(|| (Some(channel.clone()), None))
        }
        Some(ConversationRef::User(dst)) if me == Some(&message.from) => Some((None, Some(dst.clone()))),
        Some(ConversationRef::User(dst)) if me == Some(dst.display()) => {
            let deleted = Name::id_in_handle(&message.from).map(NameRef::ById);
            Some((None, Some(deleted.unwrap_or_else(|| message.from.as_str().into()))))
        }
        _ => None,
    };
    found.ok_or(Refusal::NoSuchMessage)
}

/// Whether the user wrote the message. A person who registers the name of a former hook did not write its messages.
pub(crate) fn is_author(chat: &ChatState, user: &Name, message: &Record) -> bool {
    let is_of_bot = message.operation.extensions().is_some_and(|extensions| extensions.bot);
    let id = chat.accounts.user_names().find(user);
    // The names of hooks are not listed among the users.
    let hook = id
        .filter(|id| is_of_bot && chat.accounts.is_hook(*id))
        .map(|id| chat.accounts.user_names().display(id));
    chat.accounts.user(user).or(hook) == Some(&message.from)
        && (!is_of_bot || id.is_some_and(|id| chat.accounts.is_bot(id)))
}

/// Checks that the conversation still exists. Erasing needs no right to write in it.
pub(crate) fn require_conversation(
    chat: &ChatState,
    channel: Option<&NameRef>,
    dst: Option<&NameRef>,
) -> Result<(), Refusal> {
    channel
        .into_iter()
        .try_for_each(|channel| chat.channels.channel_names().require(channel, Refusal::NoSuchMessage))?;
    // In mode `open`, the sender of a private message need not have registered.
    let is_there = |user| {
        channels::is_partner(chat, user)
            || chat.cluster.rules().has_inheritance() && chat.accounts.user_names().has(user)
    };
    if dst.is_none_or(|dst| is_there(dst.id(0))) { Ok(()) } else { Err(Refusal::NoSuchMessage) }
}

pub(crate) fn require_present(chat: &ChatState, message: Index) -> Result<(), Refusal> {
    if chat.messages.is_deleted_message(message) { Err(Refusal::NoSuchMessage) } else { Ok(()) }
}

/// Checks that the message is not deleted, and that the author may write in its conversation.
pub(crate) fn require_changeable(
    chat: &ChatState,
    context: ApplyContext,
    message: Index,
    conversation: Option<ConversationRef<'_>>,
) -> Result<(), Refusal> {
    require_present(chat, message)?;
    match conversation.ok_or(Refusal::NoSuchMessage)? {
        ConversationRef::Channel(channel) => channels::require_writer(chat, context, channel).map(drop),
        ConversationRef::User(user) if !channels::is_partner(chat, user.id(0)) => {
            Err(Refusal::NoSuchRecipient)
        }
        ConversationRef::User(_) if context.is_imported => Ok(()),
        ConversationRef::User(user) => chat.channels.require_reach(context.author, user.id(0)),
    }
}
