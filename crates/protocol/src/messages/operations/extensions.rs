//! The optional keys of a message.
//!
//! The log stores the fields of an operation by position, so only the last one can be absent. That one is a map, to which
//! later versions add keys. Clients see its keys beside the others.

use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::ser::SerializeMap;
use serde::{Deserialize, Serialize, Serializer};

use crate::log::{Index, NameKind, NameRef};
use crate::operation::{Color, Field, Requester};
use crate::{Attachment, FileId};

/// The users whom a text mentions. The servidor finds them when the request arrives, because replicas may lack the text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Mentions(pub Vec<NameRef>);

/// Hashes nothing: a retry is the same request, even if one of the names was registered meanwhile.
impl Hash for Mentions {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Mentions {
    /// Whether nobody is mentioned.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn fields_mut(&mut self) -> impl Iterator<Item = Field<'_>> {
        self.0.iter_mut().map(|user| Field::ExistingName(NameKind::User, "mentions", user))
    }

    /// Whom the views notify.
    pub fn ids(&self, all: MentionsAll) -> Vec<Index> {
        self.0.iter().map(|user| user.id(0)).chain(all.0.then_some(EVERYBODY)).collect()
    }
}

/// Whether a text mentions all members of its channel. It is found like [`Mentions`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct MentionsAll(pub bool);

/// Hashes nothing, for the same reason as [`Mentions`].
impl Hash for MentionsAll {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl MentionsAll {
    pub(super) const fn is_unset(&self) -> bool {
        !self.0
    }
}

/// What a message has besides its conversation and its text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Extensions {
    /// The first message of its thread, if it is a reply. A client may name any message of the thread.
    pub reply_to: Option<Index>,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub mentions: Mentions,
    /// Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub mentions_all: MentionsAll,
    /// The colour of a bar beside it, as `#rrggbb`. A request may also give `#rgb`, `good`, `warning`, `danger`, `green`,
    /// `yellow`, `red`, `orange`, `blue`, `purple` or `grey`. Any other value is ignored.
    pub color: Option<Color>,
    /// Whether its author is a bot. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub bot: bool,
    /// The ids of up to 20 files that the author has uploaded. With files, the text may be empty.
    #[schemars(with = "Vec<FileId>")]
    pub files: Vec<Attachment>,
    /// Whether retention has erased it. Only history and backups say so; a client's value is ignored.
    #[schemars(skip)]
    pub expired: bool,
    /// Whether a reply is shown in its conversation too.
    pub also_to_channel: bool,
    /// Whether it is a reply that notifies nobody and is never unread. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub quiet: bool,
}

impl Serialize for Extensions {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.len()))?;
        if let Some(root) = &self.reply_to {
            map.serialize_entry("reply_to", root)?;
        }
        if !self.mentions.is_empty() {
            map.serialize_entry("mentions", &self.mentions)?;
        }
        if self.mentions_all.0 {
            map.serialize_entry("mentions_all", &true)?;
        }
        if let Some(color) = &self.color {
            map.serialize_entry("color", color)?;
        }
        if self.bot {
            map.serialize_entry("bot", &true)?;
        }
        if !self.files.is_empty() {
            map.serialize_entry("files", &self.files)?;
        }
        if self.expired {
            map.serialize_entry("expired", &true)?;
        }
        if self.also_to_channel {
            map.serialize_entry("also_to_channel", &true)?;
        }
        if self.quiet {
            map.serialize_entry("quiet", &true)?;
        }
        map.end()
    }
}

impl Extensions {
    /// Those of a reply to that message.
    pub fn reply(to: Index) -> Self {
        Self { reply_to: Some(to), ..Self::default() }
    }

    pub(super) fn len(&self) -> usize {
        let keys = [
            self.reply_to.is_some(),
            !self.mentions.is_empty(),
            self.mentions_all.0,
            self.color.is_some(),
            self.bot,
            !self.files.is_empty(),
            self.expired,
            self.also_to_channel,
            self.quiet,
        ];
        keys.into_iter().map(usize::from).sum()
    }

    pub(super) fn requester(&self) -> Requester {
        if self.reply_to.is_some() || !self.files.is_empty() {
            Requester::Authenticated
        } else {
            Requester::Named
        }
    }
}

/// Implements the constructor and both encodings of a message, whose conversation is under the key `$to`.
macro_rules! message_encoding {
    ($Operation:ident, $to:ident) => {
        impl $Operation {
            /// A message without extensions.
            pub fn new($to: NameRef, message: Text) -> Self {
                Self { $to, message, extensions: Extensions::default() }
            }
        }

        impl serde::Serialize for $Operation {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                #[derive(serde::Serialize)]
                struct Flat<'a> {
                    $to: &'a NameRef,
                    message: &'a Text,
                    #[serde(flatten)]
                    extensions: &'a Extensions,
                }
                let Self { $to, message, extensions } = self;
                if serializer.is_human_readable() {
                    Flat { $to, message, extensions }.serialize(serializer)
                } else if extensions.len() == 0 {
                    ($to, message).serialize(serializer)
                } else {
                    ($to, message, extensions).serialize(serializer)
                }
            }
        }

        impl<'de> serde::Deserialize<'de> for $Operation {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                // `flatten` would read the values of unknown keys too, and refuse those that it cannot represent.
                #[derive(serde::Deserialize)]
                struct Flat {
                    $to: NameRef,
                    message: Option<Text>,
                    /// The text alone, where `message` also has the links of its files.
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    caption: Option<String>,
                    #[serde(default)]
                    files: Vec<crate::Attachment>,
                    reply_to: Option<Index>,
                    #[serde(default)]
                    mentions: Mentions,
                    #[serde(default)]
                    mentions_all: MentionsAll,
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    color: Option<crate::operation::Color>,
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    bot: Option<bool>,
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    expired: Option<bool>,
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    also_to_channel: Option<bool>,
                    #[serde(default, deserialize_with = "super::color::if_valid")]
                    quiet: Option<bool>,
                }
                #[derive(serde::Deserialize)]
                struct Stored(NameRef, Text, #[serde(default)] Extensions);
                if deserializer.is_human_readable() {
                    let Flat {
                        $to,
                        message,
                        caption,
                        files,
                        reply_to,
                        mentions,
                        mentions_all,
                        color,
                        bot,
                        expired,
                        also_to_channel,
                        quiet,
                    } = Flat::deserialize(deserializer)?;
                    let message = caption.filter(|_| !files.is_empty()).map(Text::from).or(message);
                    // A record of a deleted message has no text either.
                    let absent = || if files.is_empty() { Text::Erased([0; 16]) } else { "".into() };
                    let message = message.unwrap_or_else(absent);
                    let (bot, expired) = (bot == Some(true), expired == Some(true));
                    let also_to_channel = also_to_channel == Some(true) && reply_to.is_some();
                    let extensions = Extensions {
                        reply_to,
                        mentions,
                        mentions_all,
                        color,
                        bot,
                        files,
                        expired,
                        also_to_channel,
                        quiet: quiet == Some(true) && reply_to.is_some(),
                    };
                    return Ok(Self { $to, message, extensions });
                }
                let Stored($to, message, extensions) = Stored::deserialize(deserializer)?;
                Ok(Self { $to, message, extensions })
            }
        }
    };
}
pub(super) use message_encoding;

/// Stands for all members of a channel where a mentioned user is expected. No user has this id.
pub const EVERYBODY: Index = 0;
