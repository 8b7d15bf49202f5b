//! P10: a request that was refused, or turned away at every attempt, did not take effect.

use super::{Promise, Violation};
use crate::audit::evidence::{Case, Facts};
use crate::audit::fate::Fate;
use crate::audit::history::Record;

pub(super) fn check(facts: &Facts<'_>) -> Vec<Violation> {
    let mut found = Vec::new();
    for (id, case) in &facts.cases {
        let Some(answer) = no(case) else { continue };
        let present = facts.histories.iter().find_map(|history| {
            let record = if case.act.is_said() {
                history.records_of(id, case).first().copied()
            } else {
                // A record without an id may belong to another client that won the name.
                history.has_id(id)
            };
            record.map(|record| (&history.dump.servidor, record))
        });
        found.extend(present.map(|(servidor, record)| happened(id, answer, servidor, record)));
    }
    found
}

/// Describes how the request was rejected, if it never got another answer.
fn no(case: &Case<'_>) -> Option<&'static str> {
    if !case.refused.is_empty() && case.acknowledged.is_empty() {
        Some("refused")
    } else {
        case.was_never_ordered().then_some("turned away at every attempt, as certainly never ordered")
    }
}

fn happened(id: &str, answer: &str, servidor: &str, record: &Record) -> Violation {
    let sentence =
        format!("request {id} was {answer}, and the history of {servidor} has {}", record.describe());
    Violation::new(Promise::Refusal, sentence).of(id, Fate::RefusedPresent)
}
