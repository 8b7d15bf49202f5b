use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_service::{Mistake, Settings};

/// Measures how fast Papo is on this machine, compared with the limit of its path.
///
/// Starts three servidores, a broker and a proxy in a temporary directory. Clients that wait for each answer write through the
/// broker, and the results are printed as a table. Before that, servers that store nothing answer the same clients. On a shared
/// machine, the ratio between the two is what counts. Finally a second system with two brokers and two proxies shows what clients
/// notice when a process is killed.
///
/// This takes some minutes. `--duration 1s --messages 20000` takes two. --only-throughput measures only the writes, and
/// --only-files only uploads.
///
/// Exit codes: 0 success, 1 the measurement failed, 64 usage, 74 disk, 78 configuration.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "bench", version)]
pub(crate) struct BenchSettings {
    /// Numbers of simultaneous clients, with one run for each
    #[arg(long, value_name = "N,...", value_delimiter = ',', default_value = "1,16,64,256")]
    pub(crate) clients: Vec<usize>,
    /// Length of each run
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = papo_service::duration)]
    pub(crate) duration: Duration,
    /// Size of each message in bytes
    #[arg(long, value_name = "N", default_value_t = 100)]
    pub(crate) bytes: usize,
    /// Messages in the channel whose pages are read, and that an empty servidor has to learn
    #[arg(long, value_name = "N", default_value_t = 1_000_000)]
    pub(crate) messages: u64,
    /// Open pages at one gateway; 0 skips this measurement
    #[arg(long, value_name = "N", default_value_t = 5_000)]
    pub(crate) pages: usize,
    /// A directory on the disk to measure; all processes keep their data there
    #[arg(long, value_name = "DIR", default_value_os_t = std::env::temp_dir())]
    pub(crate) dir: PathBuf,
    /// Measure only the writes per second
    #[arg(long)]
    pub(crate) only_throughput: bool,
    /// Measure only uploads: their rate, their effect on messages, and the memory that they take
    #[arg(long, conflicts_with = "only_throughput")]
    pub(crate) only_files: bool,
    /// Size of each uploaded file in MiB
    #[arg(long, value_name = "MIB", default_value_t = 256, value_parser = clap::value_parser!(u32).range(1..=65_536))]
    pub(crate) file_size: u32,
    /// Also write JSON to FILE. Without FILE or with `-`: to standard output, and the table to standard error
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = "-")]
    pub(crate) json: Option<PathBuf>,
}

impl BenchSettings {
    /// Whether JSON is written to standard output.
    pub(crate) fn prints_json(&self) -> bool {
        self.json.as_deref() == Some(Path::new("-"))
    }
}

impl Settings for BenchSettings {
    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        if self.clients.contains(&0) {
            mistakes.push(Mistake::new("clients", "must be 1 or more"));
        }
        if self.duration.is_zero() {
            mistakes.push(Mistake::new("duration", "must be longer than 0"));
        }
        if !self.dir.is_dir() {
            mistakes.push(Mistake::new("dir", format!("{} is not a directory", self.dir.display())));
        }
        mistakes
    }
}
