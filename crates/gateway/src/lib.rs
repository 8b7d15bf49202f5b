//! The gateway: serves the chat to browsers and to programs.
//!
//! | layer | job | uses |
//! |---|---|---|
//! | `routes` | answers each path: the page, logins, calls, the API, Slack's API, hooks and SCIM | all below |
//! | `feed` | brings what happens in the chat to pages and bots. Its [`people`] share one client | `memory` |
//! | `admission` | accepts connections, applies limits, and reads bodies | `memory` |
//! | `memory` | rations the memory | |
//!
//! A gateway stores nothing. The page keeps its own positions and unsent messages, and can continue at any other
//! gateway. Servidores manage accounts and permissions: for them a gateway is a client with its own key.

mod admission;
mod call_url;
mod feed;
mod memory;
mod pulse;
mod random;
mod reports;
mod routes;
mod settings;

use std::net::SocketAddr;
use std::process::ExitCode;
use std::sync::Arc;

use papo_client::{ClientSettings, Secret};
use papo_service::{Boot, Failure};
use papo_transport::listening_address;

use crate::admission::WebServer;
pub use crate::call_url::CallUrl;
pub use crate::feed::people;
use crate::feed::people::People;
use crate::memory::{Capacity, Memory};
pub use crate::routes::CallLibrary;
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
    settings.oidc.gateway_key = context.own_secret().map(Secret::from);
    let chat = ClientSettings::new(&settings.broker, &settings.proxy);
    let runtime = admission::runtime()?;
    let people = People::start(&context, &chat, &metrics, runtime.handle())?;
    let capacity = capacity(&settings);
    let (transfers, _connections) = routes::Transfers::start(&context, &settings)?;
    let memory = Arc::new(Memory::new(capacity, &metrics));
    let listener = std::net::TcpListener::bind(listening_address(settings.listen))
        .map_err(|error| Failure::config(format!("listen: cannot listen on {}: {error}", settings.listen)))?;
    let address: SocketAddr = listener.local_addr()?;
    let client = people.direct_client.clone();
    let mut reporter = None;
    let listening = || {
        reporter = Some(reports::start(client, address.port(), runtime.handle().clone(), shutdown.clone()));
        tracing::info!(page = %address, most_pages = capacity.pages, "listening");
        health.set_started();
        health.set_ready();
    };
    pulse::start(&runtime, &health)?;
    runtime.block_on(async {
        let server = WebServer::new(&settings, Arc::clone(&memory), &shutdown);
        let router = routes::router(&settings, memory, &server, people, transfers)?;
        server.serve(listener, &settings, router, listening).await
    })?;
    if let Some(reporter) = reporter {
        reporter.join().expect("a panic ends the process");
    }
    Ok(())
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
