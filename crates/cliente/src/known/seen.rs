//! The messages that were shown, and the labels by which the user names them.

use std::collections::{HashMap, VecDeque};

use papo_client::ConversationName;
use papo_client::query::PresentMessage;
use papo_protocol::clock::{WallTime, timestamp};

use crate::command::{Label, MOST_HISTORY};

/// The number of messages remembered. The longest history must fit.
const MOST: usize = 2 * MOST_HISTORY;

/// What is known of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SeenMessage {
    pub(crate) index: u64,
    /// Its channel, or the other person.
    pub(crate) of: ConversationName,
    /// The first message of its thread, if it is a reply.
    pub(crate) thread: Option<u64>,
    /// `None` if it is deleted, or was only referred to.
    pub(crate) text: Option<String>,
    /// When it was written, if that is known.
    pub(crate) time: Option<WallTime>,
    /// Whether it was shown itself.
    pub(crate) is_shown: bool,
}

impl SeenMessage {
    pub(crate) fn present(message: &PresentMessage, of: &ConversationName) -> Self {
        let time = timestamp::parse(&message.timestamp);
        let PresentMessage { index, reply_to, message, .. } = message;
        Self { index: *index, of: of.clone(), thread: *reply_to, text: message.clone(), time, is_shown: true }
    }
}

/// The latest messages that were shown. A label is never given twice, so one that is still on the screen cannot name
/// another message.
#[derive(Clone, Debug, Default)]
pub(crate) struct Seen {
    /// In the order of their labels.
    messages: VecDeque<SeenMessage>,
    /// The number of the first label in `messages`.
    first: usize,
    labels: HashMap<u64, Label>,
}

impl Seen {
    /// Remembers a message. If it is known already, it keeps its label.
    pub(crate) fn insert(&mut self, message: SeenMessage) {
        if let Some(known) = self.get_mut(message.index) {
            *known = message;
            return;
        }
        self.labels.insert(message.index, Label(self.first + self.messages.len()));
        self.messages.push_back(message);
        if self.messages.len() > MOST
            && let Some(oldest) = self.messages.pop_front()
        {
            self.labels.remove(&oldest.index);
            self.first += 1;
        }
    }

    /// Gives a label to a message that something refers to.
    pub(crate) fn refer_to(&mut self, index: u64, of: &ConversationName, thread: Option<u64>) {
        if !self.labels.contains_key(&index) {
            self.insert(SeenMessage {
                index,
                of: of.clone(),
                thread,
                text: None,
                time: None,
                is_shown: false,
            });
        }
    }

    pub(crate) fn set_text(&mut self, index: u64, text: Option<&str>) {
        if let Some(message) = self.get_mut(index) {
            message.text = text.map(str::to_owned);
        }
    }

    /// Forgets the texts of a conversation that may be from before that time. Returns whether one of them was shown.
    pub(crate) fn expire(&mut self, of: &ConversationName, before: WallTime) -> bool {
        let mut was_shown = false;
        for message in self.messages.iter_mut().filter(|it| it.of == *of && it.time < Some(before)) {
            was_shown |= message.text.take().is_some() && message.is_shown;
        }
        was_shown
    }

    pub(crate) fn clear(&mut self) {
        *self = Self { first: self.first + self.messages.len(), ..Self::default() };
    }

    pub(crate) fn label(&self, index: u64) -> Option<Label> {
        self.labels.get(&index).copied()
    }

    pub(crate) fn labelled(&self, label: Label) -> Option<&SeenMessage> {
        self.messages.get(label.0.checked_sub(self.first)?)
    }

    pub(crate) fn get(&self, index: u64) -> Option<&SeenMessage> {
        self.labelled(self.label(index)?)
    }

    /// The messages of a conversation that were shown.
    pub(crate) fn shown_in(&self, of: &ConversationName) -> impl Iterator<Item = &SeenMessage> {
        self.messages.iter().filter(move |message| message.is_shown && message.of == *of)
    }

    fn get_mut(&mut self, index: u64) -> Option<&mut SeenMessage> {
        let at = self.label(index)?.0 - self.first;
        self.messages.get_mut(at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_never_names_another_message() {
        let geral = ConversationName::Channel("geral".to_owned());
        let mut seen = Seen::default();
        (0..=MOST as u64).for_each(|index| seen.refer_to(100 + index, &geral, None));
        assert_eq!((seen.labelled(Label(0)), seen.get(100)), (None, None), "the oldest is forgotten");
        assert_eq!(seen.labelled(Label(1)).map(|message| message.index), Some(101));
        seen.clear();
        seen.refer_to(101, &geral, None);
        assert_eq!((seen.labelled(Label(1)), seen.label(101)), (None, Some(Label(MOST + 1))));
    }
}
