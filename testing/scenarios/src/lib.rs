//! The protocol as sequence diagrams.
//!
//! Each file in `scripts` is a scenario: commands, and below `---` the messages and events that follow.
//! `5@2` is the entry at index 5 of epoch 2.
//!
//! The diagrams leave out:
//!
//! * messages that a servidor repeats;
//! * heartbeats, greetings, and requests for the time with their replies;
//! * batches that only carry the commit index;
//! * messages to a crashed servidor;
//! * everything that goes to brokers, proxies and views.
//!
//! The test fails if the diagrams change. If the change is intended, regenerate the scripts and review the
//! diff:
//!
//! ```text
//! UPDATE_GOLDENFILES=1 cargo test -p papo-scenarios
//! ```

mod cluster;
mod notation;

use std::error::Error;
use std::time::Duration;

use goldenscript::{Command, Runner};
use papo_chat::replica::{ClientRequest, Input, ReplicaRequest};
use papo_protocol::Operation;
use papo_protocol::clock::Lamport;
use papo_protocol::log::{Index, Name, Payload, RequestId, Salt, WriteRequest};
use papo_protocol::operation::{CreateChannel, DeleteMessage, SendToChannel};

use cluster::Cluster;

/// The user id of ana: the index of her first entry, which creates the channel.
const ANA: Index = 3;

/// Runs the commands of one script on a cluster of its own.
#[derive(Default)]
pub struct Scenario {
    cluster: Cluster,
    requests: u64,
}

impl Runner for Scenario {
    fn run(&mut self, command: &Command) -> Result<String, Box<dyn Error>> {
        let mut args = command.consume_args();
        let id = args.lookup("id").map(|id| id.value.clone());
        let words: Vec<&str> = args.rest_pos().iter().map(|arg| arg.value.as_str()).collect();
        args.reject_rest()?;
        let cluster = &mut self.cluster;
        match (command.name.as_str(), words.as_slice()) {
            // Starts a new cluster of three, with one channel.
            ("cluster", []) => {
                let names = ["servidor-1", "servidor-2", "servidor-3"].map(str::to_owned);
                for name in &names {
                    cluster.new_disk(name);
                    cluster.start(name, &names);
                }
                cluster.run(2_000);
                let channel = CreateChannel { channel: name("geral").into(), private: false };
                self.write("servidor-3", id, Operation::from(channel).into());
                self.cluster.run(1_000);
                self.cluster.diagram.clear();
                return Ok(self.status());
            }
            ("status", []) => return Ok(self.status()),
            ("log", [server]) => {
                let log = cluster.disks[*server].log.iter();
                return Ok(log.map(|entry| notation::entry(entry) + "\n").collect());
            }
            // In milliseconds.
            ("wait", [span]) => cluster.run(span.parse()?),
            ("start", [server]) => cluster.start(server, &[]),
            ("stop", [server]) => cluster.give(server, Input::Stop),
            ("crash", [server]) => cluster.crash(server),
            ("new-disk", [server]) => cluster.new_disk(server),
            ("cut", [server]) => cluster.cut = Some((*server).to_owned()),
            ("heal", []) => cluster.cut = None,
            ("lose", [kind, to]) => cluster.lose = Some(((*kind).to_owned(), (*to).to_owned())),
            ("read", [server]) => self.ask(server, "read", ClientRequest::Read { min_index: 0 }),
            ("publish", [server, text]) => {
                let publish = SendToChannel::new(name("geral").into(), (*text).into());
                self.write(server, id, Operation::from(publish).into());
            }
            ("delete", [server, index]) => {
                let delete = DeleteMessage {
                    channel: Some(name("geral").into()),
                    ..DeleteMessage::new(index.parse()?)
                };
                self.write(server, id, Operation::from(delete).into());
            }
            ("admit", [server, new]) => {
                self.write(server, id, Payload::AddDesiredMember { name: (*new).to_owned() });
            }
            _ => return Err("no such command".into()),
        }
        Ok(std::mem::take(&mut self.cluster.diagram))
    }
}

impl Scenario {
    fn write(&mut self, server: &str, id: Option<String>, payload: Payload) {
        let text =
            notation::payload(&payload) + &id.as_ref().map_or_else(String::new, |id| format!(" id={id}"));
        let write = WriteRequest {
            author: Some(name("ana")),
            authenticated_user: (self.requests > 0).then_some(ANA),
            request_id: RequestId::Client(id.unwrap_or_else(|| self.requests.to_string())),
            payload,
            lamport: Lamport::default(),
            salt: Salt([0; 16]),
        };
        self.ask(server, &text, ClientRequest::Write(Box::new(write)));
    }

    /// Sends a client's request, and waits long enough for a write to be committed.
    fn ask(&mut self, server: &str, text: &str, request: ClientRequest) {
        self.requests += 1;
        self.cluster.draw(&notation::arrow("cliente", server, text));
        let deadline = self.cluster.now().instant + Duration::from_secs(2);
        self.cluster.give(server, Input::Request(ReplicaRequest { token: self.requests, deadline, request }));
        self.cluster.run(20);
    }

    fn status(&self) -> String {
        let now = self.cluster.now();
        let line = |name: &String| match self.cluster.replicas.get(name).map(|replica| replica.status(now)) {
            Some(status) => {
                let (role, epoch, last, commit) =
                    (status.role.as_str(), status.epoch, status.last, status.commit);
                format!("{name} {role:<11} epoch={epoch} last={last} commit={commit}\n")
            }
            None => format!("{name} down\n"),
        };
        self.cluster.disks.keys().map(line).collect()
    }
}

fn name(name: &str) -> Name {
    Name { display: name.to_owned(), key: name.to_owned() }
}
