//! Estimates of the memory that the state takes.

use crate::ChatState;

impl ChatState {
    /// About how many bytes of memory the names of users and channels take.
    pub fn name_memory(&self) -> u64 {
        self.accounts.user_names().memory() + self.channels.channel_names().memory()
    }

    /// About how many bytes of memory the state takes for what grows with the history: names, files, edits and deletions.
    pub fn history_memory(&self) -> u64 {
        self.name_memory()
            + self.files.file_memory()
            + self.messages.memory()
            + self.previews.memory()
            + self.usage.memory()
    }
}
