//! Topics that clients can subscribe to.

use std::fmt;

use crate::{ConversationName, ConversationTopic};

use crate::wire::names;

/// The topic on which new coordinators are announced.
pub const SERVERS: &str = "servers";
/// The topic of the old system's replication. The proxy accepts no subscriptions to it.
pub const REPLICATION: &str = "replication";
/// Prefix of the topics that publish the last index of another topic.
const TIPS: &str = "tip:";

/// A topic on the proxy.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Topic {
    /// The messages of a conversation.
    Messages(ConversationTopic),
    /// The last index of a conversation, and everything in it that is not a message. The topic is `tip:`, followed by
    /// the topic of the messages.
    Tips(ConversationTopic),
    /// Announcements of coordinators.
    Servers,
}

impl Topic {
    /// Parses a topic. Returns `None` if the bytes are not a complete topic: empty, a bare prefix, `replication`, or not UTF-8.
    pub fn parse(topic: &[u8]) -> Option<Self> {
        let topic = std::str::from_utf8(topic).ok()?;
        match topic.strip_prefix(TIPS) {
            Some(of) => of.parse().ok().map(Self::Tips),
            None if topic == SERVERS => Some(Self::Servers),
            None if topic == REPLICATION => None,
            None => topic.parse().ok().map(Self::Messages),
        }
    }

    /// Returns the topic as the first frame of a publication.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.to_string().into_bytes()
    }

    /// Returns the topic with the key of its name in place of the spelling. Two spellings are the same topic if the results are equal.
    #[must_use]
    pub fn key(&self) -> Self {
        let key = |topic: &ConversationTopic| ConversationTopic {
            of: key_of(&topic.of),
            secret: topic.secret.clone(),
        };
        match self {
            Self::Messages(topic) => Self::Messages(key(topic)),
            Self::Tips(topic) => Self::Tips(key(topic)),
            Self::Servers => Self::Servers,
        }
    }
}

/// Returns the conversation with the key of its name in place of the spelling.
pub fn key_of(of: &ConversationName) -> ConversationName {
    match of {
        ConversationName::Channel(name) => ConversationName::Channel(names::key(name)),
        ConversationName::User(name) => ConversationName::User(names::key(name)),
    }
}

impl fmt::Display for Topic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Messages(topic) => write!(f, "{topic}"),
            Self::Tips(topic) => write!(f, "{TIPS}{topic}"),
            Self::Servers => write!(f, "{SERVERS}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn topics_survive_encoding_and_decoding() {
        for topic in [
            "geral",
            "user:ana",
            "user:ana:1f",
            "channel:geral:1f",
            "tip:geral",
            "tip:user:ana:1f",
            "servers",
        ] {
            assert_eq!(Topic::parse(topic.as_bytes()).map(|topic| topic.to_string()), Some(topic.to_owned()));
        }
    }

    #[test]
    fn prefixes_and_internal_topics_are_refused() {
        for bytes in [
            &b""[..],
            b"user:",
            b"tip:",
            b"tip:user:",
            b"replication",
            b"a:b",
            b"tip:a:b",
            b"channel:geral",
            b"\xff",
        ] {
            assert_eq!(Topic::parse(bytes), None, "{bytes:?}");
        }
    }

    #[test]
    fn all_spellings_of_a_name_share_a_topic() {
        let key = |topic: &str| Topic::parse(topic.as_bytes()).expect("a topic").key();
        assert_eq!(key("Obras"), key("obras"));
        assert_eq!(key("tip:user:Ana"), key("tip:user:ana"));
        assert_ne!(key("user:ana"), key("ana"));
        assert_ne!(key("user:ana:1f"), key("user:ana"));
    }
}
