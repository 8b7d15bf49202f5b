use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use papo_transport::OpenError;

use crate::Reach;
use crate::ask::Asker;
use crate::status_poller::StatusPoller;
use crate::view::View;

/// How long a servidor or a broker may take to answer a status request.
const ANSWER: Duration = Duration::from_secs(1);
/// The number of entries that a servidor may be behind while the cluster is in use.
const LAG: u64 = 1000;
const BETWEEN_LOOKS: Duration = Duration::from_millis(200);

/// A healthy cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Health {
    /// The status of the servidores.
    pub view: View,
    /// Every servidor has applied the log up to this index. Everything that a new load says comes after it.
    pub index: u64,
}

/// Why no fault may be caused now.
#[derive(Debug, thiserror::Error)]
pub enum NotHealthy {
    /// The cluster is not healthy, with the reason in one sentence.
    #[error("{0}")]
    Flaw(String),
    /// No socket could be opened.
    #[error(transparent)]
    Socket(#[from] OpenError),
}

/// Waits for at most `patience` until the cluster is healthy: every expected servidor answers, all follow one coordinator as
/// members with their current disks, none is far behind, and the broker at every address answers.
///
/// # Errors
/// If the cluster is not healthy in time, with the reason in one sentence.
pub fn check_health(reach: &Reach, patience: Duration) -> Result<Health, NotHealthy> {
    let deadline = Instant::now() + patience;
    let mut poller = StatusPoller::new(reach)?;
    loop {
        let view = poller.look(ANSWER);
        let flaw = match view.flaw(LAG) {
            Some(flaw) => Some(flaw),
            None => silent_broker(reach)?,
        };
        let Some(flaw) = flaw else {
            let index = view.answering().map(|status| status.applied).min().unwrap_or(0);
            return Ok(Health { view, index });
        };
        if Instant::now() >= deadline {
            return Err(NotHealthy::Flaw(flaw));
        }
        thread::sleep(BETWEEN_LOOKS);
    }
}

fn silent_broker(reach: &Reach) -> Result<Option<String>, OpenError> {
    if reach.brokers.is_empty() {
        return Ok(Some("no address of a broker is known".to_owned()));
    }
    for address in &reach.brokers {
        let answer = Asker::new(&reach.context, address.clone())?.ask(&Request::new(Body::Status), ANSWER);
        let served =
            answer.as_deref().map(Reply::decode).is_some_and(|reply| reply.is_ok_and(|r| r.answer.is_ok()));
        if !served {
            return Ok(Some(format!("the broker at {address} does not serve")));
        }
    }
    Ok(None)
}
