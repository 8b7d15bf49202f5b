//! The reply to a login.

use papo_protocol::ConversationId;
use papo_protocol::log::Name;
use papo_protocol::operation::OperationReply;

use crate::{ChatState, accounts, channels};

/// The reply to an author who gets a session. The caller adds the session.
pub(crate) fn welcome_reply(chat: &ChatState, author: &Name) -> OperationReply {
    let cluster = chat.cluster.id().map(|cluster| cluster.to_string());
    let inbox = chat
        .accounts
        .user_names()
        .find(author)
        .map(|user| Box::new(channels::topic(chat, ConversationId::User(user))));
    // A guest starts in channels too, and must not learn whether there are default ones.
    let since = chat
        .accounts
        .user_names()
        .find(author)
        .filter(|user| chat.channels.is_guest(*user) || chat.channels.has_default_channels());
    let admin = accounts::is_admin(chat, author);
    let guest = chat.accounts.user_names().find(author).is_some_and(|user| chat.channels.is_guest(user));
    OperationReply {
        guest,
        user: chat.accounts.user(author).map(str::to_owned),
        admin,
        cluster,
        inbox,
        since,
        ..OperationReply::default()
    }
}
