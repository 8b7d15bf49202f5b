//! What is known of an operation before it is applied.

/// The answers about a kind of operation. It has no default, so each operation answers every question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperationFacts {
    /// Who may request it.
    pub requester: Requester,
    /// The key of its author on the wire.
    pub author_key: &'static str,
    /// Whether the reply to its author includes a session.
    pub gives_a_session: bool,
    /// Whether a guest may request it. If not, it is refused before its keys are looked at, so the refusal tells nothing.
    pub for_guests: bool,
    /// Whether a token may request it. It must not if its holder could then stay in after the token is revoked.
    pub for_tokens: bool,
    /// Whether it is ordered as soon as its author is proven. It must not be if a servidor has more to check, such as a password or a code.
    pub fast_path: bool,
    /// Whether recovery compares the ways into its author's account before and after it. An act of the audit trail is compared anyway.
    pub may_give_access: bool,
    /// Whether backups hold its record.
    pub in_backups: bool,
    /// Whether a servidor logs each request for it, also a refused one.
    pub is_logged: bool,
}

/// Who may request an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Requester {
    /// Any client, even without a name.
    Anybody,
    /// A client that gives a name, without proof: the original clients have none.
    Named,
    /// A user who is authenticated by a session.
    Authenticated,
    /// Such a user, or an operator, who gives no name.
    AuthenticatedOrOperator,
    /// Only an operator, and not even an administrator.
    Operator,
    /// A gateway, which has checked who its visitor is. A client's key is not enough.
    Gateway,
    /// No client: servidores write it themselves.
    Servidor,
}

impl Requester {
    /// Whether a person may be the one who requests it.
    pub const fn may_be_person(self) -> bool {
        match self {
            Self::Anybody | Self::Named | Self::Authenticated | Self::AuthenticatedOrOperator => true,
            Self::Operator | Self::Gateway | Self::Servidor => false,
        }
    }

    /// Whether an operator may request it, without a name.
    pub const fn may_be_operator(self) -> bool {
        match self {
            Self::AuthenticatedOrOperator | Self::Operator => true,
            Self::Anybody | Self::Named | Self::Authenticated | Self::Gateway | Self::Servidor => false,
        }
    }
}
