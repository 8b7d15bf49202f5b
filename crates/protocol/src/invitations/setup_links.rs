//! Setup links, which give a chat its first administrator.

/// What a setup link has where an invitation has `user` or `admin`.
pub const ROLE: &str = "setup";

/// Whether a code has the form of a setup link. That says nothing about its signature.
pub fn is_setup_link(code: &str) -> bool {
    code.split('.').nth(3) == Some(ROLE)
}
