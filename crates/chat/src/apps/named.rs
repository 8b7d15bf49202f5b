//! The people and channels that somebody names to a bot, in a menu or in a command.

use papo_protocol::ConversationId;
use papo_protocol::layout::{ConversationKind, Element, ElementKind, Pick};
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::query::NamedId;

use crate::{ChatState, channels};

/// Finds only what the viewer may see.
pub(super) fn find_pick(
    chat: &ChatState,
    viewer: Index,
    pick: Pick<'_>,
) -> Option<(ConversationId, NamedId)> {
    let (kind, sign, given) = match pick {
        Pick::Person(given) => (NameKind::User, '@', given),
        Pick::Channel(given) => (NameKind::Channel, '#', given),
    };
    let index = channels::id_of(chat, kind, &Name { display: given.to_owned(), key: given.to_lowercase() })?;
    let (found, is_visible) = match kind {
        NameKind::User => (
            ConversationId::User(index),
            chat.accounts.user_names().is_listed(index) && chat.channels.may_see(viewer, index),
        ),
        NameKind::Channel => {
            (ConversationId::Channel(index), channels::may_open(chat, viewer, ConversationId::Channel(index)))
        }
    };
    let named = NamedId { name: format!("{sign}{given}"), id: chat.apps.lasting_id(kind, index)? };
    is_visible.then_some((found, named))
}

/// Whether the element is a button that its bot shows only to other people.
pub(super) fn is_hidden_from(chat: &ChatState, user: Index, element: &Element) -> bool {
    let find = |viewer: &String| Some(find_pick(chat, user, Pick::parse(viewer)?)?.0);
    element.kind == ElementKind::Button
        && !element.visible_to.is_empty()
        && element.visible_to.iter().all(|viewer| find(viewer) != Some(ConversationId::User(user)))
}

/// The part of a menu that offers this person or channel. No menu offers a deactivated account.
pub(super) fn kind_of_pick(chat: &ChatState, picked: ConversationId) -> Option<ConversationKind> {
    match picked {
        ConversationId::User(user) if chat.accounts.is_removed(user) => None,
        ConversationId::User(user) if chat.accounts.is_bot(user) => Some(ConversationKind::Bots),
        ConversationId::User(_) => Some(ConversationKind::People),
        ConversationId::Channel(channel) if chat.channels.is_group(channel) => Some(ConversationKind::Groups),
        ConversationId::Channel(channel) if chat.channels.may_read(None, channel) => {
            Some(ConversationKind::Public)
        }
        ConversationId::Channel(_) => Some(ConversationKind::Private),
    }
}

/// Who and what the text of a person's command names.
pub(super) fn named_in_command(chat: &ChatState, user: Index, text: &str) -> Vec<NamedId> {
    let find = |pick: Pick<'_>| find_pick(chat, user, pick).map(|(_, named)| named);
    let mut named = papo_markup::mentions(text, |name| find(Pick::Person(name)));
    for rest in text.split('#').skip(1).take(papo_markup::MAX_MENTIONS) {
        let word = rest.split(|sign: char| !sign.is_alphanumeric() && !"-_".contains(sign)).next();
        named.extend(word.and_then(|name| find(Pick::Channel(name))));
    }
    named
}
