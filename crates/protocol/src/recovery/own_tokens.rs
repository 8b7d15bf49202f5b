use crate::Operation;

impl Operation {
    /// Whether it ends its author's own tokens, unless its request has `keep_tokens`.
    pub fn ends_tokens(&self) -> bool {
        match self {
            Self::Logout(logout) => logout.all,
            Self::SetPassword(_) => true,
            Self::Login(login) => login.grant.is_some_and(|grant| grant.is_named()),
            _ => false,
        }
    }
}
