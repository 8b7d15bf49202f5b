//! One replica. The test plays the two others and the disk.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use papo_chat::replica::{
    Ack, HardState, Heartbeat, Hello, Input, Message, Output, Recovery, Replica, RequestLimits, Settings,
    Submission, Timing, VoteGranted, WriteId,
};
use papo_chat::{ChatState, NameResolver};
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, DiskWrite, Entry, Epoch, Index, Name, NameRef, Payload, Position, RequestId, Salt,
    Vote, WriteRequest,
};
use papo_protocol::operation::{CreateChannel, SendToChannel};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::{CLUSTER_VERSION, Operation, Role};

const CLUSTER: ClusterId = ClusterId(9);
/// The end of the log that all replicas share. Only the tested replica has one more entry, [`MESSAGE`].
pub(crate) const COMMITTED: Position = Position { epoch: 1, index: 2 };
pub(crate) const MESSAGE: Position = Position { epoch: 1, index: 3 };
const SALT: Salt = Salt([7; 16]);

/// The replica `c`, which has the highest rank of three.
pub(crate) struct Harness {
    pub(crate) replica: Replica,
    pub(crate) now: Now,
    /// The index that the others acknowledge.
    pub(crate) acknowledged: Index,
    /// The end of the others' logs, as they report it with their votes.
    pub(crate) voted: Position,
    /// The end of the others' logs, as they report it in greetings.
    pub(crate) logs: Position,
    /// The others vote under their own names, but from new disks.
    pub(crate) new_disks_vote: bool,
    /// The others report that they hear no coordinator.
    pub(crate) others_hear_none: bool,
    /// Servidores that refuse their vote, because they gave it to another candidate in this epoch.
    pub(crate) refuses: Vec<&'static str>,
    /// Servidores that answer nothing at all.
    pub(crate) silent: Vec<&'static str>,
    /// Servidores that do not answer requests for votes.
    pub(crate) says_nothing: Vec<&'static str>,
    /// The disk stores nothing for now.
    pub(crate) disk_is_slow: bool,
    pub(crate) outputs: Vec<Output>,
}

impl Harness {
    pub(crate) fn started() -> Self {
        Self::started_under(CLUSTER_VERSION)
    }

    /// Starts in a cluster with this version.
    pub(crate) fn started_under(cluster_version: u32) -> Self {
        let settings = Settings {
            name: "c".to_owned(),
            founders: Vec::new(),
            session_key: [7; 32],
            seed: 1,
            timing: Timing::default(),
            limits: RequestLimits::default(),
        };
        let vote = Vote { epoch: 1, candidate: "a".to_owned() };
        let hard_state = HardState { disk: voter("c").id.disk, vote, committed: COMMITTED.index };
        let mut recovery = Recovery::new(settings, hard_state);
        let voters = ["a", "b", "c"].map(voter).to_vec();
        let bootstrap = Bootstrap { cluster: CLUSTER, voters, session_key: vec![7; 32], cluster_version };
        let channel = Operation::from(CreateChannel { private: false, channel: name("geral").into() });
        let log = [
            (None, Payload::Bootstrap(bootstrap)),
            (None, channel.into()),
            (Some(name("ana")), Operation::from(said("oi")).into()),
        ];
        let mut name_resolver = NameResolver::default();
        for (index, (author, payload)) in (1..).zip(log) {
            let (author, payload) =
                name_resolver.resolve(&ChatState::new(), index, author.as_ref(), payload, SALT);
            recovery.replay(Arc::new(Entry { author, ..Entry::clone(&entry_of(1, index, payload)) }));
        }
        let now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
        Self {
            replica: recovery.finish(now),
            now,
            acknowledged: 0,
            voted: COMMITTED,
            logs: COMMITTED,
            new_disks_vote: false,
            others_hear_none: true,
            silent: Vec::new(),
            refuses: Vec::new(),
            says_nothing: Vec::new(),
            disk_is_slow: false,
            outputs: Vec::new(),
        }
    }

    /// Receives a heartbeat of a coordinator that has committed everything, and has published up to
    /// `published`.
    pub(crate) fn follow_coordinator_that_published(&mut self, published: Index) {
        let heartbeat = Heartbeat {
            epoch: 2,
            last: MESSAGE,
            commit: MESSAGE.index,
            published,
            sent: 1,
            majority_confirmed_at: 0,
            last_acked_heartbeat: 0,
            known_durable: Vec::new(),
            applied: None,
        };
        self.take(received("a", Message::Heartbeat(heartbeat)));
        assert_eq!(self.replica.chat().last_applied(), MESSAGE.index);
        assert_eq!(self.published(), Vec::<Index>::new(), "that is the coordinator's to do");
    }

    pub(crate) fn take_over(&mut self) {
        self.until("it coordinates", |harness| harness.status().role == Role::Coordinator);
    }

    /// From now on the others have the log up to `index`.
    pub(crate) fn acknowledge(&mut self, index: Index) {
        self.acknowledged = index;
        let epoch = self.status().epoch;
        self.take(received("a", Message::Ack(Ack { epoch, match_index: index, heartbeat_sent_at: 0 })));
        assert_eq!(self.status().role, Role::Coordinator);
    }

    pub(crate) fn status(&self) -> papo_chat::replica::Status {
        self.replica.status(self.now)
    }

    pub(crate) fn commit(&self) -> Index {
        self.status().commit
    }

    pub(crate) fn published(&self) -> Vec<Index> {
        let index = |output: &Output| match output {
            Output::Publish(delivery) => Some(delivery.record.index),
            _ => None,
        };
        self.outputs.iter().filter_map(index).collect()
    }

    pub(crate) fn greet(&mut self, from: &str, cluster_version: u32) {
        let wall = self.now.wall;
        let hello = Hello {
            rank: voter(from).rank,
            last: self.logs,
            epoch: 0,
            cluster_version,
            incarnation: 1,
            wall,
        };
        self.take(received(from, Message::Hello(hello)));
    }

    /// The others greet, running this release.
    pub(crate) fn greet_of_this_release(&mut self) {
        self.greet("a", CLUSTER_VERSION);
        self.greet("b", CLUSTER_VERSION);
    }

    /// A fourth servidor with a higher rank is admitted, and becomes a voter.
    pub(crate) fn outrank(&mut self, name: &str) {
        self.order("outrank", Payload::AddDesiredMember { name: name.to_owned() });
        for _ in 0..100 {
            self.greet(name, CLUSTER_VERSION);
            let last = self.status().last;
            self.acknowledge_by(name, last);
            self.keep_up(1);
        }
        assert_eq!(self.status().voters.len(), 4);
        self.acknowledge_by(name, self.status().last);
    }

    /// Clients write `count` messages, which are appended but not acknowledged by the others. Returns the
    /// previous end of the log.
    pub(crate) fn order_many(&mut self, count: usize) -> Index {
        let before = self.status().last;
        for number in 0..count {
            self.submit_as(&format!("many-{number}"), Lamport::default());
        }
        assert_eq!(self.status().last, before + count as Index);
        before
    }

    pub(crate) fn acknowledge_by(&mut self, name: &str, index: Index) {
        let epoch = self.status().epoch;
        self.take(received(name, Message::Ack(Ack { epoch, match_index: index, heartbeat_sent_at: 0 })));
    }

    /// A coordinator of that epoch sends a heartbeat with its progress.
    pub(crate) fn heartbeat(&mut self, from: &str, epoch: Epoch, last: Position, commit: Index) {
        let sent = self.now.instant.as_nanos();
        let heartbeat = Heartbeat {
            epoch,
            last,
            commit,
            published: 0,
            sent,
            majority_confirmed_at: 0,
            last_acked_heartbeat: sent,
            known_durable: Vec::new(),
            applied: None,
        };
        self.take(received(from, Message::Heartbeat(heartbeat)));
    }

    /// The others store everything during these passes.
    pub(crate) fn keep_up(&mut self, passes: usize) {
        for _ in 0..passes {
            self.greet_of_this_release();
            self.acknowledge(self.status().last);
            self.pass();
        }
    }

    /// `b` forwards an operator's request, and the others acknowledge it.
    pub(crate) fn order(&mut self, id: &str, payload: Payload) {
        self.submit_by(None, RequestId::Operator(id.to_owned()), payload, Lamport::default());
        self.acknowledge(self.status().last);
    }

    /// `b` forwards a write from a client with this Lamport clock.
    pub(crate) fn submit(&mut self, lamport: Lamport) {
        self.submit_as("1", lamport);
    }

    fn submit_as(&mut self, id: &str, lamport: Lamport) {
        let said = Operation::from(said("e aí")).into();
        self.submit_by(Some("bia"), RequestId::Client(id.to_owned()), said, lamport);
    }

    /// `b` forwards a request of `author`, or of nobody.
    pub(crate) fn submit_by(
        &mut self,
        author: Option<&str>,
        request_id: RequestId,
        payload: Payload,
        lamport: Lamport,
    ) {
        let write = WriteRequest {
            authenticated_user: None,
            author: author.map(name),
            request_id,
            payload,
            lamport,
            salt: SALT,
        };
        self.forward(0, vec![write]);
    }

    /// `b` forwards messages of `bia` with these request ids.
    pub(crate) fn forward_said(&mut self, sequence: u64, ids: &[&str]) {
        let write = |id: &&str| WriteRequest {
            authenticated_user: None,
            author: Some(name("bia")),
            request_id: RequestId::Client((*id).to_owned()),
            payload: Operation::from(said(id)).into(),
            lamport: Lamport::default(),
            salt: SALT,
        };
        self.forward(sequence, ids.iter().map(write).collect());
    }

    fn forward(&mut self, sequence: u64, writes: Vec<WriteRequest>) {
        self.take(received("b", Message::Submit(Submission { sequence, writes })));
    }

    /// The last entry that was sent to the disk.
    pub(crate) fn written(&self) -> Option<&Entry> {
        self.outputs.iter().rev().find_map(|output| match output {
            Output::Persist { write: DiskWrite::Append { entries, .. }, .. } => {
                entries.last().map(Arc::as_ref)
            }
            _ => None,
        })
    }

    /// The id of the last write that was sent to the disk.
    pub(crate) fn stored(&self) -> WriteId {
        let id = |output: &Output| match output {
            Output::Persist { id, .. } => Some(*id),
            _ => None,
        };
        self.outputs.iter().rev().find_map(id).expect("something was written")
    }

    pub(crate) fn until(&mut self, what: &str, done: impl Fn(&Self) -> bool) {
        for _ in 0..1_000 {
            if done(self) {
                return;
            }
            self.pass();
        }
        panic!("it did not happen that {what}: {:?}", self.status());
    }

    pub(crate) fn pass(&mut self) {
        self.now.instant = self.now.instant + Duration::from_millis(20);
        self.take(Input::Tick);
    }

    /// Handles an input, and then all answers of the disk and of the two others to the outputs.
    pub(crate) fn take(&mut self, input: Input) {
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            self.replica.handle(self.now, input);
            while let Some(output) = self.replica.poll_output(self.now) {
                match &output {
                    Output::Persist { id, .. } if !self.disk_is_slow => {
                        inputs.push_back(Input::Durable(*id));
                    }
                    Output::Send { to, message } => {
                        inputs.extend(self.answer(to, message).map(|answer| self.received(to, answer)));
                    }
                    _ => {}
                }
                self.outputs.push(output);
            }
        }
    }

    fn answer(&self, to: &str, message: &Message) -> Option<Message> {
        match *message {
            _ if self.silent.contains(&to) => None,
            Message::PreVote { round } => {
                Some(Message::PreVoteReply { round, granted: self.others_hear_none, highest_epoch_seen: 0 })
            }
            Message::RequestVote { .. } if self.says_nothing.contains(&to) => None,
            Message::RequestVote { epoch, .. } if self.refuses.contains(&to) => {
                Some(Message::EpochRejected { epoch })
            }
            Message::RequestVote { epoch, .. } => Some(Message::VoteGranted(VoteGranted {
                epoch,
                last: self.voted,
                wall: self.now.wall,
                published: 0,
            })),
            Message::Heartbeat(Heartbeat { epoch, sent, .. }) => {
                Some(Message::Ack(Ack { epoch, match_index: self.acknowledged, heartbeat_sent_at: sent }))
            }
            _ => None,
        }
    }
}

impl Harness {
    /// An answer as the replica receives it, with its sender.
    fn received(&self, from: &str, message: Message) -> Input {
        let mut from = voter(from).id;
        if self.new_disks_vote && matches!(message, Message::VoteGranted(_) | Message::VoteWithTime { .. }) {
            from.disk = DiskId(1_000 + from.disk.0);
        }
        Input::Received { from, cluster: Some(CLUSTER), message }
    }
}

pub(crate) fn received(from: &str, message: Message) -> Input {
    Input::Received { from: voter(from).id, cluster: Some(CLUSTER), message }
}

pub(crate) fn voter(name: &str) -> Voter {
    let number = u64::from(name.as_bytes()[0]);
    Voter { id: ServerId { name: name.to_owned(), disk: DiskId(number) }, rank: number }
}

pub(crate) fn entry_of(epoch: Epoch, index: Index, payload: Payload) -> Arc<Entry> {
    Arc::new(Entry {
        is_authenticated: false,
        index,
        epoch,
        lamport: Lamport::new(index),
        time: WallTime::UNIX_EPOCH,
        author: NameRef::NONE,
        request_id: None,
        payload,
    })
}

fn name(name: &str) -> Name {
    Name { display: name.to_owned(), key: name.to_owned() }
}

/// A message in the channel.
pub(crate) fn said(message: &str) -> SendToChannel {
    SendToChannel::new(name("geral").into(), message.into())
}
