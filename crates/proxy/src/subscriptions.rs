//! Decides who may subscribe to what.
//!
//! In ZeroMQ a subscription is a prefix: the empty one receives everything, `user:` every private message, and `ger` the
//! messages in `geral`. Here a subscription must be a complete topic and receives only that topic
//! ([`papo_transport::Kind::ProxyOut`]). Names are compared as everywhere else ([`names`]): `obras` receives the messages in
//! `Obras`. Subscriptions that cannot be a topic would match nothing, but are refused so that the metrics show clients with a
//! bug.
//!
//! Private conversations have topics that cannot be guessed ([`ConversationTopic`]), so a subscription needs no other proof.
//!
//! In a closed chat, a subscriber without a key needs such a secret for public topics too, which [`fan_out`](crate::fan_out) enforces.
//! Otherwise anybody may subscribe to `user:ana` if that name has no password, as the course project's clients do.

use papo_protocol::log::NameKind;
use papo_protocol::wire::names;
use papo_protocol::wire::topic::{REPLICATION, Topic};
use papo_protocol::{ConversationName, ConversationTopic};
use thiserror::Error;

use crate::key::key;

/// Why a subscription is refused. ZeroMQ cannot report this to the subscriber, which simply receives nothing.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Error, strum::IntoStaticStr, strum::VariantArray,
)]
#[strum(serialize_all = "snake_case")]
pub enum Refusal {
    /// The replicated log is not available through the proxy.
    #[error("the replicated log is not for subscribers")]
    Replication,
    /// Nothing is ever published under that topic. It may be the prefix of some, like the empty one and `user:`.
    #[error("not a topic")]
    NotATopic,
    /// The subscriber already has as many subscriptions as it may have.
    #[error("one subscription too many")]
    TooMany,
}

/// A message from a subscriber.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said<'a> {
    /// A subscription to this topic.
    Subscribe(&'a [u8]),
    /// The end of a subscription to this topic.
    Cancel(&'a [u8]),
}

impl<'a> Said<'a> {
    /// Decodes a message from a subscriber. Returns `None` if it is neither of the two.
    pub fn parse(frames: &'a [Vec<u8>]) -> Option<Self> {
        let [frame] = frames else { return None };
        match frame.split_first()? {
            (1, topic) => Some(Self::Subscribe(topic)),
            (0, topic) => Some(Self::Cancel(topic)),
            _ => None,
        }
    }
}

/// Decides on a subscription. Returns the key of the publications that it receives.
///
/// # Errors
/// The reason, if it is refused.
pub fn judge(topic: &[u8]) -> Result<Vec<u8>, Refusal> {
    if topic == REPLICATION.as_bytes() {
        return Err(Refusal::Replication);
    }
    let topic = Topic::parse(topic).ok_or(Refusal::NotATopic)?;
    let exists = match &topic {
        Topic::Servers => true,
        Topic::Messages(ConversationTopic { of, .. }) | Topic::Tips(ConversationTopic { of, .. }) => match of
        {
            ConversationName::User(name) => is_a_name(NameKind::User, name),
            ConversationName::Channel(name) => is_a_name(NameKind::Channel, name),
        },
    };
    if exists { Ok(key(&topic)) } else { Err(Refusal::NotATopic) }
}

/// Returns whether a user or channel can have that name. It may be spelled as no new name can be, for example with another kind
/// of space.
fn is_a_name(kind: NameKind, text: &str) -> bool {
    let is_one = |text: &str| names::parse(kind, text).is_ok();
    is_one(text) || names::refer(text).is_ok_and(|name| is_one(&name.key))
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    fn open(topic: &str) -> Result<(), Refusal> {
        judge(topic.as_bytes()).map(drop)
    }

    #[test]
    fn complete_topics_are_accepted() {
        for topic in [
            "s",
            "ti",
            "replicatio",
            "user",
            "tip:u",
            "geral",
            "bom dia",
            "são-paulo",
            "x",
            "users",
            "serversx",
            "server-room",
            "tips",
            "Servidores",
            "user:ana",
            "servers",
            "tip:geral",
            "tip:user:ana",
        ] {
            assert_eq!(open(topic), Ok(()), "{topic}");
        }
    }

    #[test]
    fn prefixes_of_topics_are_refused() {
        for topic in ["", "user:", "tip:", "tip:user:"] {
            assert_eq!(open(topic), Err(Refusal::NotATopic), "{topic:?}");
        }
    }

    #[test]
    fn all_spellings_of_a_name_share_a_topic() {
        for (one, other) in [
            ("Obras", "obras"),
            ("user:Ana", "user:ana"),
            ("tip:user:Ana", "tip:user:ANA"),
            ("café", "cafe\u{301}"),
            ("bom dia", "Bom\u{a0}dia"),
        ] {
            let [one, other] = [one, other].map(|topic| judge(topic.as_bytes()));
            assert!(one.is_ok());
            assert_eq!(one, other);
        }
    }

    /// The key of a wide colon is a colon.
    #[test]
    fn a_channel_name_is_never_mistaken_for_another_kind_of_topic() {
        for (channel, private) in [("user：ana", "user:ana"), ("tip：geral", "tip:geral")] {
            let [channel, private] = [channel, private].map(|topic| judge(topic.as_bytes()));
            assert!(channel.is_ok());
            assert_ne!(channel, private);
        }
    }

    #[test]
    fn the_log_of_the_servidores_cannot_be_subscribed_to() {
        assert_eq!(open("replication"), Err(Refusal::Replication));
        for topic in ["Replication", "replication:1", "tip:replication"] {
            assert_eq!(open(topic), Err(Refusal::NotATopic), "{topic}");
        }
        assert_eq!(open("replications"), Ok(()), "a channel can have that name");
    }

    #[test]
    fn invalid_names_are_refused() {
        let long = "x".repeat(10_000);
        for topic in [
            "user: ana",
            "user:ana ",
            "Servers",
            "tip:servers",
            "tip:tip:",
            "a:b",
            " ",
            "a\nb",
            "\u{0}",
            &long,
        ] {
            assert_eq!(open(topic), Err(Refusal::NotATopic), "{topic:?}");
        }
        assert_eq!(judge(b"caf\xc3"), Err(Refusal::NotATopic), "half a character");
    }

    #[test]
    fn private_and_public_topics_of_one_name_differ() {
        for (private, public) in [("user:ana:1f", "user:ana"), ("channel:geral:1f", "geral")] {
            let [private, public] = [private, public].map(|topic| judge(topic.as_bytes()).expect("a topic"));
            assert_ne!(private, public);
        }
        assert_ne!(judge(b"user:ana:1f"), judge(b"user:ana:1e"));
        assert_eq!(judge(b"user:Ana:1f"), judge(b"user:ana:1f"));
    }

    #[test]
    fn only_subscriptions_and_cancellations_are_accepted() {
        let frames = |parts: &[&[u8]]| -> Vec<Vec<u8>> { parts.iter().map(|part| part.to_vec()).collect() };
        assert_eq!(Said::parse(&frames(&[b"\x01geral"])), Some(Said::Subscribe(b"geral")));
        assert_eq!(Said::parse(&frames(&[b"\x00geral"])), Some(Said::Cancel(b"geral")));
        assert_eq!(Said::parse(&frames(&[b"\x01"])), Some(Said::Subscribe(b"")));
        let garbage: [&[&[u8]]; 5] = [&[], &[b""], &[b"geral"], &[b"\x02geral"], &[b"\x01geral", b"more"]];
        for garbage in garbage {
            assert_eq!(Said::parse(&frames(garbage)), None, "{garbage:?}");
        }
    }

    proptest! {
        #[test]
        fn only_the_exact_name_receives_private_messages(
            topic in prop_oneof![
                vec(any::<u8>(), 0..12),
                "(user[:：]|tip[:：])?[abA:]{0,2}".prop_map(String::into_bytes),
            ],
            user in "[ab]{1,2}",
        ) {
            let private = judge(format!("user:{user}").as_bytes());
            let is_theirs = topic.to_ascii_lowercase() == format!("user:{user}").as_bytes();
            prop_assert_eq!(judge(&topic) == private, is_theirs);
        }
    }
}
