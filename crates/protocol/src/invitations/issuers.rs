//! Who has made an invitation, and how all invitations of one person end. Most are only signed, so they cannot be ended one by one.

use serde::{Deserialize, Serialize};

use crate::accounts::roles::OPERATOR;
use crate::log::Index;

/// Where a grant comes from, since cluster version 5. Backups leave out its numbers, because a restore renumbers the entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GrantOrigin {
    /// The issuer's id.
    pub issuer: Index,
    /// The issuer's version when the invitation was checked.
    pub version: Index,
    /// The entry that has mailed the invitation to a newcomer.
    pub mail: Option<Index>,
}

impl GrantOrigin {
    /// A mail of which a backup knows neither the entry nor the sender.
    pub const SOME_MAIL: Self = Self { issuer: OPERATOR, version: 0, mail: Some(0) };
}
