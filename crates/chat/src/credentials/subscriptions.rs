//! The browsers that get Web Push.
//!
//! A subscription belongs to a session, and is erased when that is ended. If that is a session of single sign-on, the subscription
//! outlasts its expiry, and then only asks to sign in. It holds the key that the browser expects pushes to be signed with. So it still
//! works after a restore, which gives the chat a new key.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Subscription;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use super::Credentials;
use crate::ChatState;
use crate::accounts::sessions::unhex;
use crate::erasable_text::ErasableText;

/// A subscription in the state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredSubscription {
    pub(super) user: Index,
    pub(crate) session_id: u64,
    pub(super) since: WallTime,
    pub(super) until: WallTime,
    /// When its session expires.
    pub(super) reads_until: WallTime,
    /// The endpoint, `p256dh`, `auth`, the language, the page and the signing key.
    pub(super) texts: [ErasableText; 6],
}

impl StoredSubscription {
    const fn entry(&self) -> Index {
        self.texts[0].set
    }
}

/// All subscriptions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Subscriptions {
    pub(crate) by_id: BTreeMap<u64, StoredSubscription>,
    /// The entries and ids of each user's subscriptions, oldest first. No set is empty.
    by_user: BTreeMap<Index, BTreeSet<(Index, u64)>>,
    by_end: BTreeSet<(WallTime, u64)>,
}

impl Subscriptions {
    /// The ids of a user's subscriptions, oldest first.
    pub(super) fn ids_of(&self, user: Index) -> Vec<u64> {
        self.by_user.get(&user).into_iter().flatten().map(|(_, id)| *id).collect()
    }
}

impl Credentials {
    /// The users who have a subscription.
    pub fn subscribers(&self) -> impl Iterator<Item = Index> {
        self.subscriptions.by_user.keys().copied()
    }

    pub(crate) fn is_subscriber(&self, user: Index) -> bool {
        self.subscriptions.by_user.contains_key(&user)
    }

    /// The subscriptions of a user, oldest first, including expired ones.
    pub fn subscriptions(&self, user: Index) -> impl Iterator<Item = Subscription> {
        self.subscriptions.ids_of(user).into_iter().filter_map(|id| {
            let stored = &self.subscriptions.by_id[&id];
            let [endpoint, p256dh, auth, language, page, key] =
                stored.texts.each_ref().map(|it| it.text.to_string());
            let signing_key = unhex(&key)?.try_into().ok()?;
            let StoredSubscription { until, reads_until, .. } = *stored;
            Some(Subscription { id, endpoint, p256dh, auth, language, page, signing_key, until, reads_until })
        })
    }

    /// The session of each subscription of a user, and when that subscription expires.
    pub(super) fn pushed_sessions(&self, user: Index) -> impl Iterator<Item = (u64, WallTime)> {
        self.subscriptions.ids_of(user).into_iter().map(|id| {
            let stored = &self.subscriptions.by_id[&id];
            (stored.session_id, stored.until)
        })
    }
}

/// The private VAPID key of new subscriptions; `None` before the cluster is founded.
pub fn push_signing_key(chat: &ChatState) -> Option<[u8; 32]> {
    let mut key = blake3::derive_key("papo push", chat.accounts.session_key()?.secret());
    // A scalar of P-256 is neither 0 nor as large as the order of the curve.
    key[0] &= 0x7f;
    key[31] |= 1;
    Some(key)
}

/// Adds a subscription in place of any other with that endpoint. Erases those that have expired, which nothing else would.
pub(super) fn add_subscription(chat: &mut ChatState, id: u64, subscription: StoredSubscription) {
    end_subscription(chat, id);
    while let Some(&(_, expired)) =
        chat.credentials.subscriptions.by_end.first().filter(|(until, _)| *until <= subscription.since)
    {
        end_subscription(chat, expired);
    }
    chat.credentials.subscriptions.by_end.insert((subscription.until, id));
    chat.credentials
        .subscriptions
        .by_user
        .entry(subscription.user)
        .or_default()
        .insert((subscription.entry(), id));
    chat.credentials.subscriptions.by_id.insert(id, subscription);
}

pub(super) fn end_subscription(chat: &mut ChatState, id: u64) {
    let Some(ended) = chat.credentials.subscriptions.by_id.remove(&id) else { return };
    chat.credentials.subscriptions.by_end.remove(&(ended.until, id));
    let others = chat.credentials.subscriptions.by_user.entry(ended.user).or_default();
    others.remove(&(ended.entry(), id));
    if others.is_empty() {
        chat.credentials.subscriptions.by_user.remove(&ended.user);
    }
    chat.erasures.push(ErasableData::Text(ended.entry()));
}

/// Ends the subscriptions of one session of a user, or of all their sessions.
pub(crate) fn end_subscriptions(chat: &mut ChatState, user: Index, session: Option<u64>) {
    for id in chat.credentials.subscriptions.ids_of(user) {
        if session.is_none_or(|session| chat.credentials.subscriptions.by_id[&id].session_id == session) {
            end_subscription(chat, id);
        }
    }
}

pub(crate) fn end_other_subscriptions(chat: &mut ChatState, user: Index, session: u64) {
    for id in chat.credentials.subscriptions.ids_of(user) {
        if chat.credentials.subscriptions.by_id[&id].session_id != session {
            end_subscription(chat, id);
        }
    }
}
