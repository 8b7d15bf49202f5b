//! Finding out whether a write has taken effect, and withdrawing one that is on its way.

use std::time::Duration;

use papo_fuzz::samples::name;
use papo_protocol::log::RequestId;
use papo_protocol::{Operation, Refusal};

use super::*;

fn write(chat: &mut MemoryChat, id: &str, service: &str, keys: Value) -> Result<Index, Refusal> {
    let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize("bia", operation)?;
    chat.append(Some(&name("bia")), true, Some(RequestId::Client(id.to_owned())), payload)
}

fn publish(chat: &mut MemoryChat, id: &str) -> Result<Index, Refusal> {
    write(chat, id, "publish", json!({"channel": "geral", "message": id}))
}

fn receipt(chat: &mut MemoryChat, user: &str, id: &str, after: Index) -> Value {
    chat.ask(user, "receipt", json!({"of": id, "after": after})).expect("it is answered")
}

fn let_two_days_pass(chat: &mut MemoryChat) {
    chat.time = chat.time.plus(Duration::from_hours(48));
    say(chat, "ana", "geral", "depois");
}

#[test]
fn a_write_is_found_by_its_author_alone_whatever_became_of_it() {
    let mut chat = team();
    let message = publish(&mut chat, "deleted").expect("it is stored");
    let edit = write(&mut chat, "edit", "edit", json!({"target": message, "message": "nova"}))
        .expect("it is stored");
    let saving = write(&mut chat, "save", "save", json!({"target": message})).expect("it is stored");
    chat.must("bia", "delete", json!({"target": message}));
    chat.must("ana", "archive", json!({"channel": "geral"}));
    assert_eq!(publish(&mut chat, "refused"), Err(Refusal::Archived));
    chat.must("ana", "unarchive", json!({"channel": "geral"}));
    assert_eq!(receipt(&mut chat, "bia", "refused", 0), json!({"spent": true}));
    for _ in 0..2 {
        for (id, index) in [("deleted", message), ("edit", edit), ("save", saving)] {
            assert_eq!(receipt(&mut chat, "bia", id, 0), json!({"found": index}));
            assert_eq!(receipt(&mut chat, "ana", id, 0), json!({}));
        }
        assert_eq!(receipt(&mut chat, "bia", "lost", 0), json!({}));
        let_two_days_pass(&mut chat);
    }
    assert_eq!(receipt(&mut chat, "bia", "refused", 0), json!({}));
    assert_eq!(receipt(&mut chat, "bia", "lost", Index::MAX), json!({}));
}

#[test]
fn a_long_log_is_searched_in_parts() {
    let mut chat = team();
    for _ in 0..4100 {
        chat.must("ana", "withdraw", json!({}));
    }
    let index = publish(&mut chat, "late").expect("it is stored");
    let_two_days_pass(&mut chat);
    let next = receipt(&mut chat, "bia", "late", 0)["next"].as_u64().expect("the search is unfinished");
    assert_eq!(receipt(&mut chat, "bia", "late", next), json!({"found": index}));
}

#[test]
fn of_a_write_and_its_withdrawal_the_first_counts() {
    let mut chat = team();
    let early = publish(&mut chat, "early").expect("it is stored");
    for id in ["early", "late"] {
        write(&mut chat, id, "withdraw", json!({})).expect("it is answered");
    }
    let _answer = publish(&mut chat, "late");
    assert_eq!(receipt(&mut chat, "bia", "early", 0), json!({"found": early}));
    assert_eq!(receipt(&mut chat, "bia", "late", 0), json!({"spent": true}));
    assert_eq!(indices(&page(&mut chat, json!({}))["messages"]), [early]);
}
