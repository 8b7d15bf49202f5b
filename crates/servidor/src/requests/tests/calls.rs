//! Calls start only where LiveKit is set up, and the core's decisions reach it.

use papo_chat::{calls, credentials};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_livekit::Eviction;
use papo_protocol::{CallParticipant, CallRoom, Operation, Refusal};
use serde_json::json;

use super::lost_access::{NOW, coordinator};
use super::*;

const TOKEN: RequestToken = 1;

/// Ana's message waits, which starts a call.
fn waiting_start() -> (ClientRequests<()>, Replica) {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.must("ana", "channel", json!({"channel": "sala"}));
    let message = Operation::read("publish", json!({"channel": "sala", "message": "A call"}));
    let mut start = Received::from(Request {
        author: Some(name("ana")),
        session: credentials::sign_session(&chat.state, &name("ana"), TIME, 0),
        ..Request::new(Body::Write(message.expect("its keys").expect("an operation")))
    });
    start.extras.call = true;
    let origin = Origin::Direct { envelope: Vec::new() };
    let id = RequestId::Client("start".to_owned());
    let metrics = Metrics::new(&Registry::new("servidor", "0"));
    let mut requests = ClientRequests::new(About::default(), RegistrationRule::Open, salts(), metrics);
    requests.pending.insert(TOKEN, Pending::new(origin, start, id, NOW.instant + direct::PATIENCE));
    (requests, coordinator(&chat))
}

#[test]
fn a_call_is_refused_without_livekit() {
    let (mut requests, mut replica) = waiting_start();
    let answer = requests.decided(NOW, &mut replica, TOKEN, Verdict::Readable);
    assert_eq!(answer.and_then(failure), Some(Refusal::NoCalls.into()));
    assert_eq!(replica.waiting(), 0);
}

#[test]
fn a_call_is_ordered_with_livekit() {
    let (mut requests, mut replica) = waiting_start();
    requests.offer_calls();
    assert!(requests.decided(NOW, &mut replica, TOKEN, Verdict::Readable).is_none());
    assert_eq!(replica.waiting(), 1);
}

#[test]
fn a_room_without_a_call_is_closed() {
    let (mut requests, mut replica) = waiting_start();
    let room = calls::call_room_prefix(replica.chat()).expect("it is no rehearsal") + "old";
    let listed = CallRoom::new(room.clone(), vec![CallParticipant::new("somebody".to_owned(), true)]);
    assert_eq!(requests.supervise_calls(NOW, &mut replica, Some(&[listed])), [Eviction::everybody(room)]);
}
