use papo_protocol::ConversationId;
use papo_protocol::log::{Name, NameRef};
use papo_protocol::operation::OperationReply;

use crate::ChatState;

/// The reply to an author who gets a session. The caller adds the session.
pub(crate) fn welcome_reply(chat: &ChatState, author: &Name) -> OperationReply {
    let cluster = chat.cluster.id().map(|cluster| cluster.to_string());
    let inbox = chat.user_names().find(author).map(|user| Box::new(chat.topic(ConversationId::User(user))));
    // A guest starts in channels too, and must not learn whether there are default ones.
    let since =
        chat.user_names().find(author).filter(|user| chat.is_guest(*user) || chat.has_default_channels());
    let admin = chat.is_admin(author);
    let guest = chat.user_names().find(author).is_some_and(|user| chat.is_guest(user));
    OperationReply {
        guest,
        user: chat.user(author).map(str::to_owned),
        admin,
        cluster,
        inbox,
        since,
        ..OperationReply::default()
    }
}

/// The reply to a join, leave or subject change. It describes the channel only if the author may still
/// read it.
pub(crate) fn channel_reply(chat: &ChatState, channel: &NameRef, author: &Name) -> OperationReply {
    let (user, id) =
        (chat.user_names().find(author), channel.name().and_then(|name| chat.channel_names().find(name)));
    let Some(id) = id.filter(|id| chat.may_read(user, *id)) else {
        return OperationReply::default();
    };
    OperationReply {
        channel: Some(chat.channel_names().display(id).to_owned()),
        title: chat.title(id).map(str::to_owned),
        subject: chat.subject(id).map(str::to_owned),
        topic: Some(Box::new(chat.topic(ConversationId::Channel(id)))),
        ..OperationReply::default()
    }
}
