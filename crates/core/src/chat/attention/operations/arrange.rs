use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter, Ruling};
use crate::chat::operation::invalid::{InvalidKey, require};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, Name, NameKind, NameRef};

const MAX_ARRANGED: usize = 1000;

/// Gives a conversation its place in the author's sidebar. What is left out stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Arrange {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    pub with: Option<NameRef>,
    /// Whether it is a favourite.
    pub favourite: Option<bool>,
    /// The id of its section, or 0 for none.
    pub section: Option<Index>,
    /// Whether a private conversation is left out of the sidebar until its next message.
    pub closed: Option<bool>,
}

impl OperationHandler for Arrange {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let is_named = self.channel.is_some() || self.with.is_some();
        require(is_named, "channel", "um canal, se não há `with`", "a channel, unless there is `with`")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel =
            self.channel.iter_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        channel
            .chain(self.with.iter_mut().map(|name| Field::ExistingName(NameKind::User, "with", name)))
            .collect()
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        self.section.iter_mut().filter(|section| **section != 0).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let placement =
            Matter::Placement.of_user(author).in_conversation(self.channel.as_ref(), self.with.as_ref());
        let properties = [
            self.favourite.map(|_| "favourite"),
            self.section.map(|_| "section"),
            self.closed.map(|_| "closed"),
        ];
        let mut effects = Effects::new().confidential();
        for property in properties.iter().flatten() {
            effects = effects.sets(placement.clone().keyed(property));
        }
        match self.section.filter(|section| *section != 0) {
            Some(section) => effects.also(Ruling::Grant, Matter::Existence.of_entry(section)),
            None => effects,
        }
    }
}

impl Rule for Arrange {
    fn use_state(&mut self, chat: &ChatState) {
        // The log must not hold a name that is never checked: a restore would list it.
        self.with.take_if(|_| self.channel.is_some());
        let deleted = self.with.as_ref().and_then(|with| Name::id_in_handle(with.display()));
        if let Some(deleted) = deleted.filter(|user| chat.is_deleted_partner(*user)) {
            self.with = Some(NameRef::ById(deleted));
        }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        let (conversation, missing) = match (&self.channel, &self.with) {
            (Some(channel), _) => (ConversationId::Channel(channel.id(0)), Refusal::NoSuchChannel),
            (None, with) => {
                (ConversationId::User(with.as_ref().map_or(0, |with| with.id(0))), Refusal::NoSuchUser)
            }
        };
        if !context.is_restored && !chat.may_open(user, conversation) {
            return Err(missing);
        }
        if self.closed == Some(true) && !chat.is_private_conversation(conversation) {
            return Err(Refusal::NotClosable);
        }
        let own = chat.personal(user);
        let mut placement = own.arranged.get(&conversation).copied().unwrap_or_default();
        placement.favourite = self.favourite.unwrap_or(placement.favourite);
        placement.closed =
            self.closed.map_or(placement.closed, |is_closed| is_closed.then_some(context.index));
        placement.section = self.section.or(placement.section).filter(|section| *section != 0);
        placement.section.map(|section| own.position_of_section(section)).transpose()?;
        let mut removed = Some(conversation);
        if own.arranged.len() >= MAX_ARRANGED
            && !own.arranged.contains_key(&conversation)
            && !placement.is_default()
        {
            // The user can neither see nor remove what they have lost access to.
            removed = own.arranged.keys().copied().find(|of| !chat.may_open(user, *of));
        }
        let arranged = &mut chat.attention.personal.entry(user).or_default().arranged;
        arranged.remove(&removed.ok_or(Refusal::TooManyArranged)?);
        arranged.extend((!placement.is_default()).then_some((conversation, placement)));
        chat.note(Change::Preferences { user });
        Ok(())
    }
}

impl NoConsequences for Arrange {}
