//! Messages, files and emoji as Slack describes them.

use std::collections::HashMap;
use std::panic::AssertUnwindSafe;
use std::sync::LazyLock;

use papo_client::query::PresentMessage;
use papo_core::chat::FileInfo;
use papo_markup::Emoji;
use papo_service::contain_panic;
use serde_json::{Value, json};

use super::ids::{Conversation, Timestamp};
use super::names::{NOBODY, Names};
use crate::routes::api::files::PATH;

/// The modifiers of skin tones, which Slack numbers from 2.
const TONES: [char; 5] = ['🏻', '🏼', '🏽', '🏾', '🏿'];

static SHORTCODES: LazyLock<HashMap<&str, &str>> = LazyLock::new(|| {
    papo_markup::all_emoji().filter_map(|it| Some((it.emoji, *it.shortcodes.first()?))).collect()
});

/// The accounts whose ids [`message`] needs.
pub(super) fn users_in(message: &PresentMessage) -> impl Iterator<Item = String> {
    [&message.user].into_iter().chain(&message.mentions).chain(message.reactions.values().flatten()).cloned()
}

/// The channels whose ids [`message`] needs.
pub(super) fn channels_in(message: &PresentMessage) -> Vec<String> {
    let text = message.message.as_deref().unwrap_or_default();
    contain_panic("markdown", || papo_slack::channel_names(text)).unwrap_or_default()
}

/// `thread` is the link of the message's root, and `root` the address of the page.
pub(super) fn message(message: &PresentMessage, thread: Option<&str>, names: &Names, root: &str) -> Value {
    let ts = Timestamp::text_of_link(&message.link);
    let mut shown = json!({ "type": "message", "ts": ts, "text": text(message, names) });
    add_author(&mut shown, &message.user, message.bot, names);
    if !message.bot {
        shown["client_msg_id"] = message.link.as_str().into();
    }
    if let Some(link) = thread {
        shown["thread_ts"] = Timestamp::text_of_link(link).into();
    } else if message.replies > 0 {
        shown["thread_ts"] = ts.into();
        shown["reply_count"] = message.replies.into();
        if let Some(last) = &message.last_reply {
            shown["latest_reply"] = Timestamp::of_time(&last.timestamp).to_string().into();
        }
    }
    if let Some(edited) = &message.edited {
        shown["edited"] = json!({ "user": shown["user"], "ts": Timestamp::of_time(edited).to_string() });
    }
    if !message.files.is_empty() {
        shown["subtype"] = "file_share".into();
        shown["files"] = message.files.iter().map(|info| shared_file(info, root)).collect();
    }
    if message.also_to_channel {
        shown["subtype"] = "thread_broadcast".into();
    }
    if !message.reactions.is_empty() {
        let reactions = message.reactions.iter().map(|(emoji, users)| {
            let users: Vec<_> = users.iter().map(|user| names.user(user)).collect();
            json!({ "name": emoji_name(emoji), "count": users.len(), "users": users })
        });
        shown["reactions"] = reactions.collect();
    }
    shown
}

/// Without `bot_id`, a bot would take its own messages for somebody else's.
pub(super) fn add_author(message: &mut Value, user: &str, is_bot: bool, names: &Names) {
    message["user"] = names.user(user).into();
    if names.has_slack_ids {
        message["team"] = names.team().into();
    }
    if is_bot {
        message["bot_id"] = names.bot(user).into();
        message["app_id"] = names.app(user).into();
        message["bot_profile"] =
            json!({ "id": message["bot_id"], "app_id": message["app_id"], "name": user });
    }
}

/// A text that makes the parser panic goes as it was typed, or the bot would never get past it.
fn text(message: &PresentMessage, names: &Names) -> String {
    let text = message.message.as_deref().unwrap_or_default();
    let user_id = |typed: &str| {
        let user = papo_client::mentioned(typed, message.mentions.iter().map(String::as_str))?;
        // A handle has no id, and stays as it was typed.
        (!user.is_empty()).then(|| names.user(&user)).filter(|id| !id.ends_with(NOBODY))
    };
    let channel_id = |typed: &str| {
        let known = names.channel(typed).filter(|_| names.has_slack_ids)?;
        Some(names.conversation(Conversation::Channel(&known.channel)))
    };
    let convert = AssertUnwindSafe(|| papo_slack::to_mrkdwn(text, &user_id, &channel_id));
    contain_panic("markdown", convert).unwrap_or_else(|| text.replace('<', "&lt;"))
}

pub(super) fn file(file: &FileInfo, root: &str) -> Value {
    // A tool may reach the gateway under a name that browsers do not know, so the servidores' `--page-url` comes first.
    let public = file.url.clone().filter(|url| url.starts_with("http"));
    let url = public.unwrap_or_else(|| format!("{}{PATH}/{}", root.trim_end_matches('/'), file.id));
    json!({
        "id": file.id,
        "name": file.name,
        "title": file.name,
        "size": file.size,
        "mimetype": file.media_type.as_deref().unwrap_or("application/octet-stream"),
        "permalink": url,
        "url_private": url,
        "url_private_download": url,
    })
}

/// Bots choose files by `filetype`, and only pictures, sounds and videos have a telling `mimetype` here.
fn shared_file(info: &FileInfo, root: &str) -> Value {
    let extension = info.name.rsplit_once('.').map(|(_, it)| it.to_ascii_lowercase()).unwrap_or_default();
    let mut shown = file(info, root);
    shown["filetype"] = match extension.as_str() {
        "" => "binary",
        "txt" | "log" => "text",
        "md" => "markdown",
        "jpeg" => "jpg",
        other => other,
    }
    .into();
    shown
}

pub(super) fn emoji_name(emoji: &str) -> String {
    let Some(name) = SHORTCODES.get(Emoji::toneless(emoji)) else {
        return emoji.trim_matches(':').to_owned();
    };
    match TONES.iter().position(|tone| emoji.contains(*tone)) {
        Some(position) => format!("{name}::skin-tone-{}", position + 2),
        None => (*name).to_owned(),
    }
}

pub(super) fn plain_text(text: &str) -> Value {
    json!({ "type": "plain_text", "text": text, "emoji": true })
}

/// The keys of an answer that say where its list goes on.
pub(super) fn with_cursor(mut answer: Value, next: Option<impl ToString>) -> Value {
    answer["response_metadata"] = json!({ "next_cursor": next.map(|it| it.to_string()).unwrap_or_default() });
    answer
}
