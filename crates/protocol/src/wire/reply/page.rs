use crate::codec::encode_named;
use crate::log::{Index, Text};
use crate::wire::limits::PAGE_BYTES;
use crate::{ConversationTopic, Provenance, Record};

/// A record in a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The record.
    pub record: Record,
    /// Index of the record before it in the same conversation, or 0. `None` if the servidor does not know it.
    pub previous: Option<Index>,
}

/// Part of a conversation, ascending by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HistoryPage {
    /// The messages.
    pub messages: Vec<Message>,
    /// Whether there are more messages in the direction of reading.
    pub more: bool,
}

/// What a user missed, ascending by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SyncPage {
    /// The messages.
    pub messages: Vec<Message>,
    /// Whether there are more messages after these.
    pub more: bool,
    /// Set if the log was restored from a backup. The messages are those after this index, and what the client knew beyond it is gone.
    pub restored: Option<Index>,
    /// The page is complete up to this index. Use it as `since` in the next request.
    pub upto: Index,
    /// The topics of the channels that the user follows.
    pub channels: Vec<ConversationTopic>,
    /// The topic of the user's private messages; `None` if the servidor does not send it.
    pub inbox: Option<ConversationTopic>,
}

/// Records of the log, ascending by index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExportPage {
    /// The records.
    pub entries: Vec<Record>,
    /// One for each record; empty if the servidor is of an earlier release.
    pub provenance: Vec<Provenance>,
    /// What is left of the records of deleted channels, which no backup holds. The
    /// supplements travel here too, because readers of `entries` expect each index once.
    pub remnants: Vec<(Record, Provenance)>,
    /// Whether there are more records after these.
    pub more: bool,
    /// The page is complete up to this index. Use it as `after` in the next request.
    pub upto: Index,
}

/// Returns how many items of these sizes, taken in order, fit into [`PAGE_BYTES`]. The result is at least 1 if there
/// are any items. For a page that is read backwards, start with the newest message.
pub fn fitting(sizes: impl IntoIterator<Item = usize>) -> usize {
    let mut total = 0;
    let within = |size: usize| {
        total += size;
        total <= PAGE_BYTES
    };
    let mut sizes = sizes.into_iter().peekable();
    let least = usize::from(sizes.peek().is_some());
    sizes.map(within).take_while(|fits| *fits).count().max(least)
}

/// Upper bound for the keys, numbers, names and times of one record, in bytes.
const OVERHEAD: usize = 512;

/// Returns an upper bound for the size of a record on the wire, in bytes. It keeps pages below [`PAGE_BYTES`].
pub fn size_bound(record: &Record) -> usize {
    let is_plain = record.operation.extensions().is_some_and(|extensions| extensions.mentions.is_empty());
    let said = record.operation.text().filter(|_| is_plain).map(Text::len);
    // Other records than plain messages are rare, so encoding them only to measure them is acceptable.
    let said = said.unwrap_or_else(|| encode_named(&record.operation.fields()).len());
    // With files, the text and each name and link come twice.
    let files: usize = record.files().map(|file| 2 * (OVERHEAD + file.name.len())).sum();
    OVERHEAD + said + files + if files > 0 { said } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_ends_before_it_grows_too_large_but_is_never_empty() {
        assert_eq!(fitting([]), 0);
        assert_eq!(fitting([PAGE_BYTES + 1, 1]), 1);
        assert_eq!(fitting([1, PAGE_BYTES - 1, 1]), 2);
        assert_eq!(fitting([1, PAGE_BYTES, 1]), 1);
        assert_eq!(fitting([8192; 200]), PAGE_BYTES / 8192);
    }
}
