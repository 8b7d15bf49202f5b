//! Measures what requests cost all services together.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::thread::sleep;
use std::time::{Duration, Instant};

use papo_service::Failure;
use rusqlite::{Connection, OpenFlags};
use serde::Serialize;

use super::chat::{Chat, PATIENCE, Request, SERVIDOR};
use crate::footprint;

/// The services are at rest after this long without work. The search index waits nearly as long before it takes a message.
pub(super) const REST: Duration = Duration::from_millis(300);
/// The same after a large deletion, whose worker looks for work only once a second.
pub(super) const LONG_REST: Duration = Duration::from_secs(2);
/// While they use more than this share of a core, they are still busy with the generated team.
const BUSY: f64 = 0.15;
const SECOND: Duration = Duration::from_secs(1);
/// The share by which the processor time of idle services varies.
const IDLE_NOISE: f64 = 0.25;
/// Databases grow by whole pages, of which a few writes may happen to need some.
const DISK_NOISE_KIB: f64 = 24.0;
/// The kernel counts the time of a process that has ended in ticks.
const TICK_MS: f64 = 10.0;

#[derive(Clone, Copy, Debug, Default, Serialize)]
pub(super) struct Cost {
    pub(super) cpu_ms: f64,
    /// How far the peak of memory lay above the memory before, with all of a command or of a tab's heap.
    pub(super) memory_mib: f64,
    /// What the log and the views have grown by.
    pub(super) disk_kib: f64,
    pub(super) answer_bytes: f64,
    /// Amounts below these mean nothing.
    pub(super) cpu_noise_ms: f64,
    pub(super) disk_noise_kib: f64,
}

impl Cost {
    /// The cost of one of these rounds. Their memory does not add up.
    pub(super) fn per(self, rounds: usize) -> Self {
        let rounds = rounds as f64;
        Self {
            cpu_ms: self.cpu_ms / rounds,
            memory_mib: self.memory_mib,
            disk_kib: self.disk_kib / rounds,
            answer_bytes: self.answer_bytes / rounds,
            cpu_noise_ms: self.cpu_noise_ms / rounds,
            disk_noise_kib: self.disk_noise_kib / rounds,
        }
    }

    /// The cheapest batch, with the mean disk and the highest peak of all. Later batches reuse the memory of the first.
    pub(super) fn of_batches(batches: &[Self]) -> Self {
        let cheapest = batches.iter().copied().min_by(|one, other| one.cpu_ms.total_cmp(&other.cpu_ms));
        Self {
            memory_mib: batches.iter().map(|batch| batch.memory_mib).fold(0.0, f64::max),
            disk_kib: batches.iter().map(|batch| batch.disk_kib).sum::<f64>() / batches.len() as f64,
            ..cheapest.unwrap_or_default()
        }
    }
}

pub(super) struct Meter {
    pids: Vec<u32>,
    data: PathBuf,
    /// The share of a core that the services use without requests.
    idle: f64,
}

/// The processor time that each thread has used so far. Unlike that of a process, the kernel shows it in nanoseconds.
struct Clocks {
    at: Instant,
    threads: BTreeMap<PathBuf, u64>,
}

impl Clocks {
    /// The seconds that have passed, and those that were used.
    fn since(&self, earlier: &Self) -> (f64, f64) {
        let used =
            |(thread, now): (&PathBuf, &u64)| now.saturating_sub(*earlier.threads.get(thread).unwrap_or(&0));
        ((self.at - earlier.at).as_secs_f64(), self.threads.iter().map(used).sum::<u64>() as f64 / 1e9)
    }
}

/// The beginning of a measurement.
pub(super) struct Start {
    disk_kib: f64,
    resident_mib: f64,
    clocks: Clocks,
}

impl Meter {
    /// Waits until the services are idle, and learns what they use then.
    pub(super) fn calibrate(chat: &mut Chat) -> Result<Self, Failure> {
        let mut meter = Self { pids: chat.pids(), data: chat.cluster.data(SERVIDOR), idle: BUSY / 2.0 };
        meter.wait_for_rest(LONG_REST)?;
        let mut shares = (0..5).map(|_| meter.share_during(SECOND)).collect::<Result<Vec<_>, _>>()?;
        shares.sort_by(f64::total_cmp);
        meter.idle = shares[1];
        Ok(meter)
    }

    pub(super) fn idle_second(&self) -> Cost {
        Cost { cpu_ms: 1000.0 * self.idle, ..Cost::default() }
    }

    /// Sends the requests. If they write, the work after their confirmation counts too.
    pub(super) fn measure(
        &self,
        chat: &mut Chat,
        requests: &[Request],
        rest: Duration,
    ) -> Result<Cost, Failure> {
        let applied = chat.applied()?;
        let start = self.start()?;
        let answers = requests.iter().map(|request| chat.send(request)).collect::<Result<Vec<_>, _>>()?;
        let mut cost = self.since(&start)?;
        if chat.applied()? > applied {
            self.wait_for_rest(rest)?;
            cost = self.since(&start)?;
        }
        for answer in answers {
            cost.answer_bytes += answer.bytes as f64;
            if answer.own_peak_mib > 0.0 {
                cost.cpu_ms += answer.own_cpu_ms;
                cost.cpu_noise_ms += TICK_MS;
                cost.memory_mib += answer.own_peak_mib;
            }
        }
        Ok(cost)
    }

    pub(super) fn start(&self) -> Result<Start, Failure> {
        for pid in &self.pids {
            // This sets the peak back to the present size.
            fs::write(format!("/proc/{pid}/clear_refs"), "5")?;
        }
        Ok(Start { disk_kib: self.disk_kib()?, resident_mib: self.peak_mib()?, clocks: self.clocks()? })
    }

    pub(super) fn since(&self, start: &Start) -> Result<Cost, Failure> {
        let (passed, used) = self.clocks()?.since(&start.clocks);
        Ok(Cost {
            cpu_ms: 1000.0 * (used - self.idle * passed).max(0.0),
            memory_mib: (self.peak_mib()? - start.resident_mib).max(0.0),
            disk_kib: (self.disk_kib()? - start.disk_kib).max(0.0),
            answer_bytes: 0.0,
            cpu_noise_ms: 1000.0 * self.idle * passed * IDLE_NOISE,
            disk_noise_kib: DISK_NOISE_KIB,
        })
    }

    pub(super) fn wait_for_rest(&self, rest: Duration) -> Result<(), Failure> {
        let began = Instant::now();
        while self.share_during(rest)? > 2.0 * self.idle + 0.01 {
            if began.elapsed() > PATIENCE {
                return Err(Failure::failed("the services do not come to rest"));
            }
        }
        Ok(())
    }

    fn share_during(&self, time: Duration) -> Result<f64, Failure> {
        let before = self.clocks()?;
        sleep(time);
        let (passed, used) = self.clocks()?.since(&before);
        Ok(used / passed)
    }

    fn clocks(&self) -> Result<Clocks, Failure> {
        let mut threads = BTreeMap::new();
        for pid in &self.pids {
            // A thread may end meanwhile.
            for thread in fs::read_dir(format!("/proc/{pid}/task"))?.flatten().map(|thread| thread.path()) {
                let statistics = fs::read_to_string(thread.join("schedstat")).unwrap_or_default();
                let used = statistics.split(' ').next().and_then(|used| used.parse().ok());
                threads.extend(used.map(|used: u64| (thread, used)));
            }
        }
        if threads.is_empty() {
            return Err(Failure::failed("this kernel has no /proc/PID/schedstat"));
        }
        Ok(Clocks { at: Instant::now(), threads })
    }

    fn peak_mib(&self) -> Result<f64, Failure> {
        self.pids.iter().map(|pid| footprint::peak_of(*pid)).sum()
    }

    /// Counts the pages in use, because the sizes of the files depend on checkpoints and on earlier deletions.
    fn disk_kib(&self) -> Result<f64, Failure> {
        let used = |name: &str| -> Result<f64, Failure> {
            let database =
                Connection::open_with_flags(self.data.join(name), OpenFlags::SQLITE_OPEN_READ_ONLY)?;
            let query = "SELECT (page_count - freelist_count) * page_size / 1024.0
                FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
            Ok(database.query_row(query, [], |row| row.get(0))?)
        };
        Ok(used("log.db")? + used("views.db")?)
    }
}
