//! Completes a state that was read from a snapshot.
//!
//! A snapshot holds nothing erasable. Of each name, text and password hash it has only the entry, from which they are read again.

use std::sync::Arc;

use papo_protocol::log::{Entry, Index};

use crate::erasable_text::Texts;
use crate::{ChatState, RequestBlock, channels};

/// Reads what a snapshot refers to.
pub trait SnapshotSource {
    /// An entry of the log, with or without the bytes of its chunk.
    fn entry(&self, index: Index) -> Option<Entry>;

    /// The bytes of the [`RequestBlock`] with that name.
    fn block(&self, name: &str) -> Option<Vec<u8>>;
}

impl ChatState {
    pub(crate) fn request_blocks(&self) -> Vec<Arc<RequestBlock>> {
        self.dedup_table.blocks()
    }

    /// Reads everything that deserializing has left empty. Returns `None` if any of it is missing.
    pub(crate) fn load(&mut self, source: &dyn SnapshotSource) -> Option<()> {
        self.dedup_table.load(&|name| source.block(name))?;
        let texts = &mut Texts { source, last: None };
        self.accounts.load(texts)?;
        self.channels.load(texts)?;
        channels::build_indexes(self);
        self.programs.load(texts)?;
        self.files.load(texts)?;
        self.preferences.load(texts)?;
        self.schedule.repetitions.load(texts)?;
        self.apps.load(texts)?;
        self.credentials.load(texts)?;
        self.user_groups.load(texts)?;
        self.invitations.load(texts)?;
        self.outbox.load(texts)?;
        self.administration.load(texts)
    }
}
