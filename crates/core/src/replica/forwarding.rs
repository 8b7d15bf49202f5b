//! Forwarding clients' writes to the coordinator: new ones at every round of `poll_output`, and all of them
//! again if one has had no answer for long.

use super::follower::Follower;
use super::{Message, Replica, RoleState, SharedState, Submission, WriteRequest};
use crate::clock::Now;

/// The maximum number of writes in one message, and their approximate maximum size in bytes. Both are far
/// below what the transport accepts.
const SUBMIT_WRITES: usize = 1_024;
const SUBMIT_BYTES: usize = 512 << 10;

impl Replica {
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

impl Follower {
    fn forward_requests(&mut self, shared: &mut SharedState, now: Now) {
        let Some((coordinator, _)) = &self.coordinator else { return };
        for submission in shared.due_requests(now, &mut self.next_submission) {
            shared.send(&coordinator.name, Message::Submit(submission));
        }
    }
}

impl SharedState {
    /// Returns the writes to forward to the current coordinator: normally the new ones, but all of them if
    /// the coordinator is new, or if one has had no answer for long. `next_submission` is `None` for a new
    /// coordinator.
    fn due_requests(&mut self, now: Now, next_submission: &mut Option<u64>) -> Vec<Submission> {
        let everything =
            next_submission.is_none() || self.requests.is_overdue(now.instant, self.settings.timing.retry);
        let first = next_submission.filter(|_| !everything).unwrap_or(0);
        let messages = split_by_size(self.requests.take_due(now.instant, everything));
        let submissions: Vec<Submission> =
            (first..).zip(messages).map(|(sequence, writes)| Submission { sequence, writes }).collect();
        *next_submission = Some(first + submissions.len() as u64);
        submissions
    }
}

/// The second message of a repeated round may be accepted although the first was lost. Imported records must keep their order,
/// so a message grows to twice the limits rather than end between two of them. That is more than an importer has in flight.
fn split_by_size(writes: Vec<WriteRequest>) -> Vec<Vec<WriteRequest>> {
    let mut messages: Vec<Vec<WriteRequest>> = Vec::new();
    let (mut bytes, mut follows_import) = (0, false);
    for write in writes {
        let size = write.payload.approximate_size();
        let is_import = write.payload.is_imported();
        let times = if is_import && follows_import { 2 } else { 1 };
        follows_import = is_import;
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
    use crate::chat::operation::SendMessage;
    use crate::clock::{Lamport, WallTime};
    use crate::log::{Payload, RequestId, Salt};

    fn write(counter: u64, letters: usize) -> WriteRequest {
        let message = SendMessage::new("bruno".into(), "o".repeat(letters).into());
        WriteRequest {
            authenticated_user: None,
            author: None,
            request_id: RequestId::Broker { incarnation: 1, counter },
            payload: Payload::Chat(message.into()),
            lamport: Lamport::default(),
            salt: Salt([0; 16]),
        }
    }

    #[test]
    fn many_writes_are_split_into_messages_in_order() {
        let flood: Vec<WriteRequest> =
            (0..5_000).map(|n| write(n, if n % 2 == 0 { 8_000 } else { 10 })).collect();
        let messages = split_by_size(flood.clone());
        for message in &messages {
            let bytes: usize = message.iter().map(|write| write.payload.approximate_size()).sum();
            assert!(!message.is_empty() && message.len() <= SUBMIT_WRITES && bytes <= SUBMIT_BYTES);
        }
        assert_eq!(messages.concat(), flood);
    }

    #[test]
    fn a_message_does_not_end_within_an_import() {
        let import = |counter| {
            let operation = SendMessage::new("bruno".into(), "oi".into()).into();
            let payload =
                Payload::Imported { operation, time: WallTime::UNIX_EPOCH, clock: Lamport::default() };
            WriteRequest { payload, ..write(counter, 1) }
        };
        let writes =
            (0..1_000).map(|n| write(n, 1)).chain((1_000..1_512).map(import)).chain([write(1_512, 1)]);
        assert_eq!(split_by_size(writes.collect()).iter().map(Vec::len).collect::<Vec<_>>(), [1_512, 1]);
    }

    #[test]
    fn an_oversized_write_gets_its_own_message() {
        let messages = split_by_size(vec![write(1, SUBMIT_BYTES * 2), write(2, 1)]);
        assert_eq!(messages.iter().map(Vec::len).collect::<Vec<_>>(), [1, 1]);
    }
}
