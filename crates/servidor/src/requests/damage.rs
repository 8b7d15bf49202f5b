//! Reads that have met damage. They are repeated after the repair, so their clients notice nothing.

use std::time::Duration;

use papo_chat::repair::Condition;
use papo_chat::replica::{Input, Replica, RequestToken};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::Index;

use super::{ClientRequests, Outgoing};

/// How long a request waits for repairs. Another servidor can then still answer in time.
pub(super) const PATIENCE: Duration = Duration::from_millis(1500);

/// A read that waits for the repair of an entry.
#[derive(Debug)]
pub(super) struct HeldRead {
    token: RequestToken,
    entry: Index,
    until: Instant,
}

impl<B> ClientRequests<B> {
    /// Lets a request wait. A worker's own read is left to the worker, which repeats it.
    pub(super) fn hold_read(&mut self, now: Now, replica: &mut Replica, token: RequestToken, entry: Index) {
        replica.handle(now, Input::Damaged(entry..=entry));
        if let Some(pending) = self.pending.get_mut(&token) {
            let until = *pending.met_damage.get_or_insert(now.instant) + PATIENCE;
            self.held_reads.push(HeldRead { token, entry, until });
        }
    }

    /// Repeats a read that has found the views damaged, once. Those of a small chat are rebuilt by then.
    pub(super) fn read_rebuilt_views(
        &mut self,
        now: Now,
        replica: &mut Replica,
        token: RequestToken,
    ) -> Option<Outgoing<B>> {
        match self.pending.get_mut(&token)?.met_damage.replace(now.instant) {
            None => self.readable(now, replica, token),
            Some(_) => self.leave_to_others(now, replica, token),
        }
    }

    /// Repeats the reads whose entries are repaired, and leaves those to other servidores that have waited in vain.
    pub(super) fn release_reads(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let mut answers = Vec::new();
        for held in std::mem::take(&mut self.held_reads) {
            match replica.condition_of(held.entry) {
                Some(Condition::Lost) => answers.extend(self.leave_to_others(now, replica, held.token)),
                _ if now.instant >= held.until => {
                    answers.extend(self.leave_to_others(now, replica, held.token));
                }
                Some(_) => self.held_reads.push(held),
                None => answers.extend(self.readable(now, replica, held.token)),
            }
        }
        answers
    }
}
