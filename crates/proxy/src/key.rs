use papo_protocol::wire::topic::Topic;
use papo_protocol::{ConversationName, ConversationTopic};

/// Returns the key that matches publications with subscriptions: the same for all spellings of a topic, and different for
/// different topics.
///
/// The kind of topic is separate from the name, since the key of a name may look like a topic of another kind: a channel
/// `user：ana`, with the wide colon of Chinese, has the key `user:ana`. Names never contain a zero byte.
pub(crate) fn key(topic: &Topic) -> Vec<u8> {
    let topic = topic.key();
    let (base, ConversationTopic { of, secret }) = match &topic {
        Topic::Messages(topic) => (0, topic),
        Topic::Tips(topic) => (2, topic),
        Topic::Servers => return vec![4],
    };
    let kind = base + u8::from(matches!(of, ConversationName::User(_)));
    [&[kind], of.name().as_bytes(), b"\0", secret.as_deref().unwrap_or_default().as_bytes()].concat()
}

/// Returns the key under which a subscriber without a key of the system gets a topic, in a chat that admits such clients.
pub(crate) fn for_keyless(key: &[u8]) -> Vec<u8> {
    [&[5], key].concat()
}
