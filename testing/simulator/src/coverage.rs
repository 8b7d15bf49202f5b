//! Counts what happened in the runs, because a fault that never occurred tests nothing.

use std::fmt;

macro_rules! happenings {
    ($($name:ident = $text:literal,)*) => {
        /// An event in a run that is counted.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(usize)]
        pub enum Happening {
            $(#[doc = $text] $name,)*
        }

        impl Happening {
            /// All kinds of events.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the description.
            pub const fn text(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }

            /// Whether enough runs must contain it. This is true of faults and their consequences.
            const fn is_wanted(self) -> bool {
                !matches!(self, Self::ServedLate)
            }
        }
    };
}

happenings! {
    CrashAtOnce = "crash at any moment",
    CrashBeforePersist = "crash before a write is queued",
    CrashBeforeSync = "crash with a write queued, before its sync",
    CrashDuringSync = "crash during a sync",
    CrashAfterSync = "crash after a sync, before the process knows",
    CrashBeforeActing = "crash after the process knows, before it says so",
    CrashAmidOutputs = "crash between two outputs",
    CrashOfAll = "crash of all at once",
    UnsyncedLost = "unsynced writes lost",
    UnsyncedKept = "unsynced writes kept, and never reported",
    Torn = "a queue of writes torn in the middle",
    FsyncFailed = "fsync failed, the process ended",
    BitFlipped = "bit flipped on a disk",
    DamageRefused = "start refused on a damaged disk",
    TextDamaged = "texts in a log damaged",
    EntryDamaged = "entries of a log made unreadable",
    PageZeroed = "run of entries made unreadable",
    EndCut = "end of a log cut off",
    WalLost = "WAL lost",
    NoteLost = "end of a log lost with its note, under a new disk id",
    AllLogsDamaged = "all logs damaged at once",
    DamagedInElection = "log of a running process damaged while nobody coordinates",
    StartWithHole = "process started with a hole in its log",
    StartWithLostEnd = "process started with a lost end",
    ScrubMetDamage = "slow check met a damaged entry",
    ErasureMetDamage = "erasure met a damaged entry",
    ReadBackMetDamage = "reading back met a damaged entry",
    ClientMetDamage = "client's read met a damaged entry",
    SnapshotMetDamage = "snapshot unusable on a damaged log",
    EntryMended = "entries of a log repaired",
    TextLost = "text named as lost",
    EntryLost = "entry named as lost",
    StaysDestroyed = "chat stays damaged without a copy of a committed entry",
    StaysInDoubt = "chat stays damaged without a copy of an entry that may be committed",
    DiskFull = "disk of a running process full",
    DiskStuck = "writes waited for a stuck disk",
    DiskWiped = "disk lost, replaced by an empty one",
    SnapshotRestored = "old snapshot under a new disk id",
    Restart = "process started on a disk with a log",
    StartFromSnapshot = "process started from its snapshot",
    SnapshotTorn = "snapshot torn or damaged",
    SnapshotLost = "snapshot lost",
    Rejoin = "a restarted process follows a coordinator again",
    Pause = "process stopped and resumed",
    Slow = "process slowed down",
    Drain = "asked to stop",
    StoppedInOrder = "ended after finishing everything",
    GraceOver = "killed because its grace period was over",
    Isolated = "message stopped by a cut between one and all others",
    Partition = "message stopped by a partition into two groups of several",
    OneWayCut = "message stopped by a cut of one direction only",
    Jammed = "link jammed, then what was queued released",
    JamLost = "link jammed until messages were dropped",
    Lost = "message lost",
    BroadcastLost = "broadcast lost",
    Duplicated = "message duplicated",
    Reordered = "message overtaken by a later one",
    Straggled = "message held back for a long time",
    ClockJump = "wall clock jumped",
    ClockDrift = "clocks began to drift",
    ClockLies = "wall clock wrong by decades",
    AllClocksAhead = "all wall clocks briefly ahead",
    AllClocksBehind = "all wall clocks briefly behind",
    AllClocksStepped = "all wall clocks moved for good",
    StartWithWrongClock = "chat started while all wall clocks were ahead",
    Moved = "process restarted at another address",
    StaleAddress = "message sent to an old address",
    Suspected = "coordinator suspected",
    Candidacy = "candidacy",
    Elected = "coordinator of a new epoch",
    LeadershipTransfer = "leadership transfer begun",
    HigherEpoch = "coordinator stepped down for a higher epoch",
    NoMajority = "coordinator stepped down without a majority",
    DiskStepDown = "coordinator stepped down because of its disk",
    Suffix = "suffix of a log dropped",
    ReadBack = "old entries read back from a disk",
    VoterRemoved = "voter removed",
    VoterAdded = "voter added",
    Admitted = "servidor admitted",
    Dismissed = "servidor dismissed",
    Grown = "admitted servidor became a voter",
    Shrunk = "dismissed servidor removed",
    DismissedCoordinator = "dismissed coordinator transfers its leadership",
    Retried = "request retried at another servidor",
    Forgotten = "request given up by its client",
    TurnedAway = "request turned away",
    Overloaded = "request turned away because too many wait",
    Unknown = "answered that the outcome is unknown",
    Refused = "write refused when applied",
    Replied = "reply in a thread",
    Edited = "message edited",
    EditRefused = "edit refused when applied",
    Deleted = "message deleted",
    Reacted = "reaction added or removed",
    Pinned = "message pinned or unpinned",
    MarkedUnread = "message marked as unread",
    Reminded = "reminder came due",
    ScheduledSent = "scheduled message sent",
    ScheduledWithdrawn = "scheduled message withdrawn",
    HandleCalled = "message mentions a handle",
    Previewed = "preview added",
    Mailed = "mail handed to the mail server",
    CallMarked = "unread call found marked",
    Renamed = "channel renamed",
    Archived = "channel archived",
    Unarchived = "channel unarchived",
    Transferred = "channel handed over",
    ChannelDeleted = "channel deleted",
    Purged = "texts of a deleted channel erased",
    Grouped = "group begun",
    Expelled = "account expelled",
    AccountDeleted = "account deleted",
    MarkersSaved = "read markers logged",
    FileSent = "message with files",
    LaterChunk = "second or later chunk of a file",
    ChunkRefused = "chunk refused when applied",
    UploadErased = "unsent upload erased",
    FileErased = "file erased with its message or channel",
    Downloaded = "bytes of a file downloaded",
    FileDenied = "file denied to a reader",
    CopyRemoved = "copy of a chunk removed",
    CopyDamaged = "copy of a chunk damaged",
    CopyMended = "copy of a chunk repaired",
    FileLost = "file named as lost",
    Signalled = "signal published",
    MessagesRead = "page of present messages read",
    Found = "message found by a search",
    UnreadCounted = "unread messages counted",
    AskedItself = "servidor answered a direct request",
    ToldNothing = "direct request refused by a servidor or a broker",
    Republished = "publication repeated by a new coordinator",
    BrokerKilled = "broker killed",
    ProxyKilled = "proxy killed",
    ReferenciaKilled = "referencia killed",
    ClientLost = "message lost between a client and a broker",
    DispatchLost = "message lost between a broker and a servidor",
    BrokerCut = "message stopped by a cut between a broker and a servidor",
    ProxyLost = "publication lost on its way to a proxy",
    ProxyCut = "publication stopped by a cut between a servidor and a proxy",
    OtherBroker = "request retried through another broker",
    Shown = "message shown as it was published",
    ShownLate = "missed message shown later",
    PublicationLost = "publication lost on its way to a client",
    SubscriptionLost = "session noticed that its subscription was lost",
    LostTouch = "session lost touch with the chat",
    ServedSoon = "majority of intact disks served within a second of being healed",
    ServedLate = "majority of intact disks took longer than a second to serve",
    MinorityBroken = "progress required with a minority still broken",
}

/// How often each kind of event happened.
#[derive(Clone, Debug)]
pub struct Coverage {
    counts: [u64; Happening::ALL.len()],
}

impl Default for Coverage {
    fn default() -> Self {
        Self { counts: [0; Happening::ALL.len()] }
    }
}

impl Coverage {
    /// Counts one event.
    pub fn count(&mut self, happening: Happening) {
        self.counts[happening as usize] += 1;
    }

    /// Counts `times` events.
    pub fn add(&mut self, happening: Happening, times: u64) {
        self.counts[happening as usize] += times;
    }

    /// Returns how often this event happened.
    pub fn of(&self, happening: Happening) -> u64 {
        self.counts[happening as usize]
    }

    /// Adds the counts of another run.
    pub fn merge(&mut self, other: &Self) {
        for (count, more) in self.counts.iter_mut().zip(other.counts) {
            *count += more;
        }
    }

    /// Returns the events that never happened, though enough runs must contain them.
    pub fn missing(&self) -> impl Iterator<Item = Happening> + '_ {
        Happening::ALL.iter().copied().filter(|happening| self.of(*happening) == 0 && happening.is_wanted())
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for happening in Happening::ALL {
            writeln!(f, "  {:>12}  {}", self.of(*happening), happening.text())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_events_that_never_happened_are_listed() {
        let mut coverage = Coverage::default();
        assert_eq!(coverage.missing().count(), Happening::ALL.len() - 1, "nobody waits for the bad one");
        for happening in Happening::ALL.iter().filter(|happening| **happening != Happening::Torn) {
            coverage.count(*happening);
        }
        assert_eq!(coverage.missing().collect::<Vec<_>>(), [Happening::Torn]);
        let mut other = Coverage::default();
        other.add(Happening::Torn, 2);
        coverage.merge(&other);
        assert_eq!((coverage.missing().count(), coverage.of(Happening::Torn)), (0, 2));
    }
}
