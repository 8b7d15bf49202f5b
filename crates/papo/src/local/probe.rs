//! Waits until the system answers.

use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::voters::MAX_MEMBERS;
use papo_protocol::wire::reply::{Answer, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_service::{Failure, Ports};
use papo_transport::{HostPort, ZmqContext};

use crate::ask::Client;
use crate::{members, status};

const PAUSE: Duration = Duration::from_millis(20);
/// How long one question may take, and the time between two looks for damage.
const ATTEMPT: Duration = Duration::from_secs(2);

/// What the probe finds.
#[derive(Debug)]
pub(super) enum ProbeEvent {
    /// Damage to the logs keeps the system from answering. This has one sentence for each problem.
    Damage(Vec<String>),
    /// The last event.
    Answered(Box<ProbeAnswer>),
}

/// The first answer of the system.
#[derive(Debug)]
pub(super) struct ProbeAnswer {
    /// The status of a servidor that knows a coordinator.
    pub(super) status: Status,
    /// The names of the servidores that were admitted as members.
    pub(super) admitted: Result<Vec<String>, Failure>,
}

/// Asks the first broker until a servidor that knows a coordinator answers. Then admits those of the servidores `wanted` (names and
/// addresses) that are not members yet, which may take `limit`.
pub(super) fn start(
    context: ZmqContext,
    ports: Ports,
    wanted: Vec<(String, HostPort)>,
    limit: Duration,
) -> Receiver<ProbeEvent> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut next_look = Instant::now() + ATTEMPT;
        let (mut seen, mut told) = (Vec::new(), Vec::new());
        loop {
            let answer = Client::new(&context, &[ports.broker_clients(1).into()], ATTEMPT)
                .and_then(|mut client| client.ask(&Request::new(Body::Status)));
            match answer {
                Ok(Answer::Status(status)) if !status.coordinator.is_empty() => {
                    let admitted = members::admit_missing(context, wanted, limit);
                    // The receiver is gone if the system is being stopped.
                    drop(
                        sender
                            .send(ProbeEvent::Answered(Box::new(ProbeAnswer { status: *status, admitted }))),
                    );
                    return;
                }
                Ok(_) => {}
                Err(failure) => tracing::debug!("not yet: {failure}"),
            }
            if Instant::now() >= next_look {
                let found = damage(&context, ports);
                // What one look finds and the next does not was repaired meanwhile.
                if found == seen && found != told {
                    told.clone_from(&found);
                    drop(sender.send(ProbeEvent::Damage(found.clone())));
                }
                (seen, next_look) = (found, Instant::now() + ATTEMPT);
            }
            thread::sleep(PAUSE);
        }
    });
    receiver
}

/// Asks the servidores themselves, because brokers pass over those that do not serve.
fn damage(context: &ZmqContext, ports: Ports) -> Vec<String> {
    let addresses = members::listening((1..=MAX_MEMBERS as u16).map(|number| ports.servidor(number)));
    let answers = status::ask_each(context, &addresses, ATTEMPT);
    let statuses: Vec<_> = answers.iter().map(|(_, status)| status).collect();
    papo_status::log_problems(&statuses).iter().map(papo_status::sentence).collect()
}
