//! Messages whose rows a test damages with a [`LogFile`], and what must be served of them afterwards.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::cluster::Cluster;
use crate::plain::ANSWER;
use crate::{LogFile, User};

/// More than half a page of SQLite, so that no two messages share one. So the pages of two messages with a third between them have no
/// entry in common, even on different servidores.
const TEXT_BYTES: usize = 2500;

/// A channel of up to 200 long messages by one user.
pub struct LongMessages {
    user: User,
    channel: String,
    /// The texts that must be served, by their index.
    texts: BTreeMap<u64, String>,
}

impl LongMessages {
    /// Begins in an empty channel.
    pub fn new(user: User, channel: &str) -> Self {
        Self { user, channel: channel.to_owned(), texts: BTreeMap::new() }
    }

    /// Sends a message that repeats these words, so that a search of the disk finds them despite a flipped bit. Returns its index.
    ///
    /// # Errors
    /// If it is refused.
    pub fn send(&mut self, words: &str) -> Result<u64, String> {
        let sentence = format!("{words}, {} {}.", self.channel, self.user.seen);
        let text = sentence.repeat(TEXT_BYTES.div_ceil(sentence.len()));
        self.user.ask("publish", json!({"channel": self.channel, "message": text}))?;
        self.texts.insert(self.user.seen, text);
        Ok(self.user.seen)
    }

    /// Deletes a message.
    ///
    /// # Errors
    /// If that is refused.
    pub fn delete(&mut self, index: u64) -> Result<(), String> {
        self.expect_no_text(index);
        self.user.ask("delete", deletion(index)).map(drop)
    }

    /// Hands a deletion to the broker, even while the chat is unavailable. [`LongMessages::delete`] completes it.
    pub fn begin_to_delete(&mut self, index: u64) {
        self.user.send("delete", deletion(index));
    }

    /// Expects from now on that the text of this message is not served.
    pub fn expect_no_text(&mut self, index: u64) {
        self.texts.remove(&index);
    }

    /// Returns the messages whose texts a servidor does not serve as expected; `None` if it serves none at the moment.
    pub fn wrong_at(&self, cluster: &Cluster, servidor: &str) -> Option<BTreeSet<u64>> {
        let User { session, seen, .. } = &self.user;
        // A servidor that is asked directly does not wait until it has caught up.
        cluster.status(servidor).filter(|status| status.applied >= *seen)?;
        let request = json!({"channel": self.channel, "limit": 200, "session": session});
        let page = cluster.plain_client(servidor).ask("messages", &request, ANSWER)?;
        let text = |message: &Value| {
            let text = message["message"].as_str().filter(|text| !text.is_empty())?;
            Some((message["index"].as_u64()?, text.to_owned()))
        };
        let served: BTreeMap<_, _> = page.data["messages"].as_array()?.iter().filter_map(text).collect();
        let all = served.keys().chain(self.texts.keys()).copied();
        Some(all.filter(|index| served.get(index) != self.texts.get(index)).collect())
    }

    /// Whether a servidor's log holds all expected texts without damage.
    pub fn are_stored_by(&self, cluster: &Cluster, servidor: &str) -> bool {
        LogFile::open(&cluster.data(servidor))
            .is_ok_and(|log| self.texts.values().all(|text| log.holds(text)))
    }
}

fn deletion(index: u64) -> Value {
    json!({"target": index, "request_id": format!("delete-{index}")})
}
