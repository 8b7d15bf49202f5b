use papo_replica::HistoryDigest;
use papo_replica::log::{Control, Epoch, Header, Index, LogEntry, Position};
use serde::{Deserialize, Serialize};

use super::{Blob, EntryPlaintexts, MessageExtras, NameRef, Payload, Salt, Text};
use crate::clock::{Lamport, WallTime};
use crate::operation::{Field, UploadChunk};
use crate::{Disguise, IdOf, Operation, RestoreStep, digest};

/// One entry of the replicated log. Every replica applies the same entries in the same order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// Its index in the log.
    pub index: Index,
    /// The epoch in which a coordinator appended it. Later coordinators do not change it.
    pub epoch: Epoch,
    /// Strictly greater than the Lamport clock of every earlier entry.
    pub lamport: Lamport,
    /// The agreed time at which it was appended. It never decreases along the log.
    pub time: WallTime,
    /// The user who requested it; [`NameRef::NONE`] for the system's own entries. Author and request id
    /// identify a request.
    pub author: NameRef,
    /// Whether the author proved the name with a session or a password.
    pub is_authenticated: bool,
    /// The same for every retry of the request; `None` for the system's own entries.
    pub request_id: Option<RequestId>,
    /// What applying the entry does.
    pub payload: Payload,
}

/// Personal data that is erased from every disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ErasableData {
    /// The text of this entry: a message, a subject, a password hash, or the name or a chunk of a file.
    Text(Index),
    /// The name that this entry introduces for its author.
    Name(Index),
    /// The name that this entry introduces for a channel.
    ChannelName(Index),
}

impl ErasableData {
    /// The index of the entry that holds the data.
    pub const fn index(self) -> Index {
        let (Self::Text(index) | Self::Name(index) | Self::ChannelName(index)) = self;
        index
    }
}

impl From<ErasableData> for Index {
    fn from(what: ErasableData) -> Self {
        what.index()
    }
}

impl LogEntry for Entry {
    type Erasure = ErasableData;

    fn from_control(Header { index, epoch, lamport, time }: Header, control: Control) -> Self {
        let (author, payload) = (NameRef::NONE, control.into());
        Self { index, epoch, lamport, time, author, is_authenticated: false, request_id: None, payload }
    }

    fn control(&self) -> Option<Control> {
        self.payload.control()
    }

    fn header(&self) -> Header {
        Header { index: self.index, epoch: self.epoch, lamport: self.lamport, time: self.time }
    }

    fn approximate_size(&self) -> usize {
        self.payload.approximate_size()
    }

    fn fingerprint(&self) -> HistoryDigest {
        Self::fingerprint(self)
    }

    fn erase(&mut self, what: ErasableData) {
        Self::erase(self, what);
    }
}

impl Entry {
    /// Identifies the entry in every log.
    pub fn position(&self) -> Position {
        Position { epoch: self.epoch, index: self.index }
    }

    /// Tells it from the entry that another history has at its index. Erasing does not change it.
    pub fn fingerprint(&self) -> HistoryDigest {
        digest::of(self)
    }

    /// The time and the Lamport clock that it had in the chat where it was first written.
    pub fn first_written(&self) -> (WallTime, Lamport) {
        match self.payload {
            Payload::Imported { time, clock, .. }
            | Payload::Restore(RestoreStep::Record { time, clock, .. }) => (time, clock),
            _ => (self.time, self.lamport),
        }
    }

    /// The extras of its message or edit.
    pub fn extras(&self) -> MessageExtras {
        match (&self.payload, &self.request_id) {
            (Payload::Message { extras, .. } | Payload::Checked { extras, .. }, _) => extras.clone(),
            (Payload::Chat(operation), Some(RequestId::Operator(id)))
                if operation.text().is_some()
                    && let Some(Disguise::Scheduled(entry)) = Disguise::read(IdOf::MessageOfServidor(id)) =>
            {
                MessageExtras { scheduled: Some(entry), ..MessageExtras::default() }
            }
            _ => MessageExtras::default(),
        }
    }

    /// The chunk of a file, if it holds one.
    pub fn chunk(&self) -> Option<&UploadChunk> {
        if let Operation::UploadChunk(chunk) = self.payload.operation()? { Some(chunk) } else { None }
    }

    /// The bytes of its chunk.
    pub fn bytes(&self) -> Option<&[u8]> {
        Some(&self.chunk()?.data.as_ref()?.0)
    }

    /// Whether it holds a chunk whose bytes were left on the disk, or were missing there.
    pub fn lacks_bytes(&self) -> bool {
        self.chunk().is_some_and(|chunk| chunk.digest().is_some() && chunk.data.is_none())
    }

    /// Gives its chunk these bytes, or none.
    pub fn set_bytes(&mut self, bytes: Option<Blob>) {
        if let Some(Operation::UploadChunk(chunk)) = self.payload.operation_mut() {
            chunk.data = bytes;
        }
    }

    /// Removes the plaintexts of all texts and returns them, and drops the bytes of a chunk. Digests and
    /// checksums cover the rest, which never changes.
    pub fn take_plaintexts(&mut self) -> EntryPlaintexts {
        self.set_bytes(None);
        self.texts().into_iter().map(Text::erase).collect()
    }

    /// Restores plaintexts that [`Entry::take_plaintexts`] removed. Returns false if any belongs to another
    /// entry. The others are restored all the same.
    #[must_use]
    pub fn restore_plaintexts(&mut self, plaintexts: EntryPlaintexts) -> bool {
        let texts = self.texts();
        let mut is_whole = texts.len() == plaintexts.len();
        for (text, plaintext) in texts.into_iter().zip(plaintexts) {
            is_whole &= plaintext.is_none_or(|plaintext| text.restore(plaintext));
        }
        is_whole
    }

    /// Whether erasing `what` leaves no text, whichever of its texts the entry has now.
    pub fn has_no_text_besides(&self, what: ErasableData) -> bool {
        let mut entry = self.clone();
        entry.texts().into_iter().for_each(|text| *text = Text::from("").salted(Salt([0; 16])));
        entry.erase(what);
        entry.take_plaintexts().iter().all(Option::is_none)
    }

    /// Erases `what`, if it belongs to this entry.
    pub fn erase(&mut self, what: ErasableData) {
        match what {
            _ if what.index() != self.index => {}
            ErasableData::Text(_) => self.erase_text(),
            ErasableData::Name(_) => {
                if let NameRef::New(name) = &mut self.author {
                    name.erase();
                }
            }
            ErasableData::ChannelName(_) => {
                for field in self.payload.operation_mut().into_iter().flat_map(|it| it.fields_mut()) {
                    if let Field::NewName(_, _, NameRef::New(name)) = field {
                        name.erase();
                    }
                }
            }
        }
    }

    /// Whether this entry still holds `what`.
    pub fn holds(&self, what: ErasableData) -> bool {
        let mut erased = self.clone();
        erased.erase(what);
        erased != *self
    }

    /// Erases the texts that users wrote in this entry, any password hash, and the bytes of a chunk. Names stay.
    pub fn erase_text(&mut self) {
        self.set_bytes(None);
        let Some(operation) = self.payload.operation_mut() else { return };
        for field in operation.fields_mut() {
            match field {
                Field::Text(_, text) => drop(text.erase()),
                Field::Hash(Some(hash)) => drop(hash.0.erase()),
                Field::Hash(None)
                | Field::InvitationGrant(_)
                | Field::ExistingName(..)
                | Field::NewName(..) => {}
            }
        }
    }

    /// The author's name if this entry introduces it, then the new names and the texts of the operation.
    fn texts(&mut self) -> Vec<&mut Text> {
        let mut texts = Vec::new();
        if let NameRef::New(name) = &mut self.author {
            texts.push(name);
        }
        if let Some(operation) = self.payload.operation_mut() {
            texts.extend(operation.texts());
        }
        texts
    }
}

/// The identity of a request across its retries.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RequestId {
    /// Chosen by the client, 1 to 64 bytes.
    Client(String),
    /// Assigned by a broker if the client sends none. Clients cannot choose ids of this kind.
    Broker {
        /// Random, drawn when the broker started.
        incarnation: u64,
        /// Counts the requests of that incarnation.
        counter: u64,
    },
    /// Chosen by an operator's tool. Clients cannot choose ids of this kind either.
    Operator(String),
}
