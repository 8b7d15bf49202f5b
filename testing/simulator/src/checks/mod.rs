//! Checks of each promise against the recorded history. There is one file per promise, and each check describes a violation in a
//! sentence.
//!
//! The checkers know nothing of the cluster. They are given what is visible from outside, such as the content of a disk or the
//! answer to a client. Each is tested with hand-made bad histories, and some also with random ones (`properties`).

pub mod agreement;
pub mod files;
pub mod mail;
pub mod p10_refusal;
pub mod p11_growth;
pub mod p12_erased;
pub mod p13_private;
pub mod p14_noticed;
pub mod p17_mended;
pub mod p18_whole;
pub mod p1_durable;
pub mod p2_once;
pub mod p3_convergence;
pub mod p4_causal;
pub mod p5_session;
pub mod p6_names;
pub mod p7_availability;
pub mod p8_delivery;
pub mod p9_clock;
#[cfg(test)]
mod properties;
pub mod retention;
pub mod scheduled;

use std::fmt;

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The broken promise.
    pub promise: &'static str,
    /// What happened, in a sentence.
    pub sentence: String,
}

/// The result of a check.
pub type Check = Result<(), Violation>;

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.promise, self.sentence)
    }
}

/// Panics if the promise was broken.
///
/// # Panics
/// With the sentence of the violation. The run ends where the promise was broken.
#[track_caller]
pub fn require(check: Check) {
    if let Err(violation) = check {
        panic!("{violation}");
    }
}

/// Returns a violation of `promise`.
pub(crate) fn broken(promise: &'static str, sentence: impl Into<String>) -> Check {
    Err(Violation { promise, sentence: sentence.into() })
}

#[cfg(test)]
mod testing {
    use std::sync::Arc;

    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::log::{Entry, Index, NameRef, Payload, RequestId};
    use papo_protocol::operation::SendToChannel;
    use papo_protocol::{ConversationName, ConversationTopic, Delivery, Operation, Record, RequestKey};

    use super::Check;

    pub(super) fn key(id: &str) -> RequestKey {
        RequestKey::of("ana", &RequestId::Client(id.to_owned()))
    }

    pub(super) fn entry(index: u64, epoch: u64, lamport: u64, time: i64) -> Arc<Entry> {
        Arc::new(Entry {
            is_authenticated: false,
            index,
            epoch,
            lamport: Lamport::new(lamport),
            time: WallTime::from_nanos(time),
            author: NameRef::NONE,
            request_id: None,
            payload: Payload::Noop,
        })
    }

    pub(super) fn sentence(check: Check) -> String {
        check.expect_err("this history is bad").to_string()
    }

    pub(super) fn record(index: Index, from: &str, operation: impl Into<Operation>) -> Record {
        let (time, clock, operation) = (WallTime::UNIX_EPOCH, Lamport::default(), operation.into());
        Record { index, time, clock, from: from.to_owned(), operation, request_id: None }
    }

    /// Returns a message in a channel that follows the message `previous`.
    pub(super) fn said(index: Index, previous: Index) -> Delivery {
        let record = record(index, "ana", SendToChannel::new("geral".into(), "oi".into()));
        let topic = ConversationTopic::public(ConversationName::Channel("geral".to_owned()));
        Delivery { record, topic, previous, copy: None, aliases: Vec::new() }
    }
}
