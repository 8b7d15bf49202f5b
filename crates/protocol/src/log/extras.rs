use papo_replica::log::Index;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Serialize, Serializer};

use crate::{ChatStart, KeywordMatches, Operation, Reported, Writing};

/// What the log knows of a message or an edit besides its released keys. Clients get the record without it.
///
/// The log stores fields by position. So a later field goes last, and is left out while it has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Deserialize)]
#[serde(default)]
pub struct MessageExtras {
    /// The entry of the `schedule` that the message sends.
    pub scheduled: Option<Index>,
    /// Whether this text is to get no preview of a link.
    pub no_preview: bool,
    /// Whom this text calls by their keywords.
    pub keywords: KeywordMatches,
    /// How it belongs to other entries.
    pub writing: Writing,
    /// What its author says about the chat with an assistant that the message starts.
    pub chat: Option<ChatStart>,
    /// An entry at which this very text was in force already. A subject, a name, a status and a time zone can have this extra too.
    pub unchanged_at: Option<Index>,
    /// Whether the message starts a call.
    pub call: bool,
    /// Whether the author's tokens go on, although the operation [would end them](Operation::ends_tokens).
    pub keeps_tokens: bool,
    /// The report of a hook that the message or the edit shows.
    pub report: Option<Box<Reported>>,
}

/// Leaves out the last fields while they have their defaults.
impl Serialize for MessageExtras {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let are_set = [self.call, self.keeps_tokens, self.report.is_some()];
        let optional = are_set.iter().rposition(|is_set| *is_set).map_or(0, |last| last + 1);
        let mut fields = serializer.serialize_struct("MessageExtras", 6 + optional)?;
        fields.serialize_field("scheduled", &self.scheduled)?;
        fields.serialize_field("no_preview", &self.no_preview)?;
        fields.serialize_field("keywords", &self.keywords)?;
        fields.serialize_field("writing", &self.writing)?;
        fields.serialize_field("chat", &self.chat)?;
        fields.serialize_field("unchanged_at", &self.unchanged_at)?;
        if optional > 0 {
            fields.serialize_field("call", &self.call)?;
        }
        if optional > 1 {
            fields.serialize_field("keeps_tokens", &self.keeps_tokens)?;
        }
        if optional > 2 {
            fields.serialize_field("report", &self.report)?;
        }
        fields.end()
    }
}

impl MessageExtras {
    /// Leaves out what the operation cannot have.
    pub(super) fn of(self, operation: &Operation) -> Self {
        match operation.written_text() {
            Some(_) => Self { keeps_tokens: false, ..self },
            None => Self {
                unchanged_at: self.unchanged_at,
                keeps_tokens: self.keeps_tokens && operation.ends_tokens(),
                ..Self::default()
            },
        }
    }
}
