//! Waits until the system answers.

use std::net::SocketAddr;
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::wire::reply::{Answer, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_service::Failure;
use papo_transport::{HostPort, ZmqContext};

use crate::ask::Client;
use crate::members;

/// The first answer of the system.
#[derive(Debug)]
pub(super) struct ProbeAnswer {
    /// The status of a servidor that knows a coordinator.
    pub(super) status: Status,
    /// The names of the servidores that were admitted as members.
    pub(super) admitted: Result<Vec<String>, Failure>,
}

/// Asks the broker at `address` until a servidor that knows a coordinator answers, for at most `limit`. Then admits
/// those of the servidores `wanted` (names and addresses) that are not members yet. Sends the answer to the receiver,
/// or disconnects it when the time is up.
pub(super) fn start(
    context: ZmqContext,
    address: SocketAddr,
    wanted: Vec<(String, HostPort)>,
    limit: Duration,
) -> Receiver<ProbeAnswer> {
    const PAUSE: Duration = Duration::from_millis(20);
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let deadline = Instant::now() + limit;
        while Instant::now() < deadline {
            let answer = Client::new(&context, &[address.into()], limit)
                .and_then(|mut client| client.ask(&Request::new(Body::Status)));
            match answer {
                Ok(Answer::Status(status)) if !status.coordinator.is_empty() => {
                    let left = deadline.saturating_duration_since(Instant::now());
                    let admitted = members::admit_missing(context, wanted, left);
                    // The receiver is gone if the system is being stopped.
                    drop(sender.send(ProbeAnswer { status: *status, admitted }));
                    return;
                }
                Ok(_) => {}
                Err(failure) => tracing::debug!("not yet: {failure}"),
            }
            thread::sleep(PAUSE);
        }
    });
    receiver
}
