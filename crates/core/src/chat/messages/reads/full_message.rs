//! The form of a message that can grow. Each released read of messages has a successor, which differs only in returning this form.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::messages::find::Stored;
use super::messages::show;
use crate::chat::operation::SetControls;
use crate::chat::query::{CallSummary, LinkPreview, PresentMessage};
use crate::chat::search::Excerpt;
use crate::chat::{ChatState, Control, FileId, Layout, Operation, Record};
use crate::log::{Index, Text};

/// A message as it is now, with everything that is shown beside it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct FullMessage {
    /// The keys that every release returns.
    #[serde(flatten)]
    pub present: PresentMessage,
    /// The keys of cluster version 5 and later.
    #[serde(flatten)]
    pub details: MessageDetails,
}

/// What is shown beside a message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct MessageDetails {
    /// The preview of its link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preview: Option<LinkPreview>,
    /// Its buttons and menus.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub controls: Vec<Control>,
    /// What a client that draws the controls shows instead of the message's text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caption: Option<String>,
    /// The blocks that a client can draw instead of the text and the controls.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub layout: Option<Layout>,
    /// The first part of the long text that it continues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<Index>,
    /// Up to three different authors of its last 1000 replies, the latest first. A gateway may leave this key out while an upgrade
    /// is unfinished. The preview and the controls are then unknown too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repliers: Option<Vec<String>>,
    /// Those of its files and their thumbnails that are known to be lost.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lost_files: Vec<FileId>,
    /// The ids of the handles that it has mentioned, and that were renamed or removed since.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former_handles: Vec<Index>,
    /// In the reply to a search, the pieces of its text files that match.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub excerpts: Vec<Excerpt>,
    /// The title of its thread, in a private conversation with a bot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread_title: Option<String>,
    /// The call that it has started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call_state: Option<CallSummary>,
}

impl FullMessage {
    /// A message that has just been posted, and so has nothing beside it.
    pub fn posted(present: PresentMessage) -> Self {
        Self { present, details: MessageDetails { repliers: Some(Vec::new()), ..MessageDetails::default() } }
    }

    /// A message from a released read, whose details are unknown.
    pub fn without_details(present: PresentMessage) -> Self {
        Self { present, details: MessageDetails::default() }
    }
}

impl AsRef<Self> for PresentMessage {
    fn as_ref(&self) -> &Self {
        self
    }
}

impl AsRef<PresentMessage> for FullMessage {
    fn as_ref(&self) -> &PresentMessage {
        &self.present
    }
}

/// A form in which reads return messages.
pub(in crate::chat) trait MessageForm:
    AsRef<PresentMessage> + Default + Send + 'static
{
    fn show(chat: &ChatState, stored: &Stored, find_mentions: &dyn Fn(&mut Record)) -> Option<Self>;

    /// Adds what a search has found in its files, if this form can show that.
    fn with_excerpts(self, _excerpts: Vec<Excerpt>) -> Self {
        self
    }

    /// An upper bound for its bytes in a reply.
    fn size(&self) -> usize;

    /// The last entry of which this form shows something.
    fn revision(stored: &Stored) -> Index;
}

impl MessageForm for PresentMessage {
    fn show(chat: &ChatState, stored: &Stored, find_mentions: &dyn Fn(&mut Record)) -> Option<Self> {
        show::message(chat, stored, find_mentions)
    }

    fn size(&self) -> usize {
        show::size(self)
    }

    fn revision(stored: &Stored) -> Index {
        stored.revision()
    }
}

impl MessageForm for FullMessage {
    fn show(chat: &ChatState, stored: &Stored, find_mentions: &dyn Fn(&mut Record)) -> Option<Self> {
        let present = show::message(chat, stored, find_mentions)?;
        let repliers = stored.repliers.iter().map(|user| chat.user_names().display(*user).to_owned());
        let controls = stored.controls();
        let details = MessageDetails {
            preview: stored.details.iter().find_map(LinkPreview::of),
            controls: controls.map(SetControls::parsed).unwrap_or_default(),
            caption: controls.and_then(|set| set.caption.as_ref()).and_then(Text::as_str).map(str::to_owned),
            layout: controls.and_then(SetControls::parsed_layout),
            continues: chat.first_part_of(present.index),
            repliers: Some(repliers.collect()),
            // Only the servidor knows them.
            lost_files: Vec::new(),
            former_handles: stored
                .mentions()
                .map(|logged| chat.former_handles_in(logged))
                .unwrap_or_default(),
            excerpts: Vec::new(),
            call_state: chat.call_summary(present.index, &stored.details),
            thread_title: stored.details.iter().find_map(|entry| {
                let Operation::SetThreadTitle(set) = entry.payload.operation()? else { return None };
                set.title.as_ref()?.as_str().map(str::to_owned)
            }),
        };
        Some(Self { present, details })
    }

    fn with_excerpts(mut self, excerpts: Vec<Excerpt>) -> Self {
        self.details.excerpts = excerpts;
        self
    }

    fn size(&self) -> usize {
        // Measured, so that a later key counts too. JSON is no shorter than the encoding of the wire.
        self.present.size() + serde_json::to_vec(&self.details).map_or(0, |json| json.len())
    }

    fn revision(stored: &Stored) -> Index {
        // A gateway holds a message back until the record of its revision arrives, and the end of a call has none.
        let published = stored
            .details
            .iter()
            .filter(|entry| !matches!(entry.payload.operation(), Some(Operation::EndCall(_))));
        published.map(|entry| entry.index).fold(stored.revision(), Index::max)
    }
}

/// Defines the successor of a released read of messages. That read has a function `plan_as`, for any [`MessageForm`].
macro_rules! full_read {
    ($(#[$doc:meta])* $Full:ident($Released:ident)) => {
        $(#[$doc])*
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
        #[serde(transparent)]
        #[non_exhaustive]
        pub struct $Full(pub $Released);

        impl From<$Released> for $Full {
            fn from(keys: $Released) -> Self {
                Self(keys)
            }
        }

        impl QueryHandler for $Full {
            fn audience(&self) -> Audience<'_> {
                self.0.audience()
            }

            fn names_mut(&mut self) -> Vec<($crate::log::NameKind, &mut $crate::log::NameRef)> {
                self.0.names_mut()
            }

            fn check(&self) -> Result<(), $crate::chat::query::BadKey> {
                self.0.check()
            }

            fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
                self.0.plan_as(&asker, QueryReply::$Full)
            }
        }
    };
}
pub(in crate::chat) use full_read;
