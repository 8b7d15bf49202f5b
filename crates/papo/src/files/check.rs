//! Starts checks at the servidores, and shows their progress until they end.

use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::wire::files::FilesRequest;
use papo_service::Failure;
use papo_service::stage::Stage;
use papo_transport::{HostPort, ZmqContext};

use super::{PAUSE, Servidor, summary};
use crate::operator::PATIENCE;

/// How long [`check_copies`] waits without any progress.
const STANDSTILL: Duration = Duration::from_secs(60);

/// What a check has found at one servidor.
pub(crate) struct Copies {
    pub(crate) name: String,
    /// One sentence for each thing that it lacks, or could not check.
    pub(crate) gaps: Vec<String>,
}

/// Has every servidor check its log and the files on its disk. Fails if none at `from` answers.
pub(crate) fn check_copies(context: &ZmqContext, from: &[HostPort]) -> Result<Vec<Copies>, Failure> {
    let mut servidores = Servidor::find_all(context, from, PATIENCE)?;
    logs(&mut servidores, STANDSTILL);
    files(&mut servidores, false, STANDSTILL);
    let copies =
        |servidor: &Servidor| Copies { name: servidor.name.clone(), gaps: summary::gaps_of(servidor) };
    Ok(servidores.iter().map(copies).collect())
}

/// Checks the log at each servidor.
pub(super) fn logs(servidores: &mut [Servidor], timeout: Duration) {
    let request = FilesRequest { check_log: true, ..FilesRequest::default() };
    for servidor in &mut *servidores {
        servidor.ask(&request);
    }
    follow(servidores, Stage::new("checking the log", "entries"), timeout, |servidor| {
        let check = servidor.report.log_check?;
        Some(Progress {
            done: check.done,
            total: check.entries,
            mended: check.mended,
            is_finished: check.is_finished,
        })
    });
}

/// Checks the files at each servidor that knows them.
pub(super) fn files(servidores: &mut [Servidor], with_bucket: bool, timeout: Duration) {
    let mut request = FilesRequest { check: true, check_bucket: with_bucket, ..FilesRequest::default() };
    for servidor in servidores.iter_mut().filter(|servidor| !servidor.is_waiting()) {
        servidor.ask(&request);
        request.check_bucket &= servidor.link.is_err();
    }
    follow(servidores, Stage::new("checking files", "chunks"), timeout, |servidor| {
        let check = servidor.report.check.filter(|_| !servidor.is_waiting())?;
        Some(Progress {
            done: check.done,
            total: check.chunks,
            mended: check.mended_files,
            is_finished: check.is_finished,
        })
    });
}

struct Progress {
    done: u64,
    total: u64,
    mended: u64,
    is_finished: bool,
}

/// Waits until all checks have ended, or none has got on for `timeout`.
fn follow(
    servidores: &mut [Servidor],
    mut stage: Stage,
    timeout: Duration,
    progress: fn(&Servidor) -> Option<Progress>,
) {
    let is_checking = |servidor: &Servidor| {
        servidor.link.is_ok() && progress(servidor).is_some_and(|check| !check.is_finished)
    };
    let (mut last_steps, mut deadline) = (0, Instant::now() + timeout);
    while servidores.iter().any(is_checking) && Instant::now() < deadline {
        thread::sleep(PAUSE);
        for servidor in servidores.iter_mut().filter(|servidor| is_checking(servidor)) {
            servidor.ask(&FilesRequest::default());
        }
        let checks = || servidores.iter().filter_map(progress);
        stage.reached(checks().map(|check| check.done).sum(), Some(checks().map(|check| check.total).sum()));
        let steps = checks().map(|check| check.done + check.mended).sum();
        if steps != last_steps {
            (last_steps, deadline) = (steps, Instant::now() + timeout);
        }
    }
}
