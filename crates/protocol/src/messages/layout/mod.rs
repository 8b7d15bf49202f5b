//! The blocks that a bot shows in a message, in a form or on its Home tab, and the rule for what people enter there.
//!
//! The rules know layouts, not Slack's blocks. Every value is a list of strings, so one rule checks all elements. Slack's JSON is
//! stored beside the layout, unread, because apps expect it back.

mod element;
mod values;

use std::collections::BTreeSet;

use papo_markup::MAX_MENTIONS;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::operation::invalid::require;
use crate::operation::{Color, InvalidKey};

pub use self::element::{Choice, ConversationKind, Element, ElementKind, Trigger};
pub use self::values::{InvalidValue, Occasion, Pick, Problem, Values};

/// Blocks in the order in which they are shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Layout {
    /// The blocks.
    pub blocks: Vec<Block>,
}

/// One part of a layout. Its texts are plain, unless they have the key `markdown`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Block {
    /// A text, which may have a control beside it.
    Section {
        /// With its `action_id`, this names the accessory.
        #[serde(default, skip_serializing_if = "is_default")]
        block_id: String,
        /// The text.
        #[serde(default, skip_serializing_if = "is_default")]
        text: Option<Formatted>,
        /// Short texts in two columns.
        #[serde(default, skip_serializing_if = "is_default")]
        fields: Vec<Formatted>,
        /// The control.
        #[serde(default, skip_serializing_if = "is_default")]
        accessory: Option<Box<Element>>,
    },
    /// A heading.
    Header {
        /// Its text.
        label: String,
    },
    /// A line.
    Divider,
    /// A row of small texts.
    Context {
        /// The texts.
        texts: Vec<Formatted>,
    },
    /// A link to a picture. Clients load nothing from other hosts.
    Image {
        /// What the picture shows.
        label: String,
        /// Its address.
        url: String,
    },
    /// A row of controls, each of which sends an action when it is used.
    Actions {
        /// With its `action_id`, this names an element.
        #[serde(default, skip_serializing_if = "is_default")]
        block_id: String,
        /// The controls.
        elements: Vec<Element>,
    },
    /// A field with a label.
    Input {
        /// With its `action_id`, this names the element. Errors name the block by it.
        block_id: String,
        /// The text above the field.
        label: String,
        /// The text under the field.
        #[serde(default, skip_serializing_if = "is_default")]
        hint: String,
        /// Whether a form can be submitted while the field is empty.
        #[serde(default, skip_serializing_if = "is_default")]
        optional: bool,
        /// Whether using the field sends an action.
        #[serde(default, skip_serializing_if = "is_default")]
        dispatch: bool,
        /// The field.
        element: Box<Element>,
    },
    /// Begins an attachment. The blocks up to the next one stand beside its bar.
    Attachment {
        /// The colour of the bar, as `#rrggbb`.
        #[serde(default, skip_serializing_if = "is_default")]
        color: Option<String>,
    },
    /// A block of a later release.
    #[serde(other)]
    #[schemars(skip)]
    Unknown,
}

/// A text in Markdown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Formatted {
    /// The text, of up to 48 KiB.
    pub markdown: String,
    /// Up to 50 names that are shown as mentions. Only the text of a message notifies people.
    #[serde(default, skip_serializing_if = "is_default")]
    pub mentions: Vec<String>,
}

impl Formatted {
    /// The most bytes of a text. Slack's longest block has 12,000 characters.
    pub const MAX_BYTES: usize = 48 * 1024;
}

impl Layout {
    /// The most blocks. One of Slack's hundred may become two.
    pub const MAX_BLOCKS: usize = 200;

    /// Reads and checks the JSON that a bot has sent. Written again, the layout is no longer than that JSON.
    ///
    /// # Errors
    /// Says which rule the layout breaks.
    pub fn parse(json: &str) -> Result<Self, InvalidKey> {
        let malformed = InvalidKey {
            key: "layout",
            portuguese: "o texto JSON de uma lista de blocos, cada um com `type` e as chaves desse tipo",
            english: "the JSON text of a list of blocks, each with a `type` and the keys of that type",
        };
        let layout: Self = serde_json::from_str(json).map_err(|_| malformed)?;
        layout.check()?;
        // Serde also reads a struct from an array. With their keys, such blocks could outgrow a publication.
        if layout.to_json().len() > json.len() { Err(malformed) } else { Ok(layout) }
    }

    /// Checks a layout that was built in code.
    ///
    /// # Errors
    /// Says which rule the layout breaks.
    pub fn check(&self) -> Result<(), InvalidKey> {
        let fits = self.blocks.len() <= Self::MAX_BLOCKS;
        require(fits, "layout", "uma lista de até 200 blocos", "a list of up to 200 blocks")?;
        self.blocks.iter().try_for_each(Block::check)?;
        require(
            self.texts().all(|text| {
                text.markdown.len() <= Formatted::MAX_BYTES && text.mentions.len() <= MAX_MENTIONS
            }),
            "layout",
            "uma lista de blocos com textos de até 48 KiB e 50 menções",
            "a list of blocks with texts of up to 48 KiB and 50 mentions",
        )?;
        let mut ids = BTreeSet::new();
        for (block_id, element) in self.elements() {
            require(
                !element.action_id.is_empty() && ids.insert((block_id, &element.action_id)),
                "layout",
                "uma lista de blocos em que cada elemento tem seu próprio par de `block_id` e `action_id`",
                "a list of blocks in which each element has its own pair of `block_id` and `action_id`",
            )?;
            element.check()?;
        }
        Ok(())
    }

    /// The text that requests carry.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("its keys are texts")
    }

    /// Whether there is no block.
    pub fn is_empty(&self) -> bool {
        self.blocks.is_empty()
    }

    /// Whether there is an input block.
    pub fn has_inputs(&self) -> bool {
        self.blocks.iter().any(|block| matches!(block, Block::Input { .. }))
    }

    /// The formatted texts of all blocks, and then those of all options.
    pub fn texts(&self) -> impl Iterator<Item = &Formatted> {
        let options = self.elements().flat_map(|(_, element)| &element.options);
        let of_options = options.flat_map(|choice| choice.text.iter().chain(&choice.description));
        self.blocks.iter().flat_map(Block::texts).chain(of_options)
    }

    /// All elements, each with the id of its block.
    pub fn elements(&self) -> impl Iterator<Item = (&str, &Element)> {
        self.blocks.iter().flat_map(Block::elements)
    }

    /// The element with these ids.
    pub fn element(&self, block_id: &str, action_id: &str) -> Option<&Element> {
        self.blocks.iter().find_map(|block| block.element(block_id, action_id))
    }

    /// The element with these ids, if it sends actions.
    pub fn action(&self, block_id: &str, action_id: &str) -> Option<&Element> {
        let mut acting =
            self.blocks.iter().filter(|block| !matches!(block, Block::Input { dispatch: false, .. }));
        acting.find_map(|block| block.element(block_id, action_id))
    }
}

impl Block {
    fn texts(&self) -> Vec<&Formatted> {
        match self {
            Self::Section { text, fields, .. } => text.iter().chain(fields).collect(),
            Self::Context { texts } => texts.iter().collect(),
            Self::Header { .. }
            | Self::Divider
            | Self::Image { .. }
            | Self::Actions { .. }
            | Self::Input { .. }
            | Self::Attachment { .. }
            | Self::Unknown => Vec::new(),
        }
    }

    fn elements(&self) -> impl Iterator<Item = (&str, &Element)> {
        let (block_id, elements): (&str, &[Element]) = match self {
            Self::Section { block_id, accessory: Some(element), .. }
            | Self::Input { block_id, element, .. } => (block_id, std::slice::from_ref(element)),
            Self::Actions { block_id, elements } => (block_id, elements),
            Self::Section { .. }
            | Self::Header { .. }
            | Self::Divider
            | Self::Context { .. }
            | Self::Image { .. }
            | Self::Attachment { .. }
            | Self::Unknown => ("", &[]),
        };
        elements.iter().map(move |element| (block_id, element))
    }

    fn element(&self, block_id: &str, action_id: &str) -> Option<&Element> {
        let found = self.elements().find(|(id, element)| *id == block_id && element.action_id == action_id);
        found.map(|(_, element)| element)
    }

    fn check(&self) -> Result<(), InvalidKey> {
        match self {
            Self::Image { url, .. } => check_link(url),
            Self::Input { element, .. } => require(
                element.kind.keeps_value(),
                "layout",
                "uma lista de blocos sem botões nos blocos `input`",
                "a list of blocks without buttons in `input` blocks",
            ),
            Self::Attachment { color: Some(color) } => require(
                color.parse::<Color>().is_ok_and(|parsed| parsed.to_string().eq_ignore_ascii_case(color)),
                "layout",
                "uma lista de blocos com cores como #2eb886",
                "a list of blocks with colours such as #2eb886",
            ),
            _ => require(
                *self != Self::Unknown,
                "layout",
                "uma lista de blocos de tipos conhecidos",
                "a list of blocks of known types",
            ),
        }
    }
}

/// Whether a button, an option or a picture may lead to this address.
pub fn is_link(url: &str) -> bool {
    let url = url.to_ascii_lowercase();
    let mut rests =
        ["https://", "http://", "mailto:"].into_iter().filter_map(|scheme| url.strip_prefix(scheme));
    rests.any(|rest| !rest.is_empty() && !rest.contains(char::is_control))
}

/// Checks an address in a layout.
///
/// # Errors
/// If it is no link.
pub fn check_link(url: &str) -> Result<(), InvalidKey> {
    require(
        is_link(url),
        "layout",
        "uma lista de blocos em que cada `url` começa com https://, http:// ou mailto:",
        "a list of blocks in which each `url` begins with https://, http:// or mailto:",
    )
}

/// Whether a field may be left out.
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
