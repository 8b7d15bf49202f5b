//! Random writes about who somebody is. Most need a preparation that chance alone would not make.

use papo_chat::accounts;
use papo_protocol::Operation;
use serde_json::{Value, json};

use crate::MemoryChat;
use crate::chat::USERS;
use crate::samples::name;

pub(crate) const SERVICES: [&str; 13] = [
    "sso_claims",
    "sso_dismiss",
    "login_refused",
    "connect_login",
    "dismiss_login",
    "keep_traces",
    "directory_status",
    "twin",
    "keep_account",
    "end_sessions",
    "reinstate",
    "password_rules",
    "accept_invitation",
];

pub(crate) fn act(
    chat: &mut MemoryChat,
    service: &str,
    [author, user, other]: [&str; 3],
    random: &mut fastrand::Rng,
) {
    let admin = USERS.into_iter().find(|user| accounts::is_admin(&chat.state, &name(user))).unwrap_or(author);
    let mut keys = json!({
        "user": user, "other": other, "identity": user, "same": random.bool(), "admit": random.bool(), "guarded": random.bool(),
        "state": random.choice(["active", "inactive", "deleted"]), "traces": format!("A{}", random.u32(..)),
        "email": format!("{}@example.org", random.u32(..)),
    });
    match service {
        "sso_claims" => {
            keys["email"].take();
            write(chat, Some(user), "sso_login", &keys);
            write(chat, Some(user), service, &keys);
        }
        "sso_dismiss" | "reinstate" if chat.state.cluster.cluster_version() < 5 => {}
        "sso_dismiss" => write(chat, Some(user), service, &keys),
        "reinstate" => write(chat, Some(admin), service, &json!({"user": user, "login": keys["same"]})),
        "keep_traces" => write(chat, Some(author), service, &keys),
        "login_refused" => write(chat, None, service, &keys),
        "connect_login" | "dismiss_login" => {
            write(chat, None, "login_refused", &keys);
            write(chat, Some(admin), service, &keys);
        }
        "accept_invitation" => {
            let is_guest =
                |user: &&str| chat.user(user).is_some_and(|user| chat.state.channels.is_guest(user));
            let Some(guest) = USERS.into_iter().find(is_guest) else { return };
            write(chat, Some(admin), "invitation_link", &json!({"guest_of": ["geral"]}));
            let link = chat.state.invitations.invitation_link_at(chat.state.last_applied());
            let Some(id) = link.and_then(|link| chat.state.invitations.guest_link(&link)) else { return };
            write(chat, Some(guest), service, &json!({"id": id}));
        }
        _ => write(chat, Some(admin), service, &keys),
    }
}

/// A refusal is a result like any other here.
fn write(chat: &mut MemoryChat, author: Option<&str>, service: &str, keys: &Value) {
    if author.is_some_and(|author| chat.user(author).is_none()) {
        return;
    }
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize(author.unwrap_or_default(), operation).expect("it refers to no message");
    let _ = chat.append(author.map(name).as_ref(), author.is_some(), None, payload);
}
