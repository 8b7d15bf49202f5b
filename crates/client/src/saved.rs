use std::collections::BTreeMap;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

/// The state from which a session in a later process resumes.
///
/// Everything up to [`Saved::complete`] was shown. The other indexes say how much of each conversation was shown beyond that.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    /// The user's name.
    pub user: String,
    /// The session token, which proves the user's identity at the next login. A secret.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub token: String,
    /// The cluster that the indexes belong to.
    #[serde(default)]
    pub cluster: String,
    /// The highest index that the session received in an answer or a delivery.
    pub seen: Index,
    /// Everything that the user follows was shown up to this index.
    pub complete: Index,
    /// The chat's time at `complete`. It reveals whether the cluster was restored from a backup, after which its history differs.
    #[serde(default)]
    pub at: Option<WallTime>,
    /// The channels that the user follows, each with the index up to which it was shown.
    pub channels: BTreeMap<String, Index>,
    /// Channels that the user left, with the index up to which each was shown, if that is beyond `complete`.
    #[serde(default)]
    pub left: BTreeMap<String, Index>,
    /// Private messages to the user were shown up to this index.
    pub mailbox: Index,
    /// Private messages from the user were shown up to this index.
    pub sent: Index,
    /// The index and time of the last record beyond `complete` in each channel; under the empty name, that of the private messages.
    /// If the chat no longer has one of them, it was restored from a backup.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub delivered: BTreeMap<String, (Index, WallTime)>,
    /// The ids of the user's writes that were confirmed, but whose records have not arrived, by index. The next session
    /// fetches those records, and must know that the user has not missed them.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub written: BTreeMap<Index, String>,
}
