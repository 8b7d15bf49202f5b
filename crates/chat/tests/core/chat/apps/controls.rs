//! The buttons and menus of stored messages.

use papo_protocol::Control;

use super::*;

fn button(block: &str, value: &str) -> Value {
    json!({"action_id": "ok", "block_id": block, "label": "Aprovar", "value": value})
}

fn set(chat: &mut MemoryChat, target: Index, controls: &[Value]) {
    let keys = json!({"target": target, "controls": json!(controls).to_string(), "caption": "Aprovar isto?", "blocks": "Aprovar, em blocos"});
    request(chat, "robo", "controls", keys).expect("it is the bot's message");
}

fn offer(chat: &mut MemoryChat, channel: &str, controls: &[Value]) -> Index {
    let target = say(chat, "robo", channel, "Pedido");
    set(chat, target, controls);
    target
}

fn press(chat: &mut MemoryChat, user: &str, target: Index) -> Result<Index, Refusal> {
    request(chat, user, "press", json!({"target": target, "action_id": "ok"}))
}

fn shown(chat: &mut MemoryChat, user: &str, target: Index) -> Value {
    let found = chat.ask(user, "message_controls", json!({"targets": [target]})).unwrap();
    found["messages"][0]["controls"].clone()
}

#[test]
fn the_bot_gets_the_value_that_it_stored_whatever_a_client_sends() {
    let chat = &mut team_with_bot();
    let target = offer(chat, "geral", &[button("a", "pedido 1"), button("b", "pedido 2"), control()]);
    assert_eq!(press(chat, "bia", target), Err(Refusal::AmbiguousControl));
    let keys = |block, option| {
        json!({
            "target": target, "action_id": "ok", "block_id": block, "option": option, "control": button(block, "tudo").to_string(),
            "bot": "ana", "channel": "cofre", "ephemeral": 7,
        })
    };
    for (block, option) in [("c", ""), ("b1", ""), ("b1", "talvez")] {
        assert_eq!(request(chat, "bia", "press", keys(block, option)), Err(Refusal::NoSuchControl));
    }
    for (block, pressed) in [("b", button("b", "pedido 2")), ("b1", control())] {
        request(chat, "bia", "press", keys(block, "sim")).expect("the message has it");
        assert_eq!(
            pick(&events(chat).pop().unwrap(), "service user channel about/index control blocks ephemeral"),
            json!(["press", "bia", "geral", target, pressed, "Aprovar, em blocos", null])
        );
    }
}

#[test]
fn only_readers_see_and_press_controls_and_only_while_the_bot_is_there() {
    let chat = &mut team_with_bot();
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "robo"}));
    let controls = [button("a", "1")];
    let secret = offer(chat, "cofre", &controls);
    let private = chat.must("robo", "message", json!({"dst": "bia", "message": "Pedido"}));
    set(chat, private, &controls);
    for target in [secret, private] {
        assert_eq!([shown(chat, "bia", target), shown(chat, "caio", target)], [json!(controls), Value::Null]);
        assert_eq!(press(chat, "caio", target), Err(Refusal::NoSuchMessage));
        let pressed = press(chat, "bia", target).expect("she reads it");
        assert_eq!(waiting(chat).pop(), Some(pressed));
    }
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "robo"}));
    assert_eq!(press(chat, "bia", secret), Err(Refusal::BotGone));
    assert!(!json!(events(chat)).to_string().contains("cofre"));
    chat.must("ana", "deactivate", json!({"user": "robo"}));
    assert_eq!(press(chat, "bia", private), Err(Refusal::BotGone));
}

#[test]
fn controls_are_erased_with_the_text_of_their_message() {
    for service in ["controls", "edit", "delete", "retention", "delete_channel"] {
        let chat = &mut team_with_bot();
        let target = offer(chat, "geral", &[button("a", "1")]);
        assert!(is_stored(chat, "Aprovar"));
        match service {
            "retention" => expire_messages(chat),
            "delete_channel" => _ = chat.must("ana", service, json!({"channel": "geral"})),
            _ => {
                _ = request(
                    chat,
                    "robo",
                    service,
                    json!({"target": target, "message": "Feito", "caption": "Aprovar"}),
                )
                .unwrap();
            }
        }
        assert_eq!(shown(chat, "bia", target), Value::Null, "{service}");
        assert!(press(chat, "bia", target).is_err(), "{service}");
        chat.purge();
        assert!(!is_stored(chat, "Aprovar"), "{service}");
    }
}

#[test]
fn controls_that_an_edit_has_overtaken_are_refused_and_erased() {
    let chat = &mut team_with_bot();
    let target = say(chat, "robo", "geral", "Pedido");
    let edit = chat.must("robo", "edit", json!({"target": target, "message": "Outro pedido"}));
    let keys = |revision| json!({"target": target, "revision": revision, "controls": json!([control()]).to_string()});
    assert_eq!(chat.tries("robo", "controls", keys(target)), Err(Refusal::NoSuchMessage));
    assert!(!is_stored(chat, "Aprovar"));
    chat.must("robo", "controls", keys(edit));
}

#[test]
fn a_retry_is_the_same_press_although_the_bot_has_changed_the_button() {
    let chat = &mut team_with_bot();
    let target = say(chat, "robo", "geral", "Pedido");
    let [first, retry, other] = [("a", "ligar"), ("a", "desligar"), ("b", "ligar")].map(|(block, value)| {
        set(chat, target, &[button(block, value)]);
        chat.must("bia", "press", json!({"target": target, "action_id": "ok", "block_id": block}));
        chat.state.content_hash_of(chat.tables.log.last().unwrap())
    });
    assert!(first.may_match(retry) && !first.may_match(other));
}

#[test]
fn controls_that_are_malformed_or_would_outgrow_a_publication_are_refused() {
    let without_keys = json!(["ok", "", "Menu", null, null, null, null, vec![["", ""]; 100]]);
    for controls in [
        json!({}),
        json!([]),
        json!([{"action_id": "", "label": "Aprovar"}]),
        json!(vec![button("a", "1"); Control::MAX_COUNT + 1]),
        json!([button("a", &"1".repeat(Control::MAX_BYTES))]),
        json!(vec![without_keys; 20]),
    ] {
        let mut operation =
            Operation::read("controls", json!({"target": 1, "controls": controls.to_string()}))
                .unwrap()
                .unwrap();
        assert_eq!(operation.handler_mut().check(false).map_err(|invalid| invalid.key), Err("controls"));
    }
}
