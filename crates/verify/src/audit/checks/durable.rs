//! P1: every message that was acknowledged or shown is in every history that reaches its index, with the same content.

use super::{Promise, Violation};
use crate::audit::event::Event;
use crate::audit::evidence::{Case, Facts, History};
use crate::audit::fate::Fate;

pub(super) fn check(facts: &Facts<'_>) -> Vec<Violation> {
    let mut found = Vec::new();
    for history in &facts.histories {
        for (id, case) in &facts.cases {
            found.extend(missing(id, case, history));
            found.extend(altered(id, case, history));
        }
        found.extend(shown_but_missing(facts, history));
    }
    found
}

fn missing(id: &str, case: &Case<'_>, history: &History<'_>) -> Option<Violation> {
    let index = *case.acknowledged.first()?;
    if !history.dump.covers(case.act, index) || !history.records_of(id, case).is_empty() {
        return None;
    }
    let sentence = format!(
        "request {id} ({}) was acknowledged at index {index} and is missing from the history of {}, which reaches {}",
        case.act, history.dump.servidor, history.dump.upto
    );
    Some(Violation::new(Promise::Durable, sentence).of(id, Fate::Lost))
}

fn altered(id: &str, case: &Case<'_>, history: &History<'_>) -> Option<Violation> {
    let record = history.has_id(id)?;
    if record.act.agrees_with(case.act) {
        return None;
    }
    let sentence = format!(
        "request {id} was {}, and the history of {} has {}",
        case.act,
        history.dump.servidor,
        record.describe()
    );
    Some(Violation::new(Promise::Durable, sentence).of(id, Fate::Altered))
}

fn shown_but_missing(facts: &Facts<'_>, history: &History<'_>) -> Vec<Violation> {
    let mut found = Vec::new();
    for entry in facts.ledgers.iter().flat_map(|ledger| ledger.entries()) {
        let Event::Shown { topic, index, request_id } = &entry.event else { continue };
        if !history.dump.covers_topic(topic) || !history.reaches(*index) {
            continue;
        }
        let what = match (history.at(*index), request_id) {
            (None, _) => "nothing at that index".to_owned(),
            (Some(record), Some(_)) if record.request_id.is_some() && record.request_id != *request_id => {
                record.describe()
            }
            (Some(_), _) => continue,
        };
        let sentence = format!(
            "{} was shown message {} at index {index} of {topic}, and the history of {} has {what}",
            entry.client,
            request_id.as_deref().unwrap_or("(without id)"),
            history.dump.servidor
        );
        let violation = Violation::new(Promise::Durable, sentence);
        found.push(match request_id {
            Some(id) => violation.of(id, Fate::Lost),
            None => violation,
        });
    }
    found
}
