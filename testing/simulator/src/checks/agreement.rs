//! What all promises rely on: an epoch has one coordinator, and a servidor never claims to have stored what it has not.

use std::collections::BTreeMap;

use papo_chat::replica::Message;
use papo_protocol::log::{Epoch, Index, Position, Vote};
use papo_protocol::voters::ServerId;

use super::{Check, broken};

const P: &str = "agreement";

/// The coordinator of each epoch.
#[derive(Clone, Debug, Default)]
pub struct Agreement {
    coordinators: BTreeMap<Epoch, ServerId>,
}

/// What is on the disk of a message's sender.
#[derive(Clone, Copy, Debug)]
pub struct Stored<'a> {
    /// The last vote.
    pub vote: &'a Vote,
    /// The end of the log.
    pub last: Position,
}

impl Agreement {
    /// Returns how many epochs had a coordinator.
    pub fn leaderships(&self) -> usize {
        self.coordinators.len()
    }

    /// Records that a servidor coordinates an epoch.
    ///
    /// # Errors
    /// If another one coordinates the same epoch.
    pub fn coordinates(&mut self, epoch: Epoch, by: &ServerId) -> Check {
        let first = self.coordinators.entry(epoch).or_insert_with(|| by.clone());
        if first == by {
            return Ok(());
        }
        broken(P, format!("epoch {epoch} has two coordinators, {} and {}", first.name, by.name))
    }

    /// Checks a message that `by` sends while `stored` is on its disk.
    ///
    /// # Errors
    /// If it follows or leads in an epoch older than its vote, or claims what is not on its disk.
    pub fn says(by: &str, message: &Message, stored: Stored<'_>) -> Check {
        let Stored { vote, last } = stored;
        match message {
            Message::Ack(ack) if ack.epoch < vote.epoch => broken(
                P,
                format!(
                    "{by} follows the coordinator of the old epoch {}, and has voted in {}",
                    ack.epoch, vote.epoch
                ),
            ),
            Message::Ack(ack) => is_stored(by, "acknowledges", ack.match_index, last.index),
            Message::VoteGranted(granted) | Message::VoteWithTime { vote: granted, .. }
                if granted.epoch > vote.epoch =>
            {
                broken(P, format!("{by} votes in epoch {} before that is on its disk", granted.epoch))
            }
            Message::VoteGranted(granted) | Message::VoteWithTime { vote: granted, .. } => {
                is_stored(by, "votes with", granted.last.index, last.index)
            }
            Message::Batch(batch) if batch.epoch < vote.epoch => broken(
                P,
                format!("{by} appends in the old epoch {}, and has voted in {}", batch.epoch, vote.epoch),
            ),
            _ => Ok(()),
        }
    }
}

fn is_stored(by: &str, does: &str, index: Index, stored: Index) -> Check {
    if index > stored {
        return broken(P, format!("{by} {does} {index}, and its disk ends at {stored}"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use papo_chat::replica::Ack;
    use papo_protocol::voters::DiskId;

    use super::super::testing::sentence;
    use super::*;

    fn says(epoch: Epoch, index: Index) -> Check {
        let vote = Vote { epoch: 5, candidate: "s2".to_owned() };
        let stored = Stored { vote: &vote, last: Position { epoch: 4, index: 9 } };
        Agreement::says("s1", &Message::Ack(Ack { epoch, match_index: index, heartbeat_sent_at: 0 }), stored)
    }

    #[test]
    fn following_an_old_coordinator_is_found() {
        assert_eq!(says(5, 9), Ok(()));
        let old = sentence(says(4, 9));
        assert_eq!(old, "agreement: s1 follows the coordinator of the old epoch 4, and has voted in 5");
        assert!(sentence(says(5, 10)).contains("its disk ends at 9"));
    }

    #[test]
    fn two_coordinators_of_an_epoch_are_found() {
        let id = |name: &str| ServerId { name: name.to_owned(), disk: DiskId(1) };
        let mut agreement = Agreement::default();
        assert_eq!(agreement.coordinates(3, &id("s1")), Ok(()));
        assert_eq!(agreement.coordinates(4, &id("s2")), Ok(()));
        assert!(sentence(agreement.coordinates(3, &id("s2"))).contains("two coordinators, s1 and s2"));
    }
}
