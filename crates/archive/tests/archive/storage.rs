//! Storage that vanishes, comes back older, is full, slow, or refuses an object.

use std::fs;
use std::sync::Arc;
use std::time::{Duration, Instant};

use papo_archive::{Archive, Folder, Key, Turn};
use serde_json::json;

use crate::harness::{DAY, KEY, SECOND, World};

fn delete(world: &mut World, target: u64) {
    world.chat.must("ana", "delete", json!({ "target": target }));
}

#[test]
fn nothing_is_written_under_a_bare_mount_point_until_the_place_is_retired() {
    let home = tempfile::tempdir().unwrap();
    let mount = home.path().join("mnt");
    let disk = home.path().join("disk");
    let mut world = World::new();
    world.archive = Archive::new(Arc::new(Folder(mount.clone())), Key::parse(KEY.as_bytes()).unwrap());
    assert_eq!(world.go_on(2), None);
    for is_restarted in [false, true] {
        fs::rename(&mount, &disk).unwrap();
        fs::create_dir(&mount).unwrap();
        world.knows_place = is_restarted;
        world.archiver.take_if(|_| is_restarted);
        world.send_file(b"sem disco");
        assert!(world.go_on(5).unwrap().contains("Mount its disk"));
        fs::rename(&disk, &mount).expect("the mount point is empty");
        assert_eq!(world.go_on(5), None);
        world.assert_whole();
    }
    fs::remove_dir_all(&mount).unwrap();
    assert!(world.go_on(300).is_some(), "an idle chat notices it too");
    world.knows_place = false;
    assert_eq!(world.go_on(5), None);
    world.assert_whole();
}

#[test]
fn storage_that_comes_back_older_never_gets_a_gap() {
    for (is_head_older, is_restarted) in [(false, false), (true, false), (true, true)] {
        let mut world = World::new();
        world.turn().unwrap();
        let older = world.objects();
        world.archiver.take_if(|_| is_restarted);
        world.send_file(b"esquecido");
        world.go_on(if is_head_older { 10 } else { 1 });
        world.place.lock().objects = older;
        world.place.lock().steps.clear();
        world.say("depois");
        assert_eq!(world.go_on(5), None);
        world.assert_whole();
        for left in &world.place.lock().steps {
            World::with(world.chat.clone(), left.clone()).check(None).unwrap();
        }
    }
}

#[test]
fn a_full_place_erases_a_file_even_if_it_has_no_room_for_the_deletion() {
    for (is_deletion_archived, is_restarted) in [(true, false), (false, false), (false, true)] {
        let mut world = World::new();
        let large = world.send_file(&[7; 100_000]);
        world.settle();
        delete(&mut world, large);
        world.go_on(if is_deletion_archived { 10 } else { 0 });
        let size = world.place.lock().size();
        world.place.lock().quota = Some(size);
        world.send_file(&[8; 20_000]);
        world.pass(29 * DAY);
        assert!(world.go_on(20).unwrap().contains("no room"));
        assert_eq!(world.place.lock().size(), size, "nothing is erased early");
        world.pass(2 * DAY);
        world.archiver.take_if(|_| is_restarted);
        assert_eq!(world.go_on(30), None);
        world.settle();
        world.assert_whole();
    }
}

#[test]
fn a_refused_file_holds_up_no_message_no_other_file_and_no_erasure() {
    for method in ["put", "get", "remove"] {
        let mut world = World::new();
        let doomed = [world.send_file(b"recusado"), world.send_file(b"segredo"), world.say("segredo")];
        let mut twin = World::with(world.chat.clone(), world.objects());
        twin.go_on(2);
        world.place.lock().refused = Some(format!("{method} {}", twin.names("files")[0]));
        world.go_on(10);
        for target in &doomed[usize::from(method != "remove")..] {
            delete(&mut world, *target);
        }
        world.send_file(b"outro arquivo");
        for pause in [31 * DAY, DAY / 24] {
            world.go_on(10);
            world.pass(pause);
        }
        assert!(world.go_on(10).unwrap().contains("access denied"), "{method}");
        let all = world.plaintext();
        assert!(all.contains("outro arquivo") && !all.contains("segredo"), "{method}");
        assert_eq!(world.archiver.as_ref().unwrap().entries_behind(), 0);
        world.place.lock().refused = None;
        world.settle();
        world.assert_whole();
    }
}

#[test]
fn messages_go_on_while_a_file_hangs() {
    let mut world = World::new();
    world.settle();
    world.send_file(b"lento");
    world.bare_turn().unwrap();
    assert_eq!(world.jobs().len(), 1, "this job never ends");
    for second in 1..4 {
        let last = world.send_file(b"mais um");
        assert_eq!(world.turn().unwrap(), Turn::Copying(SECOND * second));
        assert_eq!(world.check(None).unwrap().index, last);
    }
}

#[test]
fn a_file_that_is_fetched_late_shows_how_far_behind_the_archive_is() {
    let mut world = World::new();
    world.settle();
    world.send_file(b"antigo");
    world.pass(SECOND * 40);
    assert_eq!(world.bare_turn().unwrap(), Turn::Copying(SECOND * 40));
    assert_eq!(world.jobs().len(), 1, "this job never ends");
    assert_eq!(world.turn().unwrap(), Turn::Copying(SECOND * 41));
}

#[test]
fn a_new_archiver_does_not_take_an_old_file_for_a_new_one() {
    let mut world = World::new();
    world.settle();
    world.archiver = None;
    world.send_file(b"antigo");
    world.pass(SECOND * 40);
    assert!(matches!(world.bare_turn().unwrap(), Turn::Copying(behind) if behind >= SECOND * 40));
}

#[test]
fn a_slow_verification_gives_way_to_erasing_and_continues_where_it_was() {
    let mut world = World::new();
    for _ in 0..3 {
        world.send_file(b"fica");
    }
    let doomed = world.say("segredo");
    world.settle();
    delete(&mut world, doomed);
    world.go_on(1);
    world.archiver = None;
    world.policy.erase_after = Duration::ZERO;
    world.place.lock().read_chunks.clear();
    world.place.lock().slower_than = Some(Instant::now());
    world.bare_turn().unwrap();
    for job in world.jobs() {
        let result = world.run(job);
        world.archiver.as_mut().unwrap().finish(result);
    }
    assert_eq!(world.place.lock().read_chunks.len(), 1);
    assert_eq!(world.archiver.as_ref().unwrap().verified(), None);

    world.place.lock().written.clear();
    world.bare_turn().unwrap();
    assert!(world.place.lock().written.iter().any(|name| name.starts_with("log/")), "nothing is erased");
    world.settle();
    let read = world.place.lock().read_chunks.clone();
    assert_eq!(read, world.names("files/"));
    assert!(!world.plaintext().contains("segredo"));
}

#[test]
fn a_verification_during_an_outage_costs_no_deleted_text_or_file() {
    let mut world = World::new();
    let doomed = [world.say("texto guardado"), world.send_file(b"arquivo guardado")];
    world.settle();
    doomed.into_iter().for_each(|target| delete(&mut world, target));
    world.settle();
    for folder in ["log", "files"] {
        world.pass(DAY);
        world.bare_turn().unwrap();
        let whole = world.objects();
        world.place.lock().objects.retain(|name, _| !name.starts_with(folder));
        for job in world.jobs() {
            let result = world.run(job);
            world.archiver.as_mut().unwrap().finish(result);
        }
        assert!(world.archiver.as_ref().unwrap().problem().is_some());
        world.place.lock().objects = whole;
        world.settle();
        let all = world.plaintext();
        assert!(all.contains("texto guardado") && all.contains("arquivo guardado"), "{folder}");
    }
}

#[test]
fn a_file_that_has_taken_the_last_room_gives_way_to_the_messages() {
    let mut world = World::new();
    world.settle();
    let last = world.send_file(&[7; 50_000]);
    let size = world.place.lock().size();
    world.place.lock().quota = Some(size + 52_500);
    world.go_on(3);
    assert!(world.check(None).unwrap().index < last && world.names("files").len() == 1);
    assert!(world.go_on(20).unwrap().contains("no room"));
    assert_eq!(world.check(None).unwrap().index, last);
    world.place.lock().quota = None;
    world.settle();
    world.assert_whole();
}

#[test]
fn replaced_pieces_outlast_a_short_refusal_and_make_room_in_a_full_place() {
    let mut world = World::new();
    for _ in 0..7 {
        world.say("oi");
        world.settle();
    }
    world.say("a oitava");
    world.turn().unwrap();
    let size = world.place.lock().size();
    world.place.lock().quota = Some(size - 4000);
    world.say("sem lugar");
    assert!(world.go_on(6).is_some() && world.names("log").len() == 9);
    assert_eq!(world.go_on(20), None);
    world.assert_whole();
}

#[test]
fn refused_files_are_tried_one_at_a_time() {
    let mut world = World::new();
    world.place.lock().refused = Some("put files".to_owned());
    (0..15).for_each(|_| _ = world.send_file(b"recusado"));
    world.go_on(10);
    world.place.lock().requests = 0;
    world.go_on(50);
    assert!(world.place.lock().requests <= 30);
    world.place.lock().refused = None;
    assert_eq!(world.go_on(12), None);
}
