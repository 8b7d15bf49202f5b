use std::ops::{Deref, DerefMut};

use schemars::JsonSchema;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

use super::target;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{ConversationRef, Field, InvalidKey, OperationFacts, OperationHandler, Requester};
use crate::{Control, Layout};

/// Gives buttons, menus and a layout to a message of the author, a bot. They replace earlier ones, and an edit of the message removes them.
///
/// `controls` holds up to 100 controls in up to 20 KiB. A control with `options` is a menu. For example:
///
/// `[{"action_id": "approve", "label": "Approve", "value": "order 7", "style": "primary"}]`
///
/// `[{"action_id": "stage", "label": "Deploy to", "options": [{"label": "Staging", "value": "staging"}]}]`
///
/// With a `layout`, all texts may have 52 KiB together. The web app shows a layout instead of the message's text, while search,
/// notifications and lists use the text.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct SetControls(Box<SetControlsFields>);

/// The fields of [`SetControls`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize, JsonSchema)]
pub struct SetControlsFields {
    /// The index of the message.
    pub target: Index,
    /// The list of controls, as a JSON text. Without it, the message loses its controls.
    pub controls: Option<Text>,
    /// What clients that draw the controls show instead of the message's text, if that text names them.
    pub caption: Option<Text>,
    /// A text that the bot gets back with each press. Slack's programs get their blocks that way.
    pub blocks: Option<Text>,
    /// The index of the message or the edit to whose text the controls belong. They are refused after a later edit.
    pub revision: Option<Index>,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
    /// The blocks that pages draw instead of the text and the controls, as a JSON text. With `[]`, `blocks` are kept without any controls.
    #[serde(default)]
    pub layout: Option<Text>,
    /// The first part of the long text that the message continues. That stays so after an edit.
    #[serde(default)]
    pub continues: Option<Index>,
}

impl Serialize for SetControlsFields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // The log stores fields by position, so the later ones come together.
        let has_later_keys = self.has_later_keys();
        let mut fields =
            serializer.serialize_struct("SetControlsFields", if has_later_keys { 10 } else { 8 })?;
        fields.serialize_field("target", &self.target)?;
        fields.serialize_field("controls", &self.controls)?;
        fields.serialize_field("caption", &self.caption)?;
        fields.serialize_field("blocks", &self.blocks)?;
        fields.serialize_field("revision", &self.revision)?;
        fields.serialize_field("channel", &self.channel)?;
        fields.serialize_field("dst", &self.dst)?;
        fields.serialize_field("thread", &self.thread)?;
        if has_later_keys {
            fields.serialize_field("layout", &self.layout)?;
            fields.serialize_field("continues", &self.continues)?;
        }
        fields.end()
    }
}

impl SetControlsFields {
    const fn has_later_keys(&self) -> bool {
        self.layout.is_some() || self.continues.is_some()
    }

    /// Whether it sets controls or a layout, instead of removing them.
    pub const fn has_content(&self) -> bool {
        self.controls.is_some() || self.layout.is_some()
    }

    /// Nothing would erase these texts later.
    fn drop_unused_texts(&mut self) {
        if !self.has_content() {
            self.caption = None;
            self.blocks = None;
        }
    }
}

impl Deref for SetControls {
    type Target = SetControlsFields;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for SetControls {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}

impl SetControls {
    /// The keys whose texts are JSON, and have a limit of their own.
    pub const JSON_KEYS: [&str; 2] = ["controls", "blocks"];

    /// The most bytes of all texts beside a layout. They must fit into a publication, and into a `schedule` beside its text.
    pub const MAX_BYTES: usize = 52 * 1024;

    /// The request, without what the servidor sets.
    pub fn new(target: Index, controls: &[Control]) -> Self {
        let controls = serde_json::to_string(controls).ok().filter(|_| !controls.is_empty()).map(Text::from);
        Self(Box::new(SetControlsFields {
            target,
            controls,
            caption: None,
            blocks: None,
            revision: None,
            channel: None,
            dst: None,
            thread: None,
            layout: None,
            continues: None,
        }))
    }

    /// The controls; none if they are erased.
    pub fn parsed(&self) -> Vec<Control> {
        self.controls.as_ref().and_then(Text::as_str).map(Control::parse_all).unwrap_or_default()
    }

    /// The layout, unless it is empty or erased.
    pub fn parsed_layout(&self) -> Option<Layout> {
        Layout::parse(self.layout.as_ref()?.as_str()?).ok().filter(|layout| !layout.is_empty())
    }

    /// What bots get back, unless it is erased.
    pub fn source(&self) -> Option<&str> {
        self.blocks.as_ref()?.as_str()
    }

    /// Whether `blocks` and `layout` are within their limits.
    pub fn fits(&self) -> bool {
        if self.layout.is_none() {
            return self.blocks.as_ref().is_none_or(|blocks| blocks.len() <= Control::MAX_BYTES);
        }
        let texts = [&self.controls, &self.caption, &self.blocks, &self.layout];
        texts.into_iter().flatten().map(Text::len).sum::<usize>() <= Self::MAX_BYTES
    }
}

impl OperationHandler for SetControls {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let keys = &mut *self.0;
        let mut fields = target::fields(&mut keys.channel, &mut keys.dst);
        for (key, text) in [
            ("controls", &mut keys.controls),
            ("caption", &mut keys.caption),
            ("blocks", &mut keys.blocks),
            ("layout", &mut keys.layout),
        ] {
            fields.extend(text.as_mut().map(|text| Field::Text(key, text)));
        }
        fields
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        self.drop_unused_texts();
        if let Some(controls) = self.controls.as_ref().and_then(Text::as_str) {
            Control::check_all(controls)?;
        }
        let Some(layout) = self.layout.as_ref().and_then(Text::as_str) else {
            return require(self.fits(), "blocks", "um texto de até 20 KiB", "a text of up to 20 KiB");
        };
        require(
            self.fits(),
            "layout",
            "de até 52 KiB, com os outros textos",
            "of up to 52 KiB, with the other texts",
        )?;
        Layout::parse(layout).map(drop)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        let keys = &mut *self.0;
        [&mut keys.target].into_iter().chain(&mut keys.thread).chain(&mut keys.continues).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .sets(ConflictKey::Controls.of_entry(self.target))
            .yields_to(ConflictKey::Text.of_entry(self.target))
    }
}
