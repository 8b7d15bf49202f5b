//! Gives the committed log to `papo archive`. Another thread reads and encodes it, so the chat does not wait.

use papo_protocol::log::Blob;
use papo_protocol::wire::archive::{LogPage, LogRequest, encode_entry};
use papo_transport::{Frames, Net};

use super::Server;
use crate::requests::Outgoing;

/// Small enough that a follower which needs the same thread hardly notices.
const PAGE_BYTES: usize = 256 << 10;

impl<N: Net> Server<N> {
    pub(super) fn send_log_page(&mut self, envelope: Frames, request: LogRequest) {
        let now = self.clocks.now();
        let from = request.from;
        let is_known_place = self.requests.hear_archiver(now, &mut self.replica, request);
        let chat = self.replica.chat();
        let page = LogPage {
            entries: Blob::default(),
            applied: chat.last_applied(),
            digest: chat.digest(),
            is_current: self.is_serving && self.replica.coordinates(),
            history: chat.cluster.history(),
            is_rehearsal: chat.cluster.is_rehearsal(),
            time: self.replica.agreed_time(now),
            cluster_version: chat.cluster.cluster_version(),
            is_known_place,
            settled: Some(self.replica.erasing_time(now)),
        };
        let count = (page.applied + 1).saturating_sub(from.max(1)) as usize;
        let (done, waker) = (self.log_pages_from.clone(), self.net.waker());
        self.reader.read_without_bytes(from, count, PAGE_BYTES, move |entries| {
            // The store reports its own faults, and the archiver then asks another servidor.
            let Ok(entries) = entries else { return };
            let mut bytes = Vec::new();
            entries.iter().for_each(|entry| encode_entry(entry, &mut bytes));
            let payload = LogPage { entries: Blob(bytes.into()), ..page }.encode();
            if done.send(Outgoing::Direct { envelope, payload }).is_ok() {
                waker.wake();
            }
        });
    }
}
