use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};
use crate::{Control, Layout};

/// The most bytes of the text, as for any message.
const MESSAGE_BYTES: usize = 8192;

/// Shows a message of the asker, a bot, to one person on the devices that they have open. Nothing of it is stored.
///
/// It arrives as the signal `ephemeral`. If that would exceed 60,000 bytes, it has only the text and the controls.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ShowEphemeral {
    /// The index of the command or the press that it answers. That decides who sees it, and where.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interaction: Option<Index>,
    /// The person who sees it, if it answers nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NameRef>,
    /// A channel of that person. Without one, it appears in their private conversation with the bot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The root of the thread in which it appears.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// A number that the bot chooses. The message replaces an earlier one with the same number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The text. Without text and controls, the message with that `id` is removed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Its buttons and menus, as in `controls`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub controls: Option<String>,
    /// The blocks that clients draw instead of the text and the controls, as a JSON text. They are left out if they are too large.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<String>,
    /// A text that the bot gets back when the layout is used. The person can read it, but not change it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The `id` of the first part, if this is a later part of a long message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<u64>,
}

impl QueryHandler for ShowEphemeral {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: true,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let user = self.to.as_mut().map(|name| (NameKind::User, name));
        let channel = self.channel.as_mut().map(|name| (NameKind::Channel, name));
        user.into_iter().chain(channel).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.interaction.is_none() && self.to.is_none() {
            return Err(BadKey::Missing("to"));
        }
        if self.message.is_none() && self.controls.is_none() && self.id.is_none() {
            return Err(BadKey::Missing("message"));
        }
        if self.message.as_ref().is_some_and(|text| text.len() > MESSAGE_BYTES) {
            return Err(BadKey::Range("message"));
        }
        if let Some(layout) = &self.layout {
            Layout::parse(layout).map_err(|_| BadKey::Range("layout"))?;
            self.message.as_ref().or(self.controls.as_ref()).ok_or(BadKey::Missing("message"))?;
        }
        self.controls.as_deref().map_or(Ok(()), Control::check_all).map_err(|_| BadKey::Range("controls"))
    }
}
