//! Tests of the checkers with random histories: a good history passes, and a history with one error does not.

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Outcome, RequestKey};

use super::Check;
use super::p2_once::Once;
use super::p4_causal::Causal;
use super::p8_delivery::Deliveries;
use super::p12_erased::Erased;
use super::testing::{key, said};

/// The number of histories for each property.
const HISTORIES: u64 = 300;

fn histories(mut property: impl FnMut(&mut fastrand::Rng)) {
    for seed in 0..HISTORIES {
        property(&mut fastrand::Rng::with_seed(seed));
    }
}

/// Returns growing indices with gaps between them.
fn indices(rng: &mut fastrand::Rng, count: usize) -> Vec<Index> {
    let mut last = 0;
    (0..count)
        .map(|_| {
            last += rng.u64(2..6);
            last
        })
        .collect()
}

/// Reads pages of a growing topic again and again, and in the end the whole topic.
fn read(rng: &mut fastrand::Rng) -> (Causal, Vec<Index>) {
    let count = rng.usize(4..40);
    let topic = indices(rng, count);
    let mut causal = Causal::default();
    let mut known = 1;
    while known < topic.len() {
        known = (known + rng.usize(0..4)).min(topic.len());
        let from = rng.usize(..known);
        let to = rng.usize(from..known);
        assert_eq!(causal.page("geral", &topic[from..=to]), Ok(()), "a page of what there is is good");
    }
    assert_eq!(causal.page("geral", &topic), Ok(()));
    (causal, topic)
}

#[test]
fn a_page_that_lost_gained_or_swapped_a_message_is_found() {
    histories(|rng| {
        let (causal, topic) = read(rng);
        let from = rng.usize(..topic.len() - 2);
        let to = rng.usize(from + 2..topic.len());
        let good = &topic[from..=to];
        let inside = rng.usize(1..good.len() - 1);
        let corrupted = |corrupt: &dyn Fn(&mut Vec<Index>)| {
            let mut page = good.to_vec();
            corrupt(&mut page);
            causal.clone().page("geral", &page)
        };
        assert_eq!(corrupted(&|_| {}), Ok(()));
        assert!(
            corrupted(&|page| {
                page.remove(inside);
            })
            .is_err(),
            "one is missing in {good:?}"
        );
        assert!(corrupted(&|page| page.insert(inside, good[inside] - 1)).is_err(), "one is new in {good:?}");
        assert!(corrupted(&|page| page.swap(inside, inside - 1)).is_err(), "two are swapped in {good:?}");
    });
}

/// Returns the result of showing a reader of `topic` the messages `shown`, up to the end of the run.
fn showing(topic: &[Index], shown: &[Index]) -> Check {
    let mut deliveries = Deliveries::default();
    let mut previous = 0;
    for index in topic {
        deliveries.applied(said(*index, previous))?;
        previous = *index;
    }
    deliveries.follows("bruno", "geral", 0);
    for index in shown {
        deliveries.shown("bruno", "geral", *index)?;
    }
    deliveries.complete()
}

#[test]
fn a_message_that_is_lost_doubled_invented_or_late_is_found() {
    histories(|rng| {
        let count = rng.usize(2..30);
        let topic = indices(rng, count);
        let at = rng.usize(..topic.len());
        let corrupted = |corrupt: &dyn Fn(&mut Vec<Index>)| {
            let mut shown = topic.clone();
            corrupt(&mut shown);
            showing(&topic, &shown)
        };
        assert_eq!(corrupted(&|_| {}), Ok(()));
        assert!(
            corrupted(&|shown| {
                shown.remove(at);
            })
            .is_err(),
            "one of {topic:?} was never shown"
        );
        assert!(corrupted(&|shown| shown.insert(at, topic[at])).is_err(), "one of {topic:?} was shown twice");
        assert!(corrupted(&|shown| shown.insert(at, topic[at] - 1)).is_err(), "one was never said");
        assert!(
            corrupted(&|shown| shown.swap(at, (at + 1) % topic.len())).is_err(),
            "two came the other way round"
        );
    });
}

/// An entry in a history of requests: its key, its index, the index that it is a copy of, and its outcome.
type Applied = (RequestKey, Index, Option<Index>, Outcome);

fn applying(history: &[Applied]) -> Result<Once, super::Violation> {
    let mut once = Once::default();
    for (key, index, retry_of, outcome) in history {
        once.applied(*key, *index, *retry_of, *outcome)?;
    }
    Ok(once)
}

#[test]
fn a_request_that_takes_effect_twice_or_has_two_answers_is_found() {
    histories(|rng| {
        let mut first: Vec<Option<Index>> = vec![None; 6];
        let mut history: Vec<Applied> = Vec::new();
        for index in 1..rng.u64(8..40) {
            let who = rng.usize(..first.len());
            history.push((key(&who.to_string()), index, first[who], Outcome::Done));
            first[who].get_or_insert(index);
        }
        let once = applying(&history).expect("each takes effect once");
        for (key, index, retry_of, outcome) in &history {
            let settled = retry_of.unwrap_or(*index);
            assert_eq!(once.answered(*key, settled, *outcome), Ok(()));
            assert!(once.answered(*key, settled + 1, *outcome).is_err(), "another answer");
        }
        let copies: Vec<usize> = (0..history.len()).filter(|at| history[*at].2.is_some()).collect();
        let copy = copies[rng.usize(..copies.len())];
        let mut twice = history.clone();
        twice[copy].2 = None;
        assert!(applying(&twice).is_err(), "a copy took effect");
        let mut other = history.clone();
        other[copy].2 = other[copy].2.map(|first| first + 1);
        assert!(applying(&other).is_err(), "a copy of something else");
    });
}

#[test]
fn an_erased_text_that_is_still_stored_is_found() {
    histories(|rng| {
        let log = indices(rng, 40);
        let (said, erasing) = log.split_at(20);
        let mut erased = Erased::default();
        let gone = said.iter().zip(erasing).filter(|_| rng.bool()).collect::<Vec<_>>();
        gone.iter().for_each(|(said, by)| erased.erase(ErasableData::Text(**said), **by));
        let applied = erasing[rng.usize(..erasing.len())];
        let is_gone = |index| gone.iter().any(|(said, by)| **said == index && **by <= applied);
        assert_eq!(erased.is_gone("s1", applied, |what| !is_gone(what.index())), Ok(()));
        let kept = said[rng.usize(..said.len())];
        let keeps_one = erased.is_gone("s1", applied, |what| what == ErasableData::Text(kept));
        assert_eq!(keeps_one.is_err(), is_gone(kept), "{kept} of {gone:?}, up to {applied}");
    });
}
