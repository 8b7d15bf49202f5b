//! Remembers whose description has changed lately, so that a client need not list thousands of people to find one.

use std::collections::{BTreeSet, VecDeque};

use papo_protocol::Operation;
use papo_protocol::log::{Entry, Index, NameKind, Payload};
use papo_protocol::operation::Field;
use serde::{Deserialize, Serialize};

use super::Accounts;
use crate::ChatState;
use crate::views::Change;

/// The most changes that are remembered. Their people fit into one reply.
const KEPT: usize = 500;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct RecentPeople {
    /// Entries, each with a user whom it may have changed; the oldest first.
    changes: VecDeque<(Index, Index)>,
    /// No change after this entry is forgotten.
    complete_after: Index,
}

impl RecentPeople {
    /// Knows no changes up to that entry.
    pub(super) const fn after(entry: Index) -> Self {
        Self { changes: VecDeque::new(), complete_after: entry }
    }

    pub(super) fn note(&mut self, entry: Index, user: Index) {
        self.changes.push_back((entry, user));
        if self.changes.len() > KEPT
            && let Some((forgotten, _)) = self.changes.pop_front()
        {
            self.complete_after = forgotten;
        }
    }

    fn since(&self, since: Index) -> Option<BTreeSet<Index>> {
        let later = self.changes.iter().rev().take_while(|(entry, _)| *entry > since);
        (since >= self.complete_after).then(|| later.map(|(_, user)| *user).collect())
    }
}

/// The users who may have changed or been deleted after that entry; `None` if that is not known.
pub(crate) fn people_changed_since(chat: &ChatState, since: Index) -> Option<BTreeSet<Index>> {
    chat.accounts.recent_people.since(since).filter(|_| since <= chat.last_applied())
}

/// Notes whom an accepted entry may have changed.
pub(crate) fn note_changed_people(chat: &mut ChatState, entry: &Entry) {
    if matches!(entry.payload, Payload::Restore(_) | Payload::Fork(_)) {
        chat.accounts.recent_people = RecentPeople::after(entry.index);
        return;
    }
    let mut users = chat.accounts.changed_without_signal(entry);
    users.extend(chat.changes.iter().filter_map(|change| match change {
        Change::Person { user } | Change::Account { user } => Some(user),
        _ => None,
    }));
    for user in users {
        chat.accounts.recent_people.note(entry.index, user);
    }
}

impl Accounts {
    fn changed_without_signal(&self, entry: &Entry) -> BTreeSet<Index> {
        match entry.payload.operation() {
            Some(
                operation @ (Operation::Login(_)
                | Operation::SingleSignOn(_)
                | Operation::SetPassword(_)
                | Operation::SetRole(_)
                | Operation::Deactivate(_)
                | Operation::CreateBot(_)
                | Operation::Provision(_)
                | Operation::EnableSecondFactor(_)
                | Operation::DisableSecondFactor(_)),
            ) => {
                let mut operation = operation.clone();
                let names = operation.fields_mut().into_iter().filter_map(Field::into_name);
                let named =
                    names.filter(|(kind, _)| *kind == NameKind::User).map(|(_, name)| name.id(entry.index));
                named.chain([entry.author.id(entry.index)]).collect()
            }
            Some(Operation::DeleteAccount(request)) => {
                let owner = request.user.as_ref().unwrap_or(&entry.author);
                self.bots_of(owner.id(entry.index)).collect()
            }
            _ => BTreeSet::new(),
        }
    }
}

/// Notes that the entry that is being applied changes a person, without a signal to their channels.
pub(crate) fn note_changed_person(chat: &mut ChatState, user: Index) {
    chat.accounts.recent_people.note(chat.last_applied() + 1, user);
}
