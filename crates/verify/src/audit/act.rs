use papo_protocol::Operation;
use papo_protocol::log::Text;
use papo_protocol::operation::{ConversationRef, Field, Requester};
use serde::{Deserialize, Serialize};

use crate::audit::event::Topic;
use crate::audit::names::key;

/// An operation and its author.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Act {
    /// The user's name. Empty if there is no author.
    pub author: String,
    /// The operation.
    pub operation: Operation,
}

impl Act {
    /// Returns the act of `author` doing `operation`.
    pub fn new(author: &str, operation: impl Into<Operation>) -> Self {
        Self { author: author.to_owned(), operation: operation.into() }
    }

    /// Whether it says something. Only such acts get a [`crate::audit::Fate`].
    pub fn is_said(&self) -> bool {
        self.operation.text().is_some()
    }

    /// Whether it said something whose text has been erased.
    pub(crate) fn is_erased(&self) -> bool {
        self.operation.text().is_some_and(|text| text.as_str().is_none())
    }

    /// Whether it belongs to `topic`.
    pub fn is_in(&self, topic: &Topic) -> bool {
        let from = &self.author;
        match (self.operation.handler().conversation(), topic) {
            (Some(ConversationRef::Channel(channel)), Topic::Channel(topic)) => channel.display() == topic,
            (Some(ConversationRef::User(to)), Topic::Conversation(one, other)) => {
                let both = (from.as_str(), to.display());
                both == (one, other) || both == (other, one)
            }
            (Some(ConversationRef::User(to)), Topic::Private(user, other)) => {
                (from, to.display()) == (user, other)
            }
            _ => false,
        }
    }

    /// Whether both are the same act. Spellings of names may differ, and the text of one may have been erased.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        if self.is_erased() || other.is_erased() {
            self.meaning().without_words() == other.meaning().without_words()
        } else {
            self == other || self.meaning() == other.meaning()
        }
    }

    /// Returns a normal form that is equal for acts with the same meaning. It omits the author of operations that need none,
    /// because not every client sends one.
    pub(crate) fn meaning(&self) -> Self {
        let mut operation = self.operation.clone();
        for part in operation.fields_mut() {
            if let Field::ExistingName(_, _, name) | Field::NewName(_, _, name) = part {
                *name = key(name.display()).as_str().into();
            }
        }
        // Only a record describes its files, and says that its author is a bot.
        if let Some(extensions) = operation.extensions_mut() {
            extensions.files.iter_mut().for_each(|file| file.info = None);
            extensions.bot = false;
        }
        let anonymous = operation.facts().requester == Requester::Anybody;
        Self { author: if anonymous { String::new() } else { key(&self.author) }, operation }
    }

    /// Returns the act with its text and its files erased.
    pub(crate) fn without_words(mut self) -> Self {
        for part in self.operation.fields_mut() {
            if let Field::Text(_, text) = part {
                *text = Text::Erased([0; 16]);
            }
        }
        if let Some(extensions) = self.operation.extensions_mut() {
            extensions.files.clear();
        }
        self
    }
}

/// One line, such as `publish geral "olá" by ana`.
impl std::fmt::Display for Act {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.operation.wire_name())?;
        for part in self.operation.clone().fields_mut() {
            match part {
                Field::ExistingName(_, _, name) | Field::NewName(_, _, name) => {
                    write!(f, " {}", name.display())?;
                }
                Field::Text(_, text) => match text.as_str() {
                    Some(text) => write!(f, " {text:?}")?,
                    None => f.write_str(" (erased)")?,
                },
                Field::InvitationGrant(_) => {}
                Field::Hash(hash) => f.write_str(if hash.is_some() { " (with a password)" } else { "" })?,
            }
        }
        for file in self.operation.extensions().into_iter().flat_map(|extensions| &extensions.files) {
            write!(f, " with file {}", file.id)?;
        }
        if self.author.is_empty() { Ok(()) } else { write!(f, " by {}", self.author) }
    }
}
