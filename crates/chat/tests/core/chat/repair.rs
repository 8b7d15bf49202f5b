//! What three repairers decide about the copies of a file.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_chat::repair::{
    Condition, Context, Finding, Input, Job, MOST_REPAIRS, Outcome, Output, Repairer, Task,
};
use papo_chat::{ChunkId, files};
use papo_fuzz::MemoryChat;
use papo_protocol::FileUpkeep;
use papo_protocol::clock::Instant;
use papo_protocol::log::{Blob, Payload};
use papo_protocol::operation::{StartUpload, UploadChunk};

use super::team;

const ALL: [usize; 3] = [0, 1, 2];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Missing,
    Damaged,
    /// As a bucket that is down.
    Unreachable,
}

struct Three {
    chat: MemoryChat,
    now: Instant,
    repairers: [Repairer; 3],
    faults: BTreeMap<(usize, ChunkId), Fault>,
    silent: Option<usize>,
    read: BTreeSet<ChunkId>,
    stores: u32,
    /// The last one at the first servidor.
    outcome: Option<Outcome>,
}

impl Three {
    fn new() -> Self {
        Self {
            chat: team(),
            now: Instant::ZERO,
            repairers: Default::default(),
            faults: BTreeMap::new(),
            silent: None,
            read: BTreeSet::new(),
            stores: 0,
            outcome: None,
        }
    }

    fn upload(&mut self, in_bucket: bool) -> ChunkId {
        let start = StartUpload { in_bucket, ..StartUpload::new("a", Some(1)) };
        let started = self.chat.write("ana", true, start.into()).expect("there is room");
        let file = files::file_started_at(&self.chat.state, started);
        let entry =
            self.chat.write("ana", true, UploadChunk::new(file, 0, [7], true).into()).expect("it fits");
        ChunkId { file, entry }
    }

    fn harm(&mut self, servidores: &[usize], chunk: ChunkId, fault: Fault) {
        self.faults.extend(servidores.iter().map(|at| ((*at, chunk), fault)));
    }

    /// Passes an input, and everything that follows from it.
    fn tell(&mut self, at: usize, input: Input) {
        if self.silent == Some(at) {
            return;
        }
        let others: Vec<_> = ALL.iter().filter(|other| **other != at).map(usize::to_string).collect();
        let context =
            Context { now: self.now, chat: &self.chat.state, others: &others, coordinates: at == 0 };
        self.repairers[at].handle(&context, input);
        while let Some(output) = self.repairers[at].poll_output() {
            match output {
                Output::Send { to, message } => {
                    self.tell(
                        to.parse().expect("a number"),
                        Input::Received { from: at.to_string(), message },
                    );
                }
                Output::Run(job) => {
                    let finding = self.run(at, &job);
                    self.tell(at, Input::Done(job, finding));
                }
                Output::Settled(_, outcome) if at == 0 => self.outcome = Some(outcome),
                Output::Settled(..) | Output::Notice(..) => {}
            }
        }
    }

    fn run(&mut self, at: usize, job: &Job) -> Finding {
        match (&job.task, self.faults.get(&(at, job.chunk))) {
            (Task::Store(bytes), _) => {
                self.stores += 1;
                self.faults.remove(&(at, job.chunk));
                Finding::Good(bytes.clone())
            }
            (_, Some(Fault::Unreachable)) => Finding::Unknown,
            (Task::Look, None | Some(Fault::Damaged)) => Finding::Present,
            (_, Some(_)) => Finding::Bad,
            (Task::Read, None) => {
                self.read.insert(job.chunk);
                Finding::Good(Blob([7].into()))
            }
        }
    }

    fn wait(&mut self, seconds: u64) {
        for _ in 0..2 * seconds {
            self.now = self.now + Duration::from_millis(500);
            for at in ALL {
                self.tell(at, Input::Tick);
            }
        }
    }

    fn download(&mut self, chunk: ChunkId) -> Option<Outcome> {
        self.outcome = None;
        self.tell(0, Input::Needed(chunk));
        self.outcome.take()
    }

    fn conditions(&self, chunk: ChunkId) -> [Option<Condition>; 3] {
        self.repairers.each_ref().map(|repairer| repairer.condition(chunk.file))
    }
}

#[test]
fn damage_that_one_download_meets_is_repaired_everywhere_at_once() {
    let mut three = Three::new();
    let chunk = three.upload(false);
    three.harm(&[0, 1], chunk, Fault::Damaged);
    assert_eq!(three.download(chunk), Some(Outcome::Whole(Blob([7].into()))));
    assert_eq!((three.faults.len(), three.conditions(chunk)), (0, [None; 3]));
}

#[test]
fn the_background_finds_what_is_missing_sooner_than_what_is_damaged() {
    let mut three = Three::new();
    let [missing, damaged] = [three.upload(false), three.upload(false)];
    three.wait(1);
    three.harm(&[1], missing, Fault::Missing);
    three.harm(&[2], damaged, Fault::Damaged);
    three.wait(11);
    assert_eq!(three.faults.values().collect::<Vec<_>>(), [&Fault::Damaged]);
    three.wait(60);
    assert_eq!(three.faults.len(), 0);
}

#[test]
fn a_file_is_lost_only_when_all_have_answered_and_until_a_copy_is_back() {
    let mut three = Three::new();
    let chunk = three.upload(false);
    three.harm(&ALL, chunk, Fault::Missing);
    three.silent = Some(2);
    three.wait(60);
    assert_eq!(three.conditions(chunk)[..2], [Some(Condition::Unmended); 2]);
    for silent in [None, Some(2), None] {
        three.silent = silent;
        three.wait(30);
        assert_eq!(three.conditions(chunk), [Some(Condition::Lost); 3]);
    }
    assert_eq!(three.download(chunk), Some(Outcome::Lost));
    three.faults.remove(&(2, chunk));
    three.wait(16);
    assert_eq!((three.faults.len(), three.conditions(chunk)), (0, [None; 3]));
}

#[test]
fn a_copy_that_keeps_vanishing_is_given_up_until_a_check_on_demand() {
    let mut three = Three::new();
    let chunk = three.upload(false);
    for _ in 0..10 {
        three.harm(&[0], chunk, Fault::Missing);
        three.wait(20);
    }
    assert_eq!(
        (three.stores, three.conditions(chunk)),
        (MOST_REPAIRS, [Some(Condition::GivenUp), None, None])
    );
    assert_eq!(three.download(chunk), Some(Outcome::Elsewhere));
    three.tell(0, Input::CheckAll { bucket: false });
    let check = three.repairers[0].check_progress().expect("it has begun");
    assert_eq!((check.is_finished, check.done, check.mended_files, three.faults.len()), (true, 1, 1, 0));
}

#[test]
fn a_deleted_file_is_forgotten_and_never_fetched() {
    let mut three = Three::new();
    let chunk = three.upload(false);
    three.harm(&ALL, chunk, Fault::Missing);
    assert_eq!(three.download(chunk), Some(Outcome::Lost));
    three
        .chat
        .append(None, false, None, Payload::Files(FileUpkeep::Delete(chunk.file)))
        .expect("it is never refused");
    three.faults.remove(&(2, chunk));
    three.download(chunk);
    three.wait(1);
    assert_eq!((three.stores, three.conditions(chunk)), (0, [None; 3]));
}

#[test]
fn servidores_that_restart_often_get_through_all_files_and_remember_the_damage() {
    let mut three = Three::new();
    let chunks: BTreeSet<_> = (0..24).map(|_| three.upload(false)).collect();
    let first = *chunks.first().expect("there are some");
    three.harm(&ALL, first, Fault::Damaged);
    for read in [7, 15, 23] {
        three.repairers =
            three.repairers.each_ref().map(|repairer| Repairer::new(three.now, repairer.bookmark()));
        three.wait(1);
        assert_eq!((three.read.len(), three.conditions(first)), (read, [Some(Condition::Lost); 3]));
    }
}

#[test]
fn a_chunk_without_bytes_is_in_doubt_before_it_is_applied() {
    let mut three = Three::new();
    let applied = three.upload(false);
    let next = ChunkId { entry: applied.entry + 1, ..applied };
    three.tell(0, Input::Suspect(next));
    three.wait(30);
    assert!(three.repairers[0].is_in_doubt(next.file));
    // Another entry is committed at its index.
    three.upload(false);
    three.wait(1);
    assert!(!three.repairers[0].is_in_doubt(next.file));
}

#[test]
fn an_object_is_lost_only_if_the_bucket_works_and_nobody_finds_it() {
    let mut three = Three::new();
    let chunk = three.upload(true);
    three.harm(&[0, 1], chunk, Fault::Missing);
    assert_eq!((three.download(chunk), three.stores), (Some(Outcome::Elsewhere), 0));
    three.harm(&ALL, chunk, Fault::Unreachable);
    assert_eq!(three.download(chunk), Some(Outcome::Elsewhere));
    let unasked = three.upload(true);
    three.harm(&ALL, unasked, Fault::Missing);
    three.silent = Some(2);
    three.wait(60);
    assert_eq!(three.conditions(unasked)[..2], [Some(Condition::Lost); 2]);
}
