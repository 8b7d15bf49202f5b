//! Notices that the coordinator has another committed history than this servidor.
//!
//! Every coordinator has all committed entries, unless a majority of disks was restored from old copies. Such
//! a majority commits other entries at the same indices, and may even use the same epochs again.
//!
//! Not done: deciding which history is right. The follower stops, and an operator chooses.

use super::{Notice, SharedState};
use crate::log::{Index, Position};
use crate::voters::ServerId;
use crate::{HistoryDigest, StateMachine};

impl<S: StateMachine> SharedState<S> {
    /// Reports if a position in the coordinator's log is committed here with another epoch. Returns whether it is.
    pub(super) fn notify_if_log_differs(&mut self, coordinator: &ServerId, theirs: Position) -> bool {
        let differs = theirs.index <= self.commit && !self.log.holds(theirs);
        if differs {
            self.notice(Notice::HistoryDiffers(coordinator.clone(), theirs.index));
        }
        differs
    }

    /// Reports if the coordinator has applied as many entries, but other ones. Returns whether it has. Only the
    /// latest digest is kept, so this may have to wait for a pause between two writes.
    pub(super) fn notify_if_digest_differs(
        &mut self,
        coordinator: &ServerId,
        theirs: Option<(Index, HistoryDigest)>,
    ) -> bool {
        let applied = self.last_applied();
        let differs =
            theirs.is_some_and(|(index, digest)| index == applied && digest != self.state.summary().digest);
        if differs {
            self.notice(Notice::HistoryDiffers(coordinator.clone(), applied));
        }
        differs
    }
}
