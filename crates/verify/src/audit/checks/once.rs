//! P2: a request takes effect once, and all its final answers are the same, however often it was sent.

use std::collections::HashMap;

use super::{Promise, Violation};
use crate::audit::act::Act;
use crate::audit::evidence::{Case, Facts, History};
use crate::audit::fate::Fate;
use crate::audit::history::Record;

pub(super) fn check(facts: &Facts<'_>) -> Vec<Violation> {
    let said_once = said_once(facts);
    let mut found: Vec<_> =
        facts.histories.iter().flat_map(|history| twice_in_history(facts, history, &said_once)).collect();
    for (id, case) in &facts.cases {
        found.extend(two_answers(id, case));
    }
    found
}

/// Maps each act that exactly one request asked for to that request. A second record of such an act is the same request again,
/// even if the record has lost the request's id.
fn said_once<'a>(facts: &Facts<'a>) -> HashMap<Act, &'a str> {
    let mut asked: HashMap<Act, Vec<&str>> = HashMap::new();
    for (id, case) in facts.cases.iter().filter(|(_, case)| case.act.is_said()) {
        asked.entry(case.act.meaning()).or_default().push(id);
    }
    asked.into_iter().filter(|(_, ids)| ids.len() == 1).map(|(act, ids)| (act, ids[0])).collect()
}

fn twice_in_history(
    facts: &Facts<'_>,
    history: &History<'_>,
    said_once: &HashMap<Act, &str>,
) -> Vec<Violation> {
    let mut first_of: HashMap<(&str, Option<&str>), &Record> = HashMap::new();
    let mut found = Vec::new();
    for record in &history.dump.records {
        let asked = said_once.get(&record.act.meaning()).copied();
        let Some(id) = asked.or(record.request_id.as_deref()) else { continue };
        // The ids in ledgers are unique. Other programs may choose the same id for different authors.
        let author = (!facts.cases.contains_key(id)).then_some(record.act.author.as_str());
        let Some(first) = first_of.insert((id, author), record) else { continue };
        let sentence = format!(
            "request {id} took effect twice in the history of {}: {}, and {}",
            history.dump.servidor,
            first.describe(),
            record.describe()
        );
        found.push(Violation::new(Promise::Once, sentence).of(id, Fate::Duplicated));
    }
    found
}

fn two_answers(id: &str, case: &Case<'_>) -> Option<Violation> {
    let what = case.act;
    let sentence = if let (Some(index), Some(reason)) = (case.acknowledged.first(), case.refused.first()) {
        format!("request {id} ({what}) was both acknowledged, at index {index}, and refused: {reason:?}")
    } else {
        let first = case.refused.first()?;
        let other = case.refused.iter().find(|reason| *reason != first)?;
        format!("request {id} ({what}) was refused in two ways: {first:?} and {other:?}")
    };
    Some(Violation::new(Promise::Once, sentence))
}
