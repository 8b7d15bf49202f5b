//! The refused logins of single sign-on that wait for an administrator.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::{Doubt, Refusal};
use serde::{Deserialize, Serialize};

use super::Credentials;
use crate::erasable_text::ErasableText;
use crate::operation::ApplyContext;
use crate::{ChatState, accounts, timekeeping};

const MOST: usize = 200;
const LIFETIME: Duration = Duration::from_hours(30 * 24);

/// By their entries.
pub(crate) type Refusals = BTreeMap<Index, StoredRefusal>;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredRefusal {
    pub(crate) identity: String,
    pub(crate) time: WallTime,
    pub(crate) doubt: Doubt,
    /// The account that may be theirs, unless it is deleted.
    pub(crate) account: Option<Index>,
    pub(crate) is_verified: bool,
    pub(crate) texts: [ErasableText; 3],
}

impl Credentials {
    pub(crate) fn refused_login(&self, identity: &str) -> Option<&StoredRefusal> {
        self.refusals.values().find(|refusal| refusal.identity == identity)
    }

    /// Refuses to settle a login that does not wait. A backup may be restored after its refusals have expired.
    pub(crate) fn require_refused_login(&self, context: ApplyContext, identity: &str) -> Result<(), Refusal> {
        if context.is_restored || self.refused_login(identity).is_some() {
            Ok(())
        } else {
            Err(Refusal::NoSuchLogin)
        }
    }
}

pub(crate) fn add_refused_login(chat: &mut ChatState, index: Index, refusal: StoredRefusal) {
    remove_refused_logins(chat, |it| it.identity == refusal.identity);
    chat.credentials.refusals.insert(index, refusal);
    if chat.credentials.refusals.len() > MOST {
        chat.erasures
            .extend(chat.credentials.refusals.pop_first().map(|(entry, _)| ErasableData::Text(entry)));
    }
    signal_admins(chat);
}

pub(crate) fn remove_refused_logins(chat: &mut ChatState, is_meant: impl Fn(&StoredRefusal) -> bool) {
    let removed: Vec<_> = chat.credentials.refusals.extract_if(.., |_, it| is_meant(it)).collect();
    if !removed.is_empty() {
        signal_admins(chat);
    }
    chat.erasures.extend(removed.into_iter().map(|(entry, _)| ErasableData::Text(entry)));
}

pub(crate) fn expire_refused_logins(chat: &mut ChatState) {
    let now = timekeeping::erasing_time(chat);
    let is_old = |refusal: &StoredRefusal| refusal.time.plus(LIFETIME) < now;
    if chat.credentials.refusals.values().next().is_some_and(is_old) {
        remove_refused_logins(chat, is_old);
    }
}

fn signal_admins(chat: &mut ChatState) {
    for admin in chat.accounts.admins().collect::<Vec<_>>() {
        accounts::note_person(chat, admin);
    }
}
