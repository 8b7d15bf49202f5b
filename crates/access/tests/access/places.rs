//! The limits on the places of the archive.

use papo_chat::administration;
use papo_fuzz::MemoryChat;
use papo_protocol::log::{ClusterId, Payload};
use papo_protocol::operation::RecordArchive;
use papo_protocol::{ForkStep, MAX_PLACES, Operation, PLACE_BYTES};
use serde_json::json;

use crate::permissions::NOW;
use crate::servidor::{OPERATOR, send};

fn record(chat: &mut MemoryChat, place: &str) -> bool {
    chat.append(None, false, None, Operation::from(RecordArchive::new(place.to_owned())).into()).is_ok()
}

#[test]
fn a_chat_remembers_only_so_many_places() {
    let chat = &mut MemoryChat::new(NOW);
    assert!((0..MAX_PLACES).all(|number| record(chat, &number.to_string())));
    assert!(!administration::may_record_place(&chat.state, "more") && !record(chat, "more"));
    send(chat, OPERATOR, "retire_archive", json!({"place": "x".repeat(PLACE_BYTES + 1)})).unwrap_err();
    send(chat, OPERATOR, "retire_archive", json!({"place": "0"})).unwrap();
    assert!(administration::may_record_place(&chat.state, "more") && record(chat, "more"));
}

#[test]
fn a_restored_chat_knows_a_place_only_once_it_has_recorded_it_again() {
    let chat = &mut MemoryChat::new(NOW);
    assert!(record(chat, "/one") && administration::is_known_place(&chat.state, "/one"));
    chat.append(None, false, None, Payload::Fork(ForkStep::Begin { history: ClusterId(7), until: NOW }))
        .unwrap();
    assert!(
        chat.state.administration.archive_places().eq(["/one"])
            && !administration::is_known_place(&chat.state, "/one")
    );
    assert!(record(chat, "/one") && administration::is_known_place(&chat.state, "/one"));
}
