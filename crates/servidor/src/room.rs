//! How much room the disks have for further writes.
//!
//! A write needs a majority, so the chat has the room that a majority has. Servidores tell each other outside of the log, which may be
//! unable to grow.

use std::collections::BTreeMap;

use papo_protocol::voters::ServerName;
use papo_store::DiskUsage;
use serde::{Deserialize, Serialize};

/// No flood fills this much between two slow measurements.
const PLENTY: u64 = 512 << 20;

/// The room on a disk, from the least to the most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Room {
    /// The rest of the ballast, which is kept for administrators.
    Last,
    /// Less than half of the reserve.
    Scarce,
    /// The reserve: nothing may be added.
    Reserve,
    /// Writes that no measurement shows yet may take this many bytes.
    Limited(u64),
    #[default]
    Plenty,
}

impl Room {
    pub(crate) fn of(disk: DiskUsage) -> Self {
        let reserve = disk.space().reserve();
        match disk.free.checked_sub(reserve) {
            // Some file systems do not tell their size.
            _ if disk.size == 0 => Self::Plenty,
            Some(PLENTY..) => Self::Plenty,
            // With a part of the reserve, so that the end is reached, and writers learn of it.
            Some(spare) => Self::Limited(spare + reserve / 4),
            None if disk.free >= reserve / 2 => Self::Reserve,
            None if disk.free + disk.ballast >= disk.space().ballast() / 4 * 3 => Self::Scarce,
            None => Self::Last,
        }
    }

    /// Whether nothing may be added.
    pub(crate) fn is_used_up(self) -> bool {
        self <= Self::Reserve
    }
}

/// What the other voters have last told.
#[derive(Debug, Default)]
pub(crate) struct PeerRooms {
    /// The voters that run. Those of release 0.5.0 tell nothing.
    running: BTreeMap<ServerName, Option<Room>>,
    is_voter: bool,
    quorum: usize,
}

impl PeerRooms {
    /// Notes which other voters run, and how many voters make a majority.
    pub(crate) fn follow(&mut self, running: Vec<ServerName>, is_voter: bool, quorum: usize) {
        let mut told = std::mem::take(&mut self.running);
        self.running =
            running.into_iter().map(|name| told.remove_entry(&name).unwrap_or((name, None))).collect();
        (self.is_voter, self.quorum) = (is_voter, quorum);
    }

    pub(crate) fn hear(&mut self, name: &str, room: Room) {
        if let Some(told) = self.running.get_mut(name) {
            *told = Some(room);
        }
    }

    /// The room of the majority with the most, or the least room if no majority runs. A disk that is unknown counts like the own one.
    pub(crate) fn of_majority(&self, own: Room) -> Room {
        let others = self.running.values().map(|told| told.unwrap_or(own));
        let mut rooms: Vec<Room> = others.chain(self.is_voter.then_some(own)).collect();
        rooms.sort_unstable();
        rooms.get(rooms.len().saturating_sub(self.quorum)).copied().unwrap_or(own)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    #[test]
    fn the_room_of_the_charts_disk_shrinks_in_stages() {
        let room = |free, ballast| {
            Room::of(DiskUsage {
                used: 0,
                free: free * MIB,
                size: 2048 * MIB,
                spare_files: 0,
                ballast: ballast * MIB,
            })
        };
        assert_eq!(room(1024, 64), Room::Plenty);
        assert_eq!(room(128, 64), Room::Limited(32 * MIB));
        assert_eq!(room(127, 64), Room::Reserve);
        assert_eq!(room(0, 64), Room::Scarce);
        assert_eq!(room(0, 47), Room::Last);
    }

    #[test]
    fn one_full_disk_of_three_counts_only_while_another_servidor_is_down() {
        let mut peers = PeerRooms::default();
        peers.follow(vec!["b".to_owned(), "c".to_owned()], true, 2);
        assert_eq!(peers.of_majority(Room::Reserve), Room::Reserve, "the others have told nothing");
        peers.hear("b", Room::Plenty);
        peers.hear("c", Room::Scarce);
        assert_eq!(peers.of_majority(Room::Plenty), Room::Plenty);
        assert_eq!(peers.of_majority(Room::Reserve), Room::Reserve);
        peers.follow(vec!["c".to_owned()], true, 2);
        assert_eq!(peers.of_majority(Room::Plenty), Room::Scarce);
    }
}
