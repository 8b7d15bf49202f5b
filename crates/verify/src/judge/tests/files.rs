//! The fates of files.

use papo_protocol::FileId;

use super::stories::{Story, assert_fails, assert_passes, assert_unknown};
use crate::audit::{Event, FileContent, Ledger};
use crate::evidence::FileCounts;

const SENT: &[u8] = b"what was sent";
const CHANGED: &[u8] = b"what was seNt";

fn file() -> FileId {
    "00000000000000f1".parse().expect("an id")
}

fn confirmed() -> Event {
    Event::FileConfirmed { file: file(), content: FileContent::of(SENT) }
}

fn erasure() -> [Event; 2] {
    [Event::FileErasing { file: file() }, Event::FileErased { file: file(), index: 20_000 }]
}

/// Returns a story with one confirmed file and these later events. In the end, the three servidores give `copies` for it.
fn story(events: &[Event], copies: [Option<&[u8]>; 3]) -> Story {
    let mut story = Story::well(300);
    for (at, event) in (4995..).zip([confirmed()].iter().chain(events)) {
        story.happens("bia", at, event.clone());
    }
    story.files = copies.map(|copy| [(file(), copy.map(FileContent::of))].into());
    story
}

fn one() -> FileCounts {
    FileCounts { confirmed: 1, confirmed_bytes: SENT.len() as u64, ..FileCounts::default() }
}

#[test]
fn a_file_on_all_servidores_is_kept_and_a_refused_upload_breaks_nothing() {
    let evidence = story(&[Event::FileRefused { reason: "no room".to_owned() }], [Some(SENT); 3]).judged();
    assert_passes(&evidence);
    assert_eq!(evidence.files, FileCounts { kept: 1, refused: 1, ..one() });
    assert!(evidence.because.iter().any(|why| why.starts_with("1 files were confirmed")));
}

#[test]
fn a_file_that_one_servidor_lacks_is_lost() {
    let evidence = story(&[], [Some(SENT), None, Some(SENT)]).judged();
    assert_fails(&evidence, "P1");
    assert_eq!(evidence.files, FileCounts { lost: 1, ..one() });
    assert_eq!(evidence.broken[0].sentence, "file 00000000000000f1 was confirmed, and is missing from s-1");
}

#[test]
fn a_file_that_is_changed_or_cut_short_on_one_servidor_is_altered() {
    for copy in [CHANGED, &SENT[..4]] {
        let evidence = story(&[], [Some(SENT), Some(SENT), Some(copy)]).judged();
        assert_fails(&evidence, "P1");
        assert_eq!(evidence.files, FileCounts { altered: 1, ..one() });
    }
}

#[test]
fn a_deletion_does_not_hide_a_wrong_download_before_it() {
    for content in [None, Some(FileContent::of(CHANGED))] {
        let [erasing, erased] = erasure();
        let read = Event::FileRead { file: file(), content };
        assert_fails(&story(&[read, erasing, erased], [None; 3]).judged(), "P1");
    }
}

#[test]
fn an_erased_file_must_be_gone_from_every_servidor() {
    let evidence = story(&erasure(), [None; 3]).judged();
    assert_passes(&evidence);
    assert_eq!(evidence.files, FileCounts { erased: 1, ..one() });

    let evidence = story(&erasure(), [None, None, Some(SENT)]).judged();
    assert_fails(&evidence, "P12");
    assert_eq!(evidence.files, FileCounts { not_erased: 1, ..one() });
}

#[test]
fn after_an_unanswered_deletion_a_file_is_whole_or_gone() {
    let erasing = &erasure()[..1];
    assert_passes(&story(erasing, [None; 3]).judged());
    assert_passes(&story(erasing, [Some(SENT); 3]).judged());
    assert_fails(&story(erasing, [Some(CHANGED); 3]).judged(), "P1");
}

#[test]
fn a_file_that_was_not_read_from_one_servidor_leaves_the_verdict_unknown() {
    let mut story = story(&[], [Some(SENT); 3]);
    story.files[2].clear();
    let evidence = story.judged();
    assert_unknown(&evidence, "1 confirmed files were not read back");
    assert_eq!(evidence.files, FileCounts { unchecked: 1, ..one() });
}

#[test]
fn a_saved_ledger_keeps_the_hashes_of_its_files() {
    let entry = crate::audit::Entry { at: 1, client: "bia".to_owned(), event: confirmed() };
    let (ledger, mut saved) = (Ledger::from_iter([entry]), Vec::new());
    ledger.save(&mut saved).expect("it is memory");
    assert_eq!(Ledger::load(&saved[..]).expect("it was just written"), ledger);
    assert_eq!(ledger.files().collect::<Vec<_>>(), [file()]);
}
