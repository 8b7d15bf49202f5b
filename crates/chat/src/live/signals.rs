//! What waits to be published outside the log.

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, ConversationTopic, Signal};

use crate::{ChatState, channels};

/// The signals and tips that are not published yet.
#[derive(Clone, Debug, Default)]
pub struct Signals {
    signals: Vec<(ConversationTopic, Signal)>,
    pub(crate) notices: Vec<(ConversationTopic, Index)>,
}

impl Signals {
    /// Publishes a signal in a channel, or to the devices of a user. An inbox whose topic everybody can guess gets none.
    pub(crate) fn send(&mut self, chat: &ChatState, to: ConversationId, signal: Signal) {
        if matches!(to, ConversationId::Channel(_)) || chat.channels.has_private_topic(to) {
            self.signals.push((channels::topic(chat, to), signal));
        }
    }

    /// How many signals wait to be published.
    pub(crate) const fn backlog(&self) -> usize {
        self.signals.len()
    }

    /// Returns the tips that cannot wait for their turn: until it gets one, a gateway passes on public channels to somebody
    /// who has lost them, and gets no messages of a private channel whose topic has changed.
    pub fn take_notices(&mut self) -> Vec<(ConversationTopic, Index)> {
        std::mem::take(&mut self.notices)
    }

    /// Returns the signals to publish, each with its topic.
    pub fn take_signals(&mut self) -> Vec<(ConversationTopic, Signal)> {
        std::mem::take(&mut self.signals)
    }
}
