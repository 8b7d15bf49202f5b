//! An operation without the fast path is refused unless a subject has a step for it.

use papo_access::{Moment, Received};
use papo_chat::credentials;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name, operation};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Operation, Refusal};

use crate::servidor::GATEWAY;

#[test]
fn every_operation_has_a_step() {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.invite("bia", false);
    for service in Operation::WIRE_NAMES {
        let mut request = Received::from(Request {
            access: GATEWAY,
            session: credentials::sign_session(&chat.state, &name("ana"), TIME, 1),
            ..Request::new(Body::Write(operation(service, "geral", "bia", "oi")))
        });
        let step = request.step(&chat.state, &Moment { now: TIME, random: 1, checked: None });
        assert_ne!(step, Err(Refusal::Bug.into()), "{service}");
    }
}
