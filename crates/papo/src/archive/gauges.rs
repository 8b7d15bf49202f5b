//! How the archive is doing: for the log, the metrics and `papo status`.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};
use std::{io, thread};

use papo_archive::{Archiver, Error, Turn};
use papo_protocol::FileId;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::wire::archive::LogRequest;
use papo_protocol::wire::reply::ArchiveStatus;
use papo_service::Metrics;

const REFRESH: Duration = Duration::from_millis(500);
const WAITING: &str = "this chat is a rehearsal, so nothing is written to its original's archive";

/// Clones share it.
#[derive(Clone)]
pub(super) struct Gauges(Arc<Mutex<State>>);

struct State {
    place: String,
    /// Tells this process from another that gives its place the same name.
    archiver: u64,
    /// When the archive was last known to have everything; at first, the start of this process.
    complete_at: Instant,
    index: Index,
    entries_behind: u64,
    verified: Option<WallTime>,
    problem: String,
    lost_files: BTreeSet<FileId>,
    /// Not yet added to their counters.
    failures: u64,
    repairs: u64,
}

impl Gauges {
    /// A thread of their own sets the metrics, so that they go on while a request to the bucket hangs.
    pub(super) fn start(metrics: &Metrics, place: String) -> io::Result<Self> {
        let (index, entries_behind, verified, problem, failures, repairs) = Default::default();
        let state = State {
            place,
            archiver: fastrand::u64(1..),
            complete_at: Instant::now(),
            index,
            entries_behind,
            verified,
            problem,
            lost_files: BTreeSet::new(),
            failures,
            repairs,
        };
        let gauges = Self(Arc::new(Mutex::new(state)));
        let behind = metrics.gauge(
            "behind_seconds",
            "How long ago the archive was last known to have everything; normally 0 to 2. It grows \
             during any problem of the chat or the archive, and is 0 in a rehearsal",
        );
        let entries = metrics.gauge("behind_entries", "Entries of the chat that the archive lacks");
        let index = metrics.gauge("index", "The last entry in the archive");
        let verified = metrics
            .gauge("verified_timestamp_seconds", "When it was last verified; 0 if not since the start");
        let waiting =
            metrics.gauge("waiting", "1 while the chat is a rehearsal, and the archive its original's");
        let failures =
            metrics.counter("failures", "Attempts to read the chat or write the archive that have failed");
        let repairs = metrics.counter("repairs", "Damaged objects that were copied again");
        let shown = gauges.clone();
        thread::Builder::new().name("gauges".to_owned()).spawn(move || {
            loop {
                let mut state = shown.lock();
                let is_waiting = state.problem == WAITING;
                behind.set(if is_waiting { 0 } else { state.complete_at.elapsed().as_secs().cast_signed() });
                entries.set(state.entries_behind.cast_signed());
                index.set(state.index.cast_signed());
                verified.set(state.verified.map_or(0, |time| time.as_nanos() / 1_000_000_000));
                waiting.set(is_waiting.into());
                failures.inc_by(std::mem::take(&mut state.failures));
                repairs.inc_by(std::mem::take(&mut state.repairs));
                drop(state);
                thread::sleep(REFRESH);
            }
        })?;
        Ok(gauges)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("a panic ends the process")
    }

    /// Notes the result of a turn that has begun at `began`. Returns whether there is news for the chat.
    pub(super) fn note(
        &self,
        began: Instant,
        turn: &Result<Turn, Error>,
        archiver: Option<&mut Archiver>,
    ) -> bool {
        let mut state = self.lock();
        let problem = match turn {
            Err(error) => error.to_string(),
            Ok(Turn::Waiting) => WAITING.to_owned(),
            Ok(_) => archiver.as_ref().and_then(|it| it.problem()).unwrap_or_default().to_owned(),
        };
        let before = (state.index, state.verified);
        if let Some(archiver) = archiver {
            (state.index, state.entries_behind) = (archiver.index(), archiver.entries_behind());
            state.verified = archiver.verified();
            state.repairs += archiver.take_repairs();
            let lost_files = archiver.lost_files();
            for file in lost_files.difference(&state.lost_files) {
                tracing::warn!(%file, "the chat has lost this file, and the archive goes on without it");
            }
            state.lost_files = lost_files;
        }
        if state.verified != before.1 {
            tracing::info!(index = state.index, "the archive is verified");
        }
        match turn {
            _ if problem == state.problem => {}
            Err(error) if !error.is_passing() => {}
            _ if problem.is_empty() => tracing::info!("archiving goes on"),
            _ => tracing::warn!("the archive waits: {problem}"),
        }
        let has_news = problem != state.problem || (state.index, state.verified) != before;
        state.failures += u64::from(!problem.is_empty() && problem != WAITING);
        let complete_at = match turn {
            Ok(Turn::Complete) => Some(began),
            Ok(Turn::Copying(waited)) => began.checked_sub(*waited),
            Ok(Turn::Behind | Turn::Waiting) | Err(_) => None,
        };
        if let Some(time) = complete_at.filter(|_| problem.is_empty()) {
            state.complete_at = state.complete_at.max(time);
        }
        state.problem = problem;
        // An archiver that waits never catches up, so only a report makes it leave a servidor that no longer coordinates.
        matches!(turn, Err(_) | Ok(Turn::Waiting)) || has_news && !matches!(turn, Ok(Turn::Behind))
    }

    /// Asks for entries, and tells how the archive is doing.
    pub(super) fn request(&self, from: Index) -> LogRequest {
        let state = self.lock();
        let archive = ArchiveStatus {
            index: state.index,
            behind_ms: state.complete_at.elapsed().as_millis() as u64,
            verified: state.verified.map(timestamp::format).unwrap_or_default(),
            problem: state.problem.clone(),
            silent_ms: 0,
        };
        LogRequest { from, archive, place: state.place.clone(), archiver: state.archiver }
    }
}
