//! P8: each reader is shown every message once, in order.

use std::collections::{BTreeMap, HashMap};

use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::Field;
use papo_protocol::{ConversationName, ConversationTopic, Delivery, Operation};

use super::{Check, broken};

const P: &str = "P8 delivery";

/// The messages in the log, and what was published and shown of them.
#[derive(Clone, Debug, Default)]
pub struct Deliveries {
    said: BTreeMap<Index, Delivery>,
    tips: BTreeMap<String, Index>,
    shown: HashMap<(String, String), Index>,
}

impl Deliveries {
    /// Returns all messages in order.
    pub fn said(&self) -> impl DoubleEndedIterator<Item = &Delivery> {
        self.said.values()
    }

    /// Returns the last message of each topic.
    pub fn tips(&self) -> &BTreeMap<String, Index> {
        &self.tips
    }

    /// Records a message that was applied.
    ///
    /// # Errors
    /// If the message that it claims to follow is not the last one of its topic.
    pub fn applied(&mut self, delivery: Delivery) -> Check {
        let index = delivery.record.index;
        for (topic, previous) in links(&delivery) {
            let before = self.tips.insert(topic.clone(), index).unwrap_or(0);
            if previous != before {
                let sentence =
                    format!("{topic}: {index} says that it follows {previous}, and follows {before}");
                return broken(P, sentence);
            }
        }
        self.said.insert(index, delivery);
        Ok(())
    }

    /// Records that an account or a channel was deleted. Messages under its name start a new chain.
    pub fn give_back(&mut self, of: ConversationName) {
        self.tips.remove(&ConversationTopic::public(of).to_string());
    }

    /// Checks a message that was sent to a proxy.
    ///
    /// # Errors
    /// If it is not what the log says.
    pub fn published(&self, delivery: &Delivery) -> Check {
        let said =
            self.said.get(&delivery.record.index).map(|said| without_erased_file_names(said, delivery));
        match said.as_ref() {
            Some(said) if said == delivery || without_text(said) == *delivery => Ok(()),
            // A new coordinator may publish a message after somebody whom it names has deleted their account.
            Some(said) if names_deleted_user(delivery) && nameless(said) == nameless(delivery) => Ok(()),
            // Or after its channel was deleted.
            Some(said) if names_deleted_channel(delivery) && placeless(said) == placeless(delivery) => Ok(()),
            Some(_) => {
                broken(P, format!("{} was published otherwise than it was said", delivery.record.index))
            }
            None => broken(P, format!("{} was published and is not committed", delivery.record.index)),
        }
    }

    /// Records that `reader` follows `topic` from now on and must be shown everything after `after`.
    pub fn follows(&mut self, reader: &str, topic: &str, after: Index) {
        self.shown.insert((reader.to_owned(), topic.to_owned()), after);
    }

    /// Records that `reader` no longer follows `topic`.
    pub fn unfollows(&mut self, reader: &str, topic: &str) {
        self.shown.remove(&(reader.to_owned(), topic.to_owned()));
    }

    /// Records that `reader` follows nothing any more.
    pub fn unfollows_all(&mut self, reader: &str) {
        self.shown.retain(|(follower, _), _| follower != reader);
    }

    /// Records that `reader` is shown the message `index`. Topics that the reader does not follow are not checked.
    ///
    /// # Errors
    /// If the reader was shown it before, or missed a message before it.
    pub fn shown(&mut self, reader: &str, topic: &str, index: Index) -> Check {
        let Some(said) = self.said.get(&index) else {
            return broken(P, format!("{reader} was shown {index} of {topic}, which nobody said"));
        };
        // Private messages from a user without a password are not copied to that user's inbox.
        let Some((_, previous)) = links(said).find(|(link, _)| link == topic) else { return Ok(()) };
        let key = (reader.to_owned(), topic.to_owned());
        let Some(before) = self.shown.insert(key, index) else { return Ok(()) };
        if index == before {
            return broken(P, format!("{reader} was shown {index} of {topic} twice"));
        }
        if index < before {
            return broken(P, format!("{reader} was shown {index} of {topic} after {before}"));
        }
        if previous > before {
            return broken(P, format!("{reader} was shown {index} of {topic}, and not {previous}"));
        }
        Ok(())
    }

    /// Checks that every reader was shown everything, once no more messages are in transit.
    ///
    /// # Errors
    /// If a reader missed a message.
    pub fn complete(&self) -> Check {
        for ((reader, topic), shown) in &self.shown {
            let tip = self.tips.get(topic).copied().unwrap_or(0);
            if tip > *shown {
                return broken(P, format!("{reader} was never shown {tip} of {topic}, the last is {shown}"));
            }
        }
        Ok(())
    }
}

/// Returns the conversations in which a message appears, each with the index of the message before it.
fn links(delivery: &Delivery) -> impl Iterator<Item = (String, Index)> {
    let link = |topic: &ConversationTopic, previous: Index| {
        (ConversationTopic::public(topic.of.clone()).to_string(), previous)
    };
    let copy = delivery.copy.as_ref().map(|(topic, previous)| link(topic, *previous));
    [link(&delivery.topic, delivery.previous)].into_iter().chain(copy)
}

/// Returns the message as a servidor publishes it that knows that its text was erased.
fn without_text(delivery: &Delivery) -> Delivery {
    let mut delivery = delivery.clone();
    for part in delivery.record.operation.fields_mut() {
        if let Field::Text(_, text) = part {
            text.erase();
        }
    }
    delivery
}

/// Returns `said` without the names of files that `published` lacks. A servidor that learned of a file after its end never had them.
fn without_erased_file_names(said: &Delivery, published: &Delivery) -> Delivery {
    let mut said = said.clone();
    let files = said.record.files_mut().zip(published.record.files());
    files.filter(|(_, published)| published.name.is_empty()).for_each(|(said, _)| said.name.clear());
    said
}

/// Whether the author, the recipient or anybody whom the message names has deleted their account.
fn names_deleted_user(delivery: &Delivery) -> bool {
    let mut operation = delivery.record.operation.clone();
    let mut fields = operation.fields_mut().into_iter();
    delivery.record.from == Name::DELETED_USER
        || delivery.topic.of == ConversationName::User(Name::DELETED_USER.to_owned())
        || fields.any(|field| {
            matches!(field, Field::ExistingName(NameKind::User, _, user) if user.display() == Name::DELETED_USER)
        })
}

/// Returns the message without its text and without names of users.
fn nameless(delivery: &Delivery) -> Delivery {
    let mut delivery = without_text(delivery);
    delivery.record.from.clear();
    for part in delivery.record.operation.fields_mut() {
        if let Field::ExistingName(NameKind::User, _, user) = part {
            *user = "".into();
        }
    }
    let copy = delivery.copy.as_mut().map(|(topic, _)| topic);
    for topic in [&mut delivery.topic].into_iter().chain(copy) {
        if let ConversationName::User(user) = &mut topic.of {
            user.clear();
        }
    }
    delivery
}

/// Whether one of the names of its channel is erased.
fn names_deleted_channel(delivery: &Delivery) -> bool {
    let erased = ConversationName::Channel(Name::DELETED_USER.to_owned());
    let is_renamed = |name: &NameRef| name.display() == Name::DELETED_USER;
    delivery.aliases.iter().chain([&delivery.topic]).any(|topic| topic.of == erased)
        || matches!(&delivery.record.operation, Operation::RenameChannel(it) if it.name.iter().any(is_renamed))
}

/// Returns the message without its text and without any names.
fn placeless(delivery: &Delivery) -> Delivery {
    let mut delivery = nameless(delivery);
    for (_, name) in delivery.record.operation.fields_mut().into_iter().filter_map(Field::into_name) {
        *name = "".into();
    }
    for topic in delivery.aliases.iter_mut().chain([&mut delivery.topic]) {
        topic.of = ConversationName::Channel(String::new());
    }
    delivery
}

#[cfg(test)]
mod tests {
    use super::super::testing::{said, sentence};
    use super::*;

    fn three() -> Deliveries {
        let mut deliveries = Deliveries::default();
        for (index, previous) in [(2, 0), (5, 2), (9, 5)] {
            assert_eq!(deliveries.applied(said(index, previous)), Ok(()));
        }
        deliveries.follows("bruno", "geral", 0);
        deliveries
    }

    #[test]
    fn a_gap_in_the_chain_is_found() {
        let hole = sentence(three().applied(said(12, 5)));
        assert_eq!(hole, "P8 delivery: geral: 12 says that it follows 5, and follows 9");
    }

    #[test]
    fn a_message_shown_twice_is_found() {
        let mut deliveries = three();
        assert_eq!(deliveries.shown("bruno", "geral", 2), Ok(()));
        let twice = sentence(deliveries.shown("bruno", "geral", 2));
        assert_eq!(twice, "P8 delivery: bruno was shown 2 of geral twice");
    }

    #[test]
    fn a_message_left_out_or_out_of_order_is_found() {
        assert!(sentence(three().shown("bruno", "geral", 5)).contains("and not 2"));
        let mut deliveries = three();
        assert_eq!(deliveries.shown("bruno", "geral", 2), Ok(()));
        assert_eq!(deliveries.shown("bruno", "geral", 5), Ok(()));
        assert!(sentence(deliveries.clone().shown("bruno", "geral", 2)).contains("after 5"));
        assert!(sentence(deliveries.complete()).contains("never shown 9"));
    }

    #[test]
    fn a_publication_without_a_message_is_found() {
        assert!(sentence(three().published(&said(7, 5))).contains("not committed"));
        assert!(sentence(three().published(&said(9, 2))).contains("otherwise"));
    }
}
