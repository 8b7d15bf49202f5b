//! Messages with their previews, controls and repliers.

use papo_protocol::query::PAGE_BYTES;

use super::*;

const READS: [&str; 6] = ["messages", "lookup", "search", "activity", "threads", "saved"];

/// Posts a message with every detail, which all of Bia's lists have. The last entry sets its controls.
fn post(chat: &mut MemoryChat, controls: &Value) -> Index {
    let target = chat.must(
        "robo",
        "publish",
        json!({"channel": "geral", "message": "Pedido, @bia", "mentions": ["bia"]}),
    );
    reply(chat, "bia", target);
    chat.must("bia", "save", json!({"target": target}));
    chat.must(
        "robo",
        "add_preview",
        json!({"target": target, "address": "https://example.org", "title": "Obra"}),
    );
    chat.must(
        "robo",
        "controls",
        json!({"target": target, "controls": controls.to_string(), "caption": "Aprovar?"}),
    );
    target
}

fn read(chat: &mut MemoryChat, service: &str, targets: &[Index]) -> Value {
    own(chat, service, json!({"channel": "geral", "targets": targets, "query": "Pedido", "limit": 50}))
}

#[test]
fn every_read_of_messages_has_their_details_under_both_names() {
    let chat = &mut team_with_bot();
    let target = post(chat, &json!([control()]));
    let preview = json!({"index": target, "address": "https://example.org", "title": "Obra"});
    for service in READS {
        let reply = read(chat, service, &[target]);
        assert_eq!(
            pick(&reply["messages"][0], "index preview controls caption repliers"),
            json!([target, preview, [control()], "Aprovar?", ["bia"]]),
            "{service}"
        );
        assert_eq!(read(chat, &format!("full_{service}"), &[target]), reply, "{service}");
    }
    // By this index, gateways keep a shared lookup from those who had left before the controls were set.
    assert_eq!(read(chat, "lookup", &[target])["messages"][0]["revision"], chat.state.last_applied());
}

#[test]
fn removed_details_are_not_shown() {
    for (service, left) in [
        ("remove_preview", json!([null, "Aprovar?", control()])),
        ("controls", json!(["Obra", null, null])),
        ("edit", json!([null, null, null])),
        ("delete", json!([null, null, null])),
    ] {
        let chat = &mut team_with_bot();
        let target = post(chat, &json!([control()]));
        chat.must("robo", service, json!({"target": target, "message": "Feito"}));
        let message = &read(chat, "full_lookup", &[target])["messages"][0];
        assert_eq!(message["repliers"], json!(["bia"]), "{service}");
        assert_eq!(pick(message, "preview/title caption controls/0"), left, "{service}");
    }
}

#[test]
fn details_count_towards_the_size_of_a_page() {
    let chat = &mut team_with_bot();
    let controls = json!([{"action_id": "ok", "label": "Aprovar", "value": "v".repeat(20_000)}]);
    let targets: Vec<_> = (0..30).map(|_| post(chat, &controls)).collect();
    for service in READS {
        let page = read(chat, &format!("full_{service}"), &targets);
        assert!(page["messages"].to_string().len() <= PAGE_BYTES, "{service}");
        assert!(page["more"] == true || page["rest"].is_array(), "{service}");
    }
}

#[test]
fn only_readers_learn_that_a_preview_is_declined() {
    let chat = &mut team();
    let targets = ["um", "dois"].map(|text| say(chat, "ana", "cofre", text));
    chat.must("ana", "remove_preview", json!({"target": targets[0]}));
    for (user, declined) in [("bia", json!([targets[0]])), ("caio", Value::Null)] {
        let list = chat.ask(user, "previews", json!({"targets": targets})).expect("anybody may ask");
        assert_eq!(list["declined"], declined, "{user}");
    }
}
