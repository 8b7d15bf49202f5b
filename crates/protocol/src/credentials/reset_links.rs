//! The links with which people replace a forgotten password.

use crate::invitations::codes::InvitationGrant;

/// What a reset link has where an invitation has `user` or `admin`.
pub const ROLE: &str = "reset";

/// A grant has no field to spare. So the id of a reset is this tag, followed by the entry that asked for it.
pub const TAG: u64 = 0x7e_5e7e;
/// How many bits of a link's id hold the entry that asked for it.
pub const ENTRY_BITS: u32 = 40;

/// Whether a code has the form of a reset link. That says nothing about its signature.
pub fn is_reset_link(code: &str) -> bool {
    code.split('.').nth(3) == Some(ROLE)
}

impl InvitationGrant {
    /// Whether it is that of a reset link.
    pub const fn is_reset(self) -> bool {
        self.is_named && self.id >> ENTRY_BITS == TAG
    }
}
