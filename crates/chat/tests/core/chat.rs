//! The rules of messages and channels, seen through the operations and the queries.

mod activity;
mod administration;
mod admission;
mod apps;
mod calls;
mod channels;
mod colors;
mod consequences;
mod crowds;
mod dates;
mod devices;
mod erasing;
mod file_texts;
mod files;
mod finding;
mod handles;
mod inheritance;
mod live;
mod lookup;
mod mail;
mod name_holders;
mod newcomers;
mod notifications;
mod paging;
mod people;
mod people_changes;
mod personal;
mod profiles;
mod ranking;
mod reactions;
mod receipts;
mod recovery;
mod repair;
mod repeats;
mod repliers;
mod reports;
mod retention;
mod scheduling;
mod search;
mod subscriptions;
mod targets;
mod team;
mod unread;
mod usage;
mod user_groups;
mod wrong_clock;

use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_fuzz::samples::TIME;
use papo_protocol::log::Index;
use serde_json::{Value, json};

/// Everybody has a password. Ana owns `geral`, which Bia and Caio have joined, and the private `cofre`, in which Bia is.
fn team() -> MemoryChat {
    team_of_version(papo_protocol::CLUSTER_VERSION)
}

fn team_of_version(cluster_version: u32) -> MemoryChat {
    let mut chat = MemoryChat::of_version(cluster_version, TIME);
    for user in USERS {
        chat.must(user, "login", json!({"hash": "$argon2id$"}));
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    for user in ["ana", "bia", "caio"] {
        chat.must(user, "join", json!({"channel": "geral"}));
    }
    chat.must("ana", "channel", json!({"channel": "cofre", "private": true}));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "bia"}));
    chat
}

/// Registers people who only join `geral`.
fn bystanders(chat: &mut MemoryChat, count: usize) -> Vec<String> {
    let names: Vec<_> = (0..count).map(|number| format!("pessoa{number}")).collect();
    for name in &names {
        chat.must(name, "login", json!({"hash": "$argon2id$"}));
        chat.must(name, "join", json!({"channel": "geral"}));
    }
    names
}

/// Whether any entry of the log still holds that text.
fn is_in_log(chat: &MemoryChat, text: &str) -> bool {
    let plaintexts = chat.tables.log.iter().flat_map(|entry| entry.clone().take_plaintexts());
    plaintexts.flatten().any(|plaintext| plaintext.text.contains(text))
}

/// The team after this many random steps.
fn busy_team(seed: u64, steps: usize) -> MemoryChat {
    let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
    (0..steps).for_each(|_| chat.act(&mut random));
    chat
}

fn say(chat: &mut MemoryChat, user: &str, channel: &str, message: &str) -> Index {
    chat.must(user, "publish", json!({"channel": channel, "message": message}))
}

fn reply(chat: &mut MemoryChat, user: &str, to: Index) -> Index {
    chat.must(user, "publish", json!({"channel": "geral", "message": "resposta", "reply_to": to}))
}

/// A page of `geral`, as Bia sees it.
fn page(chat: &mut MemoryChat, mut keys: Value) -> Value {
    keys["channel"] = "geral".into();
    chat.ask("bia", "messages", keys).expect("she may read it")
}

/// The answer to a query of Bia's.
fn own(chat: &mut MemoryChat, service: &str, keys: Value) -> Value {
    chat.ask("bia", service, keys).expect("she may ask")
}

/// The messages in one of Bia's lists.
fn listed(chat: &mut MemoryChat, service: &str) -> Vec<Index> {
    indices(&own(chat, service, json!({}))["messages"])
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn indices(items: &Value) -> Vec<Index> {
    list(items).iter().map(|item| item["index"].as_u64().expect("an index")).collect()
}

/// Whether the log holds this text or name anywhere.
fn is_stored(chat: &MemoryChat, text: &str) -> bool {
    let mut plaintexts = chat.tables.log.iter().flat_map(|entry| entry.clone().take_plaintexts()).flatten();
    plaintexts.any(|plaintext| plaintext.text.contains(text))
}

/// Posts or edits a message that belongs to other entries as the key `writing` says.
fn write_as_part(
    chat: &mut MemoryChat,
    user: &str,
    service: &str,
    keys: &Value,
) -> Result<Index, papo_protocol::Refusal> {
    let operation = papo_protocol::Operation::read(service, keys).expect("its keys").expect("an operation");
    let operation = chat.authorize(user, operation)?.operation().expect("it is one").clone();
    let extras = serde_json::from_value(json!({"writing": keys["writing"]})).expect("its keys");
    let payload = papo_protocol::log::Payload::message(operation, extras);
    chat.append(Some(&papo_fuzz::samples::name(user)), true, None, payload)
}
