//! The reply to an operation that gives its author a channel.

use papo_protocol::ConversationId;
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::OperationReply;

use crate::{ChatState, channels};

/// The reply to a join, leave or subject change. It describes the channel only if the author may still
/// read it.
pub(crate) fn channel_reply(chat: &ChatState, channel: &NameRef, author: &Name) -> OperationReply {
    let (user, id) = (
        chat.accounts.user_names().find(author),
        channel.name().and_then(|name| chat.channels.channel_names().find(name)),
    );
    let Some(id) = id.filter(|id| chat.channels.may_read(user, *id)) else {
        return OperationReply::default();
    };
    OperationReply {
        channel: Some(chat.channels.channel_names().display(id).to_owned()),
        title: chat.channels.title(id).map(str::to_owned),
        subject: chat.channels.subject(id).map(str::to_owned),
        topic: Some(Box::new(channels::topic(chat, ConversationId::Channel(id)))),
        ..OperationReply::default()
    }
}
