mod damage;
mod entries;
mod folders;
mod releases;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, mpsc};
use std::time::Duration;

use papo_chat::{ChatState, NameResolver};
use papo_import::{Scope, Source, Stored};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{DiskWrite, Entry, Epoch, Index, Name, Payload, Salt};
use papo_protocol::operation::{CreateChannel, Login, SendToChannel};
use papo_protocol::{CLUSTER_VERSION, Operation, Outcome};
use papo_service::Failure;
use papo_store::{Store, StoreEvent};
use tempfile::TempDir;

use crate::replay::Plan;
use crate::report::Cause;
use crate::{Options, Report, RescuedChat};

const PATIENCE: Duration = Duration::from_secs(60);

fn name(text: &str) -> Name {
    Name { display: text.to_owned(), key: text.to_owned() }
}

/// A log whose erasures have not reached the disk.
struct Story {
    state: ChatState,
    entries: Vec<Entry>,
    /// That of the next entry.
    epoch: Epoch,
}

impl Story {
    /// `ana` has made the channel `geral`.
    fn new() -> Self {
        let mut story = Self { state: ChatState::new(), entries: Vec::new(), epoch: 1 };
        story.append(None, Payload::RaiseClusterVersion(CLUSTER_VERSION));
        story.act(Login::default());
        story.act(CreateChannel { private: false, channel: name("geral").into() });
        story
    }

    fn append(&mut self, author: Option<&Name>, payload: Payload) -> Index {
        let index = self.state.last_applied() + 1;
        let is_authenticated = author.is_some();
        let (author, payload) =
            NameResolver::default().resolve(&self.state, index, author, payload, Salt([1; 16]));
        let time = WallTime::from_nanos(1_762_204_447_000_000_000).plus(Duration::from_secs(index));
        let lamport = Lamport::new(index);
        let entry = Entry {
            index,
            epoch: self.epoch,
            lamport,
            time,
            author,
            is_authenticated,
            request_id: None,
            payload,
        };
        assert_eq!(self.state.apply(&entry).outcome, Outcome::Done);
        self.entries.push(entry);
        index
    }

    fn act(&mut self, operation: impl Into<Operation>) -> Index {
        self.append(Some(&name("ana")), Payload::Chat(operation.into()))
    }

    fn say(&mut self, text: &str) -> Index {
        self.act(SendToChannel::new(name("geral").into(), text.into()))
    }

    /// The disk does not know that the last entry is committed.
    fn disk(&self) -> TempDir {
        self.disk_with(self.state.last_applied() - 1)
    }

    fn disk_with(&self, committed: Index) -> TempDir {
        let dir = tempfile::Builder::new().prefix("odd ?#%41 é").tempdir().expect("a directory");
        self.write(dir.path(), committed);
        dir
    }

    fn write(&self, dir: &Path, committed: Index) {
        let (sender, events) = mpsc::channel();
        let store = Store::open(dir).expect("it is made");
        let threads = store.start(move |event| drop(sender.send(event))).expect("it starts");
        let entries = self.entries.iter().cloned().map(Arc::new).collect();
        threads.writer.submit(1, DiskWrite::Append { after: 0, entries, committed });
        assert!(matches!(events.recv(), Ok(StoreEvent::Durable { up_to: 1, .. })));
    }
}

fn plan(folder: &Path) -> Plan {
    Plan {
        folders: vec![folder.to_owned()],
        stop: None,
        skips_lost: false,
        adds_deletions: true,
        apply: ChatState::apply,
    }
}

fn rescue(folder: &Path) -> (String, Report) {
    try_rescue(plan(folder), PATIENCE).expect("there is a backup")
}

/// Also checks that the backup is valid, and that the folders are unchanged.
fn try_rescue(plan: Plan, patience: Duration) -> Result<(String, Report), Failure> {
    let folders = plan.folders.clone();
    let all_contents = || folders.iter().map(|folder| contents(folder)).collect::<Vec<_>>();
    let before = all_contents();
    let backup = tempfile::NamedTempFile::new().expect("a file");
    let report = RescuedChat::replay(plan, patience, None).and_then(|mut chat| {
        papo_import::backup::stream(&mut chat, std::io::BufWriter::new(&backup), true, Failure::failed)?;
        Ok(chat.into_report())
    });
    assert!(all_contents() == before, "a folder has changed");
    let report = report?;
    let source = Source::Stream("backup", Stored::file(backup.reopen().expect("it is there")));
    papo_import::check(&source, &Scope::default()).expect("the backup is whole");
    Ok((fs::read_to_string(&backup).expect("text"), report))
}

fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut files = BTreeMap::new();
    for child in fs::read_dir(folder).expect("a directory") {
        let path = child.expect("a file").path();
        if path.is_dir() {
            files.extend(contents(&path));
        } else {
            files.insert(path.clone(), fs::read(path).expect("it is readable"));
        }
    }
    files
}

fn spoil_checksum(folder: &Path, index: Index) {
    let log = rusqlite::Connection::open(folder.join("log.db")).expect("it opens");
    assert_eq!(log.execute("UPDATE log SET crc = 1 WHERE idx = ?1", [index]), Ok(1));
}
