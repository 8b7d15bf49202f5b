use std::sync::Barrier;
use std::thread;
use std::time::Duration;

use papo_kit::audit::{Act, Event, Ledger, Recorder};
use papo_kit::cluster::Cluster;
use papo_kit::{Asker, attempt};
use papo_protocol::operation::{CreateChannel, Login};
use papo_transport::{HostPort, ZmqContext};

const LIMIT: Duration = Duration::from_secs(30);
const CONTESTANTS: usize = 6;
const ROUNDS: usize = 8;

#[test]
fn one_of_several_simultaneous_logins_and_channel_creations_wins() {
    let mut cluster = Cluster::start();
    let ledger = contest(&cluster.reach().brokers);
    cluster.assert_kept(&[ledger]);
}

/// In each round, all contestants want the same two names at the same moment, through different brokers. Then they all retry with
/// the same id, and must get the same answer.
fn contest(brokers: &[HostPort]) -> Ledger {
    let recorder = Recorder::new();
    let together = Barrier::new(CONTESTANTS);
    let winners: Vec<(usize, usize)> = thread::scope(|scope| {
        let threads: Vec<_> = (0..CONTESTANTS)
            .map(|n| {
                let (recorder, together) = (recorder.clone(), &together);
                let broker = brokers[n % brokers.len()].clone();
                let mut broker = Asker::new(&ZmqContext::new(), broker).expect("there are sockets left");
                scope.spawn(move || {
                    let mut won = (0, 0);
                    for round in 0..ROUNDS {
                        together.wait();
                        won.0 += usize::from(claim(n, &recorder, &mut broker, round, Kind::User));
                        won.1 += usize::from(claim(n, &recorder, &mut broker, round, Kind::Channel));
                    }
                    won
                })
            })
            .collect();
        threads.into_iter().map(|thread| thread.join().expect("nobody fails")).collect()
    });
    let users: usize = winners.iter().map(|won| won.0).sum();
    let channels: usize = winners.iter().map(|won| won.1).sum();
    assert_eq!((users, channels), (ROUNDS, ROUNDS), "each name has one winner, and none is left without");
    recorder.finish().expect("there is no journal to fail")
}

#[derive(Clone, Copy)]
enum Kind {
    User,
    Channel,
}

/// Tries to take the round's name, twice under the same id. Returns whether it succeeded.
fn claim(n: usize, recorder: &Recorder, broker: &mut Asker, round: usize, kind: Kind) -> bool {
    // Two spellings of the same name.
    let name = if n.is_multiple_of(2) { format!("Praça-{round}") } else { format!("PRAÇA-{round}") };
    let client = format!("contestant-{n}");
    let act = match kind {
        Kind::User => Act::new(&name, Login::default()),
        Kind::Channel => Act::new(&client, CreateChannel { private: false, channel: name.as_str().into() }),
    };
    let request_id = format!("{}-{round}-{n}", act.operation.wire_name());
    let answers = [(); 2].map(|()| attempt(recorder, broker, &client, &request_id, &act, None, LIMIT));
    let wins = answers.each_ref().map(|answer| match answer {
        Event::Acknowledged { .. } => true,
        Event::Refused { .. } => false,
        _ => panic!("{request_id} was neither won nor lost: {answer:?}"),
    });
    assert_eq!(wins[0], wins[1], "a retry gets the first answer: {answers:?}");
    wins[0]
}
