//! Formats notices: as sentences for people, or as JSON for programs.

mod activity;
mod bots;
pub(crate) mod clean;
mod files;
mod json;
mod lists;
mod markdown;
mod pages;
mod paint;
mod programs;
mod records;
mod retention;
mod search;
mod team;
mod text;

pub(crate) use self::files::{progress_status, size};
pub(crate) use self::paint::Paint;
pub(crate) use self::text::{Text, account};
use crate::controller::Notice;
use crate::known::KnownNames;

/// The output format.
#[derive(Clone, Debug)]
pub(crate) enum OutputFormat {
    Text(Text),
    Json,
}

impl OutputFormat {
    /// Returns one or more lines without the final line break, or `None` if this format omits the notice.
    pub(crate) fn tell(&self, notice: &Notice, me: Option<&str>, known: &KnownNames) -> Option<String> {
        match self {
            Self::Text(text) => text.tell(notice, me, known),
            Self::Json => json::tell(notice),
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_client::{ConversationName, Operation, Record, Shown};
    use papo_protocol::clock::{Lamport, WallTime};

    use super::*;

    /// A record from 3 November 2025.
    pub(super) fn record(from: &str, operation: impl Into<Operation>) -> Record {
        Record {
            index: 7,
            time: WallTime::from_nanos(1_762_204_447_000_000_000),
            clock: Lamport::new(7),
            from: from.to_owned(),
            operation: operation.into(),
            request_id: None,
        }
    }

    pub(super) fn shown(record: Record, to: ConversationName) -> Notice {
        let shown = Shown { record: record.into(), to, missed: false, own: None };
        Notice::Message { shown, settled: false, rings: false }
    }
}
