//! How a tool finds the chat on this machine: by the `--ports` and `--data` that `papo local` was given.

use std::fs::File;
use std::path::{Path, PathBuf};

use clap::ArgMatches;
use clap::parser::ValueSource;
use papo_transport::HostPort;

use crate::{Ports, keys};

/// The data directory of the systemd unit.
const INSTALLED: &str = "/var/lib/papo";
/// The id of `--data`. Other flags of that name have another meaning.
const DATA: &str = "local_data";
/// The ids of the flags that give the address of a chat.
const ADDRESSES: [&str; 3] = ["broker", "from", "servidor"];

// Flags of every tool that talks to a chat.
#[expect(missing_docs, reason = "`clap` would use the comment as the program's description")]
#[derive(clap::Args, Clone, Debug, Default)]
pub struct LocalChat {
    /// The --ports of `papo local`; all default addresses move with it
    #[arg(long, global = true, value_name = "PORT", value_parser = clap::value_parser!(u16).range(Ports::RANGE))]
    ports: Option<u16>,
    /// The --data of `papo local`, for its keys [default: ./papo-data, or else /var/lib/papo if no address is given]
    #[arg(id = DATA, long = "data", global = true, value_name = "DIR")]
    data: Option<PathBuf>,
}

impl LocalChat {
    /// The ports of `papo local`.
    pub fn ports(&self) -> Ports {
        self.ports.map_or(Ports::USUAL, Ports::new)
    }

    /// The folder of `papo local`: the one that was given, or else a usual one that exists.
    pub fn folder(&self) -> Option<&Path> {
        let usual = || ["papo-data", INSTALLED].map(Path::new).into_iter().find(|folder| folder.is_dir());
        self.data.as_deref().or_else(usual)
    }

    /// Whether `--ports` was given. Then no other chat on this machine may be asked.
    pub fn has_ports(&self) -> bool {
        self.ports.is_some()
    }

    /// The brokers that were `given`, or else the one on this machine.
    pub fn brokers(&self, given: &[HostPort]) -> Vec<HostPort> {
        if given.is_empty() { vec![self.ports().broker_clients(1).into()] } else { given.to_vec() }
    }

    /// The proxies that were `given`, or else the one on this machine.
    pub fn proxies(&self, given: &[HostPort]) -> Vec<HostPort> {
        if given.is_empty() { vec![self.ports().proxy_subscribers(1).into()] } else { given.to_vec() }
    }
}

/// The key file of a tool that was given no `--keys`.
pub(crate) fn default_keys(matches: &ArgMatches, has_flags: bool) -> Option<PathBuf> {
    let nearby = Some(PathBuf::from(keys::NEARBY)).filter(|path| path.exists());
    if !has_flags {
        return nearby;
    }
    let in_data = |data: &Path| data.join(keys::FOLDER).join(keys::OPERATORS);
    // The variable may be meant for another program: in a pod, it names the servidor's disk.
    let is_meant = matches.value_source(DATA) == Some(ValueSource::CommandLine);
    let given = matches.get_one::<PathBuf>(DATA).map(|data| in_data(data));
    // An address may be that of another chat, which would refuse these keys.
    let is_local = !matches.ids().any(|id| ADDRESSES.contains(&id.as_str()));
    let installed =
        || Some(in_data(Path::new(INSTALLED))).filter(|path| is_local && File::open(path).is_ok());
    given.filter(|path| is_meant || path.exists()).or(nearby).or_else(installed)
}

/// Whether `command` has the flags of [`LocalChat`].
pub(crate) fn is_in(command: &clap::Command) -> bool {
    command.get_arguments().any(|arg| arg.get_id() == DATA)
}
