//! Finds the people of an export who have an account here already.

use std::collections::{HashMap, HashSet};

use papo_chat::{Candidate, Claims, Identification, identify};
use papo_import_formats::{Person, Role};
use papo_protocol::Trace;
use papo_protocol::log::Index;

use crate::here::{Here, User, is_deleted};

/// The chat's accounts, by the traces of their addresses. Comparing each person with all accounts would take minutes.
pub(super) struct Acquaintances<'a> {
    by_trace: HashMap<String, Vec<&'a User>>,
}

/// An account that has somebody's address.
pub(super) enum Acquaintance<'a> {
    /// It is theirs.
    Same(&'a User),
    /// An administrator must decide that.
    Doubtful(&'a User),
}

impl<'a> Acquaintances<'a> {
    /// `taken` has the keys of the accounts that belong to people of this export. Its other people are somebody else.
    pub(super) fn new(here: &'a Here, taken: &HashSet<String>) -> Self {
        let mut by_trace: HashMap<_, Vec<_>> = HashMap::new();
        for (_, user) in here
            .users
            .iter()
            .filter(|(key, user)| !taken.contains(*key) && !user.name.is_empty() && !is_deleted(&user.name))
        {
            let stored = user.erased_traces.split_whitespace().chain(user.claimed_traces.split_whitespace());
            let own = user.email.as_deref().map(|address| Trace::Address.of(address));
            for trace in stored.map(str::to_owned).chain(own).collect::<HashSet<_>>() {
                by_trace.entry(trace).or_default().push(user);
            }
        }
        Self { by_trace }
    }

    /// Somebody who has left the other chat is nobody here: a newcomer may have their address.
    pub(super) fn find(&self, person: &Person) -> Option<Acquaintance<'a>> {
        let address = person.email.as_deref().filter(|_| can_log_in(person))?;
        let users = self.by_trace.get(&Trace::Address.of(address))?;
        let candidates = (0..).zip(users).map(|(position, user)| {
            Candidate::new(
                position,
                user.email.as_deref().unwrap_or_default(),
                user.is_deactivated != Some(true),
            )
            .with_traces(&user.erased_traces, &user.claimed_traces)
        });
        let user = |position: Index| users[position as usize];
        match identify(&Claims::imported(address), candidates) {
            // Anybody could read what an account without a password gets.
            Identification::Proven(it) if user(it).is_protected => Some(Acquaintance::Same(user(it))),
            Identification::Proven(it) | Identification::Doubtful(it, _) => {
                Some(Acquaintance::Doubtful(user(it)))
            }
            _ => None,
        }
    }
}

/// Single sign-on could not tell whose account such an address opens.
pub(super) fn shared_addresses(people: &[Person]) -> HashSet<String> {
    let mut seen = HashSet::new();
    let addresses = people.iter().filter(|it| can_log_in(it)).filter_map(|it| it.email.as_deref());
    addresses.map(str::to_ascii_lowercase).filter(|address| !seen.insert(address.clone())).collect()
}

fn can_log_in(person: &Person) -> bool {
    !person.is_deactivated && !matches!(person.role, Role::Bot | Role::Outsider)
}
