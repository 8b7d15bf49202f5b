//! The refused logins of single sign-on that wait for an administrator.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Doubt, Refusal};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;

const MOST: usize = 200;
const LIFETIME: Duration = Duration::from_hours(30 * 24);

/// By their entries.
pub(super) type Refusals = BTreeMap<Index, StoredRefusal>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct StoredRefusal {
    pub(super) identity: String,
    pub(super) time: WallTime,
    pub(super) doubt: Doubt,
    /// The account that may be theirs, unless it is deleted.
    pub(super) account: Option<Index>,
    pub(super) is_verified: bool,
    pub(super) texts: [ErasableText; 3],
}

impl ChatState {
    pub(super) fn refused_login(&self, identity: &str) -> Option<&StoredRefusal> {
        self.logins.refusals.values().find(|refusal| refusal.identity == identity)
    }

    /// Refuses to settle a login that does not wait. A backup may be restored after its refusals have expired.
    pub(super) fn require_refused_login(&self, context: ApplyContext, identity: &str) -> Result<(), Refusal> {
        if context.is_restored || self.refused_login(identity).is_some() {
            Ok(())
        } else {
            Err(Refusal::NoSuchLogin)
        }
    }

    pub(super) fn add_refused_login(&mut self, index: Index, refusal: StoredRefusal) {
        self.remove_refused_logins(|it| it.identity == refusal.identity);
        self.logins.refusals.insert(index, refusal);
        if self.logins.refusals.len() > MOST {
            self.erasures
                .extend(self.logins.refusals.pop_first().map(|(entry, _)| ErasableData::Text(entry)));
        }
        self.signal_admins();
    }

    pub(super) fn remove_refused_logins(&mut self, is_meant: impl Fn(&StoredRefusal) -> bool) {
        let removed: Vec<_> = self.logins.refusals.extract_if(.., |_, it| is_meant(it)).collect();
        if !removed.is_empty() {
            self.signal_admins();
        }
        self.erasures.extend(removed.into_iter().map(|(entry, _)| ErasableData::Text(entry)));
    }

    pub(super) fn expire_refused_logins(&mut self) {
        let now = self.erasing_time();
        let is_old = |refusal: &StoredRefusal| refusal.time.plus(LIFETIME) < now;
        if self.logins.refusals.values().next().is_some_and(is_old) {
            self.remove_refused_logins(is_old);
        }
    }

    fn signal_admins(&mut self) {
        for admin in self.accounts.admins().collect::<Vec<_>>() {
            self.note_person(admin);
        }
    }
}
