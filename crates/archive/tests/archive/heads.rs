//! The head is written rarely, and a restore finds the pieces that it does not name.

use std::time::Duration;

use papo_archive::{Error, Plan};

use crate::harness::World;

fn heads(world: &World) -> usize {
    world.place.lock().written.iter().filter(|name| *name == "head.age").count()
}

fn talk(world: &mut World, seconds: usize) {
    for _ in 0..seconds {
        world.say("mais");
        world.turn().unwrap();
    }
}

fn without(world: &World, name: &str) -> World {
    let mut left = world.objects();
    left.remove(name).unwrap();
    World::with(world.chat.clone(), left)
}

#[test]
fn a_busy_chat_and_one_with_pauses_write_a_head_in_five_minutes() {
    let mut world = World::new();
    talk(&mut world, 60);
    assert_eq!(heads(&world), 1);
    world.assert_whole();
    for _ in 0..60 {
        world.say("de vez em quando");
        world.go_on(30);
    }
    assert_eq!(heads(&world), 1 + 4 + 6, "the first, the burst, and half an hour");
}

#[test]
fn a_lost_newest_piece_is_noticed_after_a_pause_and_after_a_stop() {
    let endings: [fn(&mut World); 2] =
        [|world| _ = world.go_on(3), |world| world.archiver.as_mut().unwrap().flush().unwrap()];
    for end in endings {
        let mut world = World::new();
        talk(&mut world, 4);
        end(&mut world);
        let newest = world.names("log").pop().unwrap();
        assert!(without(&world, &newest).check(None).unwrap_err().to_string().starts_with(&newest));
    }
}

#[test]
fn a_gap_or_a_cut_piece_after_the_head_needs_partial_and_is_repaired() {
    let mut whole = World::new();
    talk(&mut whole, 4);
    let pieces = whole.names("log");
    for (position, is_cut) in [(1, false), (2, false), (2, true), (3, true)] {
        let name = &pieces[position];
        let mut world = without(&whole, name);
        if is_cut {
            world.place.lock().objects.insert(name.clone(), whole.objects()[name][..99].into());
        }
        let error = world.check(None).unwrap_err();
        assert!(
            matches!(error, Error::Incomplete { .. }) && error.to_string().starts_with(&name[..30]),
            "{error}"
        );
        let (report, _) = world.restore(Plan { until: None, is_partial: true }).unwrap();
        assert_eq!(Ok(report.index + 1), name[4..16].parse());
        assert_eq!(world.go_on(5), None);
        world.assert_whole();
    }
}

#[test]
fn a_copy_with_an_old_head_is_restored_to_its_end_and_can_be_continued() {
    let mut world = World::new();
    talk(&mut world, 3);
    let old_head = world.objects()["head.age"].clone();
    world.send_file(b"depois da copia");
    talk(&mut world, 12);
    world.settle();
    world.place.lock().objects.insert("head.age".to_owned(), old_head);
    let mut copy = World::with(world.chat.clone(), world.objects());
    copy.assert_whole();
    talk(&mut copy, 2);
    copy.settle();
    copy.assert_whole();
}

#[test]
fn what_a_copy_has_listed_is_still_there_ten_minutes_later() {
    let mut world = World::new();
    talk(&mut world, 7);
    let listed = world.names("log");
    talk(&mut world, 2);
    world.pass(Duration::from_mins(10));
    world.go_on(10);
    assert!(listed.iter().all(|name| world.objects().contains_key(name)));
    world.settle();
    assert!(!listed.iter().any(|name| world.objects().contains_key(name)));
}

#[test]
fn damaged_pieces_beyond_the_chat_are_removed_before_the_status_is_good() {
    for is_running in [false, true] {
        let mut world = World::new();
        world.settle();
        world.archiver.take_if(|_| !is_running);
        let stray = "log/000000000100-000000000101-0123456789abcdef.age";
        world.place.lock().objects.insert(stray.to_owned(), [0; 9].into());
        world.place.lock().refused = Some("remove".to_owned());
        assert!(world.go_on(200).is_some() && world.check(None).is_err());
        world.place.lock().refused = None;
        assert_eq!(world.go_on(60), None);
        world.assert_whole();
    }
}
