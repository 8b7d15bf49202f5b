//! Requests about messages: mentions and retries.

use papo_access::{Moment, Received, find_mentions};
use papo_chat::replica::Answer;
use papo_chat::views::Tables;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name, operation};
use papo_protocol::log::RequestId;
use papo_protocol::operation::{DeleteMessage, EditMessage};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Outcome, Refusal};
use serde_json::json;

fn chat() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    for user in ["ana", "bia", "caio"] {
        chat.must(user, "login", json!({}));
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat
}

#[test]
fn only_people_who_may_read_a_message_are_mentioned() {
    let mut chat = chat();
    chat.must("ana", "channel", json!({"channel": "cofre", "private": true}));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "bia"}));
    for (service, channel, expected) in [
        ("publish", "geral", json!(["caio", "bia"])),
        ("publish", "cofre", json!(["bia"])),
        ("message", "", json!(["bia"])),
    ] {
        let mut said = operation(service, channel, "bia", "@caio, @bia, @zeca e `@ana`");
        find_mentions(&chat.state, None, &mut said, &|_| false);
        assert_eq!(json!(said.fields())["mentions"], expected, "{service} {channel}");
    }
}

#[test]
fn a_retry_gets_its_first_answer_after_its_target_is_gone() {
    let mut chat = chat();
    let said = chat.must("bia", "publish", json!({"channel": "geral", "message": "oi"}));
    let edit = Operation::from(EditMessage::new(said, "olá".into()));
    let (id, authorized) = (RequestId::Client("1".to_owned()), chat.authorize("bia", edit.clone()));
    let index = chat.append(Some(&name("bia")), true, Some(id.clone()), authorized.expect("it is hers"));
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));

    let mut retry = Received::from(Request { author: Some(name("bia")), ..Request::new(Body::Write(edit)) });
    retry.authenticated_user = chat.user("bia");
    assert_eq!(retry.authorize(&chat.state, chat.tables.entry(said).as_ref()), Err(Refusal::NoSuchMessage));
    let first = Answer::Written { outcome: Outcome::Done, index: index.expect("it was edited") };
    assert_eq!(retry.earlier_verdict(&chat.state, &id), Some(first));
    assert_eq!(retry.earlier_verdict(&chat.state, &RequestId::Client("2".to_owned())), None);
    retry.authenticated_user = chat.user("caio");
    assert_eq!(retry.earlier_verdict(&chat.state, &id), None, "the id is hers");
}

/// A client that is told `ahead` concludes that the disks were restored, and starts again.
#[test]
fn a_target_beyond_the_log_is_no_message() {
    let moment = Moment { now: TIME, random: 0, checked: None };
    for (seen, reason) in [(5, Refusal::NoSuchMessage.into()), (6, Reason::Ahead)] {
        let request =
            Received::from(Request { seen, ..Request::new(Body::Write(DeleteMessage::new(99).into())) });
        assert_eq!(request.told(&chat().state, &moment, Answer::BeyondLog { last: 5 }), Err(reason));
    }
}
