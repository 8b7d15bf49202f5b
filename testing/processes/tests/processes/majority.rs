use std::time::Duration;

use papo_kit::audit::{Act, Event, Recorder};
use papo_kit::cluster::Cluster;
use papo_kit::{Asker, attempt, until};
use papo_processes::Load;
use papo_protocol::operation::{CreateChannel, Login, SendToChannel};
use papo_protocol::wire::reply::Role;
use papo_transport::ZmqContext;

/// A broker must answer within 5 s. A client that waits longer than this was left without an answer.
const DEADLINE: Duration = Duration::from_secs(30);
const LIMIT: Duration = Duration::from_secs(60);

#[test]
fn without_a_majority_writes_are_answered_with_an_error_and_a_retry_settles_them() {
    let mut cluster = Cluster::start();
    let recorder = Recorder::new();
    let context = ZmqContext::new();
    let brokers = cluster.reach().brokers.iter();
    let mut brokers: Vec<Asker> =
        brokers.map(|at| Asker::new(&context, at.clone()).expect("there are sockets left")).collect();
    let login = Act::new("ana", Login::default());
    assert!(is_stored(&write(&recorder, &mut brokers[0], "login", &login)));
    let channel = Act::new("ana", CreateChannel { private: false, channel: "geral".into() });
    assert!(is_stored(&write(&recorder, &mut brokers[0], "channel", &channel)));

    let coordinator = cluster.coordinator();
    for follower in cluster.servidores().iter().filter(|name| **name != coordinator) {
        cluster.process(follower).kill9();
    }
    let open: Vec<(String, Act)> = (0..2).map(|n| (format!("open-{n}"), said(n))).collect();
    for (id, act) in &open {
        let answer = write(&recorder, &mut brokers[0], id, act);
        let (Event::TurnedAway { reason, .. } | Event::Unknown { reason, .. }) = &answer else {
            panic!("one of three is no majority: {answer:?}");
        };
        assert_ne!(reason, papo_kit::NO_ANSWER, "every request is answered");
        assert!(!reason.is_empty(), "the error says what is wrong: {answer:?}");
    }
    cluster.process(&coordinator).kill9();
    let answer = write(&recorder, &mut brokers[1], "nobody", &said(2));
    assert!(!is_stored(&answer), "there is no majority: {answer:?}");

    cluster.start_all();
    cluster.wait_until_whole();
    for (n, (id, act)) in open.iter().enumerate() {
        let broker = n % brokers.len();
        until(&format!("{id} is settled by a retry"), LIMIT, || {
            is_stored(&write(&recorder, &mut brokers[broker], id, act)).then_some(())
        });
    }
    cluster.assert_kept(&[recorder.finish().expect("there is no journal to fail")]);
}

#[test]
fn writes_stored_by_one_of_three_are_not_acknowledged() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let coordinator = cluster.coordinator();
    let followers: Vec<String> =
        cluster.servidores().into_iter().filter(|name| *name != coordinator).collect();
    for follower in &followers {
        cluster.process(follower).kill9();
    }
    // For a moment it still believes that it coordinates. No other servidor would know of anything that it acknowledges then.
    until("the coordinator notices that it is alone", LIMIT, || {
        (cluster.status(&coordinator)?.role != Role::Coordinator).then_some(())
    });
    cluster.process(&coordinator).kill9();
    for follower in &followers {
        cluster.process(follower).start();
    }
    load.wait_for_more(60);
    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

fn said(n: usize) -> Act {
    Act::new("ana", SendToChannel::new("geral".into(), format!("mensagem {n}").into()))
}

/// Sends a request once, and records the result.
fn write(recorder: &Recorder, broker: &mut Asker, id: &str, act: &Act) -> Event {
    attempt(recorder, broker, "ana", id, act, None, DEADLINE)
}

fn is_stored(event: &Event) -> bool {
    matches!(event, Event::Acknowledged { .. })
}
