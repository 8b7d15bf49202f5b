//! Servidores that are cut off from each other, while brokers and clients still reach them, as in a drill.

use std::time::Duration;

use papo_kit::cluster::Cluster;
use papo_kit::until;
use papo_processes::Load;
use papo_protocol::wire::reply::Role;
use serde_json::json;

const LIMIT: Duration = Duration::from_secs(60);
/// How long the answer to one request may take.
const ANSWER: Duration = Duration::from_secs(30);

#[test]
fn an_isolated_servidor_refuses_writes_and_recovers_without_loss() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let minority = cluster.coordinator();
    let others: Vec<String> = cluster.servidores().into_iter().filter(|name| *name != minority).collect();
    cluster.cut(&minority, &others);

    until("the others go on under one of themselves", LIMIT, || {
        let status = cluster.status(&others[0])?;
        others.contains(&status.coordinator).then_some(())
    });
    let alone = until("it notices that it is alone", LIMIT, || {
        let status = cluster.status(&minority)?;
        (status.role != Role::Coordinator && status.coordinator.is_empty()).then_some(status)
    });
    load.wait_for_more(60);
    let answer = cluster.plain_client(&minority).ask(
        "publish",
        &json!({"user": "ana", "channel": "geral", "message": "sozinha"}),
        ANSWER,
    );
    assert!(answer.is_some_and(|answer| !answer.is_ok()), "a minority stores no writes");
    let later = until("it answers", LIMIT, || cluster.status(&minority));
    assert_eq!(
        (later.commit, later.epoch),
        (alone.commit, alone.epoch),
        "it hears nothing and calls no election"
    );

    cluster.cut(&minority, &[]);
    cluster.wait_until_whole();
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn a_follower_isolated_from_the_coordinator_still_reaches_the_third() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let coordinator = cluster.coordinator();
    let follower = cluster.follower();
    cluster.cut(&coordinator, &[follower]);
    // Requests still succeed: a servidor that cannot reach the coordinator sends clients elsewhere, or another one becomes
    // coordinator.
    load.wait_for_more(150);
    cluster.cut(&coordinator, &[]);
    cluster.wait_until_whole();
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}
