//! Whatever happens to the storage, a good status means that a restore succeeds. `PAPO_SEEDS` tries more seeds, and `PAPO_SEED` one.

use std::time::Duration;

use fastrand::Rng;
use papo_archive::{Error, Job, JobResult, Turn};
use papo_fuzz::MemoryChat;
use papo_protocol::clock::WallTime;
use serde_json::json;

use crate::harness::{DAY, Objects, SECOND, START, World, team};
use crate::kills::assert_recovers;

const TIME_TO_LIST: Duration = Duration::from_mins(5);
const VERIFY_EVERY: Duration = Duration::from_mins(12);

struct Story {
    world: World,
    random: Rng,
    /// Whether objects get lost or changed too. Otherwise the stored archive must be restorable at all times.
    is_destructive: bool,
    /// Jobs start late and end late, as with slow storage.
    waiting: Vec<Job>,
    done: Vec<JobResult>,
    snapshots: Vec<Objects>,
    doomed: Vec<u64>,
    /// Until then, the status may be good although the archive is not.
    excused_until: WallTime,
    /// The objects that were last found restorable.
    checked: Objects,
    restores: usize,
}

impl Story {
    fn begin(seed: u64) -> Self {
        let chat =
            if seed.is_multiple_of(3) { MemoryChat::of_version(3, START) } else { MemoryChat::new(START) };
        let mut world = World::with(team(chat), Objects::new());
        world.policy.verify_every = VERIFY_EVERY;
        world.policy.erase_after = if seed % 4 < 2 { Duration::from_mins(10) } else { 30 * DAY };
        world.settle();
        world.place.lock().steps.clear();
        world.knows_place = true;
        Self {
            snapshots: vec![world.objects()],
            world,
            random: Rng::with_seed(seed),
            is_destructive: seed % 2 == 1,
            waiting: Vec::new(),
            done: Vec::new(),
            doomed: Vec::new(),
            excused_until: START,
            checked: Objects::new(),
            restores: 0,
        }
    }

    fn write(&mut self) {
        match self.random.u8(..6) {
            0 => self.doomed.push(self.world.say("segredo")),
            1 => self.doomed.push(self.world.send_file(&b"segredo".repeat(2000))),
            2 => _ = self.world.send_file(b"fica"),
            3 => self.delete_secrets(),
            _ => _ = self.world.say("oi"),
        }
    }

    fn delete_secrets(&mut self) {
        for target in self.doomed.drain(..) {
            self.world.chat.must("ana", "delete", json!({ "target": target }));
        }
    }

    fn kill_archiver(&mut self) {
        self.world.archiver = None;
        self.waiting.clear();
        self.done.clear();
    }

    fn heal(&self) {
        let mut place = self.world.place.lock();
        place.is_away = false;
        place.quota = None;
        place.refused = None;
        place.faults = None;
    }

    fn strike(&mut self) {
        let random = &mut self.random;
        let mut place = self.world.place.lock();
        let (name, object) = random.choice(place.objects.clone()).unwrap_or_default();
        let kind = random.u8(..if self.is_destructive && object.len() > 9 { 11 } else { 7 });
        println!("fault {kind}, {name}");
        let mut time_to_notice = TIME_TO_LIST;
        match kind {
            0 => place.is_away = true,
            1 => place.refused = Some(String::new()),
            2 => place.quota = Some(place.size() + random.usize(..10_000)),
            3 => place.faults = Some(random.fork()),
            4 => {
                let method = random.choice(["put", "get", "remove", "list"]).unwrap();
                let prefix = random.choice([&name, "head", "log", "files"]).unwrap();
                place.refused = Some(format!("{method} {prefix}"));
                time_to_notice += VERIFY_EVERY * u32::from(method == "get");
            }
            5 | 6 => {
                let age = random.usize(..if kind == 5 { 3 } else { 60 });
                place.objects = self.snapshots[self.snapshots.len().saturating_sub(age + 1)].clone();
                // An earlier state may have a changed object that was repaired since.
                time_to_notice += VERIFY_EVERY * u32::from(self.is_destructive);
            }
            7 => _ = place.objects.remove(&name),
            8 => place.objects.retain(|other, _| other[..3] != name[..3]),
            9 => _ = place.objects.insert(name, object[..object.len() - 9].into()),
            _ => {
                let mut changed = object.to_vec();
                changed[random.usize(..object.len())] ^= 1;
                place.objects.insert(name, changed.into());
                time_to_notice += VERIFY_EVERY;
            }
        }
        self.excused_until = self.excused_until.max(self.world.chat.time.plus(time_to_notice));
    }

    fn step(&mut self, time: Duration) {
        self.world.pass(time);
        let is_slow = time == SECOND;
        for result in self.done.extract_if(.., |_| !is_slow || self.random.bool()) {
            self.world.archiver.as_mut().unwrap().finish(result);
        }
        let turn = self.world.bare_turn();
        if let Some(error) = turn.as_ref().err().filter(|error| !error.is_passing()) {
            // Without a readable head or first piece, nothing tells whose archive this is. An operator must empty the place.
            assert!(
                self.is_destructive && matches!(error, Error::WrongKey | Error::Unreadable(_)),
                "{error}"
            );
            self.world.place.lock().objects.clear();
            return self.kill_archiver();
        }
        self.judge(&turn);
        self.waiting.extend(self.world.jobs());
        let started = self.waiting.extract_if(.., |_| !is_slow || self.random.bool());
        self.done.extend(started.map(|job| self.world.run(job)));
        self.snapshots.append(&mut self.world.place.lock().steps);
    }

    fn judge(&mut self, turn: &Result<Turn, Error>) {
        let world = &self.world;
        let complaint = world.complaint(turn);
        let second = world.chat.time.nanos_after(START) / 1_000_000_000;
        println!(
            "{second} s: {:?}, {complaint:?}, wrote {:?}",
            turn.as_ref().ok(),
            std::mem::take(&mut world.place.lock().written)
        );
        let is_good = complaint.is_none() && world.chat.time >= self.excused_until;
        if !is_good {
            self.checked.clear();
        } else if world.objects() != self.checked {
            self.checked = world.objects();
            // A restore waits out the requests that fail now and then.
            let faults = world.place.lock().faults.take();
            let report = world.check(None).expect("the status is good");
            world.place.lock().faults = faults;
            assert!(report.index >= world.archiver.as_ref().unwrap().index());
            if matches!(turn, Ok(Turn::Complete)) {
                assert_eq!(report.digest, world.chat.state.digest());
                assert!(report.lost_files.is_empty(), "{report:?}");
            }
            self.restores += 1;
        }
    }

    /// Only a chunk may be missing, which the storage has forgotten or a full place has erased ahead of its log.
    fn assert_log_is_undamaged(&self) {
        if let Err(error) = World::with(self.world.chat.clone(), self.world.objects()).check(None) {
            assert!(error.to_string().starts_with("files/"), "{error}");
        }
    }

    fn round(&mut self) {
        if self.random.u8(..4) > 0 {
            self.heal();
        }
        for _ in 0..self.random.u8(3..12) {
            match self.random.u8(..16) {
                0..3 => self.strike(),
                3 => self.kill_archiver(),
                _ => self.write(),
            }
            self.step(SECOND);
        }
        if !self.is_destructive {
            self.assert_log_is_undamaged();
        }
        if self.random.bool() {
            self.heal();
        }
        while self.world.chat.time < self.excused_until {
            self.step(20 * SECOND);
        }
    }
}

#[test]
fn whenever_the_status_is_good_a_restore_succeeds() {
    let number = |name| std::env::var(name).ok().map(|it| it.parse::<u64>().unwrap());
    let seeds = number("PAPO_SEED")
        .map_or(1..=number("PAPO_SEEDS").unwrap_or(papo_fuzz::seed_count(6)), |seed| seed..=seed);
    let mut restores = 0;
    for seed in seeds.clone() {
        println!("seed {seed}");
        let mut story = Story::begin(seed);
        (0..8).for_each(|_| story.round());
        story.heal();
        story.delete_secrets();
        (0..5).for_each(|_| story.step(20 * SECOND));
        for result in story.done {
            story.world.archiver.as_mut().unwrap().finish(result);
        }
        assert_recovers(&mut story.world);
        restores += story.restores;
    }
    assert!(restores > 4 * seeds.count(), "the status was seldom good: {restores}");
}
