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
///
/// Papo never learns the signing secret, so the app can keep the one that it has. PAPO_BOT_TOKEN can replace SLACK_BOT_TOKEN.
/// SLACK_VERIFICATION_TOKEN is sent as `token`. SSL_CERT_FILE names your own certificate authorities, and HTTPS_PROXY a proxy.
///
/// It connects once the app has answered `url_verification`. Until then, its log and /readyz say why it waits. If the app has no route
/// for events, give the one for commands as ADDRESS, and add --no-events.
///
/// Events come at least once, and first deliveries in order. An event is done when the app answers with 2xx, 404 or `X-Slack-No-Retry:
/// 1`. After another status, or 30 seconds without one, it comes again with `X-Slack-Retry-Num`. An event during which the app goes
/// down four times is skipped, and logged.
///
/// Commands and interactions overtake events, and are posted at most once, within two minutes. The app's response may have 500 KiB
/// as JSON. If it is longer, or the app fails on a command or a form, the person is told.
///
/// Exit codes: 0 stopped on request, 64 usage, 78 a variable is missing, Papo refuses the token, or the app refuses the signature at
/// the start.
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
