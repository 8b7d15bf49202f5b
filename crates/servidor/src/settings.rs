use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use papo_protocol::RegistrationRule;
use papo_protocol::voters::{MAX_MEMBERS, is_server_name};
use papo_service::{Mistake, Settings};
use papo_transport::HostPort;
use strum::VariantNames;

/// The text of `--version`. It marks builds for the negative control, so that they are not mistaken for releases.
const VERSION: &str = if cfg!(feature = "sabotage") {
    concat!(env!("CARGO_PKG_VERSION"), "+sabotage")
} else {
    env!("CARGO_PKG_VERSION")
};

/// The chat server: a replicated log, leader election, the message history and an agreed clock.
///
/// Each servidor keeps the whole history on its own disk. A write is acknowledged once a majority has it on disk, so any
/// minority may be killed, cut off or lose its disk at any moment. Start three, each with its own name and data directory:
///
/// `servidor --name servidor-1 --data /data/1 --keys services.yaml --genesis servidor-1,servidor-2,servidor-3 --peers host2:5570,host3:5570`
///
/// The first servidor of --genesis founds the cluster, once, when all of them are running with empty disks. A servidor that
/// returns with an empty disk copies the history from the others, and votes again when it has caught up. A servidor with a new
/// name joins the same way, after `papo members admit` has made it a desired member.
///
/// Every setting can be given as a flag, as an environment variable (PAPO_NAME), or in a YAML file (name: servidor-1). Flags
/// override the environment, which overrides the file.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "servidor", version = VERSION)]
pub(crate) struct Servidor {
    /// Name of this servidor: unique in the cluster, and the same after every restart
    #[arg(long, value_name = "NAME")]
    pub(crate) name: Option<String>,
    /// Data directory; created if it does not exist
    #[arg(long, value_name = "DIR")]
    pub(crate) data: Option<PathBuf>,
    /// Use the first free slot of this directory, instead of --name and --data
    ///
    /// For containers without a stable name: all replicas share the volume, and each one claims a slot (DIR/1, DIR/2, ...) and
    /// the name that belongs to it. A file lock holds the slot until the process ends.
    #[arg(long, value_name = "DIR")]
    pub(crate) slots: Option<PathBuf>,
    /// Keep new data on a folder that a virtual machine shares with its host (virtiofs, 9p), where locks and databases can fail
    #[arg(long)]
    pub(crate) allow_shared_folder: bool,
    /// Prefix of the names that belong to slots: slot 2 is PREFIX-2
    #[arg(long, value_name = "PREFIX", default_value = "servidor")]
    pub(crate) slot_prefix: String,
    /// IP address to listen on
    #[arg(long, value_name = "IP", default_value = "0.0.0.0")]
    pub(crate) listen: IpAddr,
    /// Port for other servidores
    #[arg(long, value_name = "PORT", default_value_t = 5570)]
    pub(crate) port: u16,
    /// Port on which the log is published to other servidores [default: the port after --port]
    #[arg(long, value_name = "PORT")]
    pub(crate) replication_port: Option<u16>,
    /// Address that other servidores connect to [default: the host's name and --port]
    #[arg(long, value_name = "HOST:PORT")]
    pub(crate) advertise: Option<HostPort>,
    /// Addresses of the brokers; if a name resolves to several, all are used
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',', default_value = "broker:5558")]
    pub(crate) broker: Vec<HostPort>,
    /// Addresses of the proxies; if a name resolves to several, all are used
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',', default_value = "proxy:5555")]
    pub(crate) proxy: Vec<HostPort>,
    /// A gateway is deployed, so `papo status --check` fails while none reports, even if none ever has
    #[arg(long)]
    pub(crate) expect_gateway: bool,
    /// Address of the referencia
    #[arg(long, value_name = "HOST:PORT", default_value = "referencia:5560")]
    pub(crate) referencia: HostPort,
    /// Addresses of other servidores, in addition to those that the referencia lists; a name may resolve to several
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    pub(crate) peers: Vec<HostPort>,
    /// Names of all servidores that found a new cluster: the same list for each of them; the first one proposes the cluster
    #[arg(long, value_name = "NAME,...", value_delimiter = ',')]
    pub(crate) genesis: Vec<String>,
    /// How long a shutdown may take: requests in flight are answered, and the leadership is transferred
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = papo_service::duration)]
    pub(crate) grace: Duration,
    /// Date messages by the clock at once after it jumps ahead by up to four days, as in a virtual machine on a laptop that has slept
    #[arg(long)]
    pub(crate) follow_clock_jumps: bool,
    /// Turns the slow check of the log off, so that the benchmark can measure its cost
    #[arg(long, hide = true)]
    pub(crate) no_log_check: bool,
    /// Take a snapshot after at least this many entries; a start replays only what came after it
    #[arg(long, value_name = "NUMBER", default_value_t = 4096, value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) snapshot_entries: u32,
    /// Who may register: anybody (open), people invited by an administrator or by `papo invite` (invite), only people invited by
    /// `papo invite` (closed), or whom the chat's administrators allow (auto). The chat keeps `invite` and `closed` after the flag is gone
    #[arg(long, value_name = "WHO", default_value = "auto", value_parser = registration())]
    pub(crate) registration: RegistrationRule,
    /// How soon deleted and replaced words leave the files of the search index; from results they are gone at once. A shorter time
    /// rebuilds its files more often
    #[arg(long, value_name = "TIME", default_value = "1m", value_parser = papo_service::duration)]
    pub(crate) search_erase_within: Duration,
    #[command(flatten)]
    pub(crate) push: papo_push::PushSettings,
    #[command(flatten)]
    pub(crate) mail: papo_mail::MailSettings,
    #[command(flatten)]
    pub(crate) livekit: papo_livekit::LiveKitSettings,
    #[command(flatten)]
    pub(crate) files: crate::storage::FileSettings,
    #[command(flatten)]
    pub(crate) quotas: crate::requests::QuotaSettings,

    #[command(flatten)]
    pub(crate) bucket: papo_bucket::BucketSettings,

    /// For drills: while this file exists, drop all messages from and to the servidores that it names, one per line
    #[arg(long, value_name = "FILE")]
    pub(crate) drill_cut: Option<PathBuf>,
    /// A flag of release 3e71388, which only causes a warning
    #[arg(long, hide = true)]
    pub(crate) drill_hooks: Option<bool>,
    /// The same
    #[arg(long, hide = true)]
    pub(crate) drill_listen: Option<String>,
}

fn registration() -> impl TypedValueParser<Value = RegistrationRule> {
    let parse = |word: String| word.parse::<RegistrationRule>();
    PossibleValuesParser::new(RegistrationRule::VARIANTS).try_map(parse)
}

impl Settings for Servidor {
    fn listens_on(&self) -> Option<IpAddr> {
        Some(self.listen)
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = self.bucket.mistakes();
        mistakes.extend(self.mail.sender(self.files.page_url()).err());
        mistakes.extend(self.livekit.server().err());
        match (&self.slots, &self.name, &self.data) {
            (None, name, data) => {
                if name.is_none() {
                    mistakes.push(Mistake::new(
                        "name",
                        "is missing: give this servidor a name, such as servidor-1",
                    ));
                }
                if data.is_none() {
                    mistakes.push(Mistake::new(
                        "data",
                        "is missing: give the directory of its database, such as /data",
                    ));
                }
            }
            (Some(_), None, None) => {}
            (Some(_), ..) => {
                mistakes.push(Mistake::new(
                    "slots",
                    "replaces `name` and `data`: give either these two or `slots`",
                ));
            }
        }
        let named = self.name.iter().chain(&self.genesis).chain([&self.slot_prefix]);
        for name in named.filter(|name| !is_server_name(name)) {
            let wrong = format!("`{name}` is not a valid name: use 1 to 63 letters, digits, `-`, `_` or `.`");
            mistakes.push(Mistake::new("name", wrong));
        }
        if self.search_erase_within < Duration::from_secs(1) {
            mistakes.push(Mistake::new("search-erase-within", "is too short: give at least 1s"));
        }
        let mut genesis = self.genesis.clone();
        genesis.sort_unstable();
        genesis.dedup();
        if genesis.len() != self.genesis.len() {
            mistakes.push(Mistake::new("genesis", "names a servidor twice"));
        }
        if genesis.len() > MAX_MEMBERS {
            mistakes.push(Mistake::new("genesis", format!("names more than {MAX_MEMBERS} servidores")));
        }
        mistakes
    }
}
