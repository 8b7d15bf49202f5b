//! The subjects of channels.

use papo_protocol::log::ErasableData;
use papo_protocol::operation::OperationReply;
use papo_protocol::{Outcome, Refusal};

use super::support::{Chat, channel, erased, join, login, name, subject};
use crate::operation::WithRule;

/// The answer to `bob` when he enters the channel.
fn entering(chat: &mut Chat) -> OperationReply {
    let join = join("GERAL");
    chat.apply("bob", None, join.clone());
    join.rule().answer(&chat.state, &name("bob"))
}

#[test]
fn join_returns_the_subject() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, login());
    chat.apply("", None, channel("Geral"));
    assert_eq!(entering(&mut chat).subject, None);
    for said in ["café", "bolo"] {
        chat.apply("ana", None, subject("geral", Some(said)));
        assert_eq!(entering(&mut chat).subject.as_deref(), Some(said));
    }
    chat.apply("ana", None, subject("geral", None));
    assert_eq!(entering(&mut chat).subject, None, "it was taken away");
}

#[test]
fn what_a_channel_was_about_is_erased_with_the_next_subject() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, login());
    chat.apply("", None, channel("geral"));
    chat.apply("", None, channel("ajuda"));
    assert_eq!(erased(&chat.apply("ana", None, subject("geral", Some("café")))), []);
    assert_eq!(erased(&chat.apply("ana", None, subject("ajuda", Some("bolo")))), []);
    assert_eq!(erased(&chat.apply("ana", None, subject("Geral", Some("chá")))), [ErasableData::Text(5)]);
    assert_eq!(erased(&chat.apply("ana", None, subject("geral", None))), [ErasableData::Text(7)]);
    assert_eq!(erased(&chat.apply("ana", None, subject("geral", None))), []);
}

#[test]
fn a_channel_that_is_not_there_is_about_nothing() {
    let mut chat = Chat::founded();
    chat.apply("ana", None, login());
    let applied = chat.apply("ana", None, subject("geral", Some("café")));
    assert_eq!(applied.outcome, Outcome::Refused(Refusal::NoSuchChannel));
}
