//! Tells the other servidores of the room on this disk, and tells the requests and the store of that of the chat.

use std::time::{Duration, Instant};

use papo_chat::replica::Status;
use papo_protocol::voters::ServerId;
use papo_store::Ballast;
use papo_transport::Net;

use super::Server;
use crate::codec;
use crate::disk::MEASURE_OFTEN;
use crate::room::{PeerRooms, Room};

/// The cluster version from which all servidores know the message.
const TOLD_SINCE: u32 = 6;
/// How often the same room is told again, because a message may be lost.
const REPEAT: Duration = Duration::from_secs(1);

pub(super) struct Rooms {
    pub(super) peers: PeerRooms,
    ballast: Ballast,
    own: Room,
    next_look: Instant,
    next_repeat: Instant,
}

impl Rooms {
    pub(super) fn new(ballast: Ballast) -> Self {
        let now = Instant::now();
        Self { peers: PeerRooms::default(), ballast, own: Room::Plenty, next_look: now, next_repeat: now }
    }

    pub(super) fn review(&mut self, status: &Status) {
        let is_voter = |id: &ServerId| status.voters.iter().any(|voter| voter.id == *id);
        let running = status.peers.iter().filter(|peer| peer.alive && is_voter(&peer.id));
        let names = running.map(|peer| peer.id.name.clone()).collect();
        self.peers.follow(names, is_voter(&status.me), status.voters.len() / 2 + 1);
    }
}

impl<N: Net> Server<N> {
    /// When to look again, if that must be sooner than the servidor wakes anyway.
    pub(super) fn room_deadline(&self) -> Option<Instant> {
        (self.rooms.own < Room::Plenty || self.requests.is_holding_writes()).then_some(self.rooms.next_look)
    }

    pub(super) fn turn_rooms(&mut self) {
        let now = Instant::now();
        if now < self.rooms.next_look {
            return;
        }
        self.rooms.next_look = now + MEASURE_OFTEN;
        let own = self.disk.last().map_or(Room::Plenty, Room::of);
        let before = std::mem::replace(&mut self.rooms.own, own);
        if own != before || now >= self.rooms.next_repeat {
            self.rooms.next_repeat = now + REPEAT;
            self.tell_room(own);
        }
        match (before.is_used_up(), own.is_used_up()) {
            (false, true) => tracing::warn!(
                "the disk has only its reserve left. Once that holds for a majority, nothing can be added: delete something, or \
                 enlarge the disk (docs/troubleshooting.md#papodiskfull)"
            ),
            (true, false) => tracing::info!("the disk has more than its reserve again"),
            _ => {}
        }
        self.metrics.disk_reserve.set(i64::from(own.is_used_up()));
        let room = self.rooms.peers.of_majority(own);
        self.rooms.ballast.set_needed(room.is_used_up());
        for answer in self.requests.set_room(self.clocks.now(), &mut self.replica, room) {
            self.send_answer(Some(answer));
        }
    }

    fn tell_room(&mut self, own: Room) {
        if self.replica.chat().cluster.cluster_version() < TOLD_SINCE {
            return;
        }
        self.header.refresh(&self.replica);
        let frames = codec::encode_room(&self.header.sender, own);
        for (peer, _) in self.links.addresses() {
            self.links.send_frames(&mut self.net, peer, frames.clone());
        }
    }
}
