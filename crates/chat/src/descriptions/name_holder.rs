//! What somebody learns about a name that they wanted, and that is taken.

use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::NameHolder;

use crate::accounts::holders::Holder;
use crate::{ChatState, channels, invitations};

/// What has that name, or `None` if the asker may not know. An asker of `None` has not logged in.
pub fn name_holder(
    chat: &ChatState,
    asker: Option<Index>,
    kind: NameKind,
    name: &Name,
) -> Option<NameHolder> {
    match kind {
        NameKind::Channel => of_channel_name(chat, asker, name),
        // Strangers and guests must not learn who and what is in the chat.
        NameKind::User => of_user_name(chat, asker.filter(|asker| !chat.channels.is_guest(*asker))?, name),
    }
}

fn of_channel_name(chat: &ChatState, asker: Option<Index>, name: &Name) -> Option<NameHolder> {
    let channel = channels::id_of(chat, NameKind::Channel, name)
        .filter(|channel| chat.channels.may_read(asker, *channel))?;
    Some(if chat.channels.is_group(channel) {
        NameHolder::Group
    } else if is_former_name(chat, channel, name) {
        NameHolder::RenamedChannel
    } else if chat.channels.is_archived(channel) {
        NameHolder::ArchivedChannel
    } else {
        NameHolder::Channel
    })
}

fn is_former_name(chat: &ChatState, channel: Index, name: &Name) -> bool {
    let present =
        chat.channels.title(channel).unwrap_or_else(|| chat.channels.channel_names().display(channel));
    names::key(present) != name.key
}

fn of_user_name(chat: &ChatState, asker: Index, name: &Name) -> Option<NameHolder> {
    let administers = chat.accounts.administers(asker);
    if invitations::is_promised(chat, &name.clone().into()) {
        return administers.then_some(NameHolder::InvitedPerson);
    }
    let Some(id) = channels::id_of(chat, NameKind::User, name) else {
        // A handle cannot have the display name or the first name of a person.
        return chat
            .accounts
            .also_known_as(name)
            .any(|user| chat.accounts.is_person(user))
            .then_some(NameHolder::Person);
    };
    match chat.accounts.holder(id) {
        Holder::Person if chat.accounts.is_removed(id) => Some(NameHolder::DeactivatedPerson),
        Holder::Person => Some(NameHolder::Person),
        Holder::Bot => Some(NameHolder::Bot),
        Holder::Handle => Some(NameHolder::Handle),
        Holder::Hook if administers && !has_hook(chat, id, |_| true) => Some(NameHolder::RevokedWebhook),
        // Hooks are not listed, so only the readers of their channels know them.
        Holder::Hook => (administers
            || has_hook(chat, id, |channel| chat.channels.may_read(Some(asker), channel)))
        .then_some(NameHolder::Webhook),
    }
}

/// Whether a hook with this account posts in such a channel.
fn has_hook(chat: &ChatState, account: Index, is_meant: impl Fn(Index) -> bool) -> bool {
    chat.programs.tokens_of(account).any(|token| token.channel().is_some_and(&is_meant))
}
