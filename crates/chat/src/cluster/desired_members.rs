use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::voters::{MAX_MEMBERS, ServerName, is_server_name};
use serde::{Deserialize, Serialize};

/// The names of the desired members. The coordinator changes the voters towards them, one change at a time.
///
/// They begin with the founders of the cluster. From then on there is always at least one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DesiredMembers {
    pub(super) names: BTreeSet<ServerName>,
}

impl DesiredMembers {
    /// The names, in their order.
    pub fn names(&self) -> impl ExactSizeIterator<Item = &str> {
        self.names.iter().map(String::as_str)
    }

    pub(crate) fn as_set(&self) -> &BTreeSet<ServerName> {
        &self.names
    }

    /// Whether a servidor of that name is desired.
    pub fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// Adds the founders of the cluster.
    pub(super) fn bootstrap(&mut self, names: impl Iterator<Item = ServerName>) {
        self.names.extend(names);
    }

    /// Adds `name`. Adding it twice is allowed.
    pub(super) fn add(&mut self, name: &str) -> Result<(), Refusal> {
        if self.contains(name) {
            return Ok(());
        }
        if !is_server_name(name) {
            return Err(Refusal::BadServerName);
        }
        if self.names.len() >= MAX_MEMBERS {
            return Err(Refusal::TooManyMembers);
        }
        self.names.insert(name.to_owned());
        Ok(())
    }

    /// Removes `name`, if it is there. The last one cannot be removed.
    pub(super) fn remove(&mut self, name: &str) -> Result<(), Refusal> {
        if self.contains(name) && self.names.len() == 1 {
            return Err(Refusal::LastMember);
        }
        self.names.remove(name);
        Ok(())
    }
}
