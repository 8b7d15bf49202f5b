//! The recent elections, from what each servidor has seen of them.

use std::collections::BTreeMap;

use papo_protocol::query::Election;

/// How many elections are remembered.
const MOST_ELECTIONS: usize = 10;

/// Returns one election for each epoch, newest first.
///
/// A servidor that was away learns of an election late, so the earliest time counts. And only some servidores may have missed the
/// coordinator before another one was elected.
pub fn merge_elections<'a>(seen: impl IntoIterator<Item = &'a Election>) -> Vec<Election> {
    let mut merged = BTreeMap::new();
    for election in seen {
        let known = merged.entry(election.epoch).or_insert_with(|| election.clone());
        known.failover |= election.failover;
        if election.timestamp < known.timestamp {
            known.timestamp.clone_from(&election.timestamp);
        }
    }
    merged.into_values().rev().take(MOST_ELECTIONS).collect()
}
