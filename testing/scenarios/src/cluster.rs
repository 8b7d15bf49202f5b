//! A few replicas, their disks, and the network between them.
//!
//! Time passes in steps of a millisecond. A message arrives one step after it is sent, and a write is
//! reported durable one step after it is queued.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use papo_chat::replica::{
    HardState, Input, Message, Notice, Output, Recovery, Replica, RequestLimits, Settings, Timing,
};
use papo_protocol::Role;
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{DiskWrite, Entry, Vote};
use papo_protocol::voters::DiskId;

use crate::notation;

#[derive(Default)]
pub(crate) struct Cluster {
    /// The servidores that run.
    pub(crate) replicas: BTreeMap<String, Replica>,
    pub(crate) disks: BTreeMap<String, Disk>,
    /// The servidor that is partitioned from all others.
    pub(crate) cut: Option<String>,
    /// Drops the next message of this kind to this servidor.
    pub(crate) lose: Option<(String, String)>,
    /// The events since the last command, one per line.
    pub(crate) diagram: String,
    /// Messages drawn since their sender last changed its state. Repetitions are left out.
    said: BTreeSet<String>,
    arriving: Vec<(String, Input)>,
    milliseconds: u64,
    disks_made: u64,
}

pub(crate) struct Disk {
    hard_state: HardState,
    pub(crate) log: Vec<Arc<Entry>>,
}

impl Cluster {
    pub(crate) fn new_disk(&mut self, name: &str) {
        self.disks_made += 1;
        let hard_state = HardState { disk: DiskId(self.disks_made), vote: Vote::default(), committed: 0 };
        self.disks.insert(name.to_owned(), Disk { hard_state, log: Vec::new() });
    }

    /// Starts a servidor from what is on its disk. The number at the end of its name is its rank.
    pub(crate) fn start(&mut self, name: &str, founders: &[String]) {
        let rank =
            name.rsplit('-').next().and_then(|number| number.parse().ok()).expect("it ends with a number");
        let settings = Settings {
            name: name.to_owned(),
            founders: founders.to_vec(),
            session_key: [7; 32],
            seed: rank,
            timing: Timing::default(),
            limits: RequestLimits::default(),
        };
        let disk = &self.disks[name];
        let mut recovery = Recovery::new(settings, disk.hard_state.clone());
        for entry in &disk.log {
            recovery.replay(Arc::clone(entry));
        }
        self.replicas.insert(name.to_owned(), recovery.finish(self.now()));
        self.give(name, Input::Rank(rank));
    }

    /// Kills a process. Its disk keeps everything written so far.
    pub(crate) fn crash(&mut self, name: &str) {
        self.replicas.remove(name);
        self.arriving.retain(|(to, _)| to != name);
    }

    pub(crate) fn give(&mut self, name: &str, input: Input) {
        self.arriving.push((name.to_owned(), input));
    }

    pub(crate) fn now(&self) -> Now {
        let wall = WallTime::UNIX_EPOCH.plus(Duration::from_millis(self.milliseconds));
        Now { instant: Instant::ZERO + Duration::from_millis(self.milliseconds), wall }
    }

    /// Lets time pass. In each step, every replica handles its inputs and its deadline, and then its outputs
    /// are carried out.
    pub(crate) fn run(&mut self, milliseconds: u64) {
        for _ in 0..milliseconds {
            self.milliseconds += 1;
            let now = self.now();
            let mut arriving = std::mem::take(&mut self.arriving);
            for name in self.replicas.keys().cloned().collect::<Vec<_>>() {
                let mut replica = self.replicas.remove(&name).expect("it runs");
                let commit = replica.status(now).commit;
                for (_, input) in arriving.extract_if(.., |(to, _)| *to == name) {
                    replica.handle(now, input);
                }
                if now.instant >= replica.deadline() {
                    replica.handle(now, Input::Tick);
                }
                let status = replica.status(now);
                if status.commit > commit && status.role == Role::Coordinator {
                    self.draw(&format!("{name} commits {}", status.commit));
                }
                while let Some(output) = replica.poll_output(now) {
                    self.carry_out(&name, &replica, output);
                }
                self.replicas.insert(name, replica);
            }
        }
    }

    fn carry_out(&mut self, name: &str, replica: &Replica, output: Output) {
        match output {
            Output::Send { to, message } => self.send(name, replica, &to, message),
            Output::SendHello(hello) => self.send_all(name, replica, &Message::Hello(hello)),
            Output::Broadcast(message) => self.send_all(name, replica, &message),
            Output::Persist { id, write } => {
                self.write(name, write);
                self.give(name, Input::Durable(id));
            }
            Output::ReadLog { read, from, .. } => {
                let log = self.disks[name].log.iter();
                let entries = log.filter(|entry| entry.index >= from).cloned().collect();
                self.give(name, Input::LogRead { read, entries });
            }
            Output::Answer { answer, .. } => {
                self.draw(&notation::arrow(name, "cliente", &notation::answer(answer)));
            }
            // The diagram shows the entry itself.
            Output::Notice(Notice::ConfigurationChanged(_)) => {}
            Output::Notice(notice) => {
                self.said.retain(|line| !line.starts_with(name));
                self.draw(&format!("{name} {}", notation::notice(&notice)));
            }
            // Proxies, brokers and views are not simulated.
            _ => {}
        }
    }

    fn write(&mut self, name: &str, write: DiskWrite) {
        let disk = self.disks.get_mut(name).expect("it has one");
        match write {
            DiskWrite::Append { after, entries, committed } => {
                let replaced: Vec<_> = disk.log.extract_if(.., |entry| entry.index > after).collect();
                disk.log.extend(entries);
                disk.hard_state.committed = committed;
                if !replaced.is_empty() {
                    self.draw(&format!("{name} drops {}", notation::entries(&replaced)));
                }
            }
            DiskWrite::Vote(vote) => disk.hard_state.vote = vote,
            DiskWrite::ReplaceDiskId(id) => disk.hard_state.disk = id,
            DiskWrite::Repair(_) | DiskWrite::NoteDamage(_) => unreachable!("no script damages a log"),
            DiskWrite::Erase(erased) => {
                disk.log.iter_mut().for_each(|entry| Arc::make_mut(entry).erase(erased));
                self.draw(&format!("{name} erases the text of {}", erased.index()));
            }
        }
    }

    fn send_all(&mut self, from: &str, replica: &Replica, message: &Message) {
        for to in self.replicas.keys().cloned().collect::<Vec<_>>() {
            self.send(from, replica, &to, message.clone());
        }
    }

    fn send(&mut self, from: &str, replica: &Replica, to: &str, message: Message) {
        if !self.replicas.contains_key(to) {
            return;
        }
        let text = notation::message(&message);
        let is_cut = self.cut.as_ref().is_some_and(|cut| cut == from || cut == to);
        let unlucky = |(word, at): &mut (String, String)| text.starts_with(word.as_str()) && at == to;
        let lost = self.lose.take_if(unlucky).is_some() || is_cut;
        let line = notation::arrow(from, to, &text) + if lost { "  (lost)" } else { "" };
        if !text.is_empty() && self.said.insert(line.clone()) {
            self.draw(&line);
        }
        if !lost {
            self.give(
                to,
                Input::Received { from: replica.me().clone(), cluster: replica.cluster(), message },
            );
        }
    }

    pub(crate) fn draw(&mut self, line: &str) {
        self.diagram += line;
        self.diagram += "\n";
    }
}
