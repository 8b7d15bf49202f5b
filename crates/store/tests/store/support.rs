//! Shared by the tests of the store: distinguishable entries, and events to wait for.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, channel};
use std::time::{Duration, Instant};

use papo_protocol::Operation;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{
    DiskWrite, Entry, Epoch, Index, NameRef, Payload, RequestId, Salt, SaltedPlaintext, Text,
};
use papo_protocol::operation::SendToChannel;
use papo_store::{OpenError, ReadError, SetAsideError, Store, StoreEvent, StoreThreads};

/// Longer than any successful operation takes.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

/// The entry of an epoch at an index. It is always the same, and differs from all others.
pub(crate) fn entry(epoch: Epoch, index: Index) -> Entry {
    sized_entry(epoch, index, 20)
}

pub(crate) fn sized_entry(epoch: Epoch, index: Index, size: usize) -> Entry {
    let message = format!("message {index} of epoch {epoch} ");
    let size = size.max(message.len());
    let message = kept(epoch, index, &message.repeat(size.div_ceil(message.len()))[..size]);
    let publish = SendToChannel::new(NameRef::ById(1 + index % 5), message);
    said(epoch, index, Operation::from(publish).into())
}

/// A text as a log holds it. Its salt is always the same.
pub(crate) fn kept(epoch: Epoch, index: Index, text: &str) -> Text {
    SaltedPlaintext { salt: salt(epoch, index), text: text.into() }.into()
}

pub(crate) fn salt(epoch: Epoch, index: Index) -> Salt {
    Salt(*format!("salt{epoch:04}{index:08}").as_bytes().first_chunk().expect("it is as long as that"))
}

pub(crate) fn said(epoch: Epoch, index: Index, payload: Payload) -> Entry {
    Entry {
        is_authenticated: false,
        index,
        epoch,
        lamport: Lamport::new(index * 3),
        time: WallTime::from_nanos(1_700_000_000_000_000_000 + index.cast_signed()),
        author: NameRef::ById(index % 7),
        request_id: match index % 3 {
            0 => None,
            1 => Some(RequestId::Client(format!("request-{index}"))),
            _ => Some(RequestId::Broker { incarnation: u64::MAX, counter: index }),
        },
        payload,
    }
}

pub(crate) fn entries(epoch: Epoch, indices: impl IntoIterator<Item = Index>) -> Vec<Arc<Entry>> {
    indices.into_iter().map(|index| Arc::new(entry(epoch, index))).collect()
}

/// Appends the entries of `epoch` up to `last`, after `after`.
pub(crate) fn append(epoch: Epoch, after: Index, last: Index) -> DiskWrite {
    DiskWrite::Append { after, entries: entries(epoch, after + 1..=last), committed: 0 }
}

/// A started store whose events can be waited for.
pub(crate) struct Started {
    pub(crate) running: StoreThreads,
    pub(crate) events: Receiver<StoreEvent>,
    next: std::cell::Cell<u64>,
}

pub(crate) fn start(store: Store) -> Started {
    let (events, received) = channel();
    // A test that drops the receiver does not need the events.
    let running = store.start(move |event| drop(events.send(event))).expect("it was just opened");
    Started { running, events: received, next: std::cell::Cell::new(1) }
}

pub(crate) fn open(dir: &Path) -> Started {
    start(open_again(dir).expect("the directory can be opened"))
}

/// Opens a store that was open before.
pub(crate) fn open_again(dir: &Path) -> Result<Store, OpenError> {
    while_locked(|| Store::open(dir), |error| matches!(error, OpenError::AlreadyInUse { .. }))
}

/// Opens a store that was open before, even if its log is damaged.
pub(crate) fn salvage(dir: &Path) -> Result<Store, OpenError> {
    while_locked(|| Store::open_or_salvage(dir), |error| matches!(error, OpenError::AlreadyInUse { .. }))
}

/// Sets aside a log that was open before.
pub(crate) fn set_aside(dir: &Path) -> Result<PathBuf, SetAsideError> {
    let is_locked = |error: &_| matches!(error, SetAsideError::Claim(OpenError::AlreadyInUse { .. }));
    while_locked(|| papo_store::set_aside(dir), is_locked)
}

/// Retries while a directory is locked. When another test starts a program, that program holds all open files, including locks, until it
/// runs.
fn while_locked<T, E>(attempt: impl Fn() -> Result<T, E>, is_locked: impl Fn(&E) -> bool) -> Result<T, E> {
    let end = Instant::now() + PATIENCE;
    loop {
        match attempt() {
            Err(error) if is_locked(&error) && Instant::now() < end => std::thread::yield_now(),
            done => return done,
        }
    }
}

impl Started {
    pub(crate) fn submit(&self, write: DiskWrite) -> u64 {
        let id = self.next.get();
        self.next.set(id + 1);
        self.running.writer.submit(id, write);
        id
    }

    /// Submits, and waits until it is durable.
    pub(crate) fn store(&self, write: DiskWrite) {
        let id = self.submit(write);
        self.wait_durable(id);
    }

    pub(crate) fn wait_durable(&self, id: u64) {
        loop {
            match self.event() {
                StoreEvent::Durable { up_to, .. } if up_to >= id => return,
                StoreEvent::Durable { .. } => {}
                event => panic!("{event:?} rather than write {id} becoming durable"),
            }
        }
    }

    pub(crate) fn event(&self) -> StoreEvent {
        self.events.recv_timeout(PATIENCE).expect("the store reports in time")
    }
}

/// Reads the whole log.
pub(crate) fn scan(dir: &Path) -> Result<Vec<Entry>, Refused> {
    let store = open_again(dir)?;
    let mut entries = Vec::new();
    store.reader()?.scan(1, |entry| entries.push(entry))?;
    Ok(entries)
}

/// Why a log was refused.
#[derive(Debug)]
pub(crate) enum Refused {
    Open(OpenError),
    Read(ReadError),
}

impl Refused {
    pub(crate) fn is_corrupt(&self) -> bool {
        matches!(
            self,
            Self::Open(OpenError::Corrupt { .. })
                | Self::Read(ReadError::Corrupt { .. } | ReadError::DamagedEntry { .. })
        )
    }
}

impl From<OpenError> for Refused {
    fn from(error: OpenError) -> Self {
        Self::Open(error)
    }
}

impl From<ReadError> for Refused {
    fn from(error: ReadError) -> Self {
        Self::Read(error)
    }
}

/// Calls `ready` until it returns true.
pub(crate) fn wait_until(what: &str, mut ready: impl FnMut() -> bool) {
    let end = Instant::now() + PATIENCE;
    while !ready() {
        assert!(Instant::now() < end, "{what}: not in time");
        std::thread::yield_now();
    }
}

/// Sends a request that is answered by a callback, and waits for the answer.
pub(crate) fn ask<T: Send + 'static>(
    question: impl FnOnce(Box<dyn FnOnce(Result<T, ReadError>) + Send>),
) -> Result<T, ReadError> {
    let (answer, answered) = channel();
    question(Box::new(move |reply| answer.send(reply).expect("it is waited for")));
    answered.recv_timeout(PATIENCE).expect("every read is answered")
}

/// Copies the files of a data directory, as a crash would leave them.
pub(crate) fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).expect("it can be made");
    for file in std::fs::read_dir(from).expect("it is there") {
        let file = file.expect("it can be listed");
        if file.file_type().expect("it has a type").is_file() && file.file_name() != "lock" {
            std::fs::copy(file.path(), to.join(file.file_name())).expect("it can be copied");
        }
    }
}
