//! What the audit trail and the log of a servidor say of an operation.

use papo_protocol::log::Index;
use papo_protocol::{AuditAction, Timeline};

use crate::views::{List, Row, RowKind, Rows, RowsMut};

/// What the trail keeps of an entry, because the entry alone would not tell it later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    pub(crate) action: AuditAction,
    /// To whom it was done, and where; 0 for none.
    pub(crate) user: Index,
    pub(crate) channel: Index,
    pub(crate) is_private: bool,
    /// The message that `user` has deleted or taken a file from, and its thread. Only the views know its author.
    pub(crate) deleted: Option<(Index, Option<Index>)>,
}

impl Act {
    pub(crate) fn new(action: AuditAction) -> Self {
        Self { action, user: 0, channel: 0, is_private: false, deleted: None }
    }

    pub(crate) fn index(mut self, rows: &mut dyn RowsMut, at: Index) {
        if let Some((message, thread)) = self.deleted {
            let timeline = Timeline::Channel(self.channel);
            // A restore brings a message as expired at once, before what was done to it.
            let lists = [List::Expired(timeline), thread.map_or(List::Timeline(timeline), List::Thread)];
            match lists.into_iter().find_map(|list| rows.get(list, message)).map(RowKind::of) {
                Some(RowKind::Message { author, .. }) if author != self.user => self.user = author,
                _ => return,
            }
        }
        rows.put(List::Acts, Row::new(at, self.user << 8 | u64::from(self.action.code())));
        if self.channel != 0 {
            rows.put(List::ActChannels, Row::new(at, 2 * self.channel + u64::from(self.is_private)));
        }
    }

    pub(crate) fn read(rows: &dyn Rows, row: &Row) -> Option<Self> {
        let action = AuditAction::from_code(row.value as u8)?;
        let place = rows.get(List::ActChannels, row.index).unwrap_or(0);
        Some(Self {
            action,
            user: row.value >> 8,
            channel: place / 2,
            is_private: place % 2 == 1,
            deleted: None,
        })
    }
}
