/// How far a servidor trusts the sender of a request, and who may register. Clients do not set it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Access {
    /// Who sends the request.
    pub sender: Sender,
    /// Who may register a new name.
    pub registration: Registration,
    /// Whether the sender has a gateway's key.
    pub is_gateway: bool,
}

/// Who sends a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sender {
    /// A client that can only log in until it has a session.
    Client,
    /// A client of an open system, where names need no password.
    OpenClient,
    /// An operator or a service, connected to a broker.
    #[default]
    Trusted,
    /// Someone with an operator's key, connected directly to the servidor.
    Operator,
}

/// Whether the sender of one request may register a new name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Registration {
    /// Anyone who can reach the chat.
    #[default]
    Open,
    /// People with an invitation from an administrator or an operator.
    Invite,
    /// People with an invitation from an operator.
    Closed,
}
