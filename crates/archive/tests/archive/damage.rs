use papo_archive::{Archive, Archiver, Error, Key, Plan};
use papo_chat::ChatState;
use papo_protocol::clock::timestamp;

use crate::harness::{DAY, POLICY, World};

/// Three pieces, a file in the second, and the head.
fn archived() -> World {
    let mut world = World::new();
    world.settle();
    world.send_file(&[7; 5000]);
    world.settle();
    world.say("por fim");
    world.settle();
    assert_eq!(world.objects().len(), 5);
    world
}

#[test]
fn each_kind_of_damage_is_named_with_a_time_that_can_be_restored_and_is_repaired() {
    let whole = archived();
    let (objects, pieces) = (whole.objects(), whole.names("log"));
    for (name, object) in &objects {
        let flipped = |at: usize| [&object[..at], &[object[at] ^ 1], &object[at + 1..]].concat();
        let another = objects.iter().find(|(other, _)| *other != name).unwrap().1.to_vec();
        let changed =
            [object[..object.len() / 2].to_vec(), flipped(object.len() - 20), flipped(100), another];
        for (kind, bytes) in [None].into_iter().chain(changed.map(Some)).enumerate() {
            println!("{name}, damage {kind}");
            let mut left = objects.clone();
            left.remove(name);
            left.extend(bytes.map(|bytes| (name.clone(), bytes.into())));
            let mut world = World::with(whole.chat.clone(), left);
            let message = world.check(None).unwrap_err().to_string();
            assert!(message.starts_with(name), "{message}");
            let until = message.split_once("--until ").and_then(|(_, rest)| timestamp::parse(&rest[..27]));
            assert_eq!(until.is_none(), *name == pieces[0], "{message}");
            if until.is_some() {
                let first_lost = if name.starts_with("files") { &pieces[1] } else { name };
                let expected = first_lost
                    .get(4..16)
                    .map_or(whole.chat.state.last_applied(), |it| it.parse::<u64>().unwrap() - 1);
                assert_eq!(world.check(until).unwrap().index, expected);
            }
            world.settle();
            world.assert_whole();
        }
    }
}

#[test]
fn a_partial_restore_has_the_messages_after_a_lost_file_and_names_it() {
    let world = archived();
    world.place.lock().objects.retain(|name, _| !name.starts_with("files"));
    assert!(matches!(world.restore(Plan::default()), Err(Error::Incomplete { .. })));
    let (report, entries) = world.restore(Plan { until: None, is_partial: true }).unwrap();
    assert_eq!((report.digest, report.lost_files.len()), (world.chat.state.digest(), 1));
    let mut chat = ChatState::new();
    entries.iter().for_each(|entry| drop(chat.apply(entry)));
    assert_eq!((world.chat.state.files.file_usage().files, chat.files.file_usage().files), (1, 1));
    assert!(entries.iter().any(papo_protocol::log::Entry::lacks_bytes));
}

#[test]
fn a_place_that_is_emptied_under_the_archiver_is_filled_again() {
    let mut world = archived();
    world.place.lock().objects.clear();
    assert!(matches!(world.check(None), Err(Error::Empty)));
    world.say("depois");
    world.settle();
    world.assert_whole();
}

#[test]
fn files_beyond_what_one_verification_reads_are_read_within_thirty() {
    let mut world = archived();
    world.policy.verify_bytes = 1;
    world.archiver = None;
    let name = world.names("files").remove(0);
    let mut repairs = 0;
    for _ in 0..30 {
        let mut flipped = world.objects()[&name].to_vec();
        flipped[3000..3010].fill(0);
        world.place.lock().objects.insert(name.clone(), flipped.into());
        world.go_on(5);
        repairs += world.archiver.as_mut().unwrap().take_repairs();
        world.pass(DAY);
    }
    assert_eq!(repairs, 1);
}

#[test]
fn a_wrong_key_neither_reads_nor_writes() {
    let mut world = archived();
    world.archive = Archive::new(world.place.clone(), Key::parse(Key::generate().as_bytes()).unwrap());
    for _ in 0..2 {
        assert!(matches!(world.check(None), Err(Error::WrongKey)));
        assert!(matches!(Archiver::open(world.archive.clone(), POLICY), Err(Error::WrongKey)));
        world.place.lock().objects.remove("head.age");
    }
}

#[test]
fn a_text_that_the_chat_has_lost_stays_in_the_archive() {
    let mut world = World::new();
    let lost = world.say("a última cópia");
    world.go_on(1);
    let first = world.names("log").remove(0);
    let first_bytes = world.objects()[&first].clone();
    world.chat.tables.log[lost as usize - 1].erase_text();
    for _ in 0..2 * papo_archive::PARALLEL {
        world.say("mais");
        world.go_on(1);
    }
    world.pass(31 * DAY);
    world.settle();
    assert!(world.plaintext().contains("a última cópia") && !world.objects().contains_key(&first));

    // The merged piece is lost, and only the first of its parts is still there.
    let merged = world.names("log").remove(0);
    world.place.lock().objects.remove(&merged);
    world.place.lock().objects.insert(first, first_bytes);
    world.archiver = None;
    world.settle();
    world.assert_whole();
    assert!(world.plaintext().contains("a última cópia"));
}
