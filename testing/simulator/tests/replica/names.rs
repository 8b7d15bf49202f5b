//! A name is given to one client only.

use papo_chat::replica::Answer;
use papo_protocol::operation::{CreateChannel, Login};
use papo_protocol::{Operation, Outcome, Refusal};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{MS, S};

/// Three clients ask three servidores for names that differ only in spelling, at the same time.
fn race(seed: u64, operation: impl Fn(&str) -> Operation, refusal: Refusal) {
    let mut cluster = Cluster::founded(3, seed);
    let spellings = ["ana", "Ana", "ANA"];
    let tokens: Vec<_> = spellings
        .iter()
        .enumerate()
        .map(|(node, spelling)| {
            let wait = cluster.rng.u64(..MS / 2);
            cluster.pass(wait);
            cluster.write(node, spelling, spelling, operation(spelling), 2 * S)
        })
        .collect();
    let answers: Vec<_> = tokens.iter().map(|token| cluster.answer_within(*token, S)).collect();
    let won = |answer: &Answer| matches!(answer, Answer::Written { outcome: Outcome::Done, .. });
    let lost = |answer: &Answer| matches!(answer, Answer::Written { outcome: Outcome::Refused(why), .. } if *why == refusal);
    assert_eq!(answers.iter().filter(|answer| won(answer)).count(), 1, "seed {seed}: {answers:?}");
    assert_eq!(answers.iter().filter(|answer| lost(answer)).count(), 2, "seed {seed}: {answers:?}");

    // A retry elsewhere under the same id gets the same answer.
    for (node, spelling) in spellings.iter().enumerate() {
        let retry = cluster.write((node + 1) % 3, spelling, spelling, operation(spelling), 2 * S);
        assert_eq!(cluster.answer_within(retry, S), answers[node], "seed {seed}");
    }
}

#[test]
fn one_of_several_simultaneous_first_logins_wins() {
    for seed in 0..50 {
        race(seed, |_| Login::default().into(), Refusal::UserExists);
    }
}

#[test]
fn one_of_several_simultaneous_channel_creations_wins() {
    for seed in 0..50 {
        race(
            seed,
            |channel| CreateChannel { private: false, channel: channel.into() }.into(),
            Refusal::ChannelExists,
        );
    }
}
