//! What clients learn while an upgrade is unfinished.

use papo_access::{Moment, Received, Step};
use papo_chat::{ChatState, replica};
use papo_fuzz::samples::{TIME, entries, operation};
use papo_protocol::operation::Requester;
use papo_protocol::wire::reply::{Answer, Reason};
use papo_protocol::wire::request::{Body, Request, Sender};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION, Operation};

const MOMENT: Moment = Moment { now: TIME, random: 0, checked: None };

fn chat(version: u32) -> ChatState {
    let mut chat = ChatState::new();
    for entry in entries(version) {
        chat.apply(&entry);
    }
    chat
}

#[test]
fn a_client_without_a_session_learns_which_operations_the_log_accepts() {
    for version in OLDEST_SERVED_VERSION..=CLUSTER_VERSION {
        let mut request = Received::from(Request::new(Body::Features));
        request.access.sender = Sender::Client;
        let step = request.step(&chat(version), &MOMENT);
        let Ok(Step::Answer(Answer::Features(features))) = step else { panic!("{step:?}") };
        assert_eq!((features.cluster_version, features.supported_version), (version, CLUSTER_VERSION));
        for service in Operation::WIRE_NAMES
            .iter()
            .filter(|name| Operation::facts_of(name).unwrap().requester != Requester::Servidor)
        {
            let needed = operation(service, "geral", "bia", "oi").since_version();
            assert_eq!(features.offers(service), needed <= version, "{service} in version {version}");
        }
    }
}

#[test]
fn a_write_that_needs_a_newer_version_is_not_retried() {
    let request = Received::from(Request::new(Body::Write(operation("publish", "geral", "bia", "oi"))));
    let told = request.told(&chat(OLDEST_SERVED_VERSION), &MOMENT, replica::Answer::UnsupportedByCluster);
    assert_eq!(told, Err(Reason::UpgradeUnfinished));
    assert!(!Reason::UpgradeUnfinished.is_worth_a_retry());
}
