//! A `papo archive` that copies a system to a folder on the measured disk.

use papo_kit::cluster::{Cluster, Process, free_port, local};
use papo_kit::metric;
use papo_protocol::log::Index;
use papo_service::Failure;
use tempfile::TempDir;

use crate::old_chat::{patience, size};
use crate::{Bench, tool};

/// The archive's name in the folder that it shares with its key.
const PLACE: &str = "archive";

/// The process and its archive, which is deleted with this.
pub(crate) struct Archiver {
    pub(crate) process: Process,
    /// The arguments that name the archive and its key.
    pub(crate) location: [String; 2],
    http_port: u16,
    folder: TempDir,
}

impl Archiver {
    /// Makes a key, and starts a new archive.
    pub(crate) fn start(system: &Cluster, bench: &Bench) -> Result<Self, Failure> {
        let folder = tempfile::Builder::new().prefix("papo-archive-").tempdir_in(&bench.settings.dir)?;
        let [place, key] = [PLACE, "key"].map(|name| folder.path().join(name).display().to_string());
        let (location, http_port) = ([place, format!("--key={key}")], free_port());
        tool::run(bench, &mut tool::papo(system, "archive-key", &[key]), 0)?;
        let from: Vec<_> =
            system.servidores().iter().map(|name| local(system.port(name)).to_string()).collect();
        let mut process = tool::papo(system, "archive", &location);
        process.add_arguments(&[
            format!("--from={}", from.join(",")),
            format!("--keys={}", system.reach().keys.display()),
            format!("--http={}", local(http_port)),
        ]);
        process.start();
        Ok(Self { process, location, http_port, folder })
    }

    /// Waits until the archive has the entries up to `last`, and its first verification has ended.
    pub(crate) fn wait_for(&mut self, bench: &Bench, last: Index) -> Result<(), Failure> {
        let gauge = |name| metric(self.http_port, name).unwrap_or_default();
        bench.until("the archive is complete and verified", patience(last), || {
            if !self.process.is_running() {
                return Err(tool::failure(&self.process));
            }
            Ok(gauge("papo_archive_index") >= last as f64
                && gauge("papo_archive_verified_timestamp_seconds") > 0.0)
        })
    }

    /// Stops the process, and returns the bytes of the archive.
    pub(crate) fn finish(&mut self) -> Result<u64, Failure> {
        self.process.terminate();
        Ok(size(&self.folder.path().join(PLACE))?)
    }
}
