use schemars::JsonSchema;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

use super::target;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef, Text};
use crate::operation::{
    ColorChange, ConversationRef, Field, Mentions, MentionsAll, OperationFacts, OperationHandler, Requester,
};

/// Replaces the text of the author's own message. The earlier text is erased from every disk.
///
/// `history`, `sync` and exports then have the new text too. The message loses its preview and its controls.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize, JsonSchema)]
pub struct EditMessage {
    /// The index of the message.
    pub target: Index,
    /// The new text. It may be empty if the message has files, which stay.
    pub message: Text,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
    /// The root of the thread, if the message is a reply. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub thread: Option<Index>,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub mentions: Mentions,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub mentions_all: MentionsAll,
    /// A new colour for the bar beside it, as in `publish`. An empty text removes the bar. Without this key it stays as it is.
    #[serde(default)]
    #[schemars(with = "Option<String>")]
    pub color: ColorChange,
}

impl Serialize for EditMessage {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let has_color = self.color != ColorChange::Keep;
        // The log stores fields by position, so a colour needs the field before it.
        let has_all = !self.mentions_all.is_unset() || has_color && !serializer.is_human_readable();
        let mut fields =
            serializer.serialize_struct("EditMessage", 6 + usize::from(has_all) + usize::from(has_color))?;
        fields.serialize_field("target", &self.target)?;
        fields.serialize_field("message", &self.message)?;
        fields.serialize_field("channel", &self.channel)?;
        fields.serialize_field("dst", &self.dst)?;
        fields.serialize_field("thread", &self.thread)?;
        fields.serialize_field("mentions", &self.mentions)?;
        if has_all {
            fields.serialize_field("mentions_all", &self.mentions_all)?;
        }
        if let ColorChange::To(color) = self.color {
            fields.serialize_field("color", &color.map(|color| color.to_string()).unwrap_or_default())?;
        }
        fields.end()
    }
}

impl EditMessage {
    /// The request, without what the servidor sets.
    pub fn new(target: Index, message: Text) -> Self {
        let (mentions, mentions_all, color) = Default::default();
        Self { target, message, channel: None, dst: None, thread: None, mentions, mentions_all, color }
    }
}

impl OperationHandler for EditMessage {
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
        let mut fields = target::fields(&mut self.channel, &mut self.dst);
        fields.push(Field::Text("message", &mut self.message));
        fields.extend(self.mentions.fields_mut());
        fields
    }

    fn mentions_mut(&mut self) -> Option<(&Text, &mut Mentions, &mut MentionsAll)> {
        Some((&self.message, &mut self.mentions, &mut self.mentions_all))
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        [&mut self.target].into_iter().chain(&mut self.thread).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Text.of_entry(self.target))
    }
}
