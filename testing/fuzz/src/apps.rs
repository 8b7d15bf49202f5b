//! Random writes of bots, and of the people who use them. Most need a preparation that chance alone would not make.

use papo_chat::accounts;
use papo_protocol::Operation;
use papo_protocol::log::Index;
use serde_json::{Value, json};

use crate::MemoryChat;
use crate::chat::USERS;
use crate::samples::{app, control, form, name};

pub(crate) const SERVICES: [&str; 17] = [
    "controls",
    "command",
    "run_command",
    "press",
    "acknowledge",
    "expire_interactions",
    "listen",
    "heard",
    "join_stream",
    "skip_backlog",
    "show_view",
    "interact",
    "answer",
    "bot_settings",
    "bot_addresses",
    "thread_title",
    "thread_context",
];

const BOT: &str = "robo";

pub(crate) fn act(
    chat: &mut MemoryChat,
    service: &str,
    person: &str,
    channel: &str,
    random: &mut fastrand::Rng,
) {
    if Some(chat.state.cluster.cluster_version()) < Operation::introduced_in(service) {
        return;
    }
    let admin = USERS.into_iter().find(|user| accounts::is_admin(&chat.state, &name(user))).unwrap_or(person);
    if chat.user(BOT).is_none() {
        write(chat, admin, "bot", &json!({"name": BOT}));
    }
    let text = format!("texto {}", random.u32(1 << 16..));
    let is_private = random.bool();
    let mut keys = json!({
        "bot": BOT, "name": "deploy", "description": text, "remove": random.u8(..5) == 0, "keep_position": random.bool(),
        "channel": (!is_private).then_some(channel), "dst": BOT, "text": "agora", "upto": chat.state.last_applied(),
        "controls": (random.u8(..5) > 0).then(|| json!([control()]).to_string()), "caption": text, "action_id": "ok", "option": "sim",
    });
    match service {
        "bot_settings" => _ = write(chat, admin, service, &app(BOT, &text)),
        "thread_title" | "thread_context" => {
            let Some(root) = write(chat, person, "message", &json!({"dst": BOT, "message": "Ajuda?"})) else {
                return;
            };
            write(chat, person, service, &json!({"target": root, "title": text}));
        }
        "command" | "skip_backlog" | "bot_addresses" => _ = write(chat, admin, service, &keys),
        "controls" | "press" => {
            let earlier =
                chat.records().rfind(|it| it.from == BOT && it.text().is_some()).filter(|_| random.bool());
            let message = json!({"channel": channel, "dst": person, "message": "Aprova?"});
            let send = || write(chat, BOT, if is_private { "message" } else { "publish" }, &message);
            let Some(target) = earlier.map(|it| it.index).or_else(send) else { return };
            keys["target"] = target.into();
            write(chat, BOT, "controls", &keys);
            if service == "press" {
                write(chat, person, service, &keys);
            }
        }
        "run_command" | "acknowledge" => {
            write(chat, admin, "command", &keys);
            keys["interaction"] = write(chat, person, "run_command", &keys).unwrap_or(0).into();
            if service == "acknowledge" {
                write(chat, BOT, service, &keys);
            }
        }
        "join_stream" => _ = write(chat, BOT, service, &json!({"target": 1, "writer": 7})),
        "show_view" | "interact" | "answer" => {
            write(chat, admin, "command", &keys);
            let Some(trigger) = write(chat, person, "run_command", &keys) else { return };
            let modal = json!({"action": "open", "interaction": trigger, "title": "Pedido", "submit": "Enviar", "layout": form()});
            let Some(view) = write(chat, BOT, "show_view", &modal).filter(|_| service != "show_view") else {
                return;
            };
            let submission = write(chat, person, "interact", &json!({"kind": "submit", "view": view}));
            if submission.is_some() && service == "answer" {
                let errors = is_private.then_some(r#"{"b1": "Falta."}"#);
                write(
                    chat,
                    BOT,
                    service,
                    &json!({"interaction": submission, "errors": errors, "clear": errors.is_none()}),
                );
            }
        }
        "expire_interactions" => _ = chat.append(None, false, None, checked(service, &keys).into()),
        _ => _ = write(chat, BOT, service, &keys),
    }
}

pub(crate) fn checked(service: &str, keys: &Value) -> Operation {
    let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    operation.handler_mut().check(false).expect("its keys are valid");
    operation
}

/// A refusal is a result like any other here.
pub(crate) fn write(chat: &mut MemoryChat, author: &str, service: &str, keys: &Value) -> Option<Index> {
    chat.user(author)?;
    chat.write(author, true, checked(service, keys)).ok()
}
