use serde::{Deserialize, Serialize};

use crate::RequestKey;
use crate::clock::Lamport;
use crate::log::{Index, Name, Payload, RequestId, Salt};

/// A client's write on its way to the coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteRequest {
    /// The author's name; `None` if the write has no author. See [`Entry::author`](crate::log::Entry::author).
    pub author: Option<Name>,
    /// The author's user id, if the author is authenticated. It takes precedence over `author`: the name may
    /// belong to another user by now.
    pub authenticated_user: Option<Index>,
    /// See [`Entry::request_id`](crate::log::Entry::request_id).
    pub request_id: RequestId,
    /// What to do. It refers to users and channels by name.
    pub payload: Payload,
    /// The client's Lamport clock.
    pub lamport: Lamport,
    /// Random salt for the texts in `payload`.
    pub salt: Salt,
}

impl WriteRequest {
    /// The key under which the write waits for its answer. An author who is not authenticated is identified
    /// by name, since a new name has no id yet.
    pub fn key(&self) -> RequestKey {
        match self.authenticated_user {
            Some(user) => RequestKey::of_user(user, &self.request_id),
            None => RequestKey::of(self.author.as_ref().map_or("", |name| &name.key), &self.request_id),
        }
    }
}
