//! A run that only posts one message. Its output often goes to a log or nowhere, so it leaves incoming messages to a later run.

use papo_client::operation::Extensions;
use papo_client::{ConversationName, Event};

use super::messages::message_to;
use super::{Chat, Controller};
use crate::command::NOT_SENT;

/// The state of such a run.
#[derive(Debug, Default)]
pub(super) struct Post {
    /// Whether something was not shown, so that the saved positions must stay before it.
    has_skipped: bool,
    is_confirmed: bool,
}

impl<C: Chat> Controller<C> {
    /// Makes this such a run. Call it before the login.
    pub(crate) fn only_post(&mut self) {
        self.post = Some(Post::default());
    }

    /// Sends the message, unless logging in or entering the channel has failed.
    pub(crate) fn post(&mut self, to: &ConversationName, text: &str) {
        if self.failed {
            return;
        }
        let to = match to {
            ConversationName::Channel(name) => {
                ConversationName::Channel(self.known.channels.meant(name, '#'))
            }
            ConversationName::User(name) => ConversationName::User(self.known.users.meant(name, '@')),
        };
        self.do_it(message_to(&to, text, Extensions::default()), NOT_SENT);
    }

    /// Whether the message is confirmed.
    pub(crate) fn has_posted(&self) -> bool {
        self.post.as_ref().is_some_and(|post| post.is_confirmed)
    }

    /// Called when an operation of the user is stored. Such a run has only one.
    pub(super) fn confirm_post(&mut self) {
        if let Some(post) = &mut self.post {
            post.is_confirmed = true;
        }
    }

    /// Returns the event as this run must handle it, or `None` if it is not for this run.
    pub(super) fn leave_unread(&mut self, event: Event) -> Option<Event> {
        let (Some(post), Some(me)) = (&mut self.post, &self.me) else { return Some(event) };
        match event {
            Event::Message(shown) => {
                post.has_skipped |= shown.own.is_none();
                None
            }
            Event::Restored { .. } => {
                post.has_skipped = true;
                None
            }
            Event::CaughtUp { .. } | Event::Signal(_) => None,
            Event::Progress(saved) if post.has_skipped => {
                Some(Event::Progress(me.state.with_old_positions(saved)))
            }
            event => Some(event),
        }
    }
}
