use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef, Text};
use crate::messages::operations::target;
use crate::operation::invalid::{normalize_line, require};
use crate::operation::{ConversationRef, Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Gives the author's message the preview of a link. Only a gateway may request it, so nobody can make up what a site says.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct AddPreview(pub Box<AddPreviewFields>);

/// The fields of [`AddPreview`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AddPreviewFields {
    /// The index of the message.
    pub target: Index,
    /// The link, as the message has it.
    pub address: Option<Text>,
    /// The title of its page.
    pub title: Option<Text>,
    /// The description of its page.
    pub description: Option<Text>,
    /// The index of the message or the edit whose text has the link. The preview is refused after a later edit.
    pub revision: Option<Index>,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl AddPreview {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "add_preview";

    /// The longest link, in bytes.
    pub const ADDRESS_BYTES: usize = 2048;

    /// The most characters of a title, and of a description.
    pub const TEXT_CHARS: usize = 300;

    /// The request, without what the servidor sets.
    pub fn new(
        target: Index,
        revision: Index,
        address: &str,
        title: &str,
        description: Option<&str>,
    ) -> Self {
        Self(Box::new(AddPreviewFields {
            target,
            address: Some(address.into()),
            title: Some(title.into()),
            description: description.map(Text::from),
            revision: Some(revision),
            channel: None,
            dst: None,
        }))
    }
}

impl OperationHandler for AddPreview {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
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
        let texts = [
            ("address", &mut keys.address),
            ("title", &mut keys.title),
            ("description", &mut keys.description),
        ];
        let texts = texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?)));
        target::fields(&mut keys.channel, &mut keys.dst).into_iter().chain(texts).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        let keys = &mut *self.0;
        for (key, text) in [("title", &mut keys.title), ("description", &mut keys.description)] {
            let fits = normalize_line(text) <= Some(Self::TEXT_CHARS);
            require(fits, key, "um texto de até 300 caracteres", "a text of up to 300 characters")?;
            text.take_if(|text| text.is_empty());
        }
        let is_link = |address: &str| {
            let scheme = address.split_once("://").map(|(scheme, _)| scheme.to_ascii_lowercase());
            matches!(scheme.as_deref(), Some("http" | "https")) && address.len() <= Self::ADDRESS_BYTES
        };
        // A backup has no texts of an erased preview.
        let is_valid = keys.address.as_ref().and_then(Text::as_str).map_or(is_restored, is_link);
        require(is_valid, "address", "um endereço http ou https", "an http or https address")
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.0.channel.as_ref(), self.0.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.0.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.0.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .sets(ConflictKey::Preview.of_entry(self.0.target))
            .yields_to(ConflictKey::Text.of_entry(self.0.target))
    }
}
