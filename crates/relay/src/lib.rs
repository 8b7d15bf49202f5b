//! Brings the events of a bot to a Slack app that takes HTTP requests.
//!
//! The relay is a client of Socket Mode, and stores nothing. It acknowledges an event only after the app has answered, and stays
//! disconnected while the app is down, so the chat's log remains the only queue. `testing/bots` has its tests.

mod addresses;
mod app;
mod connection;
mod envelope;
mod events;
mod gateway;
mod interactions;
mod problem;
mod web;

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::sleep;

pub use self::addresses::Addresses;
use self::app::App;
use self::events::Events;
use self::gateway::{Gateway, Socket};
use self::interactions::Interactions;
pub use self::problem::Problem;
use self::web::Web;

/// The time between two attempts to reach the app or the gateway.
const PAUSE: Duration = Duration::from_millis(500);

/// Relays until `stopping` changes. `report` learns of each connection, and of each reason why there is none.
///
/// # Errors
/// If a setting is wrong, so that waiting would not help.
pub async fn run(
    addresses: Addresses,
    mut stopping: watch::Receiver<()>,
    mut report: impl FnMut(Result<(), &Problem>),
) -> Result<(), Problem> {
    let web = Web::new();
    let gateway = Arc::new(Gateway::from_environment(web.clone())?);
    let app = Arc::new(App::from_environment(web, addresses)?);
    let events = Events::new(&app);
    let mut interactions = Interactions::new(Arc::clone(&app), Arc::clone(&gateway));
    let mut has_connected = false;
    loop {
        let socket = tokio::select! {
            biased;
            _ = stopping.changed() => return Ok(()),
            socket = connect(&app, &gateway) => socket,
        };
        let served = async {
            let socket = socket?;
            has_connected = true;
            report(Ok(()));
            connection::serve(socket, &events, &mut interactions, &mut stopping).await
        };
        match served.await {
            Ok(()) => return Ok(()),
            Err(problem @ Problem::Token(_)) => return Err(problem),
            // A secret that has worked before may be refused only during a deployment.
            Err(problem @ Problem::Signature(_)) if !has_connected => return Err(problem),
            Err(problem) => report(Err(&problem)),
        }
        sleep(PAUSE).await;
    }
}

/// The gateway comes first, because the chat keeps a new bot's events from that call on.
async fn connect(app: &App, gateway: &Gateway) -> Result<Socket, Problem> {
    let address = gateway.socket_address().await?;
    app.verify().await?;
    gateway.connect(&address).await
}

fn variable(name: &'static str) -> Result<String, Problem> {
    std::env::var(name).ok().filter(|value| !value.is_empty()).ok_or(Problem::Unset(name))
}
