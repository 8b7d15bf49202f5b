use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use papo_archive::{
    Archive, Archiver, ChunkRef, Error, Job, JobResult, Key, Place, Plan, Policy, Report, Source, Target,
    Turn,
};
use papo_chat::views::Tables;
use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Blob, Entry, Index};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::wire::archive::{LogPage, encode_entry};
use papo_store::Store;
use serde_json::json;

pub(crate) const KEY: &str = include_str!("../../golden/test-key.txt");
pub(crate) const START: WallTime = WallTime::from_nanos(1_800_000_000_000_000_123);
pub(crate) const SECOND: Duration = Duration::from_secs(1);
pub(crate) const DAY: Duration = Duration::from_hours(24);
pub(crate) const POLICY: Policy = Policy {
    erase_after: Duration::from_hours(30 * 24),
    verify_every: DAY,
    list_every: Duration::from_mins(3),
    verify_bytes: u64::MAX,
};

pub(crate) type Objects = BTreeMap<String, Arc<[u8]>>;

#[derive(Default)]
pub(crate) struct Memory(Mutex<State>);

#[derive(Default)]
pub(crate) struct State {
    pub(crate) objects: Objects,
    /// The objects after each change, which is what an archiver that is killed there leaves.
    pub(crate) steps: Vec<Objects>,
    pub(crate) requests: usize,
    pub(crate) written: Vec<String>,
    pub(crate) read_chunks: Vec<String>,
    /// Makes reading the next chunk take longer than all that has happened since this time.
    pub(crate) slower_than: Option<Instant>,
    /// Makes some requests fail, before or after they take effect.
    pub(crate) faults: Option<fastrand::Rng>,
    /// The most bytes that fit.
    pub(crate) quota: Option<usize>,
    /// Requests that begin with this fail, as in `put files/`.
    pub(crate) refused: Option<String>,
    /// Whether it is a folder whose disk is not mounted.
    pub(crate) is_away: bool,
}

impl State {
    pub(crate) fn size(&self) -> usize {
        self.objects.values().map(|object| object.len()).sum()
    }
}

impl Memory {
    pub(crate) fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    fn request<T>(&self, request: &str, work: impl FnOnce(&mut State) -> T) -> io::Result<T> {
        let state = &mut *self.lock();
        state.requests += 1;
        if state.refused.as_ref().is_some_and(|it| request.starts_with(it)) {
            return Err(io::Error::new(io::ErrorKind::PermissionDenied, "access denied"));
        }
        if state.is_away {
            return Ok(work(&mut State { quota: Some(0), ..State::default() }));
        }
        let (luck, before) =
            (state.faults.as_mut().map_or(2, |random| random.u8(..16)), state.objects.clone());
        let result = (luck > 0).then(|| work(state));
        if state.objects != before {
            state.steps.push(state.objects.clone());
        }
        result.filter(|_| luck > 1).ok_or_else(|| io::Error::other("no answer"))
    }
}

impl Place for Memory {
    fn get(&self, name: &str) -> io::Result<Option<Vec<u8>>> {
        self.request(&format!("get {name}"), |state| {
            if name.starts_with("files/") {
                state.read_chunks.push(name.to_owned());
                std::thread::sleep(state.slower_than.take().map_or(Duration::ZERO, |time| time.elapsed()));
            }
            state.objects.get(name).map(|bytes| bytes.to_vec())
        })
    }

    fn put(&self, name: &str, bytes: Vec<u8>) -> io::Result<()> {
        self.request(&format!("put {name}"), |state| {
            if state.quota.is_some_and(|quota| state.size() + bytes.len() > quota) {
                return Err(io::Error::other("no room"));
            }
            state.written.push(name.to_owned());
            state.objects.insert(name.to_owned(), bytes.into());
            Ok(())
        })?
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        self.request(&format!("remove {name}"), |state| drop(state.objects.remove(name)))
    }

    fn list(&self, folder: &str, each: &mut dyn FnMut(String, u64)) -> io::Result<()> {
        let objects = self.request(&format!("list {folder}"), |state| state.objects.clone())?;
        objects
            .into_iter()
            .filter(|(name, _)| name.starts_with(folder))
            .for_each(|(name, it)| each(name, it.len() as u64));
        Ok(())
    }

    fn has_vanished(&self) -> bool {
        self.lock().is_away
    }

    fn create(&self) -> Result<(), Error> {
        assert!(!self.has_vanished(), "an archive is begun under the bare mount point");
        Ok(())
    }
}

impl Source for &World {
    fn uptime(&self) -> Duration {
        self.uptime
    }

    fn log(&mut self, from: Index) -> Result<LogPage, String> {
        let (state, mut bytes) = (&self.chat.state, Vec::new());
        for mut entry in
            (from..=state.last_applied()).take(7).filter_map(|index| self.chat.tables.entry(index))
        {
            entry.set_bytes(None);
            encode_entry(&entry, &mut bytes);
        }
        Ok(LogPage {
            entries: Blob(bytes.into()),
            applied: state.last_applied(),
            digest: state.digest(),
            is_current: true,
            history: state.cluster.history(),
            is_rehearsal: state.cluster.is_rehearsal(),
            time: self.chat.time,
            cluster_version: state.cluster.cluster_version(),
            is_known_place: self.knows_place,
            settled: Some(self.settled.unwrap_or(self.chat.time)),
        })
    }

    fn chunks(&mut self, chunks: &[ChunkRef]) -> Vec<Result<Option<Vec<u8>>, String>> {
        let bytes = |chunk: &ChunkRef| {
            let bytes = self.chat.tables.entry(chunk.index).unwrap().bytes().unwrap_or_default().to_vec();
            (!self.lost.contains(&bytes)).then_some(bytes)
        };
        chunks
            .iter()
            .map(|it| if self.has_files { Ok(bytes(it)) } else { Err("its bucket is down".to_owned()) })
            .collect()
    }
}

/// Five people, of whom Ana is an administrator, and the channel `geral`.
pub(crate) fn team(mut chat: MemoryChat) -> MemoryChat {
    USERS.iter().for_each(|user| chat.invite(user, *user == "ana"));
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat
}

pub(crate) struct World {
    pub(crate) chat: MemoryChat,
    pub(crate) has_files: bool,
    /// The chunks that the chat has lost.
    pub(crate) lost: Vec<Vec<u8>>,
    /// The time that the chat vouches for, while it doubts its clock.
    pub(crate) settled: Option<WallTime>,
    uptime: Duration,
    pub(crate) knows_place: bool,
    pub(crate) policy: Policy,
    pub(crate) place: Arc<Memory>,
    pub(crate) archive: Archive,
    pub(crate) archiver: Option<Archiver>,
}

impl World {
    pub(crate) fn new() -> Self {
        Self::with(team(MemoryChat::new(START)), Objects::new())
    }

    pub(crate) fn with(chat: MemoryChat, objects: Objects) -> Self {
        Self::at(chat, Arc::new(Memory(Mutex::new(State { objects, ..State::default() }))))
    }

    pub(crate) fn at(chat: MemoryChat, place: Arc<Memory>) -> Self {
        let archive = Archive::new(place.clone(), Key::parse(KEY.as_bytes()).unwrap());
        Self {
            chat,
            has_files: true,
            lost: Vec::new(),
            settled: None,
            uptime: Duration::ZERO,
            knows_place: false,
            policy: POLICY,
            place,
            archive,
            archiver: None,
        }
    }

    pub(crate) fn objects(&self) -> Objects {
        self.place.lock().objects.clone()
    }

    pub(crate) fn names(&self, folder: &str) -> Vec<String> {
        self.objects().into_keys().filter(|name| name.starts_with(folder)).collect()
    }

    pub(crate) fn say(&mut self, text: &str) -> Index {
        self.chat.must("ana", "publish", json!({"channel": "geral", "message": text}))
    }

    pub(crate) fn send_file(&mut self, bytes: &[u8]) -> Index {
        let file = self.chat.upload("ana", "notas.txt", bytes, true).unwrap();
        self.chat.must("ana", "publish", json!({"channel": "geral", "message": "anexo", "files": [file]}))
    }

    pub(crate) fn pass(&mut self, time: Duration) {
        self.chat.time = self.chat.time.plus(time);
        self.uptime += time;
    }

    /// A turn without its jobs.
    pub(crate) fn bare_turn(&mut self) -> Result<Turn, Error> {
        let mut archiver = match self.archiver.take() {
            Some(archiver) => archiver,
            None => Archiver::open(self.archive.clone(), self.policy)?,
        };
        let turn = archiver.turn(&mut &*self);
        self.archiver = Some(archiver);
        turn
    }

    pub(crate) fn jobs(&mut self) -> Vec<Job> {
        self.archiver.as_mut().map(Archiver::jobs).unwrap_or_default()
    }

    pub(crate) fn run(&self, job: Job) -> JobResult {
        job.run(&mut &*self)
    }

    /// A second of the archiver's life, in which a turn follows each job.
    pub(crate) fn turn(&mut self) -> Result<Turn, Error> {
        self.pass(SECOND);
        for _ in 0..100 {
            let turn = self.bare_turn();
            let jobs = self.jobs();
            if jobs.is_empty() || turn.as_ref().is_err_and(|error| !error.is_passing()) {
                return turn;
            }
            for job in jobs {
                let result = self.run(job);
                self.archiver.as_mut().unwrap().finish(result);
            }
        }
        panic!("the archiver never pauses");
    }

    /// What the archiver reports after a turn, unless that is good.
    pub(crate) fn complaint(&self, turn: &Result<Turn, Error>) -> Option<String> {
        match (turn, &self.archiver) {
            (Ok(_), Some(it)) => {
                it.problem().or(it.verified().is_none().then_some("not verified")).map(str::to_owned)
            }
            _ => turn.as_ref().err().map(ToString::to_string),
        }
    }

    /// Takes some turns, and returns the complaint after the last.
    #[track_caller]
    pub(crate) fn go_on(&mut self, seconds: usize) -> Option<String> {
        let mut complaint = None;
        for _ in 0..seconds {
            let turn = self.turn();
            assert!(turn.as_ref().err().is_none_or(Error::is_passing), "{turn:?}");
            complaint = self.complaint(&turn);
        }
        complaint
    }

    /// Takes turns until all is good, and nothing has changed for longer than replaced objects stay.
    #[track_caller]
    pub(crate) fn settle(&mut self) {
        for _ in 0..20 {
            let before = self.objects();
            self.go_on(5);
            self.pass(Duration::from_mins(15));
            if self.go_on(5).is_none() && self.objects() == before {
                let requests = self.place.lock().requests;
                assert_eq!(self.turn().unwrap(), Turn::Complete);
                assert_eq!(self.place.lock().requests, requests, "an idle turn sends requests");
                return;
            }
        }
        panic!("a chat without writes keeps the archiver busy: {:?}", self.go_on(1));
    }

    pub(crate) fn check(&self, until: Option<WallTime>) -> Result<Report, Error> {
        papo_archive::check(&self.archive, Plan { until, is_partial: false }, &mut |_, _| {})
    }

    /// The entries of the restored disk.
    pub(crate) fn restore(&self, plan: Plan) -> Result<(Report, Vec<Entry>), Error> {
        let dir = tempfile::tempdir().unwrap();
        let voters = [Voter { id: ServerId { name: "novo".to_owned(), disk: DiskId(7) }, rank: 1 }];
        let target = Target { dir: dir.path(), voters: &voters, bucket: None, now: self.chat.time };
        let report = papo_archive::restore(&self.archive, plan, &target, &mut |_, _| {})?;
        let entries = Store::open(dir.path()).unwrap().reader().unwrap().read(1, usize::MAX, usize::MAX);
        Ok((report, entries.unwrap()))
    }

    #[track_caller]
    pub(crate) fn assert_whole(&self) {
        let report = self.check(None).unwrap();
        assert_eq!((report.index, report.digest), (self.chat.state.last_applied(), self.chat.state.digest()));
        assert!(report.damage.is_empty() && report.lost_files.is_empty(), "{report:?}");
    }

    /// All that somebody with the key can read, with `age` alone.
    pub(crate) fn plaintext(&self) -> String {
        let identity: age::pq::Identity = KEY.lines().last().unwrap().parse().unwrap();
        let mut all = Vec::new();
        for (name, object) in self.objects() {
            let content = age::decrypt(&identity, &object).unwrap();
            if name.starts_with("files") {
                all.extend(content);
            } else {
                io::copy(&mut flate2::read::GzDecoder::new(&content[33..]), &mut all).unwrap();
            }
        }
        String::from_utf8_lossy(&all).into_owned()
    }
}
