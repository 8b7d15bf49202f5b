//! The faults as data, so that a schedule can be drawn and printed without any process.

mod kind;

use std::fmt;
use std::time::Duration;

use crate::network::Node;
pub use kind::FaultKind;

/// An hour, in seconds.
pub(crate) const HOUR: i64 = 3600;

/// A fault that is caused and later undone.
#[derive(Clone, Debug, PartialEq)]
pub enum Fault {
    /// Kills processes with SIGKILL, all at once. Undone by starting them.
    Kill(Vec<Node>),
    /// Sends SIGTERM. The process must end with exit code 0. Undone by starting it.
    Stop(Node),
    /// Freezes a process with SIGSTOP. Undone by SIGCONT.
    Freeze(Node),
    /// Cuts these ways, so that nothing passes.
    Cut {
        /// The shape of the partition.
        shape: Shape,
        /// The ways that are cut.
        ways: Vec<(Node, Node)>,
        /// How processes notice the cut.
        how: Silence,
    },
    /// Slows these ways down.
    Slow {
        /// The ways that are slow.
        ways: Vec<(Node, Node)>,
        /// The delay of each piece.
        latency: Duration,
        /// The throughput. `None` means unlimited.
        bytes_per_second: Option<u32>,
    },
    /// Accepts connections to a process, but passes on nothing that is sent.
    Jam {
        /// The receiver.
        to: Node,
        /// The senders.
        from: Vec<Node>,
    },
    /// Kills a servidor and deletes its data. Undone by starting it with an empty disk.
    Wipe(Node),
    /// Kills a servidor, and replaces its data by an old copy with a new disk identity, as the handbook says. Undone by starting
    /// it.
    OldCopy {
        /// The servidor.
        node: Node,
        /// The number of the copy, modulo the number of copies.
        copy: usize,
    },
    /// Restarts a servidor on a disk with only `room` free bytes. Undone by restoring the full size.
    FullDisk {
        /// The servidor.
        node: Node,
        /// The free bytes.
        room: u64,
    },
    /// Restarts a servidor on a read-only disk, where it must refuse to run. Undone by starting it on a writable one.
    ReadOnly(Node),
    /// Removes or damages copies of files on all servidores at once. The servidores must undo it.
    Files {
        /// What is left of the files.
        harm: Harm,
        /// Whether all servidores are killed before, and started afterwards.
        restarts: bool,
        /// The seed that chooses the copies and their damage.
        seed: u64,
    },
    /// Damages the logs of the servidores, while a damaged message is deleted. The servidores must undo it.
    Log {
        /// What is damaged.
        harm: LogHarm,
        /// What the servidores do meanwhile.
        moment: Moment,
        /// The seed that chooses the bits and the servidores.
        seed: u64,
    },
    /// Moves the wall clock of all processes.
    Clock {
        /// When it happens, and whether it is undone.
        jump: Jump,
        /// How far the clock moves ahead, or back if this is negative.
        seconds: i64,
        /// The ways that are cut meanwhile.
        cut: Vec<(Node, Node)>,
    },
    /// Dismisses a member. Undone by admitting it.
    Dismiss(Node),
    /// Sends random and almost valid bytes to every port.
    Garbage {
        /// The seed of the bytes.
        seed: u64,
    },
    /// Opens connections and sends little or nothing.
    Flood {
        /// The process whose ports are flooded.
        to: Node,
        /// The number of connections to each port.
        connections: usize,
    },
    /// Sends garbage to every port over many connections at a time, until it is undone.
    Deluge {
        /// The seed of the bytes.
        seed: u64,
        /// The number of simultaneous connections to each port.
        connections: usize,
    },
    /// Sends valid requests to a broker's client port, as many as it accepts. Some senders read no answers.
    Requests {
        /// The broker.
        to: Node,
        /// The number of senders.
        connections: usize,
    },
    /// Restarts a process with another release. This is not undone.
    Release {
        /// The process.
        node: Node,
        /// Whether it gets the previous release, and not the current one.
        previous: bool,
        /// Whether it is stopped with SIGTERM, and not killed.
        kindly: bool,
    },
}

/// What a fault leaves of files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    /// Each chunk keeps a good copy, but not all on the same servidor.
    SomeCopies,
    /// No servidor keeps a good copy.
    AllCopies,
}

/// What a fault does to logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogHarm {
    /// Bits flip on every servidor, in texts and elsewhere. Each entry keeps a good copy.
    Bits,
    /// Pages become zeros on every servidor. Each entry keeps a good copy.
    Pages,
    /// All followers are killed, and lose the end of their log or its WAL.
    End,
    /// A bit flips in every copy of some texts.
    Texts,
}

/// What servidores do while their logs are damaged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// They run.
    Running,
    /// They run, and the coordinator is killed right afterwards.
    Election,
    /// They were killed.
    Killed,
    /// They were stopped with SIGTERM.
    Stopped,
}

/// The kinds of jumps of the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Jump {
    /// The clock jumps while the chat runs, and is corrected.
    Brief,
    /// The clock is wrong when all servidores start, and is corrected.
    AtRestart,
    /// The clock jumps while the chat runs, and stays so.
    Lasting,
}

/// The shapes of partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// One servidor is cut off from everything.
    Isolated,
    /// One servidor is cut off from the other servidores. Brokers and clients still reach it.
    Alone,
    /// Each servidor only hears the one before it.
    Ring,
    /// One servidor receives nothing, or nothing that it sends arrives.
    OneWay,
    /// Two groups are cut off from each other, and one servidor reaches both.
    Bridge,
    /// One servidor is cut off from the brokers, but not from the other servidores.
    NoBrokers,
    /// A broker, a proxy or the referencia is cut off from the servidores.
    FrontAlone,
    /// A broker or a proxy is cut off from the clients.
    NoClients,
}

/// How processes notice a cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// By silence. Afterwards the connections continue, and everything that waited arrives.
    Waits,
    /// By silence. Afterwards the connections are closed.
    Forgets,
    /// At once. Connections are closed, and new ones refused.
    Tells,
}

impl Fault {
    /// Returns the processes that this fault takes away from the others, if that is its only effect. Returns `None` for faults
    /// that disturb everybody, or whose effect depends on the processes.
    pub fn takes(&self) -> Option<Vec<Node>> {
        match self {
            Self::Kill(nodes) => Some(nodes.clone()),
            Self::Stop(node)
            | Self::Freeze(node)
            | Self::Wipe(node)
            | Self::OldCopy { node, .. }
            | Self::FullDisk { node, .. }
            | Self::ReadOnly(node)
            | Self::Release { node, .. } => Some(vec![node.clone()]),
            Self::Cut { shape: Shape::Isolated | Shape::Alone, ways, .. } => {
                // The process that is at one end of every way.
                let (from, to) = ways.first()?;
                let ends = |node: &Node| ways.iter().all(|(from, to)| from == node || to == node);
                [from, to].into_iter().find(|node| ends(node)).map(|node| vec![node.clone()])
            }
            _ => None,
        }
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Kill(nodes) => write!(f, "kill -9 {}", nodes.join(", ")),
            Self::Stop(node) => write!(f, "SIGTERM to {node}"),
            Self::Freeze(node) => write!(f, "SIGSTOP to {node}"),
            Self::Cut { shape, ways, how } => {
                write!(f, "{}: {} ({how:?})", FaultKind::Cut(*shape), arrows(ways))
            }
            Self::Slow { ways, latency, bytes_per_second } => {
                write!(f, "slow: {latency:?}")?;
                if let Some(rate) = bytes_per_second {
                    write!(f, " and {} KiB/s", rate >> 10)?;
                }
                write!(f, " on {}", arrows(ways))
            }
            Self::Jam { to, from } => write!(f, "jam: {to} reads nothing from {}", from.join(", ")),
            Self::Wipe(node) => write!(f, "kill -9 {node} and delete its data"),
            Self::OldCopy { node, .. } => {
                write!(f, "kill -9 {node} and put an old copy of its data in their place")
            }
            Self::FullDisk { node, room } => {
                write!(f, "restart {node} with {} KiB of room on its disk", room >> 10)
            }
            Self::ReadOnly(node) => write!(f, "restart {node} on a read-only disk"),
            Self::Files { harm, restarts, .. } => {
                let when = if *restarts { "are down" } else { "run" };
                write!(f, "{}, while the servidores {when}", FaultKind::Files(*harm))
            }
            Self::Log { harm, moment, .. } => write!(f, "{} ({moment:?})", FaultKind::Log(*harm)),
            Self::Clock { jump, seconds, .. } => {
                write!(f, "{}, by {:+} h", FaultKind::Clock(*jump), seconds / HOUR)
            }
            Self::Dismiss(node) => write!(f, "dismiss {node}, and admit it again"),
            Self::Garbage { .. } => f.write_str("garbage to every port"),
            Self::Flood { to, connections } => write!(f, "{connections} connections to each port of {to}"),
            Self::Deluge { connections, .. } => {
                write!(f, "garbage to every port, on {connections} connections to each at a time")
            }
            Self::Requests { to, connections } => {
                write!(f, "requests to {to} from {connections} senders, as many as it takes")
            }
            Self::Release { node, previous, kindly } => write!(
                f,
                "{} {node} and start it from the {} release",
                if *kindly { "stop" } else { "kill -9" },
                if *previous { "previous" } else { "present" }
            ),
        }
    }
}

fn arrows(ways: &[(Node, Node)]) -> String {
    let all: Vec<String> = ways.iter().map(|(from, to)| format!("{from}→{to}")).collect();
    if all.len() > 6 {
        format!("{} and {} more ways", all[..4].join(" "), all.len() - 4)
    } else {
        all.join(" ")
    }
}
