//! The referencia: gives each servidor its rank, and lists the live ones.
//!
//! A servidor asks for its rank by name, and keeps it for good. A member reports the rank in its log; a new servidor gets one
//! that nobody has. A servidor that has sent no heartbeat for a while is no longer listed, but keeps its rank. The [`registry`]
//! makes these decisions without a socket or clock, so the simulator uses it as the service does.
//!
//! Not done: nothing is stored, so servidores report their ranks again after a restart. There is only one referencia, without a
//! standby; the chat does not need it once the servidores know each other. It trusts every request: any process may register
//! under any name. The servidores notice that, since they compare disks.

mod counters;
pub mod registry;
mod server;

use std::net::{IpAddr, SocketAddr};
use std::process::ExitCode;
use std::time::Duration;

use papo_protocol::wire::limits::REFUSED_BYTES;
use papo_service::{Boot, Failure, Settings, listen};
use papo_transport::{Kind, Net, SocketOptions, ZmqNet};

use crate::counters::Counters;
use crate::registry::Registry;
use crate::server::Server;

/// Discovery: gives each servidor its rank, and lists the live ones.
///
/// Servidores ask for their rank when they start (`rank`), send heartbeats (`heartbeat`) and find each other (`list`). The chat
/// goes on while this service is down. It stores nothing: after a restart, servidores report the rank in their log.
///
/// Every setting can be given as a flag, as an environment variable (PAPO_PORT), or in a YAML file (port: 5560). Flags override
/// the environment, which overrides the file.
#[derive(clap::Parser)]
#[command(name = "referencia", version)]
struct Referencia {
    /// IP address to listen on
    #[arg(long, value_name = "IP", default_value = "0.0.0.0")]
    listen: IpAddr,
    /// Port to listen on; 0 for any free one, which is logged
    #[arg(long, value_name = "PORT", default_value_t = 5560)]
    port: u16,
    /// How long a servidor may be silent before it is no longer listed
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = papo_service::duration)]
    expiry: Duration,
}

impl Settings for Referencia {
    fn listens_on(&self) -> Option<IpAddr> {
        Some(self.listen)
    }
}

/// How many requests of one connection may wait; a servidor sends one at a time. With the limit on frames, this limits the
/// memory that a connection can take.
const QUEUE: usize = 4;
/// A loop that has not turned for this long is stuck.
const STUCK: Duration = Duration::from_secs(10);

/// Runs the program until it is told to stop.
pub fn main() -> ExitCode {
    papo_service::run(serve)
}

/// The program's command line, for shell completions.
pub fn command() -> clap::Command {
    papo_service::service_command::<Referencia>()
}

fn serve(boot: Boot<Referencia>) -> Result<(), Failure> {
    let Boot { settings, shutdown, health, metrics, context, .. } = boot;
    let mut net = ZmqNet::new(&context)?;
    // Requests have a few hundred bytes. Longer ones are still read, so that the sender gets an error.
    let options =
        SocketOptions { max_message: REFUSED_BYTES, receive_queue: QUEUE, ..SocketOptions::default() };
    let socket = net.open(Kind::Router, &options)?;
    let address = listen(&mut net, socket, SocketAddr::new(settings.listen, settings.port), "servidores")?;
    tracing::info!(%address, "listening");

    let mut server = Server::new(net, socket, Registry::new(settings.expiry), Counters::new(&metrics));
    health.set_started();
    health.set_ready();
    // The name of the loop in `/livez`. It is an old name that monitoring may depend on.
    server.run(&shutdown, &health.watch("desk", STUCK));
    Ok(())
}
