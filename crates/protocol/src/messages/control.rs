//! The buttons and menus of a bot's message.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::operation::InvalidKey;

/// The most bytes by which a control grows when its missing keys are written out.
const DEFAULTS_BYTES: usize = 64;

/// A button, or a menu if it has options.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Control {
    /// What `press` names it by.
    pub action_id: String,
    /// Its row. Controls of different rows may have the same `action_id`.
    #[serde(default)]
    pub block_id: String,
    /// The plain text on a button, or on a menu in which nothing is chosen.
    pub label: String,
    /// What the bot gets when the button is pressed. In a menu it is the value of the chosen option.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// `primary` or `danger` for a button, and `overflow` for a menu of actions, which shows no choice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub style: Option<String>,
    /// The plain text that the control belongs to, if the message has several such parts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub context: Option<String>,
    /// What a client asks before it sends the press.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub confirm: Option<Confirmation>,
    /// The options of a menu.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub options: Vec<MenuOption>,
}

/// One option of a menu.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MenuOption {
    /// Its plain text.
    pub label: String,
    /// What `press` names it by, and what the bot gets.
    pub value: String,
}

/// A question before a press, in plain text. Clients use their own words for what is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Confirmation {
    /// The heading.
    pub title: String,
    /// The question.
    pub text: String,
    /// The label for going on.
    pub confirm: String,
    /// The label for going back.
    pub deny: String,
}

impl Control {
    /// The most controls of a message, and the most options of a menu.
    pub const MAX_COUNT: usize = 100;

    /// The most bytes of a message's controls as JSON. Its blocks may have as many.
    pub const MAX_BYTES: usize = 20 * 1024;

    /// Reads a list of controls. A text that is none has no controls.
    pub fn parse_all(json: &str) -> Vec<Self> {
        serde_json::from_str(json).unwrap_or_default()
    }

    /// Checks a list of controls that a bot has sent.
    pub(crate) fn check_all(json: &str) -> Result<(), InvalidKey> {
        let controls = if json.len() <= Self::MAX_BYTES { Self::parse_all(json) } else { Vec::new() };
        let is_valid = |control: &Self| {
            !control.action_id.is_empty()
                && !control.label.is_empty()
                && control.options.len() <= Self::MAX_COUNT
        };
        // Serde also reads a struct from an array. With their keys, such controls could outgrow a publication.
        let room = Self::MAX_BYTES + controls.len() * DEFAULTS_BYTES;
        let fits = serde_json::to_vec(&controls).is_ok_and(|written| written.len() <= room);
        if fits && (1..=Self::MAX_COUNT).contains(&controls.len()) && controls.iter().all(is_valid) {
            return Ok(());
        }
        Err(InvalidKey {
            key: "controls",
            portuguese: "o texto JSON de 1 a 100 controles com `action_id` e `label`, de até 20 KiB",
            english: "the JSON text of 1 to 100 controls with `action_id` and `label`, of up to 20 KiB",
        })
    }
}
