//! A chat that loses every disk, and is restored from its archive.

use papo_protocol::FileId;

use super::stories::{CHANNEL, Ends, Story, assert_fails, assert_passes, assert_unknown, at, seen};
use crate::audit::{Event, FileContent, Topic};
use crate::judge::{CausedFault, Restore};

const LOSS: u64 = 8000;
const BACK: u64 = 9000;
const FILE: FileId = FileId(0xf1);

/// `ana` talks before and after the loss. The archive has what was sent up to the time `archived`.
fn story(archived: u64) -> Story {
    let mut story = Story::new();
    story.fault = Some(CausedFault { at: at(LOSS), until: None, proof: seen(LOSS) });
    story.restore = Some(Restore { index: archived * 10, between: at(LOSS + 500) });
    for sent in (100..LOSS).step_by(100).chain([BACK]) {
        story.says("ana", sent, &Ends::Acknowledged(sent), sent <= archived || sent == BACK);
    }
    story
}

fn with_missing_file(mut story: Story, client: &str, confirmed: u64) -> Story {
    story.happens(client, confirmed, Event::FileConfirmed { file: FILE, content: FileContent::of(b"x") });
    story.files = [(); 3].map(|()| [(FILE, None)].into());
    story
}

#[test]
fn the_last_five_seconds_may_be_lost_and_are_reported() {
    for (archived, lost_ms, lost) in [(7900, 0, 0), (7000, 900, 9), (2900, 5000, 50)] {
        let evidence = story(archived).judged();
        assert_passes(&evidence);
        assert_eq!(evidence.figures.lost_ms, Some(lost_ms));
        let messages = evidence.messages;
        assert_eq!((messages.lost, messages.kept, messages.unknown_outcome), (lost, 80 - lost, 0));
    }
}

#[test]
fn an_older_message_file_or_deletion_must_be_restored() {
    assert_fails(&story(2800).judged(), "P15");
    assert_fails(&with_missing_file(story(2900), "bia", 2950).judged(), "P15");
    let mut deleted = story(2900);
    deleted.happens("bia", 2950, Event::FileErased { file: FILE, index: 29_500 });
    assert_fails(&deleted.judged(), "P15");
}

#[test]
fn without_a_restore_nothing_may_be_lost() {
    let mut story = story(7800);
    story.restore = None;
    assert_fails(&story.judged(), "P1");
}

#[test]
fn only_the_end_of_the_old_chat_may_be_lost() {
    for sent in [6950, BACK + 50] {
        let mut story = story(7000);
        story.says("bia", sent, &Ends::Acknowledged(sent), false);
        assert_fails(&story.judged(), "P1");
    }
    assert_fails(&with_missing_file(story(7000), "ana", 6950).judged(), "P1");
    assert_passes(&with_missing_file(story(7000), "ana", 7050).judged());
}

#[test]
fn a_file_of_the_last_five_seconds_may_return_without_its_bytes() {
    let calling_it_lost = |confirmed: u64, servidores: usize| {
        let mut story = with_missing_file(story(7000), "ana", confirmed);
        for lost in &mut story.lost_files[..servidores] {
            lost.insert(FILE);
        }
        story.judged()
    };
    let evidence = calling_it_lost(6950, 3);
    assert_passes(&evidence);
    assert_eq!(evidence.figures.lost_ms, Some(1050));
    assert_fails(&calling_it_lost(2950, 3), "P15");
    assert_fails(&calling_it_lost(6950, 2), "P1");
    assert_fails(&calling_it_lost(BACK + 50, 3), "P1");
}

#[test]
fn the_last_upload_may_be_cut_but_not_changed() {
    let giving = |confirmed: u64, bytes: &[u8]| {
        let mut story = with_missing_file(story(7000), "ana", confirmed);
        story.files = [(); 3].map(|()| [(FILE, Some(FileContent::of(bytes)))].into());
        story.judged()
    };
    assert_passes(&giving(7050, b""));
    assert_fails(&giving(7050, b"y"), "P1");
    assert_fails(&giving(6950, b""), "P1");
}

#[test]
fn a_late_answer_to_a_restored_request_is_no_loss() {
    let mut story = story(7900);
    story.happens("bia", 7950, Event::Acknowledged { request_id: "ana-100".to_owned(), index: 95_000 });
    let evidence = story.judged();
    assert_passes(&evidence);
    assert_eq!(evidence.figures.lost_ms, Some(0));
}

#[test]
fn the_loss_lasts_until_the_old_chat_falls_silent() {
    let mut story = story(2900);
    story.says("ana", LOSS + 100, &Ends::Acknowledged(LOSS + 100), false);
    let evidence = story.judged();
    assert_fails(&evidence, "P15");
    assert_eq!(evidence.figures.lost_ms, Some(5100));
}

#[test]
fn a_client_reads_its_own_writes_after_the_restore() {
    let reading = |index: u64| {
        let (mut story, topic) = (story(7000), Topic::Channel(CHANNEL.to_owned()));
        let asked = (BACK + 10) * 1000;
        let page = Event::Page { topic, asked, seen: 95_000, index, newest: true, messages: vec![index] };
        story.happens("ana", BACK + 20, page);
        story.judged()
    };
    assert_passes(&reading(BACK * 10));
    assert_fails(&reading(70_000), "P5");
}

#[test]
fn every_client_must_continue() {
    let mut story = story(7000);
    story.load.speakers.insert("bia".to_owned());
    story.says("bia", 150, &Ends::Acknowledged(150), true);
    story.says("bia", BACK, &Ends::Refused(BACK), false);
    assert_fails(&story.judged(), "P7");
}

#[test]
fn a_follower_must_be_shown_the_new_message_at_a_lost_index() {
    let topic = || Topic::Channel(CHANNEL.to_owned());
    let shown = |id: &str| Event::Shown { topic: topic(), index: BACK * 10, request_id: Some(id.to_owned()) };
    let following = || {
        let mut story = story(7000);
        story.happens("eva", 7000, Event::Follows { topic: topic(), after: 70_000 });
        story.happens("eva", 7950, shown("ana-7900"));
        story.ends(BACK + 100);
        story
    };
    assert_fails(&following().judged(), "P8");
    let mut story = following();
    story.happens("eva", BACK + 10, shown("ana-9000"));
    assert_passes(&story.judged());
}

#[test]
fn a_load_of_less_than_five_seconds_proves_nothing() {
    let mut story = story(7000);
    story.fault = Some(CausedFault { at: at(5000), until: None, proof: seen(5000) });
    assert_unknown(&story.judged(), "had to be in the archive");
}
