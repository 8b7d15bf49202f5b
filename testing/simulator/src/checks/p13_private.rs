//! P13: private messages are published only on topics that nobody can guess.

use papo_chat::{ChatState, accounts, channels};
use papo_protocol::log::NameKind;
use papo_protocol::wire::names;
use papo_protocol::{ConversationName, ConversationTopic, Delivery};

use super::{Check, broken};

/// Checks a publication. `chat` is the state at its index.
///
/// # Errors
/// If it is private and its topic is not.
pub fn published(chat: &ChatState, delivery: &Delivery) -> Check {
    let topics = [&delivery.topic].into_iter().chain(delivery.copy.as_ref().map(|(topic, _)| topic));
    match topics.chain(&delivery.aliases).find(|topic| topic.secret.is_none() && is_private(chat, topic)) {
        Some(topic) => broken("P13 private", format!("{} was published on {topic}", delivery.record.index)),
        None => Ok(()),
    }
}

/// Checks the topic of a signal. `chat` is the state from which it was made.
///
/// # Errors
/// If everybody can guess the topic, and it is not that of a public channel.
pub fn signalled(chat: &ChatState, topic: &ConversationTopic) -> Check {
    if topic.secret.is_none() && (matches!(topic.of, ConversationName::User(_)) || is_private(chat, topic)) {
        return broken("P13 private", format!("a signal was published on {topic}"));
    }
    Ok(())
}

fn is_private(chat: &ChatState, topic: &ConversationTopic) -> bool {
    let Ok(name) = names::refer(topic.of.name()) else { return false };
    match topic.of {
        ConversationName::User(_) => accounts::is_protected(chat, &name),
        ConversationName::Channel(_) => channels::id_of(chat, NameKind::Channel, &name)
            .is_some_and(|channel| !chat.channels.may_read(None, channel)),
    }
}

#[cfg(test)]
mod tests {
    use papo_chat::NameResolver;
    use papo_protocol::log::{Entry, Payload, Salt};
    use papo_protocol::operation::CreateChannel;

    use super::super::testing::{entry, said, sentence};
    use super::*;

    /// Returns a chat in which the channel `geral` exists.
    fn geral(private: bool) -> ChatState {
        let (mut chat, mut resolver) = (ChatState::new(), NameResolver::default());
        let ana = names::refer("ana").expect("a name");
        let channel = names::refer("geral").expect("a name").into();
        let create = Payload::Chat(CreateChannel { channel, private }.into());
        let (author, payload) = resolver.resolve(&chat, 1, Some(&ana), create, Salt([0; 16]));
        chat.apply(&Entry { author, payload, is_authenticated: true, ..Entry::clone(&entry(1, 1, 1, 1)) });
        chat
    }

    #[test]
    fn a_private_message_on_a_public_topic_is_found() {
        assert_eq!(published(&geral(false), &said(2, 0)), Ok(()));
        assert_eq!(sentence(published(&geral(true), &said(2, 0))), "P13 private: 2 was published on geral");
        let mut hidden = said(2, 0);
        hidden.topic.secret = Some("1f".to_owned());
        assert_eq!(published(&geral(true), &hidden), Ok(()));
        assert_eq!(signalled(&geral(true), &hidden.topic), Ok(()));
        assert!(signalled(&geral(true), &said(2, 0).topic).is_err());
    }
}
