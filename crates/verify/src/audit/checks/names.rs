//! P6: at most one client is told that it took a name, and a history contains one such record.

use std::collections::BTreeMap;

use papo_protocol::Operation;
use papo_protocol::log::{Name, NameKind};
use papo_protocol::operation::Field;

use super::{Promise, Violation};
use crate::audit::act::Act;
use crate::audit::evidence::{Facts, History};
use crate::audit::history::Record;
use crate::audit::names::key;

/// A name and its kind. Users and channels have separate names.
type Claim = (NameKind, String);

pub(super) fn check(facts: &Facts<'_>) -> Vec<Violation> {
    let mut found = two_winners(facts);
    found.extend(facts.histories.iter().flat_map(told_twice));
    found
}

/// Returns the names that an act takes if it succeeds.
fn claims(act: &Act) -> Vec<Claim> {
    if may_reuse_a_name(&act.operation) {
        return Vec::new();
    }
    let mut operation = act.operation.clone();
    let own = matches!(operation, Operation::Login(_)).then(|| (NameKind::User, key(&act.author)));
    let taken = operation.fields_mut().into_iter().filter_map(|part| match part {
        Field::NewName(kind, _, name) => Some((kind, key(name.display()))),
        Field::ExistingName(..) | Field::Text(..) | Field::Hash(_) | Field::InvitationGrant(_) => None,
    });
    // Erased names are all shown alike, although they were different.
    let erased = key(Name::DELETED_USER);
    own.into_iter().chain(taken).filter(|(_, name)| *name != erased).collect()
}

/// Hooks share names, a channel can return to an earlier name or handle, and an invitation for a name resets its password.
fn may_reuse_a_name(operation: &Operation) -> bool {
    match operation {
        Operation::Login(login) => login.grant.is_some_and(|grant| grant.is_named()),
        _ => matches!(
            operation,
            Operation::CreateHook(_) | Operation::RenameChannel(_) | Operation::SetHandle(_)
        ),
    }
}

fn two_winners(facts: &Facts<'_>) -> Vec<Violation> {
    let mut winners: BTreeMap<Claim, Vec<String>> = BTreeMap::new();
    for (id, case) in facts.cases.iter().filter(|(_, case)| !case.acknowledged.is_empty()) {
        for claim in claims(case.act) {
            winners.entry(claim).or_default().push(format!("request {id} of {}", case.client));
        }
    }
    let contested = winners.into_iter().filter(|(_, winners)| winners.len() > 1);
    contested
        .map(|((kind, name), winners)| {
            let kind = match kind {
                NameKind::User => "user",
                NameKind::Channel => "channel",
            };
            let sentence =
                format!("the {kind} name {name:?} was won more than once: by {}", winners.join(" and "));
            Violation::new(Promise::Names, sentence)
        })
        .collect()
}

fn told_twice(history: &History<'_>) -> Vec<Violation> {
    let mut first_of: BTreeMap<Claim, &Record> = BTreeMap::new();
    let mut found = Vec::new();
    for record in &history.dump.records {
        for claim in claims(&record.act) {
            if let Some(first) = first_of.insert(claim, record) {
                let sentence = format!(
                    "the history of {} has one name twice: {} and {}",
                    history.dump.servidor,
                    first.describe(),
                    record.describe()
                );
                found.push(Violation::new(Promise::Names, sentence));
            }
        }
    }
    found
}
