//! Profiles, the groups of all sources, and what the file of `papo apply` manages.

use papo_protocol::{GroupId, Operation, ProfileField, Refusal};
use serde_json::{Value, json};

use crate::MemoryChat;
use crate::apps::{checked, write};
use crate::chat::USERS;

/// The operations that [`act`] draws.
pub const SERVICES: [&str; 6] =
    ["profile_field", "user_group", "group_member", "sso_groups", "tie", "declare"];
/// Each source has groups with these names.
pub const GROUPS: [&str; 2] = ["sre", "suporte"];

/// The id of one of the [`GROUPS`].
///
/// # Panics
/// If there is no such source.
pub fn id_of(source: &str, group: &str) -> GroupId {
    match source {
        "sso" => GroupId::of_provider(group),
        "file" => GroupId::of_file(group),
        "scim" => GroupId::of_directory(papo_protocol::hash::hash(group.as_bytes())),
        other => panic!("there is no source {other}"),
    }
}

impl MemoryChat {
    /// Writes as an operator.
    ///
    /// # Errors
    /// The chat's refusal.
    pub fn operate(&mut self, service: &str, keys: &Value) -> Result<(), Refusal> {
        let operation: Operation = checked(service, keys);
        let payload = self.authorize("", operation)?;
        self.append(None, false, None, payload).map(drop)
    }
}

/// Does one of the [`SERVICES`] at random, as the first of all who may.
pub fn act(
    chat: &mut MemoryChat,
    service: &str,
    [author, user]: [&str; 2],
    channel: &str,
    random: &mut fastrand::Rng,
) {
    if chat.state.cluster.cluster_version() < 6 {
        return;
    }
    let (source, group) = (["scim", "file", "sso"][random.usize(..3)], GROUPS[random.usize(..GROUPS.len())]);
    let (id, remove) = (id_of(source, group), random.u8(..3) == 0);
    let keys = match service {
        "profile_field" => json!({
            "user": random.bool().then_some(user), "field": random.choice(ProfileField::ALL),
            "value": (!remove).then(|| format!("texto {}", random.u32(1 << 16..))),
        }),
        "sso_groups" => {
            let groups: Vec<_> = GROUPS.into_iter().filter(|_| random.bool()).collect();
            if let Some(identity) = identity_of(chat, user) {
                write(chat, user, service, &json!({"identity": identity, "groups": groups}));
            }
            return;
        }
        "declare" => {
            json!({"channel": random.bool().then_some(channel), "keys": ["retention"], "remove": remove})
        }
        "user_group" if source == "sso" => return,
        "user_group" => json!({"id": id, "name": group, "remove": remove && random.bool()}),
        "group_member" if source == "sso" => json!({"user": user, "channel": channel, "remove": remove}),
        "group_member" => json!({"user": user, "group": id, "remove": remove}),
        _ => json!({"channel": channel, "source": source, "group": group, "remove": remove}),
    };
    // Chance alone seldom makes a group first.
    let is_known = chat.ask("", "user_groups", json!({"id": id})).is_ok_and(|page| page["total"] == 1);
    if ["group_member", "tie"].contains(&service) && source != "sso" && !is_known {
        chat.operate("user_group", &json!({"id": id, "name": group})).ok();
    }
    let may_be_personal = !["declare", "profile_field"].contains(&service) && random.bool();
    if service == "profile_field" {
        write(chat, author, service, &keys);
    } else if !may_be_personal
        || USERS.into_iter().find_map(|author| write(chat, author, service, &keys)).is_none()
    {
        chat.operate(service, &keys).ok();
    }
}

/// The login of the user. Somebody who has never had one gets one.
fn identity_of(chat: &mut MemoryChat, user: &str) -> Option<String> {
    let identity = papo_protocol::operation::SingleSignOn::identity_of("https://sso.example", user);
    if papo_chat::credentials::account_of_identity(&chat.state, &identity).is_none() {
        write(
            chat,
            user,
            "sso_login",
            &json!({"issuer": "https://sso.example", "subject": user, "session_seconds": 3600}),
        )?;
    }
    Some(identity)
}
