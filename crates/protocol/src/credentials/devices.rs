//! Keeps the lists of devices complete.

use std::time::Duration;

use crate::clock::WallTime;
use crate::{SESSION_LIFETIME, SessionClaims, SessionKind};

/// A row outlasts its session by this, so that a renewal waits for the log only after a day without use.
pub const RENEWAL_MARGIN: Duration = Duration::from_hours(24);

impl SessionClaims {
    /// Until when its row must be shown after a use.
    pub fn listed_until(&self, used_at: WallTime) -> WallTime {
        if SessionKind::of(self.id) == SessionKind::SignOn {
            self.until
        } else {
            // A session in use may be renewed, or subscribe to pushes, for a whole lifetime from now.
            self.until.max(used_at.plus(SESSION_LIFETIME)).plus(RENEWAL_MARGIN)
        }
    }
}
