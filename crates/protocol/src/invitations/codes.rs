use std::time::Duration;

use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

use super::issuers::GrantOrigin;
use crate::clock::WallTime;

/// How long an invitation is valid.
pub const INVITATION_LIFETIME: Duration = Duration::from_secs(7 * 24 * 3600);

/// What an invitation allows. The login that uses the invitation carries this into the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize)]
pub struct InvitationGrant {
    /// The invitation's id.
    pub id: u64,
    /// When it expires.
    pub until: WallTime,
    /// Whether it makes an administrator.
    pub is_admin: bool,
    /// Whether the invitation is for one name only.
    pub is_named: bool,
    /// Its link says so too, but a guest must stay one even if a restore lacks the link.
    #[serde(default)]
    pub is_guest: bool,
    /// Who has issued it, if that is tracked.
    #[serde(default)]
    pub origin: Option<GrantOrigin>,
}

/// Leaves out the last fields while they have their defaults. The log stores fields by position, so `origin` needs `is_guest`.
impl Serialize for InvitationGrant {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let optional = if self.origin.is_some() { 2 } else { usize::from(self.is_guest) };
        let mut fields = serializer.serialize_struct("InvitationGrant", 4 + optional)?;
        fields.serialize_field("id", &self.id)?;
        fields.serialize_field("until", &self.until)?;
        fields.serialize_field("is_admin", &self.is_admin)?;
        fields.serialize_field("is_named", &self.is_named)?;
        if optional > 0 {
            fields.serialize_field("is_guest", &self.is_guest)?;
        }
        if self.origin.is_some() {
            fields.serialize_field("origin", &self.origin)?;
        }
        fields.end()
    }
}

impl InvitationGrant {
    /// Makes a guest who is in no channel. A restore uses it for an account whose login it leaves out.
    pub const GUEST: Self = Self { is_guest: true, ..Self::single(0, WallTime::NEVER, false) };

    /// Lets one member in.
    pub const fn single(id: u64, until: WallTime, is_named: bool) -> Self {
        Self { id, until, is_admin: false, is_named, is_guest: false, origin: None }
    }

    /// Whether it came with a code that was mailed to one newcomer.
    pub fn is_mailed(self) -> bool {
        self.origin.is_some_and(|origin| origin.mail.is_some())
    }

    /// Whether it makes its user an administrator.
    pub const fn is_admin(&self) -> bool {
        self.is_admin
    }

    /// The id of its link, if that is for guests.
    pub const fn guest_link(&self) -> Option<u64> {
        if self.is_guest { Some(self.id) } else { None }
    }

    /// Whether the invitation is for one name only.
    pub fn is_named(&self) -> bool {
        self.is_named
    }
}
