//! The answers to retries, and to requests that spell a name differently.

use papo_chat::replica::Answer;
use papo_fuzz::samples;
use papo_protocol::log::{Name, RequestId};
use papo_protocol::operation::{CreateChannel, SendToChannel};
use papo_protocol::{CLUSTER_VERSION, Operation, Outcome};

use crate::alone::{Alone, voter};

fn name(display: &str, key: &str) -> Name {
    Name { display: display.to_owned(), key: key.to_owned() }
}

/// `Ana` requests this operation under this id.
fn ask(alone: &mut Alone, id: &str, operation: impl Into<Operation>) -> Answer {
    alone.ask(Some(name("Ana", "ana")), RequestId::Client(id.to_owned()), operation.into())
}

fn publish(channel: Name, message: &str) -> SendToChannel {
    SendToChannel::new(channel.into(), message.into())
}

/// A chat with the channel `Obras`.
fn chat() -> Alone {
    let mut alone = Alone::coordinating(vec![voter("a", 1)], CLUSTER_VERSION, []);
    let created =
        ask(&mut alone, "obras", CreateChannel { private: false, channel: name("Obras", "obras").into() });
    assert!(matches!(created, Answer::Written { outcome: Outcome::Done, .. }));
    alone
}

#[test]
fn a_retry_gets_the_first_answer_and_a_reused_id_is_rejected() {
    let mut alone = chat();
    let index = alone.status().last + 1;
    let said = Answer::Written { outcome: Outcome::Done, index };
    assert_eq!(ask(&mut alone, "1", publish(name("Obras", "obras"), "oi")), said);
    assert_eq!(ask(&mut alone, "1", publish(name("obras", "obras"), "oi")), said);
    assert_eq!(ask(&mut alone, "1", publish(name("Obras", "obras"), "tchau")), Answer::IdReused);
    assert_eq!(alone.status().last, index);
}

/// An account may be deleted while a note about it is on its way to the coordinator.
#[test]
fn a_write_that_takes_effect_despite_an_unknown_name_is_confirmed() {
    let mut alone = chat();
    let id = || RequestId::Operator("1".to_owned());
    let note = samples::operation("audit_note", "", "nobody", "");
    let done = Answer::Written { outcome: Outcome::Done, index: alone.status().last + 1 };
    assert_eq!(alone.ask(None, id(), note.clone()), done);
    assert_eq!(alone.ask(None, id(), note), done);

    let other = Operation::from(publish(name("Obras", "obras"), "oi"));
    assert_eq!(alone.ask(None, id(), other), Answer::IdReused);
}

/// This servidor derives other keys for these names than the one that introduced them, because its Unicode
/// tables differ.
#[test]
fn a_retry_is_recognised_even_if_its_names_have_other_keys() {
    let mut alone = chat();
    let index = alone.status().last + 1;
    let (ana, obras) = (name("Ana", "another ana"), name("Obras", "another obras"));
    for _ in 0..2 {
        let id = RequestId::Client("1".to_owned());
        let said = alone.ask(Some(ana.clone()), id, Operation::from(publish(obras.clone(), "oi")));
        assert_eq!(said, Answer::Written { outcome: Outcome::Done, index });
    }
    assert_eq!(ask(&mut alone, "1", publish(name("Obras", "obras"), "tchau")), Answer::IdReused);
}
