use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_service::{Mistake, Settings};

use crate::growth::FEWEST_PEOPLE;
use crate::writes::NATS_PROGRAMS;

/// The programs in the folder of `--previous`.
const PAPO_PROGRAMS: [&str; 6] = ["papo", "broker", "gateway", "proxy", "referencia", "servidor"];

/// Measures how fast Papo is on this machine, compared with the limit of its path.
///
/// Starts three servidores, a broker and a proxy in a temporary directory. Clients that wait for each answer write through the
/// broker, and the results are printed as a table. Before that, servers that store nothing answer the same clients. On a shared
/// machine, the ratio between the two is what counts. Further systems show uploads, what clients notice when a process is killed,
/// and what ten years of history cost. testing/bench/README.md explains the figures.
///
/// This takes over an hour; `--rounds 1 --duration 1s --play 5s --timed 100 --messages 20000 --people 20 --requests publish` is much
/// shorter. The flags --only-... choose parts, and can be combined.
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
    /// Rounds in which the compared systems take turns [default: 5 for writes, 1 for imports and the company]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=25))]
    pub(crate) rounds: Option<u16>,
    /// Compare writes, imports, the company and growth with the release whose programs are in DIR; `make bench` builds one
    #[arg(long, value_name = "DIR")]
    pub(crate) previous: Option<PathBuf>,
    /// Compare writes with NATS, whose server and clients are in DIR; `make bench` builds them
    #[arg(long, value_name = "DIR")]
    pub(crate) nats: Option<PathBuf>,
    /// Size in bytes of each message that clients write
    #[arg(long, value_name = "N", default_value_t = 100)]
    pub(crate) bytes: usize,
    /// Messages in the long history; the short one has a tenth of them, and at most 100,000
    #[arg(long, value_name = "N", default_value_t = 1_000_000)]
    pub(crate) messages: u64,
    /// Messages of the last day that are added to it [default: as many, and at most a million]
    #[arg(long, value_name = "N")]
    recent: Option<u64>,
    /// Keep generated histories in DIR, and use those that are there. Backups and generated Slack exports stay there too
    #[arg(long, value_name = "DIR")]
    pub(crate) keep: Option<PathBuf>,
    /// Run two servidores instead of three with the histories and for the import, which needs less disk
    #[arg(long)]
    pub(crate) two_disks: bool,
    /// Open pages at one gateway; 0 skips this measurement
    #[arg(long, value_name = "N", default_value_t = 5_000)]
    pub(crate) pages: usize,
    /// Bots that are connected in Socket Mode, each in a channel of its own
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..=1000))]
    pub(crate) bots: u16,
    /// Accounts of the company. It has a fifth as many channels, and three in ten people have a page open
    #[arg(long, value_name = "N", default_value_t = 10_000, value_parser = clap::value_parser!(u32).range(100..=100_000))]
    pub(crate) accounts: u32,
    /// How long the company works at its usual pace
    #[arg(long, value_name = "TIME", default_value = "2m", value_parser = papo_service::duration)]
    pub(crate) play: Duration,
    /// Then it writes 15 further messages a second until so many are timed, and a gateway is killed
    #[arg(long, value_name = "N", default_value_t = 1000, value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) timed: u32,
    /// People in the smaller of the two teams whose requests are compared
    #[arg(long, value_name = "N", default_value_t = 1000)]
    #[arg(value_parser = clap::value_parser!(u16).range(i64::from(FEWEST_PEOPLE)..=5000))]
    pub(crate) people: u16,
    /// Compare only the requests whose names begin like one of these, such as `publish,conversations.,papo,screen`
    #[arg(long, value_name = "NAME,...", value_delimiter = ',')]
    requests: Vec<String>,
    /// A directory on the disk to measure; all processes keep their data there
    #[arg(long, value_name = "DIR", default_value_os_t = std::env::temp_dir())]
    pub(crate) dir: PathBuf,
    #[command(flatten)]
    pub(crate) only: Parts,
    /// Size of each uploaded file in MiB
    #[arg(long, value_name = "MIB", default_value_t = 256, value_parser = clap::value_parser!(u32).range(1..=65_536))]
    pub(crate) file_size: u32,
    /// Also write JSON to FILE. Without FILE or with `-`: to standard output, and the table to standard error
    #[arg(long, value_name = "FILE", num_args = 0..=1, default_missing_value = "-")]
    pub(crate) json: Option<PathBuf>,
}

// The parts to measure. If none is named, everything is measured.
#[derive(Clone, Debug, Default, PartialEq, clap::Args)]
pub(crate) struct Parts {
    /// Measure only the writes of libzmq clients, compared with the previous release and NATS
    #[arg(long)]
    pub(crate) only_writes: bool,
    /// Measure only the writes of lighter clients, compared with servers that store nothing
    #[arg(long)]
    pub(crate) only_throughput: bool,
    /// Measure only the HTTP API, compared with ZeroMQ
    #[arg(long)]
    pub(crate) only_api: bool,
    /// Measure only how much one client that floods a broker slows down the others
    #[arg(long)]
    pub(crate) only_flood: bool,
    /// Measure only the pauses after a process is killed
    #[arg(long)]
    pub(crate) only_outages: bool,
    /// Measure only the open pages
    #[arg(long)]
    pub(crate) only_pages: bool,
    /// Measure only what connected bots cost writers, and what idle ones write to the log
    #[arg(long)]
    pub(crate) only_bots: bool,
    /// Measure only what the keywords of a tenth of the --accounts cost the most --clients
    #[arg(long)]
    pub(crate) only_keywords: bool,
    /// Measure only what 100 alerts a second cost the most --clients
    #[arg(long)]
    pub(crate) only_alerts: bool,
    /// Measure only uploads: their rate, their effect on messages, and the memory that they take
    #[arg(long)]
    pub(crate) only_files: bool,
    /// Measure only the most --clients while a file of --file-size is checked, compared with a chat without files
    #[arg(long)]
    pub(crate) only_checking: bool,
    /// Measure only the most --clients while the log of the long history is checked, compared with no check
    #[arg(long)]
    pub(crate) only_log_check: bool,
    /// Measure only the busiest minutes of a company, and of a tenth of it
    #[arg(long)]
    pub(crate) only_company: bool,
    /// Measure only how the cost of each request grows from a team of --people to ten times as many
    #[arg(long)]
    pub(crate) only_growth: bool,
    /// Measure only starts with both histories and with the recent messages, and the memory that these take
    #[arg(long)]
    pub(crate) only_start: bool,
    /// Measure only the disk that a message takes, and building the search index; a kept index is built again
    #[arg(long)]
    pub(crate) only_index: bool,
    /// Measure only searches
    #[arg(long)]
    pub(crate) only_search: bool,
    /// Measure only pages of the history, and unread counts
    #[arg(long)]
    pub(crate) only_reads: bool,
    /// Measure only the list of what is new, compared with a page of messages
    #[arg(long)]
    pub(crate) only_activity: bool,
    /// Measure only how fast retention erases
    #[arg(long)]
    pub(crate) only_retention: bool,
    /// Measure only how much a disk grows with rounds of expired messages, each a tenth of the short history
    #[arg(long)]
    pub(crate) only_room: bool,
    /// Measure only how long an empty servidor takes to learn the history
    #[arg(long)]
    pub(crate) only_catch_up: bool,
    /// Measure only export and import, of the long history instead of the short one
    #[arg(long)]
    pub(crate) only_import: bool,
    /// Measure only what the archive costs writes, and restoring both histories, compared with importing the long one
    #[arg(long)]
    pub(crate) only_archive: bool,
    /// Measure only importing Slack exports of --messages and of a tenth of them, compared with 256 writers
    #[arg(long)]
    pub(crate) only_moving_in: bool,
    /// Measure only the time and memory of exporting both histories in Slack's format and as HTML
    #[arg(long)]
    pub(crate) only_moving_out: bool,
}

impl Parts {
    /// Whether everything is measured.
    pub(crate) fn is_all(&self) -> bool {
        *self == Self::default()
    }
}

impl BenchSettings {
    /// The messages in the history that the long one is compared with.
    pub(crate) fn short_history(&self) -> u64 {
        (self.messages / 10).clamp(1, 100_000)
    }

    /// The messages of the last day.
    pub(crate) fn recent(&self) -> u64 {
        self.recent.unwrap_or(self.messages.min(1_000_000))
    }

    /// The number of people, and of channels, in both histories.
    pub(crate) fn team(&self) -> usize {
        (self.messages / 100).clamp(20, 1_000) as usize
    }

    /// Whether the growth of the request with this name is measured.
    pub(crate) fn times_request(&self, name: &str) -> bool {
        self.requests.is_empty() || self.requests.iter().any(|start| name.starts_with(start))
    }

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
        if self.two_disks && (self.only.is_all() || self.only.only_catch_up) {
            mistakes.push(Mistake::new(
                "two-disks",
                "catching up needs three: choose other parts with --only-...",
            ));
        }
        if !self.dir.is_dir() {
            mistakes.push(Mistake::new("dir", format!("{} is not a directory", self.dir.display())));
        }
        let folders = [
            ("previous", &self.previous, PAPO_PROGRAMS.as_slice()),
            ("nats", &self.nats, NATS_PROGRAMS.as_slice()),
        ];
        for (flag, folder, programs) in folders {
            if let Some(folder) = folder
                && let Some(missing) = programs.iter().find(|program| !folder.join(program).is_file())
            {
                mistakes.push(Mistake::new(
                    flag,
                    format!("there is no program `{missing}` in {}", folder.display()),
                ));
            }
        }
        mistakes
    }
}
