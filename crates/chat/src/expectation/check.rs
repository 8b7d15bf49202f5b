//! Compares an expectation with the state. An operation needs no code for this, because its fields say what it names.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::Field;
use papo_protocol::{ConversationId, Expectation, Operation, Refusal};

use crate::operation::WithRule;
use crate::{ChatState, channels};

/// A channel or a person that a write names.
#[derive(Clone, Copy)]
struct Named {
    kind: NameKind,
    key: &'static str,
    /// 0 if nobody has the name.
    id: Index,
}

impl Named {
    fn missing(self) -> Refusal {
        match self.kind {
            NameKind::Channel => Refusal::NoSuchChannel,
            NameKind::User if self.key == "dst" => Refusal::NoSuchRecipient,
            NameKind::User => Refusal::NoSuchUser,
        }
    }

    const fn replaced(self) -> Refusal {
        match self.kind {
            NameKind::Channel => Refusal::ChannelReplaced,
            NameKind::User => Refusal::UserReplaced,
        }
    }
}

impl ChatState {
    /// Checks that an operation would take effect on what its author saw.
    ///
    /// # Errors
    /// What has changed. Whatever is hidden from the author is answered as if it did not exist.
    pub fn require_expected(
        &self,
        author: Index,
        operation: &Operation,
        expected: &Expectation,
    ) -> Result<(), Refusal> {
        let names = self.named_in(operation);
        let channel = names.iter().find(|named| named.kind == NameKind::Channel).map(|named| named.id);
        let revised_at = self.revised_at(operation, channel);
        let is_checkable = expected.link.is_none()
            && (expected.id.is_none() || !names.is_empty())
            && (!expected.private || channel.is_some())
            && (expected.revision.is_none() || revised_at.is_some());
        if !is_checkable {
            return Err(Refusal::BadExpectation);
        }
        for (position, named) in names.into_iter().enumerate() {
            let is_same = match expected.id.filter(|_| position == 0) {
                Some(id) => self.apps.holder_of_id(named.kind, id) == Some(named.id),
                None => expected.as_of.is_none_or(|index| self.had_its_name(named, index)),
            };
            // Looking up a message has checked the access. Authors can delete even where they can no longer read.
            let is_authorized = is_same && operation.handler().target_entry().is_some();
            if !is_authorized && !self.is_known_to(author, operation, named) {
                return Err(named.missing());
            }
            if !is_same {
                return Err(named.replaced());
            }
        }
        if expected.private && channel.is_some_and(|channel| self.is_public_channel(channel)) {
            return Err(Refusal::MadePublic);
        }
        if expected.revision.is_some_and(|seen| revised_at > Some(seen)) {
            return Err(Refusal::TextChanged);
        }
        Ok(())
    }

    /// The channels, and then the people. Those whom a text mentions are not what the write acts on.
    fn named_in(&self, operation: &Operation) -> Vec<Named> {
        let mut operation = operation.clone();
        if let Some((_, mentions, _)) = operation.handler_mut().mentions_mut() {
            mentions.0.clear();
        }
        let mut names = Vec::new();
        for field in operation.fields_mut() {
            if let Field::ExistingName(kind, key, name) = field {
                let id = name
                    .name()
                    .map_or_else(|| name.id(0), |name| channels::id_of(self, kind, name).unwrap_or(0));
                names.push(Named { kind, key, id });
            }
        }
        names.sort_by_key(|named| named.kind != NameKind::Channel);
        names
    }

    /// An id is the index of the entry that introduced the name.
    fn had_its_name(&self, named: Named, index: Index) -> bool {
        named.id <= index
            && !(named.kind == NameKind::Channel && self.channels.may_have_taken_name(named.id, index))
    }

    fn is_known_to(&self, author: Index, operation: &Operation, Named { kind, id, .. }: Named) -> bool {
        let is_operator = author == OPERATOR && operation.facts().requester.may_be_operator();
        match kind {
            NameKind::Channel if is_operator => self.channels.channel_names().is_listed(id),
            NameKind::Channel => {
                channels::may_open(self, author, ConversationId::Channel(id))
                    || self.channels.has_hook(id, author)
                    || channels::may_delete_abandoned(self, author, id)
            }
            NameKind::User => {
                self.accounts.user_names().has(id) && self.channels.may_see(author, id)
                    || channels::may_open(self, author, ConversationId::User(id))
            }
        }
    }

    fn is_public_channel(&self, channel: Index) -> bool {
        self.channels.channel_names().is_listed(channel) && self.channels.may_read(None, channel)
    }

    /// The last entry that changed the text which an operation acts on, or 0. `None` if it acts on no text.
    fn revised_at(&self, operation: &Operation, channel: Option<Index>) -> Option<Index> {
        if let Operation::SetSubject(_) = operation {
            return channel.map(|channel| self.channels.subject_changed_at(channel));
        }
        if let Operation::RenameChannel(_) = operation {
            return channel.map(|channel| self.channels.renamed_at(channel));
        }
        let message = operation.handler().target_entry()?;
        // For a press, this entry holds the buttons.
        let part = operation.rule().entry_to_authorize(self);
        self.messages.revision(message).max(part)
    }
}
