//! Several folders: damage in different places, histories that must not be mixed, and whether one folder can be spared.

use papo_protocol::ForkStep;
use papo_protocol::log::{Bootstrap, ClusterId, ErasableData};
use papo_protocol::operation::{DeleteChannel, DeleteMessage, Join, TransferChannel};
use papo_protocol::voters::{ServerId, Voter};
use papo_service::Exit;

use super::*;
use crate::check_others;

/// Has the messages `<4>` to `<last>`, each in the entry of that number.
fn story(last: Index) -> Story {
    let mut story = Story::new();
    for index in 4..=last {
        story.say(&format!("<{index}>"));
    }
    story
}

fn plan_for(disks: &[&TempDir]) -> Plan {
    Plan { folders: disks.iter().map(|disk| disk.path().to_owned()).collect(), ..plan(Path::new("")) }
}

/// Also checks that the order of the folders does not matter.
fn rescue_all(disks: &[&TempDir]) -> (String, Report) {
    let mut plan = plan_for(disks);
    let (backup, report) = try_rescue(plan.clone(), PATIENCE).expect("there is a backup");
    plan.folders.reverse();
    let (again, second_report) = try_rescue(plan, PATIENCE).expect("there is a backup");
    assert_eq!((&backup, report.to_string()), (&again, second_report.to_string()));
    (backup, report)
}

fn spoil_text(disk: &TempDir, text: &str) {
    let path = disk.path().join("log.db");
    let mut bytes = fs::read(&path).expect("a log");
    let at = bytes.windows(text.len()).rposition(|window| window == text.as_bytes()).expect("it is there");
    bytes[at + 1] ^= 1;
    fs::write(path, bytes).expect("written");
}

#[test]
fn each_entry_comes_from_a_folder_that_has_it() {
    let story = story(600);
    let [a, b, c] = [(); 3].map(|()| story.disk());
    spoil_text(&a, "<50>");
    spoil_text(&b, "<50>");
    for (disk, index) in [(&a, 1), (&a, 257), (&c, 257), (&b, 600), (&c, 3)] {
        spoil_checksum(disk.path(), index);
    }
    let destroyed = story.disk();
    fs::write(destroyed.path().join("log.db"), [7; 4096]).expect("written");
    let (backup, report) = rescue_all(&[&a, &b, &c]);
    assert_eq!((backup.matches('<').count(), report.is_complete()), (597, true), "{report}");

    let (_, report) = rescue_all(&[&a, &c, &destroyed]);
    assert_eq!((report.last, &report.cause), (256, &Some(Cause::Lost)), "{report}");
    assert!(report.to_string().contains(&format!("{} is left out", destroyed.path().display())), "{report}");

    fs::rename(b.path(), c.path().join(papo_store::DAMAGED)).expect("moved");
    assert_eq!(rescue(c.path()).1.last, 600);
}

#[test]
fn a_lost_text_costs_only_itself_and_is_named_unless_it_was_deleted() {
    let mut story = story(10);
    story.act(DeleteMessage { channel: Some(name("geral").into()), ..DeleteMessage::new(7) });
    let disk = story.disk();
    for text in ["<5>", "<7>", "geral", "ana"] {
        spoil_text(&disk, text);
    }
    let (backup, report) = rescue(disk.path());
    assert!(
        backup.matches('<').count() == 5 && backup.contains("lost-2") && backup.contains("lost-3"),
        "{backup}"
    );
    let lost = [ErasableData::Text(5), ErasableData::Name(2), ErasableData::ChannelName(3)];
    assert!(report.lost_texts.keys().eq(&lost) && !report.is_complete(), "{report}");
    assert!(report.cause.is_none() && report.to_string().contains("entry 5, of 2025-"), "{report}");
}

#[test]
fn what_any_folder_has_erased_or_deleted_stays_out() {
    let mut story = story(10);
    let stale = story.disk();
    story.entries[4].erase_text();
    let lost = story.say("perdida");
    story.act(DeleteMessage { channel: Some(name("geral").into()), ..DeleteMessage::new(7) });
    let newer = story.disk();
    spoil_checksum(newer.path(), lost);
    let (backup, report) = rescue_all(&[&stale, &newer]);
    assert_eq!(["<5>", "<6>", "<7>"].map(|text| backup.contains(text)), [false, true, false]);
    assert_eq!((report.last, report.deletions), (10, 1));
}

#[test]
fn a_lost_entry_can_be_skipped() {
    let mut story = story(6);
    let creation = story.act(CreateChannel { private: false, channel: name("sala").into() });
    let dependent = story.act(SendToChannel::new(name("sala").into(), "na sala".into()));
    story.say("depois");
    let disk = story.disk();
    spoil_checksum(disk.path(), 5);
    spoil_checksum(disk.path(), creation);
    assert!(rescue(disk.path()).1.to_string().contains("--skip-lost"));
    let (backup, report) =
        try_rescue(Plan { skips_lost: true, ..plan(disk.path()) }, PATIENCE).expect("a backup");
    assert_eq!(["<5>", "<6>", "depois"].map(|text| backup.contains(text)), [false, true, true]);
    let said = report.to_string();
    assert!(said.contains("  5, after") && said.contains(&format!("entry {dependent}, of")), "{said}");
    assert!(!report.is_complete());
}

#[test]
fn a_deletion_that_needs_a_skipped_entry_is_named() {
    let mut story = story(6);
    let (bia, channel) = (name("bia"), || name("geral").into());
    story.append(Some(&bia), Payload::Chat(Login::default().into()));
    story.append(Some(&bia), Payload::Chat(Join { channel: channel() }.into()));
    let transfer = story.act(TransferChannel { channel: channel(), user: bia.clone().into() });
    story.append(Some(&bia), Payload::Chat(DeleteChannel { channel: channel() }.into()));
    let disk = story.disk();
    spoil_checksum(disk.path(), transfer);
    let (_, report) = try_rescue(Plan { skips_lost: true, ..plan(disk.path()) }, PATIENCE).expect("a backup");
    assert!(report.to_string().contains("#geral was deleted"), "{report}");
}

#[test]
fn entries_that_a_later_coordinator_has_replaced_fill_no_hole() {
    let (mut deposed, mut current) = (story(10), story(10));
    (0..5).for_each(|_| _ = deposed.say("nunca"));
    current.epoch = 2;
    (0..3).for_each(|_| _ = current.say("certa"));
    let (deposed, current) = (deposed.disk_with(10), current.disk());
    spoil_checksum(current.path(), 10);
    let (backup, report) = rescue_all(&[&deposed, &current]);
    assert!(backup.contains("<10>") && !backup.contains("nunca") && report.is_complete(), "{report}");
    assert!(report.to_string().contains("entries 11 to 15 are left out"), "{report}");

    spoil_checksum(current.path(), 11);
    let (backup, report) = rescue_all(&[&deposed, &current]);
    assert!(!backup.contains("nunca") && report.last == 10, "{report}");
}

#[test]
fn different_chats_and_diverged_histories_are_refused() {
    let mut other_chat = story(10);
    other_chat.entries.iter_mut().for_each(|entry| entry.time = entry.time.shifted(1));
    let mut cases = vec![(other_chat.disk(), "different chats")];
    for epoch in [1, 2] {
        let mut diverged = story(7);
        diverged.epoch = epoch;
        (0..5).for_each(|_| _ = diverged.say("outra"));
        cases.push((diverged.disk(), "different histories from entry 8 on"));
    }
    let disk = story(10).disk();
    for (other, words) in cases {
        let failure = try_rescue(plan_for(&[&disk, &other]), PATIENCE).expect_err("they differ");
        assert!(failure.exit() == Exit::Usage && failure.to_string().contains(words), "{failure}");
    }
}

#[test]
fn a_restored_copy_counts_up_to_its_fork() {
    let mut copy = story(10);
    copy.epoch = 1001;
    copy.append(None, Payload::Fork(ForkStep::Begin { history: ClusterId(5), until: copy.state.time() }));
    (0..5).for_each(|_| _ = copy.say("ensaio"));
    for last in [8, 10, 13] {
        let original = story(last).disk();
        spoil_checksum(original.path(), 6);
        let (backup, report) = rescue_all(&[&original, &copy.disk()]);
        assert!(backup.contains("<6>") && !backup.contains("ensaio") && report.is_complete(), "{report}");
        assert_eq!(report.last, last.max(10));
    }
    assert!(rescue_all(&[&copy.disk(), &copy.disk()]).0.contains("ensaio"));

    copy.entries[6].erase_text();
    let (backup, report) = rescue_all(&[&story(13).disk(), &copy.disk()]);
    assert!(!backup.contains("<7>") && report.to_string().contains("only the restored copy has erased it"));
}

/// A story of twenty entries, and the disks of its three voters.
fn three_voters() -> (Story, [TempDir; 3]) {
    let disks = [(); 3].map(|()| tempfile::tempdir().expect("a directory"));
    let voter = |(rank, disk): (u64, &TempDir)| {
        let id = ServerId { name: format!("s{rank}"), disk: Store::open(disk.path()).expect("made").disk() };
        Voter { id, rank }
    };
    let voters = (1..).zip(&disks).map(voter).collect();
    let mut story = story(20);
    story.entries[0].payload = Payload::Bootstrap(Bootstrap {
        cluster: ClusterId(1),
        voters,
        session_key: Vec::new(),
        cluster_version: 1,
    });
    disks.iter().for_each(|disk| story.write(disk.path(), 19));
    (story, disks)
}

#[test]
fn new_disks_do_not_show_where_the_log_ended() {
    let (story, [first, second, _]) = three_voters();
    assert!(rescue_all(&[&first, &second, &story.disk()]).1.is_complete());
    let (_, report) = rescue_all(&[&first, &story.disk(), &story.disk()]);
    assert!(!report.is_complete() && report.to_string().contains("does not vote"), "{report}");
}

#[test]
fn a_disk_can_be_spared_if_a_majority_of_the_voters_has_everything_without_it() {
    let (story, [own, second, third]) = &three_voters();
    let refusal = |others: &[&TempDir]| {
        check_others(own.path(), &plan_for(others).folders).err().map(|it| it.to_string()).unwrap_or_default()
    };
    spoil_checksum(own.path(), 4);
    spoil_checksum(second.path(), 12);
    spoil_text(third, "<9>");
    assert_eq!(refusal(&[second, third]), "");
    assert!(refusal(&[third, &story.disk()]).contains("no majority"));
    spoil_checksum(third.path(), 12);
    assert!(refusal(&[second, third]).contains("good copy of entry 12"));
    spoil_text(second, "<9>");
    assert!(refusal(&[second, third]).contains("has the text of entry 9"));
}
