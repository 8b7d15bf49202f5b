//! Random writes about handles, scheduled messages, previews and mail. Most need a preparation that chance alone would not make.

use std::time::Duration;

use papo_chat::{channels, credentials, handles, schedule};
use papo_protocol::clock::timestamp;
use papo_protocol::log::{NameKind, Salt};
use papo_protocol::operation::NoteDevices;
use papo_protocol::{DeviceId, DeviceLabel, DeviceProgram, DeviceSystem, Refusal};
use serde_json::json;

use crate::MemoryChat;
use crate::apps::{checked, write};
use crate::chat::USERS;
use crate::samples::name;

pub(crate) const SERVICES: [&str; 21] = [
    "handle",
    "free_handle",
    "schedule",
    "unschedule",
    "return_scheduled",
    "add_preview",
    "remove_preview",
    "mail_invitation",
    "test_mail",
    "request_email",
    "confirm_email",
    "mail_choices",
    "mail_note",
    "invited_email",
    "device_note",
    "end_device",
    "keywords",
    "notify_default",
    "status_ended",
    "device_listed",
    "device_used",
];

const HANDLES: [&str; 2] = ["equipe", "plantao"];

pub(crate) fn act(
    chat: &mut MemoryChat,
    service: &str,
    person: &str,
    channel: &str,
    random: &mut fastrand::Rng,
) {
    if chat.state.cluster.cluster_version() < 4 {
        return;
    }
    let text = format!("texto {}", random.u32(1 << 16..));
    match service {
        "handle" => {
            let keys =
                json!({"channel": channel, "handle": random.choice(HANDLES), "remove": random.u8(..4) == 0});
            write_as_anybody(chat, service, &keys);
        }
        "free_handle" | "device_note" | "end_device" | "keywords" | "notify_default"
            if chat.state.cluster.cluster_version() < 5 => {}
        "status_ended" | "device_listed" | "device_used" if chat.state.cluster.cluster_version() < 6 => {}
        "status_ended" => {
            write(chat, person, "set_status", &json!({"text": text, "until": timestamp::format(chat.time)}));
            chat.end_statuses();
        }
        "keywords" => {
            let keywords = [text.as_str(), "C++"];
            write(chat, person, service, &json!({"keywords": keywords[..random.usize(..=2)]}));
        }
        "notify_default" => {
            write(chat, person, service, &json!({"level": random.choice(["all", "mentions", "none"])}));
        }
        "device_note" | "device_listed" | "device_used" | "end_device" => {
            let id = random.u64(..3);
            let session =
                credentials::sign_session(&chat.state, &name(person), chat.time, id).unwrap_or_default();
            let claims = Vec::from_iter(credentials::verify_session(&chat.state, &session, chat.time));
            let label = DeviceLabel::new(DeviceProgram::Firefox, DeviceSystem::Linux);
            let notes = match service {
                "device_note" => vec![NoteDevices::new(claims.clone(), label).into()],
                _ => Vec::from_iter(credentials::note_before_giving(&chat.state, &session, label)),
            };
            chat.log_all(notes);
            if service == "device_used" {
                chat.log_all(credentials::notes_of_uses(
                    &chat.state,
                    claims,
                    chat.time.plus(Duration::from_hours(2)),
                ));
            }
            if service == "end_device" {
                let id = if id == 2 { DeviceId::Older } else { DeviceId::Session(id) };
                write(chat, person, service, &json!({"id": id}));
            }
        }
        "free_handle" => {
            let keys = json!({"channel": channel, "handle": random.choice(HANDLES)});
            write_as_anybody(chat, "handle", &keys);
            write_as_anybody(chat, service, &keys);
        }
        "schedule" | "unschedule" | "return_scheduled" => {
            schedule(chat, service, person, channel, &text, random);
        }
        "add_preview" | "remove_preview" => {
            let Some(message) = chat.records().rfind(|it| it.text().is_some()) else { return };
            let keys = json!({"target": message.index, "address": "https://example.org/", "title": text});
            write(chat, &message.from, "add_preview", &keys);
            if service == "remove_preview" {
                write(chat, &message.from, service, &keys);
            }
        }
        _ => mail(chat, service, person, random),
    }
}

/// A handle that the author may mention.
pub(crate) fn any_handle(chat: &mut MemoryChat, author: &str) -> Option<&'static str> {
    let author = chat.user(author)?;
    let (word, handle) = HANDLES
        .into_iter()
        .find_map(|it| Some((it, handles::find_handle(&chat.state, author, &name(it))?)))?;
    chat.called_channels.extend(chat.state.handles.channel_of_handle(handle));
    Some(word)
}

/// Whether the handle of this channel may have called somebody.
pub(crate) fn was_called(chat: &MemoryChat, channel: &str) -> bool {
    channels::id_of(&chat.state, NameKind::Channel, &name(channel))
        .is_some_and(|it| chat.called_channels.contains(&it))
}

fn write_as_anybody(chat: &mut MemoryChat, service: &str, keys: &serde_json::Value) -> Option<u64> {
    USERS.into_iter().find_map(|author| write(chat, author, service, keys))
}

fn schedule(
    chat: &mut MemoryChat,
    service: &str,
    person: &str,
    channel: &str,
    text: &str,
    random: &mut fastrand::Rng,
) {
    let listed = chat.ask(person, "scheduled", json!({})).unwrap_or_default();
    let earlier = &listed["messages"][0];
    let mut keys = if earlier.is_object() && random.u8(..4) > 0 {
        json!({
            "target": earlier["index"], "channel": earlier["channel"], "dst": earlier["dst"], "reply_to": earlier["reply_to"],
            "files": Vec::from_iter(earlier["files"][0].get("id")),
        })
    } else {
        let has_file = chat.user(person).is_some() && random.u8(..3) == 0;
        let file = has_file.then(|| chat.upload(person, "foto.gif", b"GIF", true).ok()).flatten();
        let mut keys = json!({"files": Vec::from_iter(file)});
        match (random.u8(..3), chat.records().rfind(|it| it.operation.wire_name() == "publish")) {
            (0, Some(root)) => {
                keys["channel"] = json!(root.operation.fields())["channel"].take();
                keys["reply_to"] = root.index.into();
            }
            (1, _) => keys["channel"] = channel.into(),
            _ => keys["dst"] = random.choice(USERS).into(),
        }
        keys
    };
    keys["message"] = text.into();
    keys["at"] = timestamp::format(chat.time.plus(Duration::from_hours(24))).into();
    keys["now"] = (service == "return_scheduled").into();
    let kept = keys["target"].as_u64().filter(|_| service == "unschedule");
    let Some(target) = kept.or_else(|| write(chat, person, "schedule", &keys)) else { return };
    match service {
        "unschedule" => _ = write(chat, person, service, &json!({"target": target})),
        "return_scheduled" => send_or_return(chat, random),
        _ => {}
    }
}

/// Does what a coordinator does with the messages that are due, as if some of them were refused.
fn send_or_return(chat: &mut MemoryChat, random: &mut fastrand::Rng) {
    let Some(read) = schedule::due_messages(&chat.state, chat.time) else { return };
    for due in read.run(&chat.tables) {
        let author = chat.state.accounts.account_name(due.author());
        let salt = Salt(random.u128(..).to_le_bytes());
        let message = if random.bool() { due.message(&chat.state) } else { Err(Refusal::Archived) };
        let attempt = message.map(|message| due.attempt(&chat.state, message, salt));
        if let Err(refusal) =
            attempt.and_then(|(id, payload)| chat.append(Some(&author), true, Some(id), payload))
        {
            chat.append(None, false, None, due.returned(refusal).into()).expect("it is never refused");
        }
    }
}

fn mail(chat: &mut MemoryChat, service: &str, person: &str, random: &mut fastrand::Rng) {
    let keys = json!({
        "email": format!("{}@example.org", random.u32(..)), "language": random.choice([None, Some("pt"), Some("en")]),
        "unread": random.choice([None, Some(false), Some(true)]),
    });
    match service {
        "mail_invitation" | "test_mail" => _ = write_as_anybody(chat, service, &keys),
        "invited_email" if chat.state.cluster.cluster_version() < 5 => {}
        "mail_note" => {
            let note = json!({
                "happening": random.choice(["forgot", "unread", "back", "sent", "discarded"]),
                "people": Vec::from_iter(chat.user(person)), "entry": write(chat, person, "request_email", &keys).unwrap_or(0),
            });
            chat.append(None, false, None, checked(service, &note).into()).expect("it is never refused");
        }
        _ => _ = write(chat, person, service, &keys),
    }
}
