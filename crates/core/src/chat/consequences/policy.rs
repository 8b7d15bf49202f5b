//! The answers about an operation that depend on its kind alone.

/// Who may send a kind of operation, and where it goes. It has no default, so each operation answers every question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Policy {
    /// Who may send it at all.
    pub senders: Senders,
    /// Whether backups hold its record.
    pub in_backups: bool,
    /// Whether a token may request it. It must not if its holder could then stay in after the token is revoked.
    pub for_tokens: bool,
    /// Whether it is ordered as soon as its author is proven. It must not be if a servidor has more to check, such as a password or a code.
    pub fast_path: bool,
}

/// Who may send a kind of operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Senders {
    /// Any client whose user has the right.
    Clients,
    /// Only operators, and not even administrators.
    Operators,
    /// Only gateways.
    Gateways,
    /// No client: servidores write it themselves.
    Servidores,
}
