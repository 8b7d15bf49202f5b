//! A new cluster version brings entries that older builds cannot read. No older build ever receives one, and
//! none is a voter afterwards.

use papo_chat::replica::{Answer, Input};
use papo_protocol::log::{Index, Name, Payload, RequestId};
use papo_protocol::operation::Login;
use papo_protocol::{CLUSTER_VERSION, Operation, Outcome};

use crate::alone::{Alone, voter};

/// A version that has no operations yet.
const OLDER: u32 = 0;
const EVERYTHING: Option<Index> = Some(Index::MAX);

#[test]
fn new_operations_are_rejected_until_an_operator_finishes_the_upgrade_of_every_live_servidor() {
    let mut alone = Alone::coordinating(vec![voter("a", 1)], OLDER, []);
    let log_in = |alone: &mut Alone, id: &str| {
        let ana = Name { display: "ana".to_owned(), key: "ana".to_owned() };
        alone.ask(Some(ana), RequestId::Client(id.to_owned()), Operation::from(Login::default()))
    };
    alone.hear(OLDER, EVERYTHING);
    alone.handle(Input::FinishUpgrade);
    let last = alone.status().last;
    assert_eq!(alone.status().cluster_version, OLDER, "an older build listens");
    assert_eq!(log_in(&mut alone, "first"), Answer::UnsupportedByCluster);
    assert_eq!(alone.status().last, last, "nor was it appended");
    // It is upgraded.
    alone.hear(CLUSTER_VERSION, EVERYTHING);
    assert_eq!(alone.status().cluster_version, OLDER, "the request that came too early is forgotten");
    alone.handle(Input::FinishUpgrade);
    alone.handle(Input::FinishUpgrade);
    assert_eq!((alone.status().cluster_version, alone.status().last), (CLUSTER_VERSION, last + 1));
    assert!(matches!(log_in(&mut alone, "second"), Answer::Written { outcome: Outcome::Done, .. }));
}

#[test]
fn an_older_build_cannot_become_a_voter() {
    let mut alone = Alone::coordinating(vec![voter("a", 1)], CLUSTER_VERSION, []);
    let admitted = alone.ask(
        None,
        RequestId::Operator("1".to_owned()),
        Payload::AddDesiredMember { name: "b".to_owned() },
    );
    assert!(matches!(admitted, Answer::Written { outcome: Outcome::Done, .. }));
    assert_eq!(alone.status().desired, ["a", "b"]);
    alone.hear(OLDER, EVERYTHING);
    assert_eq!(alone.status().voters.len(), 1, "it could not apply what it would have to acknowledge");
    alone.hear(CLUSTER_VERSION, EVERYTHING);
    assert_eq!(alone.status().voters.len(), 2);
}
