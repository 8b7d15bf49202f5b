/// A room as LiveKit lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallRoom {
    /// Its name.
    pub name: String,
    /// Who is connected to it.
    pub participants: Vec<CallParticipant>,
}

impl CallRoom {
    /// A room with these participants.
    pub const fn new(name: String, participants: Vec<CallParticipant>) -> Self {
        Self { name, participants }
    }
}

/// A participant as LiveKit lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallParticipant {
    /// The identity that `join_call` has given out.
    pub identity: String,
    /// Whether its media are connected.
    pub is_active: bool,
}

impl CallParticipant {
    /// A participant with this identity.
    pub const fn new(identity: String, is_active: bool) -> Self {
        Self { identity, is_active }
    }
}
