//! Time limits that a drill sets.

use super::stories::{Story, assert_fails, assert_passes, at};
use crate::view::Leadership;

#[test]
fn only_pauses_over_the_budget_fail() {
    let paused = |pause, budget| {
        let mut story = Story::well(pause);
        story.expectations.pause = Some(at(budget));
        story.judged()
    };
    assert_passes(&paused(900, 1000));
    assert_fails(&paused(1100, 1000), "P7");
}

#[test]
fn a_new_coordinator_must_appear_within_the_budget() {
    let succeeded = |when: Option<u64>| {
        let mut story = Story::well(300);
        let leadership = |epoch| Leadership { coordinator: format!("s-{epoch}"), epoch };
        story.watched.leaderships.push((at(0), leadership(1)));
        story.watched.leaderships.extend(when.map(|when| (at(when), leadership(2))));
        story.expectations.coordinator = Some(at(1000));
        story.judged()
    };
    let evidence = succeeded(Some(1700));
    assert_passes(&evidence);
    assert_eq!(evidence.figures.coordinator_ms, Some(700));
    assert_fails(&succeeded(Some(2100)), "P7");
    assert_fails(&succeeded(None), "P7");
}

#[test]
fn a_cluster_must_recover_within_the_budget() {
    let recovered = |when: Option<u64>| {
        let mut story = Story::well(300);
        story.watched.recovered.extend(when.map(at));
        story.watched.is_whole = true;
        story.expectations.recovered = Some(at(2000));
        story.judged()
    };
    let evidence = recovered(Some(2500));
    assert_passes(&evidence);
    assert_eq!(evidence.figures.recovered_ms, Some(1500));
    assert_fails(&recovered(Some(3500)), "P7");
    assert_fails(&recovered(None), "P7");
}

#[test]
fn a_cluster_that_is_broken_at_the_end_has_not_recovered() {
    let mut story = Story::well(300);
    story.watched.recovered.push(at(1500));
    let evidence = story.judged();
    assert_passes(&evidence);
    assert_eq!(evidence.figures.recovered_ms, None);
}

#[test]
fn messages_can_fail_only_where_the_drill_allows_it() {
    let failing = |most| {
        let mut story = Story::well(300);
        story.fails(1200, "ana-1");
        story.expectations.failed_requests = most;
        story.judged()
    };
    assert_passes(&failing(None));
    assert_passes(&failing(Some(1)));
    let evidence = failing(Some(0));
    assert_fails(&evidence, "P7");
    assert!(evidence.broken[0].sentence.contains("ana-1"), "{:?}", evidence.broken);
}
