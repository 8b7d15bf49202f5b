//! Messages, files and emoji as Slack describes them.

use std::panic::AssertUnwindSafe;

use papo_client::query::PresentMessage;
use papo_protocol::{FileId, FileInfo};
use papo_service::contain_panic;
pub(super) use papo_slack::emoji::name as emoji_name;
use papo_slack::{Ids, Source};
use serde_json::{Value, json};

use super::ids::{Conversation, Timestamp};
use super::names::{NOBODY, Names};
use crate::routes::api::files::PATH;

/// The accounts whose ids [`message`] needs.
pub(super) fn users_in(message: &PresentMessage) -> impl Iterator<Item = String> {
    let others = message.reactions.values().chain(&message.repliers).flatten();
    [&message.user].into_iter().chain(&message.mentions).chain(others).cloned()
}

/// The channels whose ids [`message`] needs.
pub(super) fn channels_in(message: &PresentMessage) -> Vec<String> {
    let text = message.message.as_deref().unwrap_or_default();
    contain_panic("markdown", || papo_slack::channel_names(text)).unwrap_or_default()
}

/// What Slack tells about a message, and the message itself lacks.
#[derive(Clone, Copy, Default)]
pub(super) struct Surroundings<'a> {
    /// The id of its conversation.
    pub(super) conversation: &'a str,
    /// The link and the author of its thread's root, if it is a reply.
    pub(super) thread: Option<(&'a str, &'a str)>,
    /// What its bot has sent.
    pub(super) source: Option<&'a Source>,
}

/// The one form of a message in all events and answers. `root` is the address of the page.
pub(super) fn message(
    message: &PresentMessage,
    around: Surroundings<'_>,
    names: &Names,
    root: &str,
) -> Value {
    let markdown = message.text_or_loss().unwrap_or_default();
    let mut shown = json!({ "type": "message", "text": mrkdwn(markdown, &message.mentions, names) });
    if let Some(ts) = Timestamp::of_link(&message.link) {
        shown["ts"] = ts.to_string().into();
    }
    if names.has_slack_ids
        && let Some(block) =
            convert(&message.mentions, names, |ids| papo_slack::to_rich_text(markdown, ids)).flatten()
    {
        shown["blocks"] = vec![block].into();
    }
    if let Some(source) = around.source.filter(|_| names.has_slack_ids) {
        source.add_to(&mut shown);
    }
    add_author(&mut shown, message, names);
    add_thread(&mut shown, message, around.thread, names);
    if let Some(edited) = &message.edited {
        shown["edited"] = json!({ "user": shown["user"], "ts": Timestamp::of_time(edited).to_string() });
    }
    if !message.files.is_empty() {
        shown["subtype"] = "file_share".into();
        let mut files: Vec<_> = message.files.iter().map(|info| file(info, root)).collect();
        for file in &mut files {
            add_sender(file, message, names);
        }
        shown["files"] = files.into();
    }
    if message.also_to_channel {
        shown["subtype"] = "thread_broadcast".into();
    }
    if message.text_or_loss().is_none() {
        shown["subtype"] = "tombstone".into();
    }
    if message.pinned {
        shown["pinned_to"] = json!([around.conversation]);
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
fn add_author(shown: &mut Value, message: &PresentMessage, names: &Names) {
    let user = &message.user;
    shown["user"] = names.user(user).into();
    if names.has_slack_ids {
        shown["team"] = names.team().into();
    }
    if message.bot {
        shown["bot_id"] = names.bot(user).into();
        shown["app_id"] = names.app(user).into();
        shown["bot_profile"] = json!({ "id": shown["bot_id"], "app_id": shown["app_id"], "name": user });
    } else {
        shown["client_msg_id"] = message.link.as_str().into();
    }
}

fn add_thread(shown: &mut Value, message: &PresentMessage, thread: Option<(&str, &str)>, names: &Names) {
    if let Some((link, user)) = thread {
        shown["thread_ts"] = Timestamp::text_of_link(link).into();
        shown["parent_user_id"] = names.user(user).into();
    }
    if message.replies == 0 {
        return;
    }
    shown["thread_ts"] = Timestamp::text_of_link(&message.link).into();
    shown["reply_count"] = message.replies.into();
    if let Some(last) = &message.last_reply {
        shown["latest_reply"] = Timestamp::of_time(&last.timestamp).to_string().into();
    }
    if let Some(repliers) = &message.repliers {
        shown["reply_users"] = repliers.iter().map(|user| names.user(user)).collect();
        shown["reply_users_count"] = repliers.len().into();
    }
}

/// A text that makes the parser panic goes as it was typed, or the bot would never get past it.
fn mrkdwn(markdown: &str, mentions: &[String], names: &Names) -> String {
    let converted = convert(mentions, names, |ids| {
        if names.has_slack_ids {
            papo_slack::to_app_mrkdwn(markdown, ids)
        } else {
            papo_slack::to_mrkdwn(markdown, ids.user, &|_| None)
        }
    });
    converted.unwrap_or_else(|| markdown.replace('<', "&lt;"))
}

/// Runs a conversion with the ids for a text; `None` if it panics.
fn convert<T>(mentions: &[String], names: &Names, run: impl FnOnce(Ids<'_>) -> T) -> Option<T> {
    let mentioned = |typed: &str| {
        papo_client::mentioned(typed, mentions.iter().map(String::as_str)).filter(|name| !name.is_empty())
    };
    let ids = Ids {
        user: &|typed| Some(names.user(&mentioned(typed)?)).filter(|id| !id.ends_with(NOBODY)),
        handle: &|typed| names.handle(&mentioned(typed)?),
        channel: &|typed| Some(names.conversation(Conversation::Channel(&names.channel(typed)?.channel))),
    };
    contain_panic("markdown", AssertUnwindSafe(|| run(ids)))
}

pub(super) fn file_address(file: FileId, root: &str) -> String {
    format!("{}{PATH}/{file}", root.trim_end_matches('/'))
}

pub(super) fn file(file: &FileInfo, root: &str) -> Value {
    // A tool may reach the gateway under a name that browsers do not know, so the servidores' `--page-url` comes first.
    let public = file.url.clone().filter(|url| url.starts_with("http"));
    let url = public.unwrap_or_else(|| file_address(file.id, root));
    let extension = file.name.rsplit_once('.').map(|(_, end)| end.to_ascii_lowercase()).unwrap_or_default();
    let filetype = match extension.as_str() {
        "" => "binary",
        "txt" | "log" => "text",
        "md" => "markdown",
        "jpeg" => "jpg",
        "py" => "python",
        "js" => "javascript",
        "sh" => "shell",
        "yml" => "yaml",
        other => other,
    };
    // The chat recognises only pictures, sounds and videos by their bytes.
    let mimetype = file.media_type.as_deref().or_else(|| mime_guess::from_ext(&extension).first_raw());
    let mut shown = json!({
        "id": file.id,
        "name": file.name,
        "title": file.name,
        "size": file.size,
        "mimetype": mimetype.unwrap_or("application/octet-stream"),
        "filetype": filetype,
        "pretty_type": filetype.to_uppercase(),
        "mode": "hosted",
        "is_external": false,
        "file_access": "visible",
        "permalink": url,
        "url_private": url,
        "url_private_download": url,
    });
    if let Some((width, height)) = file.width.zip(file.height) {
        shown["original_w"] = width.into();
        shown["original_h"] = height.into();
    }
    shown
}

/// Gives a file the author and the time of its message.
pub(super) fn add_sender(file: &mut Value, message: &PresentMessage, names: &Names) {
    let seconds = Timestamp::of_time(&message.timestamp).seconds();
    file["user"] = names.user(&message.user).into();
    file["created"] = seconds.into();
    file["timestamp"] = seconds.into();
}

pub(super) fn plain_text(text: &str) -> Value {
    json!({ "type": "plain_text", "text": text, "emoji": true })
}

/// The keys of an answer that say where its list goes on.
pub(super) fn with_cursor(mut answer: Value, next: Option<impl ToString>) -> Value {
    answer["response_metadata"] = json!({ "next_cursor": next.map(|it| it.to_string()).unwrap_or_default() });
    answer
}
