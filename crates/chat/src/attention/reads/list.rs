//! A page of messages from several conversations, as a person's own lists return it.

use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{CallKind, Limit, ListPage, ListedMessage, PAGE_BYTES};
use papo_protocol::{ConversationId, Record, Timeline};

use crate::history::reads::messages::find::Stored;
use crate::history::reads::messages::show;
use crate::views::{List, Rows};
use crate::{ChatState, channels};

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
        let message = show::detailed(chat, stored, find_mentions)
            .filter(|_| channels::may_open(chat, user, conversation));
        bytes += message.as_ref().map_or(0, show::size);
        if position == limit.get() || position > 0 && bytes > PAGE_BYTES {
            return ListPage { more: true, next: Some(items[position - 1].at), ..page };
        }
        let ((channel, with), title) =
            (channels::conversation_keys(chat, conversation), chat.channels.conversation_title(conversation));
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
            repeats: chat.schedule.repetitions.rule_of((user, stored.entry.index)),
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
