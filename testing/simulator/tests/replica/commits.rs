//! From a write to its acknowledgement, with faults in between.

use papo_chat::replica::{Answer, ClientRequest};
use papo_protocol::clock::Lamport;
use papo_protocol::log::WriteRequest;
use papo_protocol::operation::{CreateChannel, Login, SendMessage, SendToChannel};
use papo_protocol::{Availability, ConversationName, Operation, Outcome};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::clients::write_request;
use papo_simulator::cluster::time::{MS, S};

#[test]
fn the_next_heartbeat_reveals_a_lost_batch() {
    let mut cluster = Cluster::founded(3, 11);
    let quiet = cluster.reference_log.last();
    cluster.network.broadcast_loss = 1.0;
    cluster.logged_in(0, "ana");
    cluster.until("all have applied it", 500 * MS, |cluster| {
        (0..3).all(|node| cluster.status(node).applied > quiet)
    });
}

#[test]
fn the_last_index_of_a_topic_reveals_a_lost_publication() {
    let mut cluster = Cluster::founded(3, 12);
    let create = Operation::from(CreateChannel { private: false, channel: "geral".into() });
    let create = cluster.write(0, "ana", "r1", create, S);
    cluster.carried_out(create);
    let say = |message: &str| Operation::from(SendToChannel::new("geral".into(), message.into()));
    let said = cluster.write(1, "ana", "r2", say("one"), S);
    cluster.carried_out(said);
    let said = cluster.write(1, "ana", "r3", say("two"), S);
    let index = cluster.carried_out(said);
    // No other message follows. Only the topic's tip shows a reader that there was one.
    let geral = ConversationName::Channel("geral".to_owned());
    cluster.until("the topic's tip is published", 2 * S, |cluster| cluster.tips.get(&geral) == Some(&index));
}

#[test]
fn a_retry_at_another_servidor_while_the_first_is_in_flight_takes_effect_once() {
    for seed in 0..50 {
        let mut cluster = Cluster::founded(3, seed);
        let tokens: Vec<_> = (0..3)
            .map(|node| {
                let wait = cluster.rng.u64(..3 * MS);
                cluster.pass(wait);
                cluster.log_in(node, "ana", 2 * S)
            })
            .collect();
        let answers: Vec<_> = tokens.iter().map(|token| cluster.answer_within(*token, S)).collect();
        assert!(matches!(answers[0], Answer::Written { outcome: Outcome::Done, .. }));
        assert!(answers.iter().all(|answer| *answer == answers[0]), "seed {seed}: {answers:?}");
    }
}

/// Two servidores receive the requests at the same time, and neither knows of the other request.
#[test]
fn a_reused_request_id_is_never_answered_with_success() {
    for seed in 0..50 {
        let mut cluster = Cluster::founded(3, seed);
        cluster.logged_in(2, "ana");
        let tokens = ["one", "two"].into_iter().enumerate().map(|(node, message)| {
            let said = Operation::from(SendMessage::new("ana".into(), message.into()));
            cluster.write(node, "ana", "r1", said, 2 * S)
        });
        let tokens: Vec<_> = tokens.collect();
        let answers = tokens.into_iter().map(|token| cluster.answer_within(token, S));
        let (done, others): (Vec<_>, Vec<_>) =
            answers.partition(|answer| matches!(answer, Answer::Written { outcome: Outcome::Done, .. }));
        assert_eq!((done.len(), &others[..]), (1, &[Answer::IdReused][..]), "seed {seed}");
    }
}

/// Kills one servidor before each single output while a write is in progress. In whichever step of the commit it dies, the write
/// takes effect once, and a retry gets that answer.
#[test]
fn a_write_takes_effect_once_despite_a_crash_at_any_step() {
    for (enters, dies) in [(2, 2), (0, 2), (0, 0), (0, 1)] {
        for step in 0.. {
            let mut cluster = Cluster::founded(3, 13);
            let first = cluster.log_in(enters, "ana", S);
            cluster.nodes[dies].dies_after = Some(step);
            cluster.pass(20 * MS);
            let survived = cluster.nodes[dies].dies_after.is_some();
            // This is the client's own retry at another servidor, as a broker does it.
            let retry = cluster.log_in(if dies == 1 { 2 } else { 1 }, "ana", 3 * S);
            let told = cluster.answer_within(retry, 3 * S);
            assert!(matches!(told, Answer::Written { outcome: Outcome::Done, .. }), "step {step}: {told:?}");
            if let Some(answer @ Answer::Written { .. }) = cluster.answer(first) {
                assert_eq!(answer, told, "step {step}");
            }
            cluster.nodes[dies].dies_after = None;
            cluster.start_all();
            cluster.settle();
            if survived {
                assert!(step > 1, "there was something to do");
                break;
            }
        }
    }
}

#[test]
fn without_a_majority_a_write_that_was_never_forwarded_is_rejected() {
    let mut cluster = Cluster::founded(3, 14);
    cluster.crash(1);
    cluster.crash(2);
    let early = cluster.log_in(0, "ana", 2 * S);
    cluster.until("it takes no writes", S, |cluster| cluster.nodes[0].availability == Availability::ReadOnly);
    let late = cluster.log_in(0, "bruno", 2 * S);
    assert_eq!(cluster.answer_within(late, 10 * MS), Answer::NotServing);
    // It was forwarded to a coordinator that was already dead. As far as this servidor knows, it may have been appended.
    assert_eq!(cluster.answer_within(early, 3 * S), Answer::Unknown);
    cluster.start_all();
    cluster.settle();
    assert_eq!(cluster.reference_log.chat.accounts.users().len(), 0, "none of them took effect");
}

#[test]
fn without_a_majority_the_outcome_of_a_forwarded_write_is_unknown_until_a_retry() {
    let mut cluster = Cluster::founded(3, 15);
    cluster.partition(&[]);
    let ordered = cluster.log_in(2, "ana", S);
    assert_eq!(cluster.answer_within(ordered, 2 * S), Answer::Unknown);
    let refused = cluster.log_in(2, "ana", S);
    assert_eq!(cluster.answer_within(refused, S), Answer::NotServing);
    cluster.heal();
    cluster.settle();
    let index = cluster.logged_in(0, "ana");
    let again = cluster.log_in(1, "ana", S);
    assert_eq!(cluster.carried_out(again), index, "and every further one gets the same");
    assert_eq!(cluster.reference_log.chat.accounts.users().len(), 1);
}

#[test]
fn messages_are_published_once_and_in_order_despite_crashes() {
    for seed in 0..papo_fuzz::seed_count(20) {
        let mut cluster = Cluster::founded(3, seed);
        cluster.add_clients(6, 200, MS..10 * MS);
        for _ in 0..2 {
            cluster.pass(400 * MS);
            let coordinator = cluster.coordinator().expect("there is one");
            cluster.crash(coordinator);
            cluster.until("another one coordinates", S, |cluster| cluster.coordinator().is_some());
            cluster.pass(200 * MS);
            cluster.start(coordinator);
            cluster.settle_with_clients();
        }
        cluster.until("all is said", 30 * S, |cluster| cluster.clients_are_done() && cluster.is_settled());
        cluster.pass(S);
        let mut said: Vec<_> =
            cluster.reference_log.messages().map(|delivery| delivery.record.index).collect();
        said.sort_unstable();
        assert!(said.len() > 100);
        for proxy in &cluster.proxies {
            assert_eq!(proxy.forwarded, said, "seed {seed}: all, once, in order");
            assert!(
                proxy.repeated < 100,
                "a successor goes on where the other one was, by its last heartbeat"
            );
        }
    }
}

#[test]
fn a_wrong_lamport_clock_of_a_client_does_no_harm() {
    let mut cluster = Cluster::founded(3, 16);
    let login = *write_request("ana", "r1", Operation::from(Login::default()));
    let poisoned = WriteRequest { lamport: Lamport::new(u64::MAX), ..login };
    let token = cluster.ask(0, ClientRequest::Write(Box::new(poisoned)), S);
    cluster.carried_out(token);
    assert!(cluster.reference_log.stamps().1.get() < 1_000);
}
