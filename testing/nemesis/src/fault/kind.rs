//! The kinds of faults.

use std::fmt;

use super::{Harm, Jump, LogHarm, Shape};

/// A kind of fault, regardless of its target, as it is counted in the coverage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultKind {
    /// kill -9 of one servidor.
    KillOne,
    /// kill -9 of a majority of the servidores.
    KillMajority,
    /// kill -9 of all processes.
    KillAll,
    /// kill -9 of a broker, a proxy or the referencia.
    KillFront,
    /// SIGTERM.
    Stop,
    /// SIGSTOP of a servidor.
    Freeze,
    /// SIGSTOP of a broker, a proxy or the referencia.
    FreezeFront,
    /// A partition.
    Cut(Shape),
    /// Slow links.
    Slow,
    /// Jammed links.
    Jam,
    /// Wiped data.
    Wipe,
    /// Old data.
    OldCopy,
    /// A full disk.
    FullDisk,
    /// A read-only disk.
    ReadOnly,
    /// Missing and damaged files.
    Files(Harm),
    /// Damaged logs.
    Log(LogHarm),
    /// A jump of the clock.
    Clock(Jump),
    /// A member that is dismissed and admitted again.
    Growth,
    /// Garbage.
    Garbage,
    /// Many idle connections.
    Flood,
    /// Garbage on every port, repeatedly.
    Deluge,
    /// More requests than clients usually send.
    Requests,
    /// Another release.
    Release,
}

impl FaultKind {
    /// All kinds.
    pub const ALL: [Self; 36] = [
        Self::KillOne,
        Self::KillMajority,
        Self::KillAll,
        Self::KillFront,
        Self::Stop,
        Self::Freeze,
        Self::FreezeFront,
        Self::Cut(Shape::Isolated),
        Self::Cut(Shape::Alone),
        Self::Cut(Shape::Ring),
        Self::Cut(Shape::OneWay),
        Self::Cut(Shape::Bridge),
        Self::Cut(Shape::NoBrokers),
        Self::Cut(Shape::FrontAlone),
        Self::Cut(Shape::NoClients),
        Self::Slow,
        Self::Jam,
        Self::Wipe,
        Self::OldCopy,
        Self::FullDisk,
        Self::ReadOnly,
        Self::Files(Harm::SomeCopies),
        Self::Files(Harm::AllCopies),
        Self::Log(LogHarm::Bits),
        Self::Log(LogHarm::Pages),
        Self::Log(LogHarm::End),
        Self::Log(LogHarm::Texts),
        Self::Clock(Jump::Brief),
        Self::Clock(Jump::AtRestart),
        Self::Clock(Jump::Lasting),
        Self::Growth,
        Self::Garbage,
        Self::Flood,
        Self::Deluge,
        Self::Requests,
        Self::Release,
    ];

    /// Returns why a kind is impossible or not allowed with this number of servidores, or `None` if it is possible.
    pub fn impossible_with(self, servidores: u8) -> Option<&'static str> {
        match (self, servidores) {
            (
                Self::Cut(Shape::Alone | Shape::Ring | Shape::OneWay | Shape::Bridge)
                | Self::Files(Harm::SomeCopies)
                | Self::Log(LogHarm::Bits | LogHarm::Pages | LogHarm::End)
                | Self::Growth,
                ..=1,
            ) => Some("one servidor has no others"),
            (Self::Cut(Shape::Ring | Shape::Bridge), 2) => Some("two servidores have one link only"),
            // Acknowledged messages are on the disks of a majority: of the only servidor, or of both.
            (Self::Wipe | Self::OldCopy, ..=2) => Some(
                "one disk of two is more than a minority of them, so Papo does not promise to keep what it had",
            ),
            _ => None,
        }
    }
}

impl fmt::Display for FaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::KillOne => "kill -9 of a servidor",
            Self::KillMajority => "kill -9 of a majority",
            Self::KillAll => "kill -9 of everything",
            Self::KillFront => "kill -9 of a broker, a proxy or the referencia",
            Self::Stop => "SIGTERM",
            Self::Freeze => "SIGSTOP of a servidor",
            Self::FreezeFront => "SIGSTOP of a broker, a proxy or the referencia",
            Self::Cut(Shape::Isolated) => "partition: one without anybody",
            Self::Cut(Shape::Alone) => "partition: one without the other servidores",
            Self::Cut(Shape::Ring) => "partition: a ring",
            Self::Cut(Shape::OneWay) => "partition: one way",
            Self::Cut(Shape::Bridge) => "partition: a bridge",
            Self::Cut(Shape::NoBrokers) => "partition: one without brokers",
            Self::Cut(Shape::FrontAlone) => {
                "partition: a broker, a proxy or the referencia without servidores"
            }
            Self::Cut(Shape::NoClients) => "partition: a broker or a proxy without clients",
            Self::Slow => "slow links",
            Self::Jam => "jammed links",
            Self::Wipe => "wiped data directory",
            Self::OldCopy => "old copy of a data directory",
            Self::FullDisk => "full disk",
            Self::ReadOnly => "read-only disk",
            Self::Files(Harm::SomeCopies) => "files: different copies damaged on each servidor",
            Self::Files(Harm::AllCopies) => "files: the same ones lost on every servidor",
            Self::Log(LogHarm::Bits) => "log: flipped bits on each servidor",
            Self::Log(LogHarm::Pages) => "log: zeroed pages on each servidor",
            Self::Log(LogHarm::End) => "log: the end lost on each follower",
            Self::Log(LogHarm::Texts) => "log: the same texts damaged on every servidor",
            Self::Clock(Jump::Brief) => "clock: a brief jump",
            Self::Clock(Jump::AtRestart) => "clock: a brief jump across a restart of all servidores",
            Self::Clock(Jump::Lasting) => "clock: a lasting jump",
            Self::Growth => "a member dismissed and admitted",
            Self::Garbage => "garbage on every port",
            Self::Flood => "flood of connections",
            Self::Deluge => "flood of garbage on every port",
            Self::Requests => "flood of requests",
            Self::Release => "another release",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_fault_kinds_is_complete() {
        let mut all = FaultKind::ALL.to_vec();
        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), FaultKind::ALL.len());
        assert!(all.is_sorted() && FaultKind::ALL.is_sorted(), "in the order in which they are declared");
        assert_eq!(all.last(), Some(&FaultKind::Release), "none is missing at the end");
    }

    #[test]
    fn three_servidores_allow_all_faults_and_two_allow_no_lost_disk() {
        assert!(FaultKind::ALL.iter().all(|kind| kind.impossible_with(3).is_none()));
        for (servidores, left_out) in [(1, 11), (2, 4)] {
            let count =
                FaultKind::ALL.iter().filter(|kind| kind.impossible_with(servidores).is_some()).count();
            assert_eq!(count, left_out, "{servidores}");
        }
    }
}
