//! A system with ten years of history.
//!
//! Only one disk is written. One servidor builds its views, snapshot and search index, and the others get copies.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};
use std::{fmt, fs, io};

use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::metric;
use papo_protocol::log::Index;
use papo_service::Failure;
use serde::Serialize;

use crate::fill::{self, History};
use crate::footprint::{self, Memory};
use crate::generator::Team;
use crate::{Bench, restart, system};

/// The servidor whose disk is copied.
pub(crate) const FIRST: &str = "servidor-1";
/// Enough servidores for the chat to work.
pub(crate) const MAJORITY: [&str; 2] = [FIRST, "servidor-2"];
/// The folder of the search index in a data directory.
const INDEX: &str = "search";
/// Raise this when the team changes, so that no kept history of another team is used.
const HISTORY_VERSION: u32 = 2;
/// How long a servidor may take to read or to index a million entries.
const PER_MILLION: Duration = Duration::from_secs(300);

/// A system whose servidores are stopped at first.
pub(crate) struct OldChat {
    pub(crate) system: Cluster,
    pub(crate) history: History,
    pub(crate) team: Team,
    pub(crate) storage: Storage,
}

/// What a history takes on one disk, and how long its derived files take to build.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Storage {
    messages: u64,
    /// The bytes of text in a message, on average.
    text_bytes: f64,
    /// The size of each file and folder of the data directory.
    bytes: BTreeMap<String, u64>,
    /// Their sum for each message.
    bytes_per_message: f64,
    /// The start with nothing but the log, in seconds; `None` if a kept history was used.
    replay_s: Option<f64>,
    /// The time from then until the search index was complete; `None` if a kept one was used.
    index_s: Option<f64>,
    /// The servidor's memory until then.
    memory: Memory,
}

/// A run of one servidor without the others.
pub(crate) struct Preparation {
    start_s: f64,
    index_s: f64,
    memory: Memory,
}

impl OldChat {
    /// Makes the disk of the first servidor, or copies a kept one.
    pub(crate) fn open(bench: &Bench, messages: u64) -> Result<Self, Failure> {
        let mut system = system::lay_out(bench, 3, &[footprint::servidor_limit()?]);
        if bench.settings.two_disks {
            system.expect_members(&MAJORITY);
        }
        let own = system.data(FIRST);
        let (history, storage) = match &bench.settings.keep {
            None => {
                let history = generate(bench, &own, messages)?;
                let storage = measure(&mut system, bench, &history, true)?;
                (history, storage)
            }
            Some(keep) => {
                let name = format!("papo-history-v{HISTORY_VERSION}-{messages}-{}", bench.settings.team());
                from_kept(&mut system, bench, &std::path::absolute(keep.join(name))?, messages)?
            }
        };
        let team = Team::found(bench.settings.team(), history.begin).0;
        Ok(Self { system, history, team, storage })
    }

    /// Copies the first disk to the other servidores, and starts everything.
    pub(crate) fn start(&mut self, bench: &Bench) -> Result<(), Failure> {
        start_copies(&mut self.system, bench, self.history.last)
    }

    /// Restarts the system with more messages, whose request ids are all remembered.
    pub(crate) fn add_recent(&mut self, bench: &Bench, messages: u64) -> Result<(), Failure> {
        eprintln!("papo bench: writing {messages} messages of today");
        for name in self.system.servidores() {
            self.system.process(&name).terminate();
            if name != FIRST {
                self.system.wipe_data(&name);
            }
        }
        self.history.last = fill::extend(bench, &self.system.data(FIRST), &self.team, messages)?;
        prepare(&mut self.system, bench, self.history.last)?;
        self.start(bench)
    }

    /// Waits until no servidor has anything left to index.
    pub(crate) fn wait_for_indexes(&mut self, bench: &Bench) -> Result<(), Failure> {
        for name in self.system.servidores() {
            let applied = self.system.status(&name).map_or(self.history.last, |status| status.applied);
            wait_for_index(&mut self.system, bench, &name, applied)?;
        }
        Ok(())
    }
}

/// Like [`OldChat::start`], for any log that ends at `last`.
pub(crate) fn start_copies(system: &mut Cluster, bench: &Bench, last: Index) -> Result<(), Failure> {
    for (number, name) in (1..).zip(system.servidores()).skip(1) {
        bench.go_on()?;
        fill::copy(&system.data(FIRST), &system.data(&name), number)?;
    }
    // Syncs of the log would otherwise wait for the copies.
    rustix::fs::syncfs(fs::File::open(system.folder())?)?;
    restart::start(system, bench, patience(last)).map(drop)
}

/// Returns how long work on this many entries may take.
pub(crate) fn patience(entries: u64) -> Duration {
    PATIENCE + PER_MILLION.mul_f64(entries as f64 / 1e6)
}

fn generate(bench: &Bench, data: &Path, messages: u64) -> Result<History, Failure> {
    eprintln!("papo bench: writing {messages} messages of ten years");
    fill::create(bench, data, messages)
}

/// Gives the first servidor a copy of the disk in `kept`, which is made if necessary.
fn from_kept(
    system: &mut Cluster,
    bench: &Bench,
    kept: &Path,
    messages: u64,
) -> Result<(History, Storage), Failure> {
    let (own, data, facts) = (system.data(FIRST), kept.join("data"), kept.join("history.json"));
    let known = fs::read(&facts).ok().and_then(|json| serde_json::from_slice(&json).ok());
    let is_new = known.is_none();
    let history = match known {
        Some(history) => history,
        None => {
            // An interrupted run may have left half a history.
            remove(kept)?;
            let history = generate(bench, &data, messages)?;
            fs::write(facts, serde_json::to_vec(&history)?)?;
            history
        }
    };
    if bench.settings.only.only_index {
        remove(&data.join(INDEX))?;
    }
    // The servidor works on the kept disk itself, so that what it builds is kept too.
    fs::create_dir_all(own.parent().expect("it is in the cluster's directory"))?;
    std::os::unix::fs::symlink(&data, &own)?;
    let storage = measure(system, bench, &history, is_new)?;
    fs::remove_file(&own)?;
    fill::copy(&data, &own, 1)?;
    Ok((history, storage))
}

/// Removes a kept folder, if it is there.
pub(crate) fn remove(folder: &Path) -> Result<(), Failure> {
    match fs::remove_dir_all(folder) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            Err(Failure::disk(format!("keep: {}: {error}", folder.display())))
        }
        _ => Ok(()),
    }
}

fn measure(system: &mut Cluster, bench: &Bench, history: &History, is_new: bool) -> Result<Storage, Failure> {
    let data = system.data(FIRST);
    let has_index = !is_new && data.join(INDEX).exists();
    let Preparation { start_s, index_s, memory } = prepare(system, bench, history.last)?;
    let mut bytes = BTreeMap::new();
    for file in fs::read_dir(&data)? {
        let file = file?;
        bytes.insert(file.file_name().to_string_lossy().into_owned(), size(&file.path())?);
    }
    let messages = history.messages;
    Ok(Storage {
        messages,
        text_bytes: history.text_bytes as f64 / messages as f64,
        bytes_per_message: bytes.values().sum::<u64>() as f64 / messages as f64,
        bytes,
        replay_s: is_new.then_some(start_s),
        index_s: (!has_index).then_some(index_s),
        memory,
    })
}

/// Returns the bytes of a file, or of all files in a folder.
pub(crate) fn size(path: &Path) -> io::Result<u64> {
    if path.is_dir() {
        fs::read_dir(path)?.map(|file| size(&file?.path())).sum()
    } else {
        Ok(path.metadata()?.len())
    }
}

/// Runs the first servidor until it has derived everything from its log. Without a majority it adds nothing to that.
pub(crate) fn prepare(system: &mut Cluster, bench: &Bench, last: Index) -> Result<Preparation, Failure> {
    eprintln!("papo bench: one servidor reads and indexes up to entry {last}");
    let began = Instant::now();
    system.process(FIRST).start();
    restart::wait_for_startup(system, bench, FIRST, patience(last))?;
    let start_s = began.elapsed().as_secs_f64();
    wait_for_index(system, bench, FIRST, last)?;
    let index_s = began.elapsed().as_secs_f64() - start_s;
    let memory = Memory::of(system.process(FIRST))?;
    system.process(FIRST).terminate();
    Ok(Preparation { start_s, index_s, memory })
}

/// Waits until a servidor has indexed the entries up to `last`.
pub(crate) fn wait_for_index(
    system: &mut Cluster,
    bench: &Bench,
    name: &str,
    last: Index,
) -> Result<(), Failure> {
    bench.until(&format!("{name} has a complete search index"), patience(last), || {
        system::require_running(system, name)?;
        let indexed = metric(system.http_port(name), "papo_servidor_search_indexed");
        Ok(indexed.is_some_and(|indexed| indexed >= last as f64))
    })
}

impl fmt::Display for Storage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { messages, text_bytes, bytes, bytes_per_message, replay_s, index_s, memory } = self;
        let each = bytes.iter().map(|(name, bytes)| (name, *bytes as f64 / *messages as f64));
        let parts: Vec<_> = each
            .filter(|(_, bytes)| *bytes >= 0.5)
            .map(|(name, bytes)| format!("{name} {bytes:.0}"))
            .collect();
        writeln!(
            f,
            "{messages} messages with {text_bytes:.0} bytes of text take {bytes_per_message:.0} bytes each on a disk: {}",
            parts.join(", ")
        )?;
        if let Some(seconds) = replay_s {
            writeln!(f, "a start with nothing but their log: {seconds:.1} s")?;
        }
        if let Some(seconds) = index_s {
            let (rate, mib) = (*messages as f64 / seconds, bytes.get(INDEX).unwrap_or(&0) >> 20);
            writeln!(
                f,
                "their search index is built in {seconds:.1} s ({rate:.0} messages a second) and takes {mib} MiB; peak memory until then {memory} MiB"
            )?;
        }
        Ok(())
    }
}
