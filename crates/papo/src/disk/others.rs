//! Finds the other servidores of the chat to which a data folder belongs.

use std::collections::BTreeMap;
use std::fs;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_protocol::wire::reply::Status;
use papo_service::{Failure, keys};
use papo_store::StoppedLog;
use papo_transport::{HostPort, ZmqContext};
use serde::Deserialize;

use crate::status::ask_each;

/// How long a servidor may take to tell its status.
const PATIENCE: Duration = Duration::from_secs(2);
/// The name under which Compose has all servidores.
const IN_COMPOSE: &str = "servidor:5570";

/// The servidores that have answered.
pub(super) struct Running {
    pub(super) context: ZmqContext,
    pub(super) addresses: Vec<HostPort>,
    pub(super) statuses: Vec<Status>,
}

/// An item of the `processes.json` of `papo local`.
#[derive(Deserialize)]
struct Process {
    name: String,
    listens: Vec<(String, SocketAddr)>,
}

impl Running {
    /// Asks at these addresses, and asks the servidores that those hear.
    pub(super) fn find(context: ZmqContext, addresses: &[HostPort]) -> Self {
        let first = Self::ask(context, addresses);
        let is_new = |name: &str| first.statuses.iter().all(|status| status.name != name);
        let peers = first.statuses.iter().flat_map(|status| &status.peers);
        let more: Vec<HostPort> = peers
            .filter(|peer| peer.alive && is_new(&peer.name))
            .filter_map(|peer| peer.address.parse().ok())
            .collect();
        if more.is_empty() { first } else { Self::ask(first.context, &[first.addresses, more].concat()) }
    }

    pub(super) fn ask(context: ZmqContext, addresses: &[HostPort]) -> Self {
        let answers = ask_each(&context, addresses, PATIENCE);
        let by_name: BTreeMap<_, _> =
            answers.into_iter().map(|answer| (answer.1.name.clone(), answer)).collect();
        let (addresses, statuses) = by_name.into_values().unzip();
        Self { context, addresses, statuses }
    }
}

/// The folder that holds `data`. A link is not followed, because one servidor may have been moved to another drive.
fn home(data: &Path) -> PathBuf {
    let data = std::path::absolute(data).unwrap_or_else(|_| data.to_owned());
    data.parent().unwrap_or(&data).to_owned()
}

/// Prefers the keys that `papo local` has put beside the folder, because those in `./papo-data` may be another chat's.
pub(super) fn context(data: &Path, usual: &ZmqContext) -> Result<ZmqContext, Failure> {
    let path = home(data).join(keys::FOLDER).join(keys::OPERATORS);
    if !path.exists() {
        return Ok(usual.clone());
    }
    ZmqContext::with_keys(keys::read(&path)?).map_err(Failure::config)
}

/// Where the servidores listen, as far as the folder and its surroundings show that. `stored` are the peers that the disk remembers.
pub(super) fn addresses(data: &Path, stored: &[(String, String)]) -> Vec<HostPort> {
    let home = home(data);
    // It lists its processes only while it runs.
    if home.join("papo.lock").exists() {
        let listed = fs::read(home.join("processes.json")).unwrap_or_default();
        let processes: Vec<Process> = serde_json::from_slice(&listed).unwrap_or_default();
        let servidores = processes.into_iter().filter(|process| process.name.starts_with("servidor-"));
        let ports = servidores.flat_map(|servidor| servidor.listens);
        return ports.filter(|(purpose, _)| purpose == "servidores").map(|(_, at)| at.into()).collect();
    }
    let is_slot = data.file_name().is_some_and(|name| home.join(name).with_extension("lock").exists());
    let stored = stored.iter().map(|(_, address)| address.as_str());
    stored.chain(is_slot.then_some(IN_COMPOSE)).filter_map(|address| address.parse().ok()).collect()
}

/// The folders with a log beside `data` whose names differ only in their number. That leaves out copies such as `servidor-1.old`.
pub(super) fn folders(data: &Path) -> Vec<PathBuf> {
    let stem = |path: &Path| {
        let name = path.file_name()?.to_str()?;
        name.strip_suffix(|it: char| it.is_ascii_digit()).map(str::to_owned)
    };
    let beside = fs::read_dir(home(data)).into_iter().flatten().flatten().map(|child| child.path());
    let is_sibling = |path: &PathBuf| {
        stem(data).is_some() && stem(path) == stem(data) && path.file_name() != data.file_name()
    };
    beside.filter(is_sibling).filter(|path| StoppedLog::is_in(path)).collect()
}
