//! What a bot has subscribed to, what it offers to people, and whether it sees their addresses.

use std::collections::BTreeSet;

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::ShortcutKind;
use serde::{Deserialize, Serialize};

use super::Apps;
use crate::ChatState;
use crate::views::Change;

/// The part of a bot's settings on which rules depend.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct BotSettings {
    /// The entry that holds their texts.
    pub(super) entry: Index,
    /// `None` if the bot has named no subscriptions.
    pub(super) events: Option<BTreeSet<String>>,
    /// By their callback ids.
    pub(super) shortcuts: BTreeSet<(ShortcutKind, String)>,
    pub(super) home: bool,
    pub(super) assistant: bool,
    pub(super) escaped_commands: BTreeSet<String>,
}

impl Apps {
    /// Whether a bot is told that somebody opens a tab of its conversation.
    pub(super) fn hears_opening(&self, bot: Index) -> bool {
        self.bot_settings(bot).is_some_and(|settings| {
            settings.events.as_ref().map_or(settings.home, |events| events.contains("app_home_opened"))
        })
    }

    pub(super) fn bot_settings(&self, bot: Index) -> Option<&BotSettings> {
        self.settings.get(&bot)
    }

    /// Whether the bot has named this event, or no events at all.
    pub(super) fn is_subscribed(&self, bot: Index, event: &str) -> bool {
        self.named_subscriptions(bot).is_none_or(|events| events.contains(event))
    }

    pub(super) fn has_shortcut(&self, bot: Index, kind: ShortcutKind, callback_id: &str) -> bool {
        self.bot_settings(bot)
            .is_some_and(|settings| settings.shortcuts.contains(&(kind, callback_id.to_owned())))
    }

    pub(super) fn has_home(&self, bot: Index) -> bool {
        self.bot_settings(bot).is_some_and(|settings| settings.home)
    }

    pub(super) fn escapes_command(&self, bot: Index, name: &str) -> bool {
        self.bot_settings(bot).is_some_and(|settings| settings.escaped_commands.contains(name))
    }

    /// Whether this is a bot that an administrator lets see everybody's e-mail address.
    pub(crate) fn sees_addresses(&self, user: Index) -> bool {
        self.address_readers.contains(&user)
    }
}

pub(super) fn remove_bot_settings(chat: &mut ChatState, bot: Index) {
    let removed = chat.apps.settings.remove(&bot);
    chat.erasures.extend(removed.map(|settings| ErasableData::Text(settings.entry)));
}

/// Lets open pages know that an account has gone or come back, if it is a bot with something in their menus.
pub(crate) fn announce_app(chat: &mut ChatState, user: Index) {
    if chat.apps.bot_settings(user).is_some() {
        chat.note(Change::Team);
    }
}
