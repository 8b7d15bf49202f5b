//! A new cluster version brings entries that older builds cannot read. No older build ever receives one, and
//! none is a voter afterwards.

use papo_chat::replica::{Answer, Input};
use papo_protocol::log::{Index, Payload, RequestId};
use papo_protocol::{CLUSTER_VERSION, Outcome};

use crate::alone::{Alone, voter};
use papo_fuzz::samples;

const OLDER: u32 = CLUSTER_VERSION - 1;
const EVERYTHING: Option<Index> = Some(Index::MAX);

#[test]
fn new_operations_are_rejected_until_an_operator_finishes_the_upgrade_of_every_live_servidor() {
    let mut alone = Alone::coordinating(vec![voter("a", 1)], OLDER, []);
    let admit = |alone: &mut Alone, id: &str| {
        let operation = samples::operation("admission", "geral", "bia", "oi");
        alone.ask(None, RequestId::Operator(id.to_owned()), operation)
    };
    alone.hear(OLDER, EVERYTHING);
    alone.handle(Input::FinishUpgrade);
    let last = alone.status().last;
    assert_eq!(alone.status().cluster_version, OLDER, "an older build listens");
    assert_eq!(admit(&mut alone, "first"), Answer::UnsupportedByCluster);
    assert_eq!(alone.status().last, last, "nor was it appended");
    // It is upgraded.
    alone.hear(CLUSTER_VERSION, EVERYTHING);
    assert_eq!(alone.status().cluster_version, OLDER, "the request that came too early is forgotten");
    alone.handle(Input::FinishUpgrade);
    alone.handle(Input::FinishUpgrade);
    assert_eq!((alone.status().cluster_version, alone.status().last), (CLUSTER_VERSION, last + 1));
    assert!(matches!(admit(&mut alone, "second"), Answer::Written { outcome: Outcome::Done, .. }));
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
