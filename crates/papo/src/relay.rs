//! `papo relay`: runs beside a Slack app that takes HTTP requests.

use std::ffi::OsString;
use std::process::ExitCode;

use papo_relay::{Addresses, Problem};
use papo_service::{Boot, Failure, Settings};
use tokio::sync::watch;

/// Posts a bot's events and commands to a Slack app that takes HTTP requests
///
/// Run it beside the app, with the app's variables SLACK_API_URL, SLACK_BOT_TOKEN and SLACK_SIGNING_SECRET. It signs each
/// request as Slack does. It needs no keys and no disk: while the app or the relay is down, the chat keeps the events.
#[derive(clap::Parser)]
#[command(name = "papo relay", version)]
pub(crate) struct Relay {
    #[command(flatten)]
    addresses: Addresses,
}

impl Settings for Relay {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_from(arguments, |boot: Boot<Relay>| -> Result<(), Failure> {
        let Boot { settings, shutdown, health, .. } = boot;
        let (stop, stopping) = watch::channel(());
        shutdown.on_request(move || stop.send_replace(()));
        health.set_started();
        let mut logged = None;
        let report = |state: Result<(), &Problem>| {
            let problem = state.err().map(Problem::to_string);
            match &problem {
                None => {
                    tracing::info!("Connected to Papo and to the app. / Conectado ao Papo e ao app.");
                    health.set_ready();
                }
                Some(text) if problem != logged => {
                    tracing::warn!("{text}");
                    health.set_not_ready(text);
                }
                Some(_) => {}
            }
            logged = problem;
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(papo_relay::run(settings.addresses, stopping, report)).map_err(Failure::config)
    })
}
