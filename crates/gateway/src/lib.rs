//! The gateway: serves the chat to browsers.
//!
//! * [`people`]: the connected people. Each connection has its own session, and all sessions share one client. This
//!   module knows nothing about browsers, so other kinds of connections can use it.
//! * `web`: serves the page, handles logins, and exchanges requests and events over WebSockets. Programs use its
//!   HTTP API.
//!
//! A gateway stores nothing. The page keeps its own positions and unsent messages, and can continue at any other
//! gateway. Servidores manage accounts and permissions: for them a gateway is a client with its own key.

mod admission;
mod call_url;
mod feed;
mod memory;
mod routes;
mod settings;

use std::net::SocketAddr;
use std::process::ExitCode;

use openidconnect::ClientSecret;
use papo_client::ClientSettings;
use papo_service::{Boot, Failure};
use papo_transport::listening_address;

pub use crate::call_url::CallUrl;
pub use crate::feed::people;
use crate::feed::people::People;
use crate::memory::capacity::Capacity;
pub use crate::settings::GatewaySettings;

#[cfg(panic = "abort")]
compile_error!(
    "the gateway needs panic = \"unwind\": otherwise a message that makes a parser panic would end every gateway"
);

/// The program's `main`.
pub fn main() -> ExitCode {
    papo_service::run(serve)
}

fn serve(boot: Boot<GatewaySettings>) -> Result<(), Failure> {
    let Boot { mut settings, shutdown, health, metrics, context, .. } = boot;
    settings.oidc.gateway_key = context.own_secret().map(ClientSecret::new);
    let chat = ClientSettings::new(&settings.broker, &settings.proxy);
    let runtime = admission::turns::runtime()?;
    let people = People::start(&context, &chat, &metrics, runtime.handle())?;
    let capacity = capacity(&settings);
    let (transfers, _connections) = routes::Transfers::start(&context, &settings, capacity)?;
    let admission = memory::sessions::Admission::new(capacity, &metrics);
    let listener = std::net::TcpListener::bind(listening_address(settings.listen))
        .map_err(|error| Failure::config(format!("listen: cannot listen on {}: {error}", settings.listen)))?;
    let address: SocketAddr = listener.local_addr()?;
    runtime.block_on(routes::serve(listener, &settings, people, transfers, admission, &shutdown, || {
        tracing::info!(page = %address, most_pages = capacity.pages, "listening");
        health.set_started();
        health.set_ready();
    }))
}

fn capacity(settings: &GatewaySettings) -> Capacity {
    let fitting = Capacity::of(papo_service::memory_limit(), settings.certificate.is_some());
    let capacity = fitting.with_connections(settings.connections);
    if settings.connections.is_some() && capacity.pages > fitting.safe_connections() {
        tracing::warn!(
            fitting = fitting.safe_connections(),
            "--connections admits more pages than this gateway may be able to hold"
        );
    }
    capacity
}
