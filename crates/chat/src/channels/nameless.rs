//! The channels whose deletion is in a part of the log that was lost.

use super::Channels;

impl Channels {
    /// Keeps the channels whose names are erased out of exports, and returns their number. Only a deletion
    /// erases such a name, and it does so before the channel's texts are gone.
    ///
    /// No entry may be applied afterwards.
    pub fn drop_nameless_channels(&mut self) -> usize {
        let names = &self.names;
        let nameless: Vec<_> = names.listed().filter(|channel| names.key(*channel).is_empty()).collect();
        for channel in &nameless {
            self.names.release_name(*channel);
            self.reindex_settings(*channel);
        }
        nameless.len()
    }
}
