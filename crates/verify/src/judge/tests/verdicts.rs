//! The fates of messages.

use super::stories::{Ends, Story, assert_fails, assert_passes, assert_unknown};

#[test]
fn messages_on_all_servidores_are_kept() {
    let evidence = Story::well(300).judged();
    assert_passes(&evidence);
    assert_eq!(evidence.messages.kept, evidence.messages.acknowledged);
    assert_eq!(evidence.messages.attempted, evidence.messages.kept);
    assert!(evidence.messages.acknowledged_during_fault > 10);
}

#[test]
fn acknowledged_messages_missing_on_one_servidor_are_lost() {
    let mut story = Story::well(300);
    story.corrupt = Box::new(|records| drop(records.remove(3)));
    let evidence = story.judged();
    assert_fails(&evidence, "P1");
    assert_eq!(evidence.messages.lost, 1);
    assert_eq!(evidence.messages.kept + 1, evidence.messages.attempted);
}

#[test]
fn acknowledged_messages_beyond_the_known_end_of_all_logs_are_lost() {
    let cut = |missing: &[&str]| {
        let mut story = Story::well(300);
        story.end = 30_000;
        story.missing = missing.iter().map(|&why| why.to_owned()).collect();
        story.judged()
    };
    let evidence = cut(&[]);
    assert_fails(&evidence, "P1");
    assert!(evidence.messages.lost > 0 && evidence.messages.unchecked == 0, "{:?}", evidence.messages);

    let evidence = cut(&["s-2 was not level"]);
    assert_unknown(&evidence, "s-2 was not level");
    assert!(evidence.messages.lost == 0 && evidence.messages.unchecked > 0, "{:?}", evidence.messages);
}

#[test]
fn unacknowledged_messages_can_be_stored_or_missing() {
    let mut story = Story::well(300);
    story.says("bia", 1200, &Ends::Open, true);
    story.says("bia", 1300, &Ends::Open, false);
    story.says("bia", 4990, &Ends::Acknowledged(4999), true);
    let evidence = story.judged();
    assert_passes(&evidence);
    assert_eq!((evidence.messages.unacknowledged_present, evidence.messages.unknown_outcome), (1, 1));
}

#[test]
fn refused_messages_must_not_be_stored() {
    let mut story = Story::well(300);
    story.says("bia", 1200, &Ends::Refused(1300), false);
    let evidence = story.judged();
    assert_passes(&evidence);
    assert_eq!(evidence.messages.refused, 1);

    let mut story = Story::well(300);
    story.says("bia", 1200, &Ends::TurnedAway(1300), true);
    story.says("bia", 4990, &Ends::Acknowledged(4999), true);
    let evidence = story.judged();
    assert_fails(&evidence, "P10");
    assert_eq!(evidence.messages.refused_present, 1);
}

#[test]
fn two_coordinators_of_one_epoch_are_never_allowed() {
    let mut story = Story::well(300);
    story.watched.conflicts.push("s-0 and s-1 both coordinated epoch 4".to_owned());
    assert_fails(&story.judged(), "P3");
}

#[test]
fn many_violations_of_one_promise_are_summarized() {
    let mut story = Story::well(100);
    story.corrupt = Box::new(Vec::clear);
    let evidence = story.judged();
    assert_fails(&evidence, "P1");
    let told: Vec<_> = evidence.broken.iter().filter(|broken| broken.promise == "P1").collect();
    assert_eq!(told.len(), 21);
    let more = evidence.messages.lost - 20;
    assert_eq!(told[20].sentence, format!("and {more} more"));
}

#[test]
fn a_new_disk_that_votes_before_it_has_caught_up_breaks_a_promise() {
    let mut story = Story::well(300);
    story
        .watched
        .premature
        .push("the new disk of s-2 was a voter, according to s-0, when it had 3 entries".to_owned());
    assert_fails(&story.judged(), "P1");
}
