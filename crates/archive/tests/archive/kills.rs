//! P15 holds wherever the archiver dies, and whichever request fails.

use papo_archive::{Plan, Turn};
use papo_chat::views::Tables;
use serde_json::json;

use crate::harness::{DAY, World};

/// Lets people do anything for long enough that pieces are merged and erased. `second` runs the archiver.
fn story(world: &mut World, seed: u64, mut second: impl FnMut(&mut World)) {
    let mut random = fastrand::Rng::with_seed(seed);
    let doomed = [world.say("segredo escrito"), world.send_file(b"segredo anexado")];
    world.send_file(b"um arquivo que fica");
    second(world);
    doomed.iter().for_each(|target| _ = world.chat.must("ana", "delete", json!({ "target": target })));
    for number in 0..12 {
        (0..random.u8(3..9)).for_each(|_| world.chat.act(&mut random));
        world.pass(DAY / 24 * (number % 4));
        if number == 8 {
            world.pass(31 * DAY);
        }
        second(world);
    }
}

/// Lets the archiver finish, and requires that nothing is missing, left over or unerased.
pub(crate) fn assert_recovers(world: &mut World) {
    world.pass(31 * DAY);
    world.settle();
    world.assert_whole();
    assert!(!world.plaintext().contains("segredo"));
    let mut next = 1;
    for name in world.names("log") {
        assert_eq!(name[4..16].parse(), Ok(next), "{:?}", world.names("log"));
        next = name[17..29].parse::<u64>().unwrap() + 1;
    }
}

#[test]
fn an_archiver_that_is_killed_at_any_step_loses_nothing_and_its_successor_goes_on() {
    for seed in 1..=std::env::var("PAPO_SEEDS").map_or(1, |seeds| seeds.parse().unwrap()) {
        let (mut world, mut kills, mut promised) = (World::new(), Vec::new(), 0);
        story(&mut world, seed, |world| {
            let turn = world.turn().unwrap();
            kills.extend(world.place.lock().steps.drain(..).map(|left| (left, promised)));
            if turn == Turn::Complete {
                promised = world.chat.state.last_applied();
            }
        });
        world.settle();
        kills.extend(world.place.lock().steps.drain(..).map(|left| (left, promised)));
        assert!(kills.len() > 36 && world.names("log").len() < 8, "nothing was merged");
        for (step, (left, promised)) in kills.into_iter().enumerate() {
            println!("seed {seed}, step {step}");
            let mut after = World::with(world.chat.clone(), left);
            if promised > 0 {
                let report = after.check(None).unwrap();
                assert!(report.index >= promised && report.damage.is_empty(), "{report:?}");
            }
            assert_recovers(&mut after);
        }
    }
}

#[test]
fn requests_may_fail_before_or_after_they_take_effect() {
    for seed in 1..=4 {
        let mut world = World::new();
        world.place.lock().faults = Some(fastrand::Rng::with_seed(seed));
        story(&mut world, seed, |world| assert!(world.turn().err().is_none_or(|error| error.is_passing())));
        world.place.lock().faults = None;
        assert_recovers(&mut world);
        let mut entries = world.restore(Plan::default()).unwrap().1;
        // The restore's own entries erase the commands that were waiting for bots.
        for own in entries.split_off(world.chat.state.last_applied() as usize) {
            let result = world.chat.state.apply(&own);
            world.chat.tables.push(own, &result);
        }
        for entry in entries {
            assert_eq!(world.chat.tables.entry(entry.index), Some(entry), "seed {seed}");
        }
    }
}

#[test]
fn messages_do_not_wait_for_a_file_and_each_chunk_is_copied_once() {
    let mut world = World::new();
    world.has_files = false;
    world.send_file(b"atrasado");
    let last = world.say("depois");
    assert!(world.go_on(1).unwrap().contains("its bucket is down"));
    let report = world.check(None).unwrap();
    assert!(
        report.index == last && report.lost_files.iter().any(|it| it.contains("notas.txt")),
        "{report:?}"
    );

    world.has_files = true;
    for _ in 0..2 {
        world.archiver = None;
        world.settle();
    }
    world.assert_whole();
    assert_eq!(world.place.lock().written.iter().filter(|name| name.starts_with("files")).count(), 1);
}

#[test]
fn a_restore_reads_on_while_its_pieces_are_merged() {
    let mut world = World::new();
    for _ in 0..5 {
        (0..4).for_each(|_| _ = world.send_file(b"oi"));
        world.settle();
    }
    let (archive, last, pieces) =
        (world.archive.clone(), world.chat.state.last_applied(), world.names("log"));
    let mut merge = |_, _| {
        while world.names("log").contains(&pieces[4]) {
            world.say("mais");
            world.pass(DAY / 24);
            world.turn().unwrap();
        }
    };
    assert_eq!(papo_archive::check(&archive, Plan::default(), &mut merge).unwrap().index, last);
}
