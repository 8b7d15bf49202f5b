//! Bots that listen: their events, commands and presses.

mod assistants;
mod commands;
mod controls;
mod ephemerals;
mod events;
mod full_messages;
mod layout_values;
mod long_answers;
mod loops;
mod positions;
mod settings;
mod streams;
mod subscriptions;
mod views;

use std::time::Duration;

use papo_chat::channels;
use papo_chat::operation::WithRule;
use papo_fuzz::samples::{control, name};
use papo_protocol::log::Payload;
use papo_protocol::{ConversationId, Operation, Refusal};

use super::*;

/// The team, with Ana as its administrator. Her bot `robo` listens in `geral`, and has the command `/deploy`.
fn team_with_bot() -> MemoryChat {
    let mut chat = team();
    chat.invite("ana", true);
    add_bot(&mut chat, "robo");
    chat.must("ana", "command", json!({"bot": "robo", "name": "deploy", "description": "Publica"}));
    chat
}

fn add_bot(chat: &mut MemoryChat, bot: &str) {
    chat.must("ana", "bot", json!({"name": bot}));
    chat.must(bot, "join", json!({"channel": "geral"}));
    chat.must(bot, "listen", json!({"keep_position": true}));
}

/// All that waits for `robo`, read in pages of this size.
fn events_in_pages(chat: &mut MemoryChat, limit: usize) -> Vec<Value> {
    let mut all = Vec::new();
    let mut since = json!(0);
    loop {
        let mut page = chat
            .ask("robo", "bot_events", json!({"since": since, "limit": limit, "with_interact": true}))
            .expect("it is a bot");
        all.extend_from_slice(list(&page["events"]));
        if page["more"] == false {
            return all;
        }
        assert!(page["upto"].as_u64() > since.as_u64(), "a page must advance");
        since = page["upto"].take();
    }
}

fn events(chat: &mut MemoryChat) -> Vec<Value> {
    events_in_pages(chat, 200)
}

fn waiting(chat: &mut MemoryChat) -> Vec<Index> {
    indices(&events(chat).into())
}

fn pick(value: &Value, keys: &str) -> Value {
    keys.split(' ').map(|key| value.pointer(&format!("/{key}")).cloned().unwrap_or_default()).collect()
}

/// Writes an operation after the checks that a servidor makes where a request enters.
fn request(chat: &mut MemoryChat, user: &str, service: &str, keys: Value) -> Result<Index, Refusal> {
    let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    operation.handler_mut().check(false).expect("its keys are valid");
    operation.rule().check_texts(&chat.state, chat.user(user).expect("a user"))?;
    chat.write(user, true, operation)
}

fn deploy(chat: &mut MemoryChat, user: &str, channel: &str) -> Result<Index, Refusal> {
    request(chat, user, "run_command", json!({"name": "/Deploy", "text": "versão 7", "channel": channel}))
}

fn pass(chat: &mut MemoryChat, seconds: u64) {
    chat.time = chat.time.plus(Duration::from_secs(seconds));
    chat.now = chat.now + Duration::from_secs(seconds);
}

fn announce(chat: &mut MemoryChat) {
    chat.live.announce(&chat.state, chat.accepted.last().expect("something is accepted"));
}

/// Takes the only signal that there is, which must be for that user alone.
#[track_caller]
fn signal_for(chat: &mut MemoryChat, user: &str) -> Value {
    let [(topic, signal)] = &chat.live.signals.take_signals()[..] else {
        panic!("there is not exactly one signal")
    };
    assert_eq!(*topic, channels::topic(&chat.state, ConversationId::User(chat.user(user).expect("a user"))));
    assert!(topic.secret.is_some());
    json!(signal)
}

fn expire_messages(chat: &mut MemoryChat) {
    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    pass(chat, 2 * 86_400);
    chat.append(None, false, None, Payload::Noop).expect("it is never refused");
    chat.expire();
}
