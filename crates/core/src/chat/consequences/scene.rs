//! The chat just before an operation is applied, with what operations need to describe themselves.

use super::{Act, AuditAction};
use crate::chat::operation::{ApplyContext, Field};
use crate::chat::{ChatState, Operation};
use crate::log::{Index, Name, NameKind, NameRef};

/// An operation of the log, and the chat before it is applied.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    pub(in crate::chat) chat: &'a ChatState,
    pub(in crate::chat) context: ApplyContext,
    operation: &'a Operation,
    /// The author's name, if the chat does not have it yet.
    pub(super) new_author: Option<&'a Name>,
}

impl<'a> Scene<'a> {
    pub(in crate::chat) const fn new(
        chat: &'a ChatState,
        operation: &'a Operation,
        context: ApplyContext,
    ) -> Self {
        Self { chat, context, operation, new_author: None }
    }

    pub(in crate::chat) fn id(self, name: &NameRef) -> Index {
        name.id(self.context.index)
    }

    pub(in crate::chat) fn author(self) -> &'a str {
        self.new_author
            .map_or_else(|| self.chat.user_names().display(self.context.author), |name| &name.display)
    }

    pub(in crate::chat) fn user(self, user: &NameRef) -> &'a str {
        self.chat.user_names().display(self.id(user))
    }

    pub(in crate::chat) fn user_or_author(self, user: Option<&NameRef>) -> &'a str {
        user.map_or_else(|| self.author(), |user| self.user(user))
    }

    pub(in crate::chat) fn channel(self, channel: &NameRef) -> &'a str {
        self.chat.channel_names().display(self.id(channel))
    }

    /// Names a message without its text.
    pub(in crate::chat) fn message(self, index: Index, channel: Option<&NameRef>) -> String {
        match channel {
            Some(channel) => format!("message {index} in #{}", self.channel(channel)),
            None => format!("message {index} in a private conversation of {}", self.author()),
        }
    }

    /// An act on the first user and the first channel that the operation names.
    pub(in crate::chat) fn act(self, action: AuditAction) -> Act {
        let mut act = Act::new(action);
        for (kind, name) in self.operation.clone().fields_mut().into_iter().filter_map(Field::into_name).rev()
        {
            match kind {
                NameKind::User => act.user = self.id(name),
                NameKind::Channel => act.channel = self.id(name),
            }
        }
        act.is_private = !self.chat.may_read(None, act.channel);
        act
    }

    /// The same, but on the author if the operation names no user.
    pub(in crate::chat) fn own_act(self, action: AuditAction) -> Act {
        let act = self.act(action);
        if act.user == 0 { Act { user: self.context.author, ..act } } else { act }
    }

    /// A change to a way into the author's own account.
    pub(in crate::chat) fn own_change(self, action: AuditAction) -> Option<Act> {
        self.chat.rules().audits_own_changes().then(|| self.own_act(action))
    }

    /// An act on a message in a channel. The trail gets it only if somebody else wrote that message.
    pub(in crate::chat) fn removal(
        self,
        action: AuditAction,
        message: Index,
        thread: Option<Index>,
    ) -> Option<Act> {
        let act = Act { user: self.context.author, deleted: Some((message, thread)), ..self.act(action) };
        (act.channel != 0 && !self.chat.is_group(act.channel)).then_some(act)
    }

    /// Leaves out what somebody who administers nothing does to their own things.
    pub(in crate::chat) fn unless_personal(self, act: Act) -> Option<Act> {
        let author = self.context.author;
        (act.user != author || self.chat.administers(author)).then_some(act)
    }
}
