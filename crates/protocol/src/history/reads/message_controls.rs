use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Control;
use crate::log::Index;
use crate::query::{Audience, BadKey, Lookup, QueryFacts, QueryHandler};

/// Reads the buttons and menus of some messages, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageControls {
    /// Up to 50 indices. One that has no controls, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The controls that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ControlList {
    /// The messages that have controls.
    pub messages: Vec<ControlledMessage>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
}

/// The controls of one message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ControlledMessage {
    /// The index of the message.
    pub index: Index,
    /// What to show above the controls, if not the message's own text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The users whom that text mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<String>,
    /// The buttons and menus.
    pub controls: Vec<Control>,
}

impl QueryHandler for MessageControls {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}
