//! The gateway: serves the chat to browsers.
//!
//! * [`people`]: the connected people. Each connection has its own session, and all sessions share one client. This
//!   module knows nothing about browsers, so other kinds of connections can use it.
//! * `web`: serves the page, handles logins, and exchanges requests and events over WebSockets. Programs use its
//!   HTTP API.
//!
//! A gateway stores nothing. The page keeps its own positions and unsent messages, and can continue at any other
//! gateway. Servidores manage accounts and permissions: for them a gateway is a client with its own key.

pub mod people;
mod settings;
mod web;

use std::net::SocketAddr;
use std::process::ExitCode;

use papo_client::ClientSettings;
use papo_service::{Boot, Failure};
use papo_transport::listening_address;

use crate::people::People;
pub use crate::settings::GatewaySettings;

/// The program's `main`.
pub fn main() -> ExitCode {
    papo_service::run(serve)
}

fn serve(boot: Boot<GatewaySettings>) -> Result<(), Failure> {
    let Boot { settings, shutdown, health, metrics, context, .. } = boot;
    let chat = ClientSettings::new(&settings.broker, &settings.proxy);
    let people = People::start(&context, &chat, &metrics)?;
    let (transfers, _connections) = web::Transfers::start(&context, &settings)?;
    let listener = std::net::TcpListener::bind(listening_address(settings.listen))
        .map_err(|error| Failure::config(format!("listen: cannot listen on {}: {error}", settings.listen)))?;
    let address: SocketAddr = listener.local_addr()?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(web::serve(listener, &settings, people, transfers, &shutdown, || {
        tracing::info!(page = %address, "listening");
        health.set_started();
        health.set_ready();
    }))
}
