//! The faults in a plan.

use serde::{Deserialize, Serialize};

/// A fault and its time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Planned {
    /// When it happens, in microseconds.
    pub at: u64,
    /// What happens.
    pub fault: Fault,
}

/// The target of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Whom {
    /// The current coordinator, or this servidor if there is none.
    Coordinator(usize),
    /// This servidor.
    Servidor(usize),
}

/// The point of its work at which a process is killed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Point {
    /// At once.
    AtOnce,
    /// Before it queues its next write.
    BeforePersist,
    /// With a write queued, before the sync begins.
    BeforeSync,
    /// During a sync.
    DuringSync,
    /// After a sync, before the process learns of it.
    AfterSync,
    /// After the process learned of the sync, before it acts on it.
    BeforeActing,
    /// After this many more outputs.
    AmidOutputs(usize),
}

/// A fault, or the end of one. Nothing happens if it makes no sense at the moment, for example the start of a running process. A
/// disk is not lost if that would cost the majority.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Fault {
    /// SIGKILL and a power failure.
    Crash(Whom, Point),
    /// Kills all processes at once.
    CrashAll,
    /// Starts the process.
    Start(Whom),
    /// Starts all processes that are down.
    StartAll,
    /// SIGSTOP.
    Pause(Whom),
    /// SIGCONT.
    Resume(Whom),
    /// SIGCONT for all.
    ResumeAll,
    /// Delays the process by up to this many microseconds each time it handles its inbox. 0 ends the delay.
    Slow(Whom, u64),
    /// SIGTERM.
    Stop(Whom),
    /// Restarts the process at another address, which the others learn within this many microseconds.
    Move(Whom, u64),
    /// Cuts the link from the first to the second, in this direction.
    Cut(Whom, usize),
    /// Cuts a servidor off from all others.
    Isolate(Whom),
    /// Cuts these servidores off from the others.
    Split(Vec<usize>),
    /// Makes messages from the first to the second wait.
    Jam(Whom, usize),
    /// Ends all cuts, and delivers what waits on jammed links.
    Heal,
    /// The disk refuses writes.
    Full(Whom),
    /// The disk does not respond.
    Stuck(Whom),
    /// All disks are well again.
    DisksWell,
    /// The next sync fails.
    FailSync(Whom),
    /// Flips a bit, so that SQLite cannot open the log. The next start refuses the disk, and the operator replaces it.
    FlipBit(Whom),
    /// Replaces the disk with an empty one.
    LoseDisk(Whom),
    /// Keeps a copy of the disk.
    Snapshot(Whom),
    /// Replaces the disk with the copy, under a new identity.
    Restore(Whom),
    /// Moves the wall clock by this many milliseconds.
    Jump(Whom, i64),
    /// Kills a broker, and starts it again after this many microseconds.
    KillBroker(usize, u64),
    /// Kills a proxy, and starts it again after this many microseconds.
    KillProxy(usize, u64),
    /// Kills the referencia, and starts it again after this many microseconds.
    KillReferencia(u64),
    /// Cuts a broker off from these servidores for this many microseconds.
    CutBroker(usize, Vec<usize>, u64),
    /// Drops what these servidores send to a proxy for this many microseconds.
    CutProxy(usize, Vec<usize>, u64),
    /// An operator admits this servidor.
    Admit(usize),
    /// An operator dismisses this servidor.
    Dismiss(Whom),
    /// Sends this many requests at once: writes, repeats of one write, and reads of an index that does not exist yet.
    Flood(Whom, usize),
    /// Makes both clocks fast by this many parts per million from now on.
    Drift(Whom, i64),
    /// Makes all wall clocks wrong by this many hours. 0 corrects them, as the end of the chaos does.
    ClockError(i64),
    /// Moves all wall clocks by this many hours for good.
    ClockStep(i64),
    /// Removes or damages the same chunks on every disk.
    HarmSameFiles,
    /// Removes or damages different chunks on each disk.
    HarmDifferentFiles,
    /// Damages one log, or all.
    DamageLogs(LogFault),
    /// Damages the text of one message on every disk.
    LoseText,
    /// Cuts this many entries off a log, and loses the note that tells its end and its vote.
    LoseNote(Whom, u64),
    /// Moves all that is durable out of the WALs.
    Checkpoint,
}

/// Damage to logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogFault {
    /// Whose logs it strikes.
    pub victims: Victims,
    /// What it does to each.
    pub damage: LogDamage,
    /// Whether it strikes even a log without which the voters cannot repair everything.
    pub may_destroy: bool,
}

/// The logs that a fault strikes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Victims {
    /// One servidor's.
    One(Whom),
    /// All, in the same places.
    AllAlike,
    /// All, in different places.
    AllApart,
}

/// What happens to a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LogDamage {
    /// The texts of up to this many entries are damaged.
    Texts(u64),
    /// Up to this many entries become unreadable.
    Entries(u64),
    /// This many consecutive entries become unreadable, and the first repair may fail.
    Page(u64),
    /// The process is killed, and up to this many entries are cut off.
    End(u64),
    /// The process is killed, and all writes since the last [`Fault::Checkpoint`] are lost.
    Wal,
}
