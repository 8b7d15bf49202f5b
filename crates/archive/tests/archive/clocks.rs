//! The chat's clock jumps.

use serde_json::json;

use crate::harness::{DAY, World};

fn with_deleted_secrets() -> World {
    let mut world = World::new();
    let doomed = [world.say("texto secreto"), world.send_file(b"bytes secretos")];
    world.settle();
    for target in doomed {
        world.chat.must("ana", "delete", json!({ "target": target }));
    }
    world.settle();
    world
}

fn secrets(world: &World) -> usize {
    world.plaintext().matches("secreto").count()
}

#[test]
fn a_step_erases_nothing_until_the_chat_vouches_for_it() {
    let mut world = with_deleted_secrets();
    world.settled = Some(world.chat.time);
    world.chat.time = world.chat.time.plus(365 * DAY);
    for _ in 0..2 {
        world.say("no futuro");
        world.settle();
        world.assert_whole();
        assert_eq!(secrets(&world), 2);
        world.archiver = None;
    }
    world.settle();
    world.settled = None;
    world.settle();
    assert_eq!(secrets(&world), 0);
}

#[test]
fn a_deletion_while_a_step_is_doubted_stays_for_the_whole_time() {
    let mut world = World::new();
    let target = world.say("texto secreto");
    world.settle();
    let step = i64::try_from((40 * DAY).as_nanos()).unwrap();
    world.chat.read_clock(step);
    world.chat.must("ana", "delete", json!({ "target": target }));
    world.settle();

    world.chat.jump(step);
    world.settle();
    world.pass(29 * DAY);
    world.settle();
    assert_eq!(secrets(&world), 1);
    world.pass(2 * DAY);
    world.settle();
    assert_eq!(secrets(&world), 0);
}

#[test]
fn after_a_step_back_repairs_go_on_and_erasing_is_neither_early_nor_late() {
    let mut world = World::new();
    let target = world.say("texto secreto");
    world.send_file(b"fica");
    let right = world.chat.time;
    world.chat.time = right.plus(365 * DAY);
    world.settle();

    world.chat.time = right;
    world.chat.must("ana", "delete", json!({ "target": target }));
    world.place.lock().objects.retain(|name, _| !name.starts_with("files"));
    world.go_on(1);
    assert!(world.archiver.as_ref().unwrap().verified() <= Some(world.chat.time));
    world.settle();
    world.assert_whole();
    assert_eq!(secrets(&world), 1);
    world.pass(31 * DAY);
    world.settle();
    assert_eq!(secrets(&world), 0);
}
