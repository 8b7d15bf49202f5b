//! The chat server: a replicated log, leader election, the message history and an agreed clock.
//!
//! The core ([`papo_chat::replica`]) makes all decisions and does no I/O. This crate connects it to the sockets and the disk.
//!
//! | file | what |
//! |---|---|
//! | `settings`, `slots` | command-line settings, and stable names for containers that have none |
//! | `shared_folder` | refusing file systems whose locks fail |
//! | `recover`, `indexing` | opening a data directory, replaying its log, and feeding the store's views |
//! | `server` | the event loop; its module `outputs` carries out what the core requests |
//! | `links`, `codec` | connections to other servidores, and the format of their messages |
//! | `old_peers` | ignoring servidores whose release is too old |
//! | `brokers`, `requests` | connections to brokers, and the requests that they forward |
//! | `workers`, `submitter` | what the servidor does by itself, and how it reads and writes for that |
//! | `lookup`, `queue` | reads from the disk, and the queues of jobs for other threads |
//! | `proxies` | publishing to subscribers |
//! | `pushes`, `mails` | notifications for closed pages, and e-mail |
//! | `calls` | polling LiveKit, and removing people from calls |
//! | `storage`, `bucket` | the limits and the room for files, and files in S3 |
//! | `replay`, `snapshots` | starting without reading the whole log |
//! | `disk`, `room` | measuring the disk, and the room that a majority has |
//! | `rewrites` | taking turns to free the room of erased texts |
//! | `log_health`, `damage_history` | what operators learn of damage to the log |
//! | `registration` | registering with the referencia |
//! | `about`, `probes`, `metrics`, `notices`, `catch_up` | the status, health checks, metrics, log lines and progress |
//! | `bugs` | what a panic costs in a request, and in an entry |
//! | `cut` | simulated network partitions, for drills |

mod about;
mod brokers;
mod bucket;
mod bugs;
mod calls;
mod catch_up;
mod codec;
mod cut;
mod damage_history;
mod disk;
mod indexing;
mod links;
mod log_health;
mod lookup;
mod mails;
pub mod metrics;
mod notices;
mod old_peers;
mod probes;
mod proxies;
mod pushes;
mod queue;
mod recover;
mod registration;
mod replay;
pub mod requests;
mod rewrites;
mod room;
mod searches;
mod server;
mod settings;
mod shared_folder;
mod sleeps;
mod slots;
mod snapshots;
mod storage;
mod submitter;
pub mod workers;

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use papo_service::{Boot, Exit, Failure};
use papo_transport::{HostPort, ZmqNet};

use crate::server::Server;
use crate::settings::Servidor;

/// How long a replica waits for a free slot: longer than the container that it replaces may take to stop.
const SLOT_PATIENCE: Duration = Duration::from_secs(30);

/// How long a servidor keeps a slot whose disk cannot be used. Otherwise every replica would claim that slot and end, and none
/// would reach the good slots after it. Docker restarts a container at once if it has run this long.
const FAILED_SLOT_HOLD: Duration = Duration::from_secs(10);

/// The number of slots if `--genesis` does not give the size of the cluster.
const SLOTS: usize = 7;

/// Runs the program until it is told to stop.
pub fn main() -> ExitCode {
    papo_service::run(serve)
}

/// The program's command line, for shell completions.
pub fn command() -> clap::Command {
    papo_service::service_command::<Servidor>()
}

fn serve(boot: Boot<Servidor>) -> Result<(), Failure> {
    let mut dirs = boot.settings.slots.iter().chain(&boot.settings.data);
    dirs.try_for_each(|dir| papo_store::refuse_unfinished_restore(dir)).map_err(Failure::disk)?;
    shared_folder::check(&boot.settings)?;
    let place = InstanceLock::find(&boot.settings)?;
    let shutdown = boot.shutdown.clone();
    serve_at(&place, boot).inspect_err(|failure| {
        if place.slot.is_some() && failure.exit() == Exit::Disk {
            tracing::error!(name = place.name, "{failure}");
            shutdown.wait_at_most(FAILED_SLOT_HOLD);
        }
    })
}

fn serve_at(place: &InstanceLock, boot: Boot<Servidor>) -> Result<(), Failure> {
    let advertise = advertised(&boot.settings)?;
    if boot.settings.drill_hooks == Some(true) || boot.settings.drill_listen.is_some() {
        tracing::warn!(
            "drill-hooks and drill-listen have no effect: drills need no port now (see --drill-cut)"
        );
    }
    papo_store::restrict_data(&place.data);
    papo_migrate::disk::convert(&place.data, boot.context.previous_secret().as_deref())?;
    let net = ZmqNet::inline(&boot.context)?;
    let mut server = Server::start(net, &boot, &place.name, &place.data, &advertise)?;
    boot.health.set_started();
    server.run(boot)
}

/// The name and data directory of this process. A slot that they come from stays locked while this value lives.
struct InstanceLock {
    name: String,
    data: PathBuf,
    slot: Option<slots::Slot>,
}

impl InstanceLock {
    fn find(settings: &Servidor) -> Result<Self, Failure> {
        match (&settings.slots, &settings.name, &settings.data) {
            (Some(dir), ..) => {
                let count = if settings.genesis.is_empty() { SLOTS } else { settings.genesis.len() };
                let slot =
                    slots::claim(dir, &settings.slot_prefix, count, SLOT_PATIENCE).map_err(Failure::disk)?;
                tracing::info!(name = slot.name, data = %slot.data.display(), "slot claimed");
                Ok(Self { name: slot.name.clone(), data: slot.data.clone(), slot: Some(slot) })
            }
            (None, Some(name), Some(data)) => Ok(Self { name: name.clone(), data: data.clone(), slot: None }),
            _ => Err(Failure::config("set `name` and `data`, or `slots`")),
        }
    }
}

/// Returns the address at which others reach this servidor.
fn advertised(settings: &Servidor) -> Result<HostPort, Failure> {
    if let Some(address) = &settings.advertise {
        return Ok(address.clone());
    }
    if !settings.listen.is_unspecified() {
        return Ok(SocketAddr::new(settings.listen, settings.port).into());
    }
    let uname = rustix::system::uname();
    let host = uname.nodename().to_string_lossy();
    format!("{host}:{}", settings.port).parse().map_err(|error| {
        Failure::config(format!("advertise: the host's name is not a valid address ({error}); set it"))
    })
}
