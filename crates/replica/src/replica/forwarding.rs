//! Forwarding clients' writes to the coordinator: new ones at every round of `poll_output`, and all of them
//! again if one has had no answer for long.

use super::follower::Follower;
use super::{Message, Replica, RoleState, SharedState, Submission};
use crate::clock::Now;
use crate::{StateMachine, WriteInfo};

/// The maximum number of writes in one message, and their approximate maximum size in bytes. Both are far
/// below what the transport accepts.
const SUBMIT_WRITES: usize = 1_024;
const SUBMIT_BYTES: usize = 512 << 10;

impl<S: StateMachine> Replica<S> {
    /// Forwards clients' writes to the coordinator, which may be this servidor itself.
    pub(super) fn forward_requests(&mut self, now: Now) {
        let shared = &mut self.shared;
        if !shared.requests.has_writes() {
            return;
        }
        match &mut self.role {
            RoleState::Coordinator(coordinator) if coordinator.accepts_writes() => {
                let me = shared.me.clone();
                for submission in shared.due_requests(now, &mut coordinator.next_submission) {
                    coordinator.on_submit(shared, now, &me, submission);
                }
            }
            RoleState::Follower(follower)
                if follower.has_live_coordinator(now.instant, shared.settings.timing.election_timeout) =>
            {
                follower.forward_requests(shared, now);
            }
            RoleState::Coordinator(_) | RoleState::Follower(_) | RoleState::Candidate(_) => {}
        }
    }
}

impl<S: StateMachine> Follower<S> {
    fn forward_requests(&mut self, shared: &mut SharedState<S>, now: Now) {
        let Some((coordinator, _)) = &self.coordinator else { return };
        for submission in shared.due_requests(now, &mut self.next_submission) {
            shared.send(&coordinator.name, Message::Submit(submission));
        }
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Returns the writes to forward to the current coordinator: normally the new ones, but all of them if
    /// the coordinator is new, or if one has had no answer for long. `next_submission` is `None` for a new
    /// coordinator.
    fn due_requests(&mut self, now: Now, next_submission: &mut Option<u64>) -> Vec<Submission<S::Write>> {
        let everything =
            next_submission.is_none() || self.requests.is_overdue(now.instant, self.settings.timing.retry);
        let first = next_submission.filter(|_| !everything).unwrap_or(0);
        let messages = split_by_size(self.requests.take_due(now.instant, everything), S::describe);
        let submissions: Vec<Submission<S::Write>> =
            (first..).zip(messages).map(|(sequence, writes)| Submission { sequence, writes }).collect();
        *next_submission = Some(first + submissions.len() as u64);
        submissions
    }
}

/// The second message of a repeated round may be accepted although the first was lost. Some writes must keep their order,
/// so a message grows to twice the limits rather than end between two of them. That is more than their sender has in flight.
fn split_by_size<W>(writes: Vec<W>, describe: impl Fn(&W) -> WriteInfo) -> Vec<Vec<W>> {
    let mut messages: Vec<Vec<W>> = Vec::new();
    let (mut bytes, mut follows_ordered) = (0, false);
    for write in writes {
        let WriteInfo { size, is_ordered, .. } = describe(&write);
        let times = if is_ordered && follows_ordered { 2 } else { 1 };
        follows_ordered = is_ordered;
        let fits = |len| len < times * SUBMIT_WRITES && bytes + size <= times * SUBMIT_BYTES;
        match messages.last_mut().filter(|last| fits(last.len())) {
            Some(last) => last.push(write),
            None => {
                messages.push(vec![write]);
                bytes = 0;
            }
        }
        bytes += size;
    }
    messages
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split(sizes: impl IntoIterator<Item = usize>) -> Vec<Vec<usize>> {
        split_by_size(sizes.into_iter().collect(), |&size| WriteInfo { size, ..WriteInfo::default() })
    }

    #[test]
    fn many_writes_are_split_into_messages_in_order() {
        let flood: Vec<usize> = (0..5_000).map(|n| if n % 2 == 0 { 8_000 + n } else { 10 }).collect();
        let messages = split(flood.clone());
        for message in &messages {
            let bytes: usize = message.iter().sum();
            assert!(!message.is_empty() && message.len() <= SUBMIT_WRITES && bytes <= SUBMIT_BYTES);
        }
        assert_eq!(messages.concat(), flood);
    }

    #[test]
    fn a_message_does_not_end_between_ordered_writes() {
        let describe =
            |n: &u32| WriteInfo { size: 256, is_ordered: (1_000..1_512).contains(n), ..WriteInfo::default() };
        let messages = split_by_size((0..=1_512).collect(), describe);
        assert_eq!(messages.iter().map(Vec::len).collect::<Vec<_>>(), [1_512, 1]);
    }

    #[test]
    fn an_oversized_write_gets_its_own_message() {
        assert_eq!(split([SUBMIT_BYTES * 2, 1]), [[SUBMIT_BYTES * 2], [1]]);
    }
}
