//! A servidor that decides alone, because it is the only voter. The test plays its disk, its clients, and
//! `b`, which is running but is not a voter.

mod growth;
mod learners;
mod requests;

use std::sync::Arc;
use std::time::Duration;

use papo_chat::replica::{
    Ack, Answer, ClientRequest, HardState, Hello, Input, Message, Output, Recovery, Replica, ReplicaRequest,
    RequestLimits, Settings, Status, Timing,
};
use papo_protocol::Role;
use papo_protocol::clock::{Instant, Lamport, Now, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, Entry, Index, Name, NameRef, Payload, RequestId, Salt, Vote, WriteRequest,
};
use papo_protocol::voters::{DiskId, ServerId, Voter};

const CLUSTER: ClusterId = ClusterId(9);

struct Alone {
    replica: Replica,
    now: Now,
    outputs: Vec<Output>,
}

impl Alone {
    /// The coordinator of a cluster with these first voters, this cluster version, and these further entries.
    fn coordinating(
        voters: Vec<Voter>,
        cluster_version: u32,
        log: impl IntoIterator<Item = Payload>,
    ) -> Self {
        let bootstrap = Bootstrap { cluster: CLUSTER, voters, session_key: vec![7; 32], cluster_version };
        let payloads = [Payload::Bootstrap(bootstrap)].into_iter().chain(log);
        let log: Vec<_> = (1..).zip(payloads).map(|(index, payload)| entry(index, payload)).collect();
        let settings = Settings {
            name: "a".to_owned(),
            founders: Vec::new(),
            session_key: [7; 32],
            seed: 1,
            timing: Timing::default(),
            limits: RequestLimits::default(),
        };
        let committed = log.len() as Index;
        let hard_state = HardState { disk: voter("a", 1).id.disk, vote: Vote::default(), committed };
        let mut recovery = Recovery::new(settings, hard_state);
        for entry in log {
            recovery.replay(entry);
        }
        let now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
        let mut alone = Self { replica: recovery.finish(now), now, outputs: Vec::new() };
        for _ in 0..100 {
            if alone.status().role == Role::Coordinator {
                return alone;
            }
            // An older build sends greetings from the beginning, if it supports the cluster version.
            alone.greet(cluster_version);
            alone.pass();
        }
        panic!("the only voter coordinates: {:?}", alone.status());
    }

    /// `b` greets for some seconds, as a build that supports this version, and acknowledges up to
    /// `acknowledged` if that is set.
    fn hear(&mut self, cluster_version: u32, acknowledged: Option<Index>) {
        for _ in 0..50 {
            self.greet(cluster_version);
            if let Some(index) = acknowledged {
                let Status { epoch, last, .. } = self.status();
                let heartbeat_sent_at = self.now.instant.as_nanos();
                self.receive(Message::Ack(Ack { epoch, match_index: index.min(last), heartbeat_sent_at }));
            }
            self.pass();
        }
    }

    fn greet(&mut self, cluster_version: u32) {
        let (rank, last, wall) = (2, Default::default(), self.now.wall);
        self.receive(Message::Hello(Hello { rank, last, epoch: 0, cluster_version, incarnation: 1, wall }));
    }

    /// The answer to a write. It comes at once, because the only voter decides.
    fn ask(&mut self, author: Option<Name>, request_id: RequestId, payload: impl Into<Payload>) -> Answer {
        let (lamport, salt) = (Lamport::default(), Salt([7; 16]));
        let payload = payload.into();
        let write = WriteRequest { authenticated_user: None, author, request_id, payload, lamport, salt };
        let deadline = self.now.instant + Duration::from_secs(1);
        self.outputs.clear();
        self.handle(Input::Request(ReplicaRequest {
            token: 1,
            deadline,
            request: ClientRequest::Write(Box::new(write)),
        }));
        let answer = |output: &Output| match output {
            Output::Answer { answer, .. } => Some(*answer),
            _ => None,
        };
        self.outputs.iter().find_map(answer).expect("it is answered")
    }

    fn status(&self) -> Status {
        self.replica.status(self.now)
    }

    fn receive(&mut self, message: Message) {
        self.handle(Input::Received { from: newcomer(), cluster: Some(CLUSTER), message });
    }

    fn pass(&mut self) {
        self.now.instant = self.now.instant + Duration::from_millis(100);
        self.handle(Input::Tick);
    }

    /// Handles an input. Its disk stores everything at once.
    fn handle(&mut self, input: Input) {
        self.replica.handle(self.now, input);
        while let Some(output) = self.replica.poll_output(self.now) {
            if let Output::Persist { id, .. } = &output {
                self.replica.handle(self.now, Input::Durable(*id));
            }
            self.outputs.push(output);
        }
    }
}

/// `b`, on its disk.
fn newcomer() -> ServerId {
    voter("b", 77).id
}

fn voter(name: &str, disk: u64) -> Voter {
    Voter { id: ServerId { name: name.to_owned(), disk: DiskId(disk) }, rank: u64::from(name.as_bytes()[0]) }
}

fn entry(index: Index, payload: Payload) -> Arc<Entry> {
    Arc::new(Entry {
        is_authenticated: false,
        index,
        epoch: 1,
        lamport: Lamport::new(index),
        time: WallTime::UNIX_EPOCH,
        author: NameRef::NONE,
        request_id: None,
        payload,
    })
}
