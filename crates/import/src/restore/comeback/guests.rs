//! Who is a guest at some point of a log, and where the links lead. No record says that a guest has joined those channels.

use std::collections::{HashMap, HashSet};

use papo_core::chat::Operation;
use papo_core::log::Index;

use crate::backup::read::Saved;
use crate::decisions::makes_guest;

#[derive(Default)]
pub(super) struct Guests {
    users: HashSet<Index>,
    /// The author of each link, and then its channels, also the deleted ones.
    links: HashMap<u64, Vec<Index>>,
}

impl Guests {
    pub(super) fn add(&mut self, Saved { old, provenance, .. }: &Saved) {
        let Some(ids) = provenance.as_ref().map(|it| &it.ids) else { return };
        match (&old.operation, makes_guest(&old.operation), ids.last()) {
            (Operation::CreateInvitationLink(link), ..) => _ = self.links.insert(link.id, ids.clone()),
            (_, Some(true), Some(user)) => _ = self.users.insert(*user),
            (_, Some(false), Some(user)) => _ = self.users.remove(user),
            _ => {}
        }
    }

    pub(super) fn contains(&self, user: Index) -> bool {
        self.users.contains(&user)
    }

    /// The author of the link, if this is a login with one that leads to the channel.
    pub(super) fn host(&self, operation: &Operation, channel: Index) -> Option<Index> {
        let Operation::Login(login) = operation else { return None };
        let (author, channels) = self.links.get(&login.grant?.guest_link()?)?.split_first()?;
        channels.contains(&channel).then_some(*author)
    }
}
