//! The layouts of messages, and texts that go on in later messages.

use papo_chat::schedule;
use papo_protocol::log::Salt;

use super::*;

fn go_on(chat: &mut MemoryChat, user: &str, after: Index) -> Result<Index, Refusal> {
    write_as_part(
        chat,
        user,
        "publish",
        &json!({"channel": "geral", "message": "mais", "writing": {"after": after}}),
    )
}

fn read(chat: &mut MemoryChat, user: &str, service: &str, target: Index) -> Value {
    chat.ask(user, service, json!({"targets": [target]})).unwrap()["messages"][0].clone()
}

fn lay_out(chat: &mut MemoryChat, target: Index) -> Index {
    let keys = json!({"target": target, "layout": r#"[{"type":"divider"}]"#, "blocks": "fonte"});
    request(chat, "robo", "controls", keys).unwrap()
}

fn is_erased(chat: &MemoryChat, entry: Index) -> bool {
    let Operation::SetControls(set) = chat.record(entry).unwrap().operation else {
        panic!("it is another entry")
    };
    set.source().is_none() && set.parsed_layout().is_none()
}

#[test]
fn a_layout_stays_until_its_successor_comes_and_is_then_erased() {
    for ending in ["edit", "delete", "controls"] {
        let chat = &mut team_with_bot();
        let target = say(chat, "robo", "geral", "um");
        let old = lay_out(chat, target);
        let edit = json!({"target": target, "message": "dois", "writing": {"layout_follows": true}});
        write_as_part(chat, "robo", "edit", &edit).unwrap();
        assert_eq!(read(chat, "bia", "full_lookup", target)["layout"], json!([{"type": "divider"}]));
        let new = lay_out(chat, target);
        assert!(is_erased(chat, old) && !is_erased(chat, new));
        chat.must("robo", ending, json!({"target": target, "message": "três"}));
        assert!(is_erased(chat, new), "{ending}");
    }
}

#[test]
fn only_bots_that_may_read_a_message_get_its_source() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let target = chat.must("robo", "message", json!({"dst": "bia", "message": "um"}));
    lay_out(chat, target);
    let sources =
        ["robo", "bia", "outro"].map(|user| read(chat, user, "message_sources", target)["source"].clone());
    assert_eq!(json!(sources), json!(["fonte", null, null]));
}

#[test]
fn a_part_is_continued_once_and_only_by_its_author() {
    let chat = &mut team_with_bot();
    let first = say(chat, "robo", "geral", "um");
    go_on(chat, "bia", first).unwrap();
    let second = go_on(chat, "robo", first).unwrap();
    assert_eq!(go_on(chat, "robo", first), Err(Refusal::TextChanged));
    let third = go_on(chat, "robo", second).unwrap();
    chat.must("robo", "delete", json!({"target": second}));
    assert_eq!(read(chat, "robo", "message_sources", third)["parts"], json!([first, third]));
    assert_eq!(read(chat, "bia", "full_lookup", third)["continues"], first);
}

#[test]
fn scheduled_parts_belong_together_once_they_are_sent() {
    let chat = &mut team_with_bot();
    let keys = |first: Option<Index>| json!({"channel": "geral", "message": "um", "now": true, "additions": {"continues": first}});
    let first = chat.must("robo", "schedule", keys(None));
    chat.must("robo", "schedule", keys(Some(first)));
    pass(chat, 1);
    let mut sent = Vec::new();
    for due in schedule::due_messages(&chat.state, chat.time).unwrap().run(&chat.tables) {
        let (_, payload) = due.attempt(&chat.state, due.message(&chat.state).unwrap(), Salt([0; 16]));
        sent.push(chat.append(Some(&name("robo")), true, None, payload).unwrap());
    }
    assert_eq!(read(chat, "robo", "message_sources", sent[1])["parts"], json!(sent));
}

#[test]
fn the_parts_of_a_text_count_as_one_answer_to_a_bot() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    for _ in 0..50 {
        say(chat, "outro", "geral", "pergunta");
    }
    let first = say(chat, "robo", "geral", "um");
    (0..40).fold(first, |last, _| go_on(chat, "robo", last).unwrap());
    assert!(chat.tries("robo", "publish", json!({"channel": "geral", "message": "outra"})).is_ok());
}
