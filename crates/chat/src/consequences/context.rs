//! The chat just before an operation is applied, with what operations need to describe themselves.

use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::Field;
use papo_protocol::{AuditAction, Operation};

use crate::ChatState;
use crate::consequences::Act;
use crate::operation::ApplyContext;

/// An operation of the log, and the chat before it is applied.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub(crate) chat: &'a ChatState,
    pub(crate) entry: ApplyContext,
    operation: &'a Operation,
    /// The author's name, if the chat does not have it yet.
    pub(crate) new_author: Option<&'a Name>,
}

impl<'a> Context<'a> {
    pub(crate) const fn new(chat: &'a ChatState, operation: &'a Operation, entry: ApplyContext) -> Self {
        Self { chat, entry, operation, new_author: None }
    }

    pub(crate) fn id(self, name: &NameRef) -> Index {
        name.id(self.entry.index)
    }

    pub(crate) fn author(self) -> &'a str {
        self.new_author
            .map_or_else(|| self.chat.accounts.user_names().display(self.entry.author), |name| &name.display)
    }

    pub(crate) fn user(self, user: &NameRef) -> &'a str {
        self.chat.accounts.user_names().display(self.id(user))
    }

    pub(crate) fn user_or_author(self, user: Option<&NameRef>) -> &'a str {
        user.map_or_else(|| self.author(), |user| self.user(user))
    }

    pub(crate) fn channel(self, channel: &NameRef) -> &'a str {
        self.chat.channels.channel_names().display(self.id(channel))
    }

    /// Names a message without its text.
    pub(crate) fn message(self, index: Index, channel: Option<&NameRef>) -> String {
        match channel {
            Some(channel) => format!("message {index} in #{}", self.channel(channel)),
            None => format!("message {index} in a private conversation of {}", self.author()),
        }
    }

    /// An act on the first user and the first channel that the operation names.
    pub(crate) fn act(self, action: AuditAction) -> Act {
        let mut act = Act::new(action);
        for (kind, name) in self.operation.clone().fields_mut().into_iter().filter_map(Field::into_name).rev()
        {
            match kind {
                NameKind::User => act.user = self.id(name),
                NameKind::Channel => act.channel = self.id(name),
            }
        }
        act.is_private = !self.chat.channels.may_read(None, act.channel);
        act
    }

    /// The same, but on the author if the operation names no user.
    pub(crate) fn own_act(self, action: AuditAction) -> Act {
        let act = self.act(action);
        if act.user == 0 { Act { user: self.entry.author, ..act } } else { act }
    }

    /// A change to a way into the author's own account.
    pub(crate) fn own_change(self, action: AuditAction) -> Option<Act> {
        self.chat.cluster.rules().audits_own_changes().then(|| self.own_act(action))
    }

    /// An act on a message in a channel. The trail gets it only if somebody else wrote that message.
    pub(crate) fn removal(self, action: AuditAction, message: Index, thread: Option<Index>) -> Option<Act> {
        let act = Act { user: self.entry.author, deleted: Some((message, thread)), ..self.act(action) };
        (act.channel != 0 && !self.chat.channels.is_group(act.channel)).then_some(act)
    }

    /// Leaves out what somebody who administers nothing does to their own things.
    pub(crate) fn unless_personal(self, act: Act) -> Option<Act> {
        let author = self.entry.author;
        (act.user != author || self.chat.accounts.administers(author)).then_some(act)
    }
}
