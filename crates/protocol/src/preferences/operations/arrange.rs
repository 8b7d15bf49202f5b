use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects, MergeRule};
use crate::log::{Index, NameKind, NameRef};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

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
            ConflictKey::Placement.of_user(author).in_conversation(self.channel.as_ref(), self.with.as_ref());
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
            Some(section) => effects.also(MergeRule::Grant, ConflictKey::Existence.of_entry(section)),
            None => effects,
        }
    }
}
