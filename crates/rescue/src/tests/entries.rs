//! Entries that cannot be applied, and deletions that the disk has not carried out.

use papo_chat::ApplyResult;
use papo_protocol::log::ErasableData;
use papo_protocol::operation::{
    DeleteChannel, DeleteMessage, DeleteMessages, EditMessage, Join, TransferChannel,
};

use super::*;

fn deletion(target: Index) -> DeleteMessage {
    DeleteMessage { channel: Some(name("geral").into()), ..DeleteMessage::new(target) }
}

fn panic_after_deleting_a_channel(state: &mut ChatState, entry: &Entry) -> ApplyResult {
    let result = state.apply(entry);
    assert!(!matches!(entry.payload.operation(), Some(Operation::DeleteChannel(_))), "this is the bug");
    result
}

#[test]
fn an_entry_that_panics_leaves_no_trace_and_later_deletions_hold() {
    let mut story = Story::new();
    story.act(CreateChannel { private: false, channel: name("sala").into() });
    story.act(SendToChannel::new(name("sala").into(), "antes".into()));
    let mistake = story.say("engano");
    story.act(DeleteChannel { channel: name("sala").into() });
    story.say("depois");
    let end = story.act(deletion(mistake));
    let disk = story.disk();
    let plan = Plan { apply: panic_after_deleting_a_channel, ..plan(disk.path()) };
    let (backup, report) = try_rescue(plan, PATIENCE).expect("a backup");
    assert_eq!(["antes", "engano", "depois"].map(|text| backup.contains(text)), [true, false, false]);
    assert!(!report.is_complete() && report.to_string().contains("#sala was deleted"), "{report}");
    assert_eq!((report.last, report.last_on_disk, report.cause), (mistake, end, Some(Cause::Panic)));
}

#[test]
fn a_later_deletion_that_panics_is_named() {
    let mut story = Story::new();
    let stop = story.say("oi");
    story.act(DeleteChannel { channel: name("geral").into() });
    let disk = story.disk();
    let plan =
        Plan { stop: Some((stop, Cause::Asked)), apply: panic_after_deleting_a_channel, ..plan(disk.path()) };
    let (_, report) = try_rescue(plan, PATIENCE).expect("a backup");
    assert!(report.to_string().contains("#geral was deleted"), "{report}");
    assert_eq!((report.last, report.cause), (stop - 1, Some(Cause::Asked)));
}

#[test]
fn an_entry_that_never_ends_is_left_out() {
    let mut story = Story::new();
    let last = story.say("antes");
    story.act(deletion(last));
    let disk = story.disk();
    let apply = |state: &mut ChatState, entry: &Entry| {
        while let Some(Operation::DeleteMessage(_)) = entry.payload.operation() {
            std::thread::park();
        }
        state.apply(entry)
    };
    let (backup, report) =
        try_rescue(Plan { apply, ..plan(disk.path()) }, Duration::from_secs(2)).expect("a backup");
    assert!(backup.contains("antes"));
    assert_eq!((report.last, report.cause), (last, Some(Cause::Endless)));
}

#[test]
fn texts_that_the_disk_has_yet_to_erase_stay_out() {
    let mut story = Story::new();
    let deleted = story.say("engano 1");
    story.act(deletion(deleted));
    let edited = story.say("engano 2");
    story
        .act(EditMessage { channel: Some(name("geral").into()), ..EditMessage::new(edited, "certo".into()) });
    let (backup, report) = rescue(story.disk().path());
    assert!(backup.contains("certo") && !backup.contains("engano"), "{backup}");
    let doubt = format!("What follows entry {edited} is in the backup, but may not have been confirmed");
    assert!(report.is_complete() && report.to_string().contains(&doubt), "{report}");
}

#[test]
fn the_deletion_of_all_messages_of_a_person_is_finished() {
    let mut story = Story::new();
    for _ in 0..40 {
        story.say("engano");
    }
    let before = story.say("engano");
    story.append(None, Payload::Chat(DeleteMessages { user: name("ana").into() }.into()));
    story.say("depois");
    let disk = story.disk();
    let (backup, report) = rescue(disk.path());
    assert!(backup.contains("depois") && !backup.contains("engano"), "{backup}");
    assert_eq!((report.is_complete(), report.deletions), (true, 41));

    spoil_checksum(disk.path(), before);
    assert!(!rescue(disk.path()).0.contains("engano"));
}

#[test]
fn a_channel_whose_deletion_is_lost_stays_out() {
    let mut story = Story::new();
    let creation = story.entries.last_mut().expect("there is one");
    creation.erase(ErasableData::ChannelName(creation.index));
    story.say("engano");
    let (backup, report) = rescue(story.disk().path());
    assert!(!backup.contains("engano"), "{backup}");
    assert_eq!(report.deletions, 1);
}

#[test]
fn a_later_deletion_is_only_named_if_its_author_may_have_lost_the_right() {
    let mut story = Story::new();
    story.say("fica");
    let channel = || name("geral").into();
    story.append(Some(&name("bia")), Payload::Chat(Login::default().into()));
    story.append(Some(&name("bia")), Payload::Chat(Join { channel: channel() }.into()));
    let stop = story.act(TransferChannel { channel: channel(), user: name("bia").into() });
    let transfer = story.entries.last().expect("there is one").clone();
    let Payload::Chat(Operation::TransferChannel(TransferChannel { channel, .. })) = transfer.payload.clone()
    else {
        panic!("it is the transfer");
    };
    let payload = Payload::Chat(DeleteChannel { channel }.into());
    story.entries.push(Entry { index: stop + 1, lamport: transfer.lamport.tick(), payload, ..transfer });
    let disk = story.disk();
    let plan = Plan { stop: Some((stop, Cause::Asked)), ..plan(disk.path()) };
    let (backup, report) = try_rescue(plan, PATIENCE).expect("a backup");
    assert!(backup.contains("fica") && report.to_string().contains("#geral was deleted"), "{report}");
}
