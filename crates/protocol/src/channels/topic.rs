use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::record::ConversationName;

/// The topic on which the messages of a conversation are published.
///
/// Written as `<channel>` or `user:<name>`. The topic of a private conversation cannot be guessed:
/// `channel:<name>:<secret>` or `user:<name>:<secret>`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct ConversationTopic {
    /// The conversation.
    pub of: ConversationName,
    /// The part that only servidores can compute; `None` for a public topic.
    pub secret: Option<String>,
}

/// The error for a text that is not the topic of a conversation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadTopic;

impl fmt::Display for BadTopic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not the topic of a conversation")
    }
}

const USER: &str = "user";
const CHANNEL: &str = "channel";

impl ConversationTopic {
    /// The public topic of a conversation.
    pub const fn public(of: ConversationName) -> Self {
        Self { of, secret: None }
    }
}

impl fmt::Display for ConversationTopic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.of, &self.secret) {
            (ConversationName::Channel(channel), None) => write!(f, "{channel}"),
            (ConversationName::Channel(channel), Some(secret)) => write!(f, "{CHANNEL}:{channel}:{secret}"),
            (ConversationName::User(user), None) => write!(f, "{USER}:{user}"),
            (ConversationName::User(user), Some(secret)) => write!(f, "{USER}:{user}:{secret}"),
        }
    }
}

/// Names contain no colon, so the parts are unambiguous.
impl FromStr for ConversationTopic {
    type Err = BadTopic;

    fn from_str(topic: &str) -> Result<Self, BadTopic> {
        let parts: Vec<&str> = topic.split(':').collect();
        let (of, secret) = match parts[..] {
            [channel] => (ConversationName::Channel(channel.to_owned()), None),
            [USER, user] => (ConversationName::User(user.to_owned()), None),
            [USER, user, secret] => (ConversationName::User(user.to_owned()), Some(secret.to_owned())),
            [CHANNEL, channel, secret] => {
                (ConversationName::Channel(channel.to_owned()), Some(secret.to_owned()))
            }
            _ => return Err(BadTopic),
        };
        let is_complete = parts.iter().all(|part| !part.is_empty());
        if is_complete { Ok(Self { of, secret }) } else { Err(BadTopic) }
    }
}

impl TryFrom<String> for ConversationTopic {
    type Error = BadTopic;

    fn try_from(topic: String) -> Result<Self, BadTopic> {
        topic.parse()
    }
}

impl From<ConversationTopic> for String {
    fn from(topic: ConversationTopic) -> Self {
        topic.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn topics_survive_encoding_and_decoding() {
        for topic in
            ["geral", "user", "channel", "user:ana", "user:ana:12ab", "channel:geral:12ab", "channel:user:1"]
        {
            let read = topic.parse().map(|topic: ConversationTopic| topic.to_string());
            assert_eq!(read, Ok(topic.to_owned()));
        }
        for topic in ["", ":", "user:", "user::1", "user:ana:", "channel:geral", "a:b", "user:a:b:c"] {
            assert_eq!(topic.parse::<ConversationTopic>(), Err(BadTopic), "{topic}");
        }
    }
}
