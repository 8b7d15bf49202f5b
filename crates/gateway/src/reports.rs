//! Tells the coordinator once a second that this gateway works, for `papo status`.
//!
//! The reports and their echoes use the connections that people's messages use. They have a thread of their own, so that they can
//! tell of a stuck web server.

use std::sync::mpsc::{self, Receiver};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use papo_client::Handle;
use papo_protocol::wire::gateway::GatewayReport;
use papo_service::Shutdown;
use tokio::runtime;

use crate::random::random;

const INTERVAL: Duration = Duration::from_secs(1);
/// How long a stopping gateway waits for the echo of its last report.
const LAST_ECHO: Duration = Duration::from_millis(250);

/// Reports until a shutdown is requested. Join the thread before exiting, or the chat takes the stop for a crash.
pub(crate) fn start(client: Handle, port: u16, web: runtime::Handle, shutdown: Shutdown) -> JoinHandle<()> {
    let mut report = GatewayReport {
        id: u32::from_le_bytes(random()),
        name: format!("{}:{port}", rustix::system::uname().nodename().to_string_lossy()),
        ..GatewayReport::default()
    };
    thread::spawn(move || {
        let started = Instant::now();
        let (echoed, echoes) = mpsc::channel();
        let mut turn = web.spawn(async {});
        while !report.has_stopped {
            client.report_gateway(report.clone(), echoed.clone());
            report.has_stopped = shutdown.wait_at_most(INTERVAL);
            report.uptime_ms = started.elapsed().as_millis() as u64;
            report.missed_echoes = if drain(&echoes) { 0 } else { report.missed_echoes + 1 };
            if turn.is_finished() {
                turn = web.spawn(async {});
                report.missed_turns = 0;
            } else {
                report.missed_turns += 1;
            }
        }
        client.report_gateway(report, echoed);
        let _unheard = echoes.recv_timeout(LAST_ECHO);
    })
}

/// Returns whether there was an echo. Each broker and each proxy adds copies.
fn drain(echoes: &Receiver<()>) -> bool {
    echoes.try_iter().count() > 0
}
