//! What the chat tells the replica.

use papo_chat::replica::Chat;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Payload, RequestId, Salt, WriteRequest};
use papo_protocol::operation::SendMessage;
use papo_replica::StateMachine;

#[test]
fn only_imported_records_must_keep_their_order() {
    let is_ordered = |payload| {
        let (request_id, lamport, salt) =
            (RequestId::Client("1".to_owned()), Lamport::default(), Salt([0; 16]));
        let write =
            WriteRequest { author: None, authenticated_user: None, request_id, payload, lamport, salt };
        Chat::describe(&write).is_ordered
    };
    let operation = || SendMessage::new("bruno".into(), "oi".into()).into();
    assert!(is_ordered(Payload::Imported {
        operation: operation(),
        time: WallTime::UNIX_EPOCH,
        clock: Lamport::default()
    }));
    assert!(!is_ordered(Payload::Chat(operation())));
}
