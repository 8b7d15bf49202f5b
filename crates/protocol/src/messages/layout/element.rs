//! The buttons, menus and fields of a layout.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};

use super::{Formatted, check_link, is_default};
use crate::Confirmation;
use crate::operation::InvalidKey;
use crate::operation::invalid::require;

/// A button, a menu or a field. Each type ignores the keys that do not concern it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Element {
    /// What it is.
    #[serde(rename = "type")]
    pub kind: ElementKind,
    /// Its name within its block.
    pub action_id: String,
    /// The text on a button, or in a field that is empty.
    #[serde(default, skip_serializing_if = "is_default")]
    pub label: String,
    /// What screen readers say instead of a button's label.
    #[serde(default, skip_serializing_if = "is_default")]
    pub description: String,
    /// `primary` or `danger` for a button, or `trash` for one that shows only that icon.
    #[serde(default, skip_serializing_if = "is_default")]
    pub style: Option<String>,
    /// The address that a button opens. It sends its action too.
    #[serde(default, skip_serializing_if = "is_default")]
    pub url: Option<String>,
    /// What a client asks before a press or a choice counts.
    #[serde(default, skip_serializing_if = "is_default", serialize_with = "without_empty_texts")]
    pub confirm: Option<Confirmation>,
    /// Whether that question warns of a danger.
    #[serde(default, skip_serializing_if = "is_default")]
    pub warns: bool,
    /// If there are any, only these people, such as `@ana`, see a button and can press it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub visible_to: Vec<String>,
    /// Whether it gets the focus when its form opens.
    #[serde(default, skip_serializing_if = "is_default")]
    pub focus: bool,
    /// Its values until the person changes them.
    #[serde(default, skip_serializing_if = "is_default")]
    pub initial: Vec<String>,
    /// What can be chosen.
    #[serde(default, skip_serializing_if = "is_default")]
    pub options: Vec<Choice>,
    /// Whether a menu takes several choices. Checkboxes always do.
    #[serde(default, skip_serializing_if = "is_default")]
    pub multiple: bool,
    /// The most choices.
    #[serde(default, skip_serializing_if = "is_default")]
    pub max_choices: Option<usize>,
    /// Whether a text may have several lines.
    #[serde(default, skip_serializing_if = "is_default")]
    pub multiline: bool,
    /// The fewest characters of a text, or of the query for which an external menu asks its bot.
    #[serde(default, skip_serializing_if = "is_default")]
    pub min_length: usize,
    /// The most characters of a text.
    #[serde(default, skip_serializing_if = "is_default")]
    pub max_length: Option<usize>,
    /// Whether a number may have a fraction.
    #[serde(default, skip_serializing_if = "is_default")]
    pub decimal: bool,
    /// The least number.
    #[serde(default, skip_serializing_if = "is_default")]
    pub min: Option<String>,
    /// The greatest number.
    #[serde(default, skip_serializing_if = "is_default")]
    pub max: Option<String>,
    /// When a typed field sends its action. The default is `enter`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub triggers: Vec<Trigger>,
    /// What a menu of conversations offers. The default is everything.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include: Vec<ConversationKind>,
    /// Whether a menu of conversations begins with the one that the person has open.
    #[serde(default, skip_serializing_if = "is_default")]
    pub default_to_current: bool,
    /// Whether the bot wants to answer a form in the chosen conversation.
    #[serde(default, skip_serializing_if = "is_default")]
    pub responds: bool,
    /// The time zone that is named beside a time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub time_zone: String,
}

/// The type of an element, which decides what its values are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ElementKind {
    /// A button. It has no value.
    #[default]
    Button,
    /// A menu of actions. Only its own action has a value, which is that of an option.
    Overflow,
    /// Thumbs up and down, which are its two options. Its value is like that of `overflow`.
    Feedback,
    /// Any text.
    Text,
    /// A number such as `-1.5`.
    Number,
    /// An e-mail address.
    Email,
    /// A web address.
    Url,
    /// A menu. Its values are those of its options.
    Select,
    /// Radio buttons. The value is that of an option.
    Radios,
    /// Checkboxes. The values are those of the options.
    Checkboxes,
    /// A menu whose options the bot suggests. Each value is the JSON text of an object with `label` and `value`.
    External,
    /// A menu of people and channels, with values such as `@ana` and `#ops`.
    Conversations,
    /// A date such as `2027-01-31`.
    Date,
    /// A time such as `09:30`.
    Time,
    /// A moment, in seconds since 1970.
    Datetime,
    /// An element of a later release.
    #[serde(other)]
    #[schemars(skip)]
    Unknown,
}

/// One option of an element.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Choice {
    /// Its plain text.
    pub label: String,
    /// What the bot gets.
    pub value: String,
    /// What a checkbox or a radio button shows instead of the label.
    #[serde(default, skip_serializing_if = "is_default")]
    pub text: Option<Formatted>,
    /// The text under it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub description: Option<Formatted>,
    /// The heading above it and its neighbours.
    #[serde(default, skip_serializing_if = "is_default")]
    pub group: String,
    /// The address that it opens in a menu of actions.
    #[serde(default, skip_serializing_if = "is_default")]
    pub url: Option<String>,
}

/// When a typed field sends its action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Trigger {
    /// The person presses Enter.
    Enter,
    /// The person pauses while typing.
    Typing,
}

/// A part of what a menu of conversations can offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ConversationKind {
    /// People.
    People,
    /// Bots.
    Bots,
    /// Public channels.
    Public,
    /// Private channels.
    Private,
    /// Groups of people.
    Groups,
}

impl ElementKind {
    /// Whether an element of this type has a value between its actions.
    pub const fn keeps_value(self) -> bool {
        !matches!(self, Self::Button | Self::Overflow | Self::Feedback)
    }
}

impl Element {
    /// The most values that the element takes.
    pub fn most_values(&self) -> usize {
        match self.kind {
            ElementKind::Button => 0,
            ElementKind::Checkboxes => self.options.len(),
            ElementKind::Select | ElementKind::External | ElementKind::Conversations if self.multiple => {
                self.max_choices.unwrap_or(usize::MAX)
            }
            _ => 1,
        }
    }

    /// Whether a menu of conversations offers any of these kinds.
    pub fn includes(&self, kinds: &[ConversationKind]) -> bool {
        self.include.is_empty() || kinds.iter().any(|kind| self.include.contains(kind))
    }

    pub(super) fn check(&self) -> Result<(), InvalidKey> {
        require(
            self.kind != ElementKind::Unknown,
            "layout",
            "uma lista de blocos com elementos de tipos conhecidos",
            "a list of blocks with elements of known types",
        )?;
        require(
            self.check_offered(&self.initial).is_ok(),
            "layout",
            "uma lista de blocos em que `initial` só tem valores que o elemento aceita",
            "a list of blocks in which `initial` has only values that its element takes",
        )?;
        let of_options = self.options.iter().flat_map(|choice| &choice.url);
        self.url.iter().chain(of_options).try_for_each(|url| check_link(url))
    }
}

/// A [`Confirmation`] writes all of its keys, with which a layout would grow.
fn without_empty_texts<S: Serializer>(
    confirm: &Option<Confirmation>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let texts = confirm.iter().flat_map(|Confirmation { title, text, confirm, deny }| {
        [("title", title), ("text", text), ("confirm", confirm), ("deny", deny)]
    });
    let given: Vec<_> = texts.filter(|(_, text)| !text.is_empty()).collect();
    serializer.collect_map(given)
}
