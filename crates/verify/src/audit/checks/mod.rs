//! One checker for each promise. A checker takes the facts and returns all violations.

mod convergence;
mod delivery;
mod durable;
mod names;
mod once;
mod order;
mod refusal;
mod session;

use serde::Serialize;

use crate::audit::event::RequestId;
use crate::audit::evidence::{Evidence, Facts};
use crate::audit::fate::Fate;

/// A promise that this module checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Promise {
    /// P1: an acknowledged message or file is stored, unchanged.
    #[serde(rename = "P1")]
    Durable,
    /// P2: a request takes effect once and gets one answer.
    #[serde(rename = "P2")]
    Once,
    /// P3: every servidor has the same history.
    #[serde(rename = "P3")]
    Convergence,
    /// P4: there is one order, in which clocks grow and a cause precedes its effects.
    #[serde(rename = "P4")]
    Order,
    /// P5: a client reads its own writes, and never an older state than before.
    #[serde(rename = "P5")]
    Session,
    /// P6: a name has one owner.
    #[serde(rename = "P6")]
    Names,
    /// P8: a follower is shown every message once, in order.
    #[serde(rename = "P8")]
    Delivery,
    /// P10: a refused request takes no effect.
    #[serde(rename = "P10")]
    Refusal,
    /// P12: an erased file is gone from every servidor.
    #[serde(rename = "P12")]
    Erased,
}

impl Promise {
    /// All promises, in order.
    pub const ALL: [Self; 9] = [
        Self::Durable,
        Self::Once,
        Self::Convergence,
        Self::Order,
        Self::Session,
        Self::Names,
        Self::Delivery,
        Self::Refusal,
        Self::Erased,
    ];
}

impl std::fmt::Display for Promise {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Durable => "P1 durable",
            Self::Once => "P2 once",
            Self::Convergence => "P3 convergence",
            Self::Order => "P4 causal order",
            Self::Session => "P5 session",
            Self::Names => "P6 unique names",
            Self::Delivery => "P8 delivery",
            Self::Refusal => "P10 refusal",
            Self::Erased => "P12 erased",
        })
    }
}

/// One broken promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// The promise.
    pub promise: Promise,
    /// What happened, in one sentence that names the message, the client or the servidor.
    pub sentence: String,
    /// The request that it concerns, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request_id: Option<RequestId>,
    /// What it means for that request, if anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub fate: Option<Fate>,
}

impl Violation {
    pub(crate) fn new(promise: Promise, sentence: String) -> Self {
        Self { promise, sentence, request_id: None, fate: None }
    }

    fn of(mut self, request_id: &str, fate: Fate) -> Self {
        self.request_id = Some(request_id.to_owned());
        self.fate = Some(fate);
        self
    }

    fn of_record(self, record: &crate::audit::history::Record, fate: Fate) -> Self {
        match &record.request_id {
            Some(id) => self.of(id, fate),
            None => self,
        }
    }
}

/// Checks one promise.
pub fn check(promise: Promise, evidence: &Evidence<'_>) -> Vec<Violation> {
    check_facts(promise, &Facts::gather(evidence))
}

pub(crate) fn check_facts(promise: Promise, facts: &Facts<'_>) -> Vec<Violation> {
    let mut found = match promise {
        Promise::Durable => durable::check(facts),
        Promise::Once => once::check(facts),
        Promise::Convergence => convergence::check(facts),
        Promise::Order => order::check(facts),
        Promise::Session => session::check(facts),
        Promise::Names => names::check(facts),
        Promise::Delivery => delivery::check(facts),
        Promise::Refusal => refusal::check(facts),
        Promise::Erased => Vec::new(),
    };
    found.extend(facts.files.violations.iter().filter(|violation| violation.promise == promise).cloned());
    found
}
