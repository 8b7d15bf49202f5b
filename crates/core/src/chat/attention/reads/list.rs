//! A page of messages from several conversations, as a person's own lists return it.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::messages::reads::messages::find::Stored;
use crate::chat::messages::reads::messages::show;
use crate::chat::query::{Limit, PAGE_BYTES, PresentMessage};
use crate::chat::views::{List, Rows};
use crate::chat::{ChatState, ConversationId, Record, Timeline};
use crate::clock::timestamp;
use crate::log::Index;

/// Messages from several conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListPage {
    /// The newest first.
    pub messages: Vec<ListedMessage>,
    /// Whether there are older ones.
    pub more: bool,
    /// The `before` of the next page, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
    /// On the first page of `saved`: the indices of all saved messages.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub all: Vec<Index>,
}

/// A message with its conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListedMessage {
    /// The message as it is now.
    #[serde(flatten)]
    pub message: PresentMessage,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The present name, if the channel was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The index by which the list is sorted: its own, or that of a later edit, reminder or reply.
    pub at: Index,
    /// Why it is meant for the asker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<CallKind>,
    /// Whether the asker has yet to read it.
    #[serde(default)]
    pub unread: bool,
    /// The time of the asker's reminder, if they have set one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remind_at: Option<String>,
}

/// Why a message is meant for somebody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CallKind {
    /// It mentions them, or all members.
    Mention,
    /// It is in a private conversation.
    Private,
    /// It is a reply in a thread that they follow.
    Reply,
    /// They asked to be reminded of it.
    Reminder,
}

/// A [`ListedMessage`] with ids instead of names.
pub(super) struct Item {
    pub(super) stored: Stored,
    pub(super) conversation: ConversationId,
    pub(super) at: Index,
    pub(super) call: Option<CallKind>,
    pub(super) unread: bool,
}

/// Shows as many items as fit. One more than `limit` tells that the list goes on.
pub(super) fn page(
    chat: &ChatState,
    user: Index,
    items: &[Item],
    limit: Limit,
    find_mentions: &dyn Fn(&mut Record),
) -> ListPage {
    let (mut page, mut bytes) = (ListPage::default(), 0);
    for (position, &Item { ref stored, conversation, at, call, unread }) in items.iter().enumerate() {
        let message =
            show::detailed(chat, stored, find_mentions).filter(|_| chat.may_open(user, conversation));
        bytes += message.as_ref().map_or(0, show::size);
        if position == limit.get() || position > 0 && bytes > PAGE_BYTES {
            return ListPage { more: true, next: Some(items[position - 1].at), ..page };
        }
        let ((channel, with), title) =
            (chat.conversation_keys(conversation), chat.conversation_title(conversation));
        let reminder = chat.attention.reminders.get(user, stored.entry.index);
        let remind_at = reminder.map(|reminder| timestamp::format(reminder.time));
        let call = reminder.and_then(|reminder| reminder.appeared).map(|_| CallKind::Reminder).or(call);
        let unread = unread || reminder.is_some_and(|reminder| reminder.is_unread);
        page.messages.extend(message.map(|message| ListedMessage {
            message,
            channel,
            title,
            with,
            at,
            call,
            unread,
            remind_at,
        }));
    }
    page
}

/// Whether somebody who has joined these channels, which are sorted, is in a conversation.
pub(super) fn is_in(channels: &[Index], conversation: ConversationId) -> bool {
    !matches!(conversation, ConversationId::Channel(channel) if channels.binary_search(&channel).is_err())
}

/// Whether a saved message has expired. Expiry takes it out of the list, but a backup brings it back.
pub(super) fn has_expired(rows: &dyn Rows, user: Index, of: ConversationId, message: Index) -> bool {
    rows.get(List::Expired(Timeline::between(user, of)), message).is_some()
}
