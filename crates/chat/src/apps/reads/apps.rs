use std::collections::BTreeSet;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::Index;
use papo_protocol::query::{AppInfo, AppList, ListApps, QueryReply};
use papo_protocol::{Refusal, SUBSCRIPTIONS};

use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, apps, programs};

/// Returns all but the texts, or `None` if the bot is not for this user.
fn app_seen_by(chat: &ChatState, user: Index, bot: Index) -> Option<AppInfo> {
    let usable = apps::may_use_bot(chat, user, bot);
    let knows_all = user == bot || programs::may_manage_bot(chat, user, bot);
    let mut app = AppInfo {
        bot: chat.accounts.user_names().display(bot).to_owned(),
        usable,
        home: chat.apps.has_home(bot),
        chats: chat.apps.has_chats(bot),
        addresses: chat.apps.sees_addresses(bot),
        ..AppInfo::default()
    };
    if let Some(settings) = chat.apps.bot_settings(bot) {
        app.assistant = settings.assistant;
        app.hears_opening = chat.apps.hears_opening(bot);
        if knows_all {
            app.events.clone_from(&settings.events);
            app.escaped_commands.clone_from(&settings.escaped_commands);
        }
    }
    (usable || knows_all).then_some(app)
}

impl QueryRule for ListApps {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user.unwrap_or(OPERATOR);
        let mut bots: BTreeSet<_> =
            chat.apps.settings.keys().chain(&chat.apps.address_readers).copied().collect();
        if let Some(name) = &self.bot {
            let wanted = name.name().and_then(|name| chat.accounts.user_names().find(name));
            bots.retain(|bot| Some(*bot) == wanted);
        }
        let with_entry = |bot| {
            Some((app_seen_by(chat, user, bot)?, chat.apps.bot_settings(bot).map(|settings| settings.entry)))
        };
        let listed: Vec<_> = bots.into_iter().filter_map(with_entry).collect();
        Ok(Plan::read(
            move |tables| {
                let apps = listed
                    .into_iter()
                    .map(|(app, entry)| app.with_texts(entry.and_then(|entry| tables.entry(entry)).as_ref()));
                apps.collect::<Vec<_>>()
            },
            |apps, _, _| {
                let subscriptions = SUBSCRIPTIONS.iter().copied().map(str::to_owned).collect();
                Ok(QueryReply::ListApps(Box::new(AppList { apps, subscriptions })))
            },
        ))
    }
}
